// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/transactionvalidation.h"

#include "core/base/async/chained.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

/// The steps of a nested transaction count as if both of its branches ran.
void addSteps(const std::vector<Step> &steps, const std::vector<Entry> &present, AppChanges &changes)
{
    for (const Step &step : steps) {
        if (const auto *const nested = std::get_if<NestedStep>(&step)) {
            addSteps(nested->transaction->failure, present, changes);
            addSteps(nested->transaction->success, present, changes);
        } else if (const auto *const removal = std::get_if<RemoveStep>(&step)) {
            changes.removed = changes.removed.with(removal->range);
        } else if (const auto *const put = std::get_if<PutStep>(&step);
                   put && !put->keepValue && !put->isDirectory) {
            const auto found = std::ranges::find(present, put->key, &Entry::key);
            changes.written.push_back(
                entryOf({put->key, found == present.end() ? std::nullopt : std::optional(*found),
                         Write::Wanted::Value, put->value, put->lease, put->timeToLive}));
        }
    }
}

AppCheck appCheckOf(const std::vector<Step> &steps, const std::vector<Entry> &present = {})
{
    AppChanges changes;
    addSteps(steps, present, changes);
    return {changes.written.empty() ? changes.removed : KeyRange::all(), [changes] { return changes; }};
}

/// Only one branch will run, so each is checked separately.
Call<AppProblems> checkBranches(KeySpace &keys, const Transaction &transaction,
                                const std::vector<Entry> &present)
{
    const auto checkFailure =
        [&keys, other = appCheckOf(transaction.failure, present)](const Result<AppProblems> &first) {
            return other.run(keys).transform([all = *first](Result<AppProblems> second) {
                for (const auto &[key, problems] : all)
                    (*second)[key] += problems;
                return second;
            });
        };
    return chained<AppProblems>(appCheckOf(transaction.success, present).run(keys), &keys, checkFailure);
}

} // namespace

bool needsValidation(const KeySpace &keys, const Transaction &transaction)
{
    return !putsOf(transaction).empty() || appCheckOf(transaction.success).mayAffectKnownApp(keys) ||
           appCheckOf(transaction.failure).mayAffectKnownApp(keys);
}

std::vector<Write> putsOf(const Transaction &transaction)
{
    std::vector<Write> writes;
    for (const Step &step : writingSteps(transaction)) {
        if (const auto *const put = std::get_if<PutStep>(&step); put && !put->keepValue && !put->isDirectory)
            writes.push_back(
                {.key = put->key, .value = put->value, .lease = put->lease, .timeToLive = put->timeToLive});
    }
    return writes;
}

Call<ProblemReport> validateTransaction(KeySpace &keys, const Transaction &transaction)
{
    const std::vector<Write> puts = putsOf(transaction);
    if (!needsValidation(keys, transaction))
        return answered<ProblemReport>(ProblemReport());
    if (puts.empty())
        return validateWrites(keys, {}, checkBranches(keys, transaction, {}));
    std::vector<QByteArray> names;
    std::ranges::transform(puts, std::back_inserter(names), &Write::key);
    return chained<ProblemReport>(
        readKeys(keys.store(), names), &keys,
        [&keys, puts, transaction](const Result<std::vector<Entry>> &read) {
            std::vector<Write> writes = puts;
            for (size_t i = 0; read && i < writes.size(); ++i) {
                if (const auto found = std::ranges::find(*read, writes[i].key, &Entry::key);
                    found != read->end())
                    writes[i].expected = *found;
            }
            return validateWrites(keys, std::move(writes),
                                  checkBranches(keys, transaction, read ? *read : std::vector<Entry>()));
        });
}

} // namespace etcdscope
