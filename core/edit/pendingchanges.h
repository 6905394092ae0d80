// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/edit/stage/stage.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>

namespace etcdscope {

class Journal;
class Preferences;
class TemplateStore;
struct SavedWork;

/// Owns what is pending for the keys of a key space: the unsaved edits and the stage. Only this class changes
/// the stage for the user, and it keeps one rule: **the unsaved edit of a key contains its staged change.**
/// So saving, staging or unstaging the edit drops nothing. A change that cannot be merged into what is
/// pending is left out, and the caller says so. Pending work follows a key that this program renames.
class PendingChanges final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PendingChanges)

public:
    using Test = std::function<bool(const StagedChange &)>;

    struct Put
    {
        QByteArray blockedKey = {}; ///< nothing was staged, because of what is pending for this key
        qint64 leftOut = 0;         ///< see Stage::put()
    };
    struct Unstaged
    {
        qint64 changes = 0; ///< as Stage::Counts::changes
        qint64 edits = 0;   ///< of them, those that are unsaved edits now
    };
    /// When deletions replace staged values that were not typed, at most this many are kept as edits.
    static constexpr qsizetype maxUnstagedEdits = 1'000;

    /// Both are borrowed.
    PendingChanges(Journal &journal, const Preferences &preferences);

    [[nodiscard]] DraftStore &drafts() { return m_drafts; }
    [[nodiscard]] const Stage &stage() const { return m_stage; }
    /// Whether the key has an unsaved edit, or a staged value or deletion.
    [[nodiscard]] bool hasValue(const QByteArray &key) const;

    /// Stages all writes or none; see Stage::put(). `seen` is the stage from which they were made. A value
    /// does not replace a staged value or deletion that is not in `seen`.
    [[nodiscard]] Put put(const std::vector<Write> &writes, const StagedChanges &seen = {},
                          const std::map<QByteArray, QByteArrayList> &indexedRows = {});
    /// Stages many changes; see Stage::add(). Returns how many were left out. A staged value that a deletion
    /// replaces becomes an unsaved edit.
    [[nodiscard]] qint64 add(const StagedChanges &changes);
    /// Stages the changes of keys that have no staged change, and takes the others out of the list. Returns
    /// their number.
    [[nodiscard]] qint64 addUnstaged(StagedChanges &changes);
    /// Moves the unsaved edits of these keys to the stage, in one step. The edit of a key that is staged to
    /// be renamed goes to its new name. Returns those that stay: of keys that are staged for deletion, and
    /// those that conflict with the staged value of the new name.
    QByteArrayList stageEdits(const QByteArrayList &keys, bool isVerbatim = false);

    /// Takes changes out of the stage. A value that was typed in an editor becomes an unsaved edit again,
    /// based on the revision that the change expected. Only undoStaging() brings the other changes back.
    Unstaged unstage(const Test &test);
    /// Takes changes out of the stage. Only undoStaging() brings them back.
    void discardStaged(const Test &test);
    /// Ends all that is pending for a key. DraftStore::undoDiscard() brings its text back.
    void discard(const QByteArray &key);
    /// Stage::undoLast() and Stage::redo(). Only typed values become edits. An edit whose value is staged
    /// again is removed.
    void undoStaging();
    void redoStaging();
    /// Stage::rebase().
    bool settle(const SharedChange &seen, const QByteArray &value);
    void replaceEndedLeases(TimeToLive timeToLive) { m_stage.replaceEndedLeases(timeToLive); }

    /// restoreWork() for this key space.
    bool restore(const SavedWork &work, TemplateStore &templates);
    /// Stage::restore().
    qint64 restoreStaged(const StagedChanges &changes) { return m_stage.restore(changes); }

    // What this program has written.
    /// Lets the unsaved edit of the key go on from a value that was saved or applied, or ends it.
    void settleEdit(const Write &written, Position at);
    /// Leaves staged only what a save has not written. `included` is the change on which its edit was built;
    /// null = none.
    void settleStaged(const Write &saved, const SharedChange &included);
    void removeWritten(const StagedChanges &changes);

signals:
    /// This program has renamed these keys. Their pending work has moved.
    void renamed(const etcdscope::Stage::Renames &renames);

private:
    friend class KeySpace; // it gives the stage to those who check, apply and store it

    struct Merged
    {
        QByteArray value;
        bool isWhole = false;
    };

    [[nodiscard]] Merged merged(const QByteArray &key, const QByteArray &base, const QByteArray &mine,
                                const QByteArray &theirs) const;
    [[nodiscard]] bool fitsEdit(const Write &write);
    void followStage(const StagedChanges &before);
    void keepReplacedValues(const StagedChanges &before);
    void followStep(const StagedChanges &before, bool isUndo);
    void followRenames();

    Journal &m_journal;
    const Preferences &m_preferences;
    DraftStore m_drafts;
    Stage m_stage;
    Stage::Renames m_renames; // that were not followed yet
    QTimer m_following;
};

} // namespace etcdscope
