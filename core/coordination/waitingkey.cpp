// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/waitingkey.h"

#include "core/base/async/foreachcall.h"
#include "core/store/leases.h"
#include "core/store/listedpage.h"
#include "core/store/lockrecipe.h"

#include <memory>

namespace etcdscope {

namespace {

constexpr qint64 maxQueueLength = 1'000; // keys that are compared with a contender

bool hasOlderContender(const EntryBatch &queue, const Entry &contender)
{
    for (qsizetype i = 0; i < queue.size(); ++i) {
        if (queue.at(i).createRevision < contender.createRevision &&
            hasShapeOf(LockRecipe::Etcd, queue.key(i), KeyLease(queue.at(i).lease).idIfKnown()))
            return true;
    }
    return false;
}

} // namespace

Call<QByteArray> findWaitingKey(KeyStore &store, const Leases &leases, const std::vector<Entry> &entries)
{
    std::vector<Entry> contenders;
    for (const Entry &entry : entries) {
        const qint64 lease = entry.lease.idIfKnown();
        if (hasShapeOf(LockRecipe::Etcd, entry.key, lease) && !leases.isKeptAlive(lease))
            contenders.push_back(entry);
    }
    const auto waiting = std::make_shared<QByteArray>();
    const auto readQueue = [&store, contenders, waiting](size_t i) {
        const Entry &contender = contenders[i];
        const QByteArray name = contender.key.first(contender.key.lastIndexOf('/') + 1);
        return listPage(store, {.range = KeyRange::prefix(name), .limit = maxQueueLength}, &store)
            .transform([contender, waiting](const Result<ListedPage> &queue) {
                if (queue && waiting->isEmpty() && hasOlderContender(queue->entries, contender))
                    *waiting = contender.key;
                return Result<void>();
            });
    };
    return forEachCall(contenders.size(), 1, &store, readQueue).transform([waiting](const Result<void> &) {
        return Result<QByteArray>(*waiting);
    });
}

} // namespace etcdscope
