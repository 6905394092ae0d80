// SPDX-License-Identifier: Apache-2.0
#include "ui/keytree/keyselection.h"

#include <algorithm>
#include <set>
#include <utility>

namespace etcdscope {

namespace {
constexpr int manyRanges = 64;
constexpr int fewRows = 8;

/// Returns the row and the folders that it is in.
QSet<QModelIndex> rowAndAncestors(QModelIndex row)
{
    QSet<QModelIndex> rows;
    for (; row.isValid(); row = row.parent())
        rows += row;
    return rows;
}
} // namespace

KeySelection::KeySelection(KeyTreeModel &model, QObject *parent)
    : QItemSelectionModel(&model, parent)
    , m_model(model)
{
    disconnect(&model, &QAbstractItemModel::rowsAboutToBeInserted, this, nullptr);
    disconnect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, this, nullptr);
    connect(this, &QItemSelectionModel::selectionChanged, this, [this] { m_stale = true; });
    connect(&model, &QAbstractItemModel::modelReset, this, [this] { m_stale = true; });
}

void KeySelection::select(const QItemSelection &selection, SelectionFlags command)
{
    // Two long selections are compared range by range with each other; with nothing between them they are
    // not.
    if ((command & Clear) && selection.size() > manyRanges && ranges().size() > manyRanges)
        QItemSelectionModel::select(QItemSelection(), Clear);
    QItemSelectionModel::select(selection, command);
    // What was taken off is kept as a second list until the next call, and the ranges whole: they would lose
    // their ends with the rows that go, and take in rows that come.
    if (command & (Deselect | Toggle) && !(command & Current))
        QItemSelectionModel::select(QItemSelection(), Select);
}

void KeySelection::select(const std::vector<ExpandedRows::Span> &spans, SelectionFlags command)
{
    QItemSelection selection;
    for (const auto &[directory, first, last] : spans)
        selection.append({m_model.indexOfRow({directory, first}),
                          m_model.indexOfRow({directory, last}, KeyTreeModel::ColumnCount - 1)});
    select(selection, command);
}

const KeySelection::Ranges &KeySelection::ranges() const
{
    if (!std::exchange(m_stale, false))
        return m_ranges;
    m_ranges.clear();
    const QItemSelection all = selection();
    for (const QItemSelectionRange &range : all)
        m_ranges[m_model.rowAt(range.topLeft()).directory].push_back({range.top(), range.bottom()});
    for (std::vector<Range> &inOne : m_ranges)
        std::sort(inOne.begin(), inOne.end(), [](Range one, Range other) { return one.first < other.first; });
    return m_ranges;
}

bool KeySelection::holds(RowRef row) const
{
    const auto found = ranges().constFind(row.directory);
    if (found == m_ranges.constEnd())
        return false;
    const auto range = std::lower_bound(found->begin(), found->end(), row.row,
                                        [](Range one, int number) { return one.last < number; });
    return range != found->end() && range->first <= row.row;
}

qint64 KeySelection::rowCount() const
{
    qint64 count = 0;
    for (const std::vector<Range> &inOne : ranges()) {
        for (const Range range : inOne)
            count += range.last - range.first + 1;
    }
    return count;
}

std::vector<ExpandedRows::Span> KeySelection::spans() const
{
    std::vector<ExpandedRows::Span> spans;
    const Ranges &all = ranges();
    for (auto inOne = all.cbegin(); inOne != all.cend(); ++inOne) {
        for (const Range range : *inOne)
            spans.push_back({inOne.key(), range.first, range.last});
    }
    std::ranges::sort(spans, {},
                      [](const ExpandedRows::Span &span) { return std::pair(span.directory, span.first); });
    return spans;
}

// --- partial folders ---

std::vector<ExpandedRows::Span> KeySelection::wholeSpans() const
{
    const QSet<QModelIndex> partial = partialFolders();
    std::vector<ExpandedRows::Span> outermost = spans();
    std::erase_if(outermost, [&](const ExpandedRows::Span &span) {
        const QModelIndex folder = folderOf(span);
        return folder.isValid() && holds(m_model.rowAt(folder)) && !partial.contains(folder);
    });
    return withoutRows(outermost, partial);
}

QModelIndex KeySelection::folderOf(const ExpandedRows::Span &span) const
{
    return m_model.indexOfRow({span.directory, span.first}).parent();
}

/// Returns the folders that have both selected and unselected rows below them. Rows that only the stage has
/// need not be selected, because they stand for no stored key.
QSet<QModelIndex> KeySelection::partialFolders() const
{
    QHash<QModelIndex, int> selectedRows;
    for (const ExpandedRows::Span &span : spans()) {
        const QModelIndex folder = folderOf(span);
        const int last = std::min(span.last, m_model.storedRowCount(folder) - 1);
        selectedRows[folder] += std::max(last - span.first + 1, 0);
    }
    QSet<QModelIndex> partial;
    for (auto inner = selectedRows.keyBegin(); inner != selectedRows.keyEnd(); ++inner) {
        bool isPartial = false;
        for (QModelIndex folder = *inner; folder.isValid(); folder = folder.parent()) {
            if (partial.contains(folder) || (!isPartial && folder != *inner && selectedRows.contains(folder)))
                break; // another round does the rest of the way
            isPartial = isPartial || selectedRows.value(folder) < m_model.storedRowCount(folder);
            if (isPartial)
                partial += folder;
        }
    }
    return partial;
}

