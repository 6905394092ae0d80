// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valuedecoder.h"

namespace etcdscope {

/// The decoder whose bytes are a text of this syntax; that of plain text if there is none.
[[nodiscard]] const ValueDecoder &decoderOfSyntax(TextSyntax syntax);

/// Gives fields to a value that decodeValue() has detected as plain text: it is read as TOML, XML, INI,
/// properties, .env or YAML if the extension of its key or its content says so, and if it is valid as that.
/// Any other value is returned as it is. Do not call it for a value whose format the user has chosen.
///
/// decodeValue() does not detect these formats, because lists and scripts show such values as text.
[[nodiscard]] DecodedValue withConfigFields(DecodedValue value, const DecodingLimits &limits = {});

/// The same, if the caller has already found the syntax with syntaxOfKey() or syntaxOfContent(). `isNamed` is
/// true if the key names it.
[[nodiscard]] DecodedValue withFieldsOfSyntax(DecodedValue value, TextSyntax likely, bool isNamed,
                                              const DecodingLimits &limits);

/// decodeValue(), and withConfigFields() unless `encoding` has a format.
[[nodiscard]] DecodedValue decodeFields(const QByteArray &value, const Encoding &encoding = {},
                                        const DecodingLimits &limits = {});

} // namespace etcdscope
