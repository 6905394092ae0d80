// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

class QAbstractItemView;
class QAction;
class QHeaderView;
class QMenu;

namespace etcdscope {

/// Sorts a list through QAbstractItemModel::sort() when a header is clicked, and the other way at a second
/// click. The model shows the order with sortArrow(), and may answer Qt::InitialSortOrderRole. Column -1
/// stands for the list's default order.
class HeaderSort final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HeaderSort)

public:
    /// `header` belongs to `view`, which owns this object.
    HeaderSort(QAbstractItemView &view, QHeaderView &header);

    /// The submenu Sort By, for the list's context menu. It is the way by keyboard.
    [[nodiscard]] QAction *menuAction() const;

private:
    void sortBy(int column);
    void fillMenu();

    QAbstractItemView &m_view;
    QHeaderView &m_header;
    QMenu *m_menu;
    int m_column = -1;
    Qt::SortOrder m_order = Qt::AscendingOrder;
};

/// What follows the title of the sorted column.
[[nodiscard]] QString sortArrow(Qt::SortOrder order);

/// For a list that cannot be sorted: a click on `header` shows `reason` in a tooltip.
void explainFixedOrder(QHeaderView &header, const QString &reason);

} // namespace etcdscope
