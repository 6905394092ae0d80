// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/listcell.h"

#include <QAbstractTableModel>
#include <QModelIndex>
#include <QObject>
#include <QStringList>
#include <QVariant>

#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

class GroupSorter;

/// Rows with a common head, such as "Running out 2".
struct ListGroup
{
    QString title = {};                ///< empty = the group has no head
    std::vector<QByteArray> rows = {}; ///< ids: not empty, and unique in the whole list
    QString note = {};                 ///< stands after the number of rows
    QString link = {};                 ///< stands at the end of the head
    bool warns = false;
};

/// The model of a GroupedList: a flat table in which the head of a group is a row that cannot be selected.
class GroupedListModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GroupedListModel)

public:
    /// Returns a cell as it is now. It may be asked for a row that no longer exists.
    using Cells = std::function<ListCell(const QByteArray &id, int column)>;

    GroupedListModel(QStringList titles, Cells cells, QObject *parent);
    ~GroupedListModel() override;

    /// Replaces all rows. Persistent indexes follow their ids. Empty groups are left out. While
    /// a long list is sorted by a column, the new rows come a moment later.
    void setGroups(std::vector<ListGroup> groups);
    /// Sorts within each group, also after later changes. Column -1 = the order of setGroups().
    void sort(int column, Qt::SortOrder order) override;
    /// Tells the header that setGroups() gets its rows in the descending order of this column.
    void setDefaultColumn(int column) { m_defaultColumn = column; }
    void alignRight(int column) { m_numbers += column; }
    void setNote(size_t group, const QString &note) { m_groups[group].note = note; }

    [[nodiscard]] QByteArray idAt(int row) const;         ///< empty for a head, and outside of the table
    [[nodiscard]] int rowOf(const QByteArray &id) const;  ///< -1 = there is no such row
    [[nodiscard]] const ListGroup *headAt(int row) const; ///< null for other rows
    [[nodiscard]] ListCell cell(const QModelIndex &index) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_ids.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_titles.size());
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    /// These two enclose all other signals of a change of the rows or of their order.
    void aboutToRefill();
    void refilled();

private:
    void showGroups(std::vector<ListGroup> groups);
    void replaceRows(std::vector<QByteArray> ids, std::vector<ListGroup> groups);
    [[nodiscard]] std::vector<ListGroup> shownGroups() const;

    const QStringList m_titles;
    const Cells m_cells;
    QList<int> m_numbers; // columns
    std::vector<ListGroup> m_groups;
    std::vector<QByteArray> m_ids;         // by row
    std::unique_ptr<GroupSorter> m_sorter; // null in the default order
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
    int m_defaultColumn = -1;
};

} // namespace etcdscope
