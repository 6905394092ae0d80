// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/edit/stage/stagedchange.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QSet>

#include <variant>

namespace etcdscope {

class PendingChanges;
class TemplateStore;
struct SavedWork;

/// The stored edits and staged changes of keys that the user has changed again before the work file could be
/// read, for example while the keychain was locked. Until the user resolves a conflict, the stored side stays
/// in the file, and the new side stays in memory. Owned by the WorkKeeper.
class WorkConflicts final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkConflicts)

public:
    struct Conflict
    {
        qsizetype id = 0; ///< never used again
        QByteArray key;
        /// The staged changes are one change, or both halves of a renaming.
        std::variant<Draft, StagedChanges, NewKeyDraft> stored;
    };
    enum class Side { Stored, New };

    /// Both are borrowed and must outlive this object.
    WorkConflicts(PendingChanges &pending, const TemplateStore &templates);

    [[nodiscard]] const QList<Conflict> &all() const { return m_conflicts; }
    /// Takes the conflicts out of `stored`, so that PendingChanges::restore() loses nothing of the rest.
    /// A stored template whose name is in use gets another name. Emits nothing.
    void takeFrom(SavedWork &stored);
    /// Replaces the new side of each conflict in `work` with the stored side.
    void putInto(SavedWork &work) const;
    /// Keeps one side of these conflicts. Undo Discard brings the other side of an edit back.
    void resolve(const QSet<qsizetype> &ids, Side kept);

signals:
    void resolved();

private:
    [[nodiscard]] bool collides(const StagedChange &stored) const;

    PendingChanges &m_pending;
    const TemplateStore &m_templates;
    QList<Conflict> m_conflicts;
    qsizetype m_lastId = 0;
};

} // namespace etcdscope
