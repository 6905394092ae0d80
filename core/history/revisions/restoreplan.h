// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stagedchange.h"
#include "core/history/revisions/keychange.h"

#include <QByteArrayList>

namespace etcdscope {

class KeySpace;

/// The writes of a revert or a restore, and the keys that it cannot simply write.
struct RestorePlan
{
    /// Each expects the key as it is now. Where a later change collides, the change is overtaken instead, so
    /// it cannot be applied before the user has resolved the conflict.
    StagedChanges changes = {};
    QByteArrayList merged = {};        ///< these keep a later change of their value
    QByteArrayList conflicts = {};     ///< their changes are overtaken
    QByteArrayList endedLeases = {};   ///< their changes name a lease that has ended
    QByteArrayList unknownLeases = {}; ///< only their value is restored
    QByteArrayList unavailable = {};   ///< left out, because a value was compacted
    QByteArrayList locks = {};         ///< left out, because only its holder may write the key of a lock
};

// These only read. `keys` must outlive the call, and `oldest` is for readStates().

/// Takes back `changes` and nothing else, as `git revert` does. Other changes of the same keys are merged.
[[nodiscard]] Call<RestorePlan> planRevert(KeySpace &keys, KeyChanges changes, qint64 oldest);
/// Makes each key as it was after its change, whatever has happened since. A key has one change.
[[nodiscard]] Call<RestorePlan> planRestore(KeySpace &keys, KeyChanges versions, qint64 oldest);
/// For a plan whose changes were made elsewhere: fills in `endedLeases`.
[[nodiscard]] Call<RestorePlan> findEndedLeases(KeySpace &keys, RestorePlan plan);

} // namespace etcdscope
