// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <optional>

class QNetworkReply;

namespace etcdscope {

/// Returns why `reply` failed: kind, fate and detail. Works for an Http2Reply, a refused reply and a reply of
/// Qt's HTTP. Ignores the body and `grpc-status`. Precondition: reply.error() != NoError.
[[nodiscard]] Error transportError(const QNetworkReply &reply);

/// The same for any finished reply of Qt's HTTP. std::nullopt when the server's whole answer came, whatever
/// its status.
[[nodiscard]] std::optional<Error> transportOutcome(const QNetworkReply &reply);

/// Whether a proxy refused the credentials, or asked for some. Such an error has HTTP status 407, also when
/// the proxy is a SOCKS5 one.
[[nodiscard]] bool isOfProxyLogin(const Error &error);

/// Whether something other than etcd has answered the request, such as a proxy in front of the cluster. Its
/// answer is an HTTP error without a word of etcd, for example a page that says "502 Bad Gateway".
[[nodiscard]] bool isForeignAnswer(const Error &error);

} // namespace etcdscope
