// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/members/peerview.h"

#include "core/cluster/health/findings.h"

#include <QDateTime>

#include <algorithm>
#include <set>
#include <vector>

namespace etcdscope {

namespace {

bool isWithMajority(const MemberState &witness)
{
    const Metrics &metrics = witness.metrics.back().second;
    return metrics.hasLeader > 0 && metrics.activePeerCount() > 0 &&
           !witness.evidence.failingReads.isConfirmed;
}

template<class Value> Value valueOfPeer(const std::map<quint64, Value> &values, quint64 id)
{
    const auto found = values.find(id);
    return found == values.end() ? Value() : found->second;
}

struct PeerLink
{
    quint64 from = 0;
    quint64 to = 0;
    double p99 = 0;
    bool isSlow = false;
};

/// One probe round gives this many RTT samples per peer. etcd runs a round every 30 seconds.
constexpr double samplesOfOneRound = 2;

std::vector<PeerLink> measuredLinks(const ClusterState &state)
{
    std::vector<PeerLink> links;
    for (const MemberState &witness : state.members) {
        if (!isPeerWitness(witness))
            continue;
        for (const auto &[to, now] : witness.metrics.back().second.roundTripTo) {
            const auto &[since, earlier] = witness.metrics.front();
            const Histogram before = valueOfPeer(earlier.roundTripTo, to);
            const double p99 = provenPercentile99(before, now);
            const MemberState *const peer = state.find(to);
            if (qIsNaN(p99) || !peer || peer->isUnreachable())
                continue;
            // A link is slow after two slow samples. One is enough if the peer also answers this computer
            // late, because etcd smooths its samples, so those of an overloaded member rise slowly.
            const double nearLimit = countNearOrAbove(before, now, alertLimits::peerRoundTrip);
            const bool isSlow = peer->lateAt > since
                                    ? nearLimit >= 1
                                    : p99 > alertLimits::peerRoundTrip && nearLimit >= samplesOfOneRound;
            links.push_back({witness.member.id, to, p99, isSlow});
        }
    }
    return links;
}

} // namespace

/// A server whose metrics lack its own member ID does not give the IDs of its peers either.
bool isPeerWitness(const MemberState &one)
{
    return !one.isUnreachable() && !one.metrics.empty() && one.metrics.back().second.memberId != 0;
}

bool isLostByPeers(const ClusterState &state, const ClusterGraph &graph, quint64 id)
{
    return !graph.isConnected(id) &&
           std::ranges::any_of(graph.witnessesOfLoss(id), [&state](quint64 witnessId) {
               const MemberState &witness = *state.find(witnessId);
               return isPeerWitness(witness) && (isWithMajority(witness) || !witness.ownEndpoint.isEmpty());
           });
}

void recordPeerOutages(ClusterState &state, const MemberState &witness)
{
    if (witness.metrics.size() < 2 || !isWithMajority(witness))
        return;
    const auto &[after, before] = witness.metrics[witness.metrics.size() - 2];
    const auto &[time, now] = witness.metrics.back();
    std::vector<MemberState *> lost;
    for (MemberState &peer : state.members) {
        if (now.peer(peer.member.id).losses > before.peer(peer.member.id).losses)
            lost.push_back(&peer);
    }
    if (lost.size() + 1 >= state.members.size()) // it lost all peers, so the witness itself was away
        return;
    for (MemberState *const peer : lost) {
        if (peer->metrics.empty())
            peer->noteOutage(after, time);
    }
}

/// A slow round trip is blamed on the receiver. The sender is blamed instead if it has no fast link, and the
/// receiver has a fast link or fewer slow ones.
std::map<quint64, double> slowPeersOf(const ClusterState &state)
{
    const std::vector<PeerLink> links = measuredLinks(state);
    std::map<quint64, std::set<quint64>> slow; // each member's peers with a slow RTT in either direction
    std::set<quint64> withFastLink;
    for (const PeerLink &link : links) {
        if (link.isSlow) {
            slow[link.from].insert(link.to);
            slow[link.to].insert(link.from);
        }
    }
    for (const PeerLink &link : links) {
        if (!slow[link.from].contains(link.to))
            withFastLink.insert({link.from, link.to});
    }
    std::map<quint64, double> blamed;
    for (const PeerLink &link : links) {
        if (!link.isSlow)
            continue;
        const bool isOfSender =
            !withFastLink.contains(link.from) &&
            (withFastLink.contains(link.to) || slow[link.from].size() > slow[link.to].size());
        double &worst = blamed[isOfSender ? link.from : link.to];
        worst = std::max(worst, link.p99);
    }
    return blamed;
}

int repeatedLateAnswersOf(const ClusterState &state, const MemberState &one)
{
    constexpr int enough = RecentAnswers::capacity / 2;
    const auto isPrompt = [](const MemberState &other) {
        return other.answers() && other.recentAnswers.count() >= enough &&
               other.recentAnswers.countLaterThan(alertLimits::peerRoundTrip) <= 1;
    };
    const int late = one.answers() ? one.recentAnswers.countLaterThan(alertLimits::peerRoundTrip) : 0;
    return late >= enough && std::ranges::any_of(state.members, isPrompt) ? late : 0;
}

/// The peers' counters of slow round trips and lost connections have no timestamps. So they count only if the
/// member has also answered late, or has just restarted.
bool needsLongerPolling(const ClusterState &state)
{
    constexpr double young = 20; // a process younger than this many seconds has just restarted
    // Far below the limit for a late answer, because two answers of a starved member may differ only a
    // little.
    constexpr double unevenSeconds = 0.05;
    for (const MemberState &one : state.members) {
        const int answers = one.answers() ? one.recentAnswers.count() : 0;
        if (state.members.size() > 1 && answers > 1 && answers < RecentAnswers::capacity &&
            2 * one.recentAnswers.countLaterThan(unevenSeconds) >= answers)
            return true;
        const bool isYoung = std::abs(double(QDateTime::currentSecsSinceEpoch()) - one.processStart) < young;
        for (const MemberState &witness : state.members) {
            if (!isPeerWitness(witness))
                continue;
            const Metrics &metrics = witness.metrics.back().second;
            const double slowSamples = countNearOrAbove({}, valueOfPeer(metrics.roundTripTo, one.member.id),
                                                        alertLimits::peerRoundTrip);
            if ((one.lateAt != 0 && slowSamples >= samplesOfOneRound) ||
                (isYoung && metrics.peer(one.member.id).losses >= alertLimits::outages))
                return true;
        }
    }
    return false;
}

} // namespace etcdscope
