// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/hostconnector.h"

#include "core/client/net/resetwatch.h"

#include <QHostAddress>
#include <QHostInfo>
#include <QTcpSocket>

#include <algorithm>

namespace etcdscope {

namespace {

/// IPv4 and IPv6 by turns, beginning with what the system prefers: one of them may lead nowhere at all.
QStringList inTurn(const QList<QHostAddress> &addresses)
{
    QStringList preferred;
    QStringList others;
    for (const QHostAddress &address : addresses)
        (address.protocol() == addresses.front().protocol() ? preferred : others) << address.toString();
    QStringList places;
    for (qsizetype i = 0; i < std::max(preferred.size(), others.size()); ++i)
        places += preferred.mid(i, 1) + others.mid(i, 1);
    return places;
}

} // namespace

HostConnector::HostConnector(QString host, quint16 port, QNetworkProxy proxy, MakeSocket makeSocket,
                             QObject *parent)
    : QObject(parent)
    , m_host(std::move(host))
    , m_port(port)
    , m_proxy(std::move(proxy))
    , m_makeSocket(std::move(makeSocket))
{
}

HostConnector::~HostConnector()
{
    stop();
}

void HostConnector::start()
{
    const bool isAddress = !QHostAddress(m_host).isNull();
    if (isAddress || m_proxy.type() != QNetworkProxy::NoProxy) {
        connectToOneOf({m_host});
        return;
    }
    m_lookup = QHostInfo::lookupHost(m_host, this, [this](const QHostInfo &info) {
        m_lookup = -1;
        if (info.addresses().isEmpty())
            emit failed(QAbstractSocket::HostNotFoundError, info.errorString());
        else
            connectToOneOf(inTurn(info.addresses()));
    });
}

void HostConnector::stop()
{
    if (const int lookup = std::exchange(m_lookup, -1); lookup >= 0)
        QHostInfo::abortHostLookup(lookup);
    m_attempts.cancel();
}

void HostConnector::connectToOneOf(const QStringList &places)
{
    m_attempts = askInTurn<Socket>(size_t(places.size()), [this, places](size_t index) {
        return connectTo(places[qsizetype(index)], index == 0);
    });
    m_attempts.then(this, [this](const Result<FirstAnswer<Socket>> &first) {
        if (!first) {
            emit failed(m_error, m_errorText);
            return;
        }
        m_hasPassedOver = first->index > 0;
        emit connected(first->value);
    });
}

Call<HostConnector::Socket> HostConnector::connectTo(const QString &place, bool isFirst)
{
    const Promise<Socket> promise;
    const Socket socket(m_makeSocket().release(), [](QTcpSocket *own) { own->deleteLater(); });
    socket->setProxy(m_proxy);
    const auto fail = [this, promise, isFirst](QAbstractSocket::SocketError error, const QString &text) {
        if (isFirst) {
            m_error = error;
            m_errorText = text;
        }
        promise.finish(Error{.kind = ErrorKind::Network, .detail = text});
    };
    // The functions that hold the socket go with it.
    auto *const attempt = new QObject(this);
    const auto leave = [socket, attempt] {
        socket->disconnect(attempt);
        attempt->deleteLater();
    };
    auto *const resets = new ResetWatch(*socket, attempt);
    connect(resets, &ResetWatch::reset, attempt, [socket, leave, fail] {
        leave();
        socket->abort();
        fail(QAbstractSocket::RemoteHostClosedError,
             QStringLiteral("the server closed every connection at once"));
    });
    connect(socket.get(), &QAbstractSocket::connected, attempt, [socket, leave, promise] {
        leave();
        promise.finish(socket);
    });
    connect(socket.get(), &QAbstractSocket::errorOccurred, attempt,
            [socket, leave, fail](QAbstractSocket::SocketError error) {
                leave();
                fail(error, socket->errorString());
            });
    promise.onCancel([socket, leave] {
        leave();
        socket->abort();
    });
    socket->connectToHost(place, m_port);
    return promise.call();
}

} // namespace etcdscope
