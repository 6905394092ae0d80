// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"

#include <QString>
#include <QStringView>

#include <optional>
#include <vector>

namespace etcdscope::querysyntax {

/// A value without quotes, by the rules under "Literals" in docs/design/query.md.
struct BareLiteral
{
    struct Ends
    {
        bool atAnyJoin = false; ///< the literal ends at every `and`/`or`; false = only before a condition
        bool atComma = false;
        bool atBracket = true; ///< the literal ends at a `)` whose `(` is outside it
    };

    QuerySpan span = {};
    std::vector<QuerySpan> joins = {};       ///< each `and` and `or` between its words
    std::optional<QuerySpan> condition = {}; ///< the first part that looks like a path and an operator

    [[nodiscard]] static BareLiteral at(QStringView text, qsizetype begin, Ends ends);

    /// Rewrites the comparison as if the `and` and `or` in its literal were keywords: `status = up or down`
    /// becomes `status = up or status = down`. `joins` must not be empty.
    [[nodiscard]] QString splitAtJoins(QStringView text, const QueryNode &comparison) const;
};

} // namespace etcdscope::querysyntax
