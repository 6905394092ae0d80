// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keyselection.h"

#include <algorithm>
#include <set>
#include <utility>

namespace etcdscope {

namespace {
constexpr int manyRanges = 64;
constexpr int fewRows = 8;
constexpr size_t maxBoundsInBaseClass = 32; // of one directory

/// The number of bounds at or before `row`. It is odd if the row is selected.
qsizetype boundsUpTo(const std::vector<int> &bounds, int row)
{
    return std::ranges::upper_bound(bounds, row) - bounds.begin();
}

void setRowsSelected(std::vector<int> &bounds, int first, int last, bool isSelected)
{
    const qsizetype from = boundsUpTo(bounds, first - 1);
    const qsizetype to = boundsUpTo(bounds, last + 1);
    auto place = bounds.erase(bounds.begin() + from, bounds.begin() + to);
    if ((to % 2 == 1) != isSelected)
        place = bounds.insert(place, last + 1);
    if ((from % 2 == 1) != isSelected)
        bounds.insert(place, first);
}

/// Inverts the selection of all rows from `row` on.
void toggleBound(std::vector<int> &bounds, int row)
{
    const auto place = std::ranges::lower_bound(bounds, row);
    if (place != bounds.end() && *place == row)
        bounds.erase(place);
    else
        bounds.insert(place, row);
}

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
}

void KeySelection::select(const QItemSelection &selection, SelectionFlags command)
{
    std::vector<ExpandedRows::Span> spans;
    for (const QItemSelectionRange &range : selection) {
        if (range.isValid())
            spans.push_back({m_model.rowAt(range.topLeft()).directory, range.top(), range.bottom()});
    }
    select(spans, command);
}

void KeySelection::select(const std::vector<ExpandedRows::Span> &spans, SelectionFlags command)
{
    const auto before = m_bounds;
    if (command & Clear)
        m_bounds.clear();
    for (const auto &[directory, first, last] : spans) {
        if (command & Toggle) {
            toggleBound(m_bounds[directory], first);
            toggleBound(m_bounds[directory], last + 1);
        } else if (command & (Select | Deselect)) {
            setRowsSelected(m_bounds[directory], first, last, command.testFlag(Select));
        }
    }
    std::erase_if(m_bounds, [](const auto &inOne) { return inOne.second.empty(); });
    const QItemSelection former = selection();
    updateBaseClass();
    if (m_bounds != before && selection() == former) // the base class has seen no change
        emit selectionChanged({}, {});
}

void KeySelection::updateBaseClass()
{
    QItemSelection rows;
    for (const auto &[directory, bounds] : m_bounds) {
        const size_t step = bounds.size() > maxBoundsInBaseClass ? bounds.size() : 2;
        for (size_t i = 0; i < bounds.size(); i += step)
            rows.append(
                {m_model.indexOfRow({directory, bounds[i]}),
                 m_model.indexOfRow({directory, bounds[i + step - 1] - 1}, KeyTreeModel::ColumnCount - 1)});
    }
    // Two long selections are compared range by range with each other; with nothing between them they are
    // not.
    if (rows.size() > manyRanges && rows != selection())
        QItemSelectionModel::select(QItemSelection(), Clear);
    QItemSelectionModel::select(rows, ClearAndSelect);
}

bool KeySelection::holds(RowRef row) const
{
    const auto found = m_bounds.find(row.directory);
    return found != m_bounds.end() && boundsUpTo(found->second, row.row) % 2 == 1;
}

qint64 KeySelection::rowCount() const
{
    qint64 count = 0;
    for (const auto &[directory, bounds] : m_bounds) {
        for (size_t i = 0; i < bounds.size(); i += 2)
            count += bounds[i + 1] - bounds[i];
    }
    return count;
}

std::vector<ExpandedRows::Span> KeySelection::spans() const
{
    std::vector<ExpandedRows::Span> spans;
    for (const auto &[directory, bounds] : m_bounds) {
        for (size_t i = 0; i < bounds.size(); i += 2)
            spans.push_back({directory, bounds[i], bounds[i + 1] - 1});
    }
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
    const auto found = m_bounds.find(m_model.directoryAt(parent));
    if (found == m_bounds.end())
        return;
    std::vector<int> &bounds = found->second;
    const bool wasExactInBaseClass = bounds.size() <= maxBoundsInBaseClass;
    // The new rows first join the range of the row before them, if that is selected.
    for (auto bound = std::ranges::lower_bound(bounds, first); bound != bounds.end(); ++bound)
        *bound += last - first + 1;
    const size_t formerBounds = bounds.size();
    setRowsSelected(bounds, first, last, false);
    if (std::ssize(bounds) / 2 > maxRanges)
        clearSelection();
    else if (bounds.size() > formerBounds && wasExactInBaseClass)
        updateBaseClass();
}

/// Whether the first or the last row of a selected range is among these rows.
bool KeySelection::includesEndOfRange(DirectoryId directory, int first, int last) const
{
    const auto found = m_bounds.find(directory);
    if (found == m_bounds.end())
        return false;
    const std::vector<int> &bounds = found->second;
    return boundsUpTo(bounds, first) != boundsUpTo(bounds, last) ||
           (holds({directory, first}) && !(holds({directory, first - 1}) && holds({directory, last + 1})));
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
    // What goes from the middle needs nothing: the ends of the range know their places.
    if (includesEndOfRange(directory, first, last))
        lost.push_back({directory, first, last});
    if (holdDirectories(parent, first, last)) {
        for (const auto &[other, bounds] : m_bounds) {
            if (other != directory && goes(rowIn(m_model.indexOfRow({other, bounds.front()}))))
                lost.push_back({other, bounds.front(), bounds.back() - 1});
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
    if (!m_bounds.contains(directory) && parent.isValid())
        select(withoutEmptied(spans(), rowAndAncestors(parent)), ClearAndSelect);
}

void KeySelection::rowsRemoved(const QModelIndex &parent, int first, int last)
{
    const auto found = m_bounds.find(m_model.directoryAt(parent));
    if (found == m_bounds.end())
        return;
    std::vector<int> &bounds = found->second;
    for (auto bound = std::ranges::upper_bound(bounds, last); bound != bounds.end(); ++bound)
        *bound -= last - first + 1;
    // Two ranges join if all rows between them are gone.
    if (const auto [from, to] = std::ranges::equal_range(bounds, first); to - from == 2) {
        bounds.erase(from, to);
        updateBaseClass();
    }
}

} // namespace etcdscope
