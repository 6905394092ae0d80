// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stagedchange.h"

#include <functional>

namespace etcdscope {

class DraftStore;
class Stage;

// These take changes out of the stage without losing text: a new value becomes an unsaved edit again, based
// on the revision that the change expected. An edit that the key already has stays, because it is newer.

struct Unstaged
{
    qint64 changes = 0; ///< as Stage::Counts::changes
    qint64 edits = 0;   ///< of them, those that are unsaved edits now
};

/// Values that were not typed, such as those of an import, become edits only up to this many changes.
inline constexpr qsizetype maxUnstagedEdits = 1'000;

/// Stage::dropIf(). Deletions, renames, TTL changes, undos and index entries have no text to keep.
Unstaged unstage(Stage &stage, DraftStore &drafts, const std::function<bool(const StagedChange &)> &test);
/// Stage::undoLast() and Stage::redo(). Only typed values become edits. An edit whose value is staged again
/// is removed.
void undoStaging(Stage &stage, DraftStore &drafts);
void redoStaging(Stage &stage, DraftStore &drafts);

} // namespace etcdscope
