// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/snapfile.h"
#include "core/base/async/stoptoken.h"

namespace etcdscope {

struct MemberFiles;

/// Sets `members` and the v2 fields of `files` from the v2 store. Before etcd 3.6, that store is
/// authoritative for the members, and the database's copy can be stale.
///
/// The v2 store is rebuilt from `snapped`, its state at `index`, and the later WAL entries. Without a .snap
/// file, `index` is 0. If entries are missing, the database's members are the starting point. Blocks.
void readV2State(MemberFiles &files, const SnappedStore &snapped, qint64 index, const StopToken &stop);

} // namespace etcdscope
