// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/conclusions.h"

#include "core/cluster/health/findings.h"
#include "core/cluster/health/foreignclusters.h"
#include "core/cluster/health/members/memberlocation.h"
#include "core/cluster/health/members/peerconnection.h"
#include "core/cluster/health/members/peerview.h"
#include "core/cluster/health/observations.h"
#include "core/cluster/health/progress.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Sets `isEndpointRefusing` and `needsLogin`. Without a member list, it also adds the members that answer.
void readOwnProbes(ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes)
{
    state.isEndpointRefusing = state.needsLogin = false;
    // The member list may never arrive. Then add every member that answers, so that the cluster is not judged
    // by a single member that is cut off.
    const bool addsAll =
        state.listError || !state.members.empty() || std::ranges::any_of(answers.probes, [](const auto &one) {
            return one.second.status && one.second.status->leaderId == 0;
        });
    for (const auto &[address, probe] : answers.probes) {
        if (probe.isForeign)
            continue;
        if (addsAll && (probe.status || probe.memberId != 0))
            addUnlistedMember(state, answers, probe.memberId, probe.status && probe.status->isLearner);
        state.isEndpointRefusing |= probe.isRefused() && routes.endpoints.contains(address);
        state.needsLogin |= probe.wantsLogin && probe.hasAnsweredOrDeniedAccess() && !state.hasLogin;
    }
}

void findLeader(ClusterState &state, ClusterAnswers &answers, qint64 now)
{
    state.leaderId = namedLeaderOf(state);
    // If the previous leader is not a member, it was removed or the cluster was replaced. Forget the changes.
    if (!state.find(answers.lastLeaderId)) {
        answers.lastLeaderId = 0;
        state.leaderChanges.clear();
    }
    if (state.leaderId != 0 && state.leaderId != answers.lastLeaderId) {
        if (const quint64 former = std::exchange(answers.lastLeaderId, state.leaderId); former != 0)
            state.leaderChanges.push_back({now, former});
    }
    // Forget leader changes that are old, or that an outage of the former leader explains. Frequent restarts
    // have a finding of their own.
    std::erase_if(state.leaderChanges, [&](const LeaderChange &change) {
        const MemberState *const former = state.find(change.formerLeader);
        return change.time < now - 15 * 60'000 ||
               (former && std::ranges::any_of(former->outages, [&change](qint64 noticed) {
                    return noticed > change.time - 2 * pollTimes::reading && noticed < change.time + 120'000;
                }));
    });
}

void findSubstitute(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes)
{
    const bool isLost = std::ranges::all_of(routes.endpoints, [&](const QUrl &address) {
        const auto probe = answers.probes.find(address);
        return probe != answers.probes.end() && (probe->second.isSilent() || probe->second.isForeign);
    });
    const auto other = std::ranges::find_if(state.members, [](const MemberState &one) {
        return !one.member.isLearner && (one.answers() || one.reach == MemberState::Reach::Refuses);
    });
    const bool isBusy = std::ranges::count(state.members, MemberState::Reach::Busy, &MemberState::reach) > 0;
    state.substituteId = isLost && !isBusy && other != state.members.end() ? other->member.id : 0;
}

/// Whether a member that has never answered counts as down: the user has configured its endpoint, or it times
/// out on the host of a configured one. Peers are no help: they stay connected to a frozen member.
bool shouldHaveAnswered(const MemberState &one, const ClusterState &state, const ClusterAnswers &answers,
                        const SessionRoutes &routes)
{
    if (!one.error || !one.error->isOfEndpoint() || one.tlsError ||
        answers.isShared(one.endpoint, state, routes))
        return false;
    return std::ranges::any_of(routes.configured, [&one](const QUrl &given) {
        return given == one.endpoint ||
               (one.error->kind == ErrorKind::Timeout && given.host() == one.endpoint.host());
    });
}

void markSilentAsDown(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes)
{
    using enum MemberState::Reach;
    for (MemberState &one : state.members) {
        if (one.reach == Unknown && state.isListed && one.member.name.isEmpty())
            one.reach = NeverStarted;
        else if (one.reach == Unknown && shouldHaveAnswered(one, state, answers, routes))
            one.reach = Down;
    }
}

/// Sets MemberState::reach for the other members that have never answered this computer.
void classifyUnreached(ClusterState &state)
{
    using enum MemberState::Reach;
    const ClusterGraph graph = state.graph();
    for (MemberState &one : state.members) {
        const quint64 id = one.member.id;
        if (one.reach != Unknown)
            continue;
        if (id != state.leaderId && isLostByPeers(state, graph, id))
            one.reach = Lost;
        else if (id == state.leaderId || graph.isConnected(id))
            one.reach = Hidden;
    }
}

