// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tabletext.h"

#include "core/apps/tables/subfolderrows.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/values/content/notation.h"

#include <QByteArrayList>
#include <QDateTime>

#include <algorithm>

namespace etcdscope {

namespace {

QByteArray tableLine(QByteArrayList cells, TableFormat format)
{
    const char separator = format == TableFormat::Csv ? ',' : '\t';
    for (QByteArray &cell : cells) {
        if (format == TableFormat::Markdown)
            cell.replace('\\', "\\\\")
                .replace('|', "\\|")
                .replace('<', "\\<")
                .replace('[', "\\[")
                .replace('\r', "")
                .replace('\n', "<br>");
        else
            cell = csvCell(cell, separator);
    }
    return format == TableFormat::Markdown ? "| " + cells.join(" | ") + " |\n" : cells.join(separator) + '\n';
}

DecodedValue decodedForCopy(const TableLayout &layout, const TableRow &row)
{
    return row.problem ? DecodedValue{.datum = Datum::ofTextOrBytes(row.value())}
                       : layout.decode(row.entry.key, row.value());
}

} // namespace

std::optional<TableText> tableText(const TableContents &table, const std::vector<int> &places,
                                   TableFormat format)
{
    const TableLayout &layout = table.layout;
    QByteArrayList names{"key"};
    for (const FieldPath &path : layout.fields) {
        const QByteArray name = path.isEmpty() ? "value" : columnName(path);
        names += names.contains(name) ? "value." + name : name;
    }
    TableText written{.exit = ValueExit(format == TableFormat::Markdown ? ValueExit::Purpose::Reading
                                                                        : ValueExit::Purpose::Data)};
    const auto lineOf = [&written, format](const QByteArrayList &cells) {
        if (format != TableFormat::Markdown)
            written.formulas += int(std::ranges::count_if(cells, looksLikeFormula));
        return tableLine(cells, format);
    };
    QByteArrayList lines;
    if (format == TableFormat::Csv || format == TableFormat::Markdown)
        lines += lineOf(names);
    if (format == TableFormat::Markdown)
        lines += tableLine(QByteArrayList(names.size(), "---"), format);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    qsizetype room = 64 * 1024 * 1024;
    for (const int place : places) {
        const TableRow &row = *table.rows[table.shown[place]];
        if (row.isFolder() && row.cells.empty())
            continue;
        DecodedValue decoded =
            row.isFolder() ? subfolderRecord(row, layout, &written.exit) : decodedForCopy(layout, row);
        if (!row.isFolder())
            written.exit.maskOrCountSecrets(decoded, row.value(), layout.encodingOf(row.entry.key));
        const std::optional<DecodedValue> expanded = layout.expand(decoded);
        QByteArrayList cells{layout.nameOf(row.entry.key).toUtf8()};
        Datum object{Datum::Kind::Map};
        object.add(Datum::ofText(names[0]), Datum::ofText(cells[0]));
        for (const FieldPath &path : layout.fields) {
            const Datum &value = expanded && !path.isEmpty() ? expanded->datum : decoded.datum;
            const auto cell = kubectlHeading(path).isEmpty() ? std::nullopt : kubectlCell(value, path);
            const Datum printed = cell ? Datum::ofText(kubectlText(path, *cell, now)) : Datum();
            const Datum *const field = row.isFolder() && path.isEmpty() ? nullptr
                                       : cell                           ? &printed
                                                                        : findField(value, path);
            const QByteArray meaning = field ? meaningOf(*field).toUtf8() : QByteArray();
            if (field)
                object.add(Datum::ofText(names[cells.size()]),
                           meaning.isEmpty() ? asJson(*field) : Datum::ofText(meaning));
            cells += field && meaning.isEmpty() ? fieldText(*field) : meaning;
        }
        lines += format == TableFormat::Json ? "\n  " + notationLine(object) : lineOf(cells);
        ++written.rows;
        if (room -= lines.last().size(); room < 0)
            return {};
    }
    written.text = format == TableFormat::Json ? '[' + lines.join(',') + "\n]\n" : lines.join();
    return written;
}

TableText cellText(const TableContents &table, int place, const FieldPath &path)
{
    const TableRow &row = *table.rows[table.shown[place]];
    if (const Entry *const entry = row.keyOfColumn(path)) {
        ValueExit unmasked;
        const Datum record = subfolderRecord(row, table.layout, &unmasked).datum;
        TableText copied{.text = fieldText(*findField(record, path)), .rows = 1};
        copied.exit.countIfSecret(entry->value, table.layout.rules.ruleOf(entry->key).encoding);
        return copied;
    }
    const DecodedValue decoded = decodedForCopy(table.layout, row);
    const std::optional<DecodedValue> expanded = table.layout.expand(decoded);
    const Datum *const field = findField(expanded && !path.isEmpty() ? expanded->datum : decoded.datum, path);
    if (!field)
        return {};
    const bool isStoredText = path.isEmpty() && !row.problem && decoderOf(decoded.encoding.format).isText;
    TableText copied{.text = isStoredText ? decoded.layers.last() : fieldText(*field), .rows = 1};
    Encoding encoding = table.layout.encodingOf(row.entry.key);
    if (!path.isEmpty()) // the field is judged by its own name
        encoding.key += '/' + path.last();
    copied.exit.countIfSecret(copied.text, encoding);
    return copied;
}

} // namespace etcdscope
