// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/clusterobserver.h"

#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/health.h"
#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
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
    , m_events(timeline, m_clock, m_known)
    , m_members(timeline, m_clock, m_events)
    , m_leader(timeline, m_clock, m_events)
    , m_alarms(timeline, m_clock, m_events)
    , m_charts(timeline, m_clock)
{
}

quint64 ClusterObserver::continueEarlierSession(KnownCluster known, TimelineContents contents)
{
    using enum TimelineEvent::Kind;
    m_known = std::move(known);
    for (const KnownMember &member : m_known.members)
        m_members.markUnseen(member.id);
    const quint64 count = contents.events.size();
    const quint64 firstId = m_timeline.addEarlierContents(std::move(contents));
    // Alarms, lost leaders and stopped members stay ongoing until the next state shows whether they are over.
    // All other ongoing events have ended with the earlier session.
    m_timeline.changeEvents([&](TimelineEvent &event) {
        if (!event.isOngoing || event.id < firstId || event.id >= firstId + count)
            return;
        const auto member = std::ranges::find(
            m_known.members, event.member, [this](const KnownMember &one) { return m_known.nameOf(one.id); });
        if (event.kind == AlarmRaised)
            m_alarms.continueRaisedEvent(event);
        else if (event.kind == LeaderLost)
            m_leader.continueLostEvent(event.id);
        else if (event.kind == MemberStopped && member != m_known.members.end())
            m_members.continueStoppedEvent(member->id, event.id);
        else
            event.isOngoing = false;
    });
    return firstId;
}

