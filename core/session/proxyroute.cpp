// SPDX-License-Identifier: Apache-2.0
#include "core/session/proxyroute.h"

#include "core/net/hostconnector.h"
#include "core/net/systemproxies.h"
#include "core/net/unixendpoint.h"
#include "core/session/sessionnetwork.h"
#include "core/session/sessionsettings.h"

namespace etcdscope {

std::optional<ProxyRoute> proxyRouteOf(const SessionSettings &settings, const QUrl &endpoint)
{
    using enum ProxyRoute::Source;
    const bool isInherited = settings.proxy.kind == ProxySettings::Kind::System;
    if (settings.tunnel.isSet() || isSocket(endpoint) || (isInherited && !areProxiesKnown({endpoint})))
        return std::nullopt;
    const QNetworkProxy proxy =
        proxyInUse(networkProxy(settings.proxy, {}), endpoint.host(), quint16(endpoint.port()));
    if (proxy.hostName().isEmpty())
        return std::nullopt;
    QUrl url;
    url.setHost(proxy.hostName());
    url.setPort(proxy.port());
    if (!isInherited)
        return ProxyRoute{url.authority(), Connection};
    if (!usesSystemProxies())
        return ProxyRoute{url.authority(), Preferences};
    for (const char *const name : {"http_proxy", "all_proxy", "https_proxy", "HTTP_PROXY", "ALL_PROXY"}) {
        if (qEnvironmentVariable(name).contains(proxy.hostName(), Qt::CaseInsensitive))
            return ProxyRoute{url.authority(), Environment, QLatin1String(name)};
    }
    return ProxyRoute{url.authority(), System};
}

} // namespace etcdscope
