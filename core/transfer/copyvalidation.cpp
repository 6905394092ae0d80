// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyvalidation.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/transfer/survey.h"
#include "core/values/preferences/preferences.h"

#include <set>

namespace etcdscope {

namespace {

struct CopiedBatch
{
    std::vector<Write> withSiblings;
    std::vector<Write> alone;
};

CheckMode checkModeOf(ValueOrigin origin)
{
    return {.isFile = origin == ValueOrigin::File};
}

ProblemReport validateAlone(const std::vector<Write> &writes, const FormatRules &rules, CheckMode mode,
                            const StopToken &stop)
{
    ProblemReport report;
    AppProblems none;
    for (const Write &write : writes) {
        if (stop.isStopped())
            break;
        addWriteToReport(write, rules.ruleOf(write.key).encoding, {}, none, report, mode, stop);
    }
    return report;
}

} // namespace

void CopyValidation::add(KeySpace &destination, const std::vector<KeyPair> &pairs)
{
    using enum KeyPair::Standing;
    std::map<Group, CopiedBatch> batches;
    for (const KeyPair &pair : pairs) {
        const QByteArray &value = pair.source.value;
        if (pair.standing == Same || pair.standing == Unfit)
            continue;
        m_reports.try_emplace({pair.standing, pair.sort});
        m_firstKey = m_firstKey.isEmpty() ? pair.name : std::min(m_firstKey, pair.name);
        m_lastKey = std::max(m_lastKey, pair.name);
        if (pair.source.kind != Entry::Kind::Value ||
            (pair.there ? pair.there->value == value : m_origin != ValueOrigin::File))
            continue;
        CopiedBatch &batch = batches[{pair.standing, pair.sort}];
        (m_withSiblings++ < maxWithSiblings ? batch.withSiblings : batch.alone)
            .push_back({.key = pair.name,
                        .expected = pair.there,
                        .value = value,
                        .isVerbatim = isVerbatim(m_origin, pair.there.has_value())});
    }
    const FormatRules &rules = destination.preferences().rules();
    const CheckMode mode = checkModeOf(m_origin);
    for (auto &[group, batch] : batches) {
        if (!batch.withSiblings.empty())
            collectReport(m_reports[group], validateWrites(destination, std::move(batch.withSiblings),
                                                           answered<AppProblems>(AppProblems()), {}, mode));
        if (!batch.alone.empty())
            collectReport(m_reports[group],
                          onWorker<ProblemReport>(
                              this, [values = std::move(batch.alone), rules, mode](const StopToken &stop) {
                                  return validateAlone(values, rules, mode, stop);
                              }));
    }
}

CopyValidation::Outcome CopyValidation::outcomeOf(const CopyChoices &choices) const
{
    Outcome outcome;
    for (const auto &[group, report] : m_reports) {
        if (!choices.takes(group.first, group.second))
            continue;
        outcome.first.push_back(group);
        outcome.second |=
            group.second != KeyPair::Sort::Plain && choices.expiring == CopyChoices::Expiring::SameTime;
    }
    return outcome;
}

void CopyValidation::checkAgainstAppDefinitions(KeySpace &destination, const QList<SharedPair> &rows,
                                                bool hasAllRows)
{
    const KeyRange bounds = KeyRange::span(m_firstKey, successorOf(m_lastKey));
    if (!hasAllRows)
        return collectReport(
            m_unchecked,
            validateWrites(destination, {}, AppCheck{bounds, {}, AppCheck::maxCount + 1}.run(destination)));
    std::set<Outcome> seen{{}};
    for (int i = 0; i < 3 * 3 * 2 && destination.appChecker(); ++i) {
        const CopyChoices choices{CopyChoices::Existing(i % 3), CopyChoices::Expiring(i / 3 % 3), i >= 9};
        if (!seen.insert(outcomeOf(choices)).second)
            continue;
        const auto changes = std::make_shared<StagedChanges>();
        const auto make = [changes, rows, choices, origin = m_origin] {
            *changes = changesOfCopy(rows, choices, origin);
            return AppCheck::of(*changes).changes();
        };
        ++m_pending;
        // If the app check finds problems, validate all values again to make a report that includes them.
        // m_reports cannot be extended, because it no longer has the problems of each key.
        letFinish(AppCheck{bounds, make}.run(destination), this,
                  [this, &destination, choices, changes](const Result<AppProblems> &apps) {
                      if (!apps->empty())
                          collectReport(m_appReports[outcomeOf(choices)],
                                        validateChanges(destination, *changes, answered<AppProblems>(apps),
                                                        {}, checkModeOf(m_origin)));
                      --m_pending;
                      callNextIfReady();
                  });
    }
}

Call<ProblemReport> CopyValidation::validateCopy(KeySpace &destination, const QList<SharedPair> &rows,
                                                 const CopyChoices &choices)
{
    const auto listChanges = [rows, choices, origin = m_origin] {
        return changesOfCopy(rows, choices, origin);
    };
    return chained<ProblemReport>(
        onWorker<StagedChanges>(this, listChanges), &destination,
        [&destination, mode = checkModeOf(m_origin)](const Result<StagedChanges> &changes) {
            return validateChanges(destination, *changes, AppCheck::of(*changes).run(destination), {}, mode);
        });
}

void CopyValidation::collectReport(ProblemReport &into, Call<ProblemReport> validating)
{
    ++m_pending;
    letFinish(std::move(validating), this, [this, &into](const Result<ProblemReport> &report) {
        into.add(*report);
        --m_pending;
        callNextIfReady();
    });
}

void CopyValidation::callWhenPendingAtMost(int maxPending, std::function<void()> next)
{
    m_maxPending = maxPending;
    m_next = std::move(next);
    callNextIfReady();
}

void CopyValidation::callNextIfReady()
{
    if (m_next && m_pending <= m_maxPending)
        std::exchange(m_next, nullptr)();
}

ProblemReport CopyValidation::report(const CopyChoices &choices) const
{
    if (const auto withApps = m_appReports.find(outcomeOf(choices)); withApps != m_appReports.end())
        return withApps->second;
    ProblemReport all = m_unchecked;
    for (const auto &[group, report] : m_reports) {
        if (choices.takes(group.first, group.second))
            all.add(report);
    }
    return all;
}

} // namespace etcdscope
