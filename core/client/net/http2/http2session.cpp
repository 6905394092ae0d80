// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/http2/http2session.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/http2/http2stream.h"
#include "core/client/net/requestheaders.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"

#include <QSslCertificate>
#include <QSslSocket>

namespace etcdscope {

namespace {

using Failure = Http2Reply::Failure;

// How many bytes are read and parsed in one turn of the event loop. 256 KiB take about 0.3 ms of HTTP/2 and
// copying; together with the consumers' work a turn must stay below 4 ms.
constexpr qint64 Portion = 256 * 1024;

// How many bytes are given to the socket at a time. A request of usual size is one write; a large one waits
// for the peer's flow-control window.
constexpr qsizetype WriteLimit = 256 * 1024;

bool isTlsError(QAbstractSocket::SocketError error)
{
    return error == QAbstractSocket::SslHandshakeFailedError || error == QAbstractSocket::SslInternalError ||
           error == QAbstractSocket::SslInvalidUserDataError;
}

QNetworkReply::NetworkError connectError(QAbstractSocket::SocketError error)
{
    switch (error) {
    case QAbstractSocket::ConnectionRefusedError:
        return QNetworkReply::ConnectionRefusedError;
    case QAbstractSocket::HostNotFoundError:
        return QNetworkReply::HostNotFoundError;
    case QAbstractSocket::SocketTimeoutError:
        return QNetworkReply::TimeoutError;
    case QAbstractSocket::RemoteHostClosedError:
        return QNetworkReply::RemoteHostClosedError;
    case QAbstractSocket::ProxyConnectionRefusedError:
        return QNetworkReply::ProxyConnectionRefusedError;
    case QAbstractSocket::ProxyAuthenticationRequiredError:
        return QNetworkReply::ProxyAuthenticationRequiredError;
    default:
        return QNetworkReply::UnknownNetworkError;
    }
}

} // namespace

Http2Session::Http2Session(const QUrl &origin, const std::optional<TlsIdentity> &tls,
                           const ConnectionTiming &timing, const QNetworkProxy &proxy, QObject *parent,
                           std::shared_ptr<LinkMeter> meter)
    : QObject(parent)
    , m_origin(origin)
    , m_tls(origin.scheme() == QLatin1String("https") ? std::optional(tls ? *tls : TlsIdentity())
                                                      : std::nullopt)
    , m_timing(timing)
    , m_meter(std::move(meter))
    , m_connector(origin.host(), quint16(origin.port(isSecure() ? 443 : 80)), proxy,
                  [this] { return makeSocket(); })
    , m_silence(timing.silence, timing.pingAnswer)
{
    m_input.resize(Portion);
    m_connectTimer.setSingleShot(true);
    connect(&m_silence, &SilenceWatch::pingDue, this, &Http2Session::ping);
    connect(&m_silence, &SilenceWatch::silent, this, &Http2Session::giveUpSilentPeer);
    connect(&m_connectTimer, &QTimer::timeout, this, [this] {
        end(m_socket ? Failure::TlsFailed : Failure::ConnectFailed,
            m_socket ? QStringLiteral("the TLS handshake was not finished within %1 s")
                           .arg(m_timing.connect / 1000.0)
                     : QStringLiteral("no connection within %1 s").arg(m_timing.connect / 1000.0),
            QNetworkReply::TimeoutError);
    });
    connect(&m_connector, &HostConnector::connected, this, &Http2Session::use);
    connect(&m_connector, &HostConnector::failed, this,
            [this](QAbstractSocket::SocketError error, const QString &text) {
                end(Failure::ConnectFailed, text, connectError(error));
            });
    m_connectTimer.start(m_timing.connect);
    m_connector.start();
}

Http2Session::~Http2Session()
{
    if (m_socket) {
        m_socket->disconnect(this);
        m_socket->abort();
    }
    for (Http2Stream *stream : takeRequests())
        stream->detach();
    while (Http2Stream *stream = m_framing.takeTouched())
        QMetaObject::invokeMethod(stream, &Http2Stream::deliver, Qt::QueuedConnection);
}

std::unique_ptr<QTcpSocket> Http2Session::makeSocket() const
{
    std::unique_ptr<QTcpSocket> socket;
    if (isSecure())
        socket = std::make_unique<QSslSocket>();
    else
        socket = std::make_unique<QTcpSocket>();
    socket->setReadBufferSize(Portion);
    return socket;
}

void Http2Session::use(const HostConnector::Socket &socket)
{
    if (m_ended)
        return;
    m_socket = socket;
    m_socket->setParent(this); // so that the socket is closed as soon as the session is destroyed
    // Before the socket is connected, Qt silently drops these options.
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    m_socket->setSocketOption(QAbstractSocket::KeepAliveOption, 1);
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, &Http2Session::socketFailed);
    connect(m_socket.get(), &QAbstractSocket::readyRead, this, &Http2Session::wake);
    connect(m_socket.get(), &QAbstractSocket::bytesWritten, this, [this] {
        if (m_framing.wantsWrite())
            wake();
    });
    connect(m_socket.get(), &QAbstractSocket::disconnected, this, [this] {
        m_peerClosed = true;
        wake();
    });
    if (auto *const secure = qobject_cast<QSslSocket *>(m_socket.get()))
        shakeHands(secure);
    else
        becomeReady();
}

