// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/client.h"

#include "core/base/async/chained.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/transporterror.h"
#include "core/client/net/writeconnections.h"
#include "core/client/v2/delivery.h"
#include "core/client/v2/longpoll.h"

namespace etcdscope::v2 {

namespace {

/// Answers with the cluster ID in the response to `read`, even if that is an error; 0 if it has none.
Call<quint64> askClusterId(NetworkAccess &network, const Route &route, const Request &read, QObject *parent)
{
    const Promise<quint64> promise;
    auto *const exchange = new Exchange(network, route, read.endpoint, read, read.deadline);
    exchange->setParent(parent);
    promise.onCancel([pointer = QPointer(exchange)] { delete pointer; });
    QObject::connect(exchange, &Exchange::finished, exchange,
                     [exchange, promise](const Result<Response> &response) {
                         exchange->deleteLater();
                         const int status = response ? response->status : response.error().httpStatus;
                         if (response || (status >= 400 && status < 500 && !isOfProxyLogin(response.error())))
                             promise.finish(exchange->headers().clusterId);
                         else
                             promise.finish(response.error());
                     });
    return promise.call();
}

} // namespace

Client::Client(NetworkAccess &network, NetworkAccess &pollNetwork, EndpointSet endpoints, QObject *parent)
    : QObject(parent)
    , m_calls(network)
    , m_polls(pollNetwork)
    , m_route{.endpoints = std::move(endpoints)}
{
}

Client::~Client()
{
    m_route.authorization.fill('\0');
}

void Client::setCredentials(const QString &user, const QString &password)
{
    QByteArray header;
    if (!user.isEmpty()) {
        QByteArray plain = user.toUtf8() + ':' + password.toUtf8();
        header = "Basic " + plain.toBase64();
        plain.fill('\0');
    }
    m_route.authorization.fill('\0');
    m_route.authorization = header;
    m_wasLetIn = false;
}

bool Client::verify(const QUrl &endpoint, quint64 clusterId)
{
    return !m_identity || clusterId == 0 || m_identity->verify(endpoint, clusterId);
}

std::shared_ptr<CallPermit> Client::permit() const
{
    return m_calls.permit();
}

Call<Response> Client::send(const Request &request)
{
    return Delivery::start(*this, request);
}

std::unique_ptr<Poll> Client::poll(const Request &request)
{
    Request poll = request;
    poll.isAutomatic = true;
    return std::make_unique<LongPoll>(*this, poll);
}

void Client::noteAnswer(const QUrl &endpoint, const Headers &headers)
{
    m_route.endpoints.markWorking(endpoint);
    // Only an answer about keys has an index; everything else is given to anybody.
    m_wasLetIn = m_wasLetIn || (headers.etcdIndex > 0 && !m_route.authorization.isEmpty());
}

void Client::noteIndex(quint64 clusterId, qint64 index)
{
    if (clusterId != 0 && std::exchange(m_indexedCluster, clusterId) != clusterId)
        m_newestIndex = 0;
    m_newestIndex = std::max(m_newestIndex, index);
}

Error Client::noteFailure(const QUrl &endpoint, Error error)
{
    if (error.kind == ErrorKind::Unauthenticated && !m_route.authorization.isEmpty()) {
        // etcd has one answer to a wrong password and to a missing right.
        if (m_wasLetIn)
            error.kind = ErrorKind::PermissionDenied;
        error.detail = QStringLiteral("a wrong name or password, or no right to this: etcd's v2 API does "
                                      "not say which");
    }
    if (!error.isOfEndpoint())
        return error;
    if (m_identity)
        m_identity->recordFailure(endpoint, error);
    m_route.endpoints.markFailed(endpoint);
    if (endpoint == m_route.endpoints.current() && m_route.endpoints.size() > 1 && !m_choice.isActive()) {
        (void)m_route.endpoints.next();
        m_isInDoubt = true;
        emit endpointChanged();
    }
    return error;
}

void Client::choose()
{
    if (m_choice.isActive())
        return;
    const QList<QUrl> urls = m_route.endpoints.inTurn();
    m_choice = askInTurn<bool>(size_t(urls.size()),
                               [this, urls](size_t index) { return isServing(urls[qsizetype(index)]); });
    m_choice.then(this, [this, urls](const Result<FirstAnswer<bool>> &first) {
        if (!first) {
            emit chosen(first.error());
            return;
        }
        m_isInDoubt = false;
        const QUrl before = m_route.endpoints.current();
        m_route.endpoints.use(urls[qsizetype(first->index)]);
        const QPointer<Client> alive(this);
        if (m_route.endpoints.current() != before)
            emit endpointChanged();
        if (alive)
            emit chosen(std::nullopt);
    });
}

/// Any answer will do that is not a gateway's complaint about the server behind it.
Call<bool> Client::isServing(const QUrl &endpoint)
{
    Request request;
    request.isBelowVersion = m_identity && m_identity->id() != 0; // /version has no cluster ID
    request.path = request.isBelowVersion ? "/members" : "/version";
    request.endpoint = endpoint;
    return Delivery::start(*this, request)
        .transform([known = m_identity, endpoint](const Result<Response> &answer) -> Result<bool> {
            if (!answer && (answer.error().httpStatus == 0 || answer.error().httpStatus >= 500))
                return answer.error();
            if (known && !known->verify(endpoint, answer ? answer->headers.clusterId : 0))
                return ClusterIdentity::mismatch(RequestFate::NotSent);
            return true;
        });
}

std::unique_ptr<WriteTurn> Client::takeTurn(const QUrl &endpoint, const Request &write,
                                            std::function<void(const std::optional<Error> &)> ready)
{
    if (!m_identity || m_identity->id() == 0)
        return nullptr;
    const auto confirmOver = [this, endpoint, deadline = write.deadline](const auto &connection) {
        return confirm({.path = "/members",
                        .deadline = deadline,
                        .wantAbsence = true,
                        .endpoint = endpoint,
                        .isAutomatic = true,
                        .pinned = connection});
    };
    const auto keys = [key = write.key] { return key.isEmpty() ? QByteArrayList() : QByteArrayList{key}; };
    return std::make_unique<WriteTurn>(
        m_identity->writeConnections(endpoint, ClusterIdentity::Protocol::V2),
        WriteTurn::Callbacks{.confirm = confirmOver, .ready = std::move(ready), .keys = keys});
}

std::shared_ptr<PinnedConnection> Client::borrowConnection(const QUrl &endpoint, const Request &read)
{
    const bool showsId = read.path.startsWith("/keys") || read.path.startsWith("/members");
    if (!m_identity || !showsId || endpoint != m_route.endpoints.current())
        return nullptr;
    // The status poll names its endpoint. The user's reads do not, and should not wait for a new connection.
    return m_identity->writeConnections(endpoint, ClusterIdentity::Protocol::V2)
        ->lend(!read.endpoint.isEmpty());
}

void Client::returnConnection(const QUrl &endpoint, const std::shared_ptr<PinnedConnection> &connection)
{
    if (m_identity)
        m_identity->writeConnections(endpoint, ClusterIdentity::Protocol::V2)->add(connection);
}

Call<void> Client::confirm(const Request &read)
{
    const auto judge = [this, read](const Result<quint64> &id) -> Call<void> {
        if (!id && !id.error().isRedirect())
            return answered<void>(id.error());
        if ((!id || *id == 0) && !read.path.startsWith("/keys")) { // a proxy may pass on only the keys
            Request ofKey = read;
            ofKey.path = "/keys/_";
            return confirm(ofKey);
        }
        // A server that redirects will not apply the write. Its target gets a confirmation of its own.
        if (!id)
            return answered<void>(Result<void>());
        // An ID is required unless this API has never shown one, as behind a proxy that removes the header.
        if (*id == 0 ? m_indexedCluster != 0 : !verify(read.endpoint, *id))
            return answered<void>(ClusterIdentity::mismatch(RequestFate::NotSent));
        return answered<void>(Result<void>());
    };
    return chained<void>(askClusterId(m_calls, m_route, read, this), this, judge);
}

} // namespace etcdscope::v2
