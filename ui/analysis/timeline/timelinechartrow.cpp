// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/timelinechartrow.h"

#include "ui/analysis/timeline/eventlook.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QPainter>
#include <QPen>
#include <QPolygonF>
#include <QWidget>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// The point whose span contains `time`, or else a point at most `reach` milliseconds away, or else null.
const TimelineChart::Point *chartPointAt(const TimelineChart::Line &line, qint64 time, qint64 reach)
{
    const auto after = std::ranges::partition_point(
        line.points, [time](const TimelineChart::Point &point) { return point.span.end < time; });
    if (after != line.points.end() && after->span.begin - reach <= time)
        return &*after;
    return after != line.points.begin() && (after - 1)->span.end + reach >= time ? &*(after - 1) : nullptr;
}

const TimelineChart::Point *highestChartPoint(const TimelineChart::Line &line)
{
    return line.points.empty() ? nullptr
                               : &*std::ranges::max_element(line.points, {}, &TimelineChart::Point::value);
}

double middleOfPoint(const TimeAxis &axis, const TimelineChart::Point &point)
{
    return (axis.xOf(point.span.begin) + axis.xOf(point.span.end)) / 2;
}

/// Draws one line of a chart, with gaps where there are no samples.
void drawTimelineLine(QPainter &painter, const TimelineChart::Line &line, const TimeAxis &axis,
                      const QRectF &plot, const ChartScale &scale, int strokes)
{
    QPolygonF part;
    for (size_t i = 0; i < line.points.size(); ++i) {
        const TimelineChart::Point &point = line.points[i];
        const double y = scale.yOf(point.value, plot);
        const bool isWide = axis.xOf(point.span.end) - axis.xOf(point.span.begin) > 2;
        const bool isLast = i + 1 == line.points.size() || line.points[i + 1].span.begin > point.span.end + 1;
        if (part.isEmpty() && isWide)
            part += QPointF(axis.xOf(point.span.begin), y);
        part += QPointF(middleOfPoint(axis, point), y);
        if (isLast && isWide)
            part += QPointF(axis.xOf(point.span.end), y);
        if (isLast)
            drawChartLine(painter, std::exchange(part, {}), strokes);
    }
}

} // namespace

TimelineChartRow::TimelineChartRow(const TimelineChart &chart)
    : m_chart(&chart)
{
    double highest = 0;
    for (const TimelineChart::Line &line : chart.lines) {
        if (const auto *const peak = highestChartPoint(line); peak && (!m_highest || peak->value > highest)) {
            highest = peak->value;
            m_highest = &line;
        }
    }
    m_scale = ChartScale::fitToData(chart, highest);
}

TimelineChartRow::Readout TimelineChartRow::readoutAt(const Cursor &cursor) const
{
    constexpr qint64 fresh = 7'000;
    constexpr qint64 stillCurrent = 30'000;
    const bool hasBars = m_chart->kind == TimelineChart::Kind::SlowestRequest;
    const qint64 time = cursor.time;
    // The newest sample holds until the next one is due.
    const qint64 reach = std::max((cursor.span.end - cursor.span.begin) / cursor.maxPointsPerLine / 2,
                                  cursor.isLive && cursor.span.end - time < fresh ? fresh : 0);
    const TimelineEvent *const event = cursor.event;
    const bool showsPeak = time == 0 && (hasBars || !cursor.isLive);
    const auto pointOf = [&](const TimelineChart::Line &line) {
        return showsPeak   ? highestChartPoint(line)
               : time != 0 ? chartPointAt(line, time, reach)
                           : chartPointAt(line, cursor.span.end, stillCurrent);
    };
    Readout readout{.line = m_highest};
    bool isOfEvent = false;
    for (const TimelineChart::Line &line : m_chart->lines) {
        if (event && !hasBars && line.member == event->member) {
            readout.line = &line;
            isOfEvent = true;
        }
    }
    readout.point = pointOf(*readout.line);
    if (hasBars || (!readout.point && !isOfEvent)) {
        for (const TimelineChart::Line &line : m_chart->lines) {
            if (const auto *const point = pointOf(line);
                point && (!readout.point || point->value > readout.point->value)) {
                readout.line = &line;
                readout.point = point;
            }
        }
    }
    readout.value =
        readout.point ? EventText::chartValueText(m_chart->kind, readout.point->value) : QStringLiteral("–");
    const QString member = readout.point || isOfEvent ? readout.line->member : QString();
    if (showsPeak)
        readout.note = member.isEmpty() ? tr("highest") : tr("highest, of %1").arg(member);
    else if (!member.isEmpty())
        readout.note = tr("of %1", "a member").arg(member);
    // If the newest sample is old, as when no member answers, add its time so it does not look current.
    if (!showsPeak && time == 0 && readout.point && cursor.span.end - readout.point->span.end > fresh)
        readout.note =
            (readout.note + u' ' + tr("at %1", "a time").arg(momentText(readout.point->span.end))).trimmed();
    return readout;
}