std::vector<ExpandedRows::Span> KeySelection::withoutRows(const std::vector<ExpandedRows::Span> &spans,
                                                          const QSet<QModelIndex> &rows) const
{
    std::set<std::pair<DirectoryId, int>> gaps;
    for (const QModelIndex &row : rows)
        gaps.emplace(m_model.rowAt(row).directory, row.row());
    std::vector<ExpandedRows::Span> rest;
    for (ExpandedRows::Span span : spans) {
        const auto end = gaps.upper_bound({span.directory, span.last});
        for (auto gap = gaps.lower_bound({span.directory, span.first}); gap != end; ++gap) {
            if (span.first < gap->second)
                rest.push_back({span.directory, span.first, gap->second - 1});
            span.first = gap->second + 1;
        }
        if (span.first <= span.last)
            rest.push_back(span);
    }
    return rest;
}

/// Returns `spans` without those of `folders` that have no row of the result below them.
std::vector<ExpandedRows::Span> KeySelection::withoutEmptied(std::vector<ExpandedRows::Span> spans,
                                                             QSet<QModelIndex> folders) const
{
    while (true) {
        QSet<QModelIndex> emptied = folders;
        for (const ExpandedRows::Span &span : spans) {
            for (QModelIndex folder = folderOf(span); folder.isValid(); folder = folder.parent())
                emptied -= folder;
        }
        if (emptied.isEmpty())
            return spans;
        spans = withoutRows(spans, emptied);
        folders -= emptied;
    }
}

// This and deselectHidden() replace the selection. With Deselect, Qt would compare each range that goes with
// each range that stays.
void KeySelection::deselect(const QModelIndex &row)
{
    std::vector<ExpandedRows::Span> kept = spans();
    std::erase_if(
        kept, [&](const ExpandedRows::Span &span) { return rowAndAncestors(folderOf(span)).contains(row); });
    select(withoutEmptied(std::move(kept), rowAndAncestors(row)), ClearAndSelect);
}

void KeySelection::deselectHidden(const ExpandedRows &lines)
{
    std::vector<ExpandedRows::Span> kept = spans();
    const auto isHidden = [&lines](const ExpandedRows::Span &span) {
        return lines.lineOf({span.directory, span.first}) < 0;
    };
    if (std::erase_if(kept, isHidden) > 0)
        select(withoutEmptied(std::move(kept), partialFolders()), ClearAndSelect);
}

// --- rows come and go ---

void KeySelection::rowsInserted(const QModelIndex &parent, int first, int last)
{
    const bool haveFollowed = m_stale; // ranges that are read only now have moved already
    (void)ranges();
    const DirectoryId directory = m_model.directoryAt(parent);
    const auto found = m_ranges.find(directory);
    if (found == m_ranges.end())
        return;
    bool comesApart = false;
    const int count = last - first + 1;
    for (Range &range : *found) {
        if (haveFollowed) {
            comesApart = comesApart || (range.first < first && range.last >= first &&
                                        range.last - count - range.first < mostExact);
        } else if (range.first >= first) {
            range.first += count;
            range.last += count;
        } else if (range.last >= first) {
            comesApart = range.last - range.first < mostExact;
            range.last += count;
        }
    }
    if (comesApart)
        select(std::vector<ExpandedRows::Span>{{directory, first, last}}, Deselect);
}

bool KeySelection::holdDirectories(const QModelIndex &parent, int first, int last) const
{
    if (last - first >= fewRows)
        return true; // most likely, and not worth looking
    for (int row = first; row <= last; ++row) {
        if (m_model.hasChildren(m_model.index(row, 0, parent)))
            return true;
    }
    return false;
}

void KeySelection::rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last)
{
    const DirectoryId directory = m_model.directoryAt(parent);
    // The row of `parent` in which this index is.
    const auto rowIn = [&parent](QModelIndex index) {
        while (index.isValid() && index.parent() != parent)
            index = index.parent();
        return index.isValid() ? index.row() : -1;
    };
    const auto goes = [first, last](int row) { return row >= first && row <= last; };

    std::vector<ExpandedRows::Span> lost;
    const auto takeOff = [&lost](DirectoryId from, const Range &range) {
        lost.push_back({from, range.first, range.last});
    };
    for (const Range range : ranges().value(directory)) {
        // What goes from the middle needs nothing: the ends of the range know their places.
        if (goes(range.first) || goes(range.last))
            takeOff(directory, {std::max(range.first, first), std::min(range.last, last)});
    }
    if (holdDirectories(parent, first, last)) {
        for (auto other = m_ranges.cbegin(); other != m_ranges.cend(); ++other) {
            if (other.key() == directory || other->empty() ||
                !goes(rowIn(m_model.indexOfRow({other.key(), other->front().first}))))
                continue;
            for (const Range range : *other)
                takeOff(other.key(), range);
        }
    }

    if (goes(rowIn(currentIndex()))) {
        QModelIndex next = parent;
        if (first > 0)
            next = m_model.index(first - 1, 0, parent);
        else if (last + 1 < m_model.rowCount(parent))
            next = m_model.index(last + 1, 0, parent);
        setCurrentIndex(next, NoUpdate);
    }
    if (lost.empty())
        return;
    select(lost, Deselect);
    // Only a directory that has lost its last selected row can leave a folder without selected rows.
    if (!ranges().contains(directory) && parent.isValid())
        select(withoutEmptied(spans(), rowAndAncestors(parent)), ClearAndSelect);
}

void KeySelection::rowsRemoved(const QModelIndex &parent, int first, int last)
{
    if (m_stale)
        return; // the indexes have followed by themselves
    const auto found = m_ranges.find(m_model.directoryAt(parent));
    if (found == m_ranges.end())
        return;
    const int count = last - first + 1;
    for (Range &range : *found) {
        if (range.first > last)
            range.first -= count;
        if (range.last > last)
            range.last -= count;
    }
}

} // namespace etcdscope
