// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/exchange.h"

#include "core/client/net/callpolicy.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/transporterror.h"
#include "core/client/net/writeconnections.h"
#include "core/client/v2/errors.h"

#include <QDeadlineTimer>
#include <QNetworkReply>
#include <QNetworkRequest>
#include <QTimer>

namespace etcdscope::v2 {

namespace {

constexpr int mostRedirects = 10;
/// As much of an answer that is no success is read, for its words.
constexpr qint64 errorBody = 64 * 1024;

const char *nameOf(Request::Verb verb)
{
    switch (verb) {
    case Request::Verb::Get:
        return "GET";
    case Request::Verb::Put:
        return "PUT";
    case Request::Verb::Post:
        return "POST";
    case Request::Verb::Delete:
        return "DELETE";
    }
    return "";
}

/// What policy and log know a request by, whatever prefix the server has.
QByteArray methodOf(const Request &request)
{
    QByteArray path = request.path;
    if (path.startsWith("/keys/"))
        path = "/keys";
    return QByteArrayLiteral("v2 ") + nameOf(request.verb) + ' ' + (request.isBelowVersion ? "/v2" : "") +
           path;
}

QUrl urlOf(const Route &route, const QUrl &endpoint, const Request &request)
{
    QUrl url = endpoint;
    url.setPath(QString::fromUtf8(route.basePath +
                                  (request.isBelowVersion ? route.versionPrefix : QByteArray()) +
                                  request.path),
                QUrl::StrictMode);
    if (!request.query.isEmpty())
        url.setQuery(QString::fromLatin1(request.query), QUrl::StrictMode);
    return url;
}

qint64 now()
{
    return QDeadlineTimer::current(Qt::PreciseTimer).deadline();
}

int statusOf(const QNetworkReply &reply)
{
    return reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

bool isSuccess(int status)
{
    return status >= 200 && status < 300;
}

bool isRedirect(int status)
{
    return status >= 300 && status < 400 && status != 304;
}

Headers headersOf(const QNetworkReply &reply)
{
    return {.clusterId = reply.rawHeader("X-Etcd-Cluster-Id").toULongLong(nullptr, 16),
            .etcdIndex = reply.rawHeader("X-Etcd-Index").toLongLong(),
            .raftTerm = reply.rawHeader("X-Raft-Term").toLongLong(),
            .date = reply.rawHeader("Date")};
}

/// The member of `endpoints` that `url` leads to; an empty url when there is none.
QUrl endpointOf(const EndpointSet &endpoints, const QUrl &url)
{
    const QList<QUrl> urls = endpoints.urls();
    for (const QUrl &endpoint : urls) {
        if (endpoint.scheme() == url.scheme() &&
            EndpointSet::hostAndPort(endpoint) == EndpointSet::hostAndPort(url))
            return endpoint;
    }
    return {};
}

/// The member of `endpoints` that `url` leads to, or else its scheme, host and port.
QUrl serverOf(const EndpointSet &endpoints, const QUrl &url)
{
    const QUrl endpoint = endpointOf(endpoints, url);
    return endpoint.isEmpty() ? url.adjusted(QUrl::RemovePath | QUrl::RemoveQuery) : endpoint;
}

} // namespace

Exchange::Exchange(NetworkAccess &network, const Route &route, const QUrl &endpoint, const Request &request,
                   int deadline, int connectTime, Client *client)
    : m_network(network)
    , m_client(client)
    , m_route(route)
    , m_request(request)
    , m_connectTime(connectTime)
    , m_deadline(deadline > 0 ? now() + deadline : 0)
{
    send(urlOf(route, endpoint, request));
}

Exchange::~Exchange()
{
    m_route.authorization.fill('\0');
    dropReply();
}

void Exchange::send(const QUrl &url)
{
    m_url = url;
    if (m_turn) // the request was withheld or redirected
        m_turn->settle();
    m_turn.reset();
    if (!m_client)
        return sendNow();
    const QUrl server = serverOf(m_route.endpoints, url);
    if (m_request.verb == Request::Verb::Get)
        m_borrowed = m_client->borrowConnection(server, m_request);
    else
        m_turn = m_client->takeTurn(server, m_request, [this](const auto &error) { onTurnReady(error); });
    if (!m_turn || m_turn->isReady())
        sendNow();
}

void Exchange::onTurnReady(const std::optional<Error> &error)
{
    if (!error && (m_deadline == 0 || now() < m_deadline))
        return sendNow();
    m_turn.reset();
    emit finished(error.value_or(Error{
                      .kind = ErrorKind::Timeout,
                      .detail = QStringLiteral("the time given was over before the call could be sent")}),
                  false);
}

void Exchange::sendNow()
{
    const bool isKnown = !endpointOf(m_route.endpoints, m_url).isEmpty();
    QNetworkRequest request(m_url);
    // What is counted against Content-Length must be what was sent.
    request.setRawHeader("Accept-Encoding", "identity");
    // Qt is neither to remember nor to ask for credentials of its own.
    request.setAttribute(QNetworkRequest::AuthenticationReuseAttribute, QNetworkRequest::Manual);
    if (isKnown && !m_route.authorization.isEmpty())
        request.setRawHeader("Authorization", m_route.authorization);
    if (m_request.verb == Request::Verb::Put || m_request.verb == Request::Verb::Post) {
        request.setHeader(QNetworkRequest::ContentTypeHeader,
                          m_request.bodyKind == Request::Body::Json
                              ? QStringLiteral("application/json")
                              : QStringLiteral("application/x-www-form-urlencoded"));
    }
    const int left = m_deadline > 0 ? int(qMax(qint64(1), m_deadline - now())) : 0;
    const bool mutates = m_request.verb != Request::Verb::Get;
    const bool isRenewal = m_request.isAutomatic || m_request.permit;
    CallInfo{.method = methodOf(m_request),
             .mutates = mutates,
             .key = m_request.key,
             .deadline = left,
             .isAutomatic = m_request.isAutomatic,
             .permit = m_request.permit,
             .pinned = m_turn       ? m_turn->connection()
                       : m_borrowed ? m_borrowed
                                    : m_request.pinned,
             .origin = !mutates    ? m_request.origin
                       : isRenewal ? CallOrigin::FollowUp
                                   : CallOrigin::User,
             .isQuorumRead = m_request.isQuorumRead()}
        .attachTo(request);

    switch (m_request.verb) {
    case Request::Verb::Get:
        m_reply = m_network.get(request);
        break;
    case Request::Verb::Put:
        m_reply = m_network.put(request, m_request.body);
        break;
    case Request::Verb::Post:
        m_reply = m_network.post(request, m_request.body);
        break;
    case Request::Verb::Delete:
        m_reply = m_network.deleteResource(request);
        break;
    }
    connect(m_reply, &QNetworkReply::requestSent, this, [this] { m_isOnItsWay = true; });
    connect(m_reply, &QNetworkReply::metaDataChanged, this, &Exchange::headCame);
    connect(m_reply, &QNetworkReply::readyRead, this, &Exchange::read);
    connect(m_reply, &QNetworkReply::finished, this, &Exchange::replyFinished);
    if (m_connectTime > 0) {
        m_isOnItsWay = false;
        QTimer::singleShot(m_connectTime, this, [this, reply = m_reply.data()] {
            if (reply != m_reply || m_isOnItsWay || reply->isFinished())
                return;
            reply->setProperty(NetworkAccess::DeadlineProperty, true);
            reply->abort();
        });
    }
}

void Exchange::headCame()
{
    const int status = statusOf(*m_reply);
    m_headers = headersOf(*m_reply);
    m_isOnItsWay = true;
    if (isSuccess(status))
        emit opened(m_headers);
}

void Exchange::read()
{
    if (!m_reply || !m_reply->isReadable()) // one that was aborted is closed
        return;
    m_body += m_reply->readAll();
    const int status = statusOf(*m_reply);
    const qint64 most = m_request.path.startsWith("/keys") ? MaxBody : MaxOtherBody;
    if (!isSuccess(status) && m_body.size() > errorBody) {
        end(errorOfAnswer(status, m_body));
    } else if (m_body.size() > most) {
        end(Error{.kind = ErrorKind::TooLarge,
                  .fate = RequestFate::MaybeSent,
                  .detail = QStringLiteral("the server sent more than %1 bytes").arg(most)});
    }
}

void Exchange::replyFinished()
{
    const QPointer<Exchange> self(this);
    read();
    if (!self || !m_reply)
        return;
    const int status = statusOf(*m_reply);
    m_headers = headersOf(*m_reply);
    if (const auto error = transportOutcome(*m_reply)) {
        if (m_turn && m_turn->mustRepeatAfter(*error)) {
            NetworkAccess::annotate(m_reply, 0, error);
            dropReply();
            return send(m_url);
        }
        end(*error, isSuccess(status));
        return;
    }
    if (isSuccess(status) && isCut()) {
        end(Error{.kind = ErrorKind::Network,
                  .fate = RequestFate::MaybeSent,
                  .httpStatus = status,
                  .detail = QStringLiteral("the connection was closed in the middle of the answer")},
            true);
        return;
    }
    if (isRedirect(status)) {
        if (const auto error = follow(status, m_reply->rawHeader("Location")))
            end(*error);
        return;
    }
    const bool isAbsence = status == 404 && m_request.wantAbsence;
    if (!isSuccess(status) && status != m_request.alsoAnswer) {
        const Error error = errorOfAnswer(status, m_body);
        if (!isAbsence || error.v2Code == 0) {
            end(error);
            return;
        }
    }
    end(Response{.status = status,
                 .headers = m_headers,
                 .body = m_body,
                 .endpoint = endpointOf(m_route.endpoints, m_url)});
}

/// Qt does not tell the end of a connection from that of the last chunk, and may take a reset for either.
/// etcd ends the answers of its keys with a line feed; JSON has none inside.
bool Exchange::isCut() const
{
    if (m_reply->hasRawHeader("Content-Length"))
        return m_body.size() < m_reply->rawHeader("Content-Length").toLongLong();
    return m_request.path.startsWith("/keys") && !m_body.endsWith('\n');
}

std::optional<Error> Exchange::follow(int status, const QByteArray &location)
{
    const QUrl target = m_url.resolved(QUrl::fromEncoded(location));
    const QString place = QString::fromLatin1(EndpointSet::hostAndPort(target));
    const auto refused = [&](const QString &why) {
        return Error{.kind = ErrorKind::Protocol,
                     .fate = RequestFate::Answered,
                     .httpStatus = status,
                     .detail = QStringLiteral("redirected to %1, %2").arg(place, why)};
    };
    if (status != 307 && status != 308) // others turn a PUT into a GET, or clean a path
        return refused(QStringLiteral("with HTTP %1, which is not followed").arg(status));
    const bool isWeb = target.scheme() == QLatin1String("http") || target.scheme() == QLatin1String("https");
    if (location.isEmpty() || !target.isValid() || !isWeb)
        return refused(QStringLiteral("which is no address"));
    const bool isKnown = !endpointOf(m_route.endpoints, target).isEmpty();
    if (m_route.redirects == Redirects::Refuse || m_request.pinned)
        return refused(QStringLiteral("and redirects are not followed"));
    if (m_route.redirects == Redirects::SameEndpoints && !isKnown)
        return refused(QStringLiteral("which is not one of the endpoints"));
    if (m_url.scheme() == QLatin1String("https") && target.scheme() != m_url.scheme())
        return refused(QStringLiteral("from https to http"));
    if (++m_redirects > mostRedirects)
        return refused(QStringLiteral("after %1 redirects").arg(mostRedirects));
    NetworkAccess::annotate(m_reply, 0, std::nullopt);
    dropReply();
    m_body.clear();
    send(target);
    return std::nullopt;
}

void Exchange::releaseConnection(const Result<Response> &result)
{
    const QUrl server = serverOf(m_route.endpoints, m_url);
    const bool isForeign = !m_client->verify(server, m_headers.clusterId);
    const bool isOwn = !isForeign && m_headers.clusterId != 0;
    if (m_borrowed && isOwn)
        m_client->returnConnection(server, m_borrowed);
    const bool wasRefused = !result && !result.error().mayHaveHappened();
    if (m_turn && (isOwn || wasRefused || (result && !isForeign)))
        m_turn->settle();
    m_borrowed.reset();
    m_turn.reset();
}

void Exchange::end(const Result<Response> &result, bool wasCut)
{
    if (m_turn || m_borrowed)
        releaseConnection(result);
    if (result) {
        NetworkAccess::annotate(m_reply, m_headers.etcdIndex, std::nullopt);
        dropReply();
        emit finished(result, wasCut);
        return;
    }
    Error error = result.error();
    if (error.detail.isEmpty())
        error.detail =
            QString::fromLatin1(methodOf(m_request).mid(3) + " at " + EndpointSet::hostAndPort(m_url));
    NetworkAccess::annotate(m_reply, m_headers.etcdIndex, withoutValues(error));
    dropReply();
    emit finished(error, wasCut);
}

void Exchange::dropReply()
{
    QNetworkReply *reply = m_reply;
    m_reply = nullptr;
    if (!reply)
        return;
    reply->disconnect(this);
    if (!reply->isFinished()) {
        NetworkAccess::annotate(reply, m_headers.etcdIndex, std::nullopt);
        reply->abort();
    }
    reply->deleteLater();
}

} // namespace etcdscope::v2
