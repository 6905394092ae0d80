// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/draft.h"
#include "core/edit/writes/stage/stage.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace etcdscope {

class Journal;
class Preferences;
class TemplateStore;
struct SavedWork;

/// Owns the unsaved edits (drafts) and the stage of a key space. All other code gets both as `const`. It
/// keeps one rule: **the unsaved edit of a key contains its staged change.** So saving, staging or unstaging
/// the edit drops nothing. A change that cannot be merged with the key's pending work is left out, and the
/// caller tells the user.
class PendingChanges final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PendingChanges)

public:
    using Test = std::function<bool(const StagedChange &)>;

    struct Put
    {
        QByteArray blockedKey = {}; ///< if set, this key's pending work blocked all writes
        qint64 leftOut = 0;         ///< writes that Stage::put() has skipped
    };
    struct Unstaged
    {
        qint64 changes = 0; ///< how many were unstaged; a rename counts once
        qint64 edits = 0;   ///< how many of them became unsaved edits
    };
    /// A staged deletion turns the value that it replaces into an unsaved edit. Of the values that come from
    /// table cells or Replace in Keys, one call keeps at most this many.
    static constexpr qsizetype maxUnstagedEdits = 1'000;

    PendingChanges(Journal &journal, const Preferences &preferences);
    /// From now on, pending work moves to the new name of each key that the journal reports as renamed.
    void trackRenames();

    [[nodiscard]] const DraftStore &drafts() const { return m_drafts; }
    [[nodiscard]] const Stage &stage() const { return m_stage; }
    /// Whether the key has an unsaved edit, or a staged value or deletion.
    [[nodiscard]] bool hasValue(const QByteArray &key) const;

    // Editing a key.

    /// Returns false, and changes nothing, if the key already has an unsaved edit.
    bool beginEdit(const Draft &draft) { return m_drafts.restore(draft); }
    /// Adds or replaces the key's edit. The key's editor does not reload its text.
    void updateEdit(const Draft &draft) { m_drafts.put(draft); }
    /// As updateEdit(), for text from outside the key's editor. The editor shows it as one undo step.
    void replaceEdit(const Draft &draft) { m_drafts.replace(draft); }
    /// Removes an edit that has nothing left to save. undoDiscard() cannot bring it back.
    void endEdit(const QByteArray &key) { m_drafts.remove(key); }
    /// Unlike discard(), leaves the key's staged change.
    void discardEdit(const QByteArray &key) { m_drafts.discard(key); }
    /// Lets undoDiscard() bring back an edit that another edit is about to replace.
    void rememberEdit(const Draft &draft) { m_drafts.remember(draft); }
    void undoDiscard(const QByteArray &key) { m_drafts.undoDiscard(key); }
    void updateNewKey(const NewKeyDraft &form);
    /// Call it before an edit of one key is staged or written under another name; see KeptMasks.
    void copyMasks(const QByteArray &from, const QByteArray &to);

    // Staging and unstaging.

    /// Stages the writes; see Stage::put(). `seen` is the stage as the caller saw it. Nothing is staged if a
    /// value would replace a staged change that is not in `seen`, or conflicts with an unsaved edit.
    [[nodiscard]] Put put(const std::vector<Write> &writes, const StagedChanges &seen = {},
                          const std::map<QByteArray, QByteArrayList> &indexedRows = {});
    /// Stages many changes; see Stage::add(). Returns how many were left out. If a deletion replaces a staged
    /// value that the user typed, that value becomes an unsaved edit.
    [[nodiscard]] qint64 add(const StagedChanges &changes);
    /// Stages only the changes that collide with no staged change or edit. Removes the other changes from
    /// `changes`, and returns how many were left out.
    [[nodiscard]] qint64 addUnstaged(StagedChanges &changes);
    /// Moves the unsaved edits of these keys to the stage, as one undo step. If a rename is staged, the edit
    /// goes to the new name. Returns the keys whose edits stay unstaged: the key is staged for deletion, or
    /// the edit conflicts with the staged value of the new name.
    QByteArrayList stageEdits(const QByteArrayList &keys, bool isVerbatim = false);

    /// Takes changes out of the stage. A value that was typed in an editor becomes an unsaved edit again,
    /// based on the revision that the change expected. Only undoStaging() brings the other changes back.
    Unstaged unstage(const Test &test);
    /// As unstage(), but no value becomes an edit. Only undoStaging() brings the changes back.
    void discardStaged(const Test &test);
    /// Discards the key's unsaved edit and its staged value or deletion. undoDiscard() brings the text back.
    void discard(const QByteArray &key);
    /// Undo and redo one step of staging. A typed value that leaves the stage becomes an unsaved edit. An
    /// edit is removed when its value is staged again.
    void undoStaging();
    void redoStaging();
    /// Calls Stage::rebase(), and merges the new staged value into the key's edit.
    bool resolveStagedConflict(const SharedChange &seen, const QByteArray &value);
    void replaceEndedLeases(TimeToLive timeToLive) { m_stage.replaceEndedLeases(timeToLive); }
    void detachDeniedLeases() { m_stage.detachDeniedLeases(); }
    void clear();

    // Storing pending work in the work file, and restoring it.

    /// Adds `work` to the edits, the stage, the journal and `templates`, without overwriting anything.
    /// Returns whether all of `work` was added.
    bool restore(const SavedWork &work, TemplateStore &templates);
    /// Adds only the edits and staged changes. Returns false if pending work was in the way of any of them.
    bool restoreUnwritten(const SavedWork &work);
    /// Resolves a WorkConflicts entry in favour of the work file. undoDiscard() restores a replaced edit.
    void replaceWithStored(const Draft &stored);
    void replaceWithStored(const NewKeyDraft &stored);
    void replaceWithStored(const StagedChanges &stored);
    /// Sets whether the unsaved edits are stored on disk. Called by WorkKeeper.
    void setKept(bool kept) { m_drafts.setKept(kept); }
    /// For WorkKeeper, when the set of secrets that it stores has changed.
    void emitKeptChanged() { emit m_drafts.keptChanged(); }

    /// Only for the StageApply of the key space, which records what the cluster has answered.
    [[nodiscard]] Stage &stageToApply() { return m_stage; }

    // Updates after this program has written a key.

    /// Removes the key's edit if the write stored its value. Otherwise, an edit that started from the same
    /// value as the write is rebased on the written value.
    void updateEditAfterWrite(const Write &written, Position at);
    /// Unstages the part of the key's staged change that `saved` has written. A staged lease or TTL stays.
    /// `included` is the staged change that the saved edit contained, or null.
    void updateStageAfterSave(const Write &saved, const SharedChange &included);
    void removeWritten(const StagedChanges &changes);

signals:
    /// This program has renamed these keys. Their pending work has moved.
    void renamed(const etcdscope::Stage::Renames &renames);

private:
    struct Merged
    {
        QByteArray value;
        bool isWhole = false;
    };

    [[nodiscard]] Merged merged(const QByteArray &key, const QByteArray &base, const QByteArray &mine,
                                const QByteArray &theirs) const;
    [[nodiscard]] bool canMergeIntoEdit(const Write &write);
    void mergeStageIntoEdits(const StagedChanges &before);
    void keepReplacedValues(const StagedChanges &before);
    void updateEditsAfterUndoOrRedo(const StagedChanges &before, bool isUndo);
    void moveWorkOfRenamedKeys();
    void restoreMasks(const SavedWork &work);

    Journal &m_journal;
    const Preferences &m_preferences;
    DraftStore m_drafts;
    Stage m_stage;
    Stage::Renames m_renames; // reported by the journal; their pending work has not moved yet
    QTimer m_following;
};

} // namespace etcdscope
