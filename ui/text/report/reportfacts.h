// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/analysis/usage/usagereport.h"
#include "core/client/tunnel/tunnelsettings.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/divergence/differingkeys.h"
#include "core/cluster/health/findings.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/report/reportprivacy.h"

#include <QDateTime>
#include <QHash>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class LogSet;
class Session;
class SessionUsage;
struct MemberFiles;

/// All input data of a report. It is a plain value, so a worker thread may read a copy. It holds full key
/// names; `keyLevel` says how much of each name the report shows.
struct ReportFacts
{
    struct Snapshot
    {
        SnapshotFacts facts = {};
        SnapshotInfo::Checksum checksum = SnapshotInfo::Checksum::Absent;
        std::shared_ptr<const MemberFiles> member = {}; ///< null unless it is a data directory
        bool isChecksumCut = false;
        qint64 extraBytes = 0; ///< unexpected bytes that follow the checksum
        qint64 keys = 0;
    };

    /// Copies the connection's name and the current state of its cluster or snapshot. `session` must be open.
    void captureSession(Session &session);
    void captureLogs(const LogSet &set);
    /// Copies the events and charts of `sources` that lie in `span`, or all of them if `span` is empty.
    void captureTimeline(const TimelineSources &sources, TimeSpan span);
    /// Copies the newest analysis of database usage, and the error text if the last analysis failed.
    void captureUsage(const SessionUsage &of);

    /// Formats milliseconds since 1970 as "2026-03-01 14:02:07". Returns "unknown" for 0.
    [[nodiscard]] QString timeText(qint64 moment) const;
    /// "between 2026-03-01 14:02:07 and 14:02:12", or just one time if both fall into the same second.
    [[nodiscard]] QString timesText(qint64 earliest, qint64 latest) const;
    /// Maps a member ID from a log to the member's name. Returns `logged` if the cluster has no such member.
    [[nodiscard]] QString memberName(const QString &logged) const;
    /// Makes an event safe to publish: cuts its key to `keyLevel`, and removes values and logins.
    [[nodiscard]] TimelineEvent redactedEvent(TimelineEvent event) const;

    QDateTime time = QDateTime::currentDateTimeUtc();
    int utcOffset = 0; ///< in seconds; one offset keeps all times in order across a DST change
    KeyLevel keyLevel = {};
    bool isOfVerb = false; ///< made by the `report` subcommand: one short reading; advice names CLI options
    QString name = {};

    std::optional<Snapshot> snapshot = {};
    std::optional<ClusterState> cluster = {}; ///< empty = the report is not about a live cluster
    QString endpoint = {};
    QUrl endpointUrl = {}; ///< `endpoint` as a URL, to compare with MemberState::endpoint
    bool hasTunnel = false;
    TunnelSettings::Kind tunnel = TunnelSettings::Kind::None;
    bool isV3 = true;                ///< the v2 API reports neither alarms nor database usage
    bool isKine = false;             ///< the server is a reachable kine; `cluster` is then empty
    QSet<quint64> withoutLogin = {}; ///< the members to which the session's login was not sent
    std::optional<DifferingKeys> differingKeys = {};

    TimelineExcerpt timeline = {};
    std::shared_ptr<const LogDigest> logs = {}; ///< may be null
    QHash<QString, int> logZones = {};          ///< by path: the UTC offset assumed for times without one
    QStringList logCopies = {};                 ///< paths of logs skipped as duplicates of another log
    bool isReadingLogs = false;

    std::shared_ptr<const UsageReport> usage = {}; ///< may be null
    QString usageFailure = {};
    bool isUsageOld = false;
    std::vector<ClusterFinding> usageNotes = {};
};

/// Formats an offset in seconds as "UTC" or "UTC+01:00".
[[nodiscard]] QString zoneText(int utcOffset);

} // namespace etcdscope
