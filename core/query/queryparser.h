// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/query.h"
#include "core/query/querytext.h"
#include "core/query/querytree.h"

#include <QList>
#include <QString>
#include <QStringView>

#include <optional>
#include <vector>

namespace etcdscope::querysyntax {

struct ParsedCondition
{
    struct Number
    {
        QuerySpan span = {};
        bool isListed = false;    ///< after `in`
        bool expectsTime = false; ///< see readTypedNumber()
    };

    std::optional<QueryNode> root = {}; ///< with a mistake too, if that is in an unfinished last part
    std::optional<QueryMistake> mistake = {};
    std::vector<QueryToken> tokens = {};
    QList<QuerySubject> subjects = {}; ///< also those of a part with a mistake
    /// The literals that are numbers, or could be in another language; without quotes and the "r" of a
    /// revision.
    std::vector<Number> numbers = {};
    std::vector<JoinedValue> joinedValues = {};

    // For completion.
    qsizetype lastSubject = 0;                 ///< the last place where a subject begins or could begin
    std::optional<QueryNode> openLiteral = {}; ///< a comparison whose literal, its span, runs to the end
};

/// Reads the text as a condition, even if it is plain text. The caller checks Query::mostBytes.
[[nodiscard]] ParsedCondition parseCondition(const QueryText &text);

/// Why the pattern, a regular expression, does not compile. The span is one character of it.
[[nodiscard]] std::optional<QueryMistake> expressionMistake(const QString &pattern);

/// The Levenshtein distance.
[[nodiscard]] qsizetype editsBetween(QStringView one, QStringView other);

} // namespace etcdscope::querysyntax
