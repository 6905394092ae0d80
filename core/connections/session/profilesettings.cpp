// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/profilesettings.h"

#include "core/client/net/endpoints/endpointcandidates.h"
#include "core/client/net/endpoints/pathprefix.h"
#include "core/client/net/endpoints/unixendpoint.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Adds https to addresses without a scheme, and TLS to sockets, if the profile has any TLS setting, as
/// etcdctl does.
QStringList addressesOf(const Profile &profile)
{
    QStringList addresses =
        profile.endpoints.join(QLatin1Char(',')).split(QLatin1Char(','), Qt::SkipEmptyParts);
    if (!profile.tls.isSet())
        return addresses;
    for (QString &address : addresses) {
        if (isSocketAddress(address))
            address = QLatin1String("unixs:") + address.section(u':', 1);
        else if (!address.contains(QLatin1String("://")))
            address = QLatin1String("https://") + address.trimmed();
    }
    return addresses;
}

} // namespace

Result<void> takePathPrefixes(SessionSettings &settings, const QString &basePath,
                              const QString &versionPrefix)
{
    const auto base = parsePathPrefix(basePath);
    const auto version = parsePathPrefix(versionPrefix);
    if (!base || !version)
        return Error::local(QStringLiteral("\"%1\" is no path that can stand before others")
                                .arg(base ? versionPrefix : basePath));
    settings.basePath = *base;
    settings.versionPrefix = *version;
    return {};
}

SrvScheme srvSchemeOf(const Profile &profile)
{
    const bool isTyped = std::ranges::any_of(profile.endpoints, [](const QString &endpoint) {
        return endpoint.trimmed().startsWith(QLatin1String("https://"), Qt::CaseInsensitive);
    });
    return profile.tls.isSet() || isTyped ? SrvScheme::Https : profile.srv.scheme;
}

Result<SessionSettings> sessionSettings(const Profile &profile)
{
    const QStringList addresses = addressesOf(profile);
    auto endpoints = EndpointSet::parse(addresses);
    if (!endpoints)
        return endpoints.error();
    if (profile.tunnel.isSet() && std::ranges::any_of(endpoints->urls(), isSocket))
        return Error::local(QStringLiteral("a Unix socket cannot be reached through a tunnel"));
    SessionSettings settings{profile, std::move(*endpoints)};
    if (profile.api != Profile::ApiChoice::V3)
        settings.olderEndpoints = olderEndpoints(addresses);
    if (const auto taken = takePathPrefixes(settings, profile.basePath, profile.versionPrefix); !taken)
        return taken.error();
    settings.login.user = profile.usesToken ? QString() : profile.user;
    settings.profile = profile.id;
    return settings;
}

Profile profileOf(const SessionSettings &settings)
{
    Profile profile;
    static_cast<ConnectionOptions &>(profile) = settings;
    const QList<QUrl> urls = settings.endpoints.urls();
    for (const QUrl &url : urls)
        profile.endpoints += endpointText(url);
    profile.user = settings.login.user;
    profile.usesToken = !settings.login.token.isEmpty();
    return profile;
}

} // namespace etcdscope
