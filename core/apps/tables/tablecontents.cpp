// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablecontents.h"

#include "core/apps/tables/subfolderrows.h"
#include "core/apps/tables/tablefilter.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/keys/search/wildcardpattern.h"
#include "core/text/naturalorder.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valueline.h"
#include "core/values/content/visibletext.h"
#include "core/values/validation/validator.h"

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

using Rows = std::vector<SharedRow>;

const QByteArray &keyOfRow(const SharedRow &row)
{
    return row->entry.key;
}

/// The keys of a subfolder are its fields. It has no size, revision or lease.
bool isJudgedByName(const TableRow &row, const Query &query)
{
    const auto isFact = [](const QuerySubject &subject) {
        return subject.kind != QuerySubject::Kind::Field && subject.kind != QuerySubject::Kind::Key;
    };
    return row.isFolder() && (row.subfolderKeys.empty() || std::ranges::any_of(query.subjects(), isFact));
}

/// Whether the filter is a pattern that includes the folder, as a pasted link does.
bool namesWholeKeys(const KeyPattern &pattern, const QByteArray &prefix)
{
    if (pattern.kind != KeyPattern::Kind::Wildcard || prefix.isEmpty())
        return false;
    const QByteArray start = WildcardPattern::literalPrefix(pattern.text);
    return start.startsWith(prefix) || (start.startsWith('/') && prefix.startsWith(start));
}

FilterVerdict verdictOfRow(const TableRow &row, const DecodedValue &value, const TableContents &table,
                           FilterMatcher &matcher)
{
    QueriedKey key = row.isFolder() ? QueriedKey{.key = row.entry.key} : QueriedKey::of(row.entry);
    if (!namesWholeKeys(table.outcome.query.text().pattern, table.layout.scope.prefix)) {
        key.shownName = table.layout.nameOf(row.entry.key);
        if (key.shownName.isNull())
            key.shownName = QLatin1String("");
    }
    if (isJudgedByName(row, table.outcome.query))
        return matcher.matchFolder(key);
    key.value = QByteArrayView(row.value());
    key.decoded = &value;
    key.secondsLeft = table.expiries ? table.expiries->secondsLeft(row.entry) : std::nullopt;
    if (row.entry.modRevision == 0) // it is only staged
        key.version = key.created = key.modified = std::nullopt;
    return matcher.match(key);
}

std::vector<qint64> leasesOfRows(const Rows &rows)
{
    std::vector<qint64> leases;
    for (const SharedRow &row : rows) {
        if (row->entry.lease.idIfKnown() != 0)
            leases.push_back(row->entry.lease.idIfKnown());
    }
    std::ranges::sort(leases);
    leases.erase(std::unique(leases.begin(), leases.end()), leases.end());
    return leases;
}

/// A long text is masked before it is cut, because only the end of a URL's password tells that it is one. A
/// short text stays real for the cell editor.
QByteArray cutCellText(const Encoding &encoding, const FieldPath &path, const Datum &field)
{
    if (!encoding.secrets)
        return fieldText(field, TableCell::mostBytes);
    const QByteArray longer = fieldText(field, 2 * 1024);
    return fieldText(Datum::ofText(encoding.secrets->maskedField(encoding.key, path.join('.'), longer)),
                     TableCell::mostBytes);
}

void addFieldCells(TableRow &row, const TableLayout &layout, const DecodedValue &value,
                   const DecodedValue &saved)
{
    const bool hasFields = layout.fields.size() > layout.fields.count(FieldPath());
    const std::optional<DecodedValue> expanded = hasFields ? layout.expand(value) : std::nullopt;
    const std::optional<DecodedValue> expandedSaved =
        hasFields && row.staged ? layout.expand(saved) : std::nullopt;
    row.cells.reserve(layout.fields.size());
    for (const FieldPath &path : layout.fields) {
        TableCell &cell = row.cells.emplace_back();
        const Datum *const field =
            findField(expanded && !path.isEmpty() ? expanded->datum : value.datum, path);
        if (!field)
            continue;
        const Datum *const former =
            findField(expandedSaved && !path.isEmpty() ? expandedSaved->datum : saved.datum, path);
        const QByteArray text = fieldText(*field, TableCell::mostBytes);
        const bool isWhole =
            text.size() < TableCell::mostBytes && std::ranges::none_of(text, [](uchar c) { return c < ' '; });
        cell = {(text.size() < TableCell::mostBytes ? text : cutCellText(value.encoding, path, *field))
                    .toStdString(),
                field->kind, isWhole, row.staged && (!former || *former != *field),
                field->kind == Datum::Kind::Text && (!path.isEmpty() || value.encoding.format != "text")};
        // The path does not tell that the value of `{name: PASSWORD, value: x}` is a secret.
        if (value.encoding.secrets && path.endsWith("value") && field->isScalar()) {
            const Datum &map =
                *findField(expanded ? expanded->datum : value.datum, path.first(path.size() - 1));
            Datum masked = *field;
            if (map.find("name"))
                maskFields(masked, value.encoding, secretPathOf(map, "value", {}));
            if (masked != *field) {
                cell.text = fieldText(masked, TableCell::mostBytes).toStdString();
                cell.isWhole = false;
            }
        }
    }
}

