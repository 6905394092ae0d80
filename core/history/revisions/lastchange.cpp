// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/lastchange.h"

#include "core/base/async/chained.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/deletionsearch.h"
#include "core/history/revisions/indexscan.h"
#include "core/store/listedpage.h"

#include <algorithm>
#include <memory>
#include <numeric>

namespace etcdscope {

namespace {

/// Asks the server for the newest modRevision in `range`. That needs a sort, so prefer a complete index.
Call<qint64> requestLastWrite(KeySpace &keys, const KeyRange &range)
{
    const ListQuery query{.range = range, .limit = 1, .newestFirst = true, .keysOnly = true};
    return listPage(keys.store(), query, &keys.feed())
        .transform([](const Result<ListedPage> &page) -> Result<qint64> {
            if (!page)
                return page.error();
            return page->entries.isEmpty() ? 0 : page->entries.at(0).modRevision;
        });
}

Call<qint64> findLastWrite(KeySpace &keys, const KeyRanges &ranges)
{
    if (!keys.feed().isComplete())
        return requestLastWrite(keys, ranges.hull());
    const auto last = std::make_shared<qint64>(0);
    const auto visit = [last](QByteArrayView, const KeyIndex::Row &row) {
        *last = std::max(*last, row.modRevision);
        return true;
    };
    return scanIndex(keys.index(), ranges, visit).transform([last](const Result<void> &) {
        return Result<qint64>(*last);
    });
}

/// Bisects for the last deletion. There were more than `keysNow` keys at span.oldest, but not at span.newest.
Call<qint64> bisectDeletion(KeyStore &store, const KeyRanges &ranges, qint64 keysNow, HistorySpan span)
{
    if (span.oldest + 1 >= span.newest)
        return answered<qint64>(span.newest);
    const qint64 middle = std::midpoint(span.oldest, span.newest);
    return chained<qint64>(countKeysAt(store, ranges, middle), &store,
                           [=, &store](const Result<qint64> &keys) {
                               if (!keys)
                                   return answered<qint64>(keys.error());
                               return bisectDeletion(store, ranges, keysNow,
                                                     *keys > keysNow ? HistorySpan{middle, span.newest}
                                                                     : HistorySpan{span.oldest, middle});
                           });
}

/// Looks for a deletion after `lastWrite`. No key was created since, so a lower key count proves a deletion.
Call<qint64> findLaterDeletion(KeyStore &store, const KeyRanges &ranges, qint64 lastWrite, HistorySpan span)
{
    span.oldest = std::clamp(lastWrite, span.oldest, span.newest);
    const auto compare = [=, &store](const Result<qint64> &now) {
        return chained<qint64>(
            countKeysAt(store, ranges, span.oldest), &store, [=, &store](const Result<qint64> &then) {
                return now && then && *then > *now ? bisectDeletion(store, ranges, *now, span)
                                                   : answered<qint64>(lastWrite);
            });
    };
    return chained<qint64>(countKeysAt(store, ranges, span.newest), &store, compare);
}

} // namespace

Call<qint64> readLastChange(KeySpace &keys, const KeyRanges &ranges, HistorySpan span)
{
    return chained<qint64>(
        findLastWrite(keys, ranges), &keys, [&keys, ranges, span](const Result<qint64> &last) {
            return last ? findLaterDeletion(keys.store(), ranges, std::min(*last, span.newest), span)
                        : answered<qint64>(last.error());
        });
}

} // namespace etcdscope
