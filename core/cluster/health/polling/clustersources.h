// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/handshakechecks.h"
#include "core/cluster/health/peercertificatechecks.h"
#include "core/cluster/health/polling/clusteranswers.h"

#include <QList>
#include <QSet>
#include <QUrl>

#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

/// How a monitor reaches its cluster. The services are borrowed.
struct ClusterSources
{
    Members &members;
    Maintenance &maintenance;
    /// The endpoints of the session, the one in use first.
    std::function<QList<QUrl>()> endpoints;
    /// Returns where to ask a member that advertises this URL; empty = nowhere.
    std::function<QUrl(const QString &advertised)> addressOf;
    /// Reads /metrics at an endpoint. If `address` has a path, it is used as the whole URL.
    std::function<Call<Metrics>(const QUrl &address)> fetchMetrics;
    /// Reads the active alarm from /health, without a login. Fails if that could add a raft log entry.
    std::function<Call<std::vector<Alarm>>(const QUrl &endpoint)> fetchAlarms;
    /// The endpoints that the user has given.
    QList<QUrl> configured;
    /// The ID of the cluster that the session is tied to; 0 = not known yet.
    std::function<quint64()> clusterId;
    /// Addresses that report the same cluster ID but belong to another cluster. The session must not fail
    /// over to them. The monitor keeps this set up to date.
    QSet<QUrl> &splitOff;
    /// Gives up a silent connection, so that the next request opens a new one.
    std::function<void(const QUrl &address)> reconnect;
    /// Whether bulk data is passing to or from this address. A late answer is then not the member's fault.
    std::function<bool(const QUrl &address)> isBusy;
    /// The speed of the network link to the endpoint in use. LinkSpeed::isBusy is set if any address is busy.
    std::function<LinkSpeed()> link;
    std::function<bool()> hasLogin;
    /// These two supply ClusterState::endpoint and ClusterState::showsCertificate.
    std::function<QString()> endpointText;
    std::function<bool()> showsCertificate;
    /// Whether authentication is enabled. Fails if unsure, because a client certificate can act as a login.
    std::function<Call<bool>()> isAuthenticationRequired;
    HandshakeChecks::Connect handshake;
    /// TLS is pinned to one server name or to certain certificates, which other members may fail to match.
    bool pinsServer = false;
    /// The cluster ID seen at this endpoint, if it is not the session's own cluster; 0 = none.
    std::function<quint64(const QUrl &endpoint)> foreignId;
    /// Whether the user has planned a restore from a snapshot that gives the cluster this ID.
    std::function<bool(quint64 clusterId)> isExpected;
    std::function<bool()> isTunnelDown;
    bool isV2 = false;
    PeerCertificateChecks::Connect readPeerCertificate = {};
    /// These two ask only the member at `address`, without a quorum. They are empty for the v2 API.
    std::function<Call<MemberState::KeyCount>(const QUrl &address)> countKeys = {};
    std::function<std::unique_ptr<SnapshotStream>(const QUrl &address)> openSnapshot = {};

    [[nodiscard]] SessionRoutes routes() const
    {
        return {.endpoints = endpoints(),
                .configured = configured,
                .addressOf = addressOf,
                .clusterId = clusterId(),
                .foreignId = foreignId,
                .isExpected = isExpected,
                .pinsServer = pinsServer};
    }
};

} // namespace etcdscope
