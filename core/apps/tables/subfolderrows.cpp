// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/subfolderrows.h"

#include "core/values/content/secrets/valueexit.h"

#include <QHash>

#include <map>

namespace etcdscope {

namespace {

constexpr qint64 maxSubfolderKeys = 32;
constexpr int sampledSubfolders = 20;

bool isCommonName(int count, int subfolders)
{
    return count > 1 && 2 * count > subfolders;
}

} // namespace

std::vector<QByteArray> keysOfSubfolder(const KeyIndex &index, const QByteArray &subfolder)
{
    const std::optional<DirectoryId> folder = index.findDirectory(subfolder);
    if (!folder || index.keyCount(*folder) > maxSubfolderKeys || index.unreadCount() > 0)
        return {};
    std::vector<QByteArray> keys;
    index.visit(subfolder, [&](QByteArrayView key, const KeyIndex::Row &) {
        if (key.startsWith(subfolder))
            keys.push_back(key.toByteArray());
        return key.startsWith(subfolder);
    });
    if (qint64(keys.size()) < index.keyCount(*folder))
        return {};
    std::erase(keys, subfolder); // a key equal to the prefix itself would be a column without a name
    return keys;
}

bool hasSimilarSubfolders(const KeyIndex &index, const QByteArray &folder)
{
    constexpr int maxRows = 200;
    const std::optional<DirectoryId> parent = index.findDirectory(folder);
    if (!parent || *parent == rootDirectory || index.isPartial(*parent))
        return false;
    QHash<QByteArray, int> counts;
    int subfolders = 0;
    for (int i = 0; i < std::min(index.rowCount(*parent), maxRows) && subfolders < sampledSubfolders; ++i) {
        if (!index.row(*parent, i).isDirectory())
            continue;
        ++subfolders;
        const QByteArray prefix = index.key({*parent, i});
        for (const QByteArray &key : keysOfSubfolder(index, prefix))
            ++counts[key.sliced(prefix.size())];
    }
    int common = 0;
    int rare = 0;
    for (const int count : std::as_const(counts))
        (isCommonName(count, subfolders) ? common : rare) += count;
    return common > 0 && common >= rare;
}

DecodedValue subfolderRecord(const TableRow &row, const TableLayout &layout, ValueExit *exit)
{
    ValueExit screen(ValueExit::Purpose::Reading);
    // Decode by the format rules alone. The format chosen for the table does not apply to subfolders.
    const TableLayout ofKeys{.rules = layout.rules};
    Datum record{Datum::Kind::Map};
    for (const Entry &entry : row.subfolderKeys) {
        DecodedValue value = ofKeys.decode(entry.key, entry.value);
        if (value.error)
            value.datum = Datum::ofTextOrBytes(entry.value);
        (exit ? *exit : screen).maskOrCountSecrets(value, entry.value, ofKeys.encodingOf(entry.key));
        record.add(Datum::ofText(entry.key.sliced(row.entry.key.size())), std::move(value.datum));
    }
    return {.encoding = {"json"}, .layers = {QByteArray()}, .datum = std::move(record)};
}

void addSubfolderColumns(TableContents &table, bool hasKeys)
{
    constexpr qsizetype maxColumns = 12;
    std::map<QByteArray, int> counts;
    int subfolders = 0;
    for (size_t i = 0; i < table.rows.size() && subfolders < sampledSubfolders; ++i) {
        const TableRow &row = *table.rows[i];
        if (row.subfolderKeys.empty())
            continue;
        ++subfolders;
        for (const Entry &entry : row.subfolderKeys)
            ++counts[entry.key.sliced(row.entry.key.size())];
        table.catalog.add(subfolderRecord(row, table.layout).datum, {});
    }
    TableLayout &layout = table.layout;
    QList<FieldPath> columns;
    for (const auto &[name, count] : counts) {
        if (!layout.offered.contains(FieldPath{name}) && layout.offered.size() < 100)
            layout.offered.append(FieldPath{name});
        if (isCommonName(count, subfolders) && columns.size() < maxColumns &&
            !layout.fields.contains(FieldPath{name}))
            columns.append(FieldPath{name});
    }
    if (!columns.isEmpty() && !table.choices.fields)
        layout.fields = hasKeys ? columns + layout.fields : columns;
}

} // namespace etcdscope
