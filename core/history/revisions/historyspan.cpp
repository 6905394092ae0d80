// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/historyspan.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"

#include <QVariant>

#include <map>
#include <memory>
#include <set>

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

constexpr qint64 spanProbesAtOnce = 31; // four round trips for a million revisions
constexpr const char *lastOldestProperty = "etcdscope.oldestRevision";

using SpanProbes = std::map<qint64, Result<ReadResult>, std::greater<>>; // by revision; 0 = the newest

Call<SpanProbes> readAtOnce(KeyStore &store, const QByteArray &key, const std::set<qint64> &revisions)
{
    const auto probes = std::make_shared<SpanProbes>();
    const auto read = [&store, key, probes,
                       list = std::vector(revisions.begin(), revisions.end())](size_t i) {
        return store.get(key, {.at = {list[i]}, .isAutomatic = true, .positionOnly = true})
            .transform([probes, revision = list[i]](const Result<ReadResult> &result) {
                probes->emplace(revision, result);
                return Result<void>();
            });
    };
    return forEachCall(revisions.size(), revisions.size(), &store, read)
        .transform([probes](const Result<void> &) { return Result<SpanProbes>(std::move(*probes)); });
}

/// As bisect(), but takes what `probes` tell and then cuts the rest in many places at once.
Call<HistorySpan> narrowSpan(KeyStore &store, const QByteArray &key, qint64 compacted, HistorySpan span,
                             const SpanProbes &probes)
{
    for (const auto &[revision, read] : probes) {
        if (revision >= span.oldest || revision <= compacted)
            continue;
        if (!read && read.error().kind != ErrorKind::Compacted)
            return answered<HistorySpan>(read.error());
        (read ? span.oldest : compacted) = revision;
    }
    const qint64 room = span.oldest - compacted - 1;
    if (room <= 0)
        return answered<HistorySpan>(span);
    const qint64 step = room / (spanProbesAtOnce + 1) + 1;
    std::set<qint64> revisions;
    for (qint64 i = 1; i <= room / step; ++i)
        revisions.insert(compacted + i * step);
    return chained<HistorySpan>(readAtOnce(store, key, revisions), &store,
                                [=, &store](const Result<SpanProbes> &read) {
                                    return narrowSpan(store, key, compacted, span, *read);
                                });
}

/// The store's last result is only a hint, because a restored backup has another history. So the revision
/// before it is read too.
Call<HistorySpan> readRemoteSpan(KeyStore &store, const QByteArray &key, qint64 guess)
{
    const qint64 last = std::max<qint64>(store.property(lastOldestProperty).toLongLong(), 1);
    const auto narrow = [&store, key, guess](const Result<SpanProbes> &probes) {
        const Result<ReadResult> &now = probes->at(0);
        if (!now)
            return answered<HistorySpan>(now.error());
        const qint64 newest = now->position.value;
        const qint64 compacted = guess > 1 && guess <= newest ? guess - 1 : 0;
        return narrowSpan(store, key, compacted, {newest, newest}, *probes);
    };
    return chained<HistorySpan>(readAtOnce(store, key, {0, last - 1, last, std::max<qint64>(guess, 0)}),
                                &store, narrow)
        .transform([&store, guess](const Result<HistorySpan> &span) {
            if (span && span->oldest != guess) // what lies before a guess was not read
                store.setProperty(lastOldestProperty, span->oldest);
            return span;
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
    if (store.linkSpeed().isRemote && store.features().history)
        return readRemoteSpan(store, key, guess);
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
