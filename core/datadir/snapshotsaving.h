// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/job.h"
#include "core/datadir/snapshotwriter.h"
#include "core/datadir/storedfiles.h"
#include "core/store/snapshotinfo.h"

#include <memory>
#include <optional>

namespace etcdscope {

/// Reads a data directory or a snapshot anew, writes it as a new snapshot, and checks that file. It starts at
/// once. Destroying it cancels the work, and leaves no part of a file.
class SnapshotSaving final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotSaving)

public:
    enum class Step { Reading, Writing, Checking };
    struct Outcome
    {
        Step step = Step::Reading;               ///< the last one that began
        std::optional<SnapshotFault> fault = {}; ///< of reading
        std::optional<Error> error = {};         ///< of writing or checking
        SnapshotFacts source = {};
        WrittenSnapshot written = {};
    };

    SnapshotSaving(const QString &source, const RecoveryChoice &choice, const QString &path,
                   QObject *parent = nullptr);
    ~SnapshotSaving() override;

    [[nodiscard]] Step step() const;
    /// Of the current step.
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override;
    /// A job that is stopped while it checks has written its file.
    void stop() override;

    /// After finished().
    [[nodiscard]] const Outcome &outcome() const { return m_outcome; }

private:
    struct Shared;
    [[nodiscard]] static Outcome save(const QString &source, const RecoveryChoice &choice,
                                      const QString &path, Shared &shared);

    const std::shared_ptr<Shared> m_shared;
    Outcome m_outcome;
};

} // namespace etcdscope
