// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/conditionmodel.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/resultcolumns.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <algorithm>
#include <iterator>

namespace etcdscope {

namespace {

constexpr qint64 maxUnfoldedResults = 50; // with more results, the groups start folded

QString obstacleTitle(QueryVerdict obstacle)
{
    return obstacle == QueryVerdict::Encrypted     ? ConditionModel::tr("Encrypted")
           : obstacle == QueryVerdict::Undecodable ? ConditionModel::tr("Not readable")
                                                   : ConditionModel::tr("Not known");
}

bool isNumberCell(const QueryRow &row, int column)
{
    return column > 0 && row.cells && size_t(column) <= row.cells->size() &&
           (*row.cells)[size_t(column) - 1].isNumber;
}

QByteArray groupId(const QueryGroup &group)
{
    if (group.isRest)
        return "*";
    if (group.name.obstacle)
        return '?' + QByteArray::number(int(*group.name.obstacle));
    return group.name.text ? QByteArray('=' + *group.name.text) : QByteArray("!");
}

} // namespace

ConditionModel::ConditionModel(KeySpace &keys, ConditionSearch &search, QObject *parent)
    : ResultModel(keys, parent)
    , m_conditions(search)
    , m_search(search.search())
{
    connect(&m_search, &QuerySearch::aboutToChangeRows, this, &ConditionModel::aboutToChange);
    connect(&m_search, &QuerySearch::resultsOrStateChanged, this, &ConditionModel::updateRows);
    connect(&search, &ConditionSearch::layoutChanged, this, [this] {
        emit aboutToChange();
        updateRows();
    });
    connect(&search, &ConditionSearch::restarted, this, &ConditionModel::resetForNewSearch);
}

void ConditionModel::resetForNewSearch()
{
    emit searchRestarted();
    setRowCount(0);
    beginResetModel();
    m_heads.clear();
    m_markers.clear();
    m_numberColumns.clear();
    resetFolding();
    if (m_search.query().kind() == Query::Kind::Condition)
        collectHighlightPatterns(m_search.query().root());
    endResetModel();
    updateRows();
}

/// Collects the patterns to highlight in cells: substring and regex tests, unless they are negated.
void ConditionModel::collectHighlightPatterns(const QueryNode &node)
{
    KeyPattern pattern{.text = node.literal, .matchCase = m_search.query().text().pattern.matchCase};
    if (node.kind == QueryNode::Kind::Matches)
        pattern.kind = KeyPattern::Kind::RegularExpression;
    if (node.kind == QueryNode::Kind::Contains || node.kind == QueryNode::Kind::Matches) {
        m_markers.emplace_back(node.subject, KeyMatcher(pattern));
    } else if (node.kind == QueryNode::Kind::Text) {
        for (const auto kind : {QuerySubject::Kind::Key, QuerySubject::Kind::Value})
            m_markers.emplace_back(QuerySubject{kind}, KeyMatcher(pattern));
    } else if (node.kind != QueryNode::Kind::Not) {
        for (const QueryNode &child : node.children)
            collectHighlightPatterns(child);
    }
}

void ConditionModel::updateRows()
{
    updateColumns();
    if (std::exchange(m_groupedBy, m_search.layout().groupedBy) != m_search.layout().groupedBy)
        resetFolding();
    chooseInitialFolding();
    m_heads.clear();
    qint64 rows = m_search.groups().empty() ? m_search.rowCount() : 0;
    for (const QueryGroup &group : m_search.groups()) {
        m_heads.push_back(int(rows));
        rows += 1 + (isGroupFolded(group) ? 0 : group.count);
    }
    setRowCount(int(rows));
    findCommonFolder();
    findNumberColumns();
    emitChanged();
}

void ConditionModel::resetFolding()
{
    m_toggled.clear();
    m_startsFolded = false;
    m_isFoldingChosen = false;
}

/// Decides whether groups start folded. The choice is final once the search completes or the user folds one.
void ConditionModel::chooseInitialFolding()
{
    if (std::exchange(m_isFoldingChosen,
                      m_isFoldingChosen || m_search.state() == QuerySearch::State::Complete))
        return;
    m_startsFolded = m_search.groups().size() > 1 && m_search.rowCount() > maxUnfoldedResults;
}

void ConditionModel::updateColumns()
{
    const QList<QuerySubject> wanted = m_search.layout().columns;
    if (wanted == m_columns)
        return;
    emit aboutToChange();
    beginResetModel();
    m_columns = wanted;
    endResetModel();
}

/// Finds the results' common folder from 65 evenly spaced rows. This is exact if the rows are sorted by key.
void ConditionModel::findCommonFolder()
{
    constexpr qint64 steps = 64;
    const qint64 last = m_search.rowCount() - 1;
    m_commonFolder = last < 0 ? QByteArray() : m_search.row(0).key;
    for (qint64 step = 1; step <= steps && !m_commonFolder.isEmpty(); ++step) {
        const QByteArray key = m_search.row(last * step / steps).key;
        const auto differ =
            std::mismatch(m_commonFolder.cbegin(), m_commonFolder.cend(), key.cbegin(), key.cend());
        m_commonFolder.truncate(differ.first - m_commonFolder.cbegin());
    }
    m_commonFolder.truncate(directorySize(m_commonFolder, keys().index().separator()));
}

/// Finds the numeric columns in the first 20 rows. They are remembered, as those rows' cells may be unloaded.
void ConditionModel::findNumberColumns()
{
    constexpr qint64 sample = 20;
    for (qint64 result = 0; result < std::min(sample, m_search.rowCount()); ++result) {
        for (int column = 1; column < columnCount(); ++column) {
            if (isNumberCell(m_search.row(result), column) && !m_numberColumns.contains(subjectAt(column))) {
                m_numberColumns += subjectAt(column);
                emit headerDataChanged(Qt::Horizontal, column, column);
            }
        }
    }
}

/// Returns the index of the group that contains `row`, or -1 if the results are not grouped.
qsizetype ConditionModel::groupAt(int row) const
{
    const qsizetype group = std::ranges::upper_bound(m_heads, row) - m_heads.begin() - 1;
    return group < qsizetype(m_search.groups().size()) ? group : -1;
}

/// Maps a table row to its row in m_search. Returns -1 for a group header, or if m_search has fewer rows now.
qint64 ConditionModel::resultAt(int row) const
{
    qint64 result = row;
    if (const qsizetype group = groupAt(row); group >= 0) {
        const int below = row - m_heads[size_t(group)];
        result = below == 0 ? -1 : m_search.groups()[size_t(group)].first + below - 1;
    }
    return result < m_search.rowCount() ? result : -1;
}

bool ConditionModel::isGroupHeader(int row) const
{
    const qsizetype group = groupAt(row);
    return group >= 0 && m_heads[size_t(group)] == row;
}

int ConditionModel::countGroupHeaders(int first, int last) const
{
    return int(std::ranges::upper_bound(m_heads, last) - std::ranges::lower_bound(m_heads, first));
}

QByteArray ConditionModel::keyAt(int row) const
{
    const qint64 result = resultAt(row);
    return result < 0 ? QByteArray() : m_search.row(result).key;
}

qint64 ConditionModel::revisionAt(int row) const
{
    const qint64 result = resultAt(row);
    return result < 0 ? 0 : m_search.row(result).modRevision;
}

ConditionModel::Mark ConditionModel::rowIdentityAt(int row) const
{
    return isGroupHeader(row) ? Mark{groupId(m_search.groups()[size_t(groupAt(row))]), true}
                              : Mark{keyAt(row)};
}

int ConditionModel::rowOf(const Mark &mark) const
{
    const std::vector<QueryGroup> &groups = m_search.groups();
    if (mark.id.isEmpty() || groups.size() != m_heads.size())
        return -1;
    if (mark.isHead) {
        const auto found = std::ranges::find(groups, mark.id, groupId);
        return found == groups.end() ? -1 : m_heads[size_t(found - groups.begin())];
    }
    const qint64 result = m_search.rowOf(mark.id);
    if (result < 0 || groups.empty())
        return int(result);
    const auto group = std::ranges::upper_bound(groups, result, {}, &QueryGroup::first) - 1;
    const int head = m_heads[size_t(group - groups.begin())];
    return isFolded(head) ? -1 : head + 1 + int(result - group->first);
}

bool ConditionModel::isGroupFolded(const QueryGroup &group) const
{
    return m_startsFolded != (!m_toggled.isEmpty() && m_toggled.contains(groupId(group)));
}

bool ConditionModel::isFolded(int head) const
{
    return isGroupHeader(head) && isGroupFolded(m_search.groups()[size_t(groupAt(head))]);
}

void ConditionModel::setFolded(int head, bool isFolded)
{
    if (!isGroupHeader(head))
        return;
    emit aboutToChange();
    m_isFoldingChosen = true;
    if (isFolded != m_startsFolded)
        m_toggled.insert(rowIdentityAt(head).id);
    else
        m_toggled.remove(rowIdentityAt(head).id);
    updateRows();
}

void ConditionModel::setVisibleRows(int first, int last)
{
    std::vector<qint64> results;
    for (int row = first; row <= last; ++row) {
        if (const qint64 result = resultAt(row); result >= 0)
            results.push_back(result);
    }
    if (!results.empty())
        m_search.showRows(results);
}

ResultModel::Order ConditionModel::sortOrder() const
{
    const QueryLayout &layout = m_search.layout();
    return {int(m_columns.indexOf(layout.sortedBy)) + 1, layout.isDescending};
}

void ConditionModel::sortBy(int column)
{
    m_conditions.sortBy(subjectAt(column));
}

/// In a narrow table, default columns are hidden from the right. Columns that the user chose scroll instead.
void ConditionModel::setColumnRules(ColumnPolicy &columns, int) const
{
    const bool areChosen = m_conditions.hasChosenColumns();
    QList<ColumnRule> rules{{.min = 34, .max = ColumnRule::unlimited}};
    for (int column = 1; column < columnCount(); ++column) {
        const bool isNumber = isNumericFact(subjectAt(column));
        rules += ColumnRule{.min = isNumber ? 11 : 13,
                            .max = isNumber ? 14 : 36,
                            .priority = areChosen || column == 1 ? ColumnRule::essential : -column};
    }
    columns.setScrollsHorizontally(areChosen);
    columns.setRules(rules);
}

int ConditionModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : 1 + int(m_columns.size());
}

