// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/problemscan.h"

#include "core/keys/query/queriedvalue.h"

namespace etcdscope {

ProblemScan ProblemScan::of(const EntryBatch &keys, const FormatRules &rules, CheckMode mode)
{
    ProblemScan scan;
    QueriedValue value(rules, StopToken(), mode);
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (keys.at(i).kind != Entry::Kind::Value)
            continue;
        const QueriedKey key = QueriedKey::of(keys, i);
        value.reset(key);
        Problems problems = value.problems();
        if (value.notChecked())
            problems += *value.notChecked();
        if (value.hasUnreadAppDefinitionKeys())
            problems += {.kind = Problem::Kind::NotChecked, .app = {AppFinding::Cause::Unread}};
        const qsizetype before = scan.rows.size();
        for (const Problem &problem : problems) {
            if (problem.kind != Problem::Kind::NotChecked)
                scan.rows.append({key.key.toByteArray(), problem});
        }
        if (problems.isEmpty())
            ++scan.passed;
        else if (scan.rows.size() == before)
            scan.unchecked.append({key.key.toByteArray(), problems.first()});
    }
    return scan;
}

} // namespace etcdscope
