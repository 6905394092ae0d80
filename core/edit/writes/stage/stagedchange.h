// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/write.h"
#include "core/edit/writes/writeoutcome.h"

#include <QByteArrayList>
#include <QList>

#include <memory>
#include <optional>

namespace etcdscope {

/// A write that waits to be applied together with others.
struct StagedChange
{
    Write write;
    quint64 undoes = 0;               ///< the id of the journal's run that it takes back; 0 = none
    bool isUnsure = false;            ///< it was sent, and it is not known whether it was written
    bool isOvertaken = false;         ///< the key is no longer as `write` expects it
    std::optional<Entry> theirs = {}; ///< with isOvertaken: the key as it is now; empty = it does not exist
    /// For a key of an index: the rows of a typed table whose edits have changed it. They leave the stage
    /// together.
    QByteArrayList indexedRows = {};
    Denial denial = Denial::None; ///< why the last attempt to write it was denied; this is not saved

    /// Whether this is the half of a renaming that creates the new key. A person sees both halves as one
    /// change.
    [[nodiscard]] bool isNewName() const
    {
        return !write.partner.isEmpty() && write.wanted != Write::Wanted::Gone;
    }
};

/// A change is never modified, only replaced. So lists can share it, also between threads.
using SharedChange = std::shared_ptr<const StagedChange>;
/// In the byte order of the keys, with at most one change for each key.
using StagedChanges = QList<SharedChange>;

[[nodiscard]] SharedChange sharedChange(StagedChange change);
/// Returns the place of the first change whose key is not less than `key`.
[[nodiscard]] qsizetype placeOf(const StagedChanges &changes, const QByteArray &key);
/// Null if there is no change of this key.
[[nodiscard]] SharedChange changeOf(const StagedChanges &changes, const QByteArray &key);
/// Orders changes of different keys. Leaves out a half of a renaming whose other half is missing.
[[nodiscard]] StagedChanges inOrder(StagedChanges changes);

} // namespace etcdscope
