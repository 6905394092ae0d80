// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keyspace.h"

namespace etcdscope {

/// Stages writes as a user would who has seen the stage. Returns how many were left out.
inline qint64 putOnStage(KeySpace &keys, const std::vector<Write> &writes)
{
    const PendingChanges::Put put = keys.pending().put(writes, keys.stage().changes());
    return put.blockedKey.isEmpty() ? put.leftOut : qint64(writes.size());
}

} // namespace etcdscope
