// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/joblist.h"

#include <algorithm>

namespace etcdscope {

void JobList::add(Job &job, const QObject *target)
{
    job.m_target = target;
    m_jobs.removeIf([](const QPointer<Job> &one) { return one.isNull(); });
    m_jobs.append(&job);
    connect(&job, &Job::stateChanged, this, &JobList::changed);
    emit changed();
}

void JobList::clear()
{
    qDeleteAll(findChildren<Job *>(Qt::FindDirectChildrenOnly));
}

QList<Job *> JobList::all() const
{
    QList<Job *> jobs(m_jobs.begin(), m_jobs.end());
    jobs.removeAll(nullptr);
    return jobs;
}

bool JobList::isWriting(const QObject *target) const
{
    return std::ranges::any_of(all(), [target](const Job *job) {
        return job->isActive() && job->writes() && (!target || job->target() == target);
    });
}

bool JobList::isRunning(Job::Type type, const QObject *target) const
{
    return std::ranges::any_of(all(), [type, target](const Job *job) {
        return job->isActive() && job->type() == type && (!target || job->target() == target);
    });
}

} // namespace etcdscope
