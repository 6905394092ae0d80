// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/peerconnection.h"

#include "core/cluster/peerview.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>
#include <vector>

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

/// Whether the member's active peers gauge still counts a peer whose link hangs, as it does from etcd 3.5 on.
/// The member's own version counts too, because the cluster version is not raised while a member is down.
bool missesHangingLinks(const MemberState &member)
{
    const QVersionNumber own =
        member.status ? QVersionNumber::fromString(QLatin1String(member.status->version)) : QVersionNumber();
    return std::max(own, member.metrics.back().second.clusterVersion) >= QVersionNumber(3, 5);
}

/// How many peers a follower has heard in an interval. etcd reports received heartbeat bytes only as one
/// total. Each peer should send as many as this follower sends to another follower, so dividing the total by
/// that amount gives the number of peers heard.
struct HeardPeers
{
    enum class Interval {
        Useless, ///< the member is no follower, or sends to no other follower
        Changed, ///< a connection or the leader has changed in it
        TooShort,
        Short, ///< gives only a rough count
        Long,
    };

    Interval interval = Interval::Useless;
    double count = 0;
    /// `count` can be off by this factor. Links send their heartbeats at different moments, so one may have
    /// an extra heartbeat in the interval.
    double error = 1;
};

/// The interval is Long if it can distinguish `peers` from one less.
HeardPeers heardPeersOf(const MemberState &follower, qint64 peers)
{
    using enum HeardPeers::Interval;
    const auto &[time, now] = follower.metrics.back();
    const TimedMetrics *const distant = readingBefore(follower, 2 * peers * heartbeatInterval + 1'000);
    const auto &[since, before] = distant ? *distant : follower.metrics.front();
    if (now.isLeader > 0 || now.hasLeader == 0)
        return {Useless};
    if (before.hasLeader == 0 || now.leaderChanges != before.leaderChanges)
        return {Changed};
    double sent = 0; // the most bytes sent to one follower; a lower figure could hide a silent peer
    for (const auto &[id, counters] : now.peers) {
        const PeerCounters then = before.peer(id);
        if (counters.active != then.active || counters.losses != then.losses)
            return {Changed};
        if (counters.receivedBytes == then.receivedBytes && counters.sentBytes > then.sentBytes)
            sent = std::max(sent, counters.sentBytes - then.sentBytes);
    }
    if (time - since < twoHeartbeats)
        return {TooShort};
    if (sent == 0)
        return {Useless};
    constexpr qint64 jitter = 500;
    const double beats = std::floor(double(time - since - jitter) / heartbeatInterval);
    return {distant ? Long : Short, (now.heartbeatBytes - before.heartbeatBytes) / sent, (beats + 1) / beats};
}

/// How many of a follower's active peers send it no heartbeats.
struct SilentPeers
{
    int count = 0;
    bool needsMoreTime = false;
    bool isMeasured = false;
};

SilentPeers silentPeersOf(const MemberState &follower)
{
    using enum HeardPeers::Interval;
    const auto peers = qint64(follower.metrics.back().second.activePeerCount());
    const HeardPeers heard = heardPeersOf(follower, peers);
    if (!missesHangingLinks(follower) || heard.interval == Useless)
        return {};
    if (heard.interval != Long)
        return {.needsMoreTime = heard.interval != Short || heard.count < double(peers) - 0.25};
    const bool isAnySilent = heard.count < double(peers) / heard.error - 0.01;
    return {.count = isAnySilent ? std::max(1, int(std::lround(double(peers) - heard.count))) : 0,
            .isMeasured = true};
}

/// Decides whether `peer` is among the peers that the follower `witness` does not hear.
PeerConnection connectionByHeartbeats(const ClusterState &state, const MemberState &witness,
                                      const MemberState &peer)
{
    using enum PeerConnection;
    const SilentPeers silent = silentPeersOf(witness);
    if (silent.count == 0)
        return silent.needsMoreTime ? NeedsAnotherReading : Connected;
    std::vector<const MemberState *> suspects;
    for (const MemberState &other : state.members) {
        const quint64 id = other.member.id;
        if (witness.metrics.back().second.peer(id).active == 0 || hasHeard(witness, id, aboutOneHeartbeat))
            continue;
        const SilentPeers ofOther = isPeerWitness(other) ? silentPeersOf(other) : SilentPeers();
        if (!ofOther.isMeasured || ofOther.count > 0) // a peer that hears all others is not the silent one
            suspects.push_back(&other);
    }
    if (std::ranges::count_if(suspects, &MemberState::isUnreachable) >= silent.count)
        return peer.isUnreachable() ? Disconnected : Connected;
    const bool isCertain = std::ssize(suspects) <= silent.count && std::ranges::count(suspects, &peer) > 0;
    return isCertain ? Disconnected : Unconfirmed;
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
PeerConnection connectionBySentBytes(const MemberState &witness, quint64 peerId)
{
    using enum PeerConnection;
    const PeerCounters now = witness.metrics.back().second.peer(peerId);
    const auto wasHigher = [&](const TimedMetrics &reading) {
        return reading.second.peer(peerId).active > now.active;
    };
    if (std::ranges::any_of(witness.metrics, wasHigher))
        return Disconnected;
    const std::optional<PeerCounters> recent = trafficWith(witness, peerId, aboutOneHeartbeat);
    const bool isStillSending = recent && recent->sentBytes > 0;
    if (now.losses == 0 || now.active > 1 || now.sentBytes == 0 || isStillSending)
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
    using enum HeardPeers::Interval;
    const Metrics &now = witness.metrics.back().second;
    const quint64 id = peer.member.id;
    const bool isHeard = hasHeard(witness, id, aboutOneHeartbeat);
    const PeerConnection byGauge = isHeard ? OnlyReceives : Disconnected;
    const std::optional<PeerCounters> traffic = trafficWith(witness, id, twoHeartbeats);
    if (now.peer(id).losses == 0 || (traffic && traffic->sentBytes == 0))
        return byGauge;
    const auto active = double(now.activePeerCount());
    const HeardPeers heard = heardPeersOf(witness, qint64(active) + 1);
    if (heard.count / heard.error > active + 0.01)
        return isHeard ? Connected : Unconfirmed;
    const bool mayHearMore = heard.interval == TooShort || heard.interval == Short;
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
    if (isSilentFollower(witness, peer) || (recent && metrics.hasLeader == 0 && id == state.leaderId))
        return Disconnected;
    if (const PeerConnection connection = connectionBySentBytes(witness, id); connection != Connected)
        return connection;
    if (!missesHangingLinks(witness))
        return Connected;
    // A member without a leader keeps requesting votes, so its byte counters no longer measure heartbeats.
    if (metrics.hasLeader == 0)
        return Unconfirmed;
    if (metrics.isLeader > 0)
        return trafficWith(witness, id, twoHeartbeats) ? Unconfirmed : NeedsAnotherReading;
    return connectionByHeartbeats(state, witness, peer);
}

} // namespace etcdscope
