// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QList>
#include <QNetworkProxy>
#include <QUrl>

#include <chrono>
#include <functional>

namespace etcdscope {

/// Decides the proxy of every request. `chosen` is the connection's own proxy, or DefaultProxy if it has
/// none. Then only TLS follows defaultProxyFor(): a proxy could read the passwords and values in plain HTTP.
/// Never returns DefaultProxy.
[[nodiscard]] QNetworkProxy proxyInUse(const QNetworkProxy &chosen, const QUrl &url);

/// The proxy for `url`, or NoProxy. The program's settings decide, then for https environmentProxyFor(), and
/// then the system.
[[nodiscard]] QNetworkProxy defaultProxyFor(const QUrl &url);

// A proxy lookup can take seconds on Windows, which searches the network for a script (WPAD) and runs it for
// each address. Qt does that lookup for every request, on the thread that connects. These functions do it on
// a worker beforehand, and give Qt the results from a cache. Call them on the main thread.

using ProxyLookup = std::function<QList<QNetworkProxy>(const QNetworkProxyQuery &)>;

/// Replaces QNetworkProxyFactory::setUseSystemConfiguration(), until another application proxy is set. A
/// result older than `maxAge` is still used while a worker refreshes it. An uncached address blocks.
void useCachedProxies(ProxyLookup lookup = QNetworkProxyFactory::systemProxyForQuery,
                      std::chrono::milliseconds maxAge = std::chrono::seconds(30));

/// Whether the application's proxy is the system's, with the cache or without it.
[[nodiscard]] bool usesSystemProxies();

/// Whether the cache has the proxies for all of `endpoints`. True if no cache is in use.
[[nodiscard]] bool areProxiesKnown(const QList<QUrl> &endpoints);

/// Fills the cache for `endpoints`. Never fails.
[[nodiscard]] Call<void> lookUpProxies(const QList<QUrl> &endpoints, QObject *context);

} // namespace etcdscope
