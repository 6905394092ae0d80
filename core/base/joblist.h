// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/chained.h"
#include "core/base/job.h"

#include <QList>
#include <QPointer>

namespace etcdscope {

/// The jobs of a session, which owns the list. Whoever needs to know whether something is running asks here.
/// A job stays listed until it is destroyed.
class JobList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JobList)

public:
    JobList() = default;

    /// Lists a job that a key space owns. See Job::target().
    void add(Job &job, const QObject *target);
    /// Lists and owns the job. Call deleteLater() on it when its outcome is no longer shown.
    template<class T> T *adopt(std::unique_ptr<T> job, const QObject *target = nullptr)
    {
        job->setParent(this);
        add(*job, target);
        return job.release();
    }
    /// Makes a job of a call, until its answer comes. Cancelling the returned call only drops the answer.
    template<class T> [[nodiscard]] Call<T> run(Job::Type type, Call<T> call, const QObject *target = nullptr)
    {
        Job *const job = adopt(std::unique_ptr<Job>(new Job(type, Job::State::Running)), target);
        const Promise<T> promise;
        letFinish(std::move(call), job, [job, promise](const Result<T> &result) {
            job->setState(result ? Job::State::Finished : Job::State::Failed);
            job->deleteLater();
            promise.finish(result);
        });
        return promise.call();
    }
    /// Destroys the jobs that the list owns.
    void clear();

    /// In the order in which they were listed.
    [[nodiscard]] QList<Job *> all() const;
    /// Whether a job that writes is active. With a `target`, only jobs that write to that key space count.
    [[nodiscard]] bool isWriting(const QObject *target = nullptr) const;
    /// The same for the jobs of one type, whether they write or not.
    [[nodiscard]] bool isRunning(Job::Type type, const QObject *target = nullptr) const;

signals:
    /// A job was added, or has emitted stateChanged().
    void changed();

private:
    QList<QPointer<Job>> m_jobs;
};

} // namespace etcdscope
