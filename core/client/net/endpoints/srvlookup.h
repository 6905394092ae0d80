// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QHostAddress>
#include <QList>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct SrvRecord
{
    QString target;
    int port = 0;
    int priority = 0; ///< lower values are used first
    int weight = 0;   ///< among equal priorities, higher values are used first
};

/// Looks up SRV records.
class SrvResolver
{
public:
    virtual ~SrvResolver() = default;

    /// Returns the records of one full name, in any order. The list is empty only when a name server said
    /// that there are no records. No answer, or an ambiguous one, is an error.
    [[nodiscard]] virtual Call<QList<SrvRecord>> lookUp(const QString &name) = 0;
};

/// Asks the system's name servers, or only `nameServer` (port 53) if one is given.
class DnsSrvResolver final : public SrvResolver
{
public:
    explicit DnsSrvResolver(const QHostAddress &nameServer = {})
        : m_nameServer(nameServer)
    {
    }

    [[nodiscard]] Call<QList<SrvRecord>> lookUp(const QString &name) override;

private:
    QHostAddress m_nameServer;
};

/// Whether endpoints found by SRV records are used with TLS.
enum class SrvScheme {
    AsNamed, ///< https for records under a name with "ssl" in it, http for others
    Https,
    Http,
};

struct SrvEndpoints
{
    QStringList endpoints; ///< "https://host:port", as EndpointSet takes them; best first, all of one scheme
    QString name;          ///< the name whose records these are
    QStringList asked;     ///< all names that were looked up, in order
};

/// Returns the names to look up, in order. First `_etcd-client-ssl._tcp.<domain>` and
/// `_etcd-client._tcp.<domain>`, as etcd defines them. With a service name they are
/// `_etcd-client-ssl-<serviceName>._tcp.<domain>` and so on. Without one, `_etcd-ssl._tcp.<domain>` and
/// `_etcd._tcp.<domain>` follow, which older clients use.
[[nodiscard]] QStringList srvNames(const QString &domain, const QString &serviceName);

/// Finds the endpoints of a domain by its SRV records. Only the first name that has records counts. With
/// SrvScheme::AsNamed, clear text is used only when it is certain that there are no records for TLS: after a
/// failed look-up, only names with "ssl" are looked up. With SrvScheme::Http, only the other names are looked
/// up. Errors are NotFound, Timeout (after `deadline` milliseconds in all), Network, or Local when `domain`
/// is no domain name. The error's detail lists the names that were looked up. `resolver` is borrowed until
/// the answer.
[[nodiscard]] Call<SrvEndpoints> lookUpSrvEndpoints(SrvResolver &resolver, const QString &domain,
                                                    const QString &serviceName = {},
                                                    SrvScheme scheme = SrvScheme::AsNamed,
                                                    int deadline = 10'000);

} // namespace etcdscope
