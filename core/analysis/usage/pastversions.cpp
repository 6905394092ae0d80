// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/pastversions.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/store/keyrange.h"
#include "core/store/keystore.h"
#include "core/store/listedpage.h"

#include <QByteArray>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

namespace {

// Start a new listing rather than list more than this many unneeded keys, or bytes of their values: etcd
// reads the values even for a keys-only listing.
constexpr qsizetype keysWorthARequest = 64;
constexpr qint64 bytesWorthARequest = 64 * 1024;
constexpr size_t pastReadsAtOnce = 4;
constexpr qint64 pastSamples = 6;

/// Reads the versions at `oldest` of the entries from `first` to `last`, usually with one listing. A
/// transaction of reads would need fewer requests, but a full etcd 3.4 refuses it and raises NOSPACE.
Call<void> readNeighbours(KeyStore &store, const std::shared_ptr<VersionedBatch> &batch, qsizetype first,
                          qsizetype last, qint64 oldest, QObject *owner)
{
    const QByteArray begin = batch->entries.key(first).toByteArray();
    const bool isSingle = first == last;
    const ListQuery query{
        .range = isSingle ? KeyRange::single(begin)
                          : KeyRange::span(begin, successorOf(batch->entries.key(last).toByteArray())),
        .limit = 2 * (last - first) + 100,
        .at = {oldest},
        .keysOnly = !isSingle};
    return chained<void>(listPage(store, query, owner), owner, [=, &store](const Result<ListedPage> &page) {
        if (!page)
            return answered<void>(page.error());
        const EntryBatch &past = page->entries;
        qsizetype next = first;
        for (qsizetype i = 0; i < past.size(); ++i) {
            while (next <= last && batch->entries.key(next) < past.key(i))
                ++next;
            if (next <= last && batch->entries.key(next) == past.key(i))
                batch->oldest[size_t(next++)] = {oldest, past.at(i).version,
                                                 isSingle ? past.value(i).size() : -1};
        }
        return page->more && next > first && next <= last
                   ? readNeighbours(store, batch, next, last, oldest, owner)
                   : answered<void>({});
    });
}

} // namespace

Call<void> readOldestVersions(KeyStore &store, const std::shared_ptr<VersionedBatch> &batch, qint64 oldest,
                              QObject *owner)
{
    const EntryBatch &entries = batch->entries;
    std::vector<std::pair<qsizetype, qsizetype>> groups;
    qint64 bytesBetween = 0;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (!needsOldestVersion(entries.at(i), oldest)) {
            bytesBetween += entries.at(i).valueSize;
            continue;
        }
        if (groups.empty() || i - groups.back().second > keysWorthARequest ||
            bytesBetween > bytesWorthARequest)
            groups.emplace_back(i, i);
        groups.back().second = i;
        bytesBetween = 0;
    }
    if (!groups.empty())
        batch->oldest.resize(size_t(entries.size()));
    return forEachCall(groups.size(), pastReadsAtOnce, owner, [=, &store](size_t i) {
        return readNeighbours(store, batch, groups[i].first, groups[i].second, oldest, owner);
    });
}

Call<std::vector<PastVersion>> samplePastVersions(KeyStore &store, const Entry &key, qint64 oldest,
                                                  QObject *owner)
{
    const qint64 first = std::max(key.createRevision, oldest);
    const qint64 length = std::max<qint64>(key.modRevision - 1 - first, 0);
    const auto samples = std::make_shared<std::vector<PastVersion>>();
    const auto read = [=, &store, name = key.key](size_t i) {
        const qint64 revision = first + length * qint64(i) / (pastSamples - 1);
        return withoutValue(store.get(name, {.at = {revision}}), [samples, revision](const ReadResult &past) {
            if (past.entry)
                samples->push_back({revision, past.entry->version, past.entry->value.size()});
        });
    };
    return forEachCall(pastSamples, 1, owner, read).transform([samples](const Result<void> &all) {
        return all ? Result<std::vector<PastVersion>>(*samples) : all.error();
    });
}

} // namespace etcdscope
