// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "ui/widgets/lists/groupedlistmodel.h"

#include <QByteArrayList>
#include <QList>
#include <QModelIndex>
#include <QStyleOptionViewItem>
#include <QTreeView>
#include <QWidget>

#include <functional>
#include <vector>

class QAction;
class QContextMenuEvent;
class QFocusEvent;
class QKeyEvent;
class QMouseEvent;
class QPainter;

namespace etcdscope {

class HeaderSort;

/// A table for things that come and go by themselves, such as leases. The owner says which rows there are, by
/// ids, and is asked for the cells on screen. Selection and scroll position stay with their rows. A click
/// on a header sorts the rows within their groups. One row can be selected, or several after
/// `setSelectionMode(ExtendedSelection)`.
class GroupedList final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GroupedList)

public:
    using Column = ListColumn;
    enum class Lines { One, Two };

    GroupedList(const QList<Column> &columns, Lines lines, GroupedListModel::Cells cells, QWidget *parent);

    void setGroups(std::vector<ListGroup> groups);
    void setRows(std::vector<QByteArray> ids) { setGroups({{.rows = std::move(ids)}}); }
    /// The ids are "0", "1" and so on.
    void setNumberedRows(size_t count);
    /// Changes the note of one of the groups that were given last.
    void setNote(size_t group, const QString &note);
    /// Turns sorting off, for rows whose order has a meaning. A click on a header shows `reason`.
    void setFixedOrder(const QString &reason);
    /// Shows the cells anew.
    void refresh();

    /// The height at which all rows can be seen, if there are no heads.
    [[nodiscard]] int fullHeight() const;
    /// Fixes the height to that of the present rows, for a list in a Card. More than eight rows scroll.
    void fitToRows();
    [[nodiscard]] bool isEmpty() const { return m_model->rowCount() == 0; }
    [[nodiscard]] QByteArray current() const; ///< empty = no row
    /// The selected rows in list order, without group headings. If several rows can be selected, current()
    /// need not be among them.
    [[nodiscard]] QByteArrayList selectedIds() const;
    /// Makes the row the current one, and the only selected one. Returns false if there is no such row.
    bool select(const QByteArray &id);
    [[nodiscard]] std::vector<QByteArray> onScreen() const;
    /// The context menu of a row. The actions are borrowed.
    void setMenuActions(const QList<QAction *> &actions) { m_menuActions = actions; }
    /// Makes Ctrl+C copy the selected rows, one per line, in place of the current cell.
    void setCopiedText(std::function<QString(const QByteArray &id)> text) { m_copiedText = std::move(text); }

signals:
    /// Another row has become the current one. A refill or a sort never emits this.
    void chosen(const QByteArray &id);
    /// Other rows are selected. A refill emits this only if it has removed a selected row, and a sort never.
    void selectedIdsChanged();
    void linkClicked();

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    [[nodiscard]] ListCell cellOf(const QByteArray &id, int column) const;
    void saveSelection();
    void restoreSelection();

    QList<Column> m_columns;
    const Lines m_lines;
    const GroupedListModel::Cells m_cells;
    GroupedListModel *m_model;
    HeaderSort *m_sort = nullptr; // null if the order is fixed
    QList<QAction *> m_menuActions;
    std::function<QString(const QByteArray &id)> m_copiedText;
    Slicer m_copying;                // the text of thousands of rows takes too long for one turn
    QByteArrayList m_savedSelection; // during a refill
};

} // namespace etcdscope
