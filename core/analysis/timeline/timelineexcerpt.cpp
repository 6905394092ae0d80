// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timelineexcerpt.h"

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/eventtimes.h"
#include "core/analysis/timeline/knowncluster.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr quint64 firstLogEventId = quint64(1) << 48; // far above any id that a Timeline assigns

TimelineEvent::Kind timelineKindOf(LogEvent::Kind kind)
{
    using enum TimelineEvent::Kind;
    switch (kind) {
    case LogEvent::Kind::Started:
        return Started;
    case LogEvent::Kind::Stopping:
        return Stopping;
    case LogEvent::Kind::Election:
        return Election;
    case LogEvent::Kind::LeaderElected:
        return LeaderChanged;
    case LogEvent::Kind::LeaderLost:
        return LeaderLost;
    case LogEvent::Kind::SlowSyncs:
        return SlowSyncs;
    case LogEvent::Kind::SlowRequests:
        return SlowRequests;
    case LogEvent::Kind::AlarmRaised:
        return AlarmRaised;
    case LogEvent::Kind::AlarmCleared:
        return AlarmCleared;
    case LogEvent::Kind::Compacted:
        return Compacted;
    case LogEvent::Kind::Defragmented:
        return Defragmented;
    case LogEvent::Kind::Problem:
        return LoggedProblem;
    case LogEvent::Kind::Panic:
        break;
    }
    return Panic;
}

/// Returns the member's name if `logged` is the hexadecimal id of a known member, else `logged` itself.
QString nameOfLogged(const QString &logged, const KnownCluster *cluster)
{
    bool isId = false;
    const quint64 id = logged.toULongLong(&isId, 16);
    if (!cluster || !isId)
        return logged;
    const auto known = std::ranges::find(cluster->members, id, &KnownMember::id);
    return known == cluster->members.end() || known->name.isEmpty() ? logged : known->name;
}

bool isForeignLog(const LogFileFacts &file, const KnownCluster *cluster)
{
    return cluster && cluster->listAt != 0 && !file.memberIds.empty() &&
           std::ranges::find_first_of(cluster->members, file.memberIds, {}, &KnownMember::id) ==
               cluster->members.end();
}

/// For each log event, whether its log seems to be another cluster's, because no member id in it is known.
std::vector<bool> foreignEventsOf(const TimelineSources &sources)
{
    if (!sources.logs)
        return {};
    std::vector<bool> files;
    files.reserve(sources.logs->files.size());
    for (const LogFileFacts &file : sources.logs->files)
        files.push_back(isForeignLog(file, sources.cluster));
    std::vector<bool> events;
    events.reserve(sources.logs->events.size());
    for (const LogEvent &event : sources.logs->events)
        events.push_back(event.fileIndex < files.size() && files[event.fileIndex]);
    return events;
}

TimelineEvent timelineEventOf(const LogEvent &logged, size_t place, const TimelineSources &sources)
{
    return {.kind = timelineKindOf(logged.kind),
            .source = TimelineEvent::Source::Log,
            .id = firstLogEventId + place,
            .earliest = logged.begin,
            .latest = logged.begin,
            .end = logged.end,
            .member = nameOfLogged(logged.member, sources.cluster),
            .term = logged.term,
            .count = logged.kind == LogEvent::Kind::Compacted ? logged.revision : logged.count,
            .bytes = logged.bytes,
            .seconds = logged.slowestSeconds,
            .words = logged.words,
            .formerWords =
                nameOfLogged(logged.cause.isEmpty() ? logged.learnedBy : logged.cause, sources.cluster),
            .file = logged.file};
}

/// The earliest known time of the event. An alarm that was active at the first poll has no `earliest`.
qint64 knownBeginOf(const TimelineEvent &event)
{
    return event.earliest != 0 ? event.earliest : event.latest;
}

/// Whether a recorded event and a log event describe the same thing. Their times are not compared.
bool describeSameEvent(const TimelineEvent &seen, const LogEvent &logged, const KnownCluster *cluster)
{
    using enum LogEvent::Kind;
    const auto isSameMember = [&] {
        return logged.member == seen.member || nameOfLogged(logged.member, cluster) == seen.member;
    };
    if (seen.kind == TimelineEvent::Kind::MemberRestarted)
        return logged.kind == Started && isSameMember();
    if (seen.kind != timelineKindOf(logged.kind))
        return false;
    switch (logged.kind) {
    case LeaderElected: // a term has only one leader, and a log may lack that leader's name
        return seen.term > 0 ? logged.term == seen.term : isSameMember();
    case AlarmRaised:
    case AlarmCleared:
        return logged.words == seen.words;
    case Compacted:
        return logged.revision == seen.count;
    default:
        return isSameMember();
    }
}

