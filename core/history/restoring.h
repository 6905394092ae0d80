// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stagedchange.h"
#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// More differences than this are not compared or staged at once.
constexpr size_t mostRestored = 100'000;

/// Returns the changes that make `keys` as `wanted` has them. Keys that are missing there are deleted. Both
/// are in byte order. It reads the keys at `now`; invalid = newest.
///
/// A key that exists keeps its lease, so only values differ. A key that comes back names its former lease.
/// The keys of locks are left out: only their holders may write them.
[[nodiscard]] Call<StagedChanges> changesTowards(KeyStore &store, const std::vector<QByteArray> &keys,
                                                 std::vector<Entry> wanted, Position now = {});

} // namespace etcdscope
