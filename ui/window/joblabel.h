// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class Job;

/// What the window calls a job, and where it shows the job.
struct JobLabel
{
    QString name;         ///< translated: "Deleting keys"
    QByteArray workspace; ///< as WorkspaceSpec::id

    [[nodiscard]] static JobLabel of(const Job &job);
};

} // namespace etcdscope
