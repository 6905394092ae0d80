// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/memberobserver.h"

#include "core/cluster/health/polling/clustermonitor.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds.
constexpr qint64 peerReportAge = 3 * ClusterMonitor::readingInterval; // the max age of a peer's report
constexpr qint64 memberListAge = 3 * ClusterMonitor::readingInterval + 1'000;
constexpr qint64 metricsPatience = ClusterMonitor::readingInterval + 500;

constexpr double notedQuotaShare = 0.8;
constexpr qsizetype longestMemberText = 256;

/// Whether the member has restarted. A new start time alone is no proof, because the start time also moves
/// when the server's clock is set.
bool hasMemberRestarted(const Metrics &metrics, const KnownMember &known, bool wasAway)
{
    const bool countsAnew = metrics.calls < known.calls;
    if (metrics.startTime == 0 || known.startTime == 0)
        return countsAnew && wasAway;
    const double later = metrics.startTime - known.startTime;
    if (std::abs(later) <= 1)
        return false;
    // The start time has moved. It is a restart if the RPC counter has dropped. It is also one if the start
    // time moved by at least the old process's observed lifetime, and the counter proves nothing: the member
    // was away, or the old process was observed for under a minute, so the new one may have caught up.
    const double watchedSeconds = double(known.processAt - known.processSince) / 1'000;
    return countsAnew || (later >= watchedSeconds - 1 && (wasAway || watchedSeconds < 60));
}

} // namespace

MemberObserver::MemberObserver(Timeline &timeline, const ObserverClock &clock, ClusterEventWriter &events)
    : m_timeline(timeline)
    , m_clock(clock)
    , m_events(events)
{
}

void MemberObserver::addState(const ClusterState &state, KnownCluster &cluster)
{
    detectMembershipChanges(state, cluster);
    for (const MemberState &one : state.members) {
        if (KnownMember *const known = cluster.find(one.member.id))
            updateKnownMember(state, one, *known, cluster);
    }
}

void MemberObserver::interrupt()
{
    for (auto &[id, track] : m_tracks) {
        track.wasUnseen = true;
        track.isStopTimed = false;
        track.silenceNoticedAt = track.backAt = 0;
        if (track.comeback)
            track.returnEvent = m_events.addEvent(*std::exchange(track.comeback, std::nullopt));
    }
}

qint64 MemberObserver::answeredAt(quint64 memberId) const
{
    const auto track = m_tracks.find(memberId);
    return track == m_tracks.end() ? 0 : track->second.answeredAt;
}

void MemberObserver::detectMembershipChanges(const ClusterState &state, KnownCluster &cluster)
{
    using enum TimelineEvent::Kind;
    const bool isListNew = state.isListed && state.listedAt > m_clock.restoredAt();
    if (!isListNew && state.isListed && !state.listError) // the member list predates the restore; poll again
        return m_events.requestConfirmingPoll(m_clock.restoredAt());
    // A member without a leader may have an outdated member list.
    const bool isCutOff = state.leaderId == 0 && std::ranges::any_of(state.members, &MemberState::answers);
    const qint64 earliest = cluster.listAt;
    const bool compares = isListNew && earliest != 0;
    if (isListNew && !(compares && isCutOff))
        detectRemovedMembers(state, earliest, cluster);

    for (const MemberState &one : state.members) {
        const Member &member = one.member;
        KnownMember *known = cluster.find(member.id);
        if (!known && ((earliest != 0 && !isListNew) || std::ranges::count(m_removed, member.id) > 0))
            continue;
        const bool hasJoined = !known && compares;
        if (!known)
            known =
                &cluster.members.emplace_back(KnownMember{.id = member.id, .isLearner = member.isLearner});
        Track &track = m_tracks[member.id];
        if (!member.name.isEmpty() && known->name != member.name)
            known->name = member.name.left(longestMemberText);

        if (hasJoined) {
            known->presence = KnownMember::Presence::New;
            TimelineEvent joined = m_events.makeEventSince(MemberJoined, earliest, member.id);
            joined.words = member.isLearner ? QStringLiteral("learner") : QString();
            m_events.markIfOwnChange(joined, 0, member.peerUrls);
            track.joinEvent = m_events.addEvent(joined);
        }
        if (const TimelineEvent *const told =
                known->name.isEmpty() ? nullptr : m_timeline.find(std::exchange(track.joinEvent, 0))) {
            TimelineEvent named = *told;
            named.member = known->name;
            m_timeline.update(named);
        }

        if (state.listHidesLearners ? !m_clock.freshMetrics(one) : !isListNew)
            continue;
        if (!compares || (member.isLearner && state.listHidesLearners)) {
            known->isLearner = member.isLearner;
        } else if (known->isLearner && !member.isLearner) {
            known->isLearner = false;
            TimelineEvent promoted = m_events.makeEventSince(MemberPromoted, earliest, member.id);
            m_events.markIfOwnChange(promoted, member.id);
            m_events.addEvent(promoted);
        }
    }

    if (!isListNew || (compares && isCutOff))
        return;
    // The monitor skips listing the members while the raft log shows no change. So unless listing has failed,
    // the last list was still true `memberListAge` ago.
    const bool isFollowed = !state.listError && m_clock.now().steady - m_clock.reachedSince() > memberListAge;
    cluster.listAt = std::max(
        {cluster.listAt, isFollowed ? m_clock.now().wall - memberListAge : 0,
         state.listedAt > m_clock.answersSince() || earliest == 0 ? m_clock.wallTimeOf(state.listedAt) : 0});
}

