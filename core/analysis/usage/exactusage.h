// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagesurvey.h"
#include "core/base/async/call.h"
#include "core/store/snapshotreceiver.h"
#include "core/values/preferences/formatrules.h"

#include <QString>

#include <memory>

namespace etcdscope {

class SnapshotInfo;
class SnapshotStream;
struct SnapshotContents;

/// Reads every version that a database file has. Its report is exact.
class ExactUsage final : public UsageSurvey
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExactUsage)

public:
    struct Choice
    {
        UsageRequest request = {};
        char separator = '/';
        FormatRules rules = {};
        quint64 memberId = 0; ///< is copied into UsageReport::memberId
    };

    /// The folder for a downloaded snapshot, and its free disk space.
    struct Room
    {
        QString folder = {};
        qint64 freeBytes = 0;
        bool isEnough = false;
    };

    ExactUsage(std::shared_ptr<const SnapshotContents> contents, Choice choice);
    /// Downloads the snapshot into an unnamed temporary file, and verifies its checksum. fault() is NoSpace
    /// if the disk is full, NotUnpacked for another write error, and Damaged for a wrong checksum.
    ExactUsage(std::unique_ptr<SnapshotStream> stream, Choice choice);
    ~ExactUsage() override;

    /// The parsed contents of an opened snapshot file; null if SnapshotOpening has not created `snapshot`.
    [[nodiscard]] static std::shared_ptr<const SnapshotContents> contentsOf(const SnapshotInfo &snapshot);
    /// Checks whether a snapshot of `bytes` fits on the disk. It blocks, so call it on a worker.
    [[nodiscard]] static Room checkDiskSpace(qint64 bytes);

    /// Once Finished: the parsed file, for reuse by another survey. Holding it keeps a downloaded file alive.
    [[nodiscard]] std::shared_ptr<const SnapshotContents> contents() const { return m_contents; }

    void stop() override;
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override;

private:
    struct Work;

    void measureReceivedOrFail(SnapshotReceiver::Outcome outcome);
    void measure();
    void cancel();
    void end(State state);

    std::shared_ptr<Work> m_work; // null once the survey has ended
    std::unique_ptr<SnapshotReceiver> m_receiver;
    std::shared_ptr<const SnapshotContents> m_contents;
    Call<void> m_measuring;
};

} // namespace etcdscope
