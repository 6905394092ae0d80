// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tunnel/tunnelgate.h"

#include <QList>
#include <QNetworkProxy>
#include <QUrl>

namespace etcdscope {

/// Whether a session with these endpoints may open the socket of `address`. A server must not send this
/// program to a socket of its choice, unless all endpoints are sockets, so that the server runs here too.
[[nodiscard]] bool mayOpenSocket(const QUrl &address, const QList<QUrl> &endpoints);

/// The proxy through which Qt reaches Unix sockets, see unixendpoint.h. Only this program knows its password,
/// so it opens the sockets to no other user. Destroying it cuts its connections.
class SocketGate final
{
public:
    explicit SocketGate(const QList<QUrl> &endpoints);

    [[nodiscard]] QNetworkProxy proxy() const { return m_gate.proxy(); }

private:
    TunnelGate m_gate;
};

} // namespace etcdscope
