// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keymatcher.h"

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
        Pasted, ///< see NamedKey
    };

    Kind kind = Kind::Exact;
    KeyPattern pattern = {};
};

/// Returns the readings of a text, the most literal one first. A search uses the first that has a match, so a
/// key with a real star or space in its name stays findable. Only a substring has more than its exact
/// reading.
///
/// `pasted` is the result of readPastedKey() for the same text.
[[nodiscard]] std::vector<SearchReading> readingsOf(const KeyPattern &typed,
                                                    const std::optional<NamedKey> &pasted = {});

/// Returns a substring or a regular expression that finds where a value has matched `pattern`.
[[nodiscard]] KeyPattern patternInValue(const KeyPattern &pattern);

} // namespace etcdscope
