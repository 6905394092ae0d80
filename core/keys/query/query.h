// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"

#include <QList>
#include <QLocale>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class SecretRules;

struct QueryToken
{
    enum class Kind { Field, Fact, Operator, Keyword, Literal, Bracket };

    Kind kind = Kind::Field;
    QuerySpan span = {};
};

struct QueryMistake
{
    enum class Kind {
        TooLong,
        TooDeep,
        ExpectedCondition,
        ExpectedOperator,
        ExpectedValue,   ///< `detail` is the operator that lacks a value
        ExpectedJoin,    ///< expected `and`, `or` or the end of the query
        ExpectedComma,   ///< in the list of `in`, expected `,` or `)`
        UnknownOperator, ///< `detail` is the right spelling, such as `>=` for `=>`
        ConditionInValue,
        JoinInValue, ///< an ambiguous `and` or `or`; `detail` is JoinedValue::otherReading
        UnclosedQuote,
        UnclosedBracket,
        StrayBracket,
        UnknownFact, ///< `detail` is the most similar known fact, or empty
        NotANumber,  ///< `detail` is the fact that needs a number, such as @size
        NotALease,
        BadExpression, ///< `detail` is the error message of the regex compiler
    };

    Kind kind = Kind::ExpectedCondition;
    QuerySpan span = {}; ///< where the mistake is in the query; empty if the text ends too early
    QString detail = {};
};

/// A value without quotes that has an `and` or `or` in it, as in `status = up or down`.
struct JoinedValue
{
    QString value = {};
    QString otherReading = {}; ///< the whole query, rewritten to `status = up or status = down`
};

/// A parsed QueryText. docs/design/query.md has the rules. A Query is immutable, and copies share their data,
/// so any thread can own one.
class Query final
{
public:
    static constexpr qsizetype mostBytes = 4'096; ///< limits a condition's UTF-8, but not plain text
    static constexpr int mostDepth = 64;

    enum class Kind {
        Empty,     ///< all keys match
        Plain,     ///< text, a fuzzy pattern or a regular expression
        Condition, ///< see root()
        Mistaken,  ///< see mistake(); no key matches
    };

    Query();
    explicit Query(const QueryText &text);

    [[nodiscard]] const QueryText &text() const;
    [[nodiscard]] Kind kind() const;
    [[nodiscard]] const QueryNode &root() const; ///< valid only for Kind::Condition
    /// The syntax error of a Mistaken query. A Condition has one too if its last part is unfinished, such as
    /// "and status.". A search field ignores that part, but code that acts on keys must refuse the query.
    [[nodiscard]] const std::optional<QueryMistake> &mistake() const;
    /// The tokens in text order, as far as the parser got. Empty for plain text.
    [[nodiscard]] const std::vector<QueryToken> &tokens() const;
    /// The fields and facts that the query uses, in order of appearance and without duplicates.
    [[nodiscard]] const QList<QuerySubject> &subjects() const;
    [[nodiscard]] const std::vector<JoinedValue> &literalsContainingAndOr() const;

    /// Whether the text parses as a condition, even a faulty one, but may be meant as text, like `env=prod`.
    [[nodiscard]] bool couldBeText() const;
    /// For plain text such as `foo and bar`, returns the condition `"foo" and "bar"`. Otherwise empty.
    [[nodiscard]] QString asSeparateWords() const;
    [[nodiscard]] bool needsValues() const;
    [[nodiscard]] bool uses(QuerySubject::Kind kind) const;
    /// Whether the query compares a secret field, or has a secret as its text. Then it must not be stored.
    /// Null `rules` are the built-in ones. `key` is the key or prefix that is searched, if that is known.
    [[nodiscard]] bool hasSecret(const std::shared_ptr<const SecretRules> &rules,
                                 const QByteArray &key = {}) const;
    /// The same query with its numbers in the English form.
    [[nodiscard]] QueryText inEnglish() const;
    /// The same query for another language. Only the numbers that would be misread there are rewritten.
    [[nodiscard]] QueryText inLanguage(const QLocale &language) const;

private:
    struct Parsed;

    std::shared_ptr<const Parsed> m_parsed;
};

/// Formats `text` as the literal of a comparison. It gets quotes only if it would be misread without them.
[[nodiscard]] QString queryLiteral(const QString &text);

} // namespace etcdscope
