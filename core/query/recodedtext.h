// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valuedecoder.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// The text of a value that is not UTF-8, converted to UTF-8 for a search. It is never written.
struct RecodedText
{
    /// A value up to this size may be a binary ID, such as a UUID, that looks like text by chance.
    static constexpr qsizetype maxIdBytes = 32;

    QByteArray text = {};
    /// Nothing in the value names its character set, so only the ASCII characters of `text` are certain.
    bool isGuessed = true;
};

/// Returns std::nullopt if the content of `value` is UTF-8, or is no text.
[[nodiscard]] std::optional<RecodedText> recodeForSearch(const DecodedValue &value);

[[nodiscard]] bool isAsciiText(QByteArrayView text);

} // namespace etcdscope
