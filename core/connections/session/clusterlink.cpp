// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/clusterlink.h"

#include "core/connections/session/sessionsettings.h"

#include <QHostAddress>

#include <algorithm>

namespace etcdscope {

namespace {

QString viaOf(const SessionSettings &settings)
{
    TunnelSettings tunnel = settings.tunnel;
    const auto isLoopback = [](const QUrl &url) {
        return url.host() == u"localhost" || QHostAddress(url.host()).isLoopback();
    };
    if (tunnel.kind == TunnelSettings::Kind::Ssh)
        return std::ranges::any_of(settings.endpoints.urls(), isLoopback) ? tunnel.host.section(u'@', -1)
                                                                          : QString();
    // Strip the user from kubeadm's "user@cluster" and OpenShift's "namespace/cluster/user".
    tunnel.context = tunnel.context.section(u'/', 0, 1).section(u'@', -1);
    return tunnel.farEnd();
}

} // namespace

EtcdLink linkToCluster(const SessionSettings &settings, bool isV2)
{
    return {.endpoints = settings.endpoints,
            .key = std::nullopt,
            .prefix = {},
            .isV2 = isV2,
            .basePath = settings.basePath,
            .versionPrefix = isV2 ? settings.versionPrefix : QString(),
            .via = viaOf(settings)};
}

bool leadsTo(const EtcdLink &link, const SessionSettings &settings)
{
    const auto isLinked = [&link](const QUrl &url) {
        return std::ranges::count(link.endpoints.urls(), EndpointSet::hostAndPort(url),
                                  EndpointSet::hostAndPort) > 0;
    };
    const EtcdLink own = linkToCluster(settings, link.isV2);
    const bool allowsApi = !link.isV2 || settings.api != Profile::ApiChoice::V3;
    const bool hasSamePaths = own.basePath == link.basePath && own.versionPrefix == link.versionPrefix;
    return std::ranges::any_of(settings.endpoints.urls() + settings.olderEndpoints, isLinked) &&
           own.via == link.via && hasSamePaths && allowsApi;
}

} // namespace etcdscope
