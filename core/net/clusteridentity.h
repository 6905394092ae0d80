// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QUrl>

namespace etcdscope {

/// Ties a session to the first cluster ID that it sees. Both APIs check every answer against it, and write
/// only to an endpoint that has shown this ID since its last failure.
class ClusterIdentity final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterIdentity)

public:
    ClusterIdentity() = default;

    [[nodiscard]] quint64 id() const { return m_id; } ///< 0 = none was seen yet

    /// Notes the cluster ID in an answer; 0 = it had none. Returns false if the endpoint is foreign.
    bool verify(const QUrl &endpoint, quint64 clusterId);
    /// Notes that a call has failed. Another server may answer at this endpoint next.
    void noteFailure(const QUrl &endpoint, const Error &error);
    /// A write to this endpoint has to wait until verify() has accepted it.
    [[nodiscard]] bool needsVerifying(const QUrl &endpoint) const
    {
        return m_id != 0 && !m_verified.contains(endpoint);
    }
    /// These are foreign whatever ID they show: --force-new-cluster keeps the ID.
    [[nodiscard]] QSet<QUrl> &splitOff() { return m_splitOff; }

    /// The endpoints that were rejected, with their cluster IDs.
    [[nodiscard]] const QHash<QUrl, quint64> &foreign() const { return m_foreign; }
    /// The user has been shown a restore plan that makes a cluster with this ID.
    void expect(quint64 clusterId) { m_expected += clusterId; }
    [[nodiscard]] bool isExpected(quint64 clusterId) const { return m_expected.contains(clusterId); }
    /// The user has chosen to continue with this cluster.
    void switchTo(quint64 clusterId);

    /// The error of a call that has met a foreign endpoint.
    [[nodiscard]] static Error mismatch(RequestFate fate);
    [[nodiscard]] static bool isMismatch(const Error &error);

private:
    quint64 m_id = 0;
    QSet<QUrl> m_verified;
    QSet<QUrl> m_splitOff;
    QSet<quint64> m_expected;
    QHash<QUrl, quint64> m_foreign;
};

} // namespace etcdscope
