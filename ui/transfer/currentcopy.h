// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/copyrun.h"

#include <QObject>

#include <memory>

namespace etcdscope {

class KeySpace;
class MessageBar;
class OpenPlaces;

/// Follows the one unfinished copy of a page, from adopt() until it finishes or the user aborts it. It
/// reports each outcome in the page's message bar, with the buttons Resume, Abort, Undo and Delete Originals.
/// CopyPage owns one. The run itself belongs to the job list of its destination.
class CurrentCopy final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CurrentCopy)

public:
    /// Both are borrowed.
    CurrentCopy(MessageBar &message, const OpenPlaces &places);

    /// Null before adopt(), and after the copy has finished or was aborted.
    [[nodiscard]] CopyRun *run() const { return m_run; }
    /// Hands `run` to the job list of `to`, its destination, without starting it. There must be no run().
    void adopt(KeySpace &to, std::unique_ptr<CopyRun> run);
    /// Reports the state of run(), and emits the signals for it. Each change of the state calls this, queued.
    void showState();
    /// Says what run() has done so far, and offers Resume and Abort. `obstacle` says why it cannot go on, and
    /// may be empty.
    void sayUnfinished(const QString &obstacle);
    /// Offers to finish a move by deleting the keys that the finished `run` has copied from `source`. The
    /// source's tab does the deleting, so that its read-only lock, its confirmation and its undo apply. With
    /// `mayLeave`, a copy without conflicts or refusals goes to that tab at once.
    void offerToDeleteOriginals(const CopyRun &run, KeySpace *source, bool mayLeave);

signals:
    /// run() is active. This may be emitted again while it stays so.
    void running();
    /// The copy has stopped, failed or finished, or was aborted.
    void halted();
    /// Follows halted(). run() is null by now, and `run` is deleted later.
    void finished(const etcdscope::CopyRun &run);
    /// Follows the signals above.
    void changed();
    /// The user has pressed Resume. The receiver finds the source and resumes run().
    void resumeRequested();

private:
    void discard();
    void addUndoButton(const CopyRun &run);

    MessageBar &m_message;
    const OpenPlaces &m_places;
    KeySpace *m_to = nullptr; // the destination of the latest run
    CopyRun *m_run = nullptr;
};

} // namespace etcdscope