/// Returns the index of the nearest log event that matches `seen` and is not `taken`. The times must be close
/// too, because terms and revisions repeat after a restore.
std::optional<size_t> findMatchingLogEvent(const TimelineEvent &seen, const std::vector<LogEvent> &logged,
                                           const std::vector<bool> &taken, const KnownCluster *cluster)
{
    constexpr qint64 maxClockOffset = 30'000;
    if (seen.source == TimelineEvent::Source::Watch || seen.words == u"repeated")
        return std::nullopt;
    const qint64 earliest = knownBeginOf(seen);
    std::optional<size_t> best;
    qint64 bestDistance = maxClockOffset + 1;
    for (auto one = std::ranges::lower_bound(logged, earliest - maxClockOffset, {}, &LogEvent::begin);
         one != logged.end() && one->begin < seen.latest + bestDistance; ++one) {
        const auto place = size_t(one - logged.begin());
        const qint64 distance = std::max({earliest - one->begin, one->begin - seen.latest, qint64(0)});
        if (distance < bestDistance && !taken[place] && describeSameEvent(seen, *one, cluster)) {
            best = place;
            bestDistance = distance;
        }
    }
    return best;
}

/// Whether `step` is the candidacy or the leader loss that led to `elected`. The caller compares their times.
bool isStepToLeader(const LogEvent &step, const LogEvent &elected)
{
    if (step.kind == LogEvent::Kind::Election)
        return step.term == elected.term && step.count <= 1;
    if (step.kind != LogEvent::Kind::LeaderLost || step.term > elected.term)
        return false;
    // A loss of the new leader right after its election is a separate event.
    return step.member != elected.member || step.term < elected.term || step.begin < elected.begin;
}

/// Marks the candidacies and leader losses just before each election as `taken`, so that they are not listed
/// separately. Returns the lost leaders, by the index of the LeaderElected event.
std::map<size_t, QString> absorbElectionSteps(const std::vector<LogEvent> &logged,
                                              const std::vector<bool> &foreign, std::vector<bool> &taken)
{
    constexpr qint64 maxBefore = 5'000;
    constexpr qint64 maxAfter = 1'000; // ms; a step may be logged after the election, as clocks differ
    constexpr size_t maxSteps = 64;    // how many events before and after an election are searched
    std::map<size_t, QString> formerLeaders;
    for (size_t place = 0; place < logged.size(); ++place) {
        const LogEvent &elected = logged[place];
        if (elected.kind != LogEvent::Kind::LeaderElected || elected.begin == 0)
            continue;
        for (size_t i = place - std::min(place, maxSteps); i < std::min(place + maxSteps, logged.size());
             ++i) {
            const LogEvent &step = logged[i];
            const bool isNear =
                step.begin >= elected.begin - maxBefore && step.begin <= elected.begin + maxAfter;
            if (taken[i] || foreign[i] != foreign[place] || !isNear || !isStepToLeader(step, elected))
                continue;
            taken[i] = true;
            if (step.kind == LogEvent::Kind::LeaderLost)
                formerLeaders[place] = step.member;
        }
    }
    return formerLeaders;
}

bool touchesSpan(qint64 begin, qint64 end, TimeSpan span)
{
    return begin <= span.end && end >= span.begin;
}

void addExcerptEvents(TimelineExcerpt &excerpt, const TimelineSources &sources)
{
    static const std::vector<LogEvent> none;
    const std::vector<LogEvent> &logged = sources.logs ? sources.logs->events : none;
    const std::vector<bool> foreign = foreignEventsOf(sources);
    std::vector<bool> taken = foreign; // another cluster's events count as taken, so they match nothing
    if (sources.timeline) {
        for (const TimelineEvent &seen : sources.timeline->events()) {
            const std::optional<size_t> twin = findMatchingLogEvent(seen, logged, taken, sources.cluster);
            if (twin)
                taken[*twin] = true;
            const qint64 end = seen.isOngoing ? std::max(seen.end, excerpt.span.begin) : seen.end;
            if (!touchesSpan(knownBeginOf(seen), std::max(seen.latest, end), excerpt.span))
                continue;
            TimelineEvent &event = excerpt.events.emplace_back(seen);
            if (!twin)
                continue;
            event.file = logged[*twin].file;
            if (const qint64 time = logged[*twin].begin; time >= knownBeginOf(seen) && time <= seen.latest)
                event.earliest = event.latest = time;
        }
    }
    for (size_t place = 0; place < logged.size(); ++place)
        taken[place] = taken[place] && !foreign[place];
    const std::map<size_t, QString> formerLeaders = absorbElectionSteps(logged, foreign, taken);
    for (size_t place = 0; place < logged.size(); ++place) {
        const LogEvent &one = logged[place];
        if (taken[place] ||
            (one.begin != 0 && !touchesSpan(one.begin, std::max(one.begin, one.end), excerpt.span)))
            continue;
        excerpt.events.push_back(timelineEventOf(one, place, sources));
        excerpt.events.back().isForeign = foreign[place];
        if (const auto former = formerLeaders.find(place); former != formerLeaders.end())
            excerpt.events.back().words = nameOfLogged(former->second, sources.cluster);
    }
    assignEventTimes(excerpt.events, sources);
}

