// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apptable.h"

#include "core/apps/definitions/appvalues.h"
#include "core/base/async/background.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/storedappproblems.h"
#include "core/keys/search/textfilter.h"
#include "core/text/naturalorder.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/visibletext.h"
#include "core/values/validation/document.h"

#include <cmath>

namespace etcdscope {

namespace {

/// Returns FormatRules with each object's problems, for a filter that uses `@problem`. They are listed under
/// the object's path relative to the app's folder, where AppAnalysis::matchesCondition() looks them up.
FormatRules rulesOfFilter(const Query &filter, const AppAnalysis &analysis)
{
    const auto all = std::make_shared<StoredAppProblems>();
    for (size_t i = 0; filter.uses(QuerySubject::Kind::Problem) && i < analysis.objects.size(); ++i) {
        const AppObject &object = analysis.objects[i];
        for (const AppProblem &one : object.problems) {
            auto &[value, problems] = all->keys[object.path.mid(analysis.installation.root.size())];
            value = analysis.keys.entries[object.entries.front()].value;
            if (one.problem.kind != Problem::Kind::NotChecked)
                problems += one.problem;
        }
    }
    return FormatRules().withAppProblems(all);
}

class AppTableBuilder final
{
public:
    AppTableBuilder(AppTable &table, const StopToken &stop)
        : m_table(table)
        , m_source(table.source)
        , m_filter(m_source.filter, rulesOfFilter(m_source.filter, *m_source.analysis), stop)
        , m_searched(m_source.filter.text().pattern.text.trimmed())
        , m_text(KeyPattern{m_searched, m_source.filter.text().pattern.kind,
                            m_source.filter.text().pattern.matchCase})
    {
        for (const AppColumn &column : m_source.type->columns) {
            m_table.isNumeric.push_back(!m_table.isNumeric.empty());
            for (const auto &one : column.cases)
                m_cases.try_emplace(&one.second, one.second, FormatRules());
        }
    }

    void add(const AppObject &object)
    {
        const bool isRow = object.type == m_source.type && object.path.startsWith(m_source.folder);
        if (!isRow && m_source.folder != m_source.analysis->installation.root)
            return;
        AppRow row{&object};
        const qsizetype change = placeOf(m_source.staged, object.path);
        const QByteArray changed =
            change < m_source.staged.size() ? m_source.staged[change]->write.key : QByteArray();
        row.isStaged = object.type->path.isFolder ? changed.startsWith(object.path) : changed == object.path;
        const AppObject *const former = row.isStaged ? m_source.stored->objectOf(object.path) : nullptr;
        addProblems(row, former);
        if (!isRow)
            return;
        ++m_table.objects;
        for (const AppColumn &column : object.type->columns) {
            AppCell cell = cellOf(column, *m_source.analysis, object);
            cell.isStaged =
                row.isStaged && (!former || cellOf(column, *m_source.stored, *former).text != cell.text);
            if (m_table.isNumeric[row.cells.size()] && !cell.text.isEmpty() && !numberOf(cell))
                m_table.isNumeric[row.cells.size()] = false;
            row.cells.push_back(std::move(cell));
        }
        if (matches(row))
            m_table.rows.push_back(std::move(row));
    }

    /// Sorts the rows by a column. In ascending order, numbers precede texts. Empty cells always come last.
    void sort()
    {
        using Key = std::pair<std::pair<bool, double>, QByteArray>;
        std::vector<std::pair<Key, AppRow>> keyed;
        for (AppRow &row : m_table.rows) {
            const AppCell &cell = row.cells[m_source.sortedColumn];
            Key key{{cell.text.isEmpty() != m_source.isDescending, numberOf(cell).value_or(HUGE_VAL)},
                    cell.shown.toCaseFolded().toUtf8()};
            keyed.emplace_back(std::move(key), std::move(row));
        }
        const auto isLess = [](const Key &one, const Key &other) {
            return one.first != other.first ? one.first < other.first
                                            : compareNaturally(one.second, other.second) < 0;
        };
        std::ranges::stable_sort(keyed, [&](const auto &one, const auto &other) {
            return m_source.isDescending ? isLess(other.first, one.first) : isLess(one.first, other.first);
        });
        for (size_t i = 0; i < keyed.size(); ++i)
            m_table.rows[i] = std::move(keyed[i].second);
    }

private:
    [[nodiscard]] static std::optional<double> numberOf(const AppCell &cell)
    {
        bool isNumber = false;
        const double number = cell.text.toDouble(&isNumber);
        return isNumber && !std::isnan(number) ? std::optional(number) : std::nullopt;
    }

