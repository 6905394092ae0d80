// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/charts/chartgrid.h"

#include "core/cluster/health/findings.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/style/palette.h"

#include <QColor>
#include <QEvent>
#include <QFont>
#include <QFontMetrics>
#include <QKeyEvent>
#include <QLineF>
#include <QMouseEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QPen>
#include <QPoint>
#include <QPointF>
#include <QPolygonF>
#include <QRect>
#include <QRectF>
#include <QResizeEvent>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

constexpr int chartMargin = 8;

} // namespace

ChartGrid::ChartGrid(const ClusterState &state, QWidget *parent)
    : QWidget(parent)
    , m_state(state)
{
    setAccessibleRole(*this, QAccessible::Chart);
    setObjectName(QStringLiteral("clusterCharts"));
    setAccessibleName(tr("Charts"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    rebuild();
}

std::vector<ChartGrid::Chart> ChartGrid::charts() const
{
    using enum Figure;
    static const Chart database{DatabaseSize, 0, DatabaseInUse};
    static const std::vector<Chart> ofStatus{database, {Behind}, {RoundTrip}};
    static const Chart logSync{LogSync, DiskTrend::limit};
    static const Chart peers{PeerRoundTrip, alertLimits::peerRoundTrip};
    static const Chart commit{Commit, alertLimits::commit};
    std::vector<Chart> all{{Calls},
                           {FailedShare, alertLimits::failedShare},
                           {Streams},
                           database,
                           logSync,
                           commit,
                           peers,
                           {LeaderChanges},
                           {Committed, 0, Applied},
                           {Pending, 0, FailedProposals},
                           {Memory},
                           {Sent, 0, Received}};
    if (!m_hasMetrics)
        return ofStatus;
    if (m_isOverview)
        return {{Calls}, database, logSync, m_hasPeers ? peers : commit};
    std::erase_if(all, [this](const Chart &one) { return one.figure == PeerRoundTrip && !m_hasPeers; });
    return all;
}

void ChartGrid::updateMembers()
{
    // Without the list, a member that is missing may only be silent.
    if (m_state.isListed)
        std::ranges::replace_if(
            m_penOwners, [this](quint64 id) { return !m_state.find(id); }, quint64(0));
    for (const MemberState &one : m_state.members) {
        if (std::ranges::count(m_penOwners, one.member.id) > 0)
            continue;
        const auto unused = std::ranges::find(m_penOwners, quint64(0));
        (unused != m_penOwners.end() ? *unused : m_penOwners.emplace_back()) = one.member.id;
    }
    const bool hasPeers = !m_state.isListed || m_state.members.size() > 1;
    if (std::exchange(m_hasPeers, hasPeers) != hasPeers) {
        fitHeight();
        rebuild();
    }
}

void ChartGrid::setAlarming(bool isAlarming)
{
    if (std::exchange(m_isAlarming, isAlarming) != isAlarming)
        update();
}

int ChartGrid::columns() const
{
    return std::clamp(width() / (34 * fontMetrics().horizontalAdvance(u'0')), 1,
                      !m_hasMetrics  ? 3
                      : m_isOverview ? 2
                                     : 4);
}

int ChartGrid::rows() const
{
    return (int(charts().size()) + columns() - 1) / columns();
}

void ChartGrid::fitHeight()
{
    setMinimumHeight((rows() * 7 + 1) * fontMetrics().height());
}

void ChartGrid::resizeEvent(QResizeEvent *)
{
    fitHeight();
    rebuild();
}

void ChartGrid::advance()
{
    if (m_isPaused)
        return;
    updateMembers();
    for (const MemberState &one : m_state.members)
        m_end = std::max(m_end, one.history.empty() ? 0 : one.history.back().time);
    rebuild();
}

void ChartGrid::setSelected(quint64 member)
{
    if (std::exchange(m_selected, member) != member)
        rebuild();
}

void ChartGrid::setSpan(qint64 milliseconds)
{
    m_span = milliseconds;
    m_cursor = 0;
    rebuild();
}

void ChartGrid::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    advance();
}

void ChartGrid::setHasMetrics(bool hasMetrics)
{
    if (std::exchange(m_hasMetrics, hasMetrics) == hasMetrics)
        return;
    fitHeight();
    rebuild();
}

void ChartGrid::setOverview(bool isOverview)
{
    m_isOverview = isOverview;
    fitHeight();
    rebuild();
}

// --- what is drawn ---

void ChartGrid::rebuild()
{
    constexpr int pixelsInStep = 4;
    m_begin = m_end;
    for (const MemberState &one : m_state.members)
        m_begin = std::min(m_begin, one.history.empty() ? m_end : one.history.front().time);
    m_begin = std::max(m_begin, m_end - m_span);

    const qint64 step =
        std::max<qint64>((m_end - m_begin) * pixelsInStep * columns() / std::max(width(), 1), 1);
    m_series.clear();
    for (const MemberState &one : m_state.members)
        m_series.push_back({one.member.id, peaksOf(one, step)});
    std::ranges::stable_partition(m_series, [this](const Series &one) { return one.member != m_selected; });
    m_scales.clear();
    for (const Chart &chart : charts())
        m_scales.push_back(scaleOf(chart));
    setCursorTime(m_cursor);
}

/// Returns the highest values in each `step` milliseconds, so that no peak is lost.
std::vector<Reading> ChartGrid::peaksOf(const MemberState &member, qint64 step) const
{
    std::vector<Reading> peaks;
    qint64 stepEnd = 0;
    for (auto one = std::ranges::lower_bound(member.history, m_begin, {}, &Reading::time);
         one != member.history.end() && one->time <= m_end; ++one) {
        const bool followsGap =
            !peaks.empty() && one->time - std::prev(one)->time > ClusterMonitor::longestReadingInterval;
        if (followsGap)
            peaks.emplace_back();
        if (peaks.empty() || followsGap || one->time >= stepEnd) {
            // While the axis grows, so does the step. Counted from 0, all steps would jump each time.
            const qint64 origin = m_end - m_begin < m_span ? m_begin : 0;
            stepEnd = origin + ((one->time - origin) / step + 1) * step;
            peaks.push_back(*one);
            continue;
        }
        for (size_t i = 0; i < one->values.size(); ++i)
            peaks.back().values[i] = std::fmax(peaks.back().values[i], one->values[i]);
    }
    return peaks;
}

ChartScale ChartGrid::scaleOf(const Chart &chart) const
{
    double highest = qQNaN(); // std::fmax() ignores it
    for (const Series &series : m_series) {
        const Figure second =
            series.member == m_selected ? chart.second.value_or(chart.figure) : chart.figure;
        for (const Reading &reading : series.peaks)
            highest = std::fmax(highest, std::fmax(reading[chart.figure], reading[second]));
    }
    const MemberState *const selected = m_state.find(m_selected);
    return ChartScale::fitToData(
        chart.figure, highest,
        chart.figure == Figure::DatabaseSize && selected ? selected->now[Figure::Quota] : chart.limit);
}

// --- the cursor ---

const Reading *ChartGrid::shownReading() const
{
    const MemberState *const member = m_state.find(m_selected);
    if (!member)
        return nullptr;
    const qint64 time = m_cursor != 0 ? m_cursor : m_end;
    constexpr qint64 reach = ClusterMonitor::longestReadingInterval / 2;
    const Reading *nearest = nullptr;
    for (auto one = std::ranges::lower_bound(member->history, time - reach, {}, &Reading::time);
         one != member->history.end() && one->time <= std::min(time + reach, m_end); ++one) {
        if (!nearest || std::abs(one->time - time) < std::abs(nearest->time - time))
            nearest = &*one;
    }
    return nearest;
}

qint64 ChartGrid::shownTime() const
{
    return shownReading() ? shownReading()->time : m_cursor;
}

void ChartGrid::setCursorTime(qint64 time)
{
    m_cursor = time == 0 || time >= m_end ? 0 : std::max(time, m_begin);
    const Reading reading = shownReading() ? *shownReading() : Reading();
    QStringList lines;
    if (m_end != 0)
        lines += tr("From %1 to %2").arg(timeOfDayText(m_begin), timeOfDayText(m_end));
    for (size_t i = 0; i < m_scales.size(); ++i) {
        const Chart chart = charts()[i];
        const ChartScale &scale = m_scales[i];
        QStringList parts{tr("%1: %2").arg(MemberText::title(chart.figure),
                                           MemberText::figure(chart.figure, reading[chart.figure]))};
        if (scale.hasData)
            parts += tr("scale 0 to %1").arg(MemberText::figure(chart.figure, scale.top));
        if (scale.limit > 0)
            parts += limitText(chart, scale);
        lines += parts.join(tr(" · "));
    }
    setAccessibleDescription(lines.join(u'\n'));
    update();
    emit shownTimeChanged();
}

void ChartGrid::mouseMoveEvent(QMouseEvent *event)
{
    const int column = std::clamp(int(event->position().x()) * columns() / width(), 0, columns() - 1);
    const QRectF plot = plotIn(areaOf(column));
    const double share = (event->position().x() - plot.left()) / std::max(plot.width(), 1.0);
    if (m_end != 0)
        setCursorTime(m_begin + qint64(double(m_end - m_begin) * std::clamp(share, 0.0, 1.0)));
}

void ChartGrid::leaveEvent(QEvent *)
{
    setCursorTime(0);
}

void ChartGrid::keyPressEvent(QKeyEvent *event)
{
    const qint64 step = std::max((m_end - m_begin) / 100, ClusterMonitor::readingInterval);
    if (m_end != 0 && (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right))
        setCursorTime((m_cursor != 0 ? m_cursor : m_end) + (event->key() == Qt::Key_Left ? -step : step));
    else if (event->key() == Qt::Key_Space)
        emit pauseRequested();
    else
        QWidget::keyPressEvent(event);
}

QPen ChartGrid::penOf(quint64 member) const
{
    constexpr std::array colours{Syntax::Name, Syntax::String, Syntax::Literal, Syntax::Number,
                                 Syntax::Punctuation};
    const auto place = size_t(std::ranges::find(m_penOwners, member) - m_penOwners.begin());
    return {syntaxText(palette(), colours.at(place % colours.size())), 0,
            place < colours.size() ? Qt::SolidLine : Qt::DashDotLine};
}

QRect ChartGrid::areaOf(int chart) const
{
    const int column = chart % columns();
    const int row = chart / columns();
    const int bottom = height() - fontMetrics().height() - 2; // above the labels of the time axis
    return {QPoint(column * width() / columns(), row * bottom / rows()),
            QPoint((column + 1) * width() / columns() - 1, (row + 1) * bottom / rows() - 1)};
}

/// All y axes get the same label width, so that the time axes of the charts in a column line up.
QRectF ChartGrid::plotIn(const QRect &area) const
{
    const int line = fontMetrics().height();
    const int labels =
        QFontMetrics(chartLabelFont(font())).horizontalAdvance(MemberText::figure(Figure::Sent, 800 << 20));
    return area.adjusted(labels + chartMargin + 2, 2 * line + 12, -chartMargin, -line / 2 - 3);
}

QString ChartGrid::limitText(const Chart &chart, const ChartScale &scale) const
{
    return (chart.limit > 0 ? tr("limit %1") : tr("quota %1"))
        .arg(MemberText::figure(chart.figure, scale.limit));
}

void ChartGrid::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // the time axis always runs left to right
    painter.fillRect(rect(), palette().base());
    for (size_t i = 0; i < m_scales.size(); ++i) {
        const QRect area = areaOf(int(i));
        painter.fillRect(area.left(), area.bottom(), area.width(), 1, palette().midlight());
        painter.fillRect(area.right(), area.top(), 1, area.height(), palette().midlight());
        paintTitle(painter, area, charts()[i], m_scales[i]);
        paintScale(painter, area, charts()[i], m_scales[i]);
        if (m_scales[i].hasData)
            paintLines(painter, plotIn(area), charts()[i], m_scales[i]);
    }
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    for (int column = 0; column < columns() && m_end != 0; ++column) {
        QRectF axis = plotIn(areaOf(column));
        axis.setTop(height() - fontMetrics().height() - 2);
        axis.setBottom(height());
        painter.drawText(axis, Qt::AlignVCenter | Qt::AlignLeft, timeOfDayText(m_begin));
        if (m_end > m_begin)
            painter.drawText(axis, Qt::AlignVCenter | Qt::AlignRight, timeOfDayText(m_end));
    }
    if (hasFocus()) {
        painter.setPen(palette().color(QPalette::Highlight));
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
}

void ChartGrid::paintTitle(QPainter &painter, const QRect &area, const Chart &chart,
                           const ChartScale &scale) const
{
    const Reading reading = shownReading() ? *shownReading() : Reading();
    const QRect first = area.adjusted(chartMargin, 4, -chartMargin, 0);
    const QRect second = first.adjusted(0, fontMetrics().height() + 1, 0, 0);
    const QColor red = toneText(palette(), Tone::Error);
    const QColor muted = toneText(palette(), Tone::Muted);

    const QString value = MemberText::figure(chart.figure, reading[chart.figure]);
    painter.setFont(boldFont(font()));
    painter.setPen(m_isAlarming && scale.limit > 0 && reading[chart.figure] > scale.limit
                       ? red
                       : palette().color(QPalette::Text));
    painter.drawText(first, Qt::AlignRight, value);
    const int room = first.width() - painter.fontMetrics().horizontalAdvance(value) - 4;
    painter.setFont(font());
    painter.setPen(muted);
    painter.drawText(first, Qt::AlignLeft,
                     fontMetrics().elidedText(MemberText::title(chart.figure), Qt::ElideRight, room));

    painter.setFont(chartLabelFont(font()));
    if (chart.second)
        painter.drawText(second, Qt::AlignRight,
                         tr("··· %1: %2", "a dotted line")
                             .arg(MemberText::title(*chart.second),
                                  MemberText::figure(*chart.second, reading[*chart.second])));
    painter.setPen(m_isAlarming && scale.showsLimit() ? red : muted);
    if (scale.limit > 0)
        painter.drawText(second, Qt::AlignLeft, limitText(chart, scale));
}

void ChartGrid::paintScale(QPainter &painter, const QRect &area, const Chart &chart,
                           const ChartScale &scale) const
{
    const QRectF plot = plotIn(area);
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    if (!scale.hasData)
        return painter.drawText(QRectF(area.left(), plot.top(), area.width(), plot.height()), Qt::AlignCenter,
                                m_end == 0 ? tr("Waiting for data…") : tr("No data"));
    for (const auto &[y, label] : {std::pair{plot.top(), MemberText::figure(chart.figure, scale.top)},
                                   {plot.bottom(), QStringLiteral("0")}}) {
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), palette().midlight());
        painter.drawText(QRectF(QPointF(area.left(), y - 20), QPointF(plot.left() - 5, y + 20)),
                         Qt::AlignRight | Qt::AlignVCenter, label);
    }
    if (scale.showsLimit()) {
        const double y = scale.yOf(scale.limit, plot);
        painter.setPen(QPen(toneText(palette(), Tone::Error), 0, Qt::DashLine));
        painter.drawLine(QLineF(plot.left(), y, plot.right(), y));
    }
}

