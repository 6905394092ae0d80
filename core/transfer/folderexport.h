// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/job.h"
#include "core/base/async/stoptoken.h"
#include "core/transfer/folderwriter.h"
#include "core/transfer/keysource.h"

#include <memory>

namespace etcdscope {

/// One step of an export into a folder. It reads the keys of a source and passes them to a FolderWriter on a
/// worker. Each step is a separate job, so that the user can confirm between comparing and writing.
/// Destroying the object cancels its work.
class FolderExport final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderExport)

public:
    enum class Step {
        Compare, ///< changes nothing
        Write,   ///< after Compare has finished with the same writer and the same keys
        WriteAndDelete,
    };

    /// Starts at once. `source` may be null if the plan has nothing to write. `expectedKeys` is for total().
    FolderExport(Step step, std::unique_ptr<KeySource> source, std::shared_ptr<FolderWriter> writer,
                 qint64 expectedKeys);
    ~FolderExport() override;

    /// The job stays in the state Stopping until the current file is written, so plan() is exact afterwards.
    void stop() override;

    /// Call this only when the job is no longer active.
    [[nodiscard]] const FolderPlan &plan() const { return m_writer->plan(); }
    /// Call this only if the job has a source.
    [[nodiscard]] const SourceFacts &facts() const { return m_source->facts(); }
    [[nodiscard]] const TransferFailure &failure() const { return m_failure; }
    [[nodiscard]] qint64 progress() const override { return m_source ? facts().lookedAt(m_keysRead) : 0; }
    [[nodiscard]] qint64 total() const override { return m_expectedKeys; }

private:
    void readNext();
    void passPartToWriter(const SharedPart &part);

    const Step m_step;
    const std::unique_ptr<KeySource> m_source;
    std::shared_ptr<FolderWriter> m_writer; // only the worker may use it while m_isWorking
    StopSource m_stopSource; // the job stays in the state Stopping until the worker has answered
    const qint64 m_expectedKeys;
    qint64 m_keysRead = 0;
    bool m_isWorking = false;
    TransferFailure m_failure;
    Call<SharedPart> m_reading;
    Call<void> m_working;
};

} // namespace etcdscope