    [[nodiscard]] bool isIntroducedByStage(const AppProblem &one, const AppObject *former) const
    {
        const auto isSame = [&one](const AppProblem &other) {
            return other.spot == one.spot && other.problem.kind == one.problem.kind;
        };
        return changeOf(m_source.staged, one.spot.key) &&
               (!former || std::ranges::none_of(former->problems, isSame));
    }

    void addProblems(AppRow &row, const AppObject *former)
    {
        for (const AppProblem &one : row.object->problems) {
            const bool isUnchecked = one.problem.kind == Problem::Kind::NotChecked;
            ++(isUnchecked ? m_table.unchecked : m_table.problems);
            if (!isUnchecked && !row.problem)
                row.problem = &one.problem;
            if (one.problem.app.cause == AppFinding::Cause::Unread ||
                m_table.report.rows.size() >= ProblemReport::maxRows || isIntroducedByStage(one, former))
                continue;
            m_table.report.rows.append({one.spot.key, one.problem});
            // Drop the quick fix if the value is encoded, as in Base64: its offsets are in the decoded text.
            const QByteArray &value = m_source.analysis->keys.find(one.spot.key)->value;
            if (one.problem.fix && !row.object->type->path.isFolder &&
                Document::read(value, m_source.rules.ruleOf(one.spot.key).encoding, {}).text != value)
                m_table.report.rows.last().problem.fix.reset();
        }
    }

    [[nodiscard]] bool matches(const AppRow &row)
    {
        const Query &filter = m_source.filter;
        if (filter.kind() == Query::Kind::Empty ||
            (filter.kind() == Query::Kind::Condition &&
             m_source.analysis->matchesCondition(m_filter, *row.object)))
            return true;
        if (filter.kind() == Query::Kind::Condition && !filter.couldBeText())
            return false;
        QByteArrayList texts;
        for (const AppCell &cell : row.cells)
            texts += cell.text;
        // Match a wildcard filter against the object's key too, because that is what a pasted link names.
        if (m_text.pattern().kind == KeyPattern::Kind::Wildcard)
            texts += row.object->path;
        return (m_source.type->hasDnsNames &&
                QByteArray(row.object->id + '/').startsWith(pathOfDnsName(m_searched.toUtf8()) + '/')) ||
               m_text.matchesRow(texts);
    }

    [[nodiscard]] AppCell cellOf(const AppColumn &column, const AppAnalysis &analysis,
                                 const AppObject &object)
    {
        for (const auto &[name, condition] : column.cases) {
            if (analysis.matchesCondition(m_cases.at(&condition), object))
                return {name.toUtf8(), name};
        }
        AppCell cell;
        const auto values =
            column.cases.empty() ? evaluate(column.value, analysis, object) : std::vector<AppValue>();
        for (const AppValue &value : values) {
            const bool isFirst = &value == values.data();
            const QByteArray text = maskedText(value, column, analysis, object);
            cell.text.append(isFirst ? "" : ", ").append(text);
            if (cell.shown.size() > TableCell::mostBytes)
                continue;
            const QString cut = QString::fromUtf8(text.size() <= TableCell::mostBytes
                                                      ? text
                                                      : fieldText(Datum::ofText(text), TableCell::mostBytes));
            const bool isTyped =
                value.part && value.part->kind == Datum::Kind::Text && !value.spot.path.isEmpty();
            const qsizetype begin = cell.shown.append(QLatin1String(isFirst ? "" : ", ")).size();
            cell.shown += isTyped && object.type->format == "json" ? visibleString(cut) : markedText(cut);
            if (!value.part)
                continue;
            markReferencesAndProblems(cell, begin, value.spot, analysis, object);
            if (values.size() == 1 && value.part->isScalar() && text == value.text &&
                std::ranges::none_of(text.trimmed(), [](uchar c) { return c < ' '; }))
                cell.spot = value.spot;
        }
        return cell;
    }

