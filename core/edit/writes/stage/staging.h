// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"
#include "core/edit/writes/stage/stagedchange.h"

#include <memory>
#include <vector>

namespace etcdscope {

class BulkMapping;
class BulkPlan;

// These make changes for PendingChanges::add(). Their time grows with the number of keys; they may be called
// on any thread.

/// Returns the write that takes an entry back. It expects the key as this program left it. The entry
/// must have its values.
[[nodiscard]] Write oppositeOf(const JournalEntry &entry);
/// Whether the entry deleted the key of a lock. Such a key is not brought back: nobody would release it.
[[nodiscard]] bool endedLock(const JournalEntry &entry);
/// Whether the undo of the whole run leaves the keys that the run has created. It does so if it cannot bring
/// back a deleted key, because a created key may hold the last copy of that value.
[[nodiscard]] bool keepsCreatedKeys(const JournalRun &run);
/// Returns `run` with the value of each new name of a renaming as that of its old name, where only the old
/// name lacks its values. The undo then renames the key back, unless somebody has changed it.
[[nodiscard]] JournalRun withMovedValues(const JournalRun &run);
/// Returns the changes that take back a run, or only its entry for `key` if that is not empty. Entries
/// that lack their values are left out; see readLackingValues() and keepsCreatedKeys().
[[nodiscard]] StagedChanges undoOf(const JournalRun &run, const QByteArray &key = {});

/// Returns the changes that delete the keys of a plan with values.
[[nodiscard]] StagedChanges deletionOf(const BulkPlan &plan);
/// Returns the changes that rename or duplicate the keys of a plan with values, apart from the numbers
/// `skipped`.
[[nodiscard]] StagedChanges copyOf(const std::shared_ptr<const BulkPlan> &plan, const BulkMapping &mapping,
                                   bool removesOld, std::vector<quint32> skipped);

/// Returns the staged writes below `prefix` for validateWrites(). Undo, verbatim new keys and the rows of
/// indexes are left out. The new name of a renaming expects the old key, so that only an edit of its value
/// counts.
[[nodiscard]] std::vector<Write> writesToValidate(const StagedChanges &changes,
                                                  const QByteArray &prefix = {});

} // namespace etcdscope
