// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"
#include "core/values/content/decodingerror.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// Returns the text of a value as UTF-8, without the byte order mark of UTF-16. recodeEdit() puts that back.
[[nodiscard]] Recoded textInCharset(QByteArrayView value, Charset charset);

/// Returns the bytes of `edited`, which is an edit of textInCharset(former). Characters that were not edited
/// keep their bytes, also where the set has two codes for one character. A new character gets the code that
/// it has elsewhere in `former`. `former` is empty for a new value. Fails at the first character that would
/// not be read back as it is.
[[nodiscard]] Recoded recodeEdit(const QByteArray &former, const QByteArray &edited, Charset charset);

/// Returns a CannotStore error for the character at `offset`, with its line, column and name: "€ (U+20AC)".
[[nodiscard]] DecodingError unstorableAt(const QByteArray &text, qsizetype offset, Charset charset);
/// Returns unstorableAt() for the first character of `text` that `charset` lacks, if there is one.
[[nodiscard]] std::optional<DecodingError> firstUnstorable(const QByteArray &text, Charset charset);

} // namespace etcdscope