/// The sorted periods that the tab has observed or a log covers. `lag` extends the last observed period.
std::vector<TimeSpan> coveredSpans(const TimelineSources &sources, qint64 lag)
{
    std::vector<TimeSpan> covered =
        sources.timeline ? sources.timeline->observedSpans() : std::vector<TimeSpan>();
    if (!covered.empty())
        covered.back().end += lag;
    if (sources.logs) {
        for (const LogFileFacts &file : sources.logs->files) {
            if (file.begin != 0 && !isForeignLog(file, sources.cluster))
                covered.push_back({file.begin, file.end});
        }
    }
    std::ranges::sort(covered, {}, &TimeSpan::begin);
    return covered;
}

std::vector<TimeSpan> unseenIn(TimeSpan span, const std::vector<TimeSpan> &covered)
{
    std::vector<TimeSpan> unseen;
    qint64 from = span.begin;
    for (const TimeSpan &one : covered) {
        if (const qint64 to = std::min(one.begin, span.end); to > from)
            unseen.push_back({from, to});
        from = std::max(from, one.end);
    }
    if (from < span.end)
        unseen.push_back({from, span.end});
    return unseen;
}

TimelineChart slowestRequestChart(const TimelineSources &sources, TimeSpan span, int points)
{
    const qint64 step = (span.end - span.begin) / std::max(points, 1) + 1;
    TimelineChart chart{.kind = TimelineChart::Kind::SlowestRequest};
    for (const SlowRequestSeries &series : sources.logs->slowest) {
        TimelineChart::Line line{.member = nameOfLogged(series.member, sources.cluster)};
        for (const SlowRequestPoint &point : series.points) {
            if (!touchesSpan(point.begin, point.end, span))
                continue;
            if (line.points.empty() || line.points.back().span.begin / step != point.begin / step)
                line.points.push_back({{point.begin, point.end}});
            TimelineChart::Point &bar = line.points.back();
            bar.span.end = std::max(bar.span.end, point.end);
            bar.value = std::max(bar.value, point.slowestSeconds);
        }
        if (!line.points.empty())
            chart.lines.push_back(std::move(line));
    }
    return chart;
}

} // namespace

TimeSpan wholeSpanOf(const TimelineSources &sources)
{
    TimeSpan whole;
    const auto include = [&whole](qint64 begin, qint64 end) {
        if (begin != 0)
            whole = {whole.begin == 0 ? begin : std::min(whole.begin, begin),
                     std::max({whole.end, begin, end})};
    };
    for (const TimeSpan &one : coveredSpans({.timeline = sources.timeline, .logs = sources.logs}, 0))
        include(one.begin, one.end);
    if (sources.timeline) {
        for (const TimelineEvent &event : sources.timeline->events())
            include(knownBeginOf(event), std::max(event.latest, event.end));
    }
    if (sources.logs) {
        for (const LogEvent &event : sources.logs->events)
            include(event.begin, event.end);
    }
    return whole;
}

TimelineExcerpt excerptOf(const TimelineSources &sources, TimeSpan span, int points)
{
    constexpr qint64 seenLag =
        7'000; // ms; observedSpans() trails the present by a few seconds, which is no gap
    TimelineExcerpt excerpt{.span = span, .unseen = unseenIn(span, coveredSpans(sources, seenLag))};
    addExcerptEvents(excerpt, sources);
    if (sources.timeline) {
        std::vector<TimeSpan> others = coveredSpans({.timeline = sources.timeline}, seenLag);
        excerpt.recordedSince = others.empty() ? 0 : others.front().begin;
        others.insert(others.end(), excerpt.unseen.begin(), excerpt.unseen.end());
        std::ranges::sort(others, {}, &TimeSpan::begin);
        excerpt.onlyLogged = unseenIn(span, others);
        excerpt.droppedEvents = sources.timeline->droppedEvents();
        excerpt.charts = sources.timeline->charts(span, points);
    }
    if (sources.logs) {
        for (const LogFileFacts &file : sources.logs->files) {
            if (isForeignLog(file, sources.cluster))
                excerpt.foreignLogs += file.path;
        }
        excerpt.droppedEvents += sources.logs->droppedEvents;
        if (TimelineChart chart = slowestRequestChart(sources, span, points); !chart.lines.empty())
            excerpt.charts.push_back(std::move(chart));
    }
    std::ranges::stable_sort(excerpt.charts, {}, &TimelineChart::kind);
    return excerpt;
}

} // namespace etcdscope
