// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportformat.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

/// Writes the keys of a source to a file with the rights 0600. The file gets its name only when it is whole,
/// so a former file stays until then. Destroying the object cancels the export.
class ExportRun final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExportRun)

public:
    struct Order
    {
        QString path;
        QByteArray prefix; ///< for the head
        std::shared_ptr<ExportFormat> format;
        /// Which keys are written; null = all. Runs on workers, one at a time.
        std::function<bool(QByteArrayView key, QByteArrayView value)> filter = {};
    };

    /// Starts at once.
    ExportRun(std::unique_ptr<KeySource> source, Order order, QObject *parent = nullptr);
    ~ExportRun() override;

    /// True = the file will not be written; destroy the object then. False = it is too late, and finished()
    /// follows.
    [[nodiscard]] bool cancel();

    [[nodiscard]] const ExportCounts &counts() const { return m_counts; } ///< of what was written so far
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }
    [[nodiscard]] const SourceFacts &facts() const { return m_source->facts(); }

signals:
    /// Emitted once, from the event loop.
    void finished(const std::optional<etcdscope::TransferFailure> &failure);

private:
    struct Writing;

    void readNext();
    void write(const SharedPart &part);

    const std::unique_ptr<KeySource> m_source;
    std::shared_ptr<Writing> m_writing; // the worker's, while a part is written
    ExportCounts m_counts;
    qint64 m_keysRead = 0;
    Call<SharedPart> m_reading;
    Call<ExportCounts> m_written;
};

} // namespace etcdscope
