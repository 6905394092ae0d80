// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stagedchange.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace etcdscope {

/// How one key differs between an earlier state and a later one.
struct PastChange
{
    enum class Kind {
        Created,
        Changed, ///< without `then`, it was written since, perhaps with the same value
        Deleted,
        MaybeCreated, ///< it exists now, and nobody knows whether it did then
    };

    QByteArray key = {};
    Kind kind = Kind::Changed;
    std::optional<Entry> then = {}; ///< empty if it did not exist, or if its old value is not known
    std::optional<Entry> now = {};
    bool isLeased = false; ///< on each side that is known
    /// Null if the old value is not known, and for the key of a lock: only its holder may write that.
    SharedChange rollback = {};

    [[nodiscard]] bool isOldValueKnown() const { return then || kind == Kind::Created; }
};

/// The keys that differ between two states, and what could not be found out.
struct PastChanges
{
    QList<PastChange> keys = {}; ///< in byte order
    Position now = {};
    qint64 compactedAt = 0; ///< the oldest revision that is left, if the earlier state is older; else 0
    /// How many keys of the earlier state were deleted before `compactedAt` and have left no name. Empty if
    /// not even that is known.
    std::optional<qint64> unnamedDeletions = 0;
};

/// Returns the place of the first change whose key is not less than `key`.
[[nodiscard]] qsizetype placeOf(const QList<PastChange> &changes, const QByteArray &key);
/// Null if there is no change of this key.
[[nodiscard]] const PastChange *changeOf(const QList<PastChange> &changes, const QByteArray &key);
/// How many of the keys begin with `prefix`.
[[nodiscard]] qsizetype changesBelow(const QList<PastChange> &changes, const QByteArray &prefix);

} // namespace etcdscope
