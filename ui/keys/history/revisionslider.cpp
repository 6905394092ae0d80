// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/revisionslider.h"

#include "ui/text/format.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QSignalBlocker>
#include <QToolTip>

#include <algorithm>
#include <map>
#include <optional>

namespace etcdscope {

RevisionSlider::RevisionSlider(QWidget *parent)
    : QAbstractSlider(parent)
{
    setOrientation(Qt::Horizontal);
    setLayoutDirection(Qt::LeftToRight); // time runs from left to right in every language
    setFocusPolicy(Qt::StrongFocus);
    setFixedHeight(2 * fontMetrics().height() + 38);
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
    describe();
}

void RevisionSlider::setVisits(std::vector<Visit> visits)
{
    m_visits = std::move(visits);
    describe();
}

void RevisionSlider::describe()
{
    QStringList parts{withRevisionTime(formatNumber(revision()), m_clock, revision()), visitText(revision())};
    if (std::ranges::any_of(m_visits, [this](const Visit &visit) { return isShown(visit); }))
        parts += tr("Ctrl+Left, Ctrl+Right: previous or next visit");
    parts.removeAll(QString());
    setAccessibleDescription(parts.join(u'\n'));
    update();
}

bool RevisionSlider::isShown(const Visit &visit) const
{
    return visit.isComparable() && visit.revision >= m_span.oldest && visit.revision <= m_span.newest;
}

const Visit *RevisionSlider::visitNear(int x) const
{
    const Visit *nearest = nullptr;
    int reach = 6; // pixels
    for (const Visit &visit : m_visits) {
        if (isShown(visit) && std::abs(xOf(visit.revision) - x) < reach) {
            nearest = &visit;
            reach = std::abs(xOf(visit.revision) - x);
        }
    }
    return nearest;
}

QString RevisionSlider::visitText(qint64 revision) const
{
    const auto visit = std::ranges::find_if(
        m_visits, [&](const Visit &one) { return isShown(one) && one.revision == revision; });
    return visit == m_visits.end()
               ? QString()
               : tr("Visit: %1, revision %2")
                     .arg(momentText(visit->time, TimeDetail::Minutes), formatNumber(revision));
}

bool RevisionSlider::event(QEvent *event)
{
    const auto *help = event->type() == QEvent::ToolTip ? static_cast<QHelpEvent *>(event) : nullptr;
    const Visit *const visit = help ? visitNear(help->x()) : nullptr;
    if (!visit)
        return QAbstractSlider::event(event);
    QToolTip::showText(help->globalPos(),
                       plainToolTip(visitText(visit->revision) + u'\n' +
                                    tr("Ctrl+Left, Ctrl+Right: previous or next visit")),
                       this);
    return true;
}

void RevisionSlider::keyPressEvent(QKeyEvent *event)
{
    const int direction = event->key() == Qt::Key_Left ? -1 : event->key() == Qt::Key_Right ? 1 : 0;
    if (direction == 0 || !event->modifiers().testFlag(Qt::ControlModifier))
        return QAbstractSlider::keyPressEvent(event);
    std::optional<qint64> steps;
    for (const Visit &visit : m_visits) {
        const qint64 distance = direction * ((visit.revision - m_span.oldest) / m_stride - value());
        if (isShown(visit) && distance > 0)
            steps = std::min(distance, steps.value_or(distance));
    }
    setValue(value() + direction * int(steps.value_or(0)));
    describe();
}

int RevisionSlider::valueAt(int x) const
{
    // The ends of the line stay within reach, whatever marks are near them.
    if (const Visit *visit = x > left() && x < left() + length() ? visitNear(x) : nullptr)
        return int((visit->revision - m_span.oldest) / m_stride);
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
    QString time = visitText(revision());
    if (time.isEmpty() && isSliderDown())
        time = revisionTimeText(m_clock, revision());
    if (m_seesChanges && (!time.isEmpty() || !m_changes.empty()))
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
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().text());
    for (const Visit &visit : m_visits) {
        const QPoint tip(xOf(visit.revision), lineY() + 3);
        if (isShown(visit))
            painter.drawPolygon(QPolygon({tip, tip + QPoint(5, 7), tip + QPoint(-5, 7)}));
    }

    const int room = fontMetrics().horizontalAdvance(formatNumber(m_span.newest)) + 48;
    qint64 tick = 1;
    for (int i = 0; tick < (m_span.newest - m_span.oldest) / 2 && xOf(m_span.oldest + tick) - left() < room;
         ++i)
        tick = i % 3 == 1 ? tick / 2 * 5 : tick * 2; // 1, 2, 5, 10
    for (qint64 at = (m_span.oldest + tick - 1) / tick * tick; xOf(at) < left() + length() - room;
         at += tick) {
        if (std::abs(xOf(at) - handle) > room * 2 / 3 && xOf(at) - left() > room / 3)
            paintLabel(painter, xOf(at), formatNumber(at), false);
    }
    if (left() + length() - handle > room * 2 / 3)
        paintLabel(painter, left() + length(), tr("now"), false);
    paintLabel(painter, handle, formatNumber(revision()), true);
    paintHandle(painter, handle);
}

void RevisionSlider::paintGround(QPainter &painter, int boundary, qint64 oldest) const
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

void RevisionSlider::paintLine(QPainter &painter, int left, int handle, int right) const
{
    painter.fillRect(left, lineY() - 1, handle - left, 2, palette().mid());
    painter.fillRect(handle, lineY() - 1, right - handle, 3, accent());
}

void RevisionSlider::paintHandle(QPainter &painter, int x) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(palette().color(hasFocus() ? QPalette::Text : QPalette::Base), 1.5));
    painter.setBrush(accent());
    painter.drawRoundedRect(x - 7, lineY() - 10, 14, 20, 3, 3);
    for (const int grip : {x - 2, x + 1})
        painter.fillRect(grip, lineY() - 4, 1, 8,
                         palette().color(QPalette::Active, QPalette::HighlightedText));
}

void RevisionSlider::paintLabel(QPainter &painter, int x, const QString &text, bool isStrong) const
{
    QFont look = font();
    look.setBold(isStrong);
    const QFontMetrics metrics(look);
    const int length = metrics.horizontalAdvance(text);
    painter.setFont(look);
    painter.setPen(isStrong ? palette().color(QPalette::Text) : toneText(palette(), Tone::Muted));
    painter.drawText(std::max(std::min(x - length / 2, width() - length - 4), 4),
                     lineY() + 12 + metrics.ascent(), text);
}

void RevisionSlider::mousePressEvent(QMouseEvent *event)
{
    setSliderDown(event->button() == Qt::LeftButton);
    mouseMoveEvent(event);
}

void RevisionSlider::mouseMoveEvent(QMouseEvent *event)
{
    if (isSliderDown())
        setSliderPosition(valueAt(event->pos().x()));
    update();
}

void RevisionSlider::mouseReleaseEvent(QMouseEvent *)
{
    setSliderDown(false);
    update();
}

} // namespace etcdscope
