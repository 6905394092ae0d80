// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/timeline/appobserver.h"
#include "core/timeline/ownwrites.h"
#include "core/timeline/rangedeletions.h"
#include "core/timeline/revisionchanges.h"
#include "core/timeline/surgedetector.h"
#include "core/timeline/timelineevent.h"

#include <QObject>

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

class KeySpace;
class Timeline;

/// The part of a WriteObserver for the keys of one API: the events from their watch and their journal.
///
/// The watch may bring a write of this session before its answer does. So changes wait for a second or two,
/// until it is known whose they are.
class KeysObserver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeysObserver)

public:
    /// The revisions of a timeline and its figure WrittenBytes are those of the keys that are `isMain`.
    KeysObserver(KeySpace &keys, Timeline &timeline, bool isMain);

    [[nodiscard]] const KeySpace &keys() const { return m_keys; }
    /// This session has made `revision`.
    void noteOwnRevision(qint64 revision);
    /// Call this once a second. Changes that arrived from `undecidedSince` on may still turn out to be of
    /// this session. Both times are milliseconds since 1970.
    void tick(qint64 now, qint64 undecidedSince);

private:
    /// A surge of deletions, with what the store has said about its leases.
    struct Deletions
    {
        Surge surge;
        quint64 eventId = 0;
        size_t askedLeases = 0;
        qint64 endedLeases = 0;
    };

    /// The store was at `revision` at `time`, give or take a second.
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

    void takeWatched(const WatchedChanges &changes);
    void noteMissed();
    void judgeOldest();
    void countBytesAnew();
    void noteCut();
    void addWrittenBytes();
    void takeBurst(const Surge &surge);
    void takeDeletions(const Surge &surge);
    void checkLeases(qint64 now);
    void publishDeletions(Deletions &deletions);
    void publishNamespaces(const RevisionChanges &changes);
    void publishOfApp(TimelineEvent &event);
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
    std::vector<Deletions> m_deletions; // that go on, or whose leases are still to be checked
    Call<std::vector<qint64>> m_leaseCheck;
    qint64 m_leasesAskedAt = 0;
    std::optional<TimelineEvent> m_missed; // until the feed watches again

    qint64 m_tickedAt = 0;  // as steadyNow()
    qint64 m_lateUntil = 0; // likewise; this program has stood still
    bool m_wasWatched = false;
    bool m_hasRevisions = true; // false while the events of a former history are ended

    std::deque<Cut> m_cuts;        // the spans between them wait for the watch
    std::deque<Written> m_written; // the judged revisions that are in no figure yet
    qint64 m_countedAfter = 0;     // m_written may lack revisions up to this one
};

} // namespace etcdscope
