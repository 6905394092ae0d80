// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timeline.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

using FigurePoints = std::vector<TimelineChart::Point>;

/// Appends a point that begins no earlier than the last one. Points that overlap, or begin in the same
/// interval of `width` milliseconds, become one.
void appendToInterval(FigurePoints &points, const TimelineChart::Point &point, qint64 width)
{
    if (points.empty() || (points.back().span.begin / width != point.span.begin / width &&
                           points.back().span.end <= point.span.begin)) {
        points.push_back(point);
        return;
    }
    points.back().span.end = std::max(points.back().span.end, point.span.end);
    points.back().value = std::max(points.back().value, point.value);
}

/// Merges old chart points. The last 2 hours keep steps of 5 seconds, the last day steps of 2 minutes, and
/// about two weeks steps of 15 minutes.
void coarsenFigures(FigurePoints &points, qint64 now)
{
    constexpr qint64 hour = 3'600'000;
    constexpr size_t keptPoints = Timeline::maxPoints - 512; // 512 spare points delay the next merge
    FigurePoints coarse;
    coarse.reserve(Timeline::maxPoints + 1);
    for (const TimelineChart::Point &point : points) {
        const qint64 age = now - point.span.begin;
        appendToInterval(coarse, point, age < 2 * hour ? 5'000 : age < 24 * hour ? 120'000 : hour / 4);
    }
    if (coarse.size() > keptPoints)
        coarse.erase(coarse.begin(), coarse.end() - keptPoints);
    points = std::move(coarse);
}

/// Searches from the end, because the events that still change are mostly the newest.
template<class Events> auto findEvent(Events &events, quint64 id)
{
    const auto found =
        std::find_if(events.rbegin(), events.rend(), [id](const TimelineEvent &one) { return one.id == id; });
    return found == events.rend() ? events.end() : std::prev(found.base());
}

/// Finds or creates a chart line. With `maxSeries` lines, a new one replaces a line that got no point for
/// a minute. Returns null if none can be replaced.
FigurePoints *pointsOf(std::vector<TimelineContents::Series> &series, TimelineChart::Kind kind,
                       const QString &member, qint64 now)
{
    const auto placeOf = [&] {
        return std::ranges::partition_point(series, [&](const TimelineContents::Series &one) {
            return std::tie(one.kind, one.line.member) < std::tie(kind, member);
        });
    };
    if (const auto found = placeOf();
        found != series.end() && found->kind == kind && found->line.member == member)
        return &found->line.points;
    if (series.size() >= Timeline::maxSeries) {
        const auto endOf = [](const TimelineContents::Series &one) {
            return one.line.points.empty() ? 0 : one.line.points.back().span.end;
        };
        const auto stalest = std::ranges::min_element(series, {}, endOf);
        if (now - endOf(*stalest) < 60'000)
            return nullptr;
        series.erase(stalest);
    }
    return &series.insert(placeOf(), {.kind = kind, .line = {.member = member}})->line.points;
}

} // namespace

void Timeline::insert(TimelineEvent event)
{
    auto &events = m_contents.events;
    const auto place = std::ranges::upper_bound(events, event.latest, {}, &TimelineEvent::latest);
    events.insert(place, std::move(event));
    if (events.size() > maxEvents) {
        // Drop the oldest finished event. If most events are from the watch, drop one of those, so that a
        // client that writes in bursts all day cannot push out elections and alarms.
        constexpr auto watch = TimelineEvent::Source::Watch;
        const bool isFlooded =
            size_t(std::ranges::count(events, watch, &TimelineEvent::source)) > maxEvents / 2;
        const auto oldest = std::ranges::find_if(events, [isFlooded](const TimelineEvent &one) {
            return !one.isOngoing && (!isFlooded || one.source == watch);
        });
        events.erase(oldest == events.end() ? events.begin() : oldest);
        ++m_contents.droppedEvents;
    }
}

quint64 Timeline::add(TimelineEvent event)
{
    const quint64 id = event.id = m_nextId++;
    insert(std::move(event));
    emit eventsChanged();
    return id;
}

