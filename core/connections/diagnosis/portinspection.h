// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/rpc/channelprobe.h"
#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/diagnosis/endpointroute.h"

#include <QSslSocket>
#include <QTimer>

#include <memory>

namespace etcdscope {

/// The error of a stage in which nothing arrived within `milliseconds`.
[[nodiscard]] Error stageTimeoutError(int milliseconds);

/// Finds out what is at an endpoint's port after the TLS or HTTP stage of a test has failed: for example a
/// server without TLS, etcd's peer port, or something that is not etcd.
///
/// An EndpointTest owns it, and calls one of the `explain` methods once. Destroying it stops the inspection.
class PortInspection final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PortInspection)

public:
    using Stage = ConnectionTest::Stage;
    using Cause = ConnectionTest::Cause;

    /// The references are borrowed. `api` is the API that was tried.
    PortInspection(EndpointRoute &route, const SessionSettings &settings, const TlsIdentity &identity,
                   Profile::ApiChoice api);
    ~PortInspection() override;

    /// The TLS handshake has failed with `error`.
    void explainFailedHandshake(const Error &error);
    /// The first request has failed with `error`.
    void explainFailedRequest(const Error &error);

signals:
    /// The verdict, from the event loop. `stage` is Tls or Http. A failed request can have its cause in TLS.
    void concluded(etcdscope::ConnectionTest::Stage stage, etcdscope::ConnectionTest::Cause cause,
                   const etcdscope::Error &error);

private:
    void lookForTlsServer(const Error &error);
    void lookForEtcd(const Error &error);
    void lookForGrpc(Cause otherwise, const Error &error);
    void lookForLateRefusal(const Error &error);
    void limit(Stage stage);
    void conclude(Stage stage, Cause cause, const Error &error);
    void makeSocket();
    void dropSocket();

    EndpointRoute &m_route;
    const SessionSettings &m_settings;
    const TlsIdentity &m_identity;
    const Profile::ApiChoice m_api;
    std::shared_ptr<QSslSocket> m_socket; // null after the verdict; may be released in its own slots
    Call<std::shared_ptr<Channel>> m_probe;
    QTimer m_limit;
};

} // namespace etcdscope
