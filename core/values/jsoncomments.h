// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Replaces the comments and trailing commas of a JSON text with spaces, so that all offsets and line numbers
/// stay. An unclosed comment stays. Without `removesAllCommas`, so does a comma whose member has become a
/// comment.
[[nodiscard]] QByteArray withoutJsonComments(QByteArray text, bool removesAllCommas = true);

} // namespace etcdscope
