// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"

#include <QPointer>
#include <QProgressBar>
#include <QTimer>

namespace etcdscope {

/// The progress bar of any job. It is visible while the job is active and knows its total.
class JobBar final : public QProgressBar
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JobBar)

public:
    JobBar(const QString &name, QWidget *parent);

    /// `job` may be null, and may be destroyed at any time.
    void setJob(const Job *job);

signals:
    /// Emitted ten times a second while the job is active, so that labels can update their progress text.
    void progressRefreshed();

private:
    void refresh();

    QPointer<const Job> m_job;
    QTimer m_clock;
};

} // namespace etcdscope
