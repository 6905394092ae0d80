// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/timeslider.h"

#include "ui/text/format.h"
#include "ui/widgets/flatshapes.h"
#include "ui/widgets/palette.h"

#include <QBrush>
#include <QFont>
#include <QFontMetrics>
#include <QMouseEvent>
#include <QPen>
#include <QRect>

namespace etcdscope {

TimeSlider::TimeSlider(int rows, QWidget *parent)
    : QAbstractSlider(parent)
{
    setOrientation(Qt::Horizontal);
    setLayoutDirection(Qt::LeftToRight);
    setFocusPolicy(Qt::StrongFocus);
    setFixedHeight((rows + 1) * fontMetrics().height() + 38);
}

void TimeSlider::paintGround(QPainter &painter, int boundary, qint64 oldest) const
{
    painter.fillRect(rect(), palette().base());
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
    if (hasFocus())
        flat::drawBox(painter, rect(), Qt::transparent, flat::focusColour(palette()));
    if (boundary <= 0)
        return;
    painter.fillRect(0, 0, boundary, height(), QBrush(palette().color(QPalette::Midlight), Qt::BDiagPattern));
    painter.setPen(QPen(toneText(palette(), Tone::Muted), 1, Qt::DashLine));
    painter.drawLine(boundary, 0, boundary, height());
    const QString text = tr("compacted before revision %1").arg(formatNumber(oldest));
    const int length = fontMetrics().horizontalAdvance(text) + 12;
    painter.drawText(QRect(boundary > length ? std::min(boundary, width()) - length : boundary, 2, length,
                           fontMetrics().height()),
                     Qt::AlignCenter, text);
}

void TimeSlider::paintLine(QPainter &painter, int left, int handle, int right) const
{
    painter.fillRect(left, lineY() - 1, handle - left, 2, palette().mid());
    painter.fillRect(handle, lineY() - 1, right - handle, 3, accent());
}

void TimeSlider::paintHandle(QPainter &painter, int x) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(palette().color(hasFocus() ? QPalette::Text : QPalette::Base), 1.5));
    painter.setBrush(accent());
    painter.drawRoundedRect(x - 7, lineY() - 10, 14, 20, 3, 3);
    for (const int grip : {x - 2, x + 1})
        painter.fillRect(grip, lineY() - 4, 1, 8,
                         palette().color(QPalette::Active, QPalette::HighlightedText));
}

void TimeSlider::paintLabel(QPainter &painter, int x, int row, const QString &text, bool isStrong) const
{
    QFont look = font();
    look.setBold(isStrong);
    const QFontMetrics metrics(look);
    const int length = metrics.horizontalAdvance(text);
    painter.setFont(look);
    painter.setPen(isStrong ? palette().color(QPalette::Text) : toneText(palette(), Tone::Muted));
    painter.drawText(std::max(std::min(x - length / 2, width() - length - 4), 4),
                     lineY() + 12 + row * metrics.height() + metrics.ascent(), text);
}

void TimeSlider::mousePressEvent(QMouseEvent *event)
{
    setSliderDown(event->button() == Qt::LeftButton);
    mouseMoveEvent(event);
}

void TimeSlider::mouseMoveEvent(QMouseEvent *event)
{
    if (isSliderDown())
        setSliderPosition(valueAt(event->pos().x()));
    update();
}

void TimeSlider::mouseReleaseEvent(QMouseEvent *)
{
    setSliderDown(false);
    update();
}

} // namespace etcdscope
