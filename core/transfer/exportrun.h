// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/transfer/exportformat.h"
#include "core/values/content/secrets/valueexit.h"
#include "core/values/preferences/formatrules.h"

#include <memory>

namespace etcdscope {

/// Writes the keys of a source to a file with the rights 0600. The file gets its name only when it is whole,
/// so a former file stays until then. Destroying the object cancels the export.
class ExportRun final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExportRun)

public:
    struct Order
    {
        QString path;
        QByteArray prefix; ///< for the head
        std::shared_ptr<ExportFormat> format;
        qint64 expectedKeys = 0; ///< for total()
        FormatRules rules = {};  ///< for exit()
    };

    /// Starts at once.
    ExportRun(std::unique_ptr<KeySource> source, Order order);
    ~ExportRun() override;

    /// Stops at once and writes no file. Does nothing if the file is already getting its name.
    void stop() override;

    [[nodiscard]] const ExportCounts &counts() const { return m_counts; } ///< of what was written so far
    [[nodiscard]] const ValueExit &exit() const;                          ///< once the job has finished
    [[nodiscard]] qint64 progress() const override { return facts().lookedAt(m_keysRead); }
    [[nodiscard]] qint64 total() const override { return m_expectedKeys; }
    [[nodiscard]] const SourceFacts &facts() const { return m_source->facts(); }
    [[nodiscard]] const TransferFailure &failure() const { return m_failure; }

private:
    struct Writing;

    void readNext();
    void fail(TransferFailure failure);
    void write(const SharedPart &part);

    const std::unique_ptr<KeySource> m_source;
    std::shared_ptr<Writing> m_writing; // the worker's, while a part is written
    const qint64 m_expectedKeys;
    TransferFailure m_failure;
    ExportCounts m_counts;
    qint64 m_keysRead = 0;
    Call<SharedPart> m_reading;
    Call<ExportCounts> m_written;
};

} // namespace etcdscope
