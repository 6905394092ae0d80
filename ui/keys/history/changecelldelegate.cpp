// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/changecelldelegate.h"

#include "ui/keys/history/historymodel.h"

#include <QPainter>
#include <QStyle>
#include <QWidget>

#include <algorithm>

namespace etcdscope {

void ChangeCellDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                               const QModelIndex &index) const
{
    const QString notes = index.data(HistoryModel::NotesRole).toString();
    if (notes.isEmpty() || !option.widget)
        return QStyledItemDelegate::paint(painter, option, index);

    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QStyle &style = *option.widget->style();
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, option.widget) + 1;
    QRect room = style.subElementRect(QStyle::SE_ItemViewItemText, &cell, option.widget)
                     .adjusted(margin, 0, -margin, 0);
    // A long value leaves room for its notes, but keeps at least half of the cell.
    const int valueWidth =
        std::max(room.width() / 2, room.width() - option.fontMetrics.horizontalAdvance(notes));
    cell.text = cell.fontMetrics.elidedText(cell.text.chopped(notes.size()), Qt::ElideRight, valueWidth);
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, option.widget);

    room.setLeft(room.left() + cell.fontMetrics.horizontalAdvance(cell.text));
    painter->save();
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::PlaceholderText));
    painter->drawText(QStyle::visualRect(option.direction, option.rect, room), Qt::AlignVCenter,
                      option.fontMetrics.elidedText(notes, Qt::ElideRight, room.width()));
    painter->restore();
}

} // namespace etcdscope