/// Puts masks into the cells of a Secret. A table may read it in another format, with other fields.
void coverCells(TableRow &row, const TableLayout &layout, const Datum &value, const Datum &covered)
{
    for (size_t i = 0; i < row.cells.size(); ++i) {
        const FieldPath &path = layout.fields[qsizetype(i)];
        const Datum *const field = findField(covered, path);
        const Datum *const real = findField(value, path);
        if (!row.cells[i].kind || (field && real && *field == *real))
            continue;
        const QByteArray text = !field           ? QByteArray(secretMask)
                                : path.isEmpty() ? datumLine(*field).toUtf8()
                                                 : fieldText(*field, TableCell::mostBytes);
        row.cells[i].text = text.toStdString();
        row.cells[i].isWhole = false;
    }
}

/// These cells are made of several fields, so they cannot be edited.
void addKubectlCells(TableRow &row, const TableLayout &layout, const Datum &object, const Datum &saved)
{
    for (size_t i = 0; i < row.cells.size(); ++i) {
        const FieldPath &path = layout.fields[qsizetype(i)];
        if (const auto text = kubectlHeading(path).isEmpty() ? std::nullopt : kubectlCell(object, path)) {
            row.cells[i] = {fieldText(Datum::ofText(*text), TableCell::mostBytes).toStdString(),
                            Datum::Kind::Text, false, row.staged && kubectlCell(saved, path) != text};
        }
    }
}

/// The notation of a cell looks like JSON. A whole value in another text format appears as it is stored.
void showStoredText(TableCell &cell, const QByteArray &value, const Encoding &chosen,
                    const QByteArray &format)
{
    const bool isStructured = cell.kind == Datum::Kind::Map || cell.kind == Datum::Kind::List;
    if (isStructured && format != "json" && decoderOf(format).isText) {
        cell.text = valueLine(value, chosen).text.toStdString();
        cell.isWhole = false;
    }
}

/// Each cell of a subfolder is one of its keys. The subfolder has no value of its own.
void addSubfolderCells(TableRow &row, const TableLayout &layout, const DecodedValue &record)
{
    addFieldCells(row, layout, record, {});
    for (size_t i = 0; i < row.cells.size(); ++i) {
        TableCell &cell = row.cells[i];
        const FieldPath &path = layout.fields[qsizetype(i)];
        cell.isString = false; // plain text has no types, so 5432 needs no quotes
        if (path.isEmpty()) {
            cell = {};
        } else if (const Entry *const key = row.keyOfColumn(path); key && cell.kind >= Datum::Kind::List) {
            const Encoding chosen = layout.rules.ruleOf(key->key).encoding;
            showStoredText(cell, key->value, chosen,
                           decodeValue(key->value, chosen, lineLimits()).encoding.format);
        }
    }
    if (std::ranges::none_of(row.cells, [](const TableCell &cell) { return cell.kind.has_value(); }))
        row.cells.clear();
}

SharedRow decodedRow(TableRow row, const TableContents &table, FilterMatcher &matcher)
{
    const TableLayout &layout = table.layout;
    const QByteArray &key = row.entry.key;
    const DecodedValue value =
        row.isFolder() ? subfolderRecord(row, layout) : layout.decode(key, row.value());
    if (table.outcome.query.kind() != Query::Kind::Empty)
        row.verdict = verdictOfRow(row, value, table, matcher);
    // A value that has decoded into fields needs no second reading.
    row.hasSyntaxError = !row.isFolder() && (value.error || value.encoding.format == "text") &&
                         hasSyntaxError(row.value(), layout.rules.ruleOf(key).encoding);
    if (value.error) {
        row.problem = value.error->problem;
        row.problemDetail =
            row.problem == DecodingProblem::Encrypted ? value.error->detail : value.error->step;
    } else if (!row.isFolder()) {
        const DecodedValue saved = row.staged ? layout.decode(key, row.entry.value) : DecodedValue();
        addFieldCells(row, layout, value, saved);
        if (const qsizetype whole = layout.fields.indexOf(FieldPath()); whole >= 0)
            showStoredText(row.cells[whole], row.value(), layout.encodingOf(key), value.encoding.format);
        const bool isRevealed = layout.rules.secrets() && layout.rules.secrets()->revealsAll();
        const std::optional<Datum> secret =
            isRevealed ? std::nullopt : maskedSecret(value.layers.last(), {}, lineLimits());
        if (secret)
            coverCells(row, layout, value.datum, *secret);
        addKubectlCells(row, layout, secret ? *secret : value.datum, saved.datum);
    } else if (!row.subfolderKeys.empty()) {
        addSubfolderCells(row, layout, value);
    }
    return std::make_shared<TableRow>(std::move(row));
}

