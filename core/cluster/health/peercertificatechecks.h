// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/clusterstate.h"

#include <QObject>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>

namespace etcdscope {

/// Reads the members' peer certificates with a TLS handshake at their peer URLs. Open links outlive a
/// certificate, so nothing else shows its expiry before a restart fails. etcd logs each handshake as a
/// rejected connection, so a valid certificate is read only once an hour, and when its member stops or
/// starts.
class PeerCertificateChecks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PeerCertificateChecks)

public:
    /// The call fails unless the server shows a certificate whose expiry matters.
    using Connect = std::function<Call<CertificateDate>(const QUrl &peerUrl)>;

    /// `state` is borrowed, and gets the results in MemberState::peerCertificate. Without `connect`,
    /// nothing is checked.
    PeerCertificateChecks(Connect connect, ClusterState &state);

    void checkDueMembers();
    /// Makes the certificates due that expire soon, because the user may just have renewed them.
    void markExpiringDue();
    [[nodiscard]] bool isWaiting() const;

signals:
    void peerCertificateChecked();

private:
    struct Check
    {
        Call<CertificateDate> call;
        qint64 time = 0;                  ///< from steadyNow(); 0 = it is due
        std::optional<ErrorKind> silence; ///< how the client port failed at this check
        bool hasFailed = false;           ///< the handshake showed no certificate
    };

    const Connect m_connect;
    bool m_isClusterLocal = false; // remembered, because a hidden page stops proving it
    ClusterState &m_state;
    std::map<quint64, Check> m_checks; // by member
};

} // namespace etcdscope
