// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/appobserver.h"
#include "core/analysis/timeline/ownwrites.h"
#include "core/analysis/timeline/rangedeletions.h"
#include "core/analysis/timeline/revisionchanges.h"
#include "core/analysis/timeline/surgedetector.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/base/async/call.h"

#include <QObject>

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

class KeySpace;
class Timeline;

/// Creates timeline events from the watch, and from the journal of this session's writes, for one API.
///
/// The watch may deliver this session's own write before the response to that write arrives. So changes are
/// queued for a second or two, until it is known who made them.
class KeysObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeysObserver)

public:
    /// A session may have one observer for v3 and one for v2. Only the one with `isMain` gives its events a
    /// revision and fills the WrittenBytes chart.
    KeysObserver(KeySpace &keys, Timeline &timeline, bool isMain);

    /// Marks `revision` as written by this session, so that it is not counted as another client's change.
    void addOwnRevision(qint64 revision);
    /// Call this once a second. Changes that arrived at or after `undecidedSince` stay queued, because they
    /// may still turn out to be this session's own. Both times are milliseconds since 1970.
    void tick(qint64 now, qint64 undecidedSince);

private:
    /// A surge of deletions, with how many of its leases were checked and how many of those have ended.
    struct Deletions
    {
        Surge surge;
        quint64 eventId = 0;
        size_t askedLeases = 0;
        qint64 endedLeases = 0;
    };

    /// A boundary between points of the WrittenBytes chart: the store was at `revision` within 1 s of `time`.
    struct Cut
    {
        qint64 time = 0;
        qint64 revision = 0;
    };
    struct Written
    {
        qint64 revision = 0;
        qint64 bytes = 0;
    };

    void queueChanges(const WatchedChanges &changes);
    void updateMissedChangesEvent();
    void processOldestRevision();
    void resetWrittenBytes();
    void addChartBoundary();
    void addWrittenBytesToChart();
    void publishBurst(const Surge &surge);
    void updateDeletionSurge(const Surge &surge);
    void countEndedLeasesOfSurge(qint64 now);
    void publishDeletions(Deletions &deletions);
    void publishDeletedNamespaces(const RevisionChanges &changes);
    void publishAppEvent(TimelineEvent &event);
    void publish(TimelineEvent &event);
    void forgetHistory();

    KeySpace &m_keys;
    Timeline &m_timeline;
    const bool m_isMain;
    RevisionQueue m_queue;
    std::set<qint64> m_ownRevisions;
    OwnWrites m_ownWrites;
    RangeDeletions m_rangeDeletions;
    SurgeDetector m_puts;
    SurgeDetector m_deletes;
    AppObserver m_apps;
    quint64 m_burstNumber = 0;
    quint64 m_burstId = 0;
    std::vector<Deletions> m_deletions; // surges that are ongoing, or whose leases are still to be checked
    Call<std::vector<qint64>> m_leaseCheck;
    qint64 m_leasesAskedAt = 0;
    std::optional<TimelineEvent> m_missed; // the ongoing ChangesMissed event, if any

    qint64 m_tickedAt = 0;  // the time of the last tick(), by steadyNow()
    qint64 m_lateUntil = 0; // changes before this steadyNow() time count as late; set after sleep
    bool m_wasWatched = false;
    bool m_hasRevisions = true; // false during forgetHistory(), so that its events get no revisions

    std::deque<Cut> m_cuts;        // WrittenBytes boundaries that still await their chart point
    std::deque<Written> m_written; // the bytes of each revision that is not yet in the WrittenBytes chart
    qint64 m_countedAfter = 0;     // m_written is complete only for revisions above this one
};

} // namespace etcdscope
