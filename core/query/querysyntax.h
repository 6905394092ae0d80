// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytree.h"

#include <QString>
#include <QStringList>
#include <QStringView>

#include <optional>
#include <vector>

/// The words of a query, for its parser and its completion. Positions count UTF-16 units, up to the size of
/// the text. docs/design/query.md has the rules.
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

/// `in (`, `not in (` or `notin (`.
struct ScannedList
{
    bool isNegated = false;
    qsizetype end = 0; ///< after the bracket
};

struct ScannedString
{
    QString text = {};
    std::vector<qsizetype> places = {}; ///< of each unit of `text` in the query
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
    QuerySubject subject = {}; ///< the last name of an Unfinished path is what there is of it
    qsizetype end = 0;
    qsizetype lastName = 0; ///< where it begins
};

[[nodiscard]] bool isNameCharacter(QChar c);
[[nodiscard]] bool isQuoteAt(QStringView text, qsizetype at);
[[nodiscard]] bool isAt(QStringView text, qsizetype at, char16_t c);
[[nodiscard]] qsizetype skipBlanks(QStringView text, qsizetype at);

[[nodiscard]] ScannedKeyword keywordAt(QStringView text, qsizetype at);
/// Like keywordAt(), and also `und` and `oder`, which the German window prints.
[[nodiscard]] ScannedKeyword joinAt(QStringView text, qsizetype at);
[[nodiscard]] std::optional<ScannedOperator> operatorAt(QStringView text, qsizetype at);
[[nodiscard]] std::optional<ScannedList> listAt(QStringView text, qsizetype at);
/// Whether an operator or a list follows, after any blanks.
[[nodiscard]] bool isComparedAt(QStringView text, qsizetype at);
/// Whether `not` stands here as a keyword, and not as the name of a field.
[[nodiscard]] bool isNegationAt(QStringView text, qsizetype at);
/// A quote must stand at `at`.
[[nodiscard]] ScannedString stringAt(QStringView text, qsizetype at);
[[nodiscard]] ScannedSubject subjectAt(QStringView text, qsizetype at);
/// Returns the position after any blanks, `not` and `(`.
[[nodiscard]] qsizetype skipOpeners(QStringView text, qsizetype at);

/// Whether a condition or a string begins here.
[[nodiscard]] bool beginsPart(QStringView text, qsizetype at);
/// Whether the rest of the text can only be the beginning of a condition, such as `status.` or nothing.
[[nodiscard]] bool isUnfinishedPart(QStringView text, qsizetype at);
/// False for plain text.
[[nodiscard]] bool readsAsCondition(QStringView text);

/// "@key", "@size" and so on, in the order of QuerySubject::Kind.
[[nodiscard]] const QStringList &factNames();
[[nodiscard]] QString inQuotes(QStringView text);

} // namespace etcdscope::querysyntax
