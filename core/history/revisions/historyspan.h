// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

namespace etcdscope {

/// How far back the history of a store goes.
struct HistorySpan
{
    qint64 oldest = 0; ///< the oldest position that can be read, and after which a watch can begin
    qint64 newest = 0;
};

/// No call of etcd tells where it has compacted. So this reads the first key of `readable` at about 20
/// revisions, by bisection. `guess` is a former result, which is tried first. The v2 API always has its last
/// 1,000 events. On a remote link, it reads many revisions at once, and begins with the store's last result.
[[nodiscard]] Call<HistorySpan> readHistorySpan(KeyStore &store, const KeyRange &readable, qint64 guess = 1);
/// Returns a key that a user can read who may read the range. It need not exist.
[[nodiscard]] QByteArray probeKey(const KeyStore &store, const KeyRange &range);

} // namespace etcdscope
