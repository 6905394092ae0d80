// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/edit/writes/guard/writereview.h"
#include "core/edit/writes/stage/stagecheck.h"

#include <QList>
#include <QMap>

#include <limits>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class WriteRun;

/// Writes the changes of a Stage: that of the key space, or that of a ChangeSet. It checks all keys first.
/// Then one transaction compares the revision of every key and writes all changes, or several transactions do
/// if the person has agreed. What is not written stays staged.
class StageApply final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StageApply)

public:
    enum class Manner {
        AtOnce, ///< one transaction, whatever the limits seem to be
        /// As many transactions as parts() says. None is sent after one has failed. Without deletions,
        /// several are under way at once.
        InParts,
    };
    struct Report
    {
        enum class Kind {
            Applied,
            Blocked,      ///< the stage has conflicts or ended leases
            TooLarge,     ///< the server has lower limits; parts() knows them now
            Failed,       ///< see `error`, and StagedChange::denial
            Unknown,      ///< no answer came; see StagedChange::isUnsure
            Lost,         ///< was Unknown, and reading has shown that the changes never arrived
            Stopped,      ///< cancelled, or the stage was edited during the check
            OtherHistory, ///< the cluster's data was replaced, so `written` may no longer be true
        };

        Kind kind = Kind::Applied;
        qint64 written = 0; ///< changes that were certainly written
        qint64 total = 0;
        Position position = {};
        std::optional<Error> error = {};
        bool settledByReading = false;
        qint64 alreadyDeleted = 0; ///< deletions whose keys were gone; they are not in `total`
    };

    /// Both are borrowed. No panel may own this object, so that closing it cancels nothing.
    StageApply(KeySpace &keys, Stage &stage);
    ~StageApply() override;

    /// How many transactions the stage needs. Takes about 5 ms for 100,000 changes.
    [[nodiscard]] qsizetype parts() const;
    /// The features of the store. Their request limit is lower if the server has refused a transaction for
    /// its bytes, which is only an estimate.
    [[nodiscard]] StoreFeatures limits() const;
    [[nodiscard]] StageCheck &check() { return m_check; }

    /// Does nothing while the job is active. Otherwise finished() follows once.
    void start(Manner manner, const Consent &consent = {});
    /// Sends nothing more. finished() follows within a second.
    void stop() override;
    /// True while the keys are written, false while they are checked.
    [[nodiscard]] bool isSending() const { return bool(m_run); }
    /// Changes that were checked or written so far, about.
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override { return m_report.total; }
    [[nodiscard]] const Report &report() const { return m_report; } ///< complete at finished()
    [[nodiscard]] quint64 runId() const { return m_runId; }         ///< RunTag::id of the last start()

signals:
    /// The report was Unknown, and is now Applied or Lost.
    void settled();

private:
    void checked(const std::optional<Error> &error);
    [[nodiscard]] WriteReview reviewOfParts();
    void grantLeases();
    void write(WriteReview review);
    void written();
    void handleRefusal(const StagedChanges &part);
    void markDenials(const StagedChanges &part);
    void settleReport(Report::Kind kind);
    void updateStage();
    void end(Report::Kind kind);

    KeySpace &m_keys;
    Stage &m_stage;
    StageCheck m_check;
    Consent m_consent;
    Manner m_manner = Manner::AtOnce;
    Report m_report;
    qint64 m_maxBytes = std::numeric_limits<qint64>::max(); // of one transaction
    int m_attempts = 0;
    bool m_mayGoOn = false;
    QList<StagedChanges> m_parts;
    QMap<qint64, qint64> m_newLeases; // by their time to live
    quint64 m_runId = 0;
    Call<void> m_granting;
    Call<std::vector<Denial>> m_findingDenials;
    std::unique_ptr<WriteRun> m_run;
};

} // namespace etcdscope
