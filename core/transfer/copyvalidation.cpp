// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyvalidation.h"

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/edit/guard/writevalidation.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"

namespace etcdscope {

namespace {

struct CopiedValue
{
    QByteArray key;
    QByteArray value;
    std::optional<QByteArray> previous;
};

struct CopiedBatch
{
    std::vector<Write> withSiblings;
    std::vector<CopiedValue> alone;
};

ProblemReport validateAlone(const std::vector<CopiedValue> &values, const FormatRules &rules)
{
    ProblemReport report;
    for (const auto &[key, value, previous] : values)
        report.add(key, validate({value, rules.ruleOf(key).encoding, previous}).problems);
    return report;
}

} // namespace

void CopyValidation::add(KeySpace &destination, const std::vector<KeyPair> &pairs)
{
    using enum KeyPair::Standing;
    std::map<Group, CopiedBatch> batches;
    for (const KeyPair &pair : pairs) {
        const QByteArray &value = pair.source.value;
        if (pair.standing == Same || pair.standing == Unfit || pair.source.kind != Entry::Kind::Value ||
            isVerbatim(m_origin, pair.there.has_value()) || (pair.there && pair.there->value == value))
            continue;
        CopiedBatch &batch = batches[{pair.standing, pair.sort}];
        if (m_withSiblings++ < maxWithSiblings)
            batch.withSiblings.push_back({.key = pair.name, .expected = pair.there, .value = value});
        else
            batch.alone.push_back(
                {pair.name, value, pair.there ? std::optional(pair.there->value) : std::nullopt});
    }
    const FormatRules &rules = destination.preferences().rules();
    for (auto &[group, batch] : batches) {
        if (!batch.withSiblings.empty())
            collect(group, validateWrites(destination, std::move(batch.withSiblings)));
        if (!batch.alone.empty())
            collect(group, onWorker<ProblemReport>(this, [values = std::move(batch.alone), rules] {
                        return validateAlone(values, rules);
                    }));
    }
}

void CopyValidation::collect(Group group, Call<ProblemReport> validating)
{
    ++m_pending;
    letFinish(std::move(validating), this, [this, group](const Result<ProblemReport> &report) {
        m_reports[group].add(*report);
        --m_pending;
        proceed();
    });
}

void CopyValidation::whenPending(int maxPending, std::function<void()> next)
{
    m_maxPending = maxPending;
    m_next = std::move(next);
    proceed();
}

void CopyValidation::proceed()
{
    if (m_next && m_pending <= m_maxPending)
        std::exchange(m_next, nullptr)();
}

ProblemReport CopyValidation::report(const CopyChoices &choices) const
{
    ProblemReport all;
    for (const auto &[group, report] : m_reports) {
        if (choices.takes(group.first, group.second))
            all.add(report);
    }
    return all;
}

} // namespace etcdscope
