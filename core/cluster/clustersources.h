// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusteranswers.h"
#include "core/cluster/handshakechecks.h"
#include "core/cluster/peercertificatechecks.h"

#include <QList>
#include <QSet>
#include <QUrl>

#include <functional>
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
    /// `address` is an endpoint, or a whole URL with a path.
    std::function<Call<Metrics>(const QUrl &address)> fetchMetrics;
    /// Reads the alarm that /health names. That needs no login. Fails where it would add to the raft log.
    std::function<Call<std::vector<Alarm>>(const QUrl &endpoint)> fetchAlarms;
    /// The endpoints that the user has given.
    QList<QUrl> configured;
    /// The ID of the cluster that the session is tied to; 0 = not known yet.
    std::function<quint64()> clusterId;
    /// The addresses with that ID that the session must not fail over to. The monitor keeps this up to date.
    QSet<QUrl> &splitOff;
    /// Gives up a silent connection, so that the next request opens a new one.
    std::function<void(const QUrl &address)> reconnect;
    /// Bulk data is under way to or from this address, so a late answer says nothing about its member.
    std::function<bool(const QUrl &address)> isBusy;
    /// The link to the endpoint in use. It is busy while isBusy() holds for any address.
    std::function<LinkSpeed()> link;
    std::function<bool()> hasLogin;
    /// See ClusterState::endpoint and ClusterState::showsCertificate.
    std::function<QString()> endpointText;
    std::function<bool()> showsCertificate;
    /// See Access::isRequired(). It fails if a client certificate may stand for a user.
    std::function<Call<bool>()> isAuthenticationRequired;
    HandshakeChecks::Connect handshake;
    /// The session accepts only one server name or certain certificates, which other members need not have.
    bool pinsServer = false;
    /// The ID of the other cluster that the session has met at this endpoint; 0 = none.
    std::function<quint64(const QUrl &endpoint)> foreignId;
    /// See ClusterIdentity::isExpected().
    std::function<bool(quint64 clusterId)> isExpected;
    std::function<bool()> isTunnelDown;
    bool isV2 = false;
    PeerCertificateChecks::Connect findExpiredCertificate = {};

    /// The session's addresses and identity as they are now.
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
