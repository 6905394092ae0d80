// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <QByteArray>

namespace etcdscope {

/// Returns the syntax in which to highlight `text`, the decoded UTF-8 text of `key`. `ofFormat` is the syntax
/// of the value's format. The key's extension overrides Plain and Yaml, because "name: value" is also a
/// property. Otherwise the first 4 KiB of a plain text decide.
[[nodiscard]] TextSyntax detectSyntax(const QByteArray &key, const QByteArray &text,
                                      TextSyntax ofFormat = TextSyntax::Plain);

/// The syntax that the extension of `key` names. A single word is no configuration file, so the key "app.env"
/// with the `text` "production" is Plain.
[[nodiscard]] TextSyntax syntaxOfKey(const QByteArray &key, const QByteArray &text);
/// TOML, XML, INI, properties or .env if the first 4 KiB look like it, and otherwise Plain.
[[nodiscard]] TextSyntax syntaxOfContent(const QByteArray &text);

/// The usual extension of a file, without the dot; "txt" if the syntax has none.
[[nodiscard]] const char *extensionOf(TextSyntax syntax);

} // namespace etcdscope
