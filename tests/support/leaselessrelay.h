// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTcpServer>

namespace etcdscope {

/// A loopback port before an etcd of any version that answers gRPC without TLS as etcd 3.7 does: it calls
/// itself 3.7, and its keys-only answers have no leases, also inside a transaction. It works while the event
/// loop of the test runs. It holds an answer back until that is whole, so these have to be small.
class LeaselessRelay final
{
    Q_DISABLE_COPY_MOVE(LeaselessRelay)

public:
    explicit LeaselessRelay(quint16 targetPort);

    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }

private:
    QTcpServer m_server;
};

} // namespace etcdscope
