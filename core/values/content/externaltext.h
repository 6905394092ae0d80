// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuetext.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// Returns the value as UTF-8 text for an external editor; valueOfText() is the way back. Text formats stay
/// as they are stored, except that long minified JSON is formatted. Raw binary data is not editable. Call it
/// on a worker.
[[nodiscard]] ValueText externalText(const QByteArray &value, const Encoding &encoding);

/// Undoes what editors change without being asked: the byte order mark, UTF-16, a conversion of all line
/// endings, and one added final newline. `original` is what the editor was given. Returns std::nullopt if
/// `saved` is neither UTF-8 nor UTF-16 with a byte order mark.
[[nodiscard]] std::optional<QByteArray> restoreTextStyle(const QByteArray &original, const QByteArray &saved);

} // namespace etcdscope
