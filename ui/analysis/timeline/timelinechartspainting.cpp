// SPDX-License-Identifier: Apache-2.0
//
// How TimelineCharts is laid out and drawn.
#include "ui/analysis/timeline/eventlook.h"
#include "ui/analysis/timeline/timelinecharts.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QFontMetrics>
#include <QPainter>
#include <QPen>
#include <QPolygonF>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int timelineMargin = 16;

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

int TimelineCharts::rowHeight() const
{
    return 3 * fontMetrics().height() + 19;
}

int TimelineCharts::chartNameColumnWidth() const
{
    int needed = std::min(23 * fontMetrics().horizontalAdvance(u'0'), width() / 4);
    for (size_t row = 0; row < m_rows.size(); ++row)
        needed = std::max(needed, fontMetrics().horizontalAdvance(m_names[row]->text()) + 16);
    return std::min(needed, width() / 3);
}

int TimelineCharts::eventMarkWidth() const
{
    return fontMetrics().height();
}

QRect TimelineCharts::eventMarksArea() const
{
    return {0, int(m_rows.size()) * rowHeight(), width(), fontMetrics().height() + 12};
}

TimeAxis TimelineCharts::axis() const
{
    const int left = chartNameColumnWidth() + 8 * fontMetrics().horizontalAdvance(u'0');
    return {m_excerpt->span, double(left), double(std::max(width() - timelineMargin, left + 1))};
}

void TimelineCharts::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // time always runs from left to right
    painter.fillRect(rect(), palette().base());
    paintTimeRangeBackgrounds(painter);
    if (cursorTime() != 0)
        painter.fillRect(QRectF(qRound(axis().xOf(cursorTime())), 0, 1, eventMarksArea().bottom() + 4),
                         toneText(palette(), Tone::Muted));
    for (size_t i = 0; i < m_rows.size(); ++i)
        paintChart(painter, m_rows[i], int(i) * rowHeight());
    paintEventMarks(painter);
    paintAxis(painter);
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
    if (hasFocus())
        painter.fillRect(0, 0, 2, height(), palette().link());
}

void TimelineCharts::paintTimeRangeBackgrounds(QPainter &painter) const
{
    const TimeAxis line = axis();
    const auto band = [&](TimeSpan span, double leastWidth) {
        const double left = line.xOf(std::min(span.begin, span.end));
        const double width = line.xOf(std::max(span.begin, span.end)) - left;
        const double more = std::max(leastWidth - width, 0.0);
        return QRectF(left - more / 2, 0, width + more, eventMarksArea().bottom());
    };
    const auto tint = [](QColor colour, int alpha) {
        colour.setAlpha(alpha);
        return colour;
    };
    // The alarm bands are opaque: several members raise the same alarm, and translucent bands would add up.
    for (const TimelineEvent &event : m_excerpt->events) {
        if (event.kind == TimelineEvent::Kind::AlarmRaised && event.latest != 0)
            painter.fillRect(band({event.time(), extentOf(event).end}, 2),
                             toneBackground(palette(), Tone::Error));
    }
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    const auto hatch = [&](TimeSpan span, const QString &words, bool isLogged) {
        const QBrush brush(tint(palette().color(QPalette::Mid), 170), Qt::BDiagPattern);
        const QRectF place = band(span, 1);
        painter.fillRect(place.adjusted(0, eventMarksArea().top(), 0, 0), brush);
        // The label goes into the topmost hatched chart that has no quota label, or else into the Events row.
        double wordsY = eventMarksArea().center().y();
        for (size_t row = m_rows.size(); row-- > 0;) {
            if (isLogged && m_rows[row].chart->kind == TimelineChart::Kind::SlowestRequest)
                continue;
            const int top = int(row) * rowHeight();
            painter.fillRect(QRectF(place.left(), top, place.width(), rowHeight()), brush);
            if (!m_rows[row].scale.showsLimit())
                wordsY = top + rowHeight() / 4.0 + 5;
        }
        QRectF label(0, 0, painter.fontMetrics().horizontalAdvance(words) + 8,
                     painter.fontMetrics().height());
        label.moveCenter({place.center().x(), wordsY});
        if (label.width() + 2 * eventMarkWidth() <= place.width()) {
            painter.fillRect(label, palette().base());
            painter.drawText(label, Qt::AlignCenter, words);
        }
    };
    for (const TimeSpan &span : m_excerpt->unseen)
        hatch(span, tr("not recorded"), false);
    for (const TimeSpan &span : m_excerpt->onlyLogged)
        hatch(span, tr("logs only"), true);
    if (const TimelineEvent *const event = selectedEvent(); event && event->latest != 0)
        painter.fillRect(band(extentOf(*event), 7), tint(palette().color(QPalette::Link), 36));
    if (m_drag)
        painter.fillRect(band(*m_drag, 1), tint(palette().color(QPalette::Link), 64));
}

