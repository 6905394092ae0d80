// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"

#include <QStringList>

#include <vector>

namespace etcdscope {

class RevisionClock;
struct KnownCluster;
struct LogDigest;

/// What the page and the report show of one span. A plain value.
struct TimelineExcerpt
{
    TimeSpan span = {};
    /// Those that touch the span, oldest first. What both the tab and a log tell of is there once.
    std::vector<TimelineEvent> events = {};
    qint64 eventsWithoutTime = 0;           ///< of logs; they are first in `events`, with the times 0
    qint64 droppedEvents = 0;               ///< older ones, beyond the limits
    std::vector<TimeSpan> unseen = {};      ///< nobody looked, and no log covers them
    std::vector<TimelineChart> charts = {}; ///< in the order of their kinds; none is empty
    /// The tab did not look, but a log covers them. Logs have no bursts, deletions or figures. Empty without
    /// a timeline.
    std::vector<TimeSpan> onlyLogged = {};
    qint64 recordedSince = 0; ///< when the tab first looked; 0 = never
    /// The paths of logs that name member ids, of which the cluster has none. Their events are joined with no
    /// others and have no revisions, and they cover no time.
    QStringList foreignLogs = {};
};

/// Each may be null.
struct TimelineSources
{
    const Timeline *timeline = nullptr;
    const LogDigest *logs = nullptr;
    const RevisionClock *clock = nullptr;  ///< gives revisions to the events of logs
    const KnownCluster *cluster = nullptr; ///< gives names to members that logs know only by their ids
};

/// From the first to the last moment of which something is known; both 0 if there is none.
[[nodiscard]] TimeSpan wholeSpanOf(const TimelineSources &sources);

/// Quick enough for the window's thread.
[[nodiscard]] TimelineExcerpt excerptOf(const TimelineSources &sources, TimeSpan span, int points);

} // namespace etcdscope
