// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/headersort.h"

#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"

#include <QAbstractItemView>
#include <QHeaderView>
#include <QMenu>
#include <QToolTip>

namespace etcdscope {

HeaderSort::HeaderSort(QAbstractItemView &view, QHeaderView &header)
    : QObject(&view)
    , m_view(view)
    , m_header(header)
    , m_menu(new QMenu(tr("Sort By"), &view))
{
    m_menu->setAccessibleName(m_menu->title());
    header.setSectionsClickable(true);
    connect(&header, &QHeaderView::sectionClicked, this, &HeaderSort::sortBy);
    connect(m_menu, &QMenu::aboutToShow, this, &HeaderSort::fillMenu);
}

QAction *HeaderSort::menuAction() const
{
    return m_menu->menuAction();
}

void HeaderSort::sortBy(int column)
{
    QAbstractItemModel &model = *m_view.model();
    if (column == m_column)
        m_order = m_order == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder;
    else
        m_order = Qt::SortOrder(model.headerData(column, Qt::Horizontal, Qt::InitialSortOrderRole).toInt());
    m_column = column;
    model.sort(column, column < 0 ? Qt::AscendingOrder : m_order);
    // Keep the selected row visible, because commands act on it.
    if (m_view.selectionModel()->hasSelection())
        m_view.scrollTo(m_view.currentIndex());
    else
        m_view.scrollToTop();
}

void HeaderSort::fillMenu()
{
    m_menu->clear();
    for (int column = 0; column < m_header.count(); ++column) {
        if (!m_header.isSectionHidden(column))
            addChoice(*m_menu, m_view.model()->headerData(column, Qt::Horizontal).toString(),
                      column == m_column, [this, column] { sortBy(column); });
    }
    m_menu->addSeparator();
    addChoice(*m_menu, tr("Default Order"), m_column < 0, [this] { sortBy(-1); });
}

QString sortArrow(Qt::SortOrder order)
{
    return order == Qt::AscendingOrder ? QStringLiteral(" ↑") : QStringLiteral(" ↓");
}

void explainFixedOrder(QHeaderView &header, const QString &reason)
{
    header.setSectionsClickable(true);
    header.setAccessibleDescription(reason);
    QObject::connect(&header, &QHeaderView::sectionClicked, &header, [&header, reason](int column) {
        const QPoint place(header.sectionViewportPosition(column), header.height() / 2);
        QToolTip::showText(header.mapToGlobal(place), plainToolTip(reason), &header);
    });
}

} // namespace etcdscope
