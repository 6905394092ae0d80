// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"

namespace etcdscope {

/// Returns the decoder of the text format with this syntax, or the plain text decoder if there is none.
[[nodiscard]] const ValueDecoder &decoderOfSyntax(TextSyntax syntax);

/// Parses a value that decodeValue() has detected as plain text into fields. The format is TOML, XML, INI,
/// properties, .env or YAML, as the key's extension or the content suggests. An extension also overrides
/// detected YAML. Other or invalid values stay as they are. Do not call it if the user has chosen a format.
///
/// decodeValue() does not detect these formats, because lists and scripts show such values as text.
[[nodiscard]] DecodedValue withConfigFields(DecodedValue value, const DecodingLimits &limits = {});

/// Like withConfigFields(), for a caller that knows the syntax from syntaxOfKey() or syntaxOfContent().
/// `isNamed` is true if the syntax comes from the key's extension.
[[nodiscard]] DecodedValue withFieldsOfSyntax(DecodedValue value, TextSyntax likely, bool isNamed,
                                              const DecodingLimits &limits);

[[nodiscard]] DecodedValue decodeFields(const QByteArray &value, const Encoding &encoding = {},
                                        const DecodingLimits &limits = {});

} // namespace etcdscope
