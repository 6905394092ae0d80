// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/handtransaction.h"

#include "core/base/async/chained.h"
#include "core/edit/transactions/transactioncheck.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/storage/writeaheadlog.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace etcdscope {

namespace {

bool lacksKey(const KeyRange &range)
{
    return range.extent == KeyRange::Extent::Single && range.begin.isEmpty();
}

/// Returns the operations of the largest nested transaction.
qint64 addBranch(TransactionFacts &facts, const std::vector<Step> &steps);

/// Returns its operations: the longest of its three lists, and what is nested in them.
qint64 addTransaction(TransactionFacts &facts, const Transaction &transaction)
{
    for (const Condition &condition : transaction.conditions) {
        facts.bytes += condition.key.size() + condition.rangeEnd.size() + condition.value.size();
        facts.hasEmptyKey |= condition.key.isEmpty();
    }
    return qint64(std::max(
               {transaction.conditions.size(), transaction.success.size(), transaction.failure.size()})) +
           std::max({addBranch(facts, transaction.success), addBranch(facts, transaction.failure)});
}

qint64 addBranch(TransactionFacts &facts, const std::vector<Step> &steps)
{
    qint64 nested = 0;
    std::set<QByteArray> written;
    std::vector<KeyRange> deleted;
    for (const Step &step : steps) {
        if (const auto *const inner = std::get_if<NestedStep>(&step)) {
            nested = std::max(nested, addTransaction(facts, *inner->transaction));
        } else if (const auto *const put = std::get_if<PutStep>(&step)) {
            facts.bytes += put->key.size() + put->value.size();
            facts.hasEmptyKey |= put->key.isEmpty();
            if (!written.insert(put->key).second)
                facts.writtenTwice = put->key;
        } else {
            const auto *const read = std::get_if<ReadStep>(&step);
            const KeyRange &range =
                read ? read->range : deleted.emplace_back(std::get<RemoveStep>(step).range);
            facts.bytes += range.begin.size() + range.end.size();
            facts.hasEmptyKey |= lacksKey(range);
        }
    }
    for (const KeyRange &range : deleted) {
        if (const auto first = written.lower_bound(range.begin);
            first != written.end() && range.contains(*first))
            facts.writtenTwice = *first;
        if (range.extent != KeyRange::Extent::Single)
            facts.deletedRanges.push_back(range);
    }
    return nested;
}

Transaction prepared(Transaction transaction, bool keepsFormer)
{
    for (std::vector<Step> *const steps : {&transaction.success, &transaction.failure}) {
        for (Step &step : *steps) {
            if (auto *const put = std::get_if<PutStep>(&step))
                put->wantPrevious |= keepsFormer;
            else if (auto *const removal = std::get_if<RemoveStep>(&step))
                removal->wantPrevious |= keepsFormer;
            else if (auto *const read = std::get_if<ReadStep>(&step))
                read->limit =
                    read->limit > 0 ? std::min(read->limit, mostKeysReadByHand) : mostKeysReadByHand;
            else
                step = NestedStep{std::make_shared<Transaction>(
                    prepared(*std::get<NestedStep>(step).transaction, keepsFormer))};
        }
    }
    return transaction;
}

/// Collects what the branch that ran has written. Returns how many keys it wrote without their former values.
qint64 collectWrites(const Transaction &transaction, bool succeeded, const std::vector<StepResult> &results,
                     std::vector<Write> &writes)
{
    qint64 missing = 0;
    const std::vector<Step> &steps = succeeded ? transaction.success : transaction.failure;
    for (size_t i = 0; i < std::min(steps.size(), results.size()); ++i) {
        const std::vector<Entry> &former = results[i].entries;
        if (const auto *const inner = std::get_if<NestedStep>(&steps[i])) {
            missing += collectWrites(*inner->transaction, results[i].succeeded, results[i].steps, writes);
        } else if (const auto *const put = std::get_if<PutStep>(&steps[i])) {
            writes.push_back({.key = put->key,
                              .expected = former.empty() ? std::nullopt : std::optional(former.front()),
                              .wanted = put->keepValue ? Write::Wanted::Unchanged : Write::Wanted::Value,
                              .value = put->value,
                              .lease = put->lease,
                              .guard = put->wantPrevious ? Write::Guard::Revision : Write::Guard::Nothing});
        } else if (std::holds_alternative<RemoveStep>(steps[i])) {
            std::ranges::transform(former, std::back_inserter(writes), &Write::remove);
            missing += results[i].removed - qint64(former.size());
        }
    }
    return missing;
}

std::vector<Write> possibleWrites(const std::vector<Step> &steps, const std::vector<Entry> &read)
{
    std::map<QByteArray, Entry> former;
    for (const Entry &entry : read)
        former.emplace(entry.key, entry);
    std::vector<Write> writes;
    for (const Step &step : steps) {
        if (const auto *const put = std::get_if<PutStep>(&step)) {
            const auto found = former.find(put->key);
            writes.push_back({.key = put->key,
                              .expected = found == former.end() ? std::nullopt : std::optional(found->second),
                              .wanted = put->keepValue ? Write::Wanted::Unchanged : Write::Wanted::Value,
                              .value = put->value,
                              .lease = put->lease});
            continue;
        }
        const KeyRange &range = std::get<RemoveStep>(step).range;
        for (auto one = former.lower_bound(range.begin); one != former.end() && range.contains(one->first);
             ++one)
            writes.push_back(Write::remove(one->second));
    }
    return writes;
}

/// Returns what any branch would write now.
Call<std::vector<Write>> readPossibleWrites(KeyStore &store, const Transaction &transaction)
{
    const std::vector<Step> steps = writingSteps(transaction);
    std::vector<ReadStep> reads;
    std::vector<QByteArray> keys;
    for (const Step &step : steps) {
        const auto *const put = std::get_if<PutStep>(&step);
        reads.push_back({.range = put ? KeyRange::single(put->key) : std::get<RemoveStep>(step).range});
        keys.push_back(reads.back().range.begin);
    }
    auto reading = store.features().transactions ? readSteps(store, std::move(reads), DeniedKeys::Fail)
                                                 : readKeys(store, keys);
    return std::move(reading).transform(
        [steps](const Result<std::vector<Entry>> &read) -> Result<std::vector<Write>> {
            if (!read)
                return read.error();
            return possibleWrites(steps, *read);
        });
}

Call<TransactionResult> commitByHand(KeyStore &store, Journal &journal, const RunTag &tag,
                                     const Transaction &sent, const std::vector<Write> &possible)
{
    return store.commit(sent).transform([&journal, tag, sent, possible](Result<TransactionResult> result) {
        std::vector<Write> writes;
        if (result) {
            if (const qint64 missing = collectWrites(sent, result->succeeded, result->steps, writes);
                missing > 0)
                journal.addMissing(tag, missing);
            journal.add(writes, tag, result->position);
        } else if (result.error().mayHaveHappened() && sent.mutates()) {
            std::set<QByteArray> keys; // a run has one entry for a key
            std::ranges::copy_if(possible, std::back_inserter(writes),
                                 [&keys](const Write &write) { return keys.insert(write.key).second; });
            journal.add(writes, tag, {}, JournalEntry::Outcome::Unknown);
            journal.addMissing(tag, 0);
        }
        journal.endWrites(tag.id);
        return result;
    });
}

Call<TransactionResult> keepAndCommit(KeyStore &store, Journal &journal, const Transaction &transaction,
                                      bool keepsFormer)
{
    const Transaction sent = prepared(transaction, keepsFormer);
    const RunTag tag = journal.newRun(RunTag::Kind::Transaction);
    if (!journal.log() || !sent.mutates())
        return commitByHand(store, journal, tag, sent, {});
    auto reading =
        keepsFormer ? readPossibleWrites(store, sent) : answered<std::vector<Write>>(std::vector<Write>());
    return chained<TransactionResult>(
        std::move(reading), &journal, [&store, &journal, tag, sent](Result<std::vector<Write>> possible) {
            if (!possible) {
                if (journal.log())
                    emit journal.log()->appendFailed(possible.error().toString());
                possible = std::vector<Write>();
            }
            std::vector<std::vector<Write>> groups;
            if (!possible->empty())
                groups.push_back(*possible);
            return chained<TransactionResult>(
                journal.beginWrites(tag, std::make_shared<WriteList>(std::move(groups))), &journal,
                [&store, &journal, tag, sent, writes = *possible](const Result<void> &) {
                    return commitByHand(store, journal, tag, sent, writes);
                });
        });
}

} // namespace