void ClusterObserver::addState(const ClusterState &state, Moment now, Connection connection)
{
    advanceClock(now);
    m_events.clearPollRequest();
    if (connection.revision > 0 && now.steady - m_restoreSeenAt > 10'000)
        m_restoreSeenAt = 0;

    qint64 answeredAt = 0;
    for (const MemberState &one : state.members)
        answeredAt = m_clock.hasFreshAnswer(one) ? std::max(answeredAt, one.answeredAt) : answeredAt;
    if (answeredAt == 0) {
        m_events.requestConfirmingPoll(m_clock.answersSince());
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
    const bool isFirstAfterRestore = m_clock.restoredAt() != 0 && m_known.revision == 0;
    if (!hasSeenRestoreBeforeFeed())
        m_known.revision = std::max(m_known.revision, connection.revision);
    for (const MemberState &one : state.members) {
        if (!m_clock.hasFreshAnswer(one) || !one.answers())
            continue;
        m_known.id = m_known.id == 0 ? one.status->clusterId : m_known.id;
        m_known.revision = std::max(m_known.revision, one.status->position.value);
    }
    if (isFirstAfterRestore && m_known.revision > 0)
        addRevisionToRestore(m_timeline, m_known.revision,
                             m_formerClusterId != 0 && m_formerClusterId != m_known.id);

    m_members.addState(state, m_known);
    m_leader.addState(state, m_known);
    m_alarms.addState(state, m_known.alarmsAt);
    detectFailedChecks(state);
    m_charts.addState(state, m_known);
}

/// Adds, extends and ends CheckFailed events. Outages, alarms and the quota have their own kinds of event.
void ClusterObserver::detectFailedChecks(const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    auto ended = std::exchange(m_checkEvents, {});
    const auto record = [&](Health::Kind check, const QString &subject) {
        const std::pair key(Health::idOf(check), subject);
        if (auto known = ended.extract(key)) {
            m_events.extendOngoingEvent(known.mapped());
            m_checkEvents.insert(std::move(known));
            return;
        }
        TimelineEvent failed = m_events.makeEventSince(TimelineEvent::Kind::CheckFailed, m_clock.now().wall);
        std::tie(failed.words, failed.member) = key;
        failed.isOngoing = true;
        m_checkEvents[key] = m_events.addEvent(failed);
    };
    const Health health = Health::of(state);
    for (const Health::Check &check : health.checks) {
        for (const Health::MemberResult &result : check.members) {
            if (!result.failure || !result.failure->is(FindingTraits::Recorded) ||
                (result.failure->kind == ReadsFail && state.isLeaderless()))
                continue;
            record(check.kind,
                   result.memberId != 0 ? m_known.nameOf(result.memberId) : result.endpoint.authority());
        }
    }
    for (const ClusterFinding &finding : health.findings) {
        if (finding.kind == LinkDown)
            record(Health::Kind::Replication, m_known.nameOf(finding.link.first) + QStringLiteral(" ↔ ") +
                                                  m_known.nameOf(finding.link.second));
        if (finding.memberId == 0 && (finding.kind == Diverged || finding.kind == HashesDiffer)) {
            for (const quint64 id : Divergence::of(state).members)
                record(finding.kind == Diverged ? Health::Kind::Revisions : Health::Kind::Hashes,
                       m_known.nameOf(id));
        }
    }
    for (auto &[key, id] : ended)
        m_events.endOngoingEvent(id, m_clock.now().wall);
}

void ClusterObserver::advanceClock(Moment now)
{
    const Moment before = m_clock.now();
    m_clock.setNow(now);
    if (before.steady == 0)
        return;
    const qint64 passed = now.steady - before.steady;
    const qint64 leap = now.wall - before.wall - passed;
    if (passed <= ClusterMonitor::longestReadingInterval && std::abs(leap) < 1'000)
        return;
    interruptRecording();
    m_events.endOngoingEvent(m_lostEvent);
    m_clock.ignoreEarlierAnswers();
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
    m_clock.markInterrupted();
    m_seenUntil = 0;
    m_leader.interrupt();
    m_alarms.interrupt();
    m_charts.interrupt();
    m_members.interrupt();
}

void ClusterObserver::markClusterReached(qint64 answeredAt)
{
    m_wasReached = true;
    m_events.endOngoingEvent(m_lostEvent, m_clock.wallTimeOf(answeredAt));
    m_clock.markReached();
    m_known.reachedAt = m_clock.wallTimeOf(answeredAt);
    m_timeline.addObservedSpan({m_seenUntil == 0 ? m_clock.now().wall : m_seenUntil, m_clock.now().wall});
    m_seenUntil = m_clock.now().wall;
}

/// Handles a state in which no member answers. That becomes a ConnectionLost event, unless the session's
/// endpoint, such as a proxy, still answers.
void ClusterObserver::detectLostConnection(const ClusterState &state, bool isEndpointAnswering)
{
    if (m_silentSince == 0) {
        m_silentSince = m_clock.now().steady;
        m_unansweredAt = 0;
        for (const MemberState &one : state.members)
            m_unansweredAt = std::max(m_unansweredAt, one.unansweredAt);
    }
    if (!state.members.empty())
        m_events.requestConfirmingPoll(m_silentSince);
    constexpr qint64 endpointDelay = 4'000; // ms; the session needs up to 3 s to notice a dead endpoint
    if (isEndpointAnswering) {
        if (state.members.empty() || m_clock.now().steady - m_silentSince > endpointDelay) {
            m_unansweredAt = 0;
            markClusterReached(m_clock.now().steady - endpointDelay);
        }
        return;
    }
    if (m_lostEvent != 0)
        return m_events.extendOngoingEvent(m_lostEvent);
    // Wait before reporting a lost connection. After sleep, a computer needs a moment to find its network.
    if (!m_wasReached || m_clock.now().steady - m_silentSince < 1'000 ||
        m_clock.now().steady - m_clock.answersSince() < 5'000)
        return;
    TimelineEvent lost = m_events.makeEventSince(TimelineEvent::Kind::ConnectionLost, m_known.reachedAt);
    if (m_unansweredAt > m_clock.answersSince())
        lost.latest =
            std::clamp(m_clock.wallTimeOf(m_unansweredAt), std::min(lost.earliest, lost.latest), lost.latest);
    lost.isOngoing = true;
    interruptRecording();
    m_lostEvent = m_events.addEvent(lost);
}

/// Whether the cluster was restored or replaced. A member's term and raft index never decrease, except that a
/// restore starts the raft log anew.
bool ClusterObserver::wasClusterRestoredOrReplaced(const ClusterState &state)
{
    bool hasOtherId = false;
    bool hasSameId = false;
    for (const MemberState &one : state.members) {
        if (!m_clock.hasFreshAnswer(one) || !one.answers())
            continue;
        const MemberStatus &status = *one.status;
        if (m_known.id != 0 && status.clusterId != 0)
            (status.clusterId == m_known.id ? hasSameId : hasOtherId) = true;
        // Compare only a status that was requested after the previous one arrived. Any other may be older.
        const KnownMember *const known = m_known.find(one.member.id);
        if (!known || status.leaderId == 0 ||
            m_clock.statusRequestTime(one) <= m_clock.wallTimeOf(m_members.answeredAt(known->id)))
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
    TimelineEvent restored = m_events.makeEventSince(TimelineEvent::Kind::Restored, seenAt);
    restored.count = revision;
    m_timeline.forgetRevisions();
    m_events.addEvent(restored);
    m_formerClusterId = m_known.id;
    m_leader.reset();
    m_known = {
        .reachedAt = m_known.reachedAt, .members = std::move(m_known.members), .alarmsAt = m_known.alarmsAt};
    for (KnownMember &one : m_known.members) {
        one.term = 0;
        one.raftIndex = one.size = one.quotaAt = 0;
    }
    m_members.forgetRemovedMembers();
    m_alarms.forgetRaftIndex();
    m_charts.restartWriteRate();
    m_clock.markRestored();
    m_events.requestConfirmingPoll(m_clock.now().steady);
}

void ClusterObserver::beginDefragmentation(quint64 memberId, Moment now)
{
    m_members.beginDefragmentation(memberId, now.wall);
}

void ClusterObserver::endDefragmentation(quint64 memberId, std::optional<qint64> freedBytes, Moment now)
{
    const qint64 since = m_members.endDefragmentation(memberId);
    if (since == 0 || !freedBytes)
        return;
    advanceClock(now);
    TimelineEvent done = m_events.makeEventSince(TimelineEvent::Kind::Defragmented, since, memberId);
    done.source = TimelineEvent::Source::You;
    done.bytes = std::max<qint64>(*freedBytes, 0);
    m_events.addEvent(done);
    if (KnownMember *const known = m_known.find(memberId)) {
        known->size = 0;
        known->sizeAt = now.wall;
    }
}

} // namespace etcdscope
