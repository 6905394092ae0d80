// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/endpointtest.h"

#include "core/base/async/chained.h"
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/rpc/gatewaychannel.h"
#include "core/client/v2/v2keystore.h"
#include "core/client/v3/kineservices.h"
#include "core/client/v3/v3access.h"
#include "core/connections/diagnosis/connectioncause.h"
#include "core/connections/session/sessionnetwork.h"

#include <QHostInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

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

constexpr int keyNotFound = 100;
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
    , m_route(settings, identity, blank.endpoint)
{
    m_limit.setSingleShot(true);
    m_tell.setSingleShot(true);
    connect(&m_tell, &QTimer::timeout, this, &EndpointTest::changed);
}

EndpointTest::~EndpointTest()
{
    if (m_lookup >= 0)
        QHostInfo::abortHostLookup(m_lookup);
    dropSocket();
    m_inspection.reset();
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

void EndpointTest::lookUp()
{
    if (isSocket(m_result.endpoint)) {
        skip(Stage::Name);
        if (const std::optional<Error> problem = socketProblem(m_result.endpoint))
            return fail(Stage::Tcp, Cause::NoSocket, *problem);
        m_route.openSocketGate();
        return connectTcp();
    }
    if (m_route.proxy().type() == QNetworkProxy::DefaultProxy && !areProxiesKnown({m_result.endpoint})) {
        m_proxyLookup =
            lookUpProxies({m_result.endpoint}, this).then(this, [this](const Result<void> &) { lookUp(); });
        return;
    }
    const QString host = m_result.endpoint.host();
    if (proxyInUse(m_route.proxy(), m_result.endpoint).type() != QNetworkProxy::NoProxy) {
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
                                                  proxyInUse(m_route.proxy(), m_result.endpoint),
                                                  [] { return std::make_unique<QSslSocket>(); });
    connect(m_connector.get(), &HostConnector::connected, this, [this, host](const auto &socket) {
        m_socket = std::static_pointer_cast<QSslSocket>(socket);
        m_route.setPlace(m_connector->hasPassedOver() ? m_socket->peerAddress().toString() : host);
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
    if (!m_route.isSecure()) {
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
        inspectPort().explainFailedHandshake(error);
    else
        fail(Stage::Tls, causeOfError(error), error);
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

void EndpointTest::speak()
{
    dropSocket();
    begin(Stage::Http);
    m_route.prepareNetwork();
    if (wantedApi() == Profile::ApiChoice::V2) {
        speakV2(std::nullopt);
        return;
    }
    m_probe = openChannel(m_route.network(), m_result.endpoint, m_settings.transport, nullptr,
                          m_settings.callTimeout, m_settings.basePath.toUtf8());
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
    } else {
        inspectPort().explainFailedRequest(error);
    }
}

/// Hands the running stage over to a PortInspection, which has its own socket and time limit.
PortInspection &EndpointTest::inspectPort()
{
    dropSocket();
    m_limit.stop();
    m_inspection = std::make_unique<PortInspection>(m_route, m_settings, m_identity, wantedApi());
    connect(m_inspection.get(), &PortInspection::concluded, this,
            [this](Stage stage, Cause cause, const Error &error) {
                if (stage == Stage::Tls && at(Stage::Http).state == State::Running)
                    skip(Stage::Http);
                fail(stage, cause, error);
            });
    return *m_inspection;
}

void EndpointTest::askVersion()
{
    begin(Stage::Version);
    m_route.get(QStringLiteral("/version"), this, [this](const QByteArray &answer) {
        const QJsonObject versions = QJsonDocument::fromJson(answer).object();
        m_result.serverVersion = versions.value(QLatin1String("etcdserver")).toString().toUtf8();
        pass(Stage::Version, !m_result.serverVersion.isEmpty() ? Cause::None
                             : m_route.answersHttp()           ? Cause::VersionUnknown
                                                               : Cause::GrpcPort);
        // The port for members answers clients too, before 3.5, but is not meant to.
        m_route.get(QStringLiteral("/members"), this, [this](const QByteArray &members) {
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
    m_cluster =
        std::make_shared<ClusterChannel>(one, ClusterChannel::connectLike(*m_channel, m_route.network()));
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

void EndpointTest::speakV2(const std::optional<Error> &errorOfV3)
{
    lookForV2([this, errorOfV3](const std::optional<Error> &error) {
        if (error) {
            speechFailed(errorOfV3.value_or(*error));
            return;
        }
        m_speaksV2 = true;
        m_result.transport = QStringLiteral("HTTP");
        pass(Stage::Http);
        askVersion();
    });
}

void EndpointTest::lookForV2(const std::function<void(const std::optional<Error> &)> &next)
{
    SessionSettings settings = m_settings;
    settings.endpoints = {};
    (void)settings.endpoints.add(m_result.endpoint);
    settings.olderEndpoints.clear();
    m_v2 = std::make_unique<V2Finder>(m_route.network(), m_route.polls(), settings);
    connect(m_v2.get(), &V2Finder::found, this, [this, next] {
        m_result.servesV2 = true;
        next(std::nullopt);
    });
    connect(m_v2.get(), &V2Finder::missed, this, [next](const Error &error) { next(error); });
    m_v2->look();
}

void EndpointTest::authenticateByV2()
{
    if (m_settings.login.user.isEmpty()) {
        skip(Stage::Authentication);
        readOneByV2();
        return;
    }
    begin(Stage::Authentication);
    m_v2Call = m_v2->client()->send({.path = "/auth/enable", .deadline = m_settings.callTimeout});
    m_v2Call.then(this, [this](const Result<v2::Response> &answer) {
        // Where it is on, only reading shows what the password is worth.
        if (answer &&
            !QJsonDocument::fromJson(answer->body).object().value(QLatin1String("enabled")).toBool())
            pass(Stage::Authentication, Cause::AuthenticationDisabled);
        readOneByV2();
    });
}

/// A key that is not there: the answer costs the same however many keys there are.
void EndpointTest::readOneByV2()
{
    const bool decidesLogin = at(Stage::Authentication).state == State::Running;
    if (!decidesLogin)
        begin(Stage::Read);
    const QByteArray prefix = V2Finder::rooted(m_settings.prefixes).value(0, "/");
    m_v2Call = m_v2->client()->send({.path = "/keys" + (prefix + "_etcdscope").toPercentEncoding("/"),
                                     .deadline = m_settings.callTimeout});
    m_v2Call.then(this, [this, decidesLogin](const Result<v2::Response> &answer) {
        const bool hasRead = answer || answer.error().v2Code == keyNotFound;
        if (!hasRead && answer.error().kind == ErrorKind::Unauthenticated) {
            skip(Stage::Read);
            fail(Stage::Authentication,
                 m_settings.login.user.isEmpty() ? Cause::LoginRequired : Cause::RefusedByV2, answer.error());
            return;
        }
        if (decidesLogin) {
            pass(Stage::Authentication);
            begin(Stage::Read);
        }
        if (!hasRead) {
            fail(Stage::Read, causeOfError(answer.error()), answer.error());
            return;
        }
        findLeaderByV2();
    });
}

/// A plain read works without a leader, and a quorum read would add to the raft log.
void EndpointTest::findLeaderByV2()
{
    constexpr int noLeaderStatus = 503;
    m_v2Call = m_v2->client()->send({.path = "/members/leader", .deadline = m_settings.callTimeout});
    m_v2Call.then(this, [this](const Result<v2::Response> &answer) {
        if (!answer && answer.error().httpStatus == noLeaderStatus) {
            fail(Stage::Read, Cause::NoLeader, answer.error());
            return;
        }
        pass(Stage::Read);
        m_store = std::make_unique<V2KeyStore>(m_v2->client());
        watchOne();
    });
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
    connect(&m_limit, &QTimer::timeout, this,
            [this, stage] { fail(stage, Cause::NoAnswer, stageTimeoutError(m_settings.connectTimeout)); });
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
