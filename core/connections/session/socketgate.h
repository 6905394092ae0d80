// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelgate.h"

#include <QList>
#include <QNetworkProxy>
#include <QUrl>

namespace etcdscope {

/// Whether a session may open the socket `address`. It must be one of `endpoints`, so that a server cannot
/// direct us to any local socket. If all endpoints are sockets, the server is local and any is allowed.
[[nodiscard]] bool mayOpenSocket(const QUrl &address, const QList<QUrl> &endpoints);

/// The local proxy through which Qt reaches Unix sockets; see unixendpoint.h. Other users cannot use it,
/// because only this process knows its password. Destroying it closes its connections.
class SocketGate final
{
public:
    explicit SocketGate(const QList<QUrl> &endpoints);

    [[nodiscard]] QNetworkProxy proxy() const { return m_gate.proxy(); }

private:
    TunnelGate m_gate;
};

} // namespace etcdscope
