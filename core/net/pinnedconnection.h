// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

namespace etcdscope {

/// All gRPC calls whose CallInfo has this object share one new connection, so a TCP load balancer cannot send
/// them to different servers. They fail unsent once it is lost. The destructor closes the connection.
class PinnedConnection final
{
    Q_DISABLE_COPY_MOVE(PinnedConnection)

public:
    PinnedConnection() = default;
    ~PinnedConnection()
    {
        if (m_session)
            m_session->deleteLater();
    }

private:
    friend class NetworkAccess;

    QPointer<QObject> m_session; // an Http2Session
    bool m_wasOpened = false;
};

} // namespace etcdscope
