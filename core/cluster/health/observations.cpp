// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/observations.h"

#include "core/cluster/health/members/peerconnection.h"
#include "core/cluster/health/members/peerview.h"

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

/// Whether the metrics of `witness` are new enough to judge its link to `peer`. Metrics from before the peer
/// came back from an outage are not.
bool hasCurrentMetricsOf(const MemberState &witness, const MemberState &peer)
{
    if (&witness == &peer || !isPeerWitness(witness) || witness.evidence.isStale)
        return false;
    return !peer.isKnownToRun() ||
           witness.metrics.back().first >= std::max(peer.unansweredAt, peer.restartedAt - Symptom::patience);
}

void addPeerObservations(std::vector<Observation> &all, const ClusterState &state, const MemberState &witness,
                         const MemberState &peer)
{
    using Kind = Observation::Kind;
    using enum PeerConnection;
    const qint64 time = witness.metrics.back().first;
    const PeerConnection verdict = peerConnection(state, witness, peer);
    if (verdict != NeedsAnotherReading && verdict != Unconfirmed)
        all.push_back({verdict == Connected ? Kind::Connected : Kind::Disconnected, witness.member.id,
                       peer.member.id, time});
    if (hasJustHeard(witness, peer.member.id))
        all.push_back({Kind::Hears, witness.member.id, peer.member.id, time});
    if (verdict == OnlyReceives)
        all.push_back({Kind::Connected, peer.member.id, witness.member.id, time});
}

std::optional<Observation> contactWith(const MemberState &one)
{
    using Kind = Observation::Kind;
    using enum MemberState::Reach;
    const quint64 id = one.member.id;
    if (one.hangs())
        return Observation{one.hang == MemberState::Hang::Database ? Kind::DatabaseHangs : Kind::LogHangs, 0,
                           id, one.answeredAt};
    const bool hangs = one.evidence.isStale ||
                       (one.evidence.failingReads.isConfirmed && one.evidence.otherLeader.since == 0);
    switch (one.reach) {
    case Answers:
    case Refuses:
        return Observation{hangs ? Kind::Hangs : Kind::Answers, 0, id, one.answeredAt};
    case Busy:
        return Observation{Kind::Hangs, 0, id, one.unansweredAt};
    case Down:
    case NeverStarted:
        return Observation{one.error && one.error->kind == ErrorKind::Timeout ? Kind::TimesOut
                                                                              : Kind::Refuses,
                           0, id, one.silentSince};
    case Asking:
    case Hidden:
    case Unknown:
    case Lost:
        break;
    }
    return std::nullopt;
}

std::optional<Observation> leaderSeenBy(const MemberState &one, const ClusterState &state)
{
    using enum Observation::Kind;
    const quint64 id = one.member.id;
    // A learner never campaigns, so it does not notice that its leader is gone.
    if (one.member.isLearner || one.evidence.isStale)
        return std::nullopt;
    if (one.answers() && state.leaderId != 0 && one.status->leaderId == state.leaderId)
        return Observation{Follows, id, state.leaderId, one.answeredAt};
    // Members briefly lack a leader in each election. Only a lasting loss counts as a broken link to it.
    if (one.answers())
        return Observation{Leaderless, id, one.evidence.otherLeader.isConfirmed ? state.leaderId : 0,
                           one.answeredAt};
    if (!one.isKnownToRun() || one.metrics.empty())
        return std::nullopt;
    const auto &[time, metrics] = one.metrics.back();
    return Observation{metrics.hasLeader > 0 ? Follows : Leaderless, id, 0, time};
}

} // namespace

std::vector<Observation> observationsOf(const ClusterState &state)
{
    std::vector<Observation> all;
    for (const MemberState &one : state.members) {
        for (const std::optional<Observation> &seen : {contactWith(one), leaderSeenBy(one, state)}) {
            if (seen)
                all.push_back(*seen);
        }
        // The v2 API has no such read without a raft entry. Its test read is too weak to settle a later
        // doubt.
        if (const Symptom &reads = one.evidence.failingReads;
            one.isKnownToRun() && reads.absentAt != 0 && !reads.isConfirmed)
            all.push_back({Observation::Kind::ServesRead, 0, one.member.id, state.isV2 ? 1 : reads.absentAt});
        for (const MemberState &peer : state.members) {
            if (hasCurrentMetricsOf(one, peer))
                addPeerObservations(all, state, one, peer);
        }
    }
    return all;
}

quint64 observedLeaderOf(const ClusterState &state)
{
    quint64 leaderId = state.leaderId;
    qint64 newest = 0;
    for (const MemberState &one : state.members) {
        if (state.leaderId != 0 || one.reach != MemberState::Reach::Refuses || one.metrics.empty() ||
            one.evidence.isStale)
            continue;
        const auto &[time, metrics] = one.metrics.back();
        if (metrics.isLeader > 0 && time >= newest) {
            newest = time;
            leaderId = one.member.id;
        }
    }
    return leaderId;
}

void confirmBrokenLinks(ClusterState &state, qint64 now)
{
    const ClusterGraph graph = state.graph();
    const auto runs = [](const MemberState &one) {
        return (one.isKnownToRun() && !one.evidence.isStale) || one.reach == MemberState::Reach::Hidden;
    };
    std::map<ClusterGraph::Ends, BrokenLink> broken;
    state.awaitsLinkTraffic = false;
    for (const ClusterGraph::Link &link : graph.links()) {
        const MemberState &first = *state.find(link.ends.first);
        const MemberState &second = *state.find(link.ends.second);
        if (link.lostBy != 0 && runs(first) && runs(second)) {
            // A broken link is confirmed only when each witness has reported it again later. Until then, one
            // witness may just have older metrics.
            const BrokenLink &former = state.brokenLinks[link.ends];
            const bool isSame =
                former.link.state == link.state && former.link.unreachable == link.unreachable;
            Symptom symptom = isSame ? former.symptom : Symptom();
            symptom.recordPresence(true, symptom.since == 0 ? now : link.time);
            broken[link.ends] = {link, symptom};
        }
        // Wait for more metrics only if the last are recent: a load balancer may never pick the member again.
        const auto awaits = [&state, now](const MemberState &witness, const MemberState &peer) {
            return hasCurrentMetricsOf(witness, peer) &&
                   witness.metrics.back().first > now - Symptom::patience &&
                   peerConnection(state, witness, peer) == PeerConnection::NeedsAnotherReading;
        };
        state.awaitsLinkTraffic |= link.lostBy == 0 && (awaits(first, second) || awaits(second, first));
    }
    state.brokenLinks = std::move(broken);
}

} // namespace etcdscope
