// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/networkaccess.h"
#include "core/client/net/tls/tlsidentity.h"
#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/session/sessionpolicy.h"
#include "core/connections/session/socketgate.h"

#include <QNetworkProxy>
#include <QUrl>

#include <functional>
#include <memory>

namespace etcdscope {

/// The way from a connection test to one endpoint, as a session would take it: through the same proxy, with
/// the same TLS identity, but read-only. An EndpointTest owns it. The settings and the identity are borrowed.
class EndpointRoute final
{
    Q_DISABLE_COPY_MOVE(EndpointRoute)

public:
    using Next = std::function<void(const QByteArray &answer)>;

    EndpointRoute(const SessionSettings &settings, const TlsIdentity &identity, QUrl endpoint);

    [[nodiscard]] const QUrl &endpoint() const { return m_endpoint; }
    [[nodiscard]] bool isSecure() const { return m_endpoint.scheme() == QLatin1String("https"); }
    /// Call this first if the endpoint is a Unix socket. From then on, proxy() leads to that socket.
    void openSocketGate();
    [[nodiscard]] QNetworkProxy proxy() const;
    /// The endpoint's host, or the address that answers if the host's first one does not.
    [[nodiscard]] const QString &place() const { return m_place; }
    void setPlace(const QString &place) { m_place = place; }

    /// Configures both networks. Call this before the first request.
    void prepareNetwork();
    [[nodiscard]] NetworkAccess &network() { return m_network; }
    /// The network for the long polls of v2.
    [[nodiscard]] NetworkAccess &polls() { return m_polls; }
    /// Sends a GET to place(). `next` is called once, unless `context` is gone. It gets the first 64 KiB of
    /// the answer, which are empty if there was none.
    void get(const QString &path, const QObject *context, Next next);
    /// Whether any get() was answered with an HTTP status.
    [[nodiscard]] bool answersHttp() const { return m_answersHttp; }

private:
    const SessionSettings &m_settings;
    const TlsIdentity &m_identity;
    const QUrl m_endpoint;
    QString m_place;
    std::unique_ptr<SocketGate> m_gate; // null unless the endpoint is a socket
    SessionPolicy m_policy;             // declared before the networks, which use it to the end
    NetworkAccess m_network;
    NetworkAccess m_polls;
    bool m_answersHttp = false;
};

} // namespace etcdscope
