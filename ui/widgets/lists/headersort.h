// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

class QAbstractItemView;
class QAction;
class QHeaderView;
class QMenu;

namespace etcdscope {

/// Calls QAbstractItemModel::sort() when a header is clicked. A second click reverses the order. The model
/// shows the order with sortArrow(), and may answer Qt::InitialSortOrderRole. Column -1 is the default order.
class HeaderSort final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HeaderSort)

public:
    HeaderSort(QAbstractItemView &view, QHeaderView &header);

    /// The Sort By submenu for the list's context menu. It lets keyboard users sort.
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

[[nodiscard]] QString sortArrow(Qt::SortOrder order);

/// For a list that cannot be sorted: a click on `header` shows `reason` in a tooltip.
void explainFixedOrder(QHeaderView &header, const QString &reason);

} // namespace etcdscope
