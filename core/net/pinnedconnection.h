// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

namespace etcdscope {

/// The gRPC calls that carry this in their CallInfo share one new connection, and fail unsent once it is
/// lost. So a TCP load balancer cannot pass them to different servers. Destroying this closes the connection.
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
