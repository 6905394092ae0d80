// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/clusterobserver.h"

#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/health.h"
#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

namespace etcdscope {

namespace {

/// Completes the newest Restored event: `words` gets the first revision that was seen after the restore.
void addRevisionToRestore(Timeline &timeline, qint64 revision, bool isOtherCluster)
{
    const auto &events = timeline.events();
    const auto found = std::find_if(events.rbegin(), events.rend(), [](const TimelineEvent &event) {
        return event.kind == TimelineEvent::Kind::Restored;
    });
    if (found == events.rend())
        return;
    TimelineEvent restored = *found;
    restored.words = QString::number(revision);
    if (isOtherCluster)
        restored.formerWords = QStringLiteral("cluster");
    timeline.update(restored);
}

} // namespace

ClusterObserver::ClusterObserver(Timeline &timeline)
    : m_timeline(timeline)
{
}

quint64 ClusterObserver::continueEarlierSession(KnownCluster known, TimelineContents contents)
{
    using enum TimelineEvent::Kind;
    m_known = std::move(known);
    for (const KnownMember &member : m_known.members)
        m_tracks[member.id].wasUnseen = true;
    const quint64 count = contents.events.size();
    const quint64 firstId = m_timeline.addEarlierContents(std::move(contents));
    // Alarms, lost leaders and stopped members stay ongoing until the next state shows whether they are over.
    // All other ongoing events have ended with the earlier session.
    m_timeline.changeEvents([&](TimelineEvent &event) {
        if (!event.isOngoing || event.id < firstId || event.id >= firstId + count)
            return;
        const auto member = std::ranges::find(m_known.members, event.member,
                                              [this](const KnownMember &one) { return nameOf(one.id); });
        if (event.kind == AlarmRaised)
            m_alarmEvents[event.words] = event.id;
        else if (event.kind == LeaderLost)
            m_leaderlessEvent = event.id;
        else if (event.kind == MemberStopped && member != m_known.members.end())
            m_tracks[member->id].stopEvent = event.id;
        else
            event.isOngoing = false;
    });
    m_wasLeaderless = m_leaderlessEvent != 0;
    return firstId;
}

void ClusterObserver::addState(const ClusterState &state, Moment now, Connection connection)
{
    advanceClock(now);
    m_isInDoubt = false;
    if (connection.revision > 0 && now.steady - m_restoreSeenAt > 10'000)
        m_restoreSeenAt = 0;

    qint64 answeredAt = 0;
    for (const MemberState &one : state.members)
        answeredAt = hasFreshAnswer(one) ? std::max(answeredAt, one.answeredAt) : answeredAt;
    if (answeredAt == 0) {
        requestConfirmingPoll(m_answersSince);
        if (std::ranges::none_of(state.members, &MemberState::isKnownToRun))
            detectLostConnection(state, connection.answers || (state.link.isRemote && state.link.isBusy));
        return;
    }
    m_silentSince = 0;
    const qint64 lastReached = m_known.reachedAt;
    markClusterReached(answeredAt);
    if (wasClusterRestoredOrReplaced(state)) {
        addRestoreEvent(m_known.revision, lastReached - ClusterMonitor::readingInterval);
        m_restoreSeenAt = now.steady;
        return;
    }
    const bool isFirstAfterRestore = m_restoredAt != 0 && m_known.revision == 0;
    if (!hasSeenRestoreBeforeFeed())
        m_known.revision = std::max(m_known.revision, connection.revision);
    for (const MemberState &one : state.members) {
        if (!hasFreshAnswer(one) || !one.answers())
            continue;
        m_known.id = m_known.id == 0 ? one.status->clusterId : m_known.id;
        m_known.revision = std::max(m_known.revision, one.status->position.value);
    }
    if (isFirstAfterRestore && m_known.revision > 0)
        addRevisionToRestore(m_timeline, m_known.revision,
                             m_formerClusterId != 0 && m_formerClusterId != m_known.id);

    detectMembershipChanges(state);
    for (const MemberState &one : state.members) {
        if (KnownMember *const known = findKnown(one.member.id))
            updateKnownMember(state, one, *known);
    }
    detectLeaderChange(state);
    detectAlarmChanges(state);
    detectFailedChecks(state);
    addChartPoints(state);
}

/// Adds, extends and ends CheckFailed events. Outages, alarms and the quota have their own kinds of event.
void ClusterObserver::detectFailedChecks(const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    auto ended = std::exchange(m_checkEvents, {});
    const auto record = [&](Health::Kind check, const QString &subject) {
        const std::pair key(Health::idOf(check), subject);
        if (auto known = ended.extract(key)) {
            extendOngoingEvent(known.mapped());
            m_checkEvents.insert(std::move(known));
            return;
        }
        TimelineEvent failed = makeEventSince(TimelineEvent::Kind::CheckFailed, m_now.wall);
        std::tie(failed.words, failed.member) = key;
        failed.isOngoing = true;
        m_checkEvents[key] = addEvent(failed);
    };
    const Health health = Health::of(state);
    for (const Health::Check &check : health.checks) {
        for (const Health::MemberResult &result : check.members) {
            if (!result.failure || !result.failure->is(FindingTraits::Recorded) ||
                (result.failure->kind == ReadsFail && state.isLeaderless()))
                continue;
            record(check.kind, result.memberId != 0 ? nameOf(result.memberId) : result.endpoint.authority());
        }
    }
    for (const ClusterFinding &finding : health.findings) {
        if (finding.kind == LinkDown)
            record(Health::Kind::Replication,
                   nameOf(finding.link.first) + QStringLiteral(" ↔ ") + nameOf(finding.link.second));
        if (finding.memberId == 0 && (finding.kind == Diverged || finding.kind == HashesDiffer)) {
            for (const quint64 id : Divergence::of(state).members)
                record(finding.kind == Diverged ? Health::Kind::Revisions : Health::Kind::Hashes, nameOf(id));
        }
    }
    for (auto &[key, id] : ended)
        endOngoingEvent(id, m_now.wall);
}

qint64 ClusterObserver::statusRequestTime(const MemberState &one) const
{
    const double roundTrip = one.now[Figure::RoundTrip];
    return wallTimeOf(one.answeredAt) -
           (one.answers() && roundTrip > 0 ? qint64(std::ceil(roundTrip * 1'000)) : 0);
}

bool ClusterObserver::hasFreshAnswer(const MemberState &one) const
{
    return one.isKnownToRun() && one.answeredAt > m_answersSince;
}

const Metrics *ClusterObserver::freshMetrics(const MemberState &one) const
{
    return !one.metrics.empty() && one.metrics.back().first > m_answersSince ? &one.metrics.back().second
                                                                             : nullptr;
}

KnownMember *ClusterObserver::findKnown(quint64 id)
{
    const auto found = std::ranges::find(m_known.members, id, &KnownMember::id);
    return found == m_known.members.end() ? nullptr : &*found;
}

QString ClusterObserver::nameOf(quint64 id)
{
    const KnownMember *const known = findKnown(id);
    return known && !known->name.isEmpty() ? known->name : id == 0 ? QString() : QString::number(id, 16);
}

TimelineEvent ClusterObserver::makeEventSince(TimelineEvent::Kind kind, qint64 earliest, quint64 memberId)
{
    return {.kind = kind, .earliest = earliest, .latest = m_now.wall, .member = nameOf(memberId)};
}

void ClusterObserver::expectOwnChange(const Request &request)
{
    constexpr size_t maxRequests = 32;
    if (m_requests.size() == maxRequests)
        m_requests.erase(m_requests.begin());
    m_requests.push_back(request);
}

void ClusterObserver::dropLastExpectedChange()
{
    if (!m_requests.empty())
        m_requests.pop_back();
}

void ClusterObserver::markIfOwnChange(TimelineEvent &event, quint64 memberId, const QStringList &peerUrls)
{
    const auto isCause = [&](const Request &request) {
        const bool isSameMember =
            request.memberId == memberId && std::ranges::is_permutation(request.peerUrls, peerUrls);
        const bool isSameAlarm = request.alarm.isEmpty() || request.alarm == event.words;
        const bool isRecent = request.sentAt <= event.latest && event.latest - request.sentAt < 60'000;
        return request.kind == event.kind && isSameMember && isSameAlarm && isRecent;
    };
    const auto cause = std::ranges::find_if(m_requests, isCause);
    if (cause == m_requests.end())
        return;
    event.source = TimelineEvent::Source::You;
    event.earliest = std::max(event.earliest, cause->sentAt);
    std::erase_if(m_requests, isCause);
}

quint64 ClusterObserver::addEvent(TimelineEvent event)
{
    if (event.earliest > event.latest ||
        event.earliest < 0) // possible if the clock was set back since an earlier session
        event.earliest = 0;
    if (event.isOngoing)
        event.end = m_now.wall;
    if (event.latest - event.earliest <= longestExactSpan && event.kind != TimelineEvent::Kind::Restored)
        event.firstRevision = event.lastRevision = m_known.revision;
    return m_timeline.add(std::move(event));
}

void ClusterObserver::extendOngoingEvent(quint64 id)
{
    const TimelineEvent *const found = m_timeline.find(id);
    if (!found || found->end >= m_now.wall)
        return;
    TimelineEvent event = *found;
    event.end = m_now.wall;
    event.lastRevision = event.firstRevision == 0 ? 0 : m_known.revision;
    m_timeline.update(event);
}

/// Ends an ongoing event, and sets `id` to 0. `end` is when the event was first seen to be over. `end` is
/// ignored if it is 0 or follows a gap in the recording, because the event may have ended long before.
void ClusterObserver::endOngoingEvent(quint64 &id, qint64 end)
{
    if (const TimelineEvent *const found = m_timeline.find(std::exchange(id, 0))) {
        TimelineEvent event = *found;
        event.isOngoing = false;
        if (end != 0 && end - event.end <= longestExactSpan) {
            event.end = std::max(end, event.latest);
            event.formerWords = QStringLiteral("over");
        }
        m_timeline.update(event);
    }
}

void ClusterObserver::requestConfirmingPoll(qint64 since)
{
    m_isInDoubt |= since != 0 && m_now.steady - since < longestDoubt;
}

void ClusterObserver::advanceClock(Moment now)
{
    const Moment before = std::exchange(m_now, now);
    if (before.steady == 0)
        return;
    const qint64 passed = now.steady - before.steady;
    const qint64 leap = now.wall - before.wall - passed;
    if (passed <= ClusterMonitor::longestReadingInterval && std::abs(leap) < 1'000)
        return;
    interruptRecording();
    endOngoingEvent(m_lostEvent);
    m_answersSince = now.steady;
    m_silentSince = 0;
    // Shift the stored times only if the clock was set back. A leap forward may just be sleep, during which
    // the steady clock stands still on some systems.
    if (leap > -1'000)
        return;
    const auto shift = [leap](std::initializer_list<qint64 *> times) {
        for (qint64 *time : times)
            *time += *time == 0 ? 0 : leap;
    };
    shift({&m_known.reachedAt, &m_known.listAt, &m_known.leaderAt, &m_known.alarmsAt});
    for (KnownMember &one : m_known.members)
        shift(
            {&one.presenceAt, &one.versionAt, &one.processAt, &one.processSince, &one.sizeAt, &one.quotaAt});
}

void ClusterObserver::interruptRecording()
{
    m_wasInterrupted = true;
    m_reachedSince = m_seenUntil = m_leaderlessSince = m_healthSince = 0;
    m_readingAt = {};
    for (auto &[id, track] : m_tracks) {
        track.wasUnseen = true;
        track.isStopTimed = false;
        track.silenceNoticedAt = track.backAt = 0;
        track.readingAt = {};
        if (track.comeback)
            track.returnEvent = addEvent(*std::exchange(track.comeback, std::nullopt));
    }
}

void ClusterObserver::markClusterReached(qint64 answeredAt)
{
    m_wasReached = true;
    endOngoingEvent(m_lostEvent, wallTimeOf(answeredAt));
    if (m_reachedSince == 0)
        m_reachedSince = m_now.steady;
    m_known.reachedAt = wallTimeOf(answeredAt);
    m_timeline.addObservedSpan({m_seenUntil == 0 ? m_now.wall : m_seenUntil, m_now.wall});
    m_seenUntil = m_now.wall;
}

/// Handles a state in which no member answers. That becomes a ConnectionLost event, unless the session's
/// endpoint, such as a proxy, still answers.
void ClusterObserver::detectLostConnection(const ClusterState &state, bool isEndpointAnswering)
{
    if (m_silentSince == 0) {
        m_silentSince = m_now.steady;
        m_unansweredAt = 0;
        for (const MemberState &one : state.members)
            m_unansweredAt = std::max(m_unansweredAt, one.unansweredAt);
    }
    if (!state.members.empty())
        requestConfirmingPoll(m_silentSince);
    constexpr qint64 endpointDelay = 4'000; // ms; the session needs up to 3 s to notice a dead endpoint
    if (isEndpointAnswering) {
        if (state.members.empty() || m_now.steady - m_silentSince > endpointDelay) {
            m_unansweredAt = 0;
            markClusterReached(m_now.steady - endpointDelay);
        }
        return;
    }
    if (m_lostEvent != 0)
        return extendOngoingEvent(m_lostEvent);
    // Wait before reporting a lost connection. After sleep, a computer needs a moment to find its network.
    if (!m_wasReached || m_now.steady - m_silentSince < 1'000 || m_now.steady - m_answersSince < 5'000)
        return;
    TimelineEvent lost = makeEventSince(TimelineEvent::Kind::ConnectionLost, m_known.reachedAt);
    if (m_unansweredAt > m_answersSince)
        lost.latest =
            std::clamp(wallTimeOf(m_unansweredAt), std::min(lost.earliest, lost.latest), lost.latest);
    lost.isOngoing = true;
    interruptRecording();
    m_lostEvent = addEvent(lost);
}

/// Whether the cluster was restored or replaced. A member's term and raft index never decrease, except that a
/// restore starts the raft log anew.
bool ClusterObserver::wasClusterRestoredOrReplaced(const ClusterState &state)
{
    bool hasOtherId = false;
    bool hasSameId = false;
    for (const MemberState &one : state.members) {
        if (!hasFreshAnswer(one) || !one.answers())
            continue;
        const MemberStatus &status = *one.status;
        if (m_known.id != 0 && status.clusterId != 0)
            (status.clusterId == m_known.id ? hasSameId : hasOtherId) = true;
        // Compare only a status that was requested after the previous one arrived. Any other may be older.
        const KnownMember *const known = findKnown(one.member.id);
        if (!known || status.leaderId == 0 ||
            statusRequestTime(one) <= wallTimeOf(m_tracks[known->id].answeredAt))
            continue;
        const bool hasLowerTerm = status.term != 0 && status.term < known->term;
        const bool hasLowerIndex = status.raftIndex != 0 && status.raftIndex < known->raftIndex;
        if (hasLowerTerm || hasLowerIndex)
            return true;
    }
    if (hasSameId || hasOtherId)
        return !hasSameId;
    return state.isListed && m_known.listAt != 0 && !m_known.members.empty() &&
           std::ranges::none_of(m_known.members, [&](const KnownMember &one) { return state.find(one.id); });
}

void ClusterObserver::recordRestore(qint64 revision, qint64 seenAt, Moment now)
{
    advanceClock(now);
    if (std::exchange(m_restoreSeenAt, 0) == 0)
        addRestoreEvent(revision, seenAt);
    else
        // addState() has added the Restored event. Clear the old revisions of watch events added since then.
        m_timeline.forgetRevisions();
}

/// Adds a Restored event, and forgets most of the known state, so that the next state is treated like the
/// first. The members' process data stays, so that the restarts that come with a restore are detected.
void ClusterObserver::addRestoreEvent(qint64 revision, qint64 seenAt)
{
    TimelineEvent restored = makeEventSince(TimelineEvent::Kind::Restored, seenAt);
    restored.count = revision;
    m_timeline.forgetRevisions();
    addEvent(restored);
    m_formerClusterId = m_known.id;
    endOngoingEvent(m_leaderlessEvent);
    m_known = {
        .reachedAt = m_known.reachedAt, .members = std::move(m_known.members), .alarmsAt = m_known.alarmsAt};
    for (KnownMember &one : m_known.members) {
        one.term = 0;
        one.raftIndex = one.size = one.quotaAt = 0;
    }
    m_removed.clear();
    m_leaderEvent = 0;
    m_wasLeaderless = false;
    m_leaderlessSince = m_alarmsIndex = 0;
    m_readingAt = {};
    m_answersSince = m_restoredAt = m_now.steady;
    m_isInDoubt = true;
}

void ClusterObserver::addChartPoints(const ClusterState &state)
{
    using Kind = TimelineChart::Kind;
    if (!state.isListed && !state.listError) // wait for the member list, which names the chart lines
        return;
    // Begin each span exactly where the previous one ended, even if the wall and steady clocks drift apart.
    const auto advance = [this](Moment &before, qint64 time) {
        const Moment former = std::exchange(before, {wallTimeOf(time), time});
        const bool follows =
            former.steady != 0 && time - former.steady <= ClusterMonitor::longestReadingInterval;
        return TimeSpan{follows ? former.wall : before.wall, before.wall};
    };
    qint64 readingAt = 0;
    double quota = 0;
    for (const MemberState &one : state.members) {
        if (one.now[Figure::Quota] > 0 && (quota == 0 || one.now[Figure::Quota] < quota))
            quota = one.now[Figure::Quota];
        if (one.history.empty() || !findKnown(one.member.id))
            continue;
        const Reading &reading = one.history.back();
        Moment &before = m_tracks[one.member.id].readingAt;
        if (reading.time <= std::max(before.steady, m_reachedSince - 1))
            continue;
        readingAt = reading.time;
        const TimeSpan span = advance(before, reading.time);
        // If a /metrics response covers several polls, its chart points start at the previous response.
        TimeSpan ofMetrics = span;
        if (!qIsNaN(reading[Figure::Streams])) {
            const qint64 last = std::exchange(m_tracks[one.member.id].metricsReadingAt, span.end);
            if (last >= wallTimeOf(m_reachedSince) && last < span.begin && one.history.size() > 1 &&
                !qIsNaN(one.history[one.history.size() - 2][Figure::Streams]))
                ofMetrics.begin = last;
        }
        for (const auto &[kind, figure] : {std::pair{Kind::DatabaseSize, Figure::DatabaseSize},
                                           {Kind::Memory, Figure::Memory},
                                           {Kind::LogSync, Figure::LogSync},
                                           {Kind::Commit, Figure::Commit},
                                           {Kind::Calls, Figure::Calls},
                                           {Kind::RoundTrip, Figure::RoundTrip}})
            m_timeline.addChartPoint(kind, nameOf(one.member.id), figure >= Figure::Calls ? ofMetrics : span,
                                     reading[figure]);
    }
    if (quota > 0)
        m_timeline.setQuota(quota);
    if (readingAt <= m_readingAt.steady || m_known.revision == 0)
        return;
    const TimeSpan span = advance(m_readingAt, readingAt);
    const qint64 writes = m_known.revision - std::exchange(m_readingRevision, m_known.revision);
    if (span.end > span.begin)
        m_timeline.addChartPoint(Kind::Writes, {}, span,
                                 double(writes) * 1'000 / double(span.end - span.begin));
}

} // namespace etcdscope