QuerySubject ConditionModel::subjectAt(int column) const
{
    return m_columns.value(column - 1, {QuerySubject::Kind::Key});
}

MarkedText ConditionModel::textOf(const QueryRow &row, int column, bool withMarks) const
{
    const QuerySubject subject = subjectAt(column);
    QueryCell cell;
    if (column == 0)
        cell.text = row.key;
    else if (subject.kind == QuerySubject::Kind::Modified && row.modRevision > 0)
        cell.text = QByteArray::number(row.modRevision);
    else if (row.cells && size_t(column) <= row.cells->size())
        cell = (*row.cells)[size_t(column) - 1];
    if (!cell.shown.isEmpty())
        cell.text = cell.shown;
    if (!cell.text || isNumericFact(subject) || !kubectlHeading(subject.path).isEmpty())
        return {resultCellText(subject, cell)};
    std::vector<ByteRange> marks;
    for (const auto &[marked, matcher] : m_markers) {
        if (withMarks && marked == subject && matcher.match(*cell.text) == KeyMatcher::Answer::Yes)
            std::ranges::copy(matcher.marks(*cell.text), std::back_inserter(marks));
    }
    std::ranges::sort(marks, {}, &ByteRange::begin);
    return column == 0 ? markedKey(row.key, marks) : markedValue(*cell.text, marks);
}