void TimelineCharts::paintScale(QPainter &painter, const Row &row, const QRectF &plot) const
{
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    const QColor grid = blended(palette().color(QPalette::Base), palette().color(QPalette::Midlight), 0.6);
    for (const double value : {0.0, row.scale.top / 2, row.scale.top}) {
        const double y = qRound(row.scale.yOf(value, plot));
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), grid);
        painter.drawText(
            QRectF(QPointF(0, y - 20), QPointF(plot.left() - 6, y + 20)), Qt::AlignRight | Qt::AlignVCenter,
            value == 0 ? QStringLiteral("0") : EventText::chartValueText(row.chart->kind, value));
    }
    if (!row.scale.showsLimit())
        return;
    const double y = qRound(row.scale.yOf(row.scale.limit, plot));
    painter.setPen(QPen(toneText(palette(), Tone::Error), 0, Qt::DashLine));
    painter.drawLine(QLineF(plot.left(), y, plot.right(), y));
    painter.drawText(QRectF(plot.left() + 4, y + 1, plot.width(), rowHeight()), Qt::AlignLeft | Qt::AlignTop,
                     tr("quota %1").arg(EventText::chartValueText(row.chart->kind, row.scale.limit)));
}

void TimelineCharts::paintChart(QPainter &painter, const Row &row, int top) const
{
    const TimeAxis line = axis();
    const int text = fontMetrics().height();
    const QRectF plot(line.left, top + 10, line.right - line.left, rowHeight() - 20);
    const Readout readout = readoutOf(row);
    painter.fillRect(0, top + rowHeight() - 1, width(), 1, palette().midlight());
    paintScale(painter, row, plot);

    const QRect words(timelineMargin, top + text + 10, chartNameColumnWidth() - timelineMargin, text);
    painter.setFont(boldFont(font()));
    painter.setPen(palette().color(QPalette::Text));
    painter.drawText(words, Qt::AlignLeft | Qt::TextDontClip, readout.value);
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    painter.drawText(words.translated(0, text + 1), Qt::AlignLeft | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(readout.note, Qt::ElideRight, words.width()));

    const QColor accent = palette().color(QPalette::Link);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, row.chart->kind != TimelineChart::Kind::SlowestRequest);
    if (row.chart->kind == TimelineChart::Kind::SlowestRequest) {
        for (const TimelineChart::Line &one : row.chart->lines) {
            for (const TimelineChart::Point &point : one.points) {
                const double left = line.xOf(point.span.begin);
                const double y = std::min(row.scale.yOf(point.value, plot), plot.bottom() - 2);
                painter.fillRect(
                    QRectF(left, y, std::max(line.xOf(point.span.end) - left - 1, 3.0), plot.bottom() - y),
                    accent);
            }
        }
    } else {
        painter.setPen(
            QPen(blended(palette().color(QPalette::Base), toneText(palette(), Tone::Muted), 0.7), 0));
        for (const TimelineChart::Line &one : row.chart->lines) {
            if (&one != readout.line)
                drawTimelineLine(painter, one, line, plot, row.scale, 1);
        }
        painter.setPen(QPen(accent, 0));
        drawTimelineLine(painter, *readout.line, line, plot, row.scale, qRound(2 * devicePixelRatioF()));
    }
    if (readout.point && cursorTime() != 0) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(palette().color(QPalette::Base));
        painter.setBrush(accent);
        painter.drawEllipse(
            QPointF(qRound(line.xOf(cursorTime())) + 0.5, row.scale.yOf(readout.point->value, plot)), 3.2,
            3.2);
    }
    painter.restore();
}

