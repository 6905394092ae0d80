// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/members/peerconnection.h"

#include "core/cluster/health/members/peerview.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds. Each member sends a heartbeat over each link every 1.67 s, and a leader sends many more.
constexpr qint64 heartbeatInterval = 1'667;
constexpr qint64 aboutOneHeartbeat = 1'500;
constexpr qint64 twoHeartbeats = 3'500;

using TimedMetrics = std::pair<qint64, Metrics>;

/// The newest reading that is at least `age` older than the last one. Null if there is none.
const TimedMetrics *readingBefore(const MemberState &witness, qint64 age)
{
    const auto &readings = witness.metrics;
    const auto found = std::find_if(readings.rbegin(), readings.rend(), [&](const TimedMetrics &reading) {
        return reading.first <= readings.back().first - age;
    });
    return found == readings.rend() ? nullptr : &*found;
}

/// The bytes that `witness` has sent to and received from a peer in the last `age` ms or more. Empty if it
/// has no reading that old, or if the connection has changed since.
std::optional<PeerCounters> trafficWith(const MemberState &witness, quint64 peerId, qint64 age)
{
    const TimedMetrics *const before = readingBefore(witness, age);
    if (!before)
        return std::nullopt;
    const PeerCounters now = witness.metrics.back().second.peer(peerId);
    const PeerCounters then = before->second.peer(peerId);
    if (then.losses != now.losses || then.active != now.active)
        return std::nullopt;
    return PeerCounters{.sentBytes = now.sentBytes - then.sentBytes,
                        .receivedBytes = now.receivedBytes - then.receivedBytes};
}

bool hasHeard(const MemberState &witness, quint64 peerId, qint64 age)
{
    const std::optional<PeerCounters> traffic = trafficWith(witness, peerId, age);
    return traffic && traffic->receivedBytes > 0;
}

QVersionNumber releaseOf(const MemberState &member)
{
    const auto own = QVersionNumber::fromString(QLatin1String(member.status ? member.status->version : ""));
    return own.isNull() ? own : QVersionNumber(own.majorVersion(), own.minorVersion());
}

/// Whether the member's active peers gauge still counts a peer whose link hangs, as it does from etcd 3.5 on.
/// The member's own version counts too, because the cluster version is not raised while a member is down.
bool missesHangingLinks(const MemberState &member)
{
    return std::max(releaseOf(member), member.metrics.back().second.clusterVersion) >= QVersionNumber(3, 5);
}

/// The bytes that the member counts for one heartbeat of a peer, on both streams; 0 = not known. An older
/// peer's heartbeat weighs more, so the member must run the oldest release of its cluster.
double heartbeatSizeAt(const MemberState &member)
{
    const QVersionNumber own = releaseOf(member);
    if (own.majorVersion() != 3 || !own.isPrefixOf(member.metrics.back().second.clusterVersion))
        return 0;
    return own.minorVersion() <= 5 ? 60 : own.minorVersion() == 6 ? 40 : own.minorVersion() == 7 ? 4 : 0;
}

/// What a member's heartbeat bytes say about how many peers it hears. etcd reports only one total. No peer
/// sends faster than the default rate, but --raft-read-timeout can make it much slower. So a high total
/// proves a number of peers, and a low one proves nothing by itself.
struct HeardPeers
{
    int atLeast = 0;
    double estimate = 0; ///< if all peers send at the default rate
    bool isMeasured = false;
    bool needsMoreTime = false;
};

