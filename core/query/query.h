// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "core/query/querytree.h"

#include <QList>
#include <QLocale>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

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
        ExpectedValue,   ///< `detail` is the operator
        ExpectedJoin,    ///< `and`, `or` or the end
        ExpectedComma,   ///< or the bracket that ends the list of `in`
        UnknownOperator, ///< `detail` is the one that exists
        ConditionInValue,
        JoinInValue, ///< `detail` is JoinedValue::otherReading
        UnclosedQuote,
        UnclosedBracket,
        StrayBracket,
        UnknownFact, ///< `detail` is the nearest that exists, or empty
        NotANumber,  ///< `detail` is the fact that needs one
        NotALease,
        BadExpression, ///< `detail` has the words of the compiler
    };

    Kind kind = Kind::ExpectedCondition;
    QuerySpan span = {}; ///< empty where the text ends too early
    QString detail = {};
};

/// A value without quotes that has an `and` or `or` in it, as in `status = up or down`.
struct JoinedValue
{
    QString value = {};
    QString otherReading = {}; ///< the whole query, with `status = up or status = down`
};

/// A QueryText as it was understood. docs/design/query.md has the rules. It never changes, and copies share
/// their data, so any thread can own one.
class Query final
{
public:
    static constexpr qsizetype mostBytes = 4'096; ///< of UTF-8, unless it is plain text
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
    [[nodiscard]] const QueryNode &root() const; ///< of a Condition
    /// Of a Mistaken query. Also of a Condition whose unfinished last part is ignored, such as "and status.":
    /// a field goes on with the rest while the user types, but whatever acts on keys has to refuse it.
    [[nodiscard]] const std::optional<QueryMistake> &mistake() const;
    /// In their order, as far as they could be told apart. None in plain text.
    [[nodiscard]] const std::vector<QueryToken> &tokens() const;
    /// Each once, in their order.
    [[nodiscard]] const QList<QuerySubject> &subjects() const;
    [[nodiscard]] const std::vector<JoinedValue> &joinedValues() const;

    /// A Condition or a Mistaken query that may as well be meant as plain text, such as `env=prod`.
    [[nodiscard]] bool couldBeText() const;
    /// Plain words with `and` or `or` between them: the query that finds each word by itself. Else empty.
    [[nodiscard]] QString wordByWord() const;
    /// Whether it can be necessary to read a value.
    [[nodiscard]] bool needsValues() const;
    [[nodiscard]] bool uses(QuerySubject::Kind kind) const;
    /// The same query with its numbers in the English form.
    [[nodiscard]] QueryText inEnglish() const;
    /// The same query for another language. Only the numbers that would be misread there are rewritten.
    [[nodiscard]] QueryText inLanguage(const QLocale &language) const;

private:
    struct Parsed;

    std::shared_ptr<const Parsed> m_parsed;
};

/// Returns `text` as the right side of a comparison: bare where that reads back as the same, else in quotes.
[[nodiscard]] QString queryLiteral(const QString &text);

} // namespace etcdscope
