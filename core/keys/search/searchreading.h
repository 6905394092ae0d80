// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/keymatcher.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

/// The key, or the prefix of the keys, that a pasted link or command is about.
struct NamedKey
{
    QByteArray bytes = {};
    bool isPrefix = false;
};

/// One way to understand the text in a search field.
struct SearchReading
{
    enum class Kind {
        Exact,
        Trimmed, ///< without the spaces or quotes around it
        Pattern,
        Words,
        Pasted, ///< the key that a pasted link or command names
    };

    Kind kind = Kind::Exact;
    KeyPattern pattern = {};
};

/// Returns the ways to interpret a search text, the most literal first. A search uses the first that has a
/// match, so a key with a real star or space in its name can be found. A pattern whose kind is not Substring
/// is only taken literally.
///
/// `pasted` is the result of readPastedKey() for the same text.
[[nodiscard]] std::vector<SearchReading> readingsOf(const KeyPattern &typed,
                                                    const std::optional<NamedKey> &pasted = {});

/// Whether the text, such as `user-[12]`, looks like a regular expression but is not searched as one.
[[nodiscard]] bool resemblesExpression(const KeyPattern &typed);

/// Converts `pattern` to a substring or regular expression that an editor can search for in a value.
[[nodiscard]] KeyPattern patternInValue(const KeyPattern &pattern);

} // namespace etcdscope
