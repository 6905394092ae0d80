// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stagedchange.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keyranges.h"

#include <QHash>
#include <QList>
#include <QObject>
#include <QSet>

#include <functional>
#include <map>
#include <vector>

namespace etcdscope {

/// The staged changes of a key space. The stage sends nothing: StageCheck finds its conflicts, and StageApply
/// writes it. A change leaves when it is written, or when the person takes it out. PendingChanges owns the
/// stage of a key space, and a ChangeSet owns one for the changes of a single review.
class Stage final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Stage)

public:
    /// A renaming counts as one change.
    struct Counts
    {
        qint64 changes = 0;
        qint64 deletions = 0; ///< with renamings
        qint64 conflicts = 0;
        qint64 unsure = 0;
        qint64 endedLeases = 0; ///< changes that name a lease that has ended
    };
    /// A change, and what takes its place; null = nothing.
    using Replacement = std::pair<SharedChange, SharedChange>;

    struct NewName
    {
        QByteArray key;
        Position position; ///< of the renaming; invalid = unknown
    };
    using Renames = QHash<QByteArray, NewName>; ///< by the old name

    Stage() = default;

    [[nodiscard]] const StagedChanges &changes() const { return m_changes; }
    [[nodiscard]] const Counts &counts() const { return m_counts; }
    [[nodiscard]] SharedChange find(const QByteArray &key) const { return changeOf(m_changes, key); }
    [[nodiscard]] bool hasBelow(const QByteArray &prefix) const;
    /// Whether the change, or the other half of its renaming, was overtaken.
    [[nodiscard]] bool isInConflict(const StagedChange &change) const;
    /// Why the user may not write the change or the other half of its renaming: as the cluster has answered,
    /// or because a key is outside of `writable`, if that is given.
    [[nodiscard]] Denial denialOf(const StagedChange &change, const std::optional<KeyRanges> &writable) const;
    [[nodiscard]] bool hasEndedLease(const StagedChange &change) const
    {
        return m_endedLeases.contains(change.write.lease.id);
    }

    // What the person does. Each of these is one step for undoLast().

    /// Stages writes of different keys. A write merges with the staged change of its key. For example, a new
    /// value keeps a staged lease, and a value that equals that of the cluster is no change any more.
    /// Returns how many writes were left out: a lease for a key that is to be deleted, or the deletion of a
    /// new name.
    /// `indexedRows` adds to StagedChange::indexedRows, by the key of the write.
    qint64 put(const std::vector<Write> &writes,
               const std::map<QByteArray, QByteArrayList> &indexedRows = {});
    /// Stages many changes. A deletion replaces a staged edit, and a renaming takes it along. Any other
    /// change of a key that is staged already is left out. Returns how many were.
    qint64 add(const StagedChanges &changes);
    /// Takes out the changes for which `test` is true, with the other halves of renamings. A row of a typed
    /// table and the changes of its indexes are taken out together. If a revert or an undo cannot write a
    /// value back, its deletion of a key with that value is taken out too, because that may be the last copy.
    void dropIf(const std::function<bool(const StagedChange &)> &test);
    /// Settles a conflict: the change will overwrite `seen->theirs`. `value` is what the key, or its new
    /// name, shall have. Returns false if `seen` is no longer staged, for example because the key has changed
    /// again.
    bool rebase(const SharedChange &seen, const QByteArray &value);
    /// Gives this time to live, or none, to all changes whose lease has ended.
    void replaceEndedLeases(TimeToLive timeToLive);
    /// The changes with Denial::Lease will write their keys without a lease.
    void detachDeniedLeases();
    [[nodiscard]] bool canUndoLast() const { return !m_steps.isEmpty(); }
    void undoLast();
    [[nodiscard]] bool canRedo() const { return !m_undone.isEmpty(); }
    /// Takes back undoLast().
    void redo();

    /// As add(), for the changes of an earlier start of the program. undoLast() does not take them out again.
    qint64 restore(const StagedChanges &changes);

    // What the cluster says.

    /// Replaces those of the changes that are still staged. After a removal, undoLast() has nothing to bring
    /// back.
    void update(std::vector<Replacement> replacements);
    /// Moves the changes of renamed keys to their new names, where those have no change. The renames
    /// themselves stay.
    void followRenames(const Renames &renames);
    /// Says which changes are being written; none at the end. Meanwhile, put() keeps a write that only
    /// restores the former state of such a key.
    void setBeingWritten(StagedChanges changes) { m_beingWritten = std::move(changes); }
    /// The person may have staged another change of a key while `sent` was being written. Returns that
    /// change, and what it becomes now that the outcome of `sent` is known.
    [[nodiscard]] std::optional<Replacement> successorOf(const SharedChange &sent, KeyOutcome outcome) const;
    void setEndedLeases(const QSet<qint64> &leases);

signals:
    void changed();
    /// The person has changed the stage. Comes after changed().
    void edited();

private:
    using Edits = std::map<QByteArray, SharedChange>; // by key; null = no change any more

    [[nodiscard]] QSet<QByteArray> blockedValues(const std::function<bool(const StagedChange &)> &test) const;
    void unlink(const StagedChange &half, Edits &edits) const;
    [[nodiscard]] bool takeOver(const SharedChange &change, const StagedChanges &added, Edits &edits) const;
    void step(StagedChanges changes);
    void take(StagedChanges changes);

    StagedChanges m_changes;
    StagedChanges m_beingWritten;
    QList<StagedChanges> m_steps;
    QList<StagedChanges> m_undone;
    QSet<qint64> m_endedLeases;
    Counts m_counts;
};

} // namespace etcdscope
