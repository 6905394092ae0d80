// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/jobbar.h"

namespace etcdscope {

JobBar::JobBar(const QString &name, QWidget *parent)
    : QProgressBar(parent)
{
    setObjectName(name);
    setAccessibleName(tr("Progress"));
    setRange(0, 1'000);
    setTextVisible(false);
    hide();
    connect(&m_clock, &QTimer::timeout, this, [this] {
        refresh();
        if (m_clock.isActive())
            emit progressRefreshed();
    });
}

void JobBar::setJob(const Job *job)
{
    if (m_job)
        m_job->disconnect(this);
    m_job = job;
    if (job)
        connect(job, &Job::stateChanged, this, &JobBar::refresh);
    refresh();
}

void JobBar::refresh()
{
    const bool isActive = m_job && m_job->isActive();
    const qint64 total = isActive ? m_job->total() : 0;
    const bool isKnown = total > 0 && m_job->progress() <= total;
    setValue(isKnown ? int(m_job->progress() * maximum() / total) : 0);
    setVisible(isKnown);
    if (!isActive)
        m_clock.stop();
    else if (!m_clock.isActive())
        m_clock.start(100);
}

} // namespace etcdscope