void Timeline::update(const TimelineEvent &event)
{
    const auto found = findEvent(m_contents.events, event.id);
    if (found == m_contents.events.end())
        return;
    if (found->latest == event.latest) {
        *found = event;
    } else {
        TimelineEvent moved = event;
        m_contents.events.erase(found);
        insert(std::move(moved));
    }
    emit eventsChanged();
}

void Timeline::remove(quint64 id)
{
    if (const auto found = findEvent(m_contents.events, id); found != m_contents.events.end()) {
        m_contents.events.erase(found);
        emit eventsChanged();
    }
}

void Timeline::addChartPoint(TimelineChart::Kind kind, const QString &member, TimeSpan span, double value)
{
    if (!qIsFinite(value) || span.end < span.begin)
        return;
    FigurePoints *const found = pointsOf(m_contents.series, kind, member, span.end);
    if (!found)
        return;
    FigurePoints &points = *found;
    // The new point usually goes last, but not after the computer's clock was set back.
    const auto place = std::ranges::upper_bound(
        points, span.begin, {}, [](const TimelineChart::Point &one) { return one.span.begin; });
    points.insert(place, {span, value});
    if (points.size() >= maxPoints)
        coarsenFigures(points, span.end);
}

void Timeline::addObservedSpan(TimeSpan span)
{
    if (span.end < span.begin)
        return;
    auto &seen = m_contents.seen;
    const auto first = std::ranges::lower_bound(seen, span.begin, {}, &TimeSpan::end);
    const auto last = std::ranges::upper_bound(seen, span.end, {}, &TimeSpan::begin);
    if (first < last)
        span = {std::min(span.begin, first->begin), std::max(span.end, std::prev(last)->end)};
    seen.insert(seen.erase(first, last), span);
    if (seen.size() > maxSeenSpans)
        seen.erase(seen.begin());
}

void Timeline::changeEvents(const std::function<void(TimelineEvent &)> &change)
{
    std::ranges::for_each(m_contents.events, change);
    emit eventsChanged();
}

void Timeline::forgetRevisions()
{
    changeEvents([](TimelineEvent &event) { event.firstRevision = event.lastRevision = 0; });
}

quint64 Timeline::addEarlierContents(TimelineContents earlier)
{
    const quint64 firstId = m_nextId;
    for (TimelineEvent &event : earlier.events)
        event.id = m_nextId++;
    if (!std::ranges::is_sorted(earlier.events, {}, &TimelineEvent::latest))
        std::ranges::stable_sort(earlier.events, {}, &TimelineEvent::latest);
    TimelineContents own = std::exchange(m_contents, std::move(earlier));

    m_contents.droppedEvents += own.droppedEvents;
    for (TimelineEvent &event : own.events)
        insert(std::move(event));
    for (const TimeSpan &span : own.seen)
        addObservedSpan(span);
    for (const TimelineContents::Series &series : own.series) {
        for (const TimelineChart::Point &point : series.line.points)
            addChartPoint(series.kind, series.line.member, point.span, point.value);
    }
    if (own.quota > 0)
        m_contents.quota = own.quota;
    emit eventsChanged();
    return firstId;
}

const TimelineEvent *Timeline::find(quint64 id) const
{
    const auto found = id == 0 ? m_contents.events.end() : findEvent(m_contents.events, id);
    return found == m_contents.events.end() ? nullptr : &*found;
}

std::vector<TimelineChart> Timeline::charts(TimeSpan span, int points) const
{
    const qint64 width = std::max<qint64>(span.end - span.begin, 0) / std::max(points, 1) + 1;
    std::vector<TimelineChart> charts;
    for (const TimelineContents::Series &series : m_contents.series) {
        TimelineChart::Line line{.member = series.line.member};
        for (const TimelineChart::Point &point : series.line.points) {
            if (point.span.begin > span.end)
                break;
            if (point.span.end >= span.begin)
                appendToInterval(line.points, point, width);
        }
        if (line.points.empty())
            continue;
        if (charts.empty() || charts.back().kind != series.kind)
            charts.push_back(
                {.kind = series.kind,
                 .limit = series.kind == TimelineChart::Kind::DatabaseSize ? m_contents.quota : 0});
        charts.back().lines.push_back(std::move(line));
    }
    return charts;
}

} // namespace etcdscope
