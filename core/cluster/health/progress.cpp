// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/progress.h"

#include "core/cluster/health/members/peerconnection.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

using Hang = MemberState::Hang;

/// The newest raft entry that the member knows to be committed; 0 = it does not tell.
qint64 committedIndexOf(const MemberState &one)
{
    if (one.answers())
        return one.status->raftIndex;
    return one.metrics.empty() ? 0 : qint64(one.metrics.back().second.committed);
}

bool reportsNoLeader(const MemberState &one)
{
    if (one.answers())
        return one.status->leaderId == 0;
    return one.isKnownToRun() && !one.metrics.empty() && one.metrics.back().second.hasLeader == 0;
}

void updateStaleness(MemberState &one)
{
    MemberEvidence &evidence = one.evidence;
    const qint64 time = one.answers() || one.metrics.empty() ? one.answeredAt : one.metrics.back().first;
    // Each of these only grows, so their sum changes whenever one of them does.
    const qint64 counters =
        committedIndexOf(one) + (one.answers() ? one.appliedIndex() + qint64(one.status->term) : 0);
    if (std::exchange(evidence.counters, counters) != counters || evidence.movedAt == 0)
        evidence.movedAt = time;
    evidence.isStale = evidence.failingReads.isConfirmed && !reportsNoLeader(one) &&
                       time - evidence.movedAt >= Symptom::patience;
}

/// A member that waits for its WAL handles no raft message. It misses new entries, and keeps a leader that
/// the others have given up. Behind a link that drops large packets, it misses entries too, but still answers
/// heartbeats. So the disk is named only if messages reach the member, and it sends none.
Hang hangOfLog(const ClusterState &state, const MemberState &one)
{
    // A sound member that hears nothing looks the same until its election timeout, which is often set to 5 s.
    constexpr qint64 longestElectionWait = 9'000;
    const auto hasMovedOn = [&one](const MemberState &other) {
        return other.isKnownToRun() && !other.evidence.isStale && !other.member.isLearner &&
               (committedIndexOf(other) > committedIndexOf(one) || reportsNoLeader(other));
    };
    if (!one.evidence.isStale || committedIndexOf(one) == 0 ||
        std::ranges::none_of(state.members, hasMovedOn))
        return Hang::None;
    const qint64 since = one.evidence.failingReads.since;
    const auto isHeard = [&](const MemberState &peer) { return hasHeardSince(one, peer.member.id, since); };
    const auto hearsIt = [&](const MemberState &peer) { return hasHeardSince(peer, one.member.id, since); };
    if (hasSentRaftMessagesSince(one, since) || std::ranges::any_of(state.members, hearsIt))
        return Hang::Unexplained;
    const bool hasHadTimeToAnswer =
        !one.metrics.empty() && one.metrics.back().first - since >= Symptom::patience;
    if (one.hang == Hang::Log || (hasHadTimeToAnswer && std::ranges::any_of(state.members, isHeard)))
        return Hang::Log;
    return one.hangs() || one.answeredAt - since >= longestElectionWait ? Hang::Unexplained : Hang::Suspected;
}

/// A member that waits for its database file answers no request, but its metrics show committed entries that
/// it does not apply.
Hang hangOfDatabase(const MemberState &one)
{
    // While the Cluster page is hidden, the metrics can be older than several unanswered requests.
    const qint64 maxAge = (one.hang == Hang::Database ? 8 : 2) * Symptom::patience;
    if (one.reach != MemberState::Reach::Down || !one.error || one.error->kind != ErrorKind::Timeout ||
        one.metrics.empty() || one.metrics.back().first < one.unansweredAt - maxAge)
        return Hang::None;
    const Metrics &now = one.metrics.back().second;
    if (now.committed <= now.applied)
        return Hang::None;
    const auto first = std::ranges::find_if(one.metrics, [&now](const auto &reading) {
        return reading.second.applied == now.applied && reading.second.committed > now.applied;
    });
    return one.metrics.back().first - first->first >= Symptom::patience ? Hang::Database : Hang::Suspected;
}

/// Writes are stalled if the leader has had one waiting at two readings, and nothing was committed in
/// between. They stay so until the commit index moves, because a client that gives up does not repair
/// anything.
void checkWrites(ClusterState &state)
{
    qint64 committed = 0;
    for (const MemberState &one : state.members)
        committed = std::max(committed, one.isKnownToRun() ? committedIndexOf(one) : 0);
    const MemberState *const leader = state.find(state.leaderId);
    if (std::exchange(state.stalledIndex, committed) != committed || !leader || !leader->isKnownToRun() ||
        leader->metrics.empty()) {
        state.stalledWrites = {};
    } else if (!state.stalledWrites.isConfirmed) {
        const auto &[time, now] = leader->metrics.back();
        state.stalledWrites.recordPresence(now.pending > 0 && qint64(now.applied) == committed, time);
    }
}

} // namespace

void checkProgress(ClusterState &state)
{
    for (MemberState &one : state.members) {
        if (one.isKnownToRun())
            updateStaleness(one);
        else
            one.evidence = {};
    }
    for (MemberState &one : state.members)
        one.hang = one.isKnownToRun() ? hangOfLog(state, one) : hangOfDatabase(one);
    checkWrites(state);
}

quint64 namedLeaderOf(const ClusterState &state)
{
    // A learner never campaigns, so it does not notice that its leader is gone.
    const auto isWitness = [&state](const MemberState &one) {
        return one.answers() && (!one.member.isLearner || !state.isListed);
    };
    const bool areAllStale = std::ranges::none_of(
        state.members, [&](const MemberState &one) { return isWitness(one) && !one.evidence.isStale; });
    // The highest term wins, because a member that is cut off may still name a former leader.
    quint64 term = 0;
    quint64 leaderId = 0;
    for (const MemberState &one : state.members) {
        if (!isWitness(one) || one.status->leaderId == 0 || (one.evidence.isStale && !areAllStale))
            continue;
        const MemberState *const named = state.find(one.status->leaderId);
        const bool isDenied = named && named->answers() && named->status->leaderId != named->member.id &&
                              named->status->term >= one.status->term;
        if (!isDenied && one.status->term >= term) {
            term = one.status->term;
            leaderId = one.status->leaderId;
        }
    }
    return leaderId;
}

} // namespace etcdscope
