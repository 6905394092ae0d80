// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/keys/query/language/textpattern.h"
#include "core/values/content/textsearch.h"

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Why a TextSearch cannot be used.
struct SearchMistake
{
    bool isInReplacement = false; ///< true = the replacement names a missing group; false = invalid regex
    qsizetype offset = 0;         ///< the position in the search text or in the replacement
    QString detail = {};          ///< the reference to the group, or the message of PCRE2
};

/// Finds text and computes its replacements, with the results of Python's re.sub() in multiline mode.
///
/// A whole word neither begins nor ends between two word characters. With a regex, the replacement may have
/// groups ($1, ${name}, \1, \g<name>), the whole match ($0, $&), and the escapes $$, \\, \n and \t. Without
/// one, it is literal. Use each object on one thread at a time.
///
/// Valid JSON is searched as UnescapedJson shows it, and no match begins or ends inside an escape.
/// Replacements follow its EscapeStyle. A search that spells out an escape, such as `\/`, is first tried on
/// the stored text, where its replacement is taken as typed.
class TextReplacer final
{
    Q_DISABLE_COPY_MOVE(TextReplacer)

public:
    static constexpr qsizetype maxMatches = 200'000;
    static constexpr qsizetype maxInserted = 16 * 1024 * 1024; ///< characters of all replacements in a text

    enum class Status {
        Complete,
        TooSlow,  ///< the regex has used up its MatchBudget, or was cancelled
        TooLarge, ///< maxMatches or maxInserted was reached
    };
    struct Matches
    {
        std::vector<TextReplacement> items = {}; ///< in order, without overlaps
        Status status = Status::Complete;
    };

    explicit TextReplacer(TextSearch search, StopToken stop = {});

    /// The error in the regex (nothing matches) or in the replacement (only the match positions are valid).
    [[nodiscard]] const std::optional<SearchMistake> &mistake() const { return m_mistake; }
    /// Searches a text whose lines end with '\n'. An empty search matches nothing.
    [[nodiscard]] Matches find(const QString &text);
    /// Searches UTF-8, and gives the positions in bytes. Every line ending matches '\n'. A line break in a
    /// replacement gets the ending of the line on which the match begins.
    [[nodiscard]] Matches findInBytes(QByteArrayView bytes);

private:
    /// Literal text of the replacement, and the group after it.
    struct Part
    {
        QString text = {};
        int group = -1; ///< -1 = none
    };

    void parseReplacement(const QStringList &groupNames);
    [[nodiscard]] QString expandReplacement(const QRegularExpressionMatch &match) const;
    [[nodiscard]] Matches findLiteral(const QString &text) const;
    [[nodiscard]] Matches findAsWritten(const QString &text);
    [[nodiscard]] Matches findInBytesAsWritten(QByteArrayView bytes);
    [[nodiscard]] Matches findInJson(const QByteArray &json);

    TextSearch m_search;
    MatchBudget m_budget;
    std::optional<TextPattern> m_prefilter; // a cheap check that skips values without the search text
    std::optional<TextPattern> m_pattern;   // absent if a substring search is enough
    std::optional<TextPattern> m_nonEmpty;  // finds a non-empty match where m_pattern matched ""
    std::vector<Part> m_parts;
    std::optional<SearchMistake> m_mistake;
};

/// Applies some or all results of TextReplacer::findInBytes().
[[nodiscard]] QByteArray replacedBytes(QByteArrayView bytes,
                                       const std::vector<TextReplacement> &replacements);

} // namespace etcdscope
