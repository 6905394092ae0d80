// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/search/switchbutton.h"

#include <QPainter>
#include <QPalette>
#include <QRect>
#include <QSize>
#include <QStyle>

namespace etcdscope {

namespace {
constexpr QSize switchTrack(22, 12);
constexpr int switchGap = 4; // pixels around the track and the text
} // namespace

QSize SwitchButton::sizeHint() const
{
    return {switchTrack.width() + fontMetrics().horizontalAdvance(text()) + 3 * switchGap,
            fontMetrics().height() + 6};
}

void SwitchButton::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QColor accent = palette().color(QPalette::Link);
    const QColor muted = palette().color(QPalette::PlaceholderText);
    if (hasFocus()) {
        painter.setPen(accent);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    }
    const QRect inside = rect().adjusted(switchGap, 0, -switchGap, 0);
    const QRect track =
        QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter, switchTrack, inside);
    const qreal radius = track.height() / 2.0;
    painter.setPen(isChecked() ? accent : muted);
    painter.setBrush(isChecked() ? accent : palette().color(QPalette::Base));
    painter.drawRoundedRect(QRectF(track).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.setPen(Qt::NoPen);
    painter.setBrush(isChecked() ? palette().color(QPalette::Base) : muted);
    const Qt::Alignment side = isChecked() ? Qt::AlignRight : Qt::AlignLeft;
    const QRect knob = QStyle::alignedRect(layoutDirection(), side, {track.height(), track.height()}, track);
    painter.drawEllipse(QRectF(knob).adjusted(2.5, 2.5, -2.5, -2.5));
    painter.setPen(palette().color(QPalette::Text));
    painter.drawText(inside, Qt::AlignRight | Qt::AlignVCenter, text());
}

} // namespace etcdscope