void Http2Session::shakeHands(QSslSocket *socket)
{
    QSslConfiguration configuration = m_tls->configuration;
    configuration.setAllowedNextProtocols({QByteArrayLiteral("h2")});
    socket->setSslConfiguration(configuration);
    // Certificates are checked against the host name, not against the address that was chosen.
    verifyServer(socket, *m_tls, certificateHostOf(m_origin), this,
                 [this, socket](const std::optional<Error> &refusal) {
                     if (refusal) {
                         m_tlsCause = refusal->tlsCause;
                         end(Failure::TlsFailed, refusal->detail);
                     } else if (socket->sslConfiguration().nextNegotiatedProtocol() == "h2") {
                         becomeReady();
                     } else {
                         end(Failure::NoHttp2,
                             QStringLiteral("the server does not offer HTTP/2 (ALPN chose no h2)"));
                     }
                 });
    socket->startClientEncryption();
}

void Http2Session::becomeReady()
{
    m_connectTimer.stop();
    m_ready = true;
    m_settingsTimer.start();
    wake();
}

Http2Reply *Http2Session::open(const QNetworkRequest &request, QIODevice *outgoing, QObject *parent)
{
    auto *stream = new Http2Stream(*this, request, outgoing, parent);
    m_held.push_back(stream);
    wake();
    return stream;
}

void Http2Session::submitHeld()
{
    // One probe goes out with our SETTINGS, which saves a round trip. Any peer allows one stream.
    const bool sendsProbe =
        m_ready && m_framing.openStreams() == 0 && !m_held.empty() && m_held.front()->isProbe();
    if (!m_framing.settingsCame() && !sendsProbe)
        return;
    const auto last = m_framing.settingsCame() ? m_held.end() : m_held.begin() + 1;
    const std::vector<Http2Stream *> held(m_held.begin(), last);
    m_held.erase(m_held.begin(), last);
    for (Http2Stream *stream : held) {
        const int id = m_framing.submit(stream, requestHeaders(stream->request()));
        if (id > 0)
            stream->setStreamId(id);
        else
            stream->noteFailed(Failure::GoAway, QStringLiteral("the connection takes no more requests"));
    }
}

std::vector<Http2Stream *> Http2Session::takeRequests()
{
    std::vector<Http2Stream *> streams = m_framing.takeStreams();
    streams.insert(streams.end(), m_held.begin(), m_held.end());
    m_held.clear();
    return streams;
}

void Http2Session::close()
{
    end(Failure::ConnectionClosed, QStringLiteral("the connection was closed by this program"));
}

void Http2Session::cancel(Http2Stream *stream, int streamId)
{
    if (streamId > 0)
        m_framing.cancel(streamId);
    else
        std::erase(m_held, stream);
    wake();
}

void Http2Session::resume(int streamId)
{
    if (streamId > 0)
        m_framing.resume(streamId);
    wake();
}

void Http2Session::consume(int streamId, qint64 size)
{
    m_framing.consume(streamId, size);
    if (m_framing.wantsWrite())
        wake();
}

void Http2Session::touch(Http2Stream *stream)
{
    m_framing.touch(stream);
    wake();
}

// The session works in turns of its own, and at most one turn is posted at a time. It never works inside a
// signal of the socket, so that a slot may delete the session, and requests made together leave in one write.
void Http2Session::wake()
{
    if (std::exchange(m_turnPosted, true))
        return;
    QMetaObject::invokeMethod(this, &Http2Session::turn, Qt::QueuedConnection);
}

