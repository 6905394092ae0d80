// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>
#include <QSet>
#include <QUrl>

#include <functional>
#include <map>
#include <memory>

namespace etcdscope {

class WriteConnections;

/// Ties a session to the first cluster ID that it sees. An endpoint with another ID is *foreign*. Both APIs
/// check every response. They write only to an endpoint that has shown the ID since its last failure, and
/// only over a connection that has shown it too, see WriteConnections.
class ClusterIdentity final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterIdentity)

public:
    /// A proxy may pass each of these to another server.
    enum class Protocol { Grpc, Gateway, V2 };

    /// `isJobWritingTo` tells whether a job is writing to an endpoint, even if it is between two requests.
    explicit ClusterIdentity(std::function<bool(const QUrl &)> isJobWritingTo);

    [[nodiscard]] quint64 id() const { return m_id; } ///< 0 = none was seen yet

    /// Records the cluster ID of a response (0 = it had none). Returns false if it is from another cluster.
    bool verify(const QUrl &endpoint, quint64 clusterId);
    /// The endpoint must be verified again after a failed call, because another server may now answer there.
    void recordFailure(const QUrl &endpoint, const Error &error);
    /// A write to this endpoint has to wait until verify() has accepted it.
    [[nodiscard]] bool needsVerifying(const QUrl &endpoint) const
    {
        return m_id != 0 && !m_verified.contains(endpoint);
    }
    [[nodiscard]] std::shared_ptr<WriteConnections> writeConnections(const QUrl &endpoint, Protocol protocol);
    /// Endpoints that split off with --force-new-cluster. verify() rejects them despite their equal ID.
    [[nodiscard]] QSet<QUrl> &splitOffEndpoints() { return m_splitOff; }

    /// The endpoints that were rejected, with their cluster IDs.
    [[nodiscard]] const QHash<QUrl, quint64> &endpointsOfOtherClusters() const { return m_foreign; }
    /// Remembers the ID that the cluster will have after a restore plan that the user was shown.
    void expect(quint64 clusterId) { m_expected += clusterId; }
    [[nodiscard]] bool isExpected(quint64 clusterId) const { return m_expected.contains(clusterId); }
    /// The user has chosen to continue with this cluster.
    void switchTo(quint64 clusterId);

    [[nodiscard]] static Error mismatch(RequestFate fate);
    [[nodiscard]] static bool isMismatch(const Error &error);

signals:
    /// Another cluster has answered at `endpoint` while the session was writing there. The signal comes at
    /// once without keys, and again for each write that may have been applied to that cluster. It is emitted
    /// inside the code that reads an answer, so a direct slot must not start or cancel requests.
    void writesInterrupted(const QUrl &endpoint, const QByteArrayList &strayKeys);

private:
    [[nodiscard]] QList<WriteConnections *> connectionsTo(const QUrl &endpoint) const;

    const std::function<bool(const QUrl &)> m_isJobWritingTo;
    std::map<std::pair<QUrl, Protocol>, std::shared_ptr<WriteConnections>> m_writeConnections;
    quint64 m_id = 0;
    QSet<QUrl> m_verified;
    QSet<QUrl> m_splitOff;
    QSet<quint64> m_expected;
    QHash<QUrl, quint64> m_foreign;
};

} // namespace etcdscope
