// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/byterange.h"
#include "core/keys/keymatcher.h"
#include "core/query/querymatcher.h"
#include "core/query/textpattern.h"

#include <optional>
#include <string_view>
#include <vector>

namespace etcdscope {

class QueriedValue;

/// Plain text, a fuzzy pattern or a regular expression, looked for in names and in all forms of a value. In
/// values, a fuzzy pattern is a substring, and a pattern with wildcards may match any part of a line. Words
/// have to be all in the name or all in the value.
class PlainTextSearch final
{
public:
    /// Borrows `budget`.
    PlainTextSearch(const KeyPattern &pattern, MatchBudget &budget);

    [[nodiscard]] QueryVerdict inName(const QueriedKey &key);
    [[nodiscard]] QueryVerdict inValue(QueriedValue &value);
    [[nodiscard]] QueryVerdict inText(std::string_view text);
    /// No unless the text has escapes; see resolveEscapes().
    [[nodiscard]] QueryVerdict inResolvedEscapes(std::string_view text);
    [[nodiscard]] std::vector<ByteRange> marks(std::string_view text);

private:
    /// `pattern` is what is searched for in values.
    PlainTextSearch(const KeyPattern &inNames, const KeyPattern &pattern, MatchBudget &budget);

    [[nodiscard]] QueryVerdict inUnescaped(std::string_view json);
    [[nodiscard]] QueryVerdict inScalars(QueriedValue &value);
    [[nodiscard]] QueryVerdict inJson(QueriedValue &value);
    [[nodiscard]] QueryVerdict inFormattedJson(QByteArrayView json);
    [[nodiscard]] QueryVerdict inLayoutOf(QByteArrayView json);
    [[nodiscard]] QueryVerdict inDecoded(QueriedValue &value);
    /// False if no layout of the same tokens can have the pattern. `text` itself does not have it.
    [[nodiscard]] bool mayBeInLayoutOf(std::string_view text);

    MatchBudget *m_budget;
    KeyMatcher m_names;
    TextPattern m_typed;
    std::optional<TextPattern> m_unescaped; // if the text has escapes such as \x00
    std::vector<TextPattern> m_words;
    std::vector<PlainTextSearch> m_parts; // one for each word of KeyPattern::Kind::Words
    bool m_hasBackslash;                  // so it may spell out an escape
    bool m_dependsOnCharset;              // it may match characters beyond ASCII
    bool m_isOneWord = false;
    bool m_maySpanTokens = true; // otherwise a match in JSON lies in one scalar, which has no escapes
};

} // namespace etcdscope
