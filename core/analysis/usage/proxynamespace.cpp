// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/proxynamespace.h"

#include "core/base/async/chained.h"
#include "core/store/keystore.h"
#include "core/store/members.h"

#include <algorithm>

namespace etcdscope {

/// A gRPC proxy appears in the member list with ID 0. To test for a namespace, read the empty key in a
/// transaction: etcd rejects that, unless the proxy has prepended a namespace. Only a proxy is tested,
/// because a full etcd 3.4 answers any transaction by raising NOSPACE.
Call<bool> mayBeNamespaced(KeyStore &store, Members &members)
{
    return chained<bool>(members.list(), &store, [&store](const Result<std::vector<Member>> &listed) {
        if (!listed || std::ranges::count(*listed, quint64(0), &Member::id) == 0)
            return answered<bool>(false);
        const ReadStep emptyKey{.range = KeyRange::single({}), .keysOnly = true};
        return store.commit({.conditions = {}, .success = {emptyKey}, .failure = {}, .isAutomatic = true})
            .transform([](const Result<TransactionResult> &read) {
                return Result<bool>(read || !read.error().serverMessage.contains(u"key is not provided"));
            });
    });
}

} // namespace etcdscope