void ChartGrid::paintLines(QPainter &painter, const QRectF &plot, const Chart &chart,
                           const ChartScale &scale) const
{
    const auto pointOf = [&](qint64 time, double value) {
        return QPointF(plot.left() + plot.width() * double(std::max(time, m_begin) - m_begin) /
                                         double(std::max<qint64>(m_end - m_begin, 1)),
                       scale.yOf(value, plot));
    };
    const auto draw = [&](const Series &series, Figure figure, int strokes) {
        QPolygonF line;
        for (const Reading &peak : series.peaks) {
            if (std::isnan(peak[figure]))
                drawChartLine(painter, std::exchange(line, {}), strokes);
            else
                line += pointOf(peak.time, peak[figure]);
        }
        drawChartLine(painter, line, strokes);
    };
    if (m_cursor != 0)
        painter.fillRect(QRectF(pointOf(shownTime(), 0).x(), plot.top(), 1, plot.height()), palette().mid());
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Series &series : m_series) {
        const bool isSelected = series.member == m_selected;
        QPen pen = penOf(series.member);
        painter.setPen(pen);
        draw(series, chart.figure, isSelected ? qRound(2 * devicePixelRatioF()) : 1);
        if (!isSelected || !chart.second)
            continue;
        pen.setStyle(Qt::DotLine);
        painter.setPen(pen);
        draw(series, *chart.second, 1);
    }
    if (const Reading *shown = shownReading(); shown && !std::isnan((*shown)[chart.figure])) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(penOf(m_selected).color());
        painter.drawEllipse(pointOf(shown->time, (*shown)[chart.figure]), 2.5, 2.5);
        painter.setBrush(Qt::NoBrush);
    }
    painter.setRenderHint(QPainter::Antialiasing, false);
}

} // namespace etcdscope
