// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QNetworkAccessManager>
#include <QPointer>

namespace etcdscope {

/// Sends at most one request at a time to each origin, so that each TLS handshake belongs to a request.
///
/// Qt opens a connection for each waiting request, but gives the request to the first free connection. If
/// that is an older one, no reply is there to accept the new connection's certificate. Qt then drops the new
/// connection during the handshake, and etcd logs a warning.
class HttpPool final : public QNetworkAccessManager
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HttpPool)

public:
    /// Sends the request with a pool that has no other request to its origin. The pools are children of
    /// `owner`, and use its proxy and cookies. The reply is a child of `owner` too. Returns null, and sends
    /// nothing, if all pools are busy.
    [[nodiscard]] static QNetworkReply *send(QNetworkAccessManager &owner, Operation operation,
                                             const QNetworkRequest &request, QIODevice *body);
    /// Sends the request with `pool`, which send() never chooses. If `pool` is null, it is set to a new one.
    [[nodiscard]] static QNetworkReply *sendWith(QPointer<QObject> &pool, QNetworkAccessManager &owner,
                                                 Operation operation, const QNetworkRequest &request,
                                                 QIODevice *body);
    static void closeConnections(const QNetworkAccessManager &owner);

private:
    explicit HttpPool(QNetworkAccessManager &owner);
    [[nodiscard]] bool isFreeFor(const QByteArray &origin) const;

    QHash<QByteArray, QPointer<QNetworkReply>> m_lastReplies; // by "host:port"
    bool m_isReserved = false;                                // for sendWith()
};

} // namespace etcdscope