    [[nodiscard]] QByteArray maskedText(const AppValue &value, const AppColumn &column,
                                        const AppAnalysis &analysis, const AppObject &object) const
    {
        const SecretRules *const secrets = m_source.rules.secrets().get();
        if (!secrets)
            return value.text;
        if (!value.part || value.part->isScalar())
            return secrets->maskedField(
                value.spot.key, (value.spot.key.isEmpty() ? column.value.path : value.spot.path).join('.'),
                value.text);
        const auto mask = [&](const auto &self, Datum &part, const FieldPath &path) -> void {
            const bool isMap = part.kind == Datum::Kind::Map;
            for (size_t i = isMap ? 1 : 0; i < part.items.size(); i += isMap ? 2 : 1)
                self(self, part.items[i],
                     path + FieldPath{isMap ? part.items[i - 1].bytes() : QByteArray::number(i)});
            const QByteArray text =
                object.type->path.isFolder
                    ? secrets->maskedField(analysis.keys.entries[part.begin].key, {}, part.bytes())
                    : secrets->maskedField(object.path, path.join('.'), part.bytes());
            if (part.isScalar() && text != part.bytes())
                part = Datum::ofText(text);
        };
        Datum copy = *value.part;
        mask(mask, copy, value.spot.path);
        return fieldText(copy);
    }

    /// Adds spans for the links and problems of the value just appended to `cell.shown`, at `begin`.
    static void markReferencesAndProblems(AppCell &cell, qsizetype begin, const AppSpot &spot,
                                          const AppAnalysis &analysis, const AppObject &object)
    {
        // Mark the cell if a problem has its field path or a text range. Others concern the whole object.
        const bool isFaulty = std::ranges::any_of(object.problems, [&spot](const AppProblem &one) {
            return one.spot == spot && one.problem.kind != Problem::Kind::NotChecked &&
                   (!spot.path.isEmpty() || one.problem.end > one.problem.begin);
        });
        bool isMarked = false;
        qsizetype from = begin;
        for (const AppReference &reference : object.references) {
            if (reference.spot != spot)
                continue;
            const QString name = markedText(QString::fromUtf8(reference.name));
            const qsizetype at = cell.shown.indexOf(name, from);
            const bool isMissing = isFaulty && reference.state == AppReference::State::Missing;
            if (at < 0 || (!isMissing && reference.targets.empty()))
                continue;
            cell.spans.push_back({at, from = at + name.size(), analysis.targetOf(reference)});
            isMarked = isMarked || isMissing;
        }
        if (isFaulty && !isMarked)
            cell.spans.push_back({begin, cell.shown.size()});
    }

    AppTable &m_table;
    const AppTable::Source &m_source;
    QueryMatcher m_filter;
    const QString m_searched;
    const TextFilter m_text;
    std::map<const Query *, QueryMatcher> m_cases;
};

} // namespace

SharedAppTable AppTable::of(const Source &source, const StopToken &stop)
{
    const auto table =
        freedOnWorker(new AppTable{source}, [](const AppTable &old) { return old.rows.size() >= 1'000; });
    for (const AppProblem &one : source.stored->folderProblems)
        table->report.rows.append({{}, one.problem});
    table->problems = table->report.rows.size();
    table->isChecked = source.analysis->hasChecked(source.folder);
    AppTableBuilder builder(*table, stop);
    for (size_t i = 0; i < source.analysis->objects.size() && !stop.isStopped(); ++i)
        builder.add(source.analysis->objects[i]);
    if (source.sortedColumn >= 0)
        builder.sort();
    for (size_t i = 0; i < table->rows.size(); ++i)
        table->places.insert(table->rows[i].object->path, int(i));
    table->stagedKeys = std::ranges::count_if(source.staged, [&source](const SharedChange &change) {
        return change->write.key.startsWith(source.folder);
    });
    return table;
}

Entry AppTable::storedEntry(const QByteArray &key) const
{
    const Entry *const entry = source.stored->keys.find(key);
    return entry ? *entry : Entry{.key = key};
}

QString AppTable::text(const std::vector<int> &selected) const
{
    QByteArray lines;
    for (const int place : selected) {
        for (const AppCell &cell : rows[place].cells)
            lines += csvCell(cell.text, '\t') + '\t';
        lines.back() = '\n';
    }
    return QString::fromUtf8(lines);
}

} // namespace etcdscope