void replaceRange(Rows &rows, const RangeContents &contents)
{
    const auto first = std::ranges::lower_bound(rows, contents.range.begin, {}, keyOfRow);
    const auto last = std::partition_point(first, rows.end(), [&contents](const SharedRow &row) {
        return contents.range.contains(row->entry.key);
    });
    Rows fresh;
    for (auto next = contents.entries.begin(); next != contents.entries.end();) {
        TableRow row{*next++};
        while (row.isFolder() && next != contents.entries.end() && next->key.startsWith(row.entry.key))
            row.subfolderKeys.push_back(*next++);
        fresh.push_back(std::make_shared<TableRow>(std::move(row)));
    }
    if (last - first == qsizetype(fresh.size()))
        std::ranges::move(fresh, first);
    else
        rows.insert(rows.erase(first, last), fresh.begin(), fresh.end());
}

/// A new key that is staged has a row too.
void addStagedKeys(Rows &rows, const TableScope &scope, const TableContents::Update &update)
{
    const auto known = qsizetype(rows.size());
    for (qsizetype i = placeOf(update.staged, scope.prefix);
         i < update.staged.size() && update.staged[i]->write.key.startsWith(scope.prefix); ++i) {
        const Write &write = update.staged[i]->write;
        if (!write.expected && write.wanted == Write::Wanted::Value &&
            !scope.isBelow(write.key, update.separator) &&
            !std::ranges::binary_search(rows.begin(), rows.begin() + known, write.key, {}, keyOfRow))
            rows.push_back(std::make_shared<TableRow>(TableRow{{.key = write.key}}));
    }
    std::ranges::inplace_merge(rows, rows.begin() + known, {}, keyOfRow);
}

void proposeLayout(TableContents &table, const StagedChanges &staged, const StopToken &stop)
{
    constexpr qsizetype sampleBytes = 2 * 1024 * 1024;
    std::vector<Entry> samples;
    qsizetype bytes = 0;
    table.isSettled = false;
    for (size_t i = 0; i < table.rows.size() && !table.isSettled; ++i) {
        if (table.rows[i]->isFolder())
            continue;
        Entry &sample = samples.emplace_back(table.rows[i]->entry);
        if (sample.modRevision == 0)
            sample.value = changeOf(staged, sample.key)->write.value;
        bytes += sample.value.size();
        table.isSettled = samples.size() >= TableLayout::sampleSize || bytes > sampleBytes;
    }
    table.layout = TableLayout::propose(table.layout.scope, table.choices, samples, stop);
    table.catalog = {};
    for (size_t i = 0; i < samples.size() && !stop.isStopped(); ++i)
        addMaskedValue(table.catalog, table.layout.decode(samples[i].key, samples[i].value));
    addSubfolderColumns(table, !samples.empty());
}

/// Subfolders, numbers, texts, and last the rows without the field.
struct SortKey
{
    int group = 1;
    double number = 0;
    QByteArray text = {};
};

/// Typed keys, such as numbers and times, are stored so that the order of their bytes is the right one.
SortKey sortKey(const TableRow &row, TableColumn::Kind kind, qsizetype field, int index, bool hasTypedKeys)
{
    using enum TableColumn::Kind;
    if (kind == Size || kind == Revision)
        return {!row.isFolder(), double(kind == Size ? row.value().size() : row.entry.modRevision)};
    if (kind != Field || (row.isFolder() && row.cells.empty()))
        return hasTypedKeys ? SortKey{!row.isFolder(), double(index)}
                            : SortKey{!row.isFolder(), 0, row.entry.key};
    if (size_t(field) >= row.cells.size() || !row.cells[field].kind)
        return {3};
    const QString text = cellMeaning(row.cells[field]);
    bool isNumber = false;
    const double number = text.toDouble(&isNumber);
    return isNumber && !std::isnan(number) ? SortKey{1, number, text.toUtf8()}
                                           : SortKey{2, 0, text.toCaseFolded().toUtf8()};
}

void sortRows(TableContents &table)
{
    const TableQuery &query = table.query;
    const qsizetype field = table.layout.fields.indexOf(query.sorted.path);
    const bool hasTypedKeys = table.layout.keyType != KeyType();
    std::vector<SortKey> keys(table.rows.size());
    for (const int index : table.shown)
        keys[index] = sortKey(*table.rows[index], query.sorted.kind, field, index, hasTypedKeys);
    const auto isBefore = [&](int one, int other) {
        if (keys[one].group != keys[other].group)
            return keys[one].group < keys[other].group;
        if (query.isDescending)
            std::swap(one, other);
        return keys[one].number != keys[other].number
                   ? keys[one].number < keys[other].number
                   : compareNaturally(keys[one].text, keys[other].text) < 0;
    };
    if (!std::ranges::is_sorted(table.shown, isBefore))
        std::ranges::stable_sort(table.shown, isBefore);
    table.places.assign(table.rows.size(), -1);
    for (size_t place = 0; place < table.shown.size(); ++place)
        table.places[table.shown[place]] = int(place);
}

} // namespace

