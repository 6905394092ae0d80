// SPDX-License-Identifier: Apache-2.0
#include "core/v2/client.h"

#include "core/net/networkaccess.h"
#include "core/v2/delivery.h"
#include "core/v2/longpoll.h"

namespace etcdscope::v2 {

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

} // namespace etcdscope::v2
