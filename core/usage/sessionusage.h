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

/// Holds the usage reports and write rates of a session's cluster or snapshot. It counts writes from the
/// session's watch all the time, but reads keys only on request.
class SessionUsage final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionUsage)

public:
    /// `session` must be open and outlive this object. Its first link must use the v3 API.
    explicit SessionUsage(Session &session);
    ~SessionUsage() override;

    /// Whether the session shows a snapshot file. Then reports are exact, and there are no rates or members.
    [[nodiscard]] bool isFile() const;
    /// Null for a file.
    [[nodiscard]] const ClusterState *cluster() const;
    /// The member with the largest DB size, preferring those that answer; null if none reports its size.
    [[nodiscard]] const MemberState *memberWithLargestDatabase() const;
    /// Null for a file.
    [[nodiscard]] const WriteRates *rates() const;

    /// Starts a survey of all keys. For a cluster it is an estimate, and measureUsageFromSnapshot()'s
    /// snapshot is deleted.
    void refresh();
    /// The expected duration of an estimate in milliseconds if it is over ten seconds, else 0. It assumes
    /// that all bytes in use are transferred, uncompressed. Only refresh() starts such a slow estimate.
    [[nodiscard]] qint64 estimateDurationIfSlow() const;
    /// Calls refresh(), unless the estimate would be slow. Use this for automatic refreshes.
    void refreshIfQuick();
    /// Calls refreshIfQuick() if no survey runs, and the report is missing or out of date.
    void refreshIfStale();
    /// Downloads a snapshot from the connected member for an exact report, as a session job. Needs root.
    void measureUsageFromSnapshot();
    /// Sets the filter and grouping, and starts a survey for them, using measureUsageFromSnapshot()'s
    /// snapshot if there is one. An empty request needs no survey. If the first estimate would be slow, it
    /// waits for refresh().
    void setRequest(const UsageRequest &request);
    [[nodiscard]] const UsageRequest &request() const;

    /// The survey that runs, or the last one if it was stopped or has failed; else null.
    [[nodiscard]] UsageSurvey *survey() const;
    /// The newest report without a filter or grouping; null until the first survey has finished.
    [[nodiscard]] std::shared_ptr<const UsageReport> unfilteredReport() const;
    /// The newest filtered or grouped report, or else unfilteredReport(). It may be for an earlier request().
    [[nodiscard]] std::shared_ptr<const UsageReport> shownReport() const;
    [[nodiscard]] UsageCulprit largestSpaceConsumer() const; ///< the largest consumer in unfilteredReport()

    /// Whether unfilteredReport() is an exact report of a live cluster. It was costly, so do not auto-refresh
    /// it.
    [[nodiscard]] bool hasExactClusterReport() const;
    /// Whether the cluster is known to have been compacted since unfilteredReport() was made.
    [[nodiscard]] bool isCompactedSince() const;
    /// The member's current status, if its DB size or size in use is over a tenth off unfilteredReport()'s.
    [[nodiscard]] std::optional<MemberStatus> memberStatusIfDbSizeChanged() const;
    /// The last writer of a Kubernetes object, or empty. It may start a read, and emit
    /// liveStatisticsUpdated() afterwards.
    [[nodiscard]] QByteArray lastFieldManagerOf(const QByteArray &key);
    /// When a compaction was last detected, in milliseconds since 1970; 0 = none since the session opened.
    [[nodiscard]] qint64 lastCompaction() const;
    /// From now on, checks for a compaction every five seconds, with a serializable read of one key.
    /// historySpanRead() reports each result.
    void startPollingCompactions();
    void checkCompaction();
    [[nodiscard]] std::vector<ClusterFinding> notes() const;

signals:
    void surveyChanged();
    void reportChanged();
    /// About each second: rates, sizes and notes may have changed.
    void liveStatisticsUpdated();
    /// etcd has reported its oldest and newest revision. The request was sent at `askedAt` (ms since 1970).
    void historySpanRead(qint64 oldest, qint64 newest, qint64 askedAt);

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
