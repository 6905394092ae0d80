// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/differingkeys.h"
#include "core/cluster/findings.h"
#include "core/logs/logdigest.h"
#include "core/store/snapshotinfo.h"
#include "core/timeline/timelineexcerpt.h"
#include "core/tunnel/tunnelsettings.h"
#include "core/usage/usagereport.h"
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

/// What a report is made of. A plain value, which a worker may read. It has whole names of keys; `keyLevel`
/// says how much of them is published.
struct ReportFacts
{
    struct Snapshot
    {
        SnapshotFacts facts = {};
        SnapshotInfo::Checksum checksum = SnapshotInfo::Checksum::Absent;
        std::shared_ptr<const MemberFiles> member = {}; ///< null unless it is a data directory
        bool isChecksumCut = false;
        qint64 extraBytes = 0; ///< after the checksum
        qint64 keys = 0;
    };

    /// The name of the connection, and its cluster or snapshot as it is now. Requires an open session.
    void takeSession(Session &session);
    void takeLogs(const LogSet &set);
    /// The part of `sources` in `span`; all that they know if `span` is empty.
    void takeTimeline(const TimelineSources &sources, TimeSpan span);
    /// The newest survey, or why there is none.
    void takeUsage(const SessionUsage &of);

    /// "2026-03-01 14:02:07" of milliseconds since 1970; "unknown" for 0.
    [[nodiscard]] QString timeText(qint64 moment) const;
    /// The same, or "between 2026-03-01 14:02:07 and 14:02:12".
    [[nodiscard]] QString timesText(qint64 earliest, qint64 latest) const;
    /// The name of a member that a log knows only by its ID, if the cluster has it; otherwise `logged`.
    [[nodiscard]] QString memberName(const QString &logged) const;
    /// The event with as much of its key as `keyLevel` allows.
    [[nodiscard]] TimelineEvent shown(TimelineEvent event) const;

    QDateTime time = QDateTime::currentDateTimeUtc();
    int utcOffset = 0; ///< seconds. One offset for all times keeps their order when the clocks are changed.
    KeyLevel keyLevel = {};
    bool isOfVerb = false; ///< the cluster was read once, and advice names options
    QString name = {};

    std::optional<Snapshot> snapshot = {};
    std::optional<ClusterState> cluster = {}; ///< empty = none was asked
    QString endpoint = {};
    QUrl endpointUrl = {}; ///< `endpoint`, in the form of MemberState::endpoint
    bool hasTunnel = false;
    TunnelSettings::Kind tunnel = TunnelSettings::Kind::None;
    bool isV3 = true;                ///< the v2 API tells neither alarms nor usage
    bool isKine = false;             ///< it has answered a read; there is no `cluster`
    QSet<quint64> withoutLogin = {}; ///< the members to which the session's login was not sent
    std::optional<DifferingKeys> differingKeys = {};

    TimelineExcerpt timeline = {};
    std::shared_ptr<const LogDigest> logs = {}; ///< may be null
    QHash<QString, int> logZones = {};          ///< by path: the offset that was taken for times without one
    QStringList logCopies = {};                 ///< as LogSet::copies()
    bool isReadingLogs = false;

    std::shared_ptr<const UsageReport> usage = {}; ///< may be null
    QString usageFailure = {};
    bool isUsageOld = false;
    std::vector<ClusterFinding> usageNotes = {};
};

/// "UTC", "UTC+01:00", of an offset in seconds.
[[nodiscard]] QString zoneText(int utcOffset);

} // namespace etcdscope
