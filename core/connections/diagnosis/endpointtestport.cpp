// SPDX-License-Identifier: Apache-2.0
//
// The second look of an EndpointTest, after a stage that failed: what is at this port instead.
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/transporterror.h"
#include "core/connections/diagnosis/connectioncause.h"
#include "core/connections/diagnosis/endpointtest.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace etcdscope {

namespace {

constexpr qint64 answerHead = 12; // "HTTP/1.1 200"

} // namespace

void EndpointTest::lookForPlainServer(const Error &error)
{
    dropSocket();
    makeSocket();
    limit(Stage::Tls);
    const auto decide = [this, error] {
        if (at(Stage::Tls).state != State::Running)
            return;
        // A server of TLS may have an answer in plain text too: 400, this is HTTPS.
        const QByteArray head = m_socket->peek(answerHead);
        const bool isPlain = head.startsWith("HTTP/") && !head.endsWith(" 400");
        fail(Stage::Tls, isPlain ? Cause::PlainServer : Cause::TlsFailed, error);
    };
    connect(m_socket.get(), &QAbstractSocket::connected, this,
            [this] { m_socket->write("GET /version HTTP/1.0\r\n\r\n"); });
    connect(m_socket.get(), &QIODevice::readyRead, this, [this, decide] {
        if (m_socket->bytesAvailable() >= answerHead)
            decide();
    });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, decide);
    m_socket->connectToHost(m_place, quint16(m_result.endpoint.port()));
}

void EndpointTest::lookForTlsServer(const Error &error)
{
    makeSocket();
    m_socket->setPeerVerifyMode(QSslSocket::VerifyNone); // nothing is said to it
    limit(Stage::Http);
    const auto decide = [this, error](bool isTls) {
        if (at(Stage::Http).state != State::Running)
            return;
        m_limit.stop();
        if (isTls)
            fail(Stage::Http, Cause::TlsServer, error);
        else
            lookForEtcd(error);
    };
    connect(m_socket.get(), &QSslSocket::encrypted, this, [decide] { decide(true); });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, [this, decide] {
        const TlsCause cause = causeOfHandshake(m_socket->errorString(), QSslCertificate());
        decide(!m_socket->peerCertificate().isNull() || cause == TlsCause::ClientCertificateRequired);
    });
    m_socket->connectToHostEncrypted(m_place, quint16(m_result.endpoint.port()),
                                     certificateHostOf(m_result.endpoint));
}

void EndpointTest::lookForEtcd(const Error &error)
{
    get(QStringLiteral("/version"), [this, error](const QByteArray &version) {
        const bool isEtcd = QJsonDocument::fromJson(version).object().contains(QLatin1String("etcdserver"));
        const QString path = isEtcd ? QStringLiteral("/members") : QStringLiteral("/metrics");
        get(path, [this, error, isEtcd, version](const QByteArray &answer) {
            const QJsonDocument json = QJsonDocument::fromJson(answer);
            Cause cause = causeOfError(error);
            if (isEtcd && json.isArray())
                cause = Cause::PeerPort;
            else if (isEtcd && wantedApi() == Profile::ApiChoice::V2)
                cause = Cause::NoV2;
            else if (isEtcd && m_settings.transport == Transport::Grpc)
                cause = Cause::NoGrpc;
            else if (isEtcd && m_settings.transport == Transport::Gateway)
                cause = Cause::NoGateway;
            else if (isEtcd || answer.contains("# TYPE etcd_"))
                cause = Cause::MetricsPort;
            else if (isForeignAnswer(error) && error.kind == ErrorKind::Unavailable)
                cause = Cause::Other; // a proxy, and its page says nothing about the server behind it
            else if (!version.isEmpty() || !answer.isEmpty())
                cause = Cause::NotEtcd;
            else if (error.kind == ErrorKind::Protocol)
                cause = error.httpStatus > 0 ? Cause::NotEtcd : Cause::NotHttp;
            const bool mayBeGrpc =
                wantedApi() == Profile::ApiChoice::V2 || m_settings.transport == Transport::Gateway;
            if (mayBeGrpc && !m_answersHttp)
                lookForGrpc(cause, error);
            else
                fail(Stage::Http, cause, error);
        });
    });
}

/// With --listen-client-http-urls an etcd has a port for gRPC alone.
void EndpointTest::lookForGrpc(Cause otherwise, const Error &error)
{
    m_probe = openChannel(m_network, m_result.endpoint, Transport::Grpc, nullptr, m_settings.callTimeout);
    m_probe.then(this, [this, otherwise, error](const Result<std::shared_ptr<Channel>> &channel) {
        fail(Stage::Http, channel ? Cause::GrpcPort : otherwise, error);
    });
}

/// With TLS 1.3 a client's certificate is refused after the handshake, and Qt's HTTP does not pass on why.
void EndpointTest::lookForLateRefusal(const Error &error)
{
    makeSocket();
    m_socket->setSslConfiguration(m_identity.configuration);
    limit(Stage::Http);
    const auto decide = [this, error](TlsCause cause) {
        if (at(Stage::Http).state != State::Running)
            return;
        m_limit.stop();
        if (cause != TlsCause::ClientCertificateRequired && cause != TlsCause::ClientCertificateRefused &&
            cause != TlsCause::ClientCertificateForServers) {
            lookForEtcd(error);
            return;
        }
        Error refusal{.kind = ErrorKind::Tls, .detail = m_socket->errorString()};
        refusal.tlsCause = cause;
        skip(Stage::Http);
        fail(Stage::Tls, causeOfError(refusal), refusal);
    };
    verifyServer(m_socket.get(), m_identity, certificateHostOf(m_result.endpoint), this,
                 [this, decide](const std::optional<Error> &refusal) {
                     if (refusal)
                         decide(TlsCause::None);
                     else
                         m_socket->write("GET /version HTTP/1.0\r\n\r\n");
                 });
    connect(m_socket.get(), &QIODevice::readyRead, this, [decide] { decide(TlsCause::None); });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, [this, decide] {
        decide(causeOfHandshake(m_socket->errorString(), m_identity.configuration.localCertificate()));
    });
    m_socket->connectToHostEncrypted(m_place, quint16(m_result.endpoint.port()));
}

/// The server is not trusted, but the user should learn at once that it also wants a client certificate. With
/// TLS 1.3 its alert follows the handshake. The server is sent nothing, so a content one stays silent.
void EndpointTest::lookForCertificateRequest(const Error &refusal)
{
    const auto decide = [this, refusal] { fail(Stage::Tls, causeOfError(refusal), refusal); };
    if (!m_identity.configuration.localCertificate().isNull() ||
        m_socket->sessionProtocol() != QSsl::TlsV1_3) {
        decide();
        return;
    }
    m_socket->disconnect(this);
    connect(m_socket.get(), &QIODevice::readyRead, this, decide);
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, [this, decide] {
        m_result.asksForCertificate = causeOfHandshake(m_socket->errorString(), QSslCertificate()) ==
                                      TlsCause::ClientCertificateRequired;
        decide();
    });
    // The alert takes one round trip, and the handshake has just taken at least one.
    m_limit.disconnect(this);
    connect(&m_limit, &QTimer::timeout, this, decide);
    m_limit.start(int(2 * m_clock.elapsed()) + 300);
}

} // namespace etcdscope
