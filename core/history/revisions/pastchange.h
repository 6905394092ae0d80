// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stagedchange.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace etcdscope {

/// How one key differs between an earlier state and a later one.
struct PastChange
{
    enum class Kind {
        Created,
        Changed, ///< if `then` is empty, it is only known that the key was written, maybe unchanged
        Deleted,
        MaybeCreated, ///< exists now; unknown whether it existed earlier
    };

    QByteArray key = {};
    Kind kind = Kind::Changed;
    std::optional<Entry> then = {}; ///< empty if it did not exist, or if its old value is not known
    std::optional<Entry> now = {};
    bool isLeased = false; ///< the key has a lease in each state where it is known to exist
    /// Undoes the change. Null if the old value is unknown, or for a lock key: only its holder may write it.
    SharedChange rollback = {};

    [[nodiscard]] bool isOldValueKnown() const { return then || kind == Kind::Created; }
};

/// The keys that differ between two states, and what could not be found out.
struct PastChanges
{
    QList<PastChange> keys = {}; ///< in byte order
    Position now = {};
    qint64 compactedAt = 0; ///< if the earlier state is compacted, the oldest revision left; else 0
    /// Number of keys deleted before `compactedAt`, whose names are unknown. Empty if the number is too.
    std::optional<qint64> unnamedDeletions = 0;
};

/// Returns the index of the first change whose key is not less than `key`.
[[nodiscard]] qsizetype placeOf(const QList<PastChange> &changes, const QByteArray &key);
[[nodiscard]] const PastChange *changeOf(const QList<PastChange> &changes, const QByteArray &key);
/// How many of the keys begin with `prefix`.
[[nodiscard]] qsizetype changesBelow(const QList<PastChange> &changes, const QByteArray &prefix);

} // namespace etcdscope
