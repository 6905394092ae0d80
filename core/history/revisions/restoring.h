// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// More differences than this are not compared or staged at once.
constexpr size_t mostRestored = 100'000;

/// When a key has the lease that is wanted.
enum class LeaseMatch {
    SameId,   ///< for the past of the same cluster
    AnyLease, ///< for entries that may be of another cluster: only having a lease or a time to live counts
};

/// Compares two states of one key. A side is null if the key does not exist there. Empty if they are equal.
[[nodiscard]] std::optional<PastChange> pastChangeOf(const Entry *then, const Entry *now, LeaseMatch match);
/// The same for a key that may have existed then, with a value that is not known.
[[nodiscard]] PastChange uncertainChangeOf(const QByteArray &key, const Entry *now,
                                           bool isKnownToHaveExisted);

/// Returns the changes that make `keys` as `wanted` has them. Keys that are missing there are deleted. Both
/// are in byte order.
///
/// A lease is a difference too, see LeaseMatch. A change names the lease of `wanted`, which may have ended.
/// The keys of locks are left out: only their holders may write them.
[[nodiscard]] Call<StagedChanges> changesTowards(KeyStore &store, const std::vector<QByteArray> &keys,
                                                 std::vector<Entry> wanted, LeaseMatch match);

} // namespace etcdscope
