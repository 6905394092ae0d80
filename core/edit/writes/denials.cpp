// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/denials.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/store/keystore.h"

#include <memory>

namespace etcdscope {

namespace {

constexpr size_t maxDenialProbes = 8; // under way at once

Call<bool> isWriteDenied(KeyStore &store, const QByteArray &key, qint64 lease)
{
    const Condition never{
        .key = key, .target = Condition::Target::Version, .relation = Condition::Relation::Less};
    return store
        .commit({.conditions = {never},
                 .success = {PutStep{.key = key, .lease = LeaseChoice::of(lease)}},
                 .failure = {}})
        .transform([](const Result<TransactionResult> &result) -> Result<bool> {
            if (!result && result.error().kind != ErrorKind::PermissionDenied)
                return notSent(result.error());
            return !result;
        });
}

Call<Denial> findDenial(KeyStore &store, const Write &write)
{
    if (write.onlyCompares())
        return answered<Denial>(Denial::None);
    const auto askWithoutLease = [&store, key = write.key,
                                  lease = write.lease.id](const Result<bool> &isDenied) {
        if (!isDenied)
            return answered<Denial>(isDenied.error());
        if (!*isDenied || lease == 0)
            return answered<Denial>(*isDenied ? Denial::Key : Denial::None);
        return isWriteDenied(store, key, 0).transform([](const Result<bool> &isKeyDenied) -> Result<Denial> {
            if (!isKeyDenied)
                return isKeyDenied.error();
            return *isKeyDenied ? Denial::Key : Denial::Lease;
        });
    };
    return chained<Denial>(isWriteDenied(store, write.key, write.lease.id), &store, askWithoutLease);
}

} // namespace

Call<std::vector<Denial>> findDenials(KeyStore &store, const std::vector<Write> &writes)
{
    const auto denials = std::make_shared<std::vector<Denial>>(writes.size());
    const auto ask = [&store, writes, denials](size_t i) {
        return withoutValue(findDenial(store, writes[i]),
                            [denials, i](Denial denial) { (*denials)[i] = denial; });
    };
    return forEachCall(writes.size(), maxDenialProbes, &store, ask)
        .transform([denials](const Result<void> &asked) {
            return asked ? Result<std::vector<Denial>>(*denials) : asked.error();
        });
}

} // namespace etcdscope
