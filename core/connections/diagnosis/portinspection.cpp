// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/portinspection.h"

#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/transporterror.h"
#include "core/connections/diagnosis/connectioncause.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace etcdscope {

namespace {

constexpr qint64 answerHead = 12; // "HTTP/1.1 200"

} // namespace

Error stageTimeoutError(int milliseconds)
{
    return {.kind = ErrorKind::Timeout,
            .detail = QStringLiteral("nothing came within %1 s").arg(milliseconds / 1000.0)};
}

PortInspection::PortInspection(EndpointRoute &route, const SessionSettings &settings,
                               const TlsIdentity &identity, Profile::ApiChoice api)
    : m_route(route)
    , m_settings(settings)
    , m_identity(identity)
    , m_api(api)
{
    m_limit.setSingleShot(true);
}

PortInspection::~PortInspection()
{
    dropSocket();
    m_probe.cancel();
}

void PortInspection::explainFailedRequest(const Error &error)
{
    if (!m_route.isSecure() && (error.httpStatus == 0 || error.httpStatus == 400)) // 400: this is HTTPS
        lookForTlsServer(error);
    else if (m_route.isSecure() && error.kind == ErrorKind::Network && error.silence == 0)
        lookForLateRefusal(error);
    else
        lookForEtcd(error);
}

void PortInspection::explainFailedHandshake(const Error &error)
{
    makeSocket();
    limit(Stage::Tls);
    const auto decide = [this, error] {
        if (!m_socket)
            return;
        // A TLS server may also answer in plain text: 400, this is HTTPS.
        const QByteArray head = m_socket->peek(answerHead);
        const bool isPlain = head.startsWith("HTTP/") && !head.endsWith(" 400");
        conclude(Stage::Tls, isPlain ? Cause::PlainServer : Cause::TlsFailed, error);
    };
    connect(m_socket.get(), &QAbstractSocket::connected, this,
            [this] { m_socket->write("GET /version HTTP/1.0\r\n\r\n"); });
    connect(m_socket.get(), &QIODevice::readyRead, this, [this, decide] {
        if (m_socket->bytesAvailable() >= answerHead)
            decide();
    });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, decide);
    m_socket->connectToHost(m_route.place(), quint16(m_route.endpoint().port()));
}

void PortInspection::lookForTlsServer(const Error &error)
{
    makeSocket();
    m_socket->setPeerVerifyMode(QSslSocket::VerifyNone); // no data is sent
    limit(Stage::Http);
    const auto decide = [this, error](bool isTls) {
        if (!m_socket)
            return;
        m_limit.stop();
        if (isTls)
            conclude(Stage::Http, Cause::TlsServer, error);
        else
            lookForEtcd(error);
    };
    connect(m_socket.get(), &QSslSocket::encrypted, this, [decide] { decide(true); });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, [this, decide] {
        const TlsCause cause = causeOfHandshake(m_socket->errorString(), QSslCertificate());
        decide(!m_socket->peerCertificate().isNull() || cause == TlsCause::ClientCertificateRequired);
    });
    m_socket->connectToHostEncrypted(m_route.place(), quint16(m_route.endpoint().port()),
                                     certificateHostOf(m_route.endpoint()));
}

void PortInspection::lookForEtcd(const Error &error)
{
    m_route.get(QStringLiteral("/version"), this, [this, error](const QByteArray &version) {
        const bool isEtcd = QJsonDocument::fromJson(version).object().contains(QLatin1String("etcdserver"));
        const QString path = isEtcd ? QStringLiteral("/members") : QStringLiteral("/metrics");
        m_route.get(path, this, [this, error, isEtcd, version](const QByteArray &answer) {
            const QJsonDocument json = QJsonDocument::fromJson(answer);
            Cause cause = causeOfError(error);
            if (isEtcd && json.isArray())
                cause = Cause::PeerPort;
            else if (isEtcd && m_api == Profile::ApiChoice::V2)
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
                m_api == Profile::ApiChoice::V2 || m_settings.transport == Transport::Gateway;
            if (mayBeGrpc && !m_route.answersHttp())
                lookForGrpc(cause, error);
            else
                conclude(Stage::Http, cause, error);
        });
    });
}

/// With --listen-client-http-urls an etcd has a port for gRPC alone.
void PortInspection::lookForGrpc(Cause otherwise, const Error &error)
{
    m_probe =
        openChannel(m_route.network(), m_route.endpoint(), Transport::Grpc, nullptr, m_settings.callTimeout);
    m_probe.then(this, [this, otherwise, error](const Result<std::shared_ptr<Channel>> &channel) {
        conclude(Stage::Http, channel ? Cause::GrpcPort : otherwise, error);
    });
}

/// With TLS 1.3 a client's certificate is refused after the handshake, and Qt's HTTP does not pass on why.
void PortInspection::lookForLateRefusal(const Error &error)
{
    makeSocket();
    m_socket->setSslConfiguration(m_identity.configuration);
    limit(Stage::Http);
    const auto decide = [this, error](TlsCause cause) {
        if (!m_socket)
            return;
        m_limit.stop();
        if (cause != TlsCause::ClientCertificateRequired && cause != TlsCause::ClientCertificateRefused &&
            cause != TlsCause::ClientCertificateForServers) {
            lookForEtcd(error);
            return;
        }
        Error refusal{.kind = ErrorKind::Tls, .detail = m_socket->errorString()};
        refusal.tlsCause = cause;
        conclude(Stage::Tls, causeOfError(refusal), refusal);
    };
    verifyServer(m_socket.get(), m_identity, certificateHostOf(m_route.endpoint()), this,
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
    m_socket->connectToHostEncrypted(m_route.place(), quint16(m_route.endpoint().port()));
}

void PortInspection::makeSocket()
{
    m_socket = std::shared_ptr<QSslSocket>(new QSslSocket, [](QSslSocket *own) { own->deleteLater(); });
    m_socket->setProxy(proxyInUse(m_route.proxy(), m_route.endpoint()));
}

void PortInspection::dropSocket()
{
    if (!m_socket)
        return;
    m_socket->disconnect(this);
    m_socket->abort();
    m_socket.reset();
}

void PortInspection::limit(Stage stage)
{
    connect(&m_limit, &QTimer::timeout, this, [this, stage] {
        conclude(stage, Cause::NoAnswer, stageTimeoutError(m_settings.connectTimeout));
    });
    m_limit.start(m_settings.connectTimeout);
}

void PortInspection::conclude(Stage stage, Cause cause, const Error &error)
{
    m_limit.stop();
    emit concluded(stage, cause, error);
    dropSocket();
}

} // namespace etcdscope
