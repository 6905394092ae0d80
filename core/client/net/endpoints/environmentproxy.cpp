// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/environmentproxy.h"

#include <QHostAddress>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// The variable in capitals wins, unless it is empty.
QString variableInEitherCase(const QProcessEnvironment &environment, const QString &name)
{
    const QString value = environment.value(name.toUpper());
    return value.isEmpty() ? environment.value(name) : value;
}

/// Whether an entry of no_proxy covers the URL. It is `*`, a CIDR range, or a host with an optional port. A
/// name covers the names below it too; with a leading `.` or `*.`, only those.
bool isExcludedBy(const QString &entry, const QUrl &url)
{
    const QHostAddress address(url.host());
    if (entry.contains(u'/'))
        return address.isInSubnet(QHostAddress::parseSubnet(entry));
    const qsizetype colon = entry.count(u':') == 1 || entry.contains("]:"_L1) ? entry.lastIndexOf(u':') : -1;
    constexpr int httpsPort = 443;
    if (colon >= 0 && colon + 1 < entry.size() && entry.sliced(colon + 1).toInt() != url.port(httpsPort))
        return false;
    QString host = entry.left(colon).remove(u'[').remove(u']');
    if (!address.isNull())
        return entry == u"*" || address == QHostAddress(host);
    host.remove(0, host.startsWith("*."_L1) ? 1 : 0);
    const QString name = url.host(QUrl::FullyEncoded);
    return entry == u"*" || name == host ||
           (!host.isEmpty() && name.endsWith(host.startsWith(u'.') ? host : QString(u'.' + host)));
}

} // namespace

std::optional<QNetworkProxy> environmentProxyFor(const QUrl &url, const QProcessEnvironment &environment)
{
    const QString named = variableInEitherCase(environment, u"https_proxy"_s);
    if (named.isEmpty() && variableInEitherCase(environment, u"http_proxy"_s).isEmpty())
        return std::nullopt;
    const QStringList exceptions = variableInEitherCase(environment, u"no_proxy"_s).toLower().split(u',');
    const QUrl proxy(named.contains("://"_L1) ? named : QString(u"http://"_s + named));
    if (proxy.host().isEmpty() || url.host() == u"localhost" || QHostAddress(url.host()).isLoopback() ||
        std::ranges::any_of(exceptions,
                            [&url](const QString &entry) { return isExcludedBy(entry.trimmed(), url); }))
        return QNetworkProxy(QNetworkProxy::NoProxy);
    const bool isSocks = proxy.scheme().startsWith("socks5"_L1);
    const int usualPort = isSocks ? 1080 : proxy.scheme() == u"https" ? 443 : 80;
    return QNetworkProxy(isSocks ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy, proxy.host(),
                         quint16(proxy.port(usualPort)), proxy.userName(), proxy.password());
}

} // namespace etcdscope