/// Forgets the members that are no longer listed. Each gets a MemberRemoved event, unless `earliest` is 0,
/// which means that there is no earlier list to compare with.
void MemberObserver::detectRemovedMembers(const ClusterState &state, qint64 earliest, KnownCluster &cluster)
{
    constexpr size_t maxRemoved = 64;
    const auto isGone = [&state](const KnownMember &one) { return !state.find(one.id); };
    for (const KnownMember &known : cluster.members) {
        if (!isGone(known))
            continue;
        m_events.endOngoingEvent(m_tracks[known.id].stopEvent);
        m_tracks.erase(known.id);
        if (earliest == 0)
            continue;
        TimelineEvent removed =
            m_events.makeEventSince(TimelineEvent::Kind::MemberRemoved, earliest, known.id);
        m_events.markIfOwnChange(removed, known.id);
        m_events.addEvent(removed);
        if (m_removed.size() == maxRemoved)
            m_removed.erase(m_removed.begin());
        m_removed.push_back(known.id);
    }
    std::erase_if(cluster.members, isGone);
}

void MemberObserver::updateKnownMember(const ClusterState &state, const MemberState &one, KnownMember &known,
                                       const KnownCluster &cluster)
{
    using enum MemberState::Reach;
    Track &track = m_tracks[known.id];
    if (one.reach == NeverStarted)
        known.presence = KnownMember::Presence::New;
    if (one.isUnreachable())
        detectStoppedMember(state, one, known);
    else if ((one.reach == Hidden || one.reach == Busy) &&
             (!m_clock.wasInterrupted() ||
              m_clock.now().steady - m_clock.reachedSince() > ClusterEventWriter::longestDoubt))
        markMemberRunning(known, m_clock.now().wall - peerReportAge, m_clock.now().steady);
    if (!m_clock.hasFreshAnswer(one)) {
        if (track.comeback)
            track.returnEvent = m_events.addEvent(*std::exchange(track.comeback, std::nullopt));
        return;
    }

    const qint64 asked = m_clock.statusRequestTime(one);
    markMemberRunning(known, asked, one.answeredAt);
    detectRestart(one, known);
    detectDefragmentation(one, known);
    detectNearQuota(one, known, cluster);
    const bool isNewAnswer = std::exchange(track.answeredAt, one.answeredAt) != one.answeredAt;
    if (!one.answers())
        return;
    if (isNewAnswer && one.status->leaderId != 0) {
        known.term = one.status->term;
        known.raftIndex = one.status->raftIndex;
    }
    const QByteArray version = one.status->version.left(longestMemberText);
    if (version.isEmpty() || !isNewAnswer)
        return;
    if (!known.version.isEmpty() && known.version != version) {
        TimelineEvent changed =
            m_events.makeEventSince(TimelineEvent::Kind::VersionChanged, known.versionAt, known.id);
        changed.words = QString::fromUtf8(version);
        changed.formerWords = QString::fromUtf8(known.version);
        m_events.addEvent(changed);
    }
    known.version = version;
    known.versionAt = asked;
}