QVariant ConditionModel::headData(int row, int role) const
{
    const QueryGroup &group = m_search.groups()[size_t(groupAt(row))];
    const QuerySubject subject = m_groupedBy.value_or(QuerySubject{QuerySubject::Kind::Key});
    const QString name = group.isRest                 ? tr("Other values")
                         : group.name.obstacle        ? obstacleTitle(*group.name.obstacle)
                         : !group.name.text           ? tr("Without %1").arg(subjectTitle(subject))
                         : group.name.text->isEmpty() ? tr("Empty string")
                                                      : resultCellText(subject, group.name);
    QString facts = keysText(group.count);
    if (group.bytes)
        facts += QStringLiteral(" · ") + formatSize(*group.bytes);
    switch (role) {
    case GroupNameRole:
        return name;
    case GroupFactsRole:
        return facts;
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return QString(name + QStringLiteral(" · ") + facts);
    case Qt::AccessibleDescriptionRole:
        return isFolded(row) ? tr("Collapsed group") : tr("Expanded group");
    default:
        return {};
    }
}

QVariant ConditionModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const int column = index.column();
    if (isGroupHeader(index.row()))
        return column == 0 ? headData(index.row(), role) : QVariant();
    const qint64 result = resultAt(index.row());
    if (result < 0)
        return {};
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return textOf(m_search.row(result), column, false).text;
    case Qt::ToolTipRole:
        return plainToolTip(withRevisionTime(
            textOf(m_search.row(result), column, false).text,
            subjectAt(column).kind == QuerySubject::Kind::Modified ? &keys().feed().clock() : nullptr,
            m_search.row(result).modRevision));
    case MarksRole:
        return QVariant::fromValue(textOf(m_search.row(result), column, true).marks);
    case MutedLengthRole:
        return column == 0 && m_search.row(result).key.startsWith(m_commonFolder)
                   ? int(printable(m_commonFolder).size())
                   : 0;
    case Qt::FontRole:
        return column == 0 ? monospaceFont() : valueCellFont();
    case Qt::TextAlignmentRole:
        return isNumberCell(m_search.row(result), column) ? QVariant(numberAlignment)
                                                          : headerData(column, Qt::Horizontal, role);
    default:
        return keyData(index, role);
    }
}

QVariant ConditionModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    const QuerySubject subject = subjectAt(section);
    switch (role) {
    case Qt::DisplayRole:
        return withSortArrow(subjectTitle(subject, m_columns), section);
    case Qt::AccessibleTextRole:
        return subjectTitle(subject, m_columns);
    case Qt::ToolTipRole:
        return plainToolTip(subjectName(subject));
    case Qt::TextAlignmentRole:
        return isNumericFact(subject) || m_numberColumns.contains(subject)
                   ? numberAlignment
                   : int(Qt::AlignLeft | Qt::AlignVCenter);
    default:
        return {};
    }
}

} // namespace etcdscope