/// It is measured once the interval is long enough to tell `peers` from one less.
HeardPeers heardPeersOf(const MemberState &witness, qint64 peers)
{
    const auto &[time, now] = witness.metrics.back();
    const TimedMetrics *const distant = readingBefore(witness, 2 * peers * heartbeatInterval + 1'000);
    const auto &[since, before] = distant ? *distant : witness.metrics.front();
    const double size = heartbeatSizeAt(witness);
    if (size == 0)
        return {};
    if (now.linkChanges() != before.linkChanges() || time - since < aboutOneHeartbeat)
        return {.needsMoreTime = true};
    constexpr qint64 jitter = 200;
    const double beats = (now.heartbeatBytes - before.heartbeatBytes) / size;
    const double mostOfOnePeer = std::floor(double(time - since + jitter) / heartbeatInterval) + 1;
    return {.atLeast = int(std::ceil(beats / mostOfOnePeer)),
            .estimate = beats * heartbeatInterval / double(time - since),
            .isMeasured = distant != nullptr,
            .needsMoreTime = distant == nullptr};
}

/// Decides whether the follower `witness` hears `peer`, which its active peers gauge counts.
PeerConnection connectionByHeartbeats(const ClusterState &state, const MemberState &witness,
                                      const MemberState &peer)
{
    using enum PeerConnection;
    const Metrics &now = witness.metrics.back().second;
    const auto peers = qint64(now.activePeerCount());
    const HeardPeers heard = heardPeersOf(witness, peers);
    if (heard.atLeast >= peers)
        return Connected;
    if (heard.needsMoreTime)
        return NeedsAnotherReading;
    // Missing heartbeats count only if the same peers have been heard at the default rate before.
    if (!heard.isMeasured || witness.linkChangesWhenAllHeard != now.linkChanges())
        return Unconfirmed;
    const qint64 silent = std::lround(double(peers) - heard.estimate);
    const auto isSuspect = [&](const MemberState &other) {
        const auto count = isPeerWitness(other) ? qint64(other.metrics.back().second.activePeerCount()) : 0;
        const bool hearsAll = count > 0 && heardPeersOf(other, count).atLeast >= count;
        return now.peer(other.member.id).active > 0 && !hearsAll &&
               !hasHeard(witness, other.member.id, aboutOneHeartbeat);
    };
    return isSuspect(peer) && std::ranges::count_if(state.members, isSuspect) <= silent ? Disconnected
                                                                                        : Unconfirmed;
}

/// Whether the leader receives bytes from other followers, but none from `peer`. A follower with a stuck disk
/// sends nothing either. So a peer that is running must also report that it has lost the leader.
bool isSilentFollower(const MemberState &leader, const MemberState &peer)
{
    const TimedMetrics *const before = readingBefore(leader, twoHeartbeats);
    const Metrics &now = leader.metrics.back().second;
    const std::optional<PeerCounters> traffic = trafficWith(leader, peer.member.id, twoHeartbeats);
    if (!traffic || traffic->receivedBytes > 0 || now.isLeader == 0 || before->second.isLeader == 0)
        return false;
    const auto isHeard = [&leader](const auto &other) {
        return hasHeard(leader, other.first, twoHeartbeats);
    };
    return (!peer.isKnownToRun() || peer.evidence.otherLeader.since != 0) &&
           std::ranges::any_of(now.peers, isHeard);
}

/// Judges the link by whether bytes are still sent to the peer. The active peers gauge can count a peer
/// twice, and then stays at 1 after that peer is lost.
PeerConnection connectionBySentBytes(const MemberState &witness, const MemberState &peer)
{
    using enum PeerConnection;
    const quint64 peerId = peer.member.id;
    const PeerCounters now = witness.metrics.back().second.peer(peerId);
    const auto wasHigher = [&](const TimedMetrics &reading) {
        return reading.second.peer(peerId).active > now.active;
    };
    if (std::ranges::any_of(witness.metrics, wasHigher))
        return Disconnected;
    const std::optional<PeerCounters> recent = trafficWith(witness, peerId, aboutOneHeartbeat);
    const bool isStillSending = recent && recent->sentBytes > 0;
    // From etcd 3.5 on, --raft-read-timeout lets a follower pause for any time between its heartbeats.
    const bool mayPause =
        missesHangingLinks(witness) && witness.metrics.back().second.isLeader == 0 && !peer.isUnreachable();
    if (now.losses == 0 || now.active > 1 || now.sentBytes == 0 || isStillSending || mayPause)
        return Connected;
    const std::optional<PeerCounters> longer = trafficWith(witness, peerId, twoHeartbeats);
    return longer && longer->sentBytes == 0 ? Disconnected : NeedsAnotherReading;
}

/// Judges a link that the active peers gauge of `witness` shows as lost. A request that fails after the
/// streams have connected clears the gauge, and nothing sets it again. Then a follower hears more peers than
/// it counts.
PeerConnection connectionOfInactivePeer(const MemberState &witness, const MemberState &peer)
{
    using enum PeerConnection;
    const Metrics &now = witness.metrics.back().second;
    const quint64 id = peer.member.id;
    const bool isHeard = hasHeard(witness, id, aboutOneHeartbeat);
    const PeerConnection byGauge = isHeard ? OnlyReceives : Disconnected;
    const std::optional<PeerCounters> traffic = trafficWith(witness, id, twoHeartbeats);
    if (now.peer(id).losses == 0 || (traffic && traffic->sentBytes == 0))
        return byGauge;
    const auto active = qint64(now.activePeerCount());
    const HeardPeers heard = heardPeersOf(witness, active + 1);
    if (heard.atLeast > active)
        return isHeard ? Connected : Unconfirmed;
    const bool mayHearMore = heard.needsMoreTime && now.hasLeader > 0 && now.isLeader == 0 &&
                             now.linkChanges() == witness.metrics.front().second.linkChanges();
    return mayHearMore && !peer.isUnreachable() ? NeedsAnotherReading : byGauge;
}

} // namespace