const Entry *TableRow::keyOfColumn(const FieldPath &path) const
{
    const auto found = std::ranges::find(subfolderKeys, QByteArray(entry.key + path.value(0)), &Entry::key);
    return found != subfolderKeys.end() && path.size() == 1 ? &*found : nullptr;
}

QString cellMeaning(const TableCell &cell)
{
    if (cell.kind == Datum::Kind::Tagged && cell.isWhole) {
        Coding notation(QByteArray::fromStdString(cell.text));
        if (const QString meaning = meaningOf(parseNotation(notation)); !meaning.isEmpty())
            return meaning;
    }
    return QString::fromStdString(cell.text);
}

QString shownCellText(const TableCell &cell, const QByteArray &key, const FieldPath &path,
                      const FormatRules &rules)
{
    QString text = cellMeaning(cell);
    if (rules.secrets() && cell.kind)
        text = QString::fromUtf8(rules.secrets()->maskedField(key, path.join('.'), text.toUtf8()));
    return cell.isString ? visibleString(text) : markedText(text);
}

TableContents TableContents::updated(const Update &update, const StopToken &stop) const
{
    TableContents next{.layout = layout,
                       .choices = update.choices,
                       .query = update.query,
                       .rows = rows,
                       .isSettled = isSettled,
                       .catalog = catalog};
    for (const RangeContents &contents : update.read)
        replaceRange(next.rows, contents);
    std::erase_if(next.rows,
                  [](const SharedRow &row) { return !row->isFolder() && row->entry.modRevision == 0; });
    addStagedKeys(next.rows, layout.scope, update);
    if (!isSettled || next.choices != choices || next.rows.empty())
        proposeLayout(next, update.staged, stop);

    const Query filter = queryOfTable(next.query.filter, next.layout);
    const bool isAllNew = next.layout != layout || filter.text() != outcome.query.text();
    next.outcome = isAllNew ? FilterOutcome{filter} : outcome.withoutCounts();
    if (filter.uses(QuerySubject::Kind::TimeToLive)) {
        next.leases = leasesOfRows(next.rows);
        next.expiries = update.expiries;
    }
    const auto hasAged = [&](const Entry &entry) {
        return next.expiries != expiries &&
               (!expiries || !next.expiries ||
                expiries->secondsLeft(entry) != next.expiries->secondsLeft(entry));
    };
    FilterMatcher matcher(filter, next.layout.rules, stop);
    for (size_t i = 0; i < next.rows.size() && !stop.isStopped(); ++i) {
        SharedRow &row = next.rows[i];
        const SharedChange staged = changeOf(update.staged, row->entry.key);
        if (isAllNew || staged != row->staged || (row->cells.empty() && !row->problem) || hasAged(row->entry))
            row = decodedRow({.entry = row->entry, .staged = staged, .subfolderKeys = row->subfolderKeys},
                             next, matcher);
        next.outcome.count(row->verdict);
        next.keys += row->entry.modRevision > 0;
        next.folders += row->isFolder();
        next.unsearchedFolders += isJudgedByName(*row, filter);
        next.bytes += row->entry.value.size();
        next.leased += row->entry.lease != 0;
        next.newest = std::max(next.newest, row->entry.modRevision);
        next.stagedRows += bool(staged);
    }
    next.outcome.mergeTallyWithoutCounts(matcher.takeTally());
    const auto reading = next.outcome.showsText() ? &FilterVerdict::byText : &FilterVerdict::byQuery;
    for (size_t i = 0; i < next.rows.size() && !stop.isStopped(); ++i) {
        if (next.rows[i]->verdict.*reading == QueryVerdict::Yes)
            next.shown.push_back(int(i));
    }
    sortRows(next);
    next.keepsPlaces =
        next.shown.size() >= shown.size() &&
        std::equal(shown.begin(), shown.end(), next.shown.begin(), [&](int before, int now) {
            return rows[before] == next.rows[now] || rows[before]->entry.key == next.rows[now]->entry.key;
        });
    return next;
}

int TableContents::placeOf(const QByteArray &key) const
{
    const auto found = std::ranges::lower_bound(rows, key, {}, keyOfRow);
    return found != rows.end() && keyOfRow(*found) == key ? places[found - rows.begin()] : -1;
}

} // namespace etcdscope
