// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/findings.h"
#include "core/usage/usageculprit.h"
#include "core/usage/usagereport.h"
#include "core/usage/usagesurvey.h"
#include "core/usage/writerates.h"

#include <QObject>

#include <memory>
#include <vector>

namespace etcdscope {

class Session;

/// What a session knows of the space of its cluster or snapshot. It counts the writes that the session's
/// watch brings, and reads keys only when it is asked to.
class SessionUsage final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionUsage)

public:
    /// `session` is open, its first link is v3, and it outlives this object.
    explicit SessionUsage(Session &session);
    ~SessionUsage() override;

    /// A snapshot: its reports are exact, and it has no rates and no members to ask.
    [[nodiscard]] bool isFile() const;
    /// Null for a file.
    [[nodiscard]] const ClusterState *cluster() const;
    /// The member with the largest file, whose size an estimate explains; null if none tells its size.
    [[nodiscard]] const MemberState *fullestMember() const;
    /// Null for a file.
    [[nodiscard]] const WriteRates *rates() const;

    /// Starts a survey of all keys. For a cluster it is an estimate, and a measured snapshot is dropped.
    void refresh();
    /// How long an estimate may take, in milliseconds, if the link makes that more than ten seconds; else 0.
    /// Such an estimate starts only with refresh(). It counts all bytes in use, and no compression.
    [[nodiscard]] qint64 slowEstimateTime() const;
    /// refresh(), unless there is a slowEstimateTime(). For whatever the user has not asked for.
    void refreshIfQuick();
    /// refreshIfQuick(), unless a survey runs, or there is a report that still fits the file and its
    /// compaction.
    void refreshIfStale();
    /// Starts to read a snapshot of the member in use. Needs root, and is listed among the session's jobs.
    void measure();
    /// Starts a survey for other rows, from the measured snapshot if there is one. The plain request needs
    /// none. With a slowEstimateTime() and no report yet, the request waits for refresh().
    void setRequest(const UsageRequest &request);
    [[nodiscard]] const UsageRequest &request() const;

    /// The survey that runs, or the last one if it was stopped or has failed; else null.
    [[nodiscard]] UsageSurvey *survey() const;
    /// The newest report of all keys by folder; null before the first.
    [[nodiscard]] std::shared_ptr<const UsageReport> whole() const;
    /// The newest report that was made for a request; its own `request` says for which. Else whole().
    [[nodiscard]] std::shared_ptr<const UsageReport> shown() const;
    [[nodiscard]] UsageCulprit culprit() const; ///< of whole()

    /// whole() is a measurement of this cluster. It was costly, so a page should not replace it unasked.
    [[nodiscard]] bool isMeasured() const;
    /// A compaction is known to have taken history that whole() counts.
    [[nodiscard]] bool isCompactedSince() const;
    /// The status of the member of whole(), if its file or the used part of it has changed by a tenth since.
    [[nodiscard]] std::optional<MemberStatus> changedSizes() const;
    /// The newest manager of a Kubernetes object, or empty. Reads the key if need be; ticked() follows.
    [[nodiscard]] QByteArray managerOf(const QByteArray &key);
    /// When the oldest revision was last seen to move, in milliseconds since 1970; 0 = not since the session
    /// opened.
    [[nodiscard]] qint64 lastCompaction() const;
    /// From now on, asks every five seconds whether the cluster has compacted. That is one read of one key,
    /// which the member in use answers alone. historySpanRead() tells the answers.
    void followCompactions();
    /// Asks that now.
    void checkCompaction();
    /// The notes of usageNotes() as they are now.
    [[nodiscard]] std::vector<ClusterFinding> notes() const;

signals:
    /// survey() or its state has changed.
    void surveyChanged();
    /// whole() or shown() is another report.
    void reportChanged();
    /// About each second: rates, sizes and notes may have changed.
    void ticked();
    /// The history began at `oldest` at some moment from `askedAt` on, in milliseconds since 1970.
    void historySpanRead(qint64 oldest, qint64 newest, qint64 askedAt);

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
