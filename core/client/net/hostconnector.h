// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/firstanswer.h"

#include <QAbstractSocket>
#include <QNetworkProxy>
#include <QStringList>

#include <functional>
#include <memory>

class QTcpSocket;

namespace etcdscope {

/// Makes one TCP connection to a host. The host's addresses are tried in turn, see askInTurn(), so that a
/// silent address does not delay the connection. A proxy gets the host name and chooses the address itself.
/// There is no timeout: the owner calls stop().
class HostConnector final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HostConnector)

public:
    /// The last reference may be dropped in a slot of the socket's own signals.
    using Socket = std::shared_ptr<QTcpSocket>;
    /// Makes an unconnected socket for one attempt. HostConnector sets its proxy.
    using MakeSocket = std::function<std::unique_ptr<QTcpSocket>()>;

    /// `proxy` is a result of proxyInUse().
    HostConnector(QString host, quint16 port, QNetworkProxy proxy, MakeSocket makeSocket,
                  QObject *parent = nullptr);
    ~HostConnector() override;

    /// Starts to connect. Call it once.
    void start();
    /// Ends all attempts. No signal comes afterwards.
    void stop();

    /// After connected(): whether the connection is to another address than the host's first one.
    [[nodiscard]] bool hasPassedOver() const { return m_hasPassedOver; }

signals:
    /// Emitted from the event loop. Either connected() or failed() comes, once. TLS is up to the receiver.
    void connected(const etcdscope::HostConnector::Socket &socket);
    /// No address answered. `error` and `text` are those of the first address.
    void failed(QAbstractSocket::SocketError error, const QString &text);

private:
    void connectToOneOf(const QStringList &places);
    [[nodiscard]] Call<Socket> connectTo(const QString &place, bool isFirst);

    const QString m_host;
    const quint16 m_port;
    QNetworkProxy m_proxy;
    const MakeSocket m_makeSocket;
    int m_lookup = -1;
    Call<FirstAnswer<Socket>> m_attempts;
    QAbstractSocket::SocketError m_error = QAbstractSocket::UnknownSocketError;
    QString m_errorText;
    bool m_hasPassedOver = false;
};

} // namespace etcdscope