/// A silent member counts as stopped only after another member has answered. Until then, this computer's
/// connection may be at fault.
void MemberObserver::detectStoppedMember(const ClusterState &state, const MemberState &one,
                                         KnownMember &known)
{
    using enum KnownMember::Presence;
    Track &track = m_tracks[known.id];
    const bool isAsked = one.unansweredAt != 0 && (one.answeredAt != 0 || !known.version.isEmpty());
    // If this computer has never reached the member, only its peers report that it is down. Ignore them while
    // there is no leader, because they may be the ones that are cut off.
    if (known.presence == New || (!isAsked && state.leaderId == 0))
        return;
    if (state.isListed && state.listedAt <= m_clock.restoredAt() && !state.listError)
        return;
    // After a gap in the recording, such as sleep, each member gets 3 s to reconnect.
    const qint64 judgedFrom = m_clock.wasInterrupted() ? m_clock.reachedSince() + 3'000 : 0;
    if ((isAsked ? one.unansweredAt : m_clock.now().steady) < judgedFrom)
        return m_events.requestConfirmingPoll(known.presence == Away ? 0 : m_clock.reachedSince());

    if (known.presence != Away) {
        if (track.silenceNoticedAt == 0) {
            track.silenceNoticedAt = m_clock.now().steady;
            track.silentSince = isAsked ? one.unansweredAt : m_clock.now().steady;
        }
        const bool hasWitness = std::ranges::any_of(state.members, [&](const MemberState &other) {
            return m_clock.hasFreshAnswer(other) && other.answeredAt > track.silenceNoticedAt;
        });
        const qint64 patience = isAsked ? 500 : ClusterMonitor::readingInterval + 500;
        if (!hasWitness || m_clock.now().steady - track.silenceNoticedAt < patience)
            return m_events.requestConfirmingPoll(isAsked && known.presence == Runs ? track.silenceNoticedAt
                                                                                    : 0);
        if (known.presence == Runs) {
            TimelineEvent stopped =
                m_events.makeEventSince(TimelineEvent::Kind::MemberStopped, known.presenceAt, known.id);
            stopped.latest = std::clamp(m_clock.wallTimeOf(track.silentSince),
                                        std::min(stopped.earliest, stopped.latest), stopped.latest);
            stopped.isOngoing = true;
            track.stopEvent = m_events.addEvent(stopped);
            track.isStopTimed = !track.wasUnseen;
        }
        known.presence = Away;
        track.silenceNoticedAt = track.backAt = 0;
        track.returnEvent = 0;
    }
    known.presenceAt = std::max(known.presenceAt, isAsked ? m_clock.wallTimeOf(one.unansweredAt)
                                                          : m_clock.now().wall - peerReportAge);
    m_events.extendOngoingEvent(track.stopEvent);
}

/// Records that the member was running at the wall time `trueAt` or later. `seenAt` is when that became
/// known, by the steady clock.
void MemberObserver::markMemberRunning(KnownMember &known, qint64 trueAt, qint64 seenAt)
{
    Track &track = m_tracks[known.id];
    const bool wasAway = known.presence == KnownMember::Presence::Away;
    const bool wasUnseen = std::exchange(track.wasUnseen, false);
    if (std::exchange(track.silenceNoticedAt, 0) != 0 || wasUnseen || wasAway)
        track.backAt = seenAt;
    if (wasAway) {
        TimelineEvent back =
            m_events.makeEventSince(TimelineEvent::Kind::MemberReturned, known.presenceAt, known.id);
        back.latest = m_clock.wallTimeOf(seenAt);
        const TimelineEvent *const stopped = m_timeline.find(track.stopEvent);
        if (stopped && std::exchange(track.isStopTimed, false))
            back.seconds = double(back.latest - stopped->latest) / 1'000;
        m_events.endOngoingEvent(track.stopEvent, wasUnseen ? 0 : back.latest);
        track.comeback = back;
    }
    known.presence = KnownMember::Presence::Runs;
    known.presenceAt = std::max(known.presenceAt, trueAt);
}

