// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/usage/usagesurvey.h"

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
        quint64 memberId = 0; ///< for the report
    };

    /// Where a snapshot would be kept while it is read.
    struct Room
    {
        QString folder = {};
        qint64 freeBytes = 0;
        bool isEnough = false;
    };

    ExactUsage(std::shared_ptr<const SnapshotContents> contents, Choice choice);
    /// Receives the snapshot into a file that has no name, and checks its checksum. A lack of space is
    /// the fault NoSpace, another failure to write NotUnpacked, and a wrong checksum Damaged.
    ExactUsage(std::unique_ptr<SnapshotStream> stream, Choice choice);
    ~ExactUsage() override;

    /// Null unless SnapshotOpening has made `snapshot`.
    [[nodiscard]] static std::shared_ptr<const SnapshotContents> contentsOf(const SnapshotInfo &snapshot);
    /// Asks the disk, so call it on a worker.
    [[nodiscard]] static Room roomFor(qint64 bytes);

    /// After Finished: for another request. A received file lives as long as somebody holds this.
    [[nodiscard]] std::shared_ptr<const SnapshotContents> contents() const;

    void stop() override;
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override;

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
