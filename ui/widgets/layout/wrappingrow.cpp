// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/layout/wrappingrow.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>
#include <utility>

namespace etcdscope {

void WrappingRow::setHeights(int single, int line)
{
    m_single = single;
    m_line = line;
    parentWidget()->setFixedHeight(single);
    invalidate();
}

QSize WrappingRow::minimumSize() const
{
    int widest = 0;
    for (int i = 0; i < count(); ++i)
        widest = std::max(widest, itemAt(i)->minimumSize().width());
    return QSize(widest, 0).grownBy(contentsMargins());
}

QList<QList<QLayoutItem *>> WrappingRow::linesFor(int width) const
{
    QList<QList<QLayoutItem *>> lines(1);
    int left = width;
    for (int i = count() - 1; i >= 0; --i) {
        QLayoutItem *const item = itemAt(i);
        if (item->isEmpty())
            continue;
        const int needed = item->minimumSize().width();
        if (needed > 0 && needed > left && !lines.first().isEmpty()) {
            lines.prepend(QList<QLayoutItem *>());
            left = width;
        }
        lines.first().prepend(item);
        left -= needed + spacing();
    }
    return lines;
}

void WrappingRow::setGeometry(const QRect &place)
{
    const QRect inside = place.marginsRemoved(contentsMargins());
    const QList<QList<QLayoutItem *>> lines = linesFor(inside.width());
    const int step = m_line + spacing();
    // Change the height later, because the parent's layout is running now.
    if (const int height = m_single + int(lines.size() - 1) * step; height != parentWidget()->maximumHeight())
        QMetaObject::invokeMethod(
            this,
            [this, height] {
                parentWidget()->setFixedHeight(height);
                invalidate();
            },
            Qt::QueuedConnection);
    QHBoxLayout::setGeometry(place);
    if (lines.size() == 1)
        return;
    int top = inside.top() + (m_single - m_line) / 2;
    for (const QList<QLayoutItem *> &line : lines) {
        int spare = inside.width() + spacing();
        for (const QLayoutItem *item : line)
            spare -= item->minimumSize().width() + spacing();
        int end = inside.right() + 1;
        for (auto item = line.rbegin(); item != line.rend(); ++item) {
            const int least = (*item)->minimumSize().width();
            // An item without a minimum width, such as an elided text, gets the spare width.
            const int width = least > 0 ? least : std::max(0, std::exchange(spare, 0));
            end -= width;
            (*item)->setGeometry(
                QStyle::visualRect(parentWidget()->layoutDirection(), place, {end, top, width, m_line}));
            end -= spacing();
        }
        top += step;
    }
}

} // namespace etcdscope
