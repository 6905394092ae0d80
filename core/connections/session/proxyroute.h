// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QUrl>

#include <optional>

namespace etcdscope {

struct ProxySettings;
struct SessionSettings;

/// The proxy that a connection goes through, and what has chosen it.
struct ProxyRoute
{
    enum class Source { Connection, Preferences, Environment, System };

    QString address = {}; ///< host and port, never a login
    Source source = Source::System;
    QString variable = {}; ///< for Source::Environment, such as "https_proxy"
};

/// Empty if the connection to `endpoint` is direct, or goes through a tunnel or a Unix socket.
[[nodiscard]] std::optional<ProxyRoute> proxyRouteOf(const SessionSettings &settings, const QUrl &endpoint);

/// The proxy to offer when `endpoint` was not reached directly: the default one, which plain HTTP does not
/// take by itself. It has no password. Empty if there is none, or if the connection has made its own choice.
[[nodiscard]] QUrl unusedProxyOf(const SessionSettings &settings, const QUrl &endpoint);

/// Reads http://host:port or socks5://host:port, with or without a user. Empty for any other URL.
[[nodiscard]] std::optional<ProxySettings> proxySettingsOf(const QUrl &url);

} // namespace etcdscope
