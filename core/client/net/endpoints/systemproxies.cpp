// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/systemproxies.h"

#include "core/base/async/onworker.h"
#include "core/client/net/endpoints/environmentproxy.h"
#include "core/client/net/endpoints/unixendpoint.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QHostAddress>
#include <QMutex>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace etcdscope {

namespace {

class ProxyCache final : public std::enable_shared_from_this<ProxyCache>
{
public:
    ProxyCache(ProxyLookup lookup, std::chrono::milliseconds maxAge)
        : m_lookup(std::move(lookup))
        , m_maxAge(maxAge)
    {
    }

    [[nodiscard]] bool has(const QNetworkProxyQuery &query) const
    {
        const QMutexLocker locked(&m_mutex);
        return m_answers.contains(keyOf(query));
    }

    /// Blocks for the lookup if the query is not cached yet.
    QList<QNetworkProxy> proxiesFor(const QNetworkProxyQuery &query)
    {
        QMutexLocker locked(&m_mutex);
        const auto answer = m_answers.find(keyOf(query));
        if (answer == m_answers.end()) {
            locked.unlock();
            return lookUpAndStore(query);
        }
        if (answer->fresh.hasExpired()) {
            answer->fresh = QDeadlineTimer(QDeadlineTimer::Forever); // so only one refresh starts
            QThreadPool::globalInstance()->start(
                [self = shared_from_this(), query] { self->lookUpAndStore(query); });
        }
        return answer->proxies;
    }

private:
    struct Answer
    {
        QList<QNetworkProxy> proxies;
        QDeadlineTimer fresh;
    };

    static QString keyOf(const QNetworkProxyQuery &query)
    {
        return QStringLiteral("%1 %2 %3 %4")
            .arg(QString::number(query.queryType()), query.protocolTag(), query.peerHostName(),
                 QString::number(query.peerPort()));
    }

    QList<QNetworkProxy> lookUpAndStore(const QNetworkProxyQuery &query)
    {
        QList<QNetworkProxy> proxies = m_lookup(query);
        proxies += QNetworkProxy(QNetworkProxy::NoProxy); // as in Qt: listening sockets can use no other
        const QMutexLocker locked(&m_mutex);
        m_answers.insert(keyOf(query), {proxies, QDeadlineTimer(m_maxAge)});
        return proxies;
    }

    const ProxyLookup m_lookup;
    const std::chrono::milliseconds m_maxAge;
    mutable QMutex m_mutex;
    QHash<QString, Answer> m_answers;
};

/// Gives Qt the cached proxies. `installed` points to it, as Qt has no getter for the application's factory.
class CachedProxyFactory final : public QNetworkProxyFactory
{
    Q_DISABLE_COPY_MOVE(CachedProxyFactory)

public:
    explicit CachedProxyFactory(std::shared_ptr<ProxyCache> answers)
        : cache(std::move(answers))
    {
        installed = this;
    }
    ~CachedProxyFactory() override
    {
        if (installed == this)
            installed = nullptr;
    }

    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
    {
        return cache->proxiesFor(query);
    }

    static inline const CachedProxyFactory *installed = nullptr;
    const std::shared_ptr<ProxyCache> cache;
};

/// Returns the proxy queries that connecting to `endpoints` will make, and that are not cached yet.
QList<QNetworkProxyQuery> uncachedProxyQueries(const QList<QUrl> &endpoints)
{
    QList<QNetworkProxyQuery> queries;
    for (const QUrl &url : endpoints) {
        const bool isLocal =
            isSocket(url) || url.host() == u"localhost" || QHostAddress(url.host()).isLoopback();
        if (!isLocal && CachedProxyFactory::installed)
            queries += QNetworkProxyQuery(url);
    }
    queries.removeIf([](const auto &query) { return CachedProxyFactory::installed->cache->has(query); });
    return queries;
}

} // namespace

QNetworkProxy proxyInUse(const QNetworkProxy &chosen, const QUrl &url)
{
    if (chosen.type() != QNetworkProxy::DefaultProxy)
        return chosen;
    return url.scheme() == u"https" ? defaultProxyFor(url) : QNetworkProxy(QNetworkProxy::NoProxy);
}

QNetworkProxy defaultProxyFor(const QUrl &url)
{
    if (usesSystemProxies() && url.scheme() == u"https") {
        if (const auto proxy = environmentProxyFor(url, QProcessEnvironment::systemEnvironment()))
            return *proxy;
    }
    // libproxy does not know the "*" of curl and Go.
    QString exceptions = qEnvironmentVariable("no_proxy") + u',' + qEnvironmentVariable("NO_PROXY");
    if (usesSystemProxies() && exceptions.remove(u' ').split(u',').contains(QStringLiteral("*")))
        return {QNetworkProxy::NoProxy};
    return QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(url)).value(0, {QNetworkProxy::NoProxy});
}

void useCachedProxies(ProxyLookup lookup, std::chrono::milliseconds maxAge)
{
    QNetworkProxyFactory::setApplicationProxyFactory(
        new CachedProxyFactory(std::make_shared<ProxyCache>(std::move(lookup), maxAge)));
}

bool usesSystemProxies()
{
    return CachedProxyFactory::installed || QNetworkProxyFactory::usesSystemConfiguration();
}

bool areProxiesKnown(const QList<QUrl> &endpoints)
{
    return uncachedProxyQueries(endpoints).isEmpty();
}

Call<void> lookUpProxies(const QList<QUrl> &endpoints, QObject *context)
{
    const QList<QNetworkProxyQuery> queries = uncachedProxyQueries(endpoints);
    if (queries.isEmpty())
        return answered<void>({});
    return onWorker<void>(context, [cache = CachedProxyFactory::installed->cache, queries] {
        for (const QNetworkProxyQuery &query : queries)
            cache->proxiesFor(query);
        return Result<void>();
    });
}

} // namespace etcdscope
