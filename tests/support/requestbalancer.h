// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QTcpServer>
#include <QUrl>

#include <functional>

class QTcpSocket;

namespace etcdscope {

/// An HTTP/1.1 proxy on a loopback port that chooses a server for each request. It works in the test's
/// thread.
class RequestBalancer final
{
    Q_DISABLE_COPY_MOVE(RequestBalancer)

public:
    struct Request
    {
        int connection = 0; ///< counts the client's connections from 1
        QByteArray head;    ///< the request line and the headers
        QByteArray body;

        /// Whether it is a PUT or DELETE of the v2 API, or a Txn that puts or deletes.
        [[nodiscard]] bool isWrite() const;
    };
    struct Route
    {
        quint16 port = 0;    ///< 0 = the proxy answers 404 itself
        bool closes = false; ///< the client's connection is closed after the answer
    };
    using Router = std::function<Route(const Request &)>;

    /// At first, all requests go to `port`.
    explicit RequestBalancer(quint16 port);

    void setRouter(Router router) { m_router = std::move(router); }
    [[nodiscard]] quint16 port() const { return m_server.serverPort(); }
    [[nodiscard]] QUrl url() const;
    [[nodiscard]] const QList<Request> &requests() const { return m_requests; }

private:
    void read(QTcpSocket *client, int connection);

    Router m_router;
    QList<Request> m_requests;
    int m_connections = 0;
    QTcpServer m_server;
};

} // namespace etcdscope
