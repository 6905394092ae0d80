// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/transactioncheck.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/keys/feed/rangescan.h"
#include "core/store/readsteps.h"

#include <QPointer>

#include <algorithm>

namespace etcdscope {

namespace {

/// Reading a deleted range stops after this many keys, if the guard already has an effect to confirm.
constexpr qint64 keysCountedInRange = 1'000;

Call<void> examineKeys(KeyStore &store, const std::vector<Write> &writes,
                       const std::shared_ptr<WriteExaminer> &examiner)
{
    constexpr size_t keysInRead = 32; // keys per read; even with the largest values, readKeys() accepts it
    const auto read = [&store, writes, examiner](size_t i) {
        const std::vector<Write> part(writes.begin() + qsizetype(i * keysInRead),
                                      writes.begin() +
                                          qsizetype(std::min(writes.size(), (i + 1) * keysInRead)));
        std::vector<QByteArray> keys;
        std::ranges::transform(part, std::back_inserter(keys), &Write::key);
        return withoutValue(readKeys(store, keys), [part, examiner](const std::vector<Entry> &entries) {
            for (Write write : part) {
                if (const auto now = std::ranges::find(entries, write.key, &Entry::key); now != entries.end())
                    write.expected = *now;
                examiner->add(write);
            }
        });
    };
    return forEachCall((writes.size() + keysInRead - 1) / keysInRead, 1, &store, read);
}

Call<void> examineRange(KeyStore &store, WriteGuard &guard, const KeyRange &range,
                        const std::shared_ptr<WriteExaminer> &examiner)
{
    const Promise<void> promise;
    auto *const reader = new RangeScan(store, &guard);
    const auto stop = [reader = QPointer(reader)] { delete reader.data(); };
    promise.onCancel(stop);
    QObject::connect(reader, &RangeScan::received, reader,
                     [=, seen = qint64(0)](const EntryBatch &batch) mutable {
                         for (qsizetype i = 0; i < batch.size(); ++i) {
                             if (seen++ >= keysCountedInRange && examiner->hasEffects()) {
                                 examiner->markEffectsIncomplete();
                                 stop();
                                 return promise.finish({});
                             }
                             examiner->add(Write::remove(batch.entry(i)));
                         }
                     });
    QObject::connect(reader, &RangeScan::finished, reader, [=](const std::optional<Error> &error) {
        // Ignore a missing or forbidden range. The transaction itself will report that error better.
        const bool isFault = error && (error->mayPass() || error->kind == ErrorKind::Compacted);
        stop();
        promise.finish(isFault ? Result<void>(*error) : Result<void>());
    });
    reader->start(range);
    return promise.call();
}

} // namespace

Call<void> checkTransaction(KeyStore &store, WriteGuard &guard, const Transaction &transaction)
{
    if (!guard.hasQuestion() || !transaction.mutates())
        return {};
    const auto examiner = std::make_shared<WriteExaminer>(guard);
    std::vector<Write> writes; // of single keys, without Write::expected
    std::vector<std::function<Call<void>()>> reads;
    for (const Step &step : writingSteps(transaction)) {
        if (const auto *const put = std::get_if<PutStep>(&step)) {
            writes.push_back({.key = put->key,
                              .wanted = put->keepValue ? Write::Wanted::Unchanged : Write::Wanted::Value,
                              .value = put->value,
                              .lease = put->lease,
                              .timeToLive = put->timeToLive});
        } else if (const KeyRange &range = std::get<RemoveStep>(step).range;
                   range.extent == KeyRange::Extent::Single) {
            writes.push_back({.key = range.begin, .wanted = Write::Wanted::Gone});
        } else {
            reads.emplace_back(
                [&store, &guard, range, examiner] { return examineRange(store, guard, range, examiner); });
        }
    }
    std::erase_if(writes, [](const Write &write) { return write.key.isEmpty(); });
    reads.insert(reads.begin(), [&store, writes, examiner] { return examineKeys(store, writes, examiner); });
    return chained<void>(inSequence(&store, reads), &store, [&store, examiner](const Result<void> &read) {
        if (read)
            return examiner->sampleFoldersAndConfirm(store, {});
        return answered<void>(notSent(read.error()));
    });
}

} // namespace etcdscope
