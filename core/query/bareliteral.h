// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytree.h"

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
        bool atAnyJoin = false; ///< else only at an `and` or `or` before another part of the query
        bool atComma = false;
        bool atBracket = true; ///< a `)` that the literal has not opened
    };

    QuerySpan span = {};
    std::vector<QuerySpan> joins = {};       ///< each `and` and `or` between its words
    std::optional<QuerySpan> condition = {}; ///< the first thing in it that looks like a path and an operator

    [[nodiscard]] static BareLiteral at(QStringView text, qsizetype begin, Ends ends);

    /// The comparison as it would be written if the joins were meant: `status = up or status = down` for
    /// `status = up or down`, and `kind = Pod and "nginx"` for `kind = Pod and nginx`. Needs a join.
    [[nodiscard]] QString splitAtJoins(QStringView text, const QueryNode &comparison) const;
};

} // namespace etcdscope::querysyntax
