// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/timelinecharts.h"

#include "ui/analysis/timeline/eventlook.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

struct ChartKindFacts
{
    TimelineChart::Kind kind;
    const char *name; ///< identifies the chart in the saved page state
};

/// The default order of the charts, until the user chooses another.
constexpr std::array chartKindFacts{ChartKindFacts{TimelineChart::Kind::DatabaseSize, "database"},
                                    ChartKindFacts{TimelineChart::Kind::WrittenBytes, "written"},
                                    ChartKindFacts{TimelineChart::Kind::SlowestRequest, "slowest"},
                                    ChartKindFacts{TimelineChart::Kind::Memory, "memory"},
                                    ChartKindFacts{TimelineChart::Kind::LogSync, "logSync"},
                                    ChartKindFacts{TimelineChart::Kind::Writes, "writes"},
                                    ChartKindFacts{TimelineChart::Kind::RoundTrip, "roundTrip"},
                                    ChartKindFacts{TimelineChart::Kind::Commit, "commit"},
                                    ChartKindFacts{TimelineChart::Kind::Calls, "calls"}};

const ChartKindFacts &factsOfChart(TimelineChart::Kind kind)
{
    return *std::ranges::find(chartKindFacts, kind, &ChartKindFacts::kind);
}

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

} // namespace

