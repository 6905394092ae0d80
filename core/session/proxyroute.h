// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QUrl>

#include <optional>

namespace etcdscope {

struct SessionSettings;

/// The proxy that a connection goes through, and what has chosen it.
struct ProxyRoute
{
    enum class Source { Connection, Preferences, Environment, System };

    QString address = {}; ///< host and port, never a login
    Source source = Source::System;
    QString variable = {}; ///< for Source::Environment, such as "http_proxy"
};

/// Empty if the connection to `endpoint` is direct, or goes through a tunnel or a Unix socket.
[[nodiscard]] std::optional<ProxyRoute> proxyRouteOf(const SessionSettings &settings, const QUrl &endpoint);

} // namespace etcdscope
