// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valuedecoder.h"

namespace etcdscope {

/// Returns the decoder of the text format with this syntax, or the plain text decoder if there is none.
[[nodiscard]] const ValueDecoder &decoderOfSyntax(TextSyntax syntax);

/// Gives fields to a value that decodeValue() has detected as plain text: it is read as TOML, XML, INI,
/// properties, .env or YAML if the extension of its key or its content says so, and if it is valid as that.
/// Any other value is returned as it is. Do not call it for a value whose format the user has chosen.
///
/// decodeValue() does not detect these formats, because lists and scripts show such values as text.
[[nodiscard]] DecodedValue withConfigFields(DecodedValue value, const DecodingLimits &limits = {});

/// Like withConfigFields(), for a caller that knows the syntax from syntaxOfKey() or syntaxOfContent().
/// `isNamed` is true if the syntax comes from the key's extension.
[[nodiscard]] DecodedValue withFieldsOfSyntax(DecodedValue value, TextSyntax likely, bool isNamed,
                                              const DecodingLimits &limits);

/// Calls decodeValue(), and then withConfigFields() unless `encoding` specifies a format.
[[nodiscard]] DecodedValue decodeFields(const QByteArray &value, const Encoding &encoding = {},
                                        const DecodingLimits &limits = {});

} // namespace etcdscope
