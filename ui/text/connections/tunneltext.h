// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/tunnelfailure.h"

class QUrl;

namespace etcdscope {

struct ProxyRoute;

class Session;

/// "127.0.0.1:2379 via ops@bastion". Without a tunnel, the address alone.
[[nodiscard]] QString addressVia(const QString &address, const TunnelSettings &tunnel);
/// The endpoint that the session uses, with its tunnel.
[[nodiscard]] QString endpointVia(const Session &session);

[[nodiscard]] QString tunnelSentence(const TunnelFailure &failure);
/// What helps; may be empty.
[[nodiscard]] QString tunnelRemedy(const TunnelFailure &failure);
/// The sentence, the program's own words, and the remedy.
[[nodiscard]] QString tunnelText(const TunnelFailure &failure);
/// The failure of the session's tunnel; null when there is none.
[[nodiscard]] const TunnelFailure *tunnelFailure(const Session &session);
/// Names the proxy and what has chosen it.
[[nodiscard]] QString proxySentence(const ProxyRoute &route);
/// Names a proxy of unusedProxyOf(), and says why it was not used.
[[nodiscard]] QString unusedProxySentence(const QUrl &proxy);
/// Why a session cannot connect: the failure of its tunnel, or else its last error. Empty without either.
[[nodiscard]] QString connectingFailureText(const Session &session);

} // namespace etcdscope
