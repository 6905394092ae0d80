// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/clusteranswers.h"

#include <algorithm>

namespace etcdscope {

bool SessionRoutes::advertises(const Member &member, const QUrl &address) const
{
    return std::ranges::any_of(member.clientUrls.mid(0, maxMemberUrls),
                               [&](const QString &url) { return addressOf(url) == address; });
}

const EndpointProbe *ClusterAnswers::probeAt(const QUrl &address) const
{
    const auto found = probes.find(address);
    return found == probes.end() ? nullptr : &found->second;
}

void ClusterAnswers::detectLoadBalancer(const QUrl &address, quint64 former, quint64 now,
                                        const ClusterState &state)
{
    if (former != now && state.find(former) && state.find(now))
        balanced += address;
}

bool ClusterAnswers::isShared(const QUrl &address, const ClusterState &state,
                              const SessionRoutes &routes) const
{
    const auto advertisers = std::ranges::count_if(
        state.members, [&](const MemberState &one) { return routes.advertises(one.member, address); });
    return advertisers > 1 || (advertisers == 0 && balanced.contains(address));
}

/// This includes endpoints without a status. If the status is denied, the metrics give the member's ID. If
/// the status is late, they show whether a defragmentation is running.
QList<QUrl> ClusterAnswers::scrapedAddresses(const ClusterState &state, const SessionRoutes &routes) const
{
    QList<QUrl> addresses = metricsAddresses;
    for (const MemberState &one : state.members) {
        const auto probe = probes.find(one.endpoint);
        if (one.isKnownToRun() || one.reach == MemberState::Reach::Busy ||
            (probe != probes.end() && probe->second.isLate))
            addresses += one.directEndpoint();
    }
    for (const auto &[address, probe] : probes) {
        if (probe.lacksProof && probe.processStart == 0 && probe.hasAnsweredOrDeniedAccess())
            addresses += address;
    }
    for (const QUrl &address : routes.endpoints) {
        const auto probe = probes.find(address);
        if (probe == probes.end() || !probe->second.error)
            continue;
        // The metrics show who is there if the status times out. The member may be busy with its disk, or
        // wait for a login token from another cluster that has a longer raft log.
        const bool timesOut = probe->second.error->kind == ErrorKind::Timeout &&
                              (state.hasLogin || probe->second.memberId == 0);
        // A port from --listen-client-http-urls serves /metrics, although status requests fail there.
        const ErrorKind kind = probe->second.error->kind;
        const bool mayBeHttpPort =
            !probe->second.status &&
            (kind == ErrorKind::Protocol || kind == ErrorKind::Network || kind == ErrorKind::Unsupported);
        if (timesOut || mayBeHttpPort || (probe->second.isRefused() && !state.find(probe->second.memberId)))
            addresses += address;
    }
    return addresses;
}

} // namespace etcdscope
