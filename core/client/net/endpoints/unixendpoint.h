// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QString>
#include <QUrl>

#include <optional>

namespace etcdscope {

// Qt's HTTP client does not support Unix sockets. So "unix:///run/etcd.sock" is stored as an http URL, and
// "unixs:" as an https URL. Its host is the path in hex plus ".unix.invalid", which never resolves (RFC
// 2606). SocketGate, a built-in proxy, connects such a host to the socket.

/// Whether the text begins with "unix:" or "unixs:". False for "unix:2379", which is a host and a port.
[[nodiscard]] bool isSocketAddress(const QString &text);

/// Parses the forms of etcd: "unix:///abs/path", "unix://rel/path", "unix:rel/path", and
/// "unix://localhost:2379", which is a file of that name. A relative path starts at the current folder.
/// An error of kind Local when the path is empty or too long. Precondition: isSocketAddress(text).
[[nodiscard]] Result<QUrl> parseSocketAddress(const QString &text);

/// Returns the absolute socket path that is encoded in `host`; empty for an ordinary host.
[[nodiscard]] QString socketPathOf(const QString &host);
[[nodiscard]] bool isSocket(const QUrl &endpoint);

/// The endpoint as users and etcdctl write it. Use it instead of QUrl::toString().
[[nodiscard]] QString endpointText(const QUrl &endpoint);

/// The name that the server's certificate must have. For a socket it is the file's name without a port, as in
/// etcd's client.
[[nodiscard]] QString certificateHostOf(const QUrl &endpoint);

/// Why the socket of the endpoint cannot be opened: it is missing, or the user may not write to it. Nothing
/// for other endpoints. On Windows no socket can be opened.
[[nodiscard]] std::optional<Error> socketProblem(const QUrl &endpoint);

} // namespace etcdscope
