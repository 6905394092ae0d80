// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"
#include "core/keys/query/language/textpattern.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/search/keymatcher.h"

#include <optional>
#include <string_view>
#include <vector>

namespace etcdscope {

class QueriedValue;

/// Searches key names and all forms of a value (stored, decoded, formatted) for a text or pattern. In values,
/// a fuzzy pattern is a plain substring, and a wildcard pattern may match any part of a line. Separate words
/// must be all in the name or all in the value.
class PlainTextSearch final
{
public:
    /// Borrows `budget`.
    PlainTextSearch(const KeyPattern &pattern, MatchBudget &budget);

    [[nodiscard]] QueryVerdict inName(const QueriedKey &key);
    [[nodiscard]] QueryVerdict inValue(QueriedValue &value);
    [[nodiscard]] QueryVerdict inText(std::string_view text);
    /// Searches `text` after resolveEscapes(). Returns No if it has no escapes.
    [[nodiscard]] QueryVerdict inResolvedEscapes(std::string_view text);
    [[nodiscard]] std::vector<ByteRange> marks(std::string_view text);

private:
    /// `inNames` is searched for in key names, and `pattern` in values.
    PlainTextSearch(const KeyPattern &inNames, const KeyPattern &pattern, MatchBudget &budget);

    [[nodiscard]] QueryVerdict inUnescaped(std::string_view json);
    [[nodiscard]] QueryVerdict inScalars(QueriedValue &value);
    [[nodiscard]] QueryVerdict inJson(QueriedValue &value);
    [[nodiscard]] QueryVerdict inFormattedJson(QByteArrayView json);
    [[nodiscard]] QueryVerdict inIndentedJson(QByteArrayView json);
    [[nodiscard]] QueryVerdict inDecoded(QueriedValue &value);
    /// A cheap pre-check: whether `text`, which does not match, could match after it is indented for display.
    [[nodiscard]] bool mayMatchOnceIndented(std::string_view text);

    MatchBudget *m_budget;
    KeyMatcher m_names;
    TextPattern m_typed;
    std::optional<TextPattern> m_unescaped; // the search text with its escapes, such as \x00, resolved
    std::vector<TextPattern> m_words;
    std::vector<PlainTextSearch> m_parts; // one for each word of KeyPattern::Kind::Words
    bool m_hasBackslash;     // the search text has a `\`, so it may mean an escape as it is stored
    bool m_dependsOnCharset; // the pattern may match non-ASCII characters
    bool m_isOneWord = false;
    bool m_maySpanTokens = true; // the pattern may match a quote or an escape in JSON text
};

} // namespace etcdscope
