// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/groupedlistmodel.h"

#include "ui/text/format.h"
#include "ui/widgets/lists/groupsorter.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"

#include <QModelIndexList>

#include <algorithm>

namespace etcdscope {

GroupedListModel::GroupedListModel(QStringList titles, Cells cells, QObject *parent)
    : QAbstractTableModel(parent)
    , m_titles(std::move(titles))
    , m_cells(std::move(cells))
{
}

GroupedListModel::~GroupedListModel() = default;

void GroupedListModel::setGroups(std::vector<ListGroup> groups)
{
    if (!m_sorter)
        return showGroups(std::move(groups));
    if (m_ids.empty()) // the owner must not take a list that is being sorted for an empty one
        showGroups(groups);
    m_sorter->sort(std::move(groups));
}

void GroupedListModel::sort(int column, Qt::SortOrder order)
{
    std::vector<ListGroup> groups = m_sorter ? m_sorter->unsortedGroups() : shownGroups();
    m_sortColumn = column;
    m_sortOrder = order;
    m_sorter.reset();
    if (column >= 0)
        m_sorter = std::make_unique<GroupSorter>(
            [this, column](const QByteArray &id) { return m_cells(id, column); }, order,
            std::bind_front(&GroupedListModel::showGroups, this));
    setGroups(std::move(groups));
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

std::vector<ListGroup> GroupedListModel::shownGroups() const
{
    std::vector<ListGroup> groups = m_groups;
    auto next = m_ids.begin();
    for (ListGroup &group : groups) {
        if (!group.rows.empty() && !group.title.isEmpty())
            ++next;
        for (QByteArray &id : group.rows)
            id = *next++;
    }
    return groups;
}

void GroupedListModel::showGroups(std::vector<ListGroup> groups)
{
    std::vector<QByteArray> ids;
    for (ListGroup &group : groups) { // only the number of its rows is needed later
        if (!group.rows.empty() && !group.title.isEmpty())
            ids.emplace_back();
        ids.insert(ids.end(), std::make_move_iterator(group.rows.begin()),
                   std::make_move_iterator(group.rows.end()));
    }
    if (ids == m_ids) {
        m_groups = std::move(groups);
        return;
    }
    emit aboutToRefill();
    replaceRows(std::move(ids), std::move(groups));
    emit refilled();
}

/// Thousands of rows may come, go and move at once. So the table only grows or shrinks at its end, and one
/// change of layout does the rest.
void GroupedListModel::replaceRows(std::vector<QByteArray> ids, std::vector<ListGroup> groups)
{
    constexpr size_t many = 20'000;
    if (ids.size() + m_ids.size() > many &&
        (ids.empty() || m_ids.empty())) { // no row stays, and a reset costs half
        beginResetModel();
        m_ids = std::move(ids);
        m_groups = std::move(groups);
        return endResetModel();
    }
    const size_t count = ids.size();
    if (count > m_ids.size()) {
        beginInsertRows({}, rowCount(), int(count) - 1);
        m_ids.resize(count);
        endInsertRows();
    }
    emit layoutAboutToBeChanged();
    ids.resize(m_ids.size());
    m_ids.swap(ids);
    m_groups = std::move(groups);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex &one : before)
        after += index(rowOf(ids[size_t(one.row())]), one.column());
    changePersistentIndexList(before, after);
    emit layoutChanged();
    if (count < m_ids.size()) {
        beginRemoveRows({}, int(count), rowCount() - 1);
        m_ids.resize(count);
        endRemoveRows();
    }
}

QByteArray GroupedListModel::idAt(int row) const
{
    return row >= 0 && row < rowCount() ? m_ids[size_t(row)] : QByteArray();
}

int GroupedListModel::rowOf(const QByteArray &id) const
{
    const auto found = id.isEmpty() ? m_ids.end() : std::ranges::find(m_ids, id);
    return found == m_ids.end() ? -1 : int(found - m_ids.begin());
}

const ListGroup *GroupedListModel::headAt(int row) const
{
    for (const ListGroup &group : m_groups) {
        if (!group.rows.empty() && !group.title.isEmpty() && row-- == 0)
            return &group;
        row -= int(group.rows.size());
    }
    return nullptr;
}

ListCell GroupedListModel::cell(const QModelIndex &index) const
{
    if (const ListGroup *head = headAt(index.row()); head && index.column() == 0) {
        const QString count = formatNumber(qint64(head->rows.size()));
        return {.text = head->title,
                .second = head->note.isEmpty() ? count : tr("%1 · %2").arg(count, head->note)};
    }
    const QByteArray id = idAt(index.row());
    return id.isEmpty() ? ListCell() : m_cells(id, index.column());
}

Qt::ItemFlags GroupedListModel::flags(const QModelIndex &index) const
{
    return !index.isValid()      ? Qt::NoItemFlags
           : headAt(index.row()) ? Qt::ItemNeverHasChildren
                                 : QAbstractTableModel::flags(index);
}

QVariant GroupedListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() ||
        (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole))
        return {};
    const ListCell shown = cell(index);
    if (role == Qt::DisplayRole)
        return shown.text;
    const QString both = shown.second.isEmpty() ? shown.text : tr("%1, %2").arg(shown.text, shown.second);
    return role == Qt::AccessibleTextRole ? both
                                          : plainToolTip(shown.toolTip.isEmpty() ? both : shown.toolTip);
}

QVariant GroupedListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == Qt::TextAlignmentRole && m_numbers.contains(section))
        return numberAlignment;
    if (role == Qt::InitialSortOrderRole && m_numbers.contains(section))
        return int(Qt::DescendingOrder);
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QString title = m_titles.value(section);
    if (m_sorter)
        return section == m_sortColumn ? QString(title + sortArrow(m_sortOrder)) : title;
    return section == m_defaultColumn ? QString(title + sortArrow(Qt::DescendingOrder)) : title;
}

} // namespace etcdscope
