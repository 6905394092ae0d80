// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/changeset.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <QByteArrayList>
#include <QPointer>

#include <functional>

namespace etcdscope {

/// The review of a write of several keys. It owns a ChangeSet, and names the keys that keep it from being
/// written: conflicts, ended leases and denied keys. The user can skip these and write the others. The sheet
/// stays until everything is written, but the write goes on if the user leaves earlier.
class ChangeSetSheet : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeSetSheet)

public:
    using Reporter = std::function<void(const QString &text, bool isComplete)>;

    ~ChangeSetSheet() override;

    /// `reporter` gets the outcomes that the sheet does not show itself, also after the sheet is destroyed,
    /// for as long as `context` lives. Call this before the sheet is shown.
    void reportTo(QObject *context, Reporter reporter);

signals:
    /// The changes were written or staged, so the sheet can be closed.
    void finished();

protected:
    using DoneText = std::function<QString(qint64 keys)>;

    /// `keys` and `target` are borrowed. The buttons that it adds are named `name` + "Skip" and
    /// "WithoutLease".
    ChangeSetSheet(KeySpace &keys, WriteTarget &target, const QString &name, Kind kind);

    [[nodiscard]] ChangeSet &changes() const { return *m_changes; }
    /// Adds the obstacles, the number of transactions and the outcome of the last attempt to `effect`.
    [[nodiscard]] Effect withObstacles(Effect effect) const;
    /// What keeps this change from being written, as a sentence; empty if nothing does.
    [[nodiscard]] QString obstacleOf(const StagedChange &change) const;
    /// Gives this TTL to all keys. Call it just before write().
    void setTimeToLive(const TimeToLive &timeToLive);
    void write(const DoneText &doneText);
    /// Reports `text`, and emits finished().
    void finish(const QString &text, bool isComplete);

private:
    void findObstacles();
    void skipObstacles();
    void showReport();

    QPointer<ChangeSet> m_changes; // null once the key space has closed
    QPointer<QObject> m_context;
    Reporter m_reporter;
    QMetaObject::Connection m_reporting;
    QPushButton *m_skip;
    QPushButton *m_withoutLease;
    QByteArrayList m_conflicts;
    QByteArrayList m_endedLeases;
    QByteArrayList m_deniedKeys;
    QByteArrayList m_deniedLeases;
    QByteArrayList m_skipped;
    qsizetype m_batches = 0;
    QString m_shortfall; // of the last attempt
};

} // namespace etcdscope
