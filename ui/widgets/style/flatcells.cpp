// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/style/flatcells.h"

#include <QListView>
#include <QPainter>
#include <QStyleOption>
#include <QTableView>
#include <QTextLayout>
#include <QTreeView>

namespace etcdscope::flat {

int morePadding(const QWidget *view, bool isFirst)
{
    if (!qobject_cast<const QAbstractItemView *>(view))
        return 0;
    const auto *const tree = qobject_cast<const QTreeView *>(view);
    const bool isFlat = tree
                            ? !tree->rootIsDecorated()
                            : qobject_cast<const QTableView *>(view) || qobject_cast<const QListView *>(view);
    return isFirst && !isFlat ? 0 : cellPadding - usualCellPadding;
}

int morePadding(const QStyleOption *option, const QWidget *view)
{
    const auto *const item = qstyleoption_cast<const QStyleOptionViewItem *>(option);
    return item ? morePadding(view, item->viewItemPosition == QStyleOptionViewItem::Beginning ||
                                        item->viewItemPosition == QStyleOptionViewItem::OnlyOne)
                : 0;
}

bool drawPlainCell(const QStyle &style, QPainter &painter, const QStyleOptionViewItem &item,
                   const QWidget *view)
{
    using Item = QStyleOptionViewItem;
    const bool needsMoreThanText = item.features & (Item::HasDecoration | Item::HasCheckIndicator) ||
                                   item.state & QStyle::State_HasFocus;
    if (needsMoreThanText || !item.showDecorationSelected || item.text.contains(u'\n') ||
        item.text.contains(QChar::LineSeparator))
        return false;
    const int margin =
        style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, view) + 1 + morePadding(&item, view);
    const QRect room = item.rect.adjusted(margin, 0, -margin, 0);
    QTextOption options(QStyle::visualAlignment(Qt::LeftToRight, item.displayAlignment));
    options.setWrapMode(QTextOption::ManualWrap);
    options.setTextDirection(Qt::LeftToRight);
    QTextLayout layout(QString(), item.font);
    layout.setTextOption(options);
    layout.setCacheEnabled(true);
    const auto widthOf = [&](const QString &text) {
        layout.setText(text);
        layout.beginLayout();
        QTextLine line = layout.createLine();
        line.setLineWidth(room.width());
        layout.endLayout();
        return line.naturalTextWidth();
    };
    if (!item.text.isEmpty() && widthOf(item.text) > room.width()) {
        if (item.features & Item::WrapText)
            return false;
        const QFontMetrics metrics(item.font);
        (void)widthOf(
            metrics.elidedText(item.text, item.textElideMode, room.width(), Qt::TextLongestVariant));
    }
    painter.save();
    painter.setClipRect(item.rect, Qt::IntersectClip);
    style.drawPrimitive(QStyle::PE_PanelItemViewItem, &item, &painter, view);
    const QPalette::ColorGroup group = !(item.state & QStyle::State_Enabled) ? QPalette::Disabled
                                       : item.state & QStyle::State_Active   ? QPalette::Active
                                                                             : QPalette::Inactive;
    painter.setPen(item.palette.color(group, QPalette::Text));
    const QSize size = layout.boundingRect().size().toSize();
    const QRect place = QStyle::alignedRect(Qt::LeftToRight, item.displayAlignment, size, room);
    layout.draw(&painter, QPointF(room.left(), place.top()));
    painter.restore();
    return true;
}

} // namespace etcdscope::flat