void Http2Session::turn()
{
    m_turnPosted = false;
    const QPointer<Http2Session> self(this);
    if (!m_ended)
        receive();
    dispatch();
    if (!self)
        return;
    if (m_ended) {
        if (!std::exchange(m_endTold, true))
            emit ended();
        return;
    }
    submitHeld();
    grantWindow();
    send();
    m_silence.setActive(!m_ended && m_ready && hasRequests());
}

void Http2Session::dispatch()
{
    const QPointer<Http2Session> self(this);
    while (Http2Stream *stream = m_framing.takeTouched()) {
        stream->deliver();
        if (!self)
            return;
    }
}

/// A server sends 16 KiB at a time, and waking up for each piece costs more than reading it. Qt stops
/// watching a socket whose buffer is full.
void Http2Session::pauseReading()
{
    m_isPausing = true;
    m_readSincePause = 0;
    m_socket->setReadBufferSize(1);
    QTimer::singleShot(m_timing.readPause, this, [this] {
        m_isPausing = false;
        m_socket->setReadBufferSize(Portion);
        wake();
    });
}

void Http2Session::noteResponse(ResponseTimer::Time time)
{
    m_meter->addResponseTime(time, steadyNow());
}

void Http2Session::noteProgress()
{
    if (const auto time = m_framing.settingsAcknowledged() ? m_settingsTimer.stop() : std::nullopt)
        noteResponse(*time);
    if (const qint64 credit = m_framing.takeCredit(); credit > 0 && m_meter->speed(steadyNow()).isRemote) {
        const QList<Http2Stream *> streams = m_framing.streams();
        for (Http2Stream *stream : streams)
            stream->noteUploadProgress(credit);
    }
}

/// What the server may not send yet stays in its HTTP/2 layer, where the streams take turns. In a socket's
/// buffer, or in that of ssh, a small response would wait behind all of it.
void Http2Session::grantWindow()
{
    if (const std::optional<qint64> window = m_meter->receiveWindowBytes())
        m_framing.grantWindow(*window, qMin(*window / 16, Portion));
    else
        m_framing.grantWindow(Http2Framing::ConnectionWindow, Http2Framing::ConnectionWindow / 2);
}

void Http2Session::receive()
{
    if (!m_socket || m_isPausing)
        return;
    if (m_socket->bytesAvailable() > 0 && (m_peerKnown || peerSpeaksHttp2())) {
        const qint64 size = m_socket->read(m_input.data(), Portion);
        m_readSincePause += size;
        m_lastByte.start();
        m_meter->addReceivedBytes(size, steadyNow());
        m_silence.heard();
        if (size > 0 && !m_framing.receive(QByteArrayView(m_input.constData(), size))) {
            end(Failure::ProtocolError, m_framing.errorText());
            return;
        }
        noteProgress();
        if (m_socket->bytesAvailable() > 0) {
            wake();
            return;
        }
        const bool hasCaughtUp = size < Portion / 2;
        if (m_timing.readPause > 0 && hasCaughtUp && m_readSincePause > Portion / 2)
            pauseReading();
    }
    if (!m_peerClosed || m_ended)
        return;
    if (m_ready && !m_peerKnown && m_tls && isForServersOnly(m_tls->configuration.localCertificate()))
        m_tlsCause = TlsCause::ClientCertificateForServers;
    if (!m_ready)
        end(Failure::ConnectFailed, m_closeText, connectError(m_closeError));
    else if (m_framing.goingAway())
        end(m_framing.peerWantsHttp1() ? Failure::NoHttp2 : Failure::ConnectionClosed, m_framing.errorText());
    else if (!m_peerKnown && qobject_cast<QSslSocket *>(m_socket.get())) // a reset can overtake the alert
        end(m_tlsCause == TlsCause::None ? Failure::ConnectionClosed : Failure::TlsFailed,
            QStringLiteral("the server closed the connection after the TLS handshake; "
                           "perhaps it wants another client certificate"));
    else if (!m_peerKnown)
        end(Failure::ConnectionClosed,
            QStringLiteral("the server closed the connection without a word; perhaps it expects TLS here"));
    else
        end(Failure::ConnectionClosed,
            m_closeText.isEmpty() ? QStringLiteral("the server closed the connection") : m_closeText);
}

