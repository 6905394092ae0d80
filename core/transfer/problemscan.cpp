// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/problemscan.h"

#include "core/base/printable.h"
#include "core/query/queriedvalue.h"

namespace etcdscope {

ProblemScan ProblemScan::of(const EntryBatch &keys, const FormatRules &rules)
{
    ProblemScan scan;
    QueriedValue value(rules, nullptr);
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (keys.at(i).kind != Entry::Kind::Value)
            continue;
        const QueriedKey key = QueriedKey::of(keys, i);
        value.reset(key);
        const QueryVerdict verdict = value.problemObstacle().value_or(
            value.isAppUnread() ? QueryVerdict::AppUnread : QueryVerdict::No);
        scan.tally.count(verdict);
        if (verdict == QueryVerdict::NotChecked)
            scan.tally.note({.kind = QueryRemark::Kind::NotChecked, .literal = printable(key.key)});
        for (const Problem &problem : value.problems())
            scan.rows.append({key.key.toByteArray(), problem});
    }
    return scan;
}

} // namespace etcdscope
