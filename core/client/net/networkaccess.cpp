// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/networkaccess.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/http2/http2session.h"
#include "core/client/net/httppool.h"
#include "core/client/net/idletimer.h"
#include "core/client/net/linkmeter.h"
#include "core/client/net/onceonlybody.h"
#include "core/client/net/operationtap.h"
#include "core/client/net/pinnedconnection.h"
#include "core/client/net/refusedreply.h"
#include "core/client/net/tls/tlstrust.h"

#include <QTimer>

#include <algorithm>

namespace etcdscope {

namespace {

QByteArray originOf(const QUrl &url)
{
    return url.scheme().toLatin1() + "://" + EndpointSet::hostAndPort(url);
}

bool isGrpc(QNetworkAccessManager::Operation operation, const QNetworkRequest &request)
{
    return operation == QNetworkAccessManager::PostOperation &&
           request.header(QNetworkRequest::ContentTypeHeader).toByteArray().startsWith("application/grpc");
}

/// Calls `take` with the number of further bytes whenever `signal` reports progress.
template<class Take>
void onProgress(QNetworkReply *reply, void (QNetworkReply::*signal)(qint64, qint64), Take take)
{
    QObject::connect(reply, signal, reply, [take, before = qint64(0)](qint64 bytes) mutable {
        if (bytes > before)
            take(bytes - std::exchange(before, bytes));
    });
}

void measure(QNetworkReply *reply, const std::shared_ptr<LinkMeter> &meter)
{
    const auto timer = std::make_shared<ResponseTimer>();
    QObject::connect(reply, &QNetworkReply::metaDataChanged, reply, [timer, meter] {
        if (const auto time = timer->stop())
            meter->addResponseTime(*time, steadyNow());
    });
    onProgress(reply, &QNetworkReply::downloadProgress,
               [meter](qint64 bytes) { meter->addReceivedBytes(bytes, steadyNow()); });
    timer->start();
}

// With Qt's own transferTimeout, single bytes would keep a call open.
void endAfter(QNetworkReply *reply, int milliseconds)
{
    auto *timer = new IdleTimer(reply);
    for (const auto signal : {&QNetworkReply::downloadProgress, &QNetworkReply::uploadProgress})
        onProgress(reply, signal, [timer](qint64 bytes) { timer->addProgress(bytes); });
    QObject::connect(timer, &QTimer::timeout, reply, [reply] {
        if (reply->isFinished())
            return;
        reply->setProperty(NetworkAccess::DeadlineProperty, true);
        reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, timer, &QTimer::stop);
    timer->start(milliseconds);
}

// A reset that comes before Qt 6.4 has looked whether it is connected makes it connect again, without end.
void endAfterLostConnections(QNetworkReply *reply)
{
    constexpr int most = 6;
    QObject::connect(reply, &QNetworkReply::socketStartedConnecting, reply, [reply, count = 0]() mutable {
        if (++count <= most || reply->isFinished())
            return;
        reply->setProperty(NetworkAccess::ConnectionsLostProperty, true);
        reply->abort();
    });
}

/// Qt's HTTP has one proxy for all hosts, unless a factory chooses.
class ProxyChoice final : public QNetworkProxyFactory
{
public:
    explicit ProxyChoice(const NetworkAccess &network)
        : m_network(network)
    {
    }

    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
    {
        return {m_network.proxyFor(query.url())};
    }

private:
    const NetworkAccess &m_network;
};

} // namespace

NetworkAccess::NetworkAccess(QObject *parent)
    : QNetworkAccessManager(parent)
    , m_tap(std::make_unique<OperationTap>())
{
    setProxyFactory(new ProxyChoice(*this));
    connect(m_tap.get(), &OperationTap::started, this, &NetworkAccess::operationStarted);
    connect(m_tap.get(), &OperationTap::finished, this, &NetworkAccess::operationFinished);
}

NetworkAccess::~NetworkAccess()
{
    const auto sessions = findChildren<Http2Session *>(QString(), Qt::FindDirectChildrenOnly);
    qDeleteAll(sessions);
}

void NetworkAccess::setCallPolicy(const CallPolicy *policy)
{
    m_policy = policy;
    for (const auto &lane : m_lanes)
        lane->setCallPolicy(policy);
}

std::shared_ptr<CallPermit> NetworkAccess::permit() const
{
    return m_policy ? m_policy->permit() : nullptr;
}

void NetworkAccess::setTlsIdentity(const TlsIdentity &identity)
{
    m_tls = identity;
    for (const auto &lane : m_lanes)
        lane->setTlsIdentity(identity);
}

void NetworkAccess::setProxy(const QNetworkProxy &chosen, const std::optional<QNetworkProxy> &gate)
{
    m_chosenProxy = chosen;
    m_socketGate = gate;
    for (const auto &lane : m_lanes)
        lane->setProxy(chosen, gate);
}

QNetworkProxy NetworkAccess::proxyFor(const QUrl &url) const
{
    return m_socketGate && isSocket(url) ? *m_socketGate : proxyInUse(m_chosenProxy, url);
}

void NetworkAccess::setConnectionTiming(const ConnectionTiming &timing)
{
    m_timing = timing;
    for (const auto &lane : m_lanes)
        lane->setConnectionTiming(timing);
}

std::shared_ptr<LinkMeter> NetworkAccess::meterFor(const QUrl &url)
{
    std::shared_ptr<LinkMeter> &meter = m_meters[originOf(url)];
    if (!meter)
        meter = std::make_shared<LinkMeter>();
    return meter;
}

LinkSpeed NetworkAccess::linkSpeed(const QUrl &url) const
{
    const std::shared_ptr<LinkMeter> meter = m_meters.value(originOf(url));
    return meter ? meter->speed(steadyNow()) : LinkSpeed();
}

bool NetworkAccess::isBusy() const
{
    return std::any_of(m_meters.cbegin(), m_meters.cend(),
                       [](const auto &meter) { return meter->speed(steadyNow()).isBusy; });
}

void NetworkAccess::dropConnections()
{
    const QHash<QByteArray, Http2Session *> sessions = std::exchange(m_sessions, {});
    for (Http2Session *session : sessions)
        session->close();
    clearConnectionCache();
    HttpPool::closeConnections(*this);
    for (const auto &lane : m_lanes)
        lane->dropConnections();
}

void NetworkAccess::dropSilentConnection(const QUrl &url)
{
    if (Http2Session *const session = m_sessions.value(originOf(url)); session && session->isSilentFor(1'000))
        session->close();
}

NetworkAccess &NetworkAccess::lane()
{
    if (hasRoom())
        return *this;
    const auto free = std::ranges::find_if(m_lanes, [](const auto &lane) { return lane->hasRoom(); });
    return free == m_lanes.end() ? *m_lanes.emplace_back(newLane()) : **free;
}

std::unique_ptr<NetworkAccess> NetworkAccess::newLane()
{
    auto lane = std::make_unique<NetworkAccess>();
    lane->setCallPolicy(m_policy);
    lane->m_tls = m_tls;
    lane->setConnectionTiming(m_timing);
    lane->setProxy(m_chosenProxy, m_socketGate);
    connect(lane.get(), &NetworkAccess::operationStarted, this, &NetworkAccess::operationStarted);
    connect(lane.get(), &NetworkAccess::operationFinished, this, &NetworkAccess::operationFinished);
    return lane;
}

/// Two of the six are left for what takes the place of another before that has gone.
bool NetworkAccess::hasRoom() const
{
    constexpr int most = 4;
    const auto replies = findChildren<QNetworkReply *>(QString(), Qt::FindDirectChildrenOnly);
    return std::ranges::count_if(replies, [](const auto *reply) { return !reply->isFinished(); }) < most;
}

void NetworkAccess::annotate(QNetworkReply *reply, qint64 revision, const std::optional<Error> &error)
{
    if (const auto *access = qobject_cast<NetworkAccess *>(reply->manager()))
        access->m_tap->annotate(reply, revision, error);
}

QNetworkReply *NetworkAccess::createRequest(Operation operation, const QNetworkRequest &request,
                                            QIODevice *outgoingData)
{
    const CallInfo call = CallInfo::of(request);
    if (m_policy) {
        if (const std::optional<QString> refusal = m_policy->refusal(call))
            return new RefusedReply(operation, request, *refusal, this);
    }
    QNetworkReply *reply = isGrpc(operation, request) ? openStream(request, outgoingData)
                                                      : viaQt(operation, request, outgoingData, call);
    m_tap->follow(reply, call);
    return reply;
}

QNetworkReply *NetworkAccess::openStream(const QNetworkRequest &request, QIODevice *outgoingData)
{
    const CallInfo call = CallInfo::of(request);
    if (!call.pinned)
        return sessionFor(request.url(), call.connection)->open(request, outgoingData, this);

    PinnedConnection &pinned = *call.pinned;
    auto *session = qobject_cast<Http2Session *>(pinned.m_session);
    if (pinned.isOpen())
        return session->open(request, outgoingData, this);
    pinned.m_wasLost = std::exchange(pinned.m_wasOpened, true);
    if (pinned.m_kind == PinnedConnection::Kind::SharedHttp2 &&
        (!pinned.m_wasLost || pinned.m_mayReconnect)) {
        pinned.m_session = session = sessionFor(request.url(), call.connection);
        return session->open(request, outgoingData, this);
    }
    pinned.m_session = session = newSession(request.url(), call.connection);
    connect(session, &Http2Session::ended, session, &QObject::deleteLater);
    QNetworkReply *const reply = session->open(request, outgoingData, this);
    if (pinned.m_wasLost)
        session->close(); // the first connection is lost, so the reply fails before anything is sent
    return reply;
}

Http2Session *NetworkAccess::newSession(const QUrl &url, ConnectionKind kind)
{
    ConnectionTiming timing = m_timing;
    if (kind == ConnectionKind::Download)
        timing.readPause = 4;
    else if (kind == ConnectionKind::Patient)
        timing.pingAnswer = 7 * 24 * 3'600'000; // TCP still notices a host that is gone
    return new Http2Session(url, tlsFor(url), timing, proxyFor(url), this, meterFor(url));
}

Http2Session *NetworkAccess::sessionFor(const QUrl &url, ConnectionKind kind)
{
    const QByteArray origin =
        originOf(url) + (kind == ConnectionKind::Usual ? QByteArray() : '#' + QByteArray::number(int(kind)));
    Http2Session *session = m_sessions.value(origin);
    if (session && session->acceptsRequests())
        return session;

    // One that takes no more lives on until its last stream has ended.
    session = newSession(url, kind);
    m_sessions.insert(origin, session);
    connect(session, &Http2Session::ended, this, [this, session, origin] {
        if (m_sessions.value(origin) == session)
            m_sessions.remove(origin);
        session->deleteLater();
    });
    return session;
}

std::optional<TlsIdentity> NetworkAccess::tlsFor(const QUrl &url)
{
    if (url.scheme() != QLatin1String("https"))
        return std::nullopt;
    if (!m_tls)
        m_tls = TlsIdentity();
    return m_tls;
}

QNetworkReply *NetworkAccess::viaQt(Operation operation, QNetworkRequest request, QIODevice *outgoingData,
                                    const CallInfo &call)
{
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    // Qt 6.4 writes an HTTP/2 request in three segments without TCP_NODELAY: 44 ms a call.
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    const std::optional<TlsIdentity> tls = tlsFor(request.url());
    if (tls)
        request.setSslConfiguration(tls->configuration);
    if (isSocket(request.url())) {
        request.setRawHeader("Host", "localhost");
        request.setPeerVerifyName(certificateHostOf(request.url()));
    }
    if (tls && !tls->serverName.isEmpty())
        request.setPeerVerifyName(tls->serverName);

    // Not only when the proxy asks for it: then Qt would have to send the body a second time.
    if (const QNetworkProxy by = proxyFor(request.url()); request.url().scheme() == QLatin1String("http") &&
                                                          by.type() == QNetworkProxy::HttpProxy &&
                                                          !by.user().isEmpty())
        request.setRawHeader("Proxy-Authorization",
                             "Basic " +
                                 QString(by.user() + QLatin1Char(':') + by.password()).toUtf8().toBase64());

    const bool isPinned = call.pinned && call.pinned->m_kind == PinnedConnection::Kind::Http1;
    OnceOnlyBody *body = nullptr;
    if (operation == PostOperation || operation == PutOperation || operation == DeleteOperation ||
        operation == CustomOperation) {
        if (operation == DeleteOperation) {
            // Qt gives no body to its own DELETE, and sends it again like any other request without one.
            operation = CustomOperation;
            request.setAttribute(QNetworkRequest::CustomVerbAttribute, QByteArrayLiteral("DELETE"));
        }
        const QByteArray bytes = outgoingData ? outgoingData->readAll() : QByteArray();
        // Only a request with a body can be withheld, see PinnedConnection::follow(). "&" is an empty form.
        body = new OnceOnlyBody(isPinned && bytes.isEmpty() ? QByteArrayLiteral("&") : bytes);
        request.setAttribute(QNetworkRequest::DoNotBufferUploadDataAttribute, true);
        request.setHeader(QNetworkRequest::ContentLengthHeader, body->bytesAvailable());
        outgoingData = body;
    }
    QNetworkReply *reply = nullptr;
    if (isPinned) {
        reply = HttpPool::sendWith(call.pinned->m_session, *this, operation, request, outgoingData);
        call.pinned->follow(reply, call.mutates ? body : nullptr);
    } else if (tls) {
        reply = HttpPool::send(*this, operation, request, outgoingData);
    }
    if (!reply)
        reply = QNetworkAccessManager::createRequest(operation, request, outgoingData);
    if (body)
        body->setParent(reply);
    if (tls)
        verifyServer(reply, *tls);
    if (call.deadline > 0)
        endAfter(reply, call.deadline);
    if (!call.mutates && !call.isAutomatic) // a page of metrics is no bulk data
        measure(reply, meterFor(request.url()));
    endAfterLostConnections(reply);
    return reply;
}

} // namespace etcdscope
