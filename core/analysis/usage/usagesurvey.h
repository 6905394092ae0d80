// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"
#include "core/base/async/job.h"
#include "core/base/error.h"
#include "core/client/snapshot/snapshotfault.h"

#include <memory>
#include <optional>

namespace etcdscope {

/// A job that produces a UsageReport. It starts when it is constructed, and emits finished() from the event
/// loop. Destroying it cancels it.
class UsageSurvey : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageSurvey)

public:
    enum class Step {
        Estimating, ///< progress() counts keys
        Receiving,  ///< progress() counts the bytes of a snapshot
        Reading,    ///< progress() is in thousandths
    };

    [[nodiscard]] Step step() const { return m_step; }
    /// Null unless Finished.
    [[nodiscard]] const std::shared_ptr<const UsageReport> &report() const { return m_report; }
    // If the state is Failed, either error() or fault() has the reason.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    [[nodiscard]] const std::optional<SnapshotFault> &fault() const { return m_fault; }

protected:
    explicit UsageSurvey(Step step)
        : Job(Type::Usage, State::Running)
        , m_step(step)
    {
    }

    Step m_step;
    std::shared_ptr<const UsageReport> m_report;
    std::optional<Error> m_error;
    std::optional<SnapshotFault> m_fault;
};

} // namespace etcdscope