TimelineCharts::TimelineCharts(QWidget *parent)
    : QWidget(parent)
{
    setAccessibleRole(*this, QAccessible::Chart);
    setObjectName(QStringLiteral("timelineCharts"));
    setAccessibleName(tr("Charts and events over time"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    for (size_t row = 0; row < m_maxCharts; ++row) {
        m_names.push_back(new MenuButton(
            QStringLiteral("timelineChart%1").arg(row + 1),
            [this, row](QMenu &menu) { fillChartMenu(menu, row); }, this));
        m_names.back()->setAccessibleName(tr("Select chart"));
        m_names.back()->setToolTip(tr("Select chart"));
    }
    setOrder({});
}

void TimelineCharts::setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt, bool isLive)
{
    m_rows.clear();
    m_excerpt = std::move(excerpt);
    m_isLive = isLive;
    rebuild();
}

void TimelineCharts::setSelection(quint64 event, qint64 time)
{
    if (m_selected != event || m_chosenTime != time)
        m_hoverTime = 0;
    m_selected = event;
    m_chosenTime = time;
    updateDescription();
}

void TimelineCharts::setMaxCharts(int count)
{
    const size_t most = std::min(size_t(count), m_names.size());
    if (std::exchange(m_maxCharts, most) != most)
        rebuild();
}

QStringList TimelineCharts::order() const
{
    QStringList names;
    for (const TimelineChart::Kind kind : m_order)
        names += QLatin1String(factsOfChart(kind).name);
    return names;
}

void TimelineCharts::setOrder(const QStringList &names)
{
    m_order.clear();
    for (const ChartKindFacts &facts : chartKindFacts)
        m_order.push_back(facts.kind);
    std::ranges::stable_sort(m_order, {}, [&names](TimelineChart::Kind kind) {
        const qsizetype place = names.indexOf(QLatin1String(factsOfChart(kind).name));
        return place < 0 ? names.size() : place;
    });
    rebuild();
}

int TimelineCharts::maxPointsPerLine() const
{
    constexpr int pixelsInStep = 4;
    return std::max(int(axis().right - axis().left) / pixelsInStep, 50);
}

void TimelineCharts::rebuild()
{
    m_rows.clear();
    for (const TimelineChart::Kind kind : m_order) {
        const auto chart = std::ranges::find(m_excerpt->charts, kind, &TimelineChart::kind);
        if (chart == m_excerpt->charts.end() || m_rows.size() == m_maxCharts)
            continue;
        Row row{.chart = &*chart};
        double highest = 0;
        for (const TimelineChart::Line &line : chart->lines) {
            if (const auto *const peak = highestChartPoint(line);
                peak && (!row.highest || peak->value > highest)) {
                highest = peak->value;
                row.highest = &line;
            }
        }
        row.scale = ChartScale::fitToData(*chart, highest);
        if (row.highest)
            m_rows.push_back(row);
    }
    for (size_t row = 0; row < m_rows.size();
         ++row) // set all titles first: chartNameColumnWidth() reads them
        m_names[row]->setWords(EventText::titleOf(m_rows[row].chart->kind));
    for (size_t row = 0; row < m_names.size(); ++row) {
        MenuButton &name = *m_names[row];
        if (row >= m_rows.size()) {
            name.hide();
            continue;
        }
        name.setGeometry(10, int(row) * rowHeight() + 4,
                         std::min(name.sizeHint().width(), chartNameColumnWidth() - 10),
                         fontMetrics().height() + 6);
        name.show();
    }
    setFixedHeight(eventMarksArea().bottom() + fontMetrics().height() + 11);
    placeMarks();
    updateDescription();
}

void TimelineCharts::placeMarks()
{
    // Cache the severity per kind of event, because EventText::of() is too slow for thousands of events.
    std::map<std::tuple<TimelineEvent::Kind, TimelineEvent::Source, bool>, Severity> severities;
    const std::vector<TimelineEvent> &events = m_excerpt->events;
    const TimeAxis line = axis();
    const int distance = eventMarkWidth();
    m_marks.clear();
    for (size_t i = 0; i < events.size(); ++i) {
        const TimelineEvent &event = events[i];
        if (event.latest == 0)
            continue;
        const auto [known, isNew] = severities.try_emplace({event.kind, event.source, event.isOngoing});
        if (isNew)
            known->second = EventText::of(event).severity;
        const double x = line.xOf(event.time());
        // Nearby events share a mark. Start a new one if there is room; a mark with a count needs more room.
        if (m_marks.empty() ||
            x - m_marks.back().x >= distance * (m_marks.back().last > m_marks.back().first ? 1.6 : 1.2))
            m_marks.push_back({x, i, i, known->second});
        m_marks.back().last = i;
        m_marks.back().severity = std::min(m_marks.back().severity, known->second);
    }
}

void TimelineCharts::fillChartMenu(QMenu &menu, size_t row)
{
    if (row >= m_rows.size())
        return;
    const TimelineChart::Kind shown = m_rows[row].chart->kind;
    for (const TimelineChart &chart : m_excerpt->charts) {
        addChoice(menu, EventText::titleOf(chart.kind), chart.kind == shown,
                  [this, shown, kind = chart.kind] {
                      std::iter_swap(std::ranges::find(m_order, shown), std::ranges::find(m_order, kind));
                      rebuild();
                  });
    }
}

void TimelineCharts::resizeEvent(QResizeEvent *)
{
    rebuild();
}

qint64 TimelineCharts::cursorTime() const
{
    const qint64 time = m_drag ? m_drag->end : m_hoverTime != 0 ? m_hoverTime : m_chosenTime;
    return time >= m_excerpt->span.begin && time <= m_excerpt->span.end ? time : 0;
}

const TimelineEvent *TimelineCharts::selectedEvent() const
{
    if (m_selected == 0)
        return nullptr;
    const auto found = std::ranges::find(m_excerpt->events, m_selected, &TimelineEvent::id);
    return found == m_excerpt->events.end() ? nullptr : &*found;
}

/// The value shown beside a chart: that of the selected event's member, else of the highest line.
TimelineCharts::Readout TimelineCharts::readoutOf(const Row &row) const
{
    constexpr qint64 fresh = 7'000;
    constexpr qint64 stillCurrent = 30'000;
    const bool hasBars = row.chart->kind == TimelineChart::Kind::SlowestRequest;
    const qint64 time = cursorTime();
    // The newest sample holds until the next one is due.
    const qint64 reach = std::max((m_excerpt->span.end - m_excerpt->span.begin) / maxPointsPerLine() / 2,
                                  m_isLive && m_excerpt->span.end - time < fresh ? fresh : 0);
    const TimelineEvent *const event = selectedEvent();
    const bool showsPeak = time == 0 && (hasBars || !m_isLive);
    const auto pointOf = [&](const TimelineChart::Line &line) {
        return showsPeak   ? highestChartPoint(line)
               : time != 0 ? chartPointAt(line, time, reach)
                           : chartPointAt(line, m_excerpt->span.end, stillCurrent);
    };
    Readout readout{.line = row.highest};
    bool isOfEvent = false;
    for (const TimelineChart::Line &line : row.chart->lines) {
        if (event && !hasBars && line.member == event->member) {
            readout.line = &line;
            isOfEvent = true;
        }
    }
    readout.point = pointOf(*readout.line);
    if (hasBars || (!readout.point && !isOfEvent)) {
        for (const TimelineChart::Line &line : row.chart->lines) {
            if (const auto *const point = pointOf(line);
                point && (!readout.point || point->value > readout.point->value)) {
                readout.line = &line;
                readout.point = point;
            }
        }
    }
    readout.value = readout.point ? EventText::chartValueText(row.chart->kind, readout.point->value)
                                  : QStringLiteral("–");
    const QString member = readout.point || isOfEvent ? readout.line->member : QString();
    if (showsPeak)
        readout.note = member.isEmpty() ? tr("highest") : tr("highest, of %1").arg(member);
    else if (!member.isEmpty())
        readout.note = tr("of %1", "a member").arg(member);
    // If the newest sample is old, as when no member answers, add its time so it does not look current.
    if (!showsPeak && time == 0 && readout.point && m_excerpt->span.end - readout.point->span.end > fresh)
        readout.note =
            (readout.note + u' ' + tr("at %1", "a time").arg(momentText(readout.point->span.end))).trimmed();
    return readout;
}

void TimelineCharts::updateDescription()
{
    const TimeSpan span =
        m_drag ? TimeSpan{std::min(m_drag->begin, m_drag->end), std::max(m_drag->begin, m_drag->end)}
               : m_excerpt->span;
    const QString range = tr("From %1 to %2").arg(momentText(span.begin), spanEndText(span));
    QStringList lines;
    if (cursorTime() != 0 && !m_drag)
        lines += momentText(cursorTime());
    else if (span.end != 0)
        lines += range;
    for (const Row &row : m_rows) {
        const Readout readout = readoutOf(row);
        lines +=
            tr("%1: %2 %3").arg(EventText::titleOf(row.chart->kind), readout.value, readout.note).trimmed();
    }
    const auto addSpans = [&](const std::vector<TimeSpan> &spans, const QString &form) {
        constexpr qsizetype maxLines = 10;
        for (const TimeSpan &one : spans) {
            const bool isMeant = cursorTime() == 0 || (one.begin <= cursorTime() && cursorTime() <= one.end);
            if (isMeant && lines.size() < maxLines)
                lines += form.arg(momentText(one.begin), spanEndText(one));
        }
    };
    addSpans(m_excerpt->unseen, tr("Not recorded from %1 to %2"));
    addSpans(m_excerpt->onlyLogged, tr("Logs only from %1 to %2"));
    setAccessibleDescription(lines.join(u'\n'));
    update();
}

const TimelineCharts::Mark *TimelineCharts::markAt(const QPointF &place) const
{
    if (m_marks.empty() || place.y() < eventMarksArea().top() || place.y() > eventMarksArea().bottom())
        return nullptr;
    const auto distance = [&place](const Mark &mark) { return std::abs(mark.x - place.x()); };
    const Mark &nearest = *std::ranges::min_element(m_marks, {}, distance);
    return distance(nearest) <= eventMarkWidth() * 0.7 ? &nearest : nullptr;
}

QString TimelineCharts::tipAt(const QPoint &place) const
{
    constexpr size_t maxLines = 8;
    QStringList lines;
    if (const Mark *const mark = markAt(place)) {
        for (size_t i = mark->first; i <= mark->last && i < mark->first + maxLines; ++i)
            lines += tr("%1: %2").arg(shortEventBeginText(m_excerpt->events[i]),
                                      EventText::of(m_excerpt->events[i]).title);
        if (mark->last >= mark->first + maxLines)
            lines += tr("%1 more").arg(mark->last + 1 - mark->first - maxLines);
    } else if (const auto row = size_t(place.y() / rowHeight());
               row < m_rows.size() && place.x() >= axis().left) {
        const TimelineChart &chart = *m_rows[row].chart;
        for (const TimelineChart::Line &line : chart.lines) {
            if (const auto *const point = chartPointAt(line, axis().timeAt(place.x()), 0);
                point && chart.lines.size() > 1)
                lines += tr("%1: %2").arg(line.member, EventText::chartValueText(chart.kind, point->value));
        }
    }
    return lines.join(u'\n');
}

bool TimelineCharts::event(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        rebuild();
    if (event->type() == QEvent::FocusOut && m_drag && !m_pressX) {
        m_drag.reset();
        updateDescription();
    }
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *const help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), plainToolTip(tipAt(help->pos())), this);
    return true;
}

