// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/json/jsonrewriter.h"
#include "core/values/content/valuedecoder.h"

namespace etcdscope {

/// Formats or minifies the JSON in a value. Only white space changes: tokens, a byte order mark, the
/// character set and compression stay. Formatting indents each level by `indent`, uses the first line's
/// ending, and keeps a final newline. Call it on a worker for a large value.
[[nodiscard]] EncodedValue formatJson(const QByteArray &value, const Encoding &encoding, JsonLayout layout,
                                      const QByteArray &indent);

} // namespace etcdscope
