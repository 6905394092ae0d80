// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace etcdscope {

/// Parses the path under which a proxy serves an API, such as "/etcd": segments that each begin with a slash,
/// percent-encoded where needed. Slashes at the end are dropped. A blank text and "/" give the empty prefix.
/// Returns std::nullopt for every other text. A text without a leading slash would become part of the host
/// name in a URL, and passwords would be sent to that host.
[[nodiscard]] std::optional<QString> parsePathPrefix(const QString &text);

} // namespace etcdscope