void TimelineCharts::mousePressEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (m_excerpt->span.end == 0 || x < axis().left - eventMarkWidth())
        return;
    m_drag.reset();
    if (event->button() == Qt::LeftButton)
        m_pressX = x;
    else if (event->button() == Qt::RightButton) // select the time that the context menu will act on
        emit timeChosen(axis().timeAt(x));
}

void TimelineCharts::mouseMoveEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (m_pressX && (m_drag || std::abs(x - *m_pressX) >= QApplication::startDragDistance()))
        m_drag = TimeSpan{m_drag ? m_drag->begin : axis().timeAt(*m_pressX), axis().timeAt(x)};
    m_hoverTime = x < axis().left ? 0 : axis().timeAt(x);
    updateDescription();
}

void TimelineCharts::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || !std::exchange(m_pressX, {}))
        return;
    m_hoverTime = 0;
    if (const std::optional<TimeSpan> drag = std::exchange(m_drag, {})) {
        emit spanChosen({std::min(drag->begin, drag->end), std::max(drag->begin, drag->end)});
    } else if (const Mark *const mark = markAt(event->position())) {
        // Repeated clicks on a mark of several events cycle through these events.
        size_t next = mark->first;
        for (size_t i = mark->first; i < mark->last; ++i)
            next = m_excerpt->events[i].id == m_selected ? i + 1 : next;
        emit eventChosen(m_excerpt->events[next].id);
    } else {
        emit timeChosen(axis().timeAt(event->position().x()));
    }
}

