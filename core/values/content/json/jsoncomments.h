// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Replaces the comments and trailing commas of a JSON text with spaces, so offsets and line numbers stay. An
/// unclosed comment is kept. If `removesAllCommas` is false, a comma before commented-out JSON is kept too.
[[nodiscard]] QByteArray withoutJsonComments(QByteArray text, bool removesAllCommas = true);

} // namespace etcdscope
