// SPDX-License-Identifier: Apache-2.0
#include "core/v2/clientstate.h"

#include "core/v2/delivery.h"

namespace etcdscope::v2 {

ClientState::ClientState(NetworkAccess &calls, NetworkAccess &polls, EndpointSet endpoints)
    : calls(calls)
    , polls(polls)
{
    route.endpoints = std::move(endpoints);
}

ClientState::~ClientState()
{
    route.authorization.fill('\0');
}

void ClientState::setAuthorization(const QByteArray &header)
{
    route.authorization.fill('\0');
    route.authorization = header;
    m_wasLetIn = false;
}

void ClientState::answered(const QUrl &endpoint, const Headers &headers)
{
    route.endpoints.markWorking(endpoint);
    // Only an answer about keys has an index; everything else is given to anybody.
    m_wasLetIn = m_wasLetIn || (headers.etcdIndex > 0 && !route.authorization.isEmpty());
}

void ClientState::noteIndex(quint64 id, qint64 index)
{
    if (id != 0 && std::exchange(m_indexedCluster, id) != id)
        newestIndex = 0;
    newestIndex = std::max(newestIndex, index);
}

Error ClientState::failed(const QUrl &endpoint, Error error)
{
    if (error.kind == ErrorKind::Unauthenticated && !route.authorization.isEmpty()) {
        // etcd has one answer to a wrong password and to a missing right.
        if (m_wasLetIn)
            error.kind = ErrorKind::PermissionDenied;
        error.detail = QStringLiteral("a wrong name or password, or no right to this: etcd's v2 API does "
                                      "not say which");
    }
    if (!error.isOfEndpoint())
        return error;
    if (identity)
        identity->recordFailure(endpoint, error);
    route.endpoints.markFailed(endpoint);
    if (endpoint == route.endpoints.current() && route.endpoints.size() > 1 && !m_choice.isActive()) {
        (void)route.endpoints.next();
        m_isInDoubt = true;
        emit endpointChanged();
    }
    return error;
}

void ClientState::choose()
{
    if (m_choice.isActive())
        return;
    const QList<QUrl> urls = route.endpoints.inTurn();
    m_choice = askInTurn<bool>(size_t(urls.size()),
                               [this, urls](size_t index) { return isServing(urls[qsizetype(index)]); });
    m_choice.then(this, [this, urls](const Result<FirstAnswer<bool>> &first) {
        if (!first) {
            emit chosen(first.error());
            return;
        }
        m_isInDoubt = false;
        const QUrl before = route.endpoints.current();
        route.endpoints.use(urls[qsizetype(first->index)]);
        const QPointer<ClientState> alive(this);
        if (route.endpoints.current() != before)
            emit endpointChanged();
        if (alive)
            emit chosen(std::nullopt);
    });
}

/// Any answer will do that is not a gateway's complaint about the server behind it.
Call<bool> ClientState::isServing(const QUrl &endpoint)
{
    Request request;
    request.isBelowVersion = identity && identity->id() != 0; // /version has no cluster ID
    request.path = request.isBelowVersion ? "/members" : "/version";
    request.endpoint = endpoint;
    return Delivery::start(*this, request)
        .transform([known = identity, endpoint](const Result<Response> &answer) -> Result<bool> {
            if (!answer && (answer.error().httpStatus == 0 || answer.error().httpStatus >= 500))
                return answer.error();
            if (known && !known->verify(endpoint, answer ? answer->headers.clusterId : 0))
                return ClusterIdentity::mismatch(RequestFate::NotSent);
            return true;
        });
}

} // namespace etcdscope::v2
