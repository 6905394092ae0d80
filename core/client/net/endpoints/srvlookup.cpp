// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/srvlookup.h"

#include <QDnsLookup>
#include <QTimer>
#include <QUrl>

#include <algorithm>
#include <memory>
#include <optional>

namespace etcdscope {

namespace {

/// One look-up through the names, which owns itself through the functions that its calls and timer hold.
class Walk final : public QObject
{
    Q_DISABLE_COPY_MOVE(Walk)

public:
    /// Every other one of `names` is for TLS, the first among them, as srvNames() gives them.
    Walk(SrvResolver &resolver, const QStringList &names, SrvScheme scheme, int deadline)
        : m_resolver(resolver)
        , m_names(names)
        , m_scheme(scheme)
    {
        m_timer.setSingleShot(true);
        connect(&m_timer, &QTimer::timeout, this, [this, deadline] {
            end(failed(ErrorKind::Timeout, QStringLiteral("no answer in %1 ms").arg(deadline)));
        });
        m_timer.start(deadline);
    }

    static Call<SrvEndpoints> start(std::unique_ptr<Walk> owned)
    {
        Walk *walk = owned.release();
        auto call = walk->m_promise.call();
        walk->m_promise.onCancel([walk] {
            walk->m_lookup.cancel();
            walk->m_timer.stop();
            walk->deleteLater();
        });
        walk->next();
        return call;
    }

private:
    void next()
    {
        while (m_next < m_names.size() && !isWanted(m_next))
            ++m_next;
        if (m_next == m_names.size()) {
            end(m_failure ? failed(m_failure->kind, m_failure->detail)
                          : failed(ErrorKind::NotFound, QStringLiteral("no SRV records")));
            return;
        }
        const bool isForTls = isNamedForTls(m_next);
        m_asked << m_names[m_next++];
        m_lookup = m_resolver.lookUp(m_asked.last());
        m_lookup.then(this, [this, isForTls](const Result<QList<SrvRecord>> &records) {
            if (!records)
                m_failure = records.error();
            const bool isSecure = m_scheme == SrvScheme::Https || isForTls;
            const QStringList endpoints = records ? endpointsOf(*records, isSecure) : QStringList();
            if (endpoints.isEmpty())
                next();
            else
                end(SrvEndpoints{endpoints, m_asked.last(), m_asked});
        });
    }

    /// A service may be called "ssl": the place in the list counts, not the name.
    static bool isNamedForTls(qsizetype index) { return index % 2 == 0; }

    [[nodiscard]] bool isWanted(qsizetype index) const
    {
        switch (m_scheme) {
        case SrvScheme::AsNamed:
            return isNamedForTls(index) || !m_failure;
        case SrvScheme::Http:
            return !isNamedForTls(index);
        case SrvScheme::Https:
            break;
        }
        return true;
    }

    static QStringList endpointsOf(QList<SrvRecord> records, bool isSecure)
    {
        std::stable_sort(records.begin(), records.end(), [](const SrvRecord &a, const SrvRecord &b) {
            return a.priority != b.priority ? a.priority < b.priority : a.weight > b.weight;
        });
        QStringList endpoints;
        for (const SrvRecord &record : std::as_const(records)) {
            QString host = record.target;
            if (host.endsWith(QLatin1Char('.')))
                host.chop(1);
            if (host.isEmpty() || record.port < 1 || record.port > 65535) // "." = there is no such service
                continue;
            const QString endpoint = QStringLiteral("%1://%2:%3")
                                         .arg(isSecure ? QLatin1String("https") : QLatin1String("http"), host)
                                         .arg(record.port);
            if (!endpoints.contains(endpoint))
                endpoints << endpoint;
        }
        return endpoints;
    }

    [[nodiscard]] Error failed(ErrorKind kind, const QString &why) const
    {
        return {.kind = kind,
                .detail = QStringLiteral("%1; asked for %2").arg(why, m_asked.join(QLatin1String(", ")))};
    }

    void end(const Result<SrvEndpoints> &result)
    {
        m_timer.stop();
        deleteLater();
        m_promise.finish(result);
    }

    SrvResolver &m_resolver;
    const QStringList m_names;
    const SrvScheme m_scheme;
    qsizetype m_next = 0;
    QStringList m_asked;
    std::optional<Error> m_failure; // of the last name that could not be looked up
    QTimer m_timer;
    Call<QList<SrvRecord>> m_lookup;
    Promise<SrvEndpoints> m_promise;
};

QList<SrvRecord> recordsOf(const QDnsLookup &lookup)
{
    QList<SrvRecord> records;
    const auto found = lookup.serviceRecords();
    for (const QDnsServiceRecord &record : found)
        records << SrvRecord{record.target(), record.port(), record.priority(), record.weight()};
    return records;
}

} // namespace

Call<QList<SrvRecord>> DnsSrvResolver::lookUp(const QString &name)
{
    const Promise<QList<SrvRecord>> promise;
    auto call = promise.call();
    auto *lookup = new QDnsLookup(QDnsLookup::SRV, name, m_nameServer);
    QObject::connect(lookup, &QDnsLookup::finished, lookup, [lookup, promise] {
        lookup->deleteLater();
        // Qt 6.4 says "invalid reply" of a name that exists without such records, and of silence alike. It is
        // not taken for an absence: whoever can keep an answer back could turn TLS off with it.
        const QDnsLookup::Error error = lookup->error();
        if (error == QDnsLookup::NoError || error == QDnsLookup::NotFoundError)
            promise.finish(recordsOf(*lookup));
        else
            promise.finish(Error{.kind = ErrorKind::Network, .detail = lookup->errorString()});
    });
    promise.onCancel([lookup] {
        lookup->disconnect();
        lookup->abort();
        lookup->deleteLater();
    });
    lookup->lookup();
    return call;
}

QStringList srvNames(const QString &domain, const QString &serviceName)
{
    QStringList services{QStringLiteral("etcd-client-ssl"), QStringLiteral("etcd-client")};
    if (serviceName.isEmpty()) {
        services << QStringLiteral("etcd-ssl") << QStringLiteral("etcd");
    } else {
        for (QString &service : services)
            service += QLatin1Char('-') + serviceName;
    }
    QStringList names;
    for (const QString &service : std::as_const(services))
        names << QStringLiteral("_%1._tcp.%2").arg(service, domain);
    return names;
}

Call<SrvEndpoints> lookUpSrvEndpoints(SrvResolver &resolver, const QString &domain,
                                      const QString &serviceName, SrvScheme scheme, int deadline)
{
    QString host = domain.trimmed();
    if (host.endsWith(QLatin1Char('.')))
        host.chop(1);
    const QString ascii = QString::fromLatin1(QUrl::toAce(host));
    if (ascii.isEmpty())
        return answered<SrvEndpoints>(Error::local(QStringLiteral("\"%1\" is no domain").arg(domain)));
    return Walk::start(
        std::make_unique<Walk>(resolver, srvNames(ascii, serviceName.trimmed()), scheme, deadline));
}

} // namespace etcdscope
