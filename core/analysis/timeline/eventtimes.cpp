// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/eventtimes.h"

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/keys/feed/revisionclock.h"

#include <QString>

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace etcdscope {

namespace {

/// An event is compared with at most this many neighbours, because a log can have thousands within seconds.
constexpr size_t maxEventNeighbours = 32;

bool usuallyPrecedes(const TimelineEvent &first, const TimelineEvent &second)
{
    using enum TimelineEvent::Kind;
    if (first.isForeign != second.isForeign)
        return false;
    const bool isSameMember = first.member == second.member;
    switch (first.kind) {
    case Stopping:
        return second.kind == MemberStopped && isSameMember;
    case MemberStopped:
        return second.kind == LeaderLost || (second.kind == Election && !isSameMember) ||
               (second.kind == LeaderChanged && second.words == first.member);
    case LeaderLost:
        return second.kind == LeaderChanged && first.latest <= second.latest;
    case MemberRestarted:
        return second.kind == VersionChanged && isSameMember;
    case Burst:
        return second.kind == QuotaPassed || second.kind == AlarmRaised;
    case QuotaPassed:
        return second.kind == AlarmRaised;
    case Compacted:
        return second.kind == Defragmented || second.kind == AlarmCleared;
    case Defragmented:
        return second.kind == AlarmCleared;
    default:
        return false;
    }
}

/// If `first` usually precedes `second` but is not placed before it, this moves their `likely` times into
/// that order. Each time stays between its `earliest` and `latest`. Returns whether it moved them.
bool putInUsualOrder(TimelineEvent &first, TimelineEvent &second)
{
    const bool canReorder =
        first.earliest < second.latest && first.hasPreciseStartTime() && second.hasPreciseStartTime();
    if (first.likely < second.likely || !canReorder || !usuallyPrecedes(first, second))
        return false;
    first.likely = std::max(first.earliest, second.likely - 1);
    second.likely = std::max(second.likely, first.likely + 1);
    return true;
}

void sortByLikelyTimes(std::vector<TimelineEvent> &events)
{
    for (TimelineEvent &event : events)
        event.likely = event.hasPreciseStartTime() ? (event.earliest + event.latest) / 2 : event.latest;
    constexpr int longestChain = 3;
    bool hasMoved = true;
    for (int round = 0; hasMoved; ++round) {
        if (!std::ranges::is_sorted(events, {}, &TimelineEvent::likely))
            std::ranges::stable_sort(events, {}, &TimelineEvent::likely);
        hasMoved = false;
        for (size_t i = 0; i < events.size() && round < longestChain; ++i) {
            for (size_t k = i + 1; k < std::min(events.size(), i + maxEventNeighbours) &&
                                   events[k].likely - events[i].likely <= 2 * TimelineEvent::closeSpan;
                 ++k)
                hasMoved |= putInUsualOrder(events[k], events[i]);
        }
    }
}

bool marksEndOfEvent(const TimelineEvent &event, const TimelineEvent &lasting)
{
    using enum TimelineEvent::Kind;
    if (lasting.kind == LeaderLost)
        return event.kind == LeaderChanged;
    if (lasting.kind == MemberStopped)
        return event.kind == MemberRestarted && event.member == lasting.member;
    return lasting.kind == AlarmRaised && event.kind == AlarmCleared && event.words == lasting.words;
}

void setEndsFromLogs(std::vector<TimelineEvent> &events)
{
    for (TimelineEvent &lasting : events) {
        if (lasting.isOngoing || lasting.endTimeCertainty() != TimelineEvent::Ending::AtTheLatest)
            continue;
        auto one = std::ranges::upper_bound(events, lasting.end, {}, &TimelineEvent::likely);
        for (size_t i = 0; i < maxEventNeighbours && one != events.begin(); ++i) {
            --one;
            if (one->likely <= std::max(lasting.latest, lasting.end - TimelineEvent::closeSpan))
                break;
            if (one->isForeign || !marksEndOfEvent(*one, lasting))
                continue;
            if (!one->file.isEmpty() && one->earliest == one->latest) {
                lasting.end = one->latest;
                lasting.formerWords = QStringLiteral("logged");
            }
            break;
        }
    }
}

void setRevisionsFromClock(std::vector<TimelineEvent> &events, const RevisionClock &clock, qint64 restoredAt)
{
    const std::vector<RevisionClock::Mark> &marks = clock.marks();
    const auto lowestAt = [&](qint64 time, bool isWatched) -> qint64 {
        const auto later = std::ranges::upper_bound(marks, time, {}, &RevisionClock::Mark::seenBy);
        // A log may go on after the RevisionClock's last sample. Its events after that get no revision.
        if (later == marks.begin() || time <= restoredAt || (!isWatched && !clock.revisionAt(time)))
            return 0;
        // The RevisionClock may not be cleared yet after a restore. If all its samples are older, return 0.
        const RevisionClock::Mark &mark = *std::prev(later);
        return std::max(marks.back().seenBy, marks.back().notBeyondAt) < restoredAt ? 0 : mark.revision;
    };
    for (TimelineEvent &event : events) {
        if (event.isForeign || event.source == TimelineEvent::Source::Watch ||
            event.kind == TimelineEvent::Kind::OwnWrites ||
            event.kind == TimelineEvent::Kind::NamespaceDeleted)
            continue;
        const bool isWatched = event.source != TimelineEvent::Source::Log;
        event.firstRevision = event.hasPreciseStartTime() ? lowestAt(event.likely, isWatched) : 0;
        event.lastRevision = event.firstRevision == 0 || event.end <= event.latest
                                 ? event.firstRevision
                                 : std::max(event.firstRevision, lowestAt(event.end, isWatched));
    }
}

} // namespace

void assignEventTimes(std::vector<TimelineEvent> &events, const TimelineSources &sources)
{
    sortByLikelyTimes(events);
    setEndsFromLogs(events);
    if (!sources.clock)
        return;
    qint64 restoredAt = 0;
    if (sources.timeline) {
        for (const TimelineEvent &event : sources.timeline->events())
            restoredAt = event.kind == TimelineEvent::Kind::Restored ? event.latest : restoredAt;
    }
    setRevisionsFromClock(events, *sources.clock, restoredAt);
}

} // namespace etcdscope
