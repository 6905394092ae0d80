// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/leasechart.h"

#include "core/base/steadytime.h"
#include "ui/text/storetext.h"
#include "ui/widgets/style/palette.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QPen>
#include <QPointF>
#include <QPolygonF>
#include <QRect>
#include <QRectF>

#include <algorithm>
#include <utility>

namespace etcdscope {

LeaseChart::LeaseChart(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("leaseChart"));
    setAccessibleName(tr("Time left"));
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    setFixedHeight(fontMetrics().height() * 8);
}

void LeaseChart::setClock(const LeaseClock &clock)
{
    const qint64 now = steadyNow();
    m_granted = clock.granted();
    m_samples.clear();
    if (clock.phase(now) != LeaseClock::Phase::Unknown) {
        m_samples = clock.history();
        m_samples.push_back({now, clock.left(now)});
    }
    setAccessibleDescription(
        m_samples.empty() ? QString()
                          : tr("Scale: 0 to %1, since %2").arg(timeLeftText(top()), timeOfDayText(begin())));
    update();
}

qint64 LeaseChart::begin() const
{
    return std::max(m_samples.front().time, m_samples.back().time - LeaseClock::historySpan);
}

qint64 LeaseChart::top() const
{
    const qint64 highest = std::ranges::max(m_samples, {}, &LeaseClock::Sample::left).left;
    return std::max<qint64>(2 * highest >= m_granted ? m_granted : highest, 1'000);
}

void LeaseChart::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // as time goes
    const QRect area = rect().adjusted(16, 8, -16, -6);
    painter.setPen(toneText(palette(), Tone::Muted));
    painter.drawText(area, Qt::AlignTop | Qt::AlignLeft, accessibleName());
    if (m_samples.empty())
        return;

    const int line = fontMetrics().height();
    const qint64 highest = top();
    const QString topLabel = timeLeftText(highest);
    const int labels = fontMetrics().horizontalAdvance(topLabel);
    const QRectF plot = area.adjusted(labels + 8, line * 3 / 2 + 4, 0, -line - 4);
    for (const auto &[y, label] : {std::pair{plot.top(), topLabel}, {plot.bottom(), QStringLiteral("0")}}) {
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), palette().midlight());
        painter.drawText(QRectF(area.left(), y - line / 2.0, labels + 1, line), Qt::AlignRight, label);
    }
    const QRectF axis(plot.left(), area.top(), plot.width(), area.height());
    painter.drawText(axis, Qt::AlignBottom | Qt::AlignLeft, timeOfDayText(begin()));
    painter.drawText(axis, Qt::AlignBottom | Qt::AlignRight, tr("now"));
    painter.setPen(palette().color(QPalette::Text));
    if (const qint64 least = std::ranges::min(m_samples, {}, &LeaseClock::Sample::left).left; least > 0)
        painter.drawText(area, Qt::AlignTop | Qt::AlignRight, tr("lowest seen: %1").arg(timeLeftText(least)));

    const qint64 first = begin();
    const qint64 span = std::max<qint64>(m_samples.back().time - first, 1);
    QPolygonF curve;
    for (const LeaseClock::Sample &sample : m_samples)
        curve += QPointF(plot.left() + plot.width() * double(sample.time - first) / double(span),
                         plot.bottom() - plot.height() * double(sample.left) / double(highest));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(axis);
    painter.setPen(QPen(palette().color(QPalette::Link), 1.5));
    painter.drawPolyline(curve);
}

} // namespace etcdscope
