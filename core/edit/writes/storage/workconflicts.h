// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/draft.h"
#include "core/edit/writes/stage/stagedchange.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QSet>

#include <variant>

namespace etcdscope {

class PendingChanges;
class TemplateStore;
struct SavedWork;

/// Holds conflicts between the work file and newer work on the same keys. They arise if the user edits or
/// stages before the file can be read, as while the keychain is locked. Until a conflict is resolved, the
/// stored side stays in the file, and the new side in memory. Owned by the WorkKeeper.
class WorkConflicts final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkConflicts)

public:
    struct Conflict
    {
        qsizetype id = 0;
        QByteArray key;
        /// The side from the file. StagedChanges has one change, or both halves of a rename.
        std::variant<Draft, StagedChanges, NewKeyDraft> stored;
    };
    enum class Side { Stored, New };

    WorkConflicts(PendingChanges &pending, const TemplateStore &templates);

    [[nodiscard]] const QList<Conflict> &all() const { return m_conflicts; }
    /// Moves the conflicting parts of `stored` into this object, so that PendingChanges::restore() can add
    /// all the rest. A stored template whose name is in use is renamed. Emits nothing.
    void extractConflicts(SavedWork &stored);
    /// Replaces the new side of each conflict in `work` with the stored side.
    void insertStoredSides(SavedWork &work) const;
    /// Resolves the conflicts `ids` by keeping one side. Undo Discard brings a dropped edit back.
    void resolve(const QSet<qsizetype> &ids, Side kept);

signals:
    void conflictsResolved();

private:
    [[nodiscard]] bool collides(const StagedChange &stored) const;

    PendingChanges &m_pending;
    const TemplateStore &m_templates;
    QList<Conflict> m_conflicts;
    qsizetype m_lastId = 0;
};

} // namespace etcdscope
