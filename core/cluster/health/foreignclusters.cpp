// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/foreignclusters.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace etcdscope {

namespace {

/// Finds endpoints that report the same member ID but have different raft logs. Separate servers that were
/// started with the same flags have the same IDs, so only their raft indexes tell them apart.
void findTwins(ClusterAnswers &answers, const SessionRoutes &routes)
{
    for (auto &entry : answers.probes) {
        EndpointProbe &probe = entry.second;
        if (probe.status && probe.status->raftIndex >= probe.twinIndex) {
            probe.twin = {};
            probe.twinIndex = 0;
        }
        if (!probe.answers() || !routes.configured.contains(entry.first)) {
            probe.twin = {};
            continue;
        }
        qint64 highest = 0;
        for (const auto &[address, other] : answers.probes) {
            if (other.answers() && other.memberId == probe.memberId && routes.configured.contains(address))
                highest = std::max(highest, other.status->raftIndex);
        }
        probe.twinIndex = probe.twin.since != 0 ? std::min(probe.twinIndex, highest) : highest;
        probe.twin.recordPresence(probe.status->raftIndex < probe.twinIndex, probe.answeredAt);
    }
}

/// The cluster has split, and one side refuses our login, so only the other side can be shown. If the
/// refusing side's metrics show that it is larger, reports the shown members as the ones that split off.
void blameSmallerSide(ClusterState &state, const ClusterAnswers &answers)
{
    const auto isOfLarger = [&](const StrayEndpoint &stray) {
        return stray.isForeign && !stray.status &&
               answers.probes.at(stray.endpoint).peerCount >= state.members.size();
    };
    if (state.runningVoters().empty() || std::erase_if(state.strays, isOfLarger) == 0)
        return;
    for (const MemberState *one : state.runningVoters())
        state.strays.push_back({one->endpoint, one->member.id, true, one->status, {}, one->answeredAt});
}

/// Linux derives a start time from the time of the boot, which can be read a whole second off.
bool isSameProcess(const EndpointProbe &one, const EndpointProbe &other)
{
    const double difference = one.processStart - other.processStart;
    return one.processStart > 0 && std::abs(difference) < 1.5 &&
           std::abs(std::remainder(difference, 1)) < 0.005;
}

} // namespace

void checkStandIns(const ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes)
{
    for (auto &entry : answers.probes) {
        EndpointProbe &probe = entry.second;
        const auto known = std::ranges::find_if(routes.endpoints, [&](const QUrl &address) {
            const EndpointProbe *const own = answers.probeAt(address);
            return own && !own->isForeign && own->memberId == probe.memberId &&
                   !answers.isShared(address, state, routes);
        });
        probe.lacksProof = false;
        if (probe.memberId == 0 || known == routes.endpoints.end() || routes.endpoints.contains(entry.first))
            continue;
        const EndpointProbe &own = answers.probes.at(*known);
        // Another process may have taken the address since it last answered.
        if (!probe.hasAnsweredOrDeniedAccess() || probe.ownProcessStart != own.processStart)
            probe.processStart = 0;
        probe.ownProcessStart = own.processStart;
        if (probe.processStart > 0 && own.processStart > 0 && own.hasAnsweredOrDeniedAccess())
            probe.wasTwin = !isSameProcess(probe, own);
        const auto vouches = [&probe](const auto &other) {
            const EndpointProbe &peer = other.second;
            if (peer.memberId == probe.memberId || peer.isForeign || !peer.hasAnsweredOrDeniedAccess())
                return false;
            return peer.memberId != 0 &&
                   (!peer.answers() || !probe.answers() || !areDifferentClusters(peer.view(), probe.view()));
        };
        probe.lacksProof = !isSameProcess(probe, own) && (probe.wasTwin || own.hasAnsweredOrDeniedAccess() ||
                                                          std::ranges::none_of(answers.probes, vouches));
    }
}

QUrl markForeignEndpoints(const ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes,
                          QSet<QUrl> &splitOff, qint64 now)
{
    findTwins(answers, routes);
    const quint64 ownId = routes.clusterId;
    const QUrl inUse = routes.endpoints.value(0);
    const auto mayBeTwins = [](const EndpointProbe &one, const EndpointProbe &other) {
        return one.memberId == other.memberId && one.status && other.status &&
               one.status->raftIndex != other.status->raftIndex;
    };
    const auto differ = [&mayBeTwins](const EndpointProbe &one, const EndpointProbe &other) {
        return (mayBeTwins(one, other) && (one.twin.isConfirmed || other.twin.isConfirmed)) ||
               areDifferentClusters(one.view(), other.view());
    };
    const auto hasOwnId = [&](const auto &entry) {
        const EndpointProbe &probe = entry.second;
        const auto mayBeOwn = [ownId](quint64 id) { return ownId == 0 || id == 0 || id == ownId; };
        return probe.answers() && !splitOff.contains(entry.first) && mayBeOwn(probe.status->clusterId);
    };
    const bool doesOwnAnswer = std::ranges::any_of(answers.probes, hasOwnId);

    QUrl best;
    std::tuple<qsizetype, size_t, bool> bestRank;
    for (const auto &entry : answers.probes) {
        const auto &[address, probe] = entry;
        if (!hasOwnId(entry) && !(doesOwnAnswer && probe.answers() && routes.configured.contains(address)))
            continue;
        QSet<quint64> agreeing;
        for (const auto &other : answers.probes) {
            if (other.second.answers() && !differ(probe, other.second))
                agreeing += other.second.memberId;
        }
        const std::tuple rank(agreeing.size(), probe.members ? probe.members->size() : 0, address == inUse);
        if (rank > bestRank) {
            best = address;
            bestRank = rank;
        }
    }

    const auto used = answers.probes.find(inUse);
    const bool isUsable = used != answers.probes.end() && hasOwnId(*used);
    for (auto &[address, probe] : answers.probes) {
        const auto scrape = answers.scrapes.find(address);
        const bool hasMetrics = scrape != answers.scrapes.end() &&
                                scrape->second.memberId == probe.memberId && probe.error &&
                                probe.error->kind == ErrorKind::Timeout;
        const bool isThere = probe.answers() || probe.isRefused() || hasMetrics;
        probe.unlisted.recordPresence(isThere && state.isListed && probe.memberId != 0 &&
                                          !state.find(probe.memberId),
                                      hasMetrics ? now : probe.answeredAt);
        // A member that starts afresh with the same peer URL gets the same member ID. If it denies the status
        // request, only the cluster ID that the session saw at login shows that it is foreign.
        const bool isOtherAtLogin = probe.isRefused() && routes.foreignId(address) != 0;
        probe.isForeign = probe.answers() ? best.isEmpty() || differ(answers.probes[best], probe)
                                          : probe.unlisted.isConfirmed || isOtherAtLogin;
        if (!probe.answers() || !probe.members || !isUsable)
            continue;
        if (probe.view().status.clusterId == ownId && differ(used->second, probe))
            splitOff += address;
        else if (!mayBeTwins(used->second, probe))
            splitOff -= address;
    }

    return used != answers.probes.end() && used->second.isForeign ? best : QUrl();
}

