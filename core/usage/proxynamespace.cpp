// SPDX-License-Identifier: Apache-2.0
#include "core/usage/proxynamespace.h"

#include "core/base/chained.h"
#include "core/store/keystore.h"
#include "core/store/members.h"

#include <algorithm>

namespace etcdscope {

/// A proxy lists itself without an ID. etcd refuses to read the empty key, but inside a transaction the proxy
/// puts its namespace before that key. Only a proxy gets the transaction, because a full etcd 3.4 answers it
/// by raising NOSPACE.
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
