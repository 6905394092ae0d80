// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/rowtable.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"

#include <QFrame>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QKeyEvent>

namespace etcdscope {

RowTable::RowTable(QAbstractItemModel &model, const QList<int> &digits, QWidget *parent, QHeaderView *head)
    : QTableView(parent)
{
    if (head)
        setHorizontalHeader(head);
    setModel(&model);
    setSelectionBehavior(SelectRows);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setWordWrap(false);
    setTabKeyNavigation(false);
    setMinimumHeight(3 * listRowHeight(fontMetrics()));
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(listRowHeight(fontMetrics()));
    QHeaderView &columns = *horizontalHeader();
    // With the table's own selection, the head would ask every selected row whether a whole column is
    // selected.
    columns.setSelectionModel(new QItemSelectionModel(&model, this));
    columns.setSectionsClickable(false);
    columns.setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    QList<ColumnRule> rules;
    for (const int width : digits)
        rules += width == 0 ? ColumnRule{.max = ColumnRule::unlimited} : ColumnRule{.min = width};
    new ColumnPolicy(*this, columns, rules);
}

/// Qt would measure every changed row.
void RowTable::dataChanged(const QModelIndex &first, const QModelIndex &last, const QList<int> &roles)
{
    first.row() == last.row() ? QTableView::dataChanged(first, last, roles) : viewport()->update();
}

/// Home and End go to the first and last row, and Space ticks a row from any of its cells.
void RowTable::keyPressEvent(QKeyEvent *event)
{
    if (event->modifiers() == Qt::NoModifier && (event->key() == Qt::Key_Home || event->key() == Qt::Key_End))
        return setCurrentIndex(model()->index(event->key() == Qt::Key_Home ? 0 : model()->rowCount() - 1, 0));
    if (event->key() == Qt::Key_Space)
        selectionModel()->setCurrentIndex(currentIndex().siblingAtColumn(0), QItemSelectionModel::NoUpdate);
    QTableView::keyPressEvent(event);
}

} // namespace etcdscope