void findReplacement(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes)
{
    QSet<quint64> ids;
    bool isOwnThere = false;
    bool isAtEndpoint = false;
    bool isLeaderless = false;
    for (const auto &[address, probe] : answers.probes) {
        if (!probe.hasAnsweredOrDeniedAccess())
            continue;
        isOwnThere |= !probe.isForeign;
        isAtEndpoint |= routes.endpoints.contains(address);
        isLeaderless |= probe.answers() && probe.status->leaderId == 0;
        ids += probe.answers() ? probe.status->clusterId : routes.foreignId(address);
    }
    ids -= 0;
    const bool isReplaced = !isOwnThere && isAtEndpoint && ids.size() == 1 && !ids.contains(routes.clusterId);
    state.replacementId = isReplaced ? *ids.cbegin() : 0;
    state.isRestoreFinished = isReplaced && !isLeaderless && routes.isExpected(state.replacementId);
}

void findStrays(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes)
{
    using enum MemberState::Reach;
    state.strays.clear();
    state.isCheckingEndpoints = false;
    const QList<QUrl> scraped = answers.scrapedAddresses(state, routes);
    // While a member is down, do not report a silent endpoint as dead too: it may be that member's address.
    const bool isAnyMissing = std::ranges::any_of(state.members, [&](const MemberState &one) {
        return one.isUnreachable() && !routes.configured.contains(one.endpoint);
    });
    for (const auto &[address, probe] : answers.probes) {
        const bool isConfigured = routes.configured.contains(address);
        StrayEndpoint stray{.endpoint = address,
                            .isForeign = probe.isForeign,
                            .status = probe.answers() ? probe.status : std::nullopt,
                            .error = probe.error,
                            .time = std::max(probe.answeredAt, probe.unansweredAt)};
        // If the status has failed, wait for the metrics to show which member is at this address.
        const auto scrape = answers.scrapes.find(address);
        const bool isUnidentified = probe.error && probe.memberId == 0 && !probe.isLate;
        const bool isScrapePending = scrape == answers.scrapes.end() || scrape->second.sentAt == 0 ||
                                     (scrape->second.isAsking && scrape->second.failures == 0);
        const bool awaitsMetrics = isUnidentified && scraped.contains(address) && isScrapePending;
        const bool isAskedAgain = probe.isIdle && !state.find(probe.memberId);
        const bool mayBeUnlisted = probe.unlisted.isSuspected() && !probe.isForeign;
        const bool isUndecided = stray.time == 0 || awaitsMetrics || isAskedAgain || mayBeUnlisted;
        state.isCheckingEndpoints |= isConfigured && isUndecided;
        const auto owner = std::ranges::find(state.members, address, &MemberState::endpoint);
        // A failed handshake is blamed on the address, unless that is known to be a member's own address.
        const bool isOfMember = std::ranges::count(state.members, address, &MemberState::ownEndpoint) > 0;
        if (const auto seen = answers.handshakes.find(address);
            seen != answers.handshakes.end() && seen->second.error && !isOfMember) {
            state.strays.push_back({.endpoint = address, .error = seen->second.error, .time = stray.time});
            continue;
        }
        if (owner == state.members.end()) {
            const bool isOfNoMember = !state.members.empty() && !state.find(probe.memberId) && !isAnyMissing;
            const bool isDead = probe.isSilent() && isOfNoMember && !awaitsMetrics;
            const bool leadsElsewhere = probe.isForeign || probe.unlisted.isConfirmed;
            if (isConfigured && (leadsElsewhere || isDead || isCertificateFault(probe.error)))
                state.strays.push_back(stray);
            continue;
        }
        // Another cluster at a member's address marks the member as down only if the address is surely its
        // own: an advertised address such as localhost:2379 can lead to an unrelated server from here.
        const bool isOwnAddress =
            isConfigured || owner->isUnreachable() || probe.memberId == owner->member.id;
        if (probe.isForeign && isOwnAddress) {
            owner->reach = Down;
            owner->forgetActivity();
            stray.memberId = owner->member.id;
            state.strays.push_back(stray);
        }
    }
    blameSmallerSide(state, answers);
}

} // namespace etcdscope
