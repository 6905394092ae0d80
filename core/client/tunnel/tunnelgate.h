// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/client/tunnel/tunnelprocess.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QNetworkProxy>
#include <QTcpServer>

#include <functional>
#include <optional>

namespace etcdscope {

/// The near end of a tunnel: a SOCKS 5 proxy (RFC 1928, 1929) on loopback, with a random password. It keeps
/// its port while ssh or kubectl come and go. So callers keep the cluster's own addresses, for TLS too, and a
/// tunnel that is down refuses them: they reach neither the address itself, nor another owner of the port.
class TunnelGate final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TunnelGate)

public:
    /// Where the program of the tunnel listens.
    struct Exit
    {
        QString socketPath = {}; ///< a local socket; empty = `port`
        quint16 port = 0;        ///< on 127.0.0.1
        /// The one address that the exit leads to. No host: the exit is a SOCKS 5 proxy and leads anywhere.
        QString onlyHost = {};
        quint16 onlyPort = 0;
        /// If set, there is no program: each host leads to the local socket that this returns. An empty path
        /// refuses the host.
        std::function<QString(const QString &host)> socketOf = {};
        /// If set, nothing listens: each connection goes through the Carrier that this starts for it. The
        /// host is a name or an IP address, as the caller has sent it. Null refuses the address. So does
        /// the gate for up to five seconds after a Carrier has failed to reach it, because each one logs in.
        std::function<TunnelProcess::Pointer(const QString &host, quint16 port)> carrierTo = {};
    };

    explicit TunnelGate(QObject *parent = nullptr);

    [[nodiscard]] bool isListening() const { return m_server.isListening(); }
    /// The same for the whole life of the gate.
    [[nodiscard]] QNetworkProxy proxy() const;
    void open(const Exit &exit) { m_exit = exit; }
    /// Cuts all connections, and refuses new ones until open().
    void shut();

signals:
    /// A connection has got through to its address.
    void passed();

private:
    class Passage;

    struct Pause
    {
        Backoff lengths{500, 5'000};
        QDeadlineTimer end;
    };

    QTcpServer m_server;
    const QByteArray m_password;
    std::optional<Exit> m_exit;
    QHash<QByteArray, Pause> m_pauses; // by the request of SOCKS
};

} // namespace etcdscope
