// SPDX-License-Identifier: Apache-2.0
#include "core/history/historyspan.h"

#include "core/base/chained.h"

namespace etcdscope {

namespace {

/// The oldest revision is above `compacted`, and at most `span.oldest`.
Call<HistorySpan> bisect(KeyStore &store, const QByteArray &key, qint64 compacted, HistorySpan span,
                         qint64 next)
{
    if (compacted + 1 >= span.oldest)
        return answered<HistorySpan>(span);
    return chained<HistorySpan>(
        store.get(key, {.at = {next}, .isAutomatic = true}), &store,
        [=, &store](const Result<ReadResult> &read) {
            if (!read && read.error().kind != ErrorKind::Compacted)
                return answered<HistorySpan>(read.error());
            const qint64 below = read ? compacted : next;
            const qint64 above = read ? next : span.oldest;
            return bisect(store, key, below, {above, span.newest}, std::midpoint(below, above));
        });
}

} // namespace

QByteArray probeKey(const KeyStore &store, const KeyRange &range)
{
    if (store.features().explicitDirectories && range.extent != KeyRange::Extent::Single)
        return (range.begin.isEmpty() ? "/" : range.begin) + "_probe"; // a directory would be listed
    return range.begin.isEmpty() ? QByteArray(1, '\0') : range.begin;
}

Call<HistorySpan> readHistorySpan(KeyStore &store, const KeyRange &readable, qint64 guess)
{
    const QByteArray key = probeKey(store, readable);
    return chained<HistorySpan>(
        store.get(key, {.isAutomatic = true}), &store, [&store, key, guess](const Result<ReadResult> &read) {
            if (!read)
                return answered<HistorySpan>(read.error());
            const qint64 newest = read->position.value;
            if (!store.features().history)
                return answered<HistorySpan>(HistorySpan{std::max<qint64>(newest - 1'000, 1), newest});
            const qint64 first = guess < 1 || guess > newest ? 1 : guess;
            return bisect(store, key, first - 1, {newest, newest}, first);
        });
}

} // namespace etcdscope
