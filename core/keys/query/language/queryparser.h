// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"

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
        bool isListed = false;    ///< the number is in the list of an `in`
        bool expectsTime = false; ///< see readTypedNumber()
    };

    std::optional<QueryNode> root = {}; ///< also set if the only mistake is an unfinished last condition
    std::optional<QueryMistake> mistake = {};
    std::vector<QueryToken> tokens = {};
    QList<QuerySubject> subjects = {}; ///< the fields and facts, also those in a faulty condition
    /// The literals that are numbers, or may be numbers in another locale. The spans exclude quotes and the
    /// "r" of a revision.
    std::vector<Number> numbers = {};
    std::vector<JoinedValue> joinedValues = {};

    // For completion.
    qsizetype lastSubject = 0;                 ///< where the last field name or fact begins, or could begin
    std::optional<QueryNode> openLiteral = {}; ///< a comparison that is still being typed; span = its literal
};

/// Reads the text as a condition, even if it is plain text. The caller checks Query::mostBytes.
[[nodiscard]] ParsedCondition parseCondition(const QueryText &text);

/// Returns the compile error of a regex, if it has one. The span is the character at the error.
[[nodiscard]] std::optional<QueryMistake> expressionMistake(const QString &pattern);

} // namespace etcdscope::querysyntax
