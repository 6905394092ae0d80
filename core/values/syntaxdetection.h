// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"

#include <QByteArray>

namespace etcdscope {

/// Returns the syntax in which to highlight `text`, the decoded UTF-8 text of `key`. `ofFormat` is the syntax
/// of the value's format. The key's extension overrides Plain and Yaml, because "name: value" is also a
/// property. Otherwise the first 4 KiB of a plain text decide.
[[nodiscard]] TextSyntax detectSyntax(const QByteArray &key, const QByteArray &text,
                                      TextSyntax ofFormat = TextSyntax::Plain);

/// The usual extension of a file, without the dot; "txt" if the syntax has none.
[[nodiscard]] const char *extensionOf(TextSyntax syntax);

} // namespace etcdscope
