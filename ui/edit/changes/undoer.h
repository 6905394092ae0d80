// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/values/validation/problem.h"

#include <QObject>

namespace etcdscope {

class KeySpace;
class WriteTarget;

/// Takes back runs of the journal. An undo is staged, so that the person sees it first. Only a link beside
/// words that name a recent write of one key undoes it at once, and never in production.
class Undoer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Undoer)

public:
    /// Both are borrowed.
    Undoer(KeySpace &keys, const WriteTarget &target, QObject *parent);

    /// The newest run that is neither an undo, nor taken back, nor a broken lock; 0 = none.
    [[nodiscard]] quint64 last() const;
    /// Why a run cannot be taken back now; empty if it can.
    [[nodiscard]] QString objection(quint64 id) const;
    [[nodiscard]] bool isQuick(quint64 id) const;
    /// For a link that names the write. Writes at once if isQuick(). Otherwise, or if that meets an obstacle,
    /// it stages.
    void undo(quint64 id);
    /// Stages the opposite of a run, or of its entry for `key`. Values that the journal lacks are read first.
    void stage(quint64 id, const QByteArray &key = {});

signals:
    /// An undo was not written, because the user has declined a WriteQuestion.
    void declined(const QString &text);
    /// The person should look at the stage and read `text`.
    void reviewRequested(const QString &text);

private:
    void writeUndo(quint64 id);
    void stageOpposite(const JournalRun &run, const QByteArray &key);

    KeySpace &m_keys;
    const WriteTarget &m_target;
    Call<ProblemReport> m_checking; // an undo that harms an app is staged
    Call<WriteOutcome> m_writing;
    std::map<std::pair<quint64, QByteArray>, Call<JournalRun>> m_reading; // by the arguments of stage()
};

} // namespace etcdscope
