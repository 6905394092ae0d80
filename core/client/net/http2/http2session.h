// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/connectiontiming.h"
#include "core/client/net/hostconnector.h"
#include "core/client/net/http2/http2framing.h"
#include "core/client/net/http2/http2reply.h"
#include "core/client/net/linkmeter.h"
#include "core/client/net/silencewatch.h"
#include "core/client/net/tls/tlsidentity.h"

#include <QElapsedTimer>
#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>
#include <QUrl>

#include <memory>
#include <optional>

class QSslSocket;

namespace etcdscope {

/// One connection to one server, over TCP or TLS, with HTTP/2 by prior knowledge or by ALPN. It connects when
/// it is made and stays open without streams. It does not reconnect: after ended() it is useless. Owned by
/// NetworkAccess. May be destroyed at any time, also in a slot of one of its replies.
class Http2Session final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Http2Session)

public:
    /// The scheme of `origin` decides about TLS. Without it, an empty `tls` spares its start. `meter` is that
    /// of the other connections to this origin, if there are any.
    Http2Session(const QUrl &origin, const std::optional<TlsIdentity> &tls, const ConnectionTiming &timing,
                 const QNetworkProxy &proxy, QObject *parent,
                 std::shared_ptr<LinkMeter> meter = std::make_shared<LinkMeter>());
    ~Http2Session() override;

    /// False after a GOAWAY and after the end.
    [[nodiscard]] bool acceptsRequests() const { return !m_ended && m_framing.acceptsRequests(); }

    /// No byte has arrived for this long.
    [[nodiscard]] bool isSilentFor(qint64 milliseconds) const
    {
        return !m_lastByte.isValid() || m_lastByte.hasExpired(milliseconds);
    }

    /// Opens a stream. The request is sent from the event loop, in one write with everything else that is
    /// due. Precondition: acceptsRequests().
    [[nodiscard]] Http2Reply *open(const QNetworkRequest &request, QIODevice *outgoing, QObject *parent);

    /// Closes the connection. Its replies end from the event loop with ConnectionClosed.
    void close();

    // Called by Http2Stream.
    void cancel(Http2Stream *stream, int streamId);
    void resume(int streamId);
    void consume(int streamId, qint64 size);
    void touch(Http2Stream *stream);
    void noteResponse(ResponseTimer::Time time);

signals:
    /// Emitted once, after all replies have ended.
    void ended();

private:
    [[nodiscard]] bool hasRequests() const { return m_framing.openStreams() > 0 || !m_held.empty(); }
    [[nodiscard]] std::vector<Http2Stream *> takeRequests();
    [[nodiscard]] bool isSecure() const { return m_tls.has_value(); }
    [[nodiscard]] std::unique_ptr<QTcpSocket> makeSocket() const;
    void use(const HostConnector::Socket &socket);
    void shakeHands(QSslSocket *socket);
    void becomeReady();
    void wake();
    void turn();
    void noteProgress();
    void grantWindow();
    void receive();
    void pauseReading();
    bool peerSpeaksHttp2();
    void send();
    void submitHeld();
    void dispatch();
    void ping();
    void giveUpSilentPeer(qint64 milliseconds);
    void socketFailed(QAbstractSocket::SocketError error);
    void end(Http2Reply::Failure failure, const QString &text,
             QNetworkReply::NetworkError error = QNetworkReply::NoError, int silence = 0);

    QUrl m_origin;
    std::optional<TlsIdentity> m_tls;
    ConnectionTiming m_timing;
    std::shared_ptr<LinkMeter> m_meter;
    Http2Framing m_framing;
    std::vector<Http2Stream *> m_held; // wait for the peer's SETTINGS
    HostConnector m_connector;
    HostConnector::Socket m_socket; // null until TCP is connected
    QTimer m_connectTimer;
    qint64 m_readSincePause = 0; // bytes
    QElapsedTimer m_lastByte;
    ResponseTimer m_settingsTimer;
    bool m_isPausing = false;
    SilenceWatch m_silence;
    QByteArray m_input;
    QByteArray m_output;
    TlsCause m_tlsCause = TlsCause::None;
    bool m_ready = false;
    bool m_peerKnown = false;
    bool m_peerClosed = false;
    bool m_turnPosted = false;
    bool m_ended = false;
    bool m_endTold = false;
    QString m_closeText;
    QAbstractSocket::SocketError m_closeError = QAbstractSocket::RemoteHostClosedError;
};

} // namespace etcdscope