void TimelineCharts::leaveEvent(QEvent *)
{
    m_hoverTime = 0;
    updateDescription();
}

void TimelineCharts::moveCursor(qint64 time, bool extends)
{
    time = std::clamp(time, m_excerpt->span.begin, m_excerpt->span.end);
    if (extends) {
        m_drag = TimeSpan{m_drag              ? m_drag->begin
                          : cursorTime() != 0 ? cursorTime()
                                              : m_excerpt->span.end,
                          time};
        updateDescription();
    } else {
        m_drag.reset();
        emit timeChosen(time);
    }
    announce(*this, accessibleDescription());
}

void TimelineCharts::stepToEvent(bool isForward)
{
    const std::vector<TimelineEvent> &events = m_excerpt->events;
    const qint64 time = cursorTime() != 0 ? cursorTime() : m_excerpt->span.end;
    const TimelineEvent *const selected = selectedEvent();
    const auto later =
        std::ranges::partition_point(events, [time](const TimelineEvent &one) { return one.time() <= time; });
    const qint64 next = selected ? selected - events.data() + (isForward ? 1 : -1)
                                 : later - events.begin() - (isForward ? 0 : 1);
    if (next < 0 || size_t(next) >= events.size())
        return;
    const TimelineEvent event = events[size_t(next)];
    m_drag.reset();
    emit eventChosen(event.id);
    announce(*this, tr("%1: %2").arg(shortEventBeginText(event), EventText::of(event).title));
}

void TimelineCharts::keyPressEvent(QKeyEvent *event)
{
    const TimeSpan span = m_excerpt->span;
    const qint64 step = std::max<qint64>((span.end - span.begin) / 100, 1'000);
    const qint64 time = cursorTime() != 0 ? cursorTime() : span.end;
    const bool extends = event->modifiers() & Qt::ShiftModifier;
    switch (span.end == 0 ? 0 : event->key()) {
    case Qt::Key_Left:
        return moveCursor(time - step, extends);
    case Qt::Key_Right:
        return moveCursor(time + step, extends);
    case Qt::Key_Home:
        return moveCursor(span.begin, extends);
    case Qt::Key_End:
        return moveCursor(span.end, extends);
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        return stepToEvent(event->key() == Qt::Key_PageDown);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const std::optional<TimeSpan> drag = std::exchange(m_drag, {}))
            emit spanChosen({std::min(drag->begin, drag->end), std::max(drag->begin, drag->end)});
        else
            emit enterPressed();
        return;
    case Qt::Key_Escape:
        m_pressX.reset();
        if (std::exchange(m_drag, {}))
            return updateDescription();
        [[fallthrough]];
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace etcdscope
