// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/exactusage.h"
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/analysis/usage/writerates.h"
#include "core/base/async/call.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/history/revisions/historyspan.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>
#include <QUrl>

#include <map>
#include <memory>
#include <vector>

namespace etcdscope {

class ClusterMonitor;
class KeySpace;
class Link;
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
    [[nodiscard]] bool isFile() const { return !m_rates; }
    /// Null for a file.
    [[nodiscard]] const ClusterState *cluster() const;
    /// The member with the largest DB size, preferring those that answer; null if none reports its size.
    [[nodiscard]] const MemberState *memberWithLargestDatabase() const;
    /// Null for a file.
    [[nodiscard]] const WriteRates *rates() const { return m_rates ? &*m_rates : nullptr; }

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
    [[nodiscard]] const UsageRequest &request() const { return m_request; }

    /// The survey that runs, or the last one if it was stopped or has failed; else null.
    [[nodiscard]] UsageSurvey *survey() const { return m_survey; }
    [[nodiscard]] bool isSurveying() const { return m_survey && m_survey->isActive(); }
    /// The newest report without a filter or grouping; null until the first survey has finished.
    [[nodiscard]] std::shared_ptr<const UsageReport> unfilteredReport() const { return m_whole; }
    /// The newest filtered or grouped report, or else unfilteredReport(). It may be for an earlier request().
    [[nodiscard]] std::shared_ptr<const UsageReport> shownReport() const;
    /// The largest consumer in unfilteredReport().
    [[nodiscard]] UsageCulprit largestSpaceConsumer() const { return m_culprit; }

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
    [[nodiscard]] qint64 lastCompaction() const { return m_lastCompaction; }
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
    struct KnownManager
    {
        QByteArray name;
        qint64 askedTime = 0;
        Call<QByteArray> call;
    };

    void connectClusterSignals();
    void updateRateCounting();
    void applyFeedState();
    void runPeriodicChecks();
    [[nodiscard]] bool isFeedConnected() const;
    void probeCompaction();
    void requestHistorySpan(bool refreshesIfMoved);
    void updateOldestRevision(qint64 revision);
    [[nodiscard]] bool isStale() const;
    [[nodiscard]] ExactUsage::Choice exactUsageOptions(const UsageRequest &wanted, quint64 memberId) const;
    void startSurvey(const UsageRequest &wanted);
    void setSurvey(std::unique_ptr<UsageSurvey> next, const UsageRequest &wanted);
    void dropSurvey();
    [[nodiscard]] std::shared_ptr<const UsageReport> withConnectedMember(UsageReport report) const;
    void storeFinishedReport();

    Session &m_session;
    Link &m_link;
    KeySpace &m_keys;
    ClusterMonitor *const m_monitor;
    std::optional<WriteRates> m_rates;
    QTimer m_timer;

    // The opened snapshot file, or the one downloaded by measureUsageFromSnapshot().
    std::shared_ptr<const SnapshotContents> m_contents;
    UsageSurvey *m_survey = nullptr; // a child of this object
    UsageRequest m_request;
    UsageRequest m_surveyed;
    QUrl m_measuredEndpoint;
    KeyRanges m_surveyedRanges;
    std::shared_ptr<const UsageReport> m_whole;
    std::shared_ptr<const UsageReport> m_forRequest;
    UsageCulprit m_culprit;
    bool m_isOfOtherHistory = false;
    std::map<QByteArray, KnownManager> m_managers; // the last writers of a few Kubernetes objects, by key

    // The times below are steadyNow() values, except m_lastCompaction, which is wall-clock time.
    Call<HistorySpan> m_spanCheck;
    Call<ReadResult> m_compactionProbe;
    bool m_followsCompactions = false;
    qint64 m_probedTime = 0;
    Position m_checkedAt;
    qint64 m_checkedTime = steadyNow();
    qint64 m_mostInUse = 0; // the highest DB size in use since m_checkedTime
    qint64 m_reportedTime = 0;
    qint64 m_oldest = 0; // the oldest revision that is not compacted; 0 = not known
    qint64 m_oldestSince = 0;
    qint64 m_lastCompaction = 0;
};

} // namespace etcdscope
