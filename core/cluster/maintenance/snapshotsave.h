// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/base/result.h"
#include "core/store/snapshotreceiver.h"
#include "core/store/snapshotstream.h"

#include <memory>

namespace etcdscope {

/// Writes a snapshot to a file that only its owner can read. A worker hashes and writes, and the memory does
/// not grow with the snapshot. The file gets its name when it is whole, checked and on the disk. Until then a
/// former file of that name stays. Destroying the object cancels.
class SnapshotSave final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotSave)

public:
    enum class Failure {
        NotReceived, ///< see error()
        Damaged,     ///< the checksum is missing or does not fit
        NotWritten,  ///< see Error::detail
        DiskFull,
    };

    SnapshotSave(std::unique_ptr<SnapshotStream> stream, const QString &path);
    ~SnapshotSave() override;

    /// Stops at once and writes no file. Does nothing if the file is already getting its name.
    void stop() override;

    /// The checksum fits, and only the disk is waited for.
    [[nodiscard]] bool isChecked() const { return m_isChecked; }
    [[nodiscard]] Failure failure() const { return m_failure; }
    [[nodiscard]] const Error &error() const { return m_error; }
    [[nodiscard]] const QString &path() const { return m_path; }
    [[nodiscard]] qint64 progress() const override { return m_receiver.receivedBytes(); } ///< bytes
    [[nodiscard]] qint64 total() const override
    {
        return m_receiver.totalBytes();
    } ///< bytes; 0 = not known yet

private:
    struct File;

    void takeOutcome(SnapshotReceiver::Outcome outcome);
    void finishFile();
    void failToWrite(const Error &error);
    void fail(Failure failure, const Error &error = {});
    void end(State state);
    void dropFile();

    std::shared_ptr<File> m_file; // shared with the workers
    SnapshotReceiver m_receiver;
    const QString m_path;
    Failure m_failure = Failure::NotReceived;
    Error m_error;
    bool m_isChecked = false;
    bool m_isNaming = false;
};

} // namespace etcdscope
