// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace etcdscope {

/// A long operation that continues when the user leaves its page. A session lists its jobs in a JobList. A
/// job that is destroyed sends no more requests, and emits no signal.
class Job : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Job)

public:
    enum class Type {
        // These write to the cluster.
        Bulk,
        Apply,
        Transaction,
        Copy,
        Maintenance,
        Accounts,
        // These only read.
        Export,
        Snapshot,
        Recording,
        Comparison,
        Usage,
        ObjectCheck,
        MemberDiff,
    };
    enum class State {
        Ready,
        Running,
        Waiting,  ///< the cluster does not answer; the job will try again
        Stopping, ///< asked to stop, and waiting for the work that is under way
        Stopped,
        Failed, ///< the subclass provides the error
        Finished,
    };
    Q_ENUM(State)

    [[nodiscard]] Type type() const { return m_type; }
    [[nodiscard]] bool writes() const { return m_type < Type::Export; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isActive() const { return m_state > State::Ready && m_state < State::Stopped; }
    /// How much of total() is done, in the job's own unit. No signal announces a change.
    [[nodiscard]] virtual qint64 progress() const { return 0; }
    /// The total amount of work, in the job's own unit; 0 = unknown. progress() may exceed an estimate.
    [[nodiscard]] virtual qint64 total() const { return 0; }
    /// The key space that the job writes to, as given to JobList::add(); else null.
    [[nodiscard]] const QObject *target() const { return m_target; }
    /// The key space that a copy reads, perhaps of another session; else null.
    [[nodiscard]] virtual const QObject *source() const { return nullptr; }
    /// Whether closing the session now would abandon unfinished work of this job.
    [[nodiscard]] virtual bool needsSession() const { return isActive(); }

    /// Asks an active job to end early. finished() follows, perhaps before this returns.
    virtual void stop() {}
    /// Continues a job that has stopped or failed. Does nothing unless canResume().
    virtual void resume() {}
    [[nodiscard]] virtual bool canResume() const { return false; }

signals:
    /// The state has changed, or the job has begun another step.
    void stateChanged();
    /// Follows stateChanged() whenever the job reaches Stopped, Failed or Finished: once for each start or
    /// resume(). The receiver may call deleteLater() on the job.
    void finished();

protected:
    Job(Type type, State state, QObject *parent = nullptr);
    /// Emits stateChanged(), also for the same state, and then finished() unless the job is active.
    void setState(State state);

private:
    friend class JobList;

    const Type m_type;
    State m_state;
    const QObject *m_target = nullptr;
};

} // namespace etcdscope
