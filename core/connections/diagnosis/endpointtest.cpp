// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/endpointtest.h"

#include "core/base/async/chained.h"
#include "core/client/net/callpolicy.h"
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/rpc/gatewaychannel.h"
#include "core/client/v3/kineservices.h"
#include "core/client/v3/v3access.h"
#include "core/connections/diagnosis/connectioncause.h"
#include "core/connections/session/sessionnetwork.h"

#include <QHostInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkReply>

namespace etcdscope {

namespace {

QString protocolName(QSsl::SslProtocol protocol)
{
    switch (protocol) {
    case QSsl::TlsV1_2:
        return QStringLiteral("TLS 1.2");
    case QSsl::TlsV1_3:
        return QStringLiteral("TLS 1.3");
    default:
        return QStringLiteral("TLS");
    }
}

constexpr int watchTime = 4'000; // milliseconds until a watch must have been confirmed

Error networkError(const QString &text)
{
    return {.kind = ErrorKind::Network, .detail = text};
}

} // namespace

EndpointTest::EndpointTest(const SessionSettings &settings, const TlsIdentity &identity,
                           const ConnectionTest::EndpointResult &blank)
    : m_settings(settings)
    , m_identity(identity)
    , m_result(blank)
{
    m_policy.setReadOnly(true);
    m_limit.setSingleShot(true);
    m_tell.setSingleShot(true);
    connect(&m_tell, &QTimer::timeout, this, &EndpointTest::changed);
}

EndpointTest::~EndpointTest()
{
    if (m_lookup >= 0)
        QHostInfo::abortHostLookup(m_lookup);
    dropSocket();
    m_probe.cancel();
    m_v2Call.cancel();
    m_rights.cancel();
    m_v2.reset();
    m_listing.reset();
    m_changes.reset();
    m_store.reset();
    m_cluster.reset();
    m_channel.reset();
}

bool EndpointTest::isSecure() const
{
    return m_result.endpoint.scheme() == QLatin1String("https");
}

QNetworkProxy EndpointTest::proxy() const
{
    return m_gate ? m_gate->proxy() : networkProxy(m_settings.proxy, m_settings.proxyPassword);
}

void EndpointTest::lookUp()
{
    if (isSocket(m_result.endpoint)) {
        skip(Stage::Name);
        if (const std::optional<Error> problem = socketProblem(m_result.endpoint))
            return fail(Stage::Tcp, Cause::NoSocket, *problem);
        m_gate = std::make_unique<SocketGate>(QList{m_result.endpoint});
        return connectTcp();
    }
    if (proxy().type() == QNetworkProxy::DefaultProxy && !areProxiesKnown({m_result.endpoint})) {
        m_proxyLookup =
            lookUpProxies({m_result.endpoint}, this).then(this, [this](const Result<void> &) { lookUp(); });
        return;
    }
    const QString host = m_result.endpoint.host();
    if (proxyInUse(proxy(), m_result.endpoint).type() != QNetworkProxy::NoProxy) {
        skip(Stage::Name); // the proxy does that
        connectTcp();
        return;
    }
    begin(Stage::Name);
    if (const QHostAddress address(host); !address.isNull()) {
        m_result.addresses = {address};
        pass(Stage::Name);
        connectTcp();
        return;
    }
    limit(Stage::Name);
    m_lookup = QHostInfo::lookupHost(host, this, [this](const QHostInfo &info) {
        m_lookup = -1;
        if (at(Stage::Name).state != State::Running)
            return;
        m_result.addresses = info.addresses();
        if (info.error() != QHostInfo::NoError || m_result.addresses.isEmpty()) {
            fail(Stage::Name, Cause::HostNotFound, networkError(info.errorString()));
            return;
        }
        pass(Stage::Name);
        connectTcp();
    });
}

void EndpointTest::connectTcp()
{
    begin(Stage::Tcp);
    limit(Stage::Tcp);
    const QString host = m_result.endpoint.host();
    m_connector = std::make_unique<HostConnector>(host, quint16(m_result.endpoint.port()),
                                                  proxyInUse(proxy(), m_result.endpoint),
                                                  [] { return std::make_unique<QSslSocket>(); });
    connect(m_connector.get(), &HostConnector::connected, this, [this, host](const auto &socket) {
        m_socket = std::static_pointer_cast<QSslSocket>(socket);
        m_place = m_connector->hasPassedOver() ? m_socket->peerAddress().toString() : host;
        pass(Stage::Tcp);
        shakeHands();
    });
    connect(m_connector.get(), &HostConnector::failed, this,
            [this](QAbstractSocket::SocketError error, const QString &text) {
                if (at(Stage::Tcp).state == State::Running)
                    fail(Stage::Tcp, causeOfTcp(error), networkError(text));
            });
    m_connector->start();
}

void EndpointTest::shakeHands()
{
    if (!isSecure()) {
        skip(Stage::Tls);
        speak();
        return;
    }
    begin(Stage::Tls);
    limit(Stage::Tls);
    QSslConfiguration configuration = m_identity.configuration;
    configuration.setAllowedNextProtocols({QByteArrayLiteral("h2"), QByteArrayLiteral("http/1.1")});
    m_socket->setSslConfiguration(configuration);
    verifyServer(m_socket.get(), m_identity, certificateHostOf(m_result.endpoint), this,
                 [this](const std::optional<Error> &refusal) {
                     m_result.chain = m_socket->peerCertificateChain();
                     if (refusal) {
                         lookForCertificateRequest(*refusal);
                         return;
                     }
                     m_result.tlsProtocol = protocolName(m_socket->sessionProtocol());
                     pass(Stage::Tls);
                     speak();
                 });
    connect(m_socket.get(), &QAbstractSocket::errorOccurred, this, [this] {
        if (at(Stage::Tls).state == State::Running)
            handshakeFailed();
    });
    m_socket->startClientEncryption();
}

void EndpointTest::handshakeFailed()
{
    Error error{.kind = ErrorKind::Tls, .detail = m_socket->errorString()};
    error.tlsCause = causeOfHandshake(error.detail, m_identity.configuration.localCertificate());
    if (error.tlsCause == TlsCause::Other || error.tlsCause == TlsCause::NotTls)
        lookForPlainServer(error);
    else
        fail(Stage::Tls, causeOfError(error), error);
}

void EndpointTest::speak()
{
    dropSocket();
    begin(Stage::Http);
    prepareNetwork();
    if (wantedApi() == Profile::ApiChoice::V2) {
        speakV2(std::nullopt);
        return;
    }
    m_probe = openChannel(m_network, m_result.endpoint, m_settings.transport, nullptr, m_settings.callTimeout,
                          m_settings.basePath.toUtf8());
    m_probe.then(this, [this](Result<std::shared_ptr<Channel>> channel) {
        if (!channel && wantedApi() == Profile::ApiChoice::Auto) {
            speakV2(channel.error());
            return;
        }
        if (!channel) {
            speechFailed(channel.error());
            return;
        }
        m_channel = std::move(*channel);
        const bool isGateway = qobject_cast<GatewayChannel *>(m_channel.get());
        m_result.transport = isGateway ? QStringLiteral("JSON gateway") : QStringLiteral("gRPC");
        pass(Stage::Http);
        askVersion();
    });
}

void EndpointTest::speechFailed(const Error &error)
{
    if (error.kind == ErrorKind::Tls) {
        // Said after the handshake, but about it: TLS 1.3 refuses a client's certificate late.
        skip(Stage::Http);
        fail(Stage::Tls, causeOfError(error), error);
    } else if (error.kind == ErrorKind::Unauthenticated && wantedApi() != Profile::ApiChoice::V2) {
        skip(Stage::Http);
        fail(Stage::Authentication, Cause::CommonNameThroughGateway, error);
    } else if (error.kind == ErrorKind::Timeout) {
        fail(Stage::Http, Cause::NoAnswer, error);
    } else if (error.isRedirect()) {
        fail(Stage::Http, Cause::Redirected, error);
    } else if (!isSecure() && (error.httpStatus == 0 || error.httpStatus == 400)) { // 400: this is HTTPS
        lookForTlsServer(error);
    } else if (isSecure() && error.kind == ErrorKind::Network && error.silence == 0) {
        lookForLateRefusal(error);
    } else {
        lookForEtcd(error);
    }
}

void EndpointTest::askVersion()
{
    begin(Stage::Version);
    get(QStringLiteral("/version"), [this](const QByteArray &answer) {
        const QJsonObject versions = QJsonDocument::fromJson(answer).object();
        m_result.serverVersion = versions.value(QLatin1String("etcdserver")).toString().toUtf8();
        pass(Stage::Version, !m_result.serverVersion.isEmpty() ? Cause::None
                             : m_answersHttp                   ? Cause::VersionUnknown
                                                               : Cause::GrpcPort);
        // The port for members answers clients too, before 3.5, but is not meant to.
        get(QStringLiteral("/members"), [this](const QByteArray &members) {
            if (QJsonDocument::fromJson(members).isArray()) {
                at(Stage::Http).state = State::Warned;
                at(Stage::Http).cause = Cause::PeerPort;
            }
            if (m_speaksV2)
                authenticateByV2();
            else if (wantedApi() == Profile::ApiChoice::Auto)
                lookForV2([this](const std::optional<Error> &) { authenticate(); });
            else
                authenticate();
        });
    });
}

void EndpointTest::authenticate()
{
    EndpointSet one;
    (void)one.add(m_result.endpoint);
    m_cluster = std::make_shared<ClusterChannel>(one, ClusterChannel::connectLike(*m_channel, m_network));
    m_cluster->setCallTimeout(m_settings.callTimeout);
    Authenticator &authenticator = m_cluster->authenticator();
    if (!m_settings.login.isSet()) {
        skip(Stage::Authentication);
        readOne();
        return;
    }
    begin(Stage::Authentication);
    authenticator.setLogin(m_settings.login);
    if (authenticator.hasGivenToken()) { // only a call shows what the token is worth
        pass(Stage::Authentication);
        readOne();
        return;
    }
    connect(&authenticator, &Authenticator::settled, this, &EndpointTest::authenticated);
    authenticator.renew();
}

void EndpointTest::authenticated()
{
    if (at(Stage::Authentication).state != State::Running)
        return;
    const Authenticator &authenticator = m_cluster->authenticator();
    if (const std::optional<Error> error = authenticator.error()) {
        fail(Stage::Authentication,
             error->kind == ErrorKind::Unauthenticated ? Cause::WrongPassword : causeOfError(*error), *error);
        return;
    }
    pass(Stage::Authentication, authenticator.isDisabled() ? Cause::AuthenticationDisabled : Cause::None);
    readOne();
}

void EndpointTest::readOne()
{
    begin(Stage::Read);
    letFinish(isKine(*m_channel), this, [this](const Result<bool> &kine) {
        if (!kine)
            return readFailed(kine.error());
        m_store = *kine ? kineServices(m_cluster).keys : std::make_unique<V3KeyStore>(m_cluster);
        listOne();
    });
}

void EndpointTest::listOne()
{
    ListQuery query;
    query.range = KeyRange::prefix(m_settings.prefixes.value(0));
    query.limit = 1;
    query.keysOnly = true;
    query.deadline = m_settings.callTimeout;
    m_listing = m_store->list(query);
    connect(m_listing.get(), &Listing::finished, this, [this](const std::optional<Error> &error) {
        if (error)
            readFailed(*error);
        else {
            pass(Stage::Read);
            watchOne();
        }
    });
}

/// Some proxies let reads pass and hold watches back. The key is one that nobody has.
void EndpointTest::watchOne()
{
    begin(Stage::Watch);
    const QByteArray prefix =
        m_speaksV2 ? V2Finder::rooted(m_settings.prefixes).value(0, "/") : m_settings.prefixes.value(0);
    WatchQuery query;
    query.range = KeyRange::single(prefix + "_etcdscope");
    query.openDeadline = watchTime;
    m_changes = m_store->watch(query);
    connect(m_changes.get(), &ChangeStream::opened, this, [this] { pass(Stage::Watch); });
    connect(m_changes.get(), &ChangeStream::finished, this, [this](const std::optional<Error> &error) {
        if (at(Stage::Watch).state != State::Running)
            return;
        at(Stage::Watch).error = error;
        pass(Stage::Watch,
             !error || error->kind == ErrorKind::Timeout ? Cause::ChangesHeldBack : causeOfError(*error));
    });
}

void EndpointTest::readFailed(const Error &error)
{
    if (error.kind == ErrorKind::Unauthenticated) {
        skip(Stage::Read);
        fail(Stage::Authentication,
             m_settings.login.token.isEmpty() ? Cause::LoginRequired : Cause::TokenRefused, error);
    } else if (error.kind != ErrorKind::PermissionDenied) {
        fail(Stage::Read, causeOfError(error), error);
    } else if (const QString name = m_identity.configuration.localCertificate()
                                        .subjectInfo(QSslCertificate::CommonName)
                                        .value(0);
               !name.isEmpty() && !m_settings.login.isSet()) {
        // etcd denies a read in the same words whether the user lacks the right or does not exist.
        m_rights = V3Access(m_cluster).rightsOf(name.toUtf8());
        m_rights.then(this, [this, error, name](const Result<AccessRights> &rights) {
            if (rights || rights.error().kind != ErrorKind::NotFound)
                return readDenied(error);
            Error noUser = rights.error();
            noUser.kind = ErrorKind::Unauthenticated;
            noUser.detail = name;
            skip(Stage::Read);
            fail(Stage::Authentication, Cause::CertificateIsNoUser, noUser);
        });
    } else {
        readDenied(error);
    }
}

void EndpointTest::readDenied(const Error &error)
{
    if (!m_settings.prefixes.isEmpty())
        return fail(Stage::Read, Cause::PermissionDenied, error);
    at(Stage::Read).error = error;
    pass(Stage::Read, Cause::PermissionDenied);
    skip(Stage::Watch);
}

void EndpointTest::get(const QString &path, Next next)
{
    QUrl url = m_result.endpoint;
    url.setPath(m_settings.basePath + path, QUrl::StrictMode);
    QNetworkRequest request(url);
    if (const QString host = url.host(); host != m_place) { // Qt's HTTP would wait at the silent address
        request.setRawHeader("Host", EndpointSet::hostAndPort(url));
        request.setPeerVerifyName(host);
        url.setHost(m_place);
        request.setUrl(url);
    }
    CallInfo{
        .method = "GET " + path.toLatin1(), .mutates = false, .key = {}, .deadline = m_settings.callTimeout}
        .attachTo(request);
    QNetworkReply *reply = m_network.get(request);
    connect(reply, &QNetworkReply::finished, this, [this, reply, next = std::move(next)] {
        reply->deleteLater();
        m_answersHttp =
            m_answersHttp || reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() > 0;
        // What a server that is none has to say may have no end.
        next(reply->isReadable() ? reply->read(64 * 1024) : QByteArray());
    });
}

void EndpointTest::prepareNetwork()
{
    for (NetworkAccess *network : {&m_network, &m_polls}) {
        network->setCallPolicy(&m_policy);
        network->setProxy(proxy());
        network->setConnectionTiming({.connect = m_settings.connectTimeout});
        network->setTlsIdentity(m_identity);
    }
}

void EndpointTest::begin(Stage stage)
{
    at(stage).state = State::Running;
    m_clock.start();
    m_tell.start(0);
}

void EndpointTest::limit(Stage stage)
{
    m_limit.disconnect(this);
    connect(&m_limit, &QTimer::timeout, this, [this, stage] {
        fail(stage, Cause::NoAnswer,
             {.kind = ErrorKind::Timeout,
              .detail = QStringLiteral("nothing came within %1 s").arg(m_settings.connectTimeout / 1000.0)});
    });
    m_limit.start(m_settings.connectTimeout);
}

void EndpointTest::finish(Stage stage, State state, Cause cause)
{
    m_limit.stop();
    ConnectionTest::StageResult &result = at(stage);
    if (result.state == State::Running)
        result.microseconds = m_clock.nsecsElapsed() / 1000;
    result.state = state;
    result.cause = cause;
    m_tell.start(0);
}

void EndpointTest::pass(Stage stage, Cause cause)
{
    finish(stage, cause == Cause::None ? State::Passed : State::Warned, cause);
}

void EndpointTest::skip(Stage stage)
{
    finish(stage, State::Skipped, Cause::None);
}

void EndpointTest::fail(Stage stage, Cause cause, const Error &error)
{
    // Qt reports a proxy's refusal as if the endpoint's port were closed.
    if (stage == Stage::Tcp)
        at(stage).proxy = proxyRouteOf(m_settings, m_result.endpoint);
    finish(stage, State::Failed, at(stage).proxy ? Cause::ProxyFailed : cause);
    at(stage).error = error;
    if (at(stage).tlsCause() == TlsCause::ClientCertificateRequired)
        m_result.asksForCertificate = true;
    for (ConnectionTest::StageResult &later : m_result.stages) {
        if (later.state == State::Waiting)
            later.state = State::Skipped;
    }
    dropSocket();
}

/// On the way that the session would take.
void EndpointTest::makeSocket()
{
    m_socket = std::shared_ptr<QSslSocket>(new QSslSocket, [](QSslSocket *own) { own->deleteLater(); });
    m_socket->setProxy(proxyInUse(proxy(), m_result.endpoint));
}

void EndpointTest::dropSocket()
{
    if (m_connector)
        m_connector->stop();
    if (!m_socket)
        return;
    m_socket->disconnect(this);
    m_socket->abort();
    m_socket.reset();
}

} // namespace etcdscope