PeerConnection peerConnection(const ClusterState &state, const MemberState &witness, const MemberState &peer)
{
    using enum PeerConnection;
    const Metrics &metrics = witness.metrics.back().second;
    const quint64 id = peer.member.id;
    if (metrics.peer(id).active == 0)
        return connectionOfInactivePeer(witness, peer);
    const std::optional<PeerCounters> recent = trafficWith(witness, id, aboutOneHeartbeat);
    if (recent && recent->receivedBytes > 0)
        return Connected;
    // A learner keeps a leader that it no longer hears.
    const bool mayLackLeader = metrics.hasLeader == 0 || witness.member.isLearner;
    if (isSilentFollower(witness, peer) || (recent && mayLackLeader && id == state.leaderId))
        return Disconnected;
    if (const PeerConnection connection = connectionBySentBytes(witness, peer); connection != Connected)
        return connection;
    if (!missesHangingLinks(witness))
        return Connected;
    if (metrics.isLeader > 0)
        return trafficWith(witness, id, twoHeartbeats) ? Unconfirmed : NeedsAnotherReading;
    return connectionByHeartbeats(state, witness, peer);
}

bool hasJustHeard(const MemberState &witness, quint64 peerId)
{
    return hasHeard(witness, peerId, aboutOneHeartbeat) || hasHeard(witness, peerId, twoHeartbeats);
}

bool hasHeardSince(const MemberState &witness, quint64 peerId, qint64 time)
{
    const auto first = std::ranges::upper_bound(witness.metrics, time, {}, &TimedMetrics::first);
    return first != witness.metrics.end() && witness.metrics.back().second.peer(peerId).receivedBytes >
                                                 first->second.peer(peerId).receivedBytes;
}

bool hasSentRaftMessagesSince(const MemberState &member, qint64 time)
{
    constexpr double largestHeartbeat = 60; // bytes, on both streams
    const auto first = std::ranges::upper_bound(member.metrics, time, {}, &TimedMetrics::first);
    if (first == member.metrics.end())
        return false;
    const double heartbeats = double(member.metrics.back().first - first->first) / heartbeatInterval + 2;
    return std::ranges::any_of(member.metrics.back().second.peers, [&](const auto &peer) {
        return peer.second.sentBytes - first->second.peer(peer.first).sentBytes >
               heartbeats * largestHeartbeat;
    });
}

void recordHeartbeatRate(MemberState &witness)
{
    const Metrics &now = witness.metrics.back().second;
    const auto peers = qint64(now.activePeerCount());
    const HeardPeers heard = heardPeersOf(witness, peers);
    double estimate = heard.isMeasured ? heard.estimate : 0;
    // If no peer was ever lost, none has restarted with other flags, and the total since the start counts
    // too.
    const double uptime = double(now.date + 1) - now.startTime;
    if (const double size = heartbeatSizeAt(witness);
        size > 0 && now.startTime > 0 && uptime > 10 && now.linkChanges() == double(peers))
        estimate = std::max(estimate, now.heartbeatBytes / size * heartbeatInterval / 1'000 / uptime);
    if (estimate > double(peers) - 0.25)
        witness.linkChangesWhenAllHeard = now.linkChanges();
}

} // namespace etcdscope
