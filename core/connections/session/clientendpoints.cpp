// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/clientendpoints.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/socketgate.h"

#include <QHostAddress>

#include <algorithm>

namespace etcdscope {

namespace {

bool isOfThisComputer(const QUrl &url)
{
    const QHostAddress address(url.host());
    return url.host() == QLatin1String("localhost") || address.isLoopback() || isSocket(url);
}

/// Whether the URL has no usable host, such as http://0.0.0.0:2379. A member advertises such a URL when it
/// listens on all interfaces and was not told what to advertise.
bool isNowhere(const QUrl &url)
{
    const QHostAddress address(url.host());
    return address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6;
}

} // namespace

QList<QUrl> clientEndpoints(const std::vector<Member> &members, const EndpointSet &known)
{
    QList<QUrl> result;
    for (const Member &member : members) {
        if (member.name.isEmpty() || member.isLearner)
            continue;
        for (const QString &text : member.clientUrls) {
            if (const QUrl url = clientEndpoint(text, known); !url.isEmpty())
                result.append(url);
        }
    }
    return result;
}

QUrl clientEndpoint(const QString &advertised, const EndpointSet &known)
{
    // A relative path starts at the member's folder, which is unknown.
    if (isSocketAddress(advertised) && !advertised.contains(u":///"))
        return {};
    const Result<QUrl> url = EndpointSet::parseOne(advertised);
    if (url && isSocket(*url) && !mayOpenSocket(*url, known.urls()))
        return {};
    const bool isUsable = url && url->scheme() == known.current().scheme() && !isNowhere(*url) &&
                          (!isOfThisComputer(*url) || std::ranges::any_of(known.urls(), isOfThisComputer));
    return isUsable ? *url : QUrl();
}

} // namespace etcdscope
