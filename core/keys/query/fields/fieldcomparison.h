// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/language/exactdecimal.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/language/textpattern.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/querytally.h"

#include <compare>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

/// Compares a field with the literal of one condition. See "Comparing" in docs/design/query.md.
class FieldComparison final
{
public:
    /// Borrows `node` and `budget`.
    FieldComparison(const QueryNode &node, bool matchCase, MatchBudget &budget);

    [[nodiscard]] QueryVerdict compareText(std::string_view text, bool isString = false);
    [[nodiscard]] QueryVerdict compareField(const FieldTree &tree, quint32 at);

    /// Whether the elements of a list are compared one by one, instead of the list as a whole.
    [[nodiscard]] bool comparesListElements() const;
    [[nodiscard]] bool isNegative() const;
    /// The pattern that `~`, `!~` and `matches` search for. Null for the other operators.
    [[nodiscard]] TextPattern *pattern() { return m_pattern ? &*m_pattern : nullptr; }
    /// Adds the warnings that the comparisons since the last call have produced to `tally`.
    void moveRemarksTo(QueryTally &tally);

private:
    [[nodiscard]] bool holdsFor(std::string_view text, bool isString);
    [[nodiscard]] bool equals(std::string_view text, bool isString);
    /// std::nullopt if only one side is a number.
    [[nodiscard]] std::optional<std::strong_ordering> orderOf(std::string_view text, bool isString);
    [[nodiscard]] std::strong_ordering textOrderOf(std::string_view text);

    const QueryNode *m_node;
    QueryNode::Kind m_kind;
    bool m_matchCase;
    std::string m_literal; // case-folded unless m_matchCase
    std::optional<ExactDecimal> m_number;
    std::optional<TextPattern> m_pattern;
    std::string m_buffer;
    bool m_readsQuantities = false;
    bool m_metOtherType = false;
    bool m_metThousandths = false;
};

} // namespace etcdscope