void updateFiguresAndAlarms(ClusterState &state, const ClusterAnswers &answers, qint64 now)
{
    const MemberState *const leader = state.find(state.leaderId);
    state.alarms = answers.alarms;
    const qint64 metricsLife =
        2 * pollTimes::reading + (answers.hasSparseMetrics ? DiskTrend::slowDiskWindowMilliseconds() : 0);
    double fastest = qInf();
    for (const MemberState &one : state.members)
        fastest = one.answers() ? std::min(fastest, one.now[Figure::RoundTrip]) : fastest;
    for (MemberState &one : state.members) {
        if (!one.isUnreachable() && !one.metrics.empty() && one.metrics.back().first < now - metricsLife)
            one.forgetMetrics();
        const auto scrape = answers.scrapes.find(one.directEndpoint());
        one.lacksMetrics = one.isKnownToRun() && one.metrics.empty() && scrape != answers.scrapes.end() &&
                           scrape->second.failures > 0;
        std::erase_if(one.outages, [now](qint64 moment) { return moment < now - MemberState::outageSpan; });
        if (one.isUnreachable())
            one.forgetActivity();
        if (!one.answers()) {
            one.now[Figure::Behind] = qQNaN();
            continue;
        }
        if (one.now[Figure::RoundTrip] > fastest + alertLimits::peerRoundTrip)
            one.lateAt = one.answeredAt;
        // A member that answers much more slowly than the leader reports an old index, so its lag is unknown.
        if (!leader || !leader->answers() || one.appliedIndex() <= 0 ||
            (one.now[Figure::RoundTrip] - leader->now[Figure::RoundTrip]) * 1'000 > pollTimes::answer)
            one.now[Figure::Behind] = qQNaN();
        else if (std::abs(leader->answeredAt - one.answeredAt) < pollTimes::answer)
            one.now[Figure::Behind] =
                double(std::max<qint64>(leader->appliedIndex() - one.appliedIndex(), 0));
        for (const Alarm &alarm : one.status->alarms) {
            if (std::ranges::count(state.alarms, alarm) == 0 && state.alarms.size() < maxListedMembers)
                state.alarms.push_back(alarm);
        }
    }
}

void copyHandshakes(ClusterState &state, const ClusterAnswers &answers)
{
    for (MemberState &one : state.members) {
        const auto found = answers.handshakes.find(one.directEndpoint());
        if (!one.isKnownToRun() || found == answers.handshakes.end())
            continue;
        const Handshake &seen = found->second;
        if (!seen.error) {
            one.certificates = seen.certificates;
            state.clientCertificates = seen.clientCertificates;
        } else if (one.directEndpoint() == one.ownEndpoint) {
            one.tlsError = seen.error;
            one.certificates.clear();
        }
    }
}

} // namespace

void drawConclusions(ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes, qint64 now)
{
    state.link = answers.link;
    findReplacement(state, answers, routes);
    readOwnProbes(state, answers, routes);
    checkStandIns(state, answers, routes);
    locateMembers(state, answers, routes, now);
    for (MemberState &one : state.members) {
        if (state.listHidesLearners && !one.metrics.empty())
            one.member.isLearner = one.metrics.back().second.isLearner > 0;
    }
    markSilentAsDown(state, answers, routes);
    checkProgress(state);
    findLeader(state, answers, now);
    findSubstitute(state, answers, routes);
    classifyUnreached(state);
    updateFiguresAndAlarms(state, answers, now);
    const QSet<QUrl> checked = handshakeAddresses(state, answers, routes);
    std::erase_if(answers.handshakes, [&checked](const auto &one) { return !checked.contains(one.first); });
    copyHandshakes(state, answers);
    findStrays(state, answers, routes);
    compareMembers(state);
    confirmBrokenLinks(state, now);
}

quint64 addScrapedMetrics(ClusterState &state, ClusterAnswers &answers, const QUrl &address,
                          Result<Metrics> metrics, qint64 now)
{
    MetricsScrape &scrape = answers.scrapes[address];
    const auto asked = std::ranges::find(state.members, address, &MemberState::endpoint);
    MemberState *owner = asked == state.members.end() ? nullptr : &*asked;
    // A Hidden member (running, but unreachable from here) is seen only through its metrics. If reading them
    // fails, drop the old ones, or they would still count as evidence for its links.
    if (MemberState *const former = state.find(scrape.memberId);
        former && !metrics && former->reach == MemberState::Reach::Hidden)
        former->forgetMetrics();
    scrape.memberId = metrics ? metrics->memberId : 0;
    scrape.failures = metrics ? 0 : scrape.failures + 1;
    if (const auto probe = answers.probes.find(address); probe != answers.probes.end() && metrics) {
        probe->second.processStart = metrics->startTime;
        if (probe->second.lacksProof) // these may be a twin's figures
            return 0;
    }
    if (scrape.memberId != 0) {
        const auto probe = answers.probes.find(address);
        if (probe != answers.probes.end()) // a balancer may send status and metrics to different members
            answers.detectLoadBalancer(address, probe->second.memberId, scrape.memberId, state);
        if (probe != answers.probes.end() && probe->second.error) {
            probe->second.peerCount = metrics->activePeerCount();
            probe->second.memberId = scrape.memberId;
            if (state.listError || metrics->hasLeader == 0)
                addUnlistedMember(state, answers, scrape.memberId, metrics->isLearner > 0);
        }
        owner = state.find(scrape.memberId);
    }
    scrape.error.reset();
    if (!metrics) {
        scrape.error = metrics.error();
    } else if (!owner) {
        scrape.error = Error{.kind = ErrorKind::Protocol,
                             .detail = QStringLiteral("the metrics are of no member of this cluster")};
    } else {
        owner->takeMetrics(std::move(*metrics), now);
        recordPeerOutages(state, *owner);
        recordHeartbeatRate(*owner);
        return owner->member.id;
    }
    return 0;
}

QSet<QUrl> handshakeAddresses(const ClusterState &state, const ClusterAnswers &answers,
                              const SessionRoutes &routes)
{
    QSet<QUrl> addresses;
    for (const auto &[address, probe] : answers.probes) {
        if (probe.hasAnsweredOrDeniedAccess() && !probe.isForeign && routes.configured.contains(address))
            addresses += address;
    }
    for (const MemberState &one : state.members) {
        if (one.isKnownToRun())
            addresses += one.directEndpoint();
    }
    return addresses;
}

} // namespace etcdscope
