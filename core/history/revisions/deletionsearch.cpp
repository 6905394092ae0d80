// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/deletionsearch.h"

#include "core/base/async/foreachcall.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <numeric>

namespace etcdscope {

Call<qint64> countKeysAt(KeyStore &store, const KeyRanges &ranges, qint64 revision)
{
    Transaction reads{.conditions = {}, .success = {}, .failure = {}, .isAutomatic = true};
    for (const KeyRange &range : ranges)
        reads.success.emplace_back(ReadStep{.range = range, .keysOnly = true, .limit = 1, .at = {revision}});
    return store.commit(reads).transform([](const Result<TransactionResult> &read) -> Result<qint64> {
        if (!read)
            return read.error();
        return std::accumulate(read->steps.begin(), read->steps.end(), qint64(0),
                               [](qint64 sum, const StepResult &step) { return sum + step.count; });
    });
}

void DeletionSearch::addPresent(QByteArrayView key, bool isUnchanged)
{
    if (++m_presentKeys % sliceKeys == 0)
        m_slices.push_back({.begin = key.toByteArray()});
    m_slices.back().knownKeys += isUnchanged ? 1 : 0;
}

void DeletionSearch::countPastKeyInItsSlice(const QByteArray &key)
{
    const auto next =
        std::ranges::partition_point(m_slices, [&key](const Slice &one) { return one.begin <= key; });
    ++std::prev(next)->knownKeys;
}

Call<KeyRanges> DeletionSearch::findRangesWithDeletions(KeyStore &store, const KeyRanges &ranges,
                                                        qint64 revision, qint64 total) const
{
    struct Found
    {
        std::vector<KeyRange> ranges;
        qint64 keys = 0;
    };
    const auto found = std::make_shared<Found>();
    const auto count = [&store, ranges, revision, found, slices = m_slices](size_t i) {
        const KeyRanges part =
            ranges.within(i + 1 < slices.size() ? KeyRange::span(slices[i].begin, slices[i + 1].begin)
                                                : KeyRange::from(slices[i].begin));
        return withoutValue(countKeysAt(store, part, revision),
                            [found, part, known = slices[i].knownKeys](qint64 keys) {
                                found->keys += keys;
                                if (keys != known)
                                    found->ranges.insert(found->ranges.end(), part.begin(), part.end());
                            });
    };
    constexpr size_t atOnce = 16;
    return forEachCall(m_slices.size(), atOnce, &store, count)
        .transform([ranges, total, found](const Result<void> &all) {
            const bool isSound = all && found->keys == total && !found->ranges.empty();
            return Result<KeyRanges>(isSound ? KeyRanges(found->ranges) : ranges);
        });
}

} // namespace etcdscope
