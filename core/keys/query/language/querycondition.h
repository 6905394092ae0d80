// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcomparison.h"
#include "core/keys/query/fields/fieldfinder.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/language/textpattern.h"
#include "core/keys/query/plaintextsearch.h"
#include "core/keys/query/querymatcher.h"

#include <optional>
#include <vector>

namespace etcdscope {

class QueriedValue;

/// A QueryNode with its patterns and field lookups prepared, so that it can be evaluated for many keys.
class QueryCondition final
{
public:
    /// Borrows `node` and `budget`.
    QueryCondition(const QueryNode &node, bool matchCase, MatchBudget &budget);

    [[nodiscard]] QueryVerdict evaluate(QueriedValue &value);
    /// If this condition's verdict is `wanted`, appends the leaf conditions that cause that verdict.
    void collectReasons(QueriedValue &value, QueryVerdict wanted, std::vector<QueryCondition *> &reasons);
    void moveRemarksTo(QueryTally &tally);

    [[nodiscard]] QuerySubject::Kind subjectKind() const { return m_node->subject.kind; }
    // Each of these returns null if this kind of condition does not use it.
    [[nodiscard]] PlainTextSearch *text() { return m_text ? &*m_text : nullptr; }
    [[nodiscard]] FieldFinder *finder() { return m_finder ? &*m_finder : nullptr; }
    [[nodiscard]] FieldComparison *comparison() { return m_comparison ? &*m_comparison : nullptr; }

private:
    [[nodiscard]] QueryVerdict evaluateChildren(QueriedValue &value);
    [[nodiscard]] QueryVerdict compareValue(QueriedValue &value);
    /// Compares @value of a value that needs a character set.
    [[nodiscard]] QueryVerdict compareBytes(QueriedValue &value);
    [[nodiscard]] QueryVerdict evaluateFact(QueriedValue &value, FieldComparison &comparison) const;
    [[nodiscard]] QueryVerdict evaluateLease(KeyLease lease, FieldComparison &comparison) const;

    const QueryNode *m_node;
    MatchBudget *m_budget;
    std::vector<QueryCondition> m_children; // sorted so that conditions that need no value come first
    std::optional<PlainTextSearch> m_text;
    std::optional<FieldFinder> m_finder;
    std::optional<FieldComparison> m_comparison;
    bool m_readsValue = false;
    bool m_namesConfigFormat = false; // the literal names a configuration syntax, as in `@format = toml`
};

} // namespace etcdscope
