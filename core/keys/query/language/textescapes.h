// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <optional>
#include <string_view>

namespace etcdscope {

/// Returns a text with characters in place of the escapes of properties, TOML, .env, JSON and XML: `\u00e9`,
/// `\:`, a backslash that continues a line, `&amp;` and `&#233;`. The text need not be valid in any of these
/// formats, so the result is only good for searching. Returns std::nullopt if the text has no such escape.
[[nodiscard]] std::optional<QByteArray> resolveEscapes(std::string_view text);

} // namespace etcdscope