void TimelineCharts::paintEventMarks(QPainter &painter) const
{
    const QRect area = eventMarksArea();
    painter.setFont(font());
    painter.setPen(toneText(palette(), Tone::Muted));
    painter.drawText(area.adjusted(timelineMargin, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, tr("Events"));
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(chartLabelFont(font()));
    const TimelineEvent *const selected = selectedEvent();
    for (const Mark &mark : m_marks) {
        const TimelineEvent &first = m_excerpt->events[mark.first];
        const Severity severity = mark.first == mark.last ? EventText::of(first).severity : mark.severity;
        const bool isSelected = selected && selected >= &first && selected <= &m_excerpt->events[mark.last];
        const QColor colour = isSelected ? palette().color(QPalette::Link)
                                         : toneText(palette(), eventTone(severity).value_or(Tone::Muted));
        QRectF place(0, 0, eventMarkWidth(), eventMarkWidth());
        place.moveCenter({mark.x, area.center().y() + 0.5});
        if (mark.first == mark.last) {
            paintGlyph(painter, place, eventGlyph(first, severity), colour);
            continue;
        }
        constexpr size_t maxCount = 99;
        const size_t count = mark.last - mark.first + 1;
        const QString text = count > maxCount ? QStringLiteral("99+") : QString::number(count);
        const double more =
            std::max(painter.fontMetrics().horizontalAdvance(text) + 3 - place.width(), 0.0) / 2;
        place.adjust(-more, 0, more, 0);
        painter.setPen(colour);
        painter.setBrush(palette().base());
        painter.drawRoundedRect(place, 4, 4);
        painter.drawText(place, Qt::AlignCenter, text);
    }
    painter.restore();
}

void TimelineCharts::paintAxis(QPainter &painter) const
{
    const TimeAxis line = axis();
    const int top = eventMarksArea().bottom();
    painter.fillRect(QRectF(line.left, top, line.right - line.left, 1), palette().mid());
    if (line.span.end == 0)
        return;
    painter.setFont(chartLabelFont(font()));
    const auto placeOf = [&](double x, const QString &text) {
        const double room = painter.fontMetrics().horizontalAdvance(text) + 12;
        return QRectF(std::min(x - room / 2, width() - room - 2), top + 4, room, fontMetrics().height() + 2);
    };
    const QString cursor = momentText(cursorTime());
    const QRectF cursorPlace = cursorTime() != 0 ? placeOf(line.xOf(cursorTime()), cursor) : QRectF();
    const QRectF nowPlace = m_isLive ? placeOf(line.right, tr("now")) : QRectF();
    painter.setPen(toneText(palette(), Tone::Muted));
    if (m_isLive && !nowPlace.intersects(cursorPlace))
        painter.drawText(nowPlace, Qt::AlignCenter, tr("now"));
    if (const QDate day = QDateTime::fromMSecsSinceEpoch(line.span.begin).date(); day != QDate::currentDate())
        painter.drawText(QRectF(timelineMargin, top + 4, chartNameColumnWidth(), fontMetrics().height() + 2),
                         Qt::AlignVCenter, day.toString(Qt::ISODate));
    for (const TimeAxis::Tick &tick : line.ticks(12 * fontMetrics().horizontalAdvance(u'0'))) {
        const QRectF place = placeOf(line.xOf(tick.time), tick.label);
        painter.fillRect(qRound(line.xOf(tick.time)), top, 1, 4, palette().mid());
        if (!place.intersects(cursorPlace) && !place.intersects(nowPlace))
            painter.drawText(place, Qt::AlignCenter, tick.label);
    }
    if (cursorTime() == 0)
        return;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().text());
    painter.drawRoundedRect(cursorPlace, 3, 3);
    painter.setPen(palette().color(QPalette::Base));
    painter.drawText(cursorPlace, Qt::AlignCenter, cursor);
    painter.restore();
}

} // namespace etcdscope
