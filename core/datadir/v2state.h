// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/snapfile.h"

#include <atomic>

namespace etcdscope {

struct MemberFiles;

/// Sets `members` and the fields about v2 from the v2 store, which is their source before etcd 3.6. The
/// database has only a copy of the members, and that can be stale.
///
/// The store is `snapped`, which is its state at `index`, and the WAL entries after that. Without a .snap
/// file, `index` is 0. If entries are missing, the database's members are the starting point. Blocks.
void readV2State(MemberFiles &files, const SnappedStore &snapped, qint64 index,
                 const std::atomic<bool> &isCancelled);

} // namespace etcdscope
