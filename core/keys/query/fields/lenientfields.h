// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <QByteArray>

#include <optional>

// Reads the fields of JSON and YAML that a strict parser refuses, but that applications accept. The offsets
// in the resulting tree refer to the given text. Never encode such a tree back into a value.

namespace etcdscope {

/// Whether the text begins with an object and its first name, perhaps after `[` and comments.
[[nodiscard]] bool beginsLikeJson(const QByteArray &text);
/// Whether the text begins with YAML members, perhaps between the statements of a template.
[[nodiscard]] bool beginsLikeYaml(const QByteArray &text);

/// Allows comments and trailing commas. Returns std::nullopt for any other error.
[[nodiscard]] std::optional<Datum> readLenientJson(const QByteArray &text, const DecodingLimits &limits);
/// Reads placeholders such as `{{ host }}` and `@version@` as parts of their strings. Returns std::nullopt
/// for any other error, and if a placeholder begins a line, because it may then add or remove fields.
[[nodiscard]] std::optional<Datum> readLenientYaml(const QByteArray &text, DecodingLimits limits);

} // namespace etcdscope
