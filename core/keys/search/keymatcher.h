// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"
#include "core/keys/search/fuzzypattern.h"
#include "core/keys/search/wildcardpattern.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

#include <array>
#include <optional>
#include <vector>

namespace etcdscope {

/// What the user searches for in the names of keys.
struct KeyPattern
{
    enum class Kind {
        Substring,         ///< part of the key, in printable form (core/base/printable.h) or as plain text
        Fuzzy,             ///< the same, but with anything between its characters
        RegularExpression, ///< a Perl expression (PCRE2), matched with the text of decodedkey.h
        Wildcard,          ///< the whole key, with * and ?; see WildcardPattern
        Words,             ///< substrings with spaces between them, all of which occur, in any order
    };

    QString text;
    Kind kind = Kind::Substring;
    bool matchCase = false;

    [[nodiscard]] QStringList words() const { return text.simplified().split(u' ', Qt::SkipEmptyParts); }

    friend bool operator==(const KeyPattern &, const KeyPattern &) = default;
};

/// Finds out whether a key matches a pattern, and where. The time for one key is limited: an expression that
/// needs more than about a millisecond gets the answer "undecided".
class KeyMatcher final
{
public:
    enum class Answer { No, Yes, Undecided };

    struct Fault
    {
        QString detail;         ///< message of the regular expression compiler
        qsizetype position = 0; ///< position in the pattern's text
    };

    /// A matcher without a pattern; it matches nothing.
    KeyMatcher() = default;
    explicit KeyMatcher(const KeyPattern &pattern);

    [[nodiscard]] const KeyPattern &pattern() const { return m_pattern; }
    /// Whether there is nothing to search for.
    [[nodiscard]] bool isEmpty() const;
    /// Whether every key that matches is sure to match `other` too.
    [[nodiscard]] bool narrows(const KeyMatcher &other) const;
    /// Why the pattern is invalid. isEmpty() is true then.
    [[nodiscard]] const std::optional<Fault> &fault() const { return m_fault; }
    /// Whether match() returns a `score` that tells better matches from worse ones.
    [[nodiscard]] bool isRanked() const { return m_pattern.kind == KeyPattern::Kind::Fuzzy; }

    [[nodiscard]] Answer match(QByteArrayView key, int *score = nullptr) const;
    /// Returns where the pattern matches in a matching key. The ranges are in ascending order, and at most
    /// some dozen.
    [[nodiscard]] std::vector<ByteRange> marks(QByteArrayView key) const;
    /// Returns the prefix that the user may have meant: the typed text, or the literal beginning of an
    /// expression that starts with `^`. Empty when there is none.
    [[nodiscard]] QByteArray literalPrefix() const;

private:
    void setSubstring(const QByteArray &bytes, bool isEscaped);
    void setExpression();
    [[nodiscard]] qsizetype indexOf(QByteArrayView key, qsizetype from) const;
    [[nodiscard]] std::vector<ByteRange> textMarks(QByteArrayView key) const;
    [[nodiscard]] std::vector<ByteRange> expressionMarks(QByteArrayView key) const;

    KeyPattern m_pattern;
    std::optional<Fault> m_fault;
    QByteArray m_bytes;    // the typed bytes; in lower case (ASCII only) for a substring that ignores case
    bool m_asText = false; // compare as text, because letters outside ASCII have cases too
    QString m_text;
    FuzzyPattern m_fuzzy;
    WildcardPattern m_wildcard;
    std::vector<KeyMatcher> m_words;
    QRegularExpression m_expression;
    std::array<quint8, 256> m_shifts = {}; // see indexOf()
    mutable QString m_decoded;
};

} // namespace etcdscope
