// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/problemscan.h"

#include "core/query/queriedvalue.h"
#include "core/query/storedappproblems.h"
#include "core/validation/validator.h"

namespace etcdscope {

namespace {

Problems allProblemsOf(QueriedValue &value, const StoredAppProblems *apps, CheckMode mode)
{
    // Report an encrypted value as not checked. The validator would miss the encryption if a format rule
    // applies to the key. Testing the prefix first avoids decoding all other values.
    if (value.bytes().startsWith("k8s:enc:") && value.whyUnreadable() == QueryVerdict::Encrypted)
        return {{.kind = Problem::Kind::NotChecked, .error = {.problem = DecodingProblem::Encrypted}}};
    Problems problems = checkedProblems(value.bytes().toByteArray(), value.chosenEncoding(), mode);
    if (!apps)
        return problems;
    if (const auto ofApp = apps->keys.find(value.key().key.toByteArray()); ofApp != apps->keys.end())
        problems = withAppProblems(problems, ofApp->second.problems);
    if (value.hasUnreadAppDefinitionKeys())
        problems += {.kind = Problem::Kind::NotChecked, .app = {AppFinding::Cause::Unread}};
    return problems;
}

} // namespace

ProblemScan ProblemScan::of(const EntryBatch &keys, const FormatRules &rules, CheckMode mode)
{
    ProblemScan scan;
    QueriedValue value(rules, nullptr);
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (keys.at(i).kind != Entry::Kind::Value)
            continue;
        const QueriedKey key = QueriedKey::of(keys, i);
        value.reset(key);
        const Problems problems = allProblemsOf(value, rules.appProblems().get(), mode);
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