bool Http2Session::peerSpeaksHttp2()
{
    const QByteArray head = m_socket->peek(120);
    const QByteArrayView http1 = "HTTP/";
    if (head.startsWith(http1)) {
        const QByteArray line = head.left(head.indexOf('\r')).left(80);
        end(Failure::NoHttp2,
            QStringLiteral("the peer answers with HTTP/1: %1").arg(QString::fromLatin1(line)));
        return false;
    }
    if (head.size() < http1.size() && http1.startsWith(head) && !m_peerClosed)
        return false;
    // The peer sent a TLS record (alert or handshake, version 3.x).
    if (head.size() > 1 && (head[0] == 0x15 || head[0] == 0x16) && head[1] == 3) {
        end(Failure::NoHttp2, QStringLiteral("the peer speaks TLS here: an https endpoint"));
        return false;
    }
    m_peerKnown = true;
    return true;
}

void Http2Session::send()
{
    if (!m_ready || m_socket->state() != QAbstractSocket::ConnectedState)
        return;
    if (m_socket->bytesToWrite() < WriteLimit && m_framing.wantsWrite()) {
        m_output.resize(0); // keeps the allocated memory
        const bool ok = m_framing.collect(m_output, WriteLimit);
        if (!m_output.isEmpty()) {
            m_meter->addSentBytes(m_output.size(), steadyNow());
            m_socket->write(m_output);
            m_socket->flush();
        }
        if (!ok) {
            end(Failure::ProtocolError, m_framing.errorText());
            return;
        }
    }
    if (m_framing.over()) {
        end(m_framing.peerBrokeProtocol() ? Failure::ProtocolError
            : m_framing.peerWantsHttp1()  ? Failure::NoHttp2
                                          : Failure::ConnectionClosed,
            m_framing.errorText());
    }
}

void Http2Session::ping()
{
    // An earlier PING may still be unanswered although data came since. A second PING could come too soon for
    // etcd, which would answer with GOAWAY.
    if (m_framing.pingOutstanding())
        return;
    m_framing.ping();
    wake();
}

void Http2Session::giveUpSilentPeer(qint64 milliseconds)
{
    if (m_socket->bytesAvailable() > 0)
        m_silence.heard();
    else
        end(Failure::PeerSilent,
            QStringLiteral("the server was silent for %1 s and did not answer a PING")
                .arg(double(milliseconds) / 1000.0, 0, 'f', 1),
            QNetworkReply::NoError, int(milliseconds));
}

void Http2Session::socketFailed(QAbstractSocket::SocketError error)
{
    m_closeError = error;
    m_closeText = m_socket->errorString();
    const bool tlsFailed = isTlsError(error) && !m_peerKnown;
    if (m_ready && !tlsFailed) {
        if (m_socket->state() == QAbstractSocket::UnconnectedState) {
            m_peerClosed = true;
            wake();
        }
        return; // bytes received before are still unread; disconnected() follows
    }
    if (!tlsFailed) {
        m_tlsCause = TlsCause::Other;
        end(Failure::TlsFailed, QStringLiteral("the TLS handshake was broken off: %1").arg(m_closeText));
    } else if (m_closeText.contains(QLatin1String("no application protocol"))) {
        end(Failure::NoHttp2, QStringLiteral("the server does not offer HTTP/2: %1").arg(m_closeText));
    } else {
        m_tlsCause = causeOfHandshake(m_closeText,
                                      m_tls ? m_tls->configuration.localCertificate() : QSslCertificate());
        end(Failure::TlsFailed, m_closeText);
    }
}

void Http2Session::end(Failure failure, const QString &text, QNetworkReply::NetworkError error, int silence)
{
    if (std::exchange(m_ended, true))
        return;
    m_connectTimer.stop();
    m_silence.setActive(false);
    m_connector.stop();
    if (m_socket) {
        m_socket->disconnect(this);
        m_socket->abort();
    }
    const std::vector<Http2Stream *> streams = takeRequests();
    // With TLS 1.3 requests are sent before the server has checked our certificate. A server that refuses the
    // certificate reads no request.
    const std::optional<RequestFate> fate =
        failure == Failure::TlsFailed ? std::optional(RequestFate::NotSent) : std::nullopt;
    for (Http2Stream *stream : streams)
        stream->noteFailed(failure, text, fate, error, silence, m_tlsCause);
    wake();
}

} // namespace etcdscope
