// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/httppool.h"

#include "core/client/net/endpoints/endpointset.h"

#include <QNetworkCookieJar>
#include <QNetworkProxyFactory>
#include <QNetworkReply>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype maxPools = 12; // Qt starts a thread for each pool

/// Asks the proxy factory of `owner`, which every NetworkAccess has.
class ProxyOfOwner final : public QNetworkProxyFactory
{
public:
    explicit ProxyOfOwner(const QNetworkAccessManager &owner)
        : m_owner(owner)
    {
    }

    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
    {
        return m_owner.proxyFactory()->queryProxy(query);
    }

private:
    const QNetworkAccessManager &m_owner;
};

QList<HttpPool *> poolsOf(const QNetworkAccessManager &owner)
{
    return owner.findChildren<HttpPool *>(QString(), Qt::FindDirectChildrenOnly);
}

} // namespace

HttpPool::HttpPool(QNetworkAccessManager &owner)
    : QNetworkAccessManager(&owner)
{
    setProxyFactory(new ProxyOfOwner(owner));
    // Share the owner's cookies, because a load balancer may choose its backend by a cookie.
    setCookieJar(owner.cookieJar());
    owner.cookieJar()->setParent(&owner);
}

QNetworkReply *HttpPool::send(QNetworkAccessManager &owner, Operation operation,
                              const QNetworkRequest &request, QIODevice *body)
{
    const QByteArray origin = EndpointSet::hostAndPort(request.url());
    QList<HttpPool *> pools = poolsOf(owner);
    pools.removeIf([](const HttpPool *pool) { return pool->m_isReserved; });
    const auto found =
        std::ranges::find_if(pools, [&origin](const HttpPool *pool) { return pool->isFreeFor(origin); });
    if (found == pools.end() && pools.size() >= maxPools)
        return nullptr;
    HttpPool *const pool = found == pools.end() ? new HttpPool(owner) : *found;
    QNetworkReply *const reply = pool->createRequest(operation, request, body);
    reply->setParent(&owner); // so the reply is deleted before its pool, which is also a child of `owner`
    pool->m_lastReplies.insert(origin, reply);
    return reply;
}

QNetworkReply *HttpPool::sendWith(QPointer<QObject> &pool, QNetworkAccessManager &owner, Operation operation,
                                  const QNetworkRequest &request, QIODevice *body)
{
    if (!pool)
        pool = new HttpPool(owner);
    auto *const reserved = qobject_cast<HttpPool *>(pool);
    reserved->m_isReserved = true;
    QNetworkReply *const reply = reserved->createRequest(operation, request, body);
    reply->setParent(&owner);
    return reply;
}

void HttpPool::closeConnections(const QNetworkAccessManager &owner)
{
    for (HttpPool *const pool : poolsOf(owner))
        pool->clearConnectionCache();
}

bool HttpPool::isFreeFor(const QByteArray &origin) const
{
    const QPointer<QNetworkReply> reply = m_lastReplies.value(origin);
    return !reply || reply->isFinished();
}

} // namespace etcdscope
