// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/proxyroute.h"

#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/sessionnetwork.h"
#include "core/connections/session/sessionsettings.h"

namespace etcdscope {

std::optional<ProxyRoute> proxyRouteOf(const SessionSettings &settings, const QUrl &endpoint)
{
    using enum ProxyRoute::Source;
    const bool isInherited = settings.proxy.kind == ProxySettings::Kind::System;
    if (settings.tunnel.isSet() || isSocket(endpoint) || (isInherited && !areProxiesKnown({endpoint})))
        return std::nullopt;
    const QNetworkProxy proxy = proxyInUse(networkProxy(settings.proxy, {}), endpoint);
    if (proxy.hostName().isEmpty())
        return std::nullopt;
    QUrl url;
    url.setHost(proxy.hostName());
    url.setPort(proxy.port());
    if (!isInherited)
        return ProxyRoute{url.authority(), Connection};
    if (!usesSystemProxies())
        return ProxyRoute{url.authority(), Preferences};
    for (const char *const name : {"HTTPS_PROXY", "https_proxy", "all_proxy", "ALL_PROXY"}) {
        if (qEnvironmentVariable(name).contains(proxy.hostName(), Qt::CaseInsensitive))
            return ProxyRoute{url.authority(), Environment, QLatin1String(name)};
    }
    return ProxyRoute{url.authority(), System};
}

QUrl unusedProxyOf(const SessionSettings &settings, const QUrl &endpoint)
{
    if (settings.proxy.kind != ProxySettings::Kind::System || settings.tunnel.isSet() || isSocket(endpoint) ||
        !areProxiesKnown({endpoint}) || proxyRouteOf(settings, endpoint))
        return {};
    const QNetworkProxy proxy = defaultProxyFor(endpoint);
    QUrl url;
    url.setScheme(QLatin1String(proxy.type() == QNetworkProxy::Socks5Proxy ? "socks5" : "http"));
    if (!proxy.user().isEmpty())
        url.setUserName(proxy.user());
    url.setHost(proxy.hostName());
    url.setPort(proxy.port());
    return proxySettingsOf(url) ? url : QUrl();
}

std::optional<ProxySettings> proxySettingsOf(const QUrl &url)
{
    const bool isHttp = url.scheme() == u"http";
    if ((!isHttp && url.scheme() != u"socks5") || url.host().isEmpty() || url.port() <= 0 ||
        url.path().size() > 1)
        return std::nullopt;
    return ProxySettings{.kind = isHttp ? ProxySettings::Kind::Http : ProxySettings::Kind::Socks5,
                         .host = url.host(),
                         .port = url.port(),
                         .user = url.userName()};
}

} // namespace etcdscope