std::vector<Step> writingSteps(const Transaction &transaction)
{
    std::vector<Step> writing;
    for (const std::vector<Step> *const steps : {&transaction.success, &transaction.failure}) {
        for (const Step &step : *steps) {
            if (const auto *const inner = std::get_if<NestedStep>(&step))
                std::ranges::move(writingSteps(*inner->transaction), std::back_inserter(writing));
            else if (!std::holds_alternative<ReadStep>(step))
                writing.push_back(step);
        }
    }
    return writing;
}

TransactionFacts factsOf(const Transaction &transaction)
{
    TransactionFacts facts;
    facts.operations = addTransaction(facts, transaction);
    return facts;
}

Call<TransactionResult> runByHand(KeyStore &store, Journal &journal, WriteGuard &guard,
                                  const Transaction &transaction, bool keepsFormer)
{
    return afterCheck<TransactionResult>(checkTransaction(store, guard, transaction), &journal,
                                         [&store, &journal, transaction, keepsFormer] {
                                             return keepAndCommit(store, journal, transaction, keepsFormer);
                                         });
}

void setRange(Condition &condition, const KeyRange &range)
{
    condition.key = range.begin;
    condition.rangeEnd = range.extent == KeyRange::Extent::OpenEnd ? QByteArray(1, '\0') : range.end;
}

} // namespace etcdscope
