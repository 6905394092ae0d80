// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/snapshotwriter.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/base/async/job.h"
#include "core/base/async/stoptoken.h"
#include "core/store/snapshotinfo.h"

#include <memory>
#include <optional>

namespace etcdscope {

/// Reads a data directory or a snapshot from disk, writes it as a new snapshot, and verifies the new file.
/// The job starts at once. Destroying it cancels the work, and leaves no partial file.
class SnapshotSaving final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotSaving)

public:
    enum class Step { Reading, Writing, Checking };
    struct Outcome
    {
        Step step = Step::Reading;               ///< the last step that began
        std::optional<SnapshotFault> fault = {}; ///< set if reading failed
        std::optional<Error> error = {};         ///< set if writing or checking failed
        SnapshotFacts source = {};
        WrittenSnapshot written = {};
    };

    SnapshotSaving(const QString &source, const RecoveryChoice &choice, const QString &path,
                   QObject *parent = nullptr);

    [[nodiscard]] Step step() const;
    /// progress() and total() refer to the current step only.
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override;
    /// If the job is stopped during Step::Checking, the written file stays.
    void stop() override;

    /// Valid after finished().
    [[nodiscard]] const Outcome &outcome() const { return m_outcome; }

private:
    struct Shared;
    [[nodiscard]] static Outcome save(const QString &source, const RecoveryChoice &choice,
                                      const QString &path, Shared &shared);

    const std::shared_ptr<Shared> m_shared;
    StopSource m_stopSource; // the job stays in the state Stopping until the worker has answered
    Outcome m_outcome;
};

} // namespace etcdscope