QStringList TimelineChartRow::toolTipAt(qint64 time) const
{
    QStringList lines;
    for (const TimelineChart::Line &line : m_chart->lines) {
        if (const auto *const point = chartPointAt(line, time, 0); point && m_chart->lines.size() > 1)
            lines += tr("%1: %2").arg(line.member, EventText::chartValueText(m_chart->kind, point->value));
    }
    return lines;
}

void TimelineChartRow::paintScale(QPainter &painter, const QWidget &widget, const QRectF &plot,
                                  int rowHeight) const
{
    painter.setFont(chartLabelFont(widget.font()));
    painter.setPen(toneText(widget.palette(), Tone::Muted));
    const QColor grid =
        blended(widget.palette().color(QPalette::Base), widget.palette().color(QPalette::Midlight), 0.6);
    for (const double value : {0.0, m_scale.top / 2, m_scale.top}) {
        const double y = qRound(m_scale.yOf(value, plot));
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), grid);
        painter.drawText(QRectF(QPointF(0, y - 20), QPointF(plot.left() - 6, y + 20)),
                         Qt::AlignRight | Qt::AlignVCenter,
                         value == 0 ? QStringLiteral("0") : EventText::chartValueText(m_chart->kind, value));
    }
    if (!m_scale.showsLimit())
        return;
    const double y = qRound(m_scale.yOf(m_scale.limit, plot));
    painter.setPen(QPen(toneText(widget.palette(), Tone::Error), 0, Qt::DashLine));
    painter.drawLine(QLineF(plot.left(), y, plot.right(), y));
    painter.drawText(QRectF(plot.left() + 4, y + 1, plot.width(), rowHeight), Qt::AlignLeft | Qt::AlignTop,
                     tr("quota %1").arg(EventText::chartValueText(m_chart->kind, m_scale.limit)));
}

void TimelineChartRow::paint(QPainter &painter, const QWidget &widget, const QRect &heading,
                             const TimeAxis &axis, const Cursor &cursor) const
{
    const int top = heading.top();
    const int text = widget.fontMetrics().height();
    const QRectF plot(axis.left, top + 10, axis.right - axis.left, heading.height() - 20);
    const Readout readout = readoutAt(cursor);
    painter.fillRect(0, top + heading.height() - 1, widget.width(), 1, widget.palette().midlight());
    paintScale(painter, widget, plot, heading.height());

    const QRect words(heading.left(), top + text + 10, heading.width(), text);
    painter.setFont(boldFont(widget.font()));
    painter.setPen(widget.palette().color(QPalette::Text));
    painter.drawText(words, Qt::AlignLeft | Qt::TextDontClip, readout.value);
    painter.setFont(chartLabelFont(widget.font()));
    painter.setPen(toneText(widget.palette(), Tone::Muted));
    painter.drawText(words.translated(0, text + 1), Qt::AlignLeft | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(readout.note, Qt::ElideRight, words.width()));

    const QColor accent = widget.palette().color(QPalette::Link);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, m_chart->kind != TimelineChart::Kind::SlowestRequest);
    if (m_chart->kind == TimelineChart::Kind::SlowestRequest) {
        for (const TimelineChart::Line &one : m_chart->lines) {
            for (const TimelineChart::Point &point : one.points) {
                const double left = axis.xOf(point.span.begin);
                const double y = std::min(m_scale.yOf(point.value, plot), plot.bottom() - 2);
                painter.fillRect(
                    QRectF(left, y, std::max(axis.xOf(point.span.end) - left - 1, 3.0), plot.bottom() - y),
                    accent);
            }
        }
    } else {
        painter.setPen(QPen(
            blended(widget.palette().color(QPalette::Base), toneText(widget.palette(), Tone::Muted), 0.7),
            0));
        for (const TimelineChart::Line &one : m_chart->lines) {
            if (&one != readout.line)
                drawTimelineLine(painter, one, axis, plot, m_scale, 1);
        }
        painter.setPen(QPen(accent, 0));
        drawTimelineLine(painter, *readout.line, axis, plot, m_scale, qRound(2 * widget.devicePixelRatioF()));
    }
    if (readout.point && cursor.time != 0) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(widget.palette().color(QPalette::Base));
        painter.setBrush(accent);
        painter.drawEllipse(
            QPointF(qRound(axis.xOf(cursor.time)) + 0.5, m_scale.yOf(readout.point->value, plot)), 3.2, 3.2);
    }
    painter.restore();
}

} // namespace etcdscope
