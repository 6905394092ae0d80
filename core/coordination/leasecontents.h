// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leaseboard.h"
#include "core/edit/writes/keyspace.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// All keys of a lease, also those that the session has not loaded.
struct LeaseContents
{
    qint64 id = 0;
    std::vector<QByteArray> keys = {}; ///< in byte order
    Position position = {};
    /// The keys with their values, in byte order. Keys that the user may not read are missing.
    std::vector<Entry> entries = {};
    std::optional<Error> valueError = {}; ///< why there are no entries at all

    /// Null if the key's value was not read.
    [[nodiscard]] const Entry *entryOf(const QByteArray &key) const;
};

/// Reads the keys of a lease, and the values of the first `mostValues`. NotFound if the lease has ended.
[[nodiscard]] Call<LeaseContents> readContents(Leases &leases, KeyStore &store, qint64 id,
                                               size_t mostValues = std::numeric_limits<size_t>::max());

/// Returns the last keys of an ended lease. Values that the board has not saved are read from the store's
/// history.
[[nodiscard]] Call<LeaseContents> readLastContents(const KnownLease &lease, KeyStore &store);

/// Returns the keys that can be created again. The key of a lock is left out: it would block others, and
/// nobody would release it.
[[nodiscard]] LeaseContents restorable(const LeaseContents &contents);

/// Revokes the lease whose keys the person has `seen`, and adds them to the journal. Returns the number of
/// keys.
///
/// etcd cannot compare and revoke in one step. So the keys are read again just before, and a key that was not
/// seen gives a Conflict. A key that is attached in the moment between is deleted unseen.
/// If `seen` has its values and they cannot be read again, nothing is revoked: undo would lack them.
[[nodiscard]] Call<qint64> revokeAsSeen(LeaseBoard &board, KeySpace &keys, const LeaseContents &seen);

} // namespace etcdscope
