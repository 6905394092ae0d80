// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

#include <memory>

class QNetworkReply;

namespace etcdscope {

class OnceOnlyBody;

/// All calls whose CallInfo has this object share one connection, so a TCP load balancer cannot send them to
/// different servers. They fail unsent once it is lost.
class PinnedConnection final : public std::enable_shared_from_this<PinnedConnection>
{
    Q_DISABLE_COPY_MOVE(PinnedConnection)

public:
    enum class Kind {
        Http2,       ///< a new gRPC connection, which the destructor closes; other requests ignore it
        SharedHttp2, ///< the gRPC connection that the first call would have taken anyway
        Http1,       ///< a new connection for one request at a time; only writes fail once it is lost
    };

    /// Dynamic property: true on a reply of Qt's HTTP that ended unsent, because its connection was lost.
    static constexpr const char *withheldProperty = "etcdscope.withheld";

    explicit PinnedConnection(Kind kind = Kind::Http2);
    ~PinnedConnection();

    /// Whether the connection can take another call, as far as is known.
    [[nodiscard]] bool isOpen() const;
    /// Whether a call has found the connection closed.
    [[nodiscard]] bool wasLost() const { return m_wasLost; }
    /// While this is set, a call that finds the connection closed opens another one instead of failing.
    void setMayReconnect(bool mayReconnect) { m_mayReconnect = mayReconnect; }

private:
    friend class NetworkAccess;

    /// For Kind::Http1. `writeBody` is null for a read. It is not empty otherwise.
    void follow(QNetworkReply *reply, OnceOnlyBody *writeBody);
    [[nodiscard]] bool withhold(QNetworkReply *reply, OnceOnlyBody *body);

    const Kind m_kind;
    QPointer<QObject> m_session; // an Http2Session or an HttpPool
    bool m_wasOpened = false;
    bool m_wasLost = false;
    bool m_mayReconnect = false;
    bool m_isKeptAlive = false; // the last HTTP/1 answer was complete, and announced no close
};

} // namespace etcdscope
