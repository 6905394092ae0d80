// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"

#include <QStringList>

#include <vector>

namespace etcdscope {

class RevisionClock;
struct KnownCluster;
struct LogDigest;

/// The events and charts of one time range, for the timeline page and the report. A plain value.
struct TimelineExcerpt
{
    TimeSpan span = {};
    /// The events that overlap `span`, oldest first. An event that is both recorded and logged appears once.
    /// Log events without a time come first.
    std::vector<TimelineEvent> events = {};
    qint64 droppedEvents = 0;               ///< how many old events were dropped because of the limits
    std::vector<TimeSpan> unseen = {};      ///< the periods that neither the tab nor a log covers
    std::vector<TimelineChart> charts = {}; ///< in the order of their kinds; none is empty
    /// The periods that only a log covers, so their bursts, deletions and metrics are unknown. Empty if there
    /// is no recorded timeline.
    std::vector<TimeSpan> onlyLogged = {};
    qint64 recordedSince = 0; ///< when the recording began; 0 = nothing is recorded
    /// The paths of logs whose member ids are all unknown to the cluster. Their events get no revisions and
    /// are not merged with other events, and these logs fill no gaps in the recording.
    QStringList foreignLogs = {};
};

/// The inputs of an excerpt. Each pointer may be null.
struct TimelineSources
{
    const Timeline *timeline = nullptr;
    const LogDigest *logs = nullptr;
    const RevisionClock *clock = nullptr;  ///< looks up the revision at an event's time
    const KnownCluster *cluster = nullptr; ///< gives names to members that logs know only by their ids
};

/// The span from the first to the last moment that `sources` cover. Both ends are 0 if they cover nothing.
[[nodiscard]] TimeSpan wholeSpanOf(const TimelineSources &sources);

/// Collects the events and charts of `span`, with about `points` per line. Fast enough for the GUI thread.
[[nodiscard]] TimelineExcerpt excerptOf(const TimelineSources &sources, TimeSpan span, int points);

} // namespace etcdscope
