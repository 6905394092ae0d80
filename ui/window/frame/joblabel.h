// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class Job;

/// A job's name in the window, and the page that shows the job.
struct JobLabel
{
    QString name;         ///< translated, such as "Deleting keys"
    QByteArray workspace; ///< the page's WorkspaceSpec::id

    [[nodiscard]] static JobLabel of(const Job &job);
};

} // namespace etcdscope
