// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class Job;

/// A job's name in the window, and the page that shows the job.
struct JobLabel
{
    QString name;         ///< translated: "Deleting keys"
    QByteArray workspace; ///< as WorkspaceSpec::id

    [[nodiscard]] static JobLabel of(const Job &job);
};

} // namespace etcdscope
