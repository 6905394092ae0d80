// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/revisionslider.h"

#include "ui/text/format.h"
#include "ui/widgets/palette.h"
#include "ui/workspace/clocktext.h"

#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QSignalBlocker>

#include <algorithm>
#include <map>

namespace etcdscope {

RevisionSlider::RevisionSlider(QWidget *parent)
    : TimeSlider(1, parent)
{
    setObjectName(QStringLiteral("revisionSlider"));
    setAccessibleName(tr("Revision"));
    setTracking(false);
    setRange(0, 0);
}

void RevisionSlider::present(HistorySpan span, qint64 revision, std::vector<qint64> changes)
{
    if (isSliderDown())
        return;
    const QSignalBlocker quiet(this);
    m_span = span;
    m_changes = std::move(changes);
    m_stride = (span.newest - span.oldest) / std::numeric_limits<int>::max() + 1;
    setRange(0, int((span.newest - span.oldest) / m_stride));
    setPageStep(std::max(maximum() / 20, 1));
    setValue(int((revision - span.oldest) / m_stride));
    setAccessibleDescription(withRevisionTime(formatNumber(revision), m_clock, revision));
    update();
}

int RevisionSlider::valueAt(int x) const
{
    return qRound(std::clamp(double(x - left()) / length(), 0.0, 1.0) * maximum());
}

int RevisionSlider::xOf(qint64 revision) const
{
    return left() + qRound(double(revision - m_span.oldest) /
                           double(std::max<qint64>(m_span.newest - m_span.oldest, 1)) * length());
}

void RevisionSlider::paintEvent(QPaintEvent *)
{
    constexpr int barStep = 6;
    constexpr int highestBar = 18;
    QPainter painter(this);
    paintGround(painter, m_span.oldest > 1 ? left() : 0, m_span.oldest);
    if (m_span.newest == 0)
        return;
    painter.setPen(toneText(palette(), Tone::Muted));
    const QString time = isSliderDown() ? revisionTimeText(m_clock, revision()) : QString();
    if (m_seesChanges)
        painter.drawText(rect().adjusted(0, 2, -12, 0), Qt::AlignTop | Qt::AlignRight,
                         time.isEmpty() ? tr("Bars: changes since connecting") : time);
    const int handle = xOf(revision());
    std::map<int, int> bars;
    int most = 1;
    for (const qint64 change : m_changes) {
        if (change >= m_span.oldest && change <= m_span.newest)
            most = std::max(most, ++bars[xOf(change) / barStep * barStep]);
    }
    for (const auto &[x, count] : bars)
        painter.fillRect(x, lineY() - 3, barStep - 2, -std::max(highestBar * count / most, 2),
                         x > handle ? accent() : blended(palette().color(QPalette::Base), accent(), 0.4));
    paintLine(painter, left(), handle, left() + length());

    const int room = fontMetrics().horizontalAdvance(formatNumber(m_span.newest)) + 48;
    qint64 tick = 1;
    for (int i = 0; tick < (m_span.newest - m_span.oldest) / 2 && xOf(m_span.oldest + tick) - left() < room;
         ++i)
        tick = i % 3 == 1 ? tick / 2 * 5 : tick * 2; // 1, 2, 5, 10
    for (qint64 at = (m_span.oldest + tick - 1) / tick * tick; xOf(at) < left() + length() - room;
         at += tick) {
        if (std::abs(xOf(at) - handle) > room * 2 / 3 && xOf(at) - left() > room / 3)
            paintLabel(painter, xOf(at), 0, formatNumber(at), false);
    }
    if (left() + length() - handle > room * 2 / 3)
        paintLabel(painter, left() + length(), 0, tr("now"), false);
    paintLabel(painter, handle, 0, formatNumber(revision()), true);
    paintHandle(painter, handle);
}

} // namespace etcdscope
