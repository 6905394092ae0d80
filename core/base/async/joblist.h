// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/chained.h"
#include "core/base/async/job.h"

#include <QList>
#include <QPointer>

namespace etcdscope {

/// The jobs of a session, which owns the list. It is the one place to check whether something is running. A
/// job stays listed until it is destroyed.
class JobList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JobList)

public:
    JobList() = default;

    /// Lists a job without owning it. `target` is the key space that the job writes to.
    void add(Job &job, const QObject *target);
    /// Lists and owns the job. Call deleteLater() on it when its outcome is no longer shown.
    template<class T> T *addOwned(std::unique_ptr<T> job, const QObject *target = nullptr)
    {
        job->setParent(this);
        add(*job, target);
        return job.release();
    }
    /// Lists `call` as a job until it finishes. Cancelling the returned call does not stop the request.
    template<class T> [[nodiscard]] Call<T> run(Job::Type type, Call<T> call, const QObject *target = nullptr)
    {
        Job *const job = addOwned(std::unique_ptr<Job>(new Job(type, Job::State::Running)), target);
        const Promise<T> promise;
        letFinish(std::move(call), job, [job, promise](const Result<T> &result) {
            job->setState(result ? Job::State::Finished : Job::State::Failed);
            job->deleteLater();
            promise.finish(result);
        });
        return promise.call();
    }
    void clear();

    [[nodiscard]] QList<Job *> all() const;
    /// Whether a job that writes is active. With a `target`, only jobs that write to that key space count.
    [[nodiscard]] bool isWriting(const QObject *target = nullptr) const;
    /// Whether a job of this type is active, whether it writes or not. `target` is as for isWriting().
    [[nodiscard]] bool isRunning(Job::Type type, const QObject *target = nullptr) const;

signals:
    /// A job was added, or has emitted stateChanged().
    void changed();

private:
    QList<QPointer<Job>> m_jobs;
};

} // namespace etcdscope
