// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/base/job.h"
#include "core/transfer/folderwriter.h"
#include "core/transfer/keysource.h"

#include <atomic>
#include <memory>

namespace etcdscope {

/// One step of an export into a folder: it leads the keys of a source to a FolderWriter, on workers. The
/// steps are jobs of their own, so that the user can be asked between them. Destroying the object cancels its
/// work.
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

    /// Waits for the file that is being written, so that plan() says exactly what was done.
    void stop() override;

    [[nodiscard]] const FolderPlan &plan() const { return m_writer->plan(); } ///< once the job is not active
    [[nodiscard]] const SourceFacts &facts() const { return m_source->facts(); } ///< requires a source
    [[nodiscard]] const TransferFailure &failure() const { return m_failure; }
    [[nodiscard]] qint64 progress() const override { return m_source ? facts().lookedAt(m_keysRead) : 0; }
    [[nodiscard]] qint64 total() const override { return m_expectedKeys; }

private:
    void readNext();
    void take(const SharedPart &part);

    const Step m_step;
    const std::unique_ptr<KeySource> m_source;
    std::shared_ptr<FolderWriter> m_writer; // the worker's, while m_isWorking
    const std::shared_ptr<std::atomic<bool>> m_isStopped = std::make_shared<std::atomic<bool>>(false);
    const qint64 m_expectedKeys;
    qint64 m_keysRead = 0;
    bool m_isWorking = false;
    TransferFailure m_failure;
    Call<SharedPart> m_reading;
    Call<void> m_working;
};

} // namespace etcdscope