/// Only /metrics shows whether a returning member has restarted or just paused. The metrics arrive just after
/// the status, so the MemberReturned event waits for them. If they are too late, the event is corrected.
void MemberObserver::detectRestart(const MemberState &one, KnownMember &known)
{
    using enum TimelineEvent::Kind;
    Track &track = m_tracks[known.id];
    const Metrics *const metrics = m_clock.freshMetrics(one);
    const qint64 metricsAt = metrics ? one.metrics.back().first : 0;
    if (metricsAt <= std::max(track.metricsAt, one.unansweredAt)) {
        const bool isDoneWaiting =
            known.processAt == 0 || m_clock.now().steady - track.backAt >= metricsPatience;
        if (track.comeback && isDoneWaiting)
            track.returnEvent = m_events.addEvent(*std::exchange(track.comeback, std::nullopt));
        m_events.requestConfirmingPoll(track.comeback ? track.backAt : 0);
        if (track.backAt != 0 && one.metrics.empty() && !track.comeback && isDoneWaiting)
            track.backAt = known.size = 0; // no metrics: assume a restart, so forget the DB size
        return;
    }

    track.metricsAt = metricsAt;
    const qint64 backAt = std::exchange(track.backAt, 0);
    const TimelineEvent *const returned = m_timeline.find(std::exchange(track.returnEvent, 0));
    std::optional<TimelineEvent> back = std::exchange(track.comeback, std::nullopt);
    const bool hasRestarted =
        known.processAt != 0 && hasMemberRestarted(*metrics, known, backAt != 0 || returned);
    if (hasRestarted && returned) {
        TimelineEvent mended = *returned;
        mended.kind = MemberRestarted;
        m_timeline.update(mended);
    } else if (hasRestarted && !back) {
        back = m_events.makeEventSince(MemberRestarted, known.processAt, known.id);
        back->latest = m_clock.wallTimeOf(
            backAt != 0 && metricsAt - backAt < 1'000 ? std::min(backAt, metricsAt) : metricsAt);
    }
    if (back) {
        back->kind = hasRestarted ? MemberRestarted : MemberReturned;
        m_events.addEvent(*back);
    }
    if (hasRestarted || known.processAt == 0)
        known.processSince = m_clock.wallTimeOf(metricsAt);
    // A member that is this many raft entries behind is sent the leader's database, which may be smaller.
    // Forget its old size, so that this does not look like a defragmentation.
    constexpr qint64 catchUpEntries = 5'000;
    if (hasRestarted ||
        (back && (!one.answers() || one.status->raftIndex - known.raftIndex >= catchUpEntries)))
        known.size = 0;
    known.startTime = metrics->startTime;
    known.calls = metrics->calls;
    known.processAt = m_clock.wallTimeOf(metricsAt);
}

/// The database file of a running member shrinks only when it is defragmented.
void MemberObserver::detectDefragmentation(const MemberState &one, KnownMember &known)
{
    const Track &track = m_tracks[known.id];
    const Metrics *const metrics = m_clock.freshMetrics(one);
    const qint64 size = one.answers() ? one.status->databaseSize
                        : metrics     ? qint64(metrics->databaseSize)
                                      : 0;
    const qint64 asked = one.answers() ? m_clock.statusRequestTime(one) : m_clock.wallTimeOf(track.metricsAt);
    constexpr qint64 drift = 10; // milliseconds of tolerance between the wall clock and the steady clock
    const bool isOutdated =
        asked < known.sizeAt - drift || (one.answers() && one.status->raftIndex < known.raftIndex);
    if (size <= 0 || track.backAt != 0 || track.defragmentingSince != 0 || isOutdated)
        return;
    if (size < known.size) {
        if (metrics &&
            m_clock.wallTimeOf(track.metricsAt) < asked - 500) // a restart may explain it; await metrics
            return;
        TimelineEvent shrunk =
            m_events.makeEventSince(TimelineEvent::Kind::Defragmented, known.sizeAt, known.id);
        shrunk.bytes = known.size - size;
        m_events.addEvent(shrunk);
    }
    known.size = size;
    known.sizeAt = asked;
}

void MemberObserver::detectNearQuota(const MemberState &one, KnownMember &known, const KnownCluster &cluster)
{
    const double size = one.now[Figure::DatabaseSize];
    const double share = size / one.now[Figure::Quota];
    if (!qIsFinite(share) || (!one.answers() && !m_clock.freshMetrics(one)))
        return;
    const bool isNear = share >= notedQuotaShare - (known.isNearQuota ? 0.05 : 0);
    // All members' databases grow together, so only the first that passes the threshold gets an event.
    if (isNear && known.quotaAt != 0 && std::ranges::none_of(cluster.members, &KnownMember::isNearQuota)) {
        TimelineEvent passed =
            m_events.makeEventSince(TimelineEvent::Kind::QuotaPassed, known.quotaAt, known.id);
        passed.count = std::lround(notedQuotaShare * 100);
        passed.bytes = qint64(size);
        m_events.addEvent(passed);
    }
    known.isNearQuota = isNear;
    known.quotaAt =
        one.answers() ? m_clock.statusRequestTime(one) : m_clock.wallTimeOf(one.metrics.back().first);
}

void MemberObserver::beginDefragmentation(quint64 memberId, qint64 wallTime)
{
    if (qint64 &since = m_tracks[memberId].defragmentingSince; since == 0)
        since = wallTime;
}

qint64 MemberObserver::endDefragmentation(quint64 memberId)
{
    const auto track = m_tracks.find(memberId);
    return track == m_tracks.end() ? 0 : std::exchange(track->second.defragmentingSince, 0);
}

} // namespace etcdscope
