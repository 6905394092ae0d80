// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"

#include <QString>
#include <QStringList>
#include <QStringView>

#include <optional>
#include <vector>

/// Scans the tokens of a query, for the parser and for completion. Positions count UTF-16 units, and may
/// equal the size of the text. docs/design/query.md has the rules.
namespace etcdscope::querysyntax {

enum class Keyword { None, And, Or, Not, Has, Matches };

struct ScannedKeyword
{
    Keyword keyword = Keyword::None;
    qsizetype end = 0;

    [[nodiscard]] bool isJoin() const { return keyword == Keyword::And || keyword == Keyword::Or; }
};

struct ScannedOperator
{
    QueryNode::Kind kind = QueryNode::Kind::Equal;
    qsizetype end = 0;
};

/// The opening of a list: `in (`, `not in (` or `notin (`.
struct ScannedList
{
    bool isNegated = false;
    qsizetype end = 0; ///< after the bracket
};

struct ScannedString
{
    QString text = {};
    std::vector<qsizetype> places = {}; ///< for each UTF-16 unit of `text`, its position in the query
    qsizetype end = 0;
    bool isClosed = false;
};

struct ScannedSubject
{
    enum class State {
        None,
        Whole,
        Unfinished, ///< a path that stops after a dot, or inside `[` or a string
        UnknownFact,
    };

    State state = State::None;
    QuerySubject subject = {}; ///< in an Unfinished path, the last name is incomplete or empty
    qsizetype end = 0;
    qsizetype lastName = 0; ///< the position at which the last name of the path begins
};

[[nodiscard]] bool isNameCharacter(QChar c);
[[nodiscard]] bool isQuoteAt(QStringView text, qsizetype at);
[[nodiscard]] bool isAt(QStringView text, qsizetype at, char16_t c);
[[nodiscard]] qsizetype skipBlanks(QStringView text, qsizetype at);

[[nodiscard]] ScannedKeyword keywordAt(QStringView text, qsizetype at);
/// Like keywordAt(), but also accepts `und` and `oder`, which the German UI prints.
[[nodiscard]] ScannedKeyword joinAt(QStringView text, qsizetype at);
[[nodiscard]] std::optional<ScannedOperator> operatorAt(QStringView text, qsizetype at);
[[nodiscard]] std::optional<ScannedList> listAt(QStringView text, qsizetype at);
/// Whether an operator or a list follows, after any blanks.
[[nodiscard]] bool isComparedAt(QStringView text, qsizetype at);
/// Whether `not` stands here as a keyword, and not as the name of a field.
[[nodiscard]] bool isNegationAt(QStringView text, qsizetype at);
/// The character at `at` must be an opening quote.
[[nodiscard]] ScannedString stringAt(QStringView text, qsizetype at);
[[nodiscard]] ScannedSubject subjectAt(QStringView text, qsizetype at);
/// Returns the position after any blanks, `not` and `(`.
[[nodiscard]] qsizetype skipOpeners(QStringView text, qsizetype at);

/// Whether a condition or a string begins here.
[[nodiscard]] bool beginsPart(QStringView text, qsizetype at);
/// Whether the rest of the text can only be the beginning of a condition, such as `status.` or nothing.
[[nodiscard]] bool isUnfinishedPart(QStringView text, qsizetype at);
/// Whether the text is meant as a condition, even a faulty one, and not as plain text.
[[nodiscard]] bool readsAsCondition(QStringView text);

/// "@key", "@size" and so on, in the order of QuerySubject::Kind.
[[nodiscard]] const QStringList &factNames();
[[nodiscard]] QString inQuotes(QStringView text);

} // namespace etcdscope::querysyntax
