// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/cluster/clusterstate.h"

#include <QObject>
#include <QUrl>

#include <functional>
#include <map>

namespace etcdscope {

/// Finds out whether a member is down because its peer certificate has expired. Such a member runs but serves
/// no clients, so only a TLS handshake with its peer URL distinguishes it from a dead member. etcd logs that
/// handshake as a rejected connection, so it is made only once per outage.
class PeerCertificateChecks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PeerCertificateChecks)

public:
    /// The call fails unless the server shows an expired certificate.
    using Connect = std::function<Call<CertificateDate>(const QUrl &peerUrl)>;

    /// `state` is borrowed, and gets the results in MemberState::expiredPeerCertificate. Without `connect`,
    /// nothing is checked.
    PeerCertificateChecks(Connect connect, ClusterState &state);

    /// Checks the members whose outage is new, and forgets the results of those that run again.
    void checkNewOutages();
    [[nodiscard]] bool isWaiting() const;

signals:
    void peerCertificateChecked();

private:
    struct Check
    {
        Call<CertificateDate> call;
        bool wasRunning = false; ///< at this check, the client port timed out instead of refusing
    };

    const Connect m_connect;
    ClusterState &m_state;
    std::map<quint64, Check> m_checks; // by member
};

} // namespace etcdscope
