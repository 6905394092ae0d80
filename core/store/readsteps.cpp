// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/store/readsteps.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 mostBytes = 64 * 1024 * 1024;
constexpr qint64 bytesInAnswer = 512 * 1024; // transactions grow while their answers are smaller

struct StepReading : std::enable_shared_from_this<StepReading>
{
    StepReading(KeyStore &from, std::vector<ReadStep> all)
        : store(from)
        , steps(std::move(all))
    {
    }

    void next()
    {
        const size_t count = std::min(batch, steps.size() - done);
        if (count == 0)
            return promise.finish(std::move(entries));
        const auto first = steps.begin() + qsizetype(done);
        call = store.commit({.conditions = {},
                             .success = {first, first + qsizetype(count)},
                             .failure = {},
                             .isAutomatic = true});
        call.then(&store, [self = shared_from_this(), count](Result<TransactionResult> result) {
            result ? self->take(*result) : self->refused(result.error(), count);
        });
    }

    void take(TransactionResult &result)
    {
        const qint64 before = bytes;
        for (StepResult &step : result.steps) {
            for (Entry &entry : step.entries) {
                bytes += entry.value.size();
                entries.push_back(std::move(entry));
            }
        }
        if (bytes > mostBytes)
            return promise.finish(Error{.kind = ErrorKind::TooLarge,
                                        .detail = QStringLiteral("the values have more than 64 MiB")});
        done += result.steps.size();
        batch = std::clamp<size_t>(bytes - before < bytesInAnswer ? batch * 2 : batch / 2, 1,
                                   size_t(store.features().transactionLimit));
        next();
    }

    /// A server may allow fewer steps than usual, and one forbidden key fails the whole transaction.
    void refused(const Error &error, size_t count)
    {
        const bool isDenied = error.kind == ErrorKind::PermissionDenied;
        if (count > 1 && (isDenied || error.kind == ErrorKind::TooLarge))
            batch = std::min(count / 2, size_t(store.features().transactionLimit));
        else if (isDenied && denied == DeniedKeys::LeftOut)
            ++done;
        else
            return promise.finish(error);
        next();
    }

    KeyStore &store;
    const std::vector<ReadStep> steps;
    DeniedKeys denied = DeniedKeys::LeftOut;
    size_t done = 0;
    size_t batch = 8;
    qint64 bytes = 0;
    std::vector<Entry> entries;
    Call<TransactionResult> call;
    Promise<std::vector<Entry>> promise;
};

} // namespace

Call<std::vector<Entry>> readSteps(KeyStore &store, std::vector<ReadStep> steps, DeniedKeys denied)
{
    const auto reading = std::make_shared<StepReading>(store, std::move(steps));
    reading->denied = denied;
    reading->promise.onCancel([reading] { reading->call.cancel(); });
    reading->next();
    return reading->promise.call();
}

Call<std::vector<Entry>> readKeys(KeyStore &store, const std::vector<QByteArray> &keys, Position at,
                                  DeniedKeys denied)
{
    if (!store.features().transactions) {
        const auto entries = std::make_shared<std::vector<Entry>>();
        const auto read = [&store, keys, entries](size_t i) {
            return store.get(keys[i]).transform([entries](const Result<ReadResult> &one) -> Result<void> {
                if (one && one->entry)
                    entries->push_back(*one->entry);
                // A conflict in reading: a part of the path is a key, so there is no such key.
                return one || one.error().kind == ErrorKind::Conflict ? Result<void>() : one.error();
            });
        };
        return forEachCall(keys.size(), 1, &store, read).transform([entries](const Result<void> &all) {
            return all ? Result<std::vector<Entry>>(std::move(*entries)) : all.error();
        });
    }
    std::vector<ReadStep> steps;
    for (const QByteArray &key : keys)
        steps.push_back({.range = KeyRange::single(key), .at = at});
    return readSteps(store, std::move(steps), denied);
}

} // namespace etcdscope
