// SPDX-License-Identifier: Apache-2.0
#include "tests/support/requestbalancer.h"

#include <QRegularExpression>
#include <QTcpSocket>

namespace etcdscope {

namespace {

/// Sends `request` over a connection of its own, and passes the answer on as it comes.
void forwardRequest(const RequestBalancer::Request &request, RequestBalancer::Route route, QTcpSocket *client)
{
    if (route.port == 0) {
        client->write("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n");
        return;
    }
    auto *const server = new QTcpSocket(client);
    QObject::connect(server, &QTcpSocket::readyRead, client, [client, server, route] {
        QByteArray bytes = server->readAll();
        client->write(route.closes ? bytes : bytes.replace("\r\nConnection: close", ""));
    });
    QObject::connect(server, &QTcpSocket::disconnected, client, [client, server, route] {
        server->deleteLater();
        if (route.closes)
            client->disconnectFromHost();
    });
    QObject::connect(client, &QObject::destroyed, server, [server] { server->disconnect(); });
    server->connectToHost(QHostAddress::LocalHost, route.port);
    server->write(QByteArray(request.head).replace("Connection: Keep-Alive", "Connection: close") +
                  request.body);
}

} // namespace

bool RequestBalancer::Request::isWrite() const
{
    return head.startsWith("PUT ") || head.startsWith("DELETE ") || body.contains("request_put") ||
           body.contains("request_delete_range");
}

RequestBalancer::RequestBalancer(quint16 port)
    : m_router([port](const Request &) { return Route{.port = port}; })
{
    QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
        while (QTcpSocket *const client = m_server.nextPendingConnection()) {
            client->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            QObject::connect(client, &QTcpSocket::readyRead, client,
                             [this, client, connection = ++m_connections] { read(client, connection); });
            QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        }
    });
    m_server.listen(QHostAddress::LocalHost);
}

QUrl RequestBalancer::url() const
{
    return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(port()));
}

void RequestBalancer::read(QTcpSocket *client, int connection)
{
    const QByteArray bytes = client->peek(client->bytesAvailable());
    const qsizetype blankLine = bytes.indexOf("\r\n\r\n");
    if (blankLine < 0)
        return;
    const QByteArray head = bytes.first(blankLine + 4);
    static const QRegularExpression length(QStringLiteral("\r\ncontent-length: (\\d+)"),
                                           QRegularExpression::CaseInsensitiveOption);
    const qsizetype size = head.size() + length.match(QString::fromLatin1(head)).captured(1).toInt();
    if (bytes.size() < size)
        return;
    const Request request{
        .connection = connection, .head = head, .body = client->read(size).sliced(head.size())};
    m_requests += request;
    forwardRequest(request, m_router(request), client);
}

} // namespace etcdscope
