// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/metrics.h"

#include <QtGlobal>

namespace etcdscope {

struct ClusterState;

/// A condition that is normal for a moment, as during an election, but a failure if it lasts. Times come from
/// steadyNow().
struct Symptom
{
    static constexpr qint64 patience = 2'500; ///< milliseconds until a symptom is confirmed

    qint64 absentAt = 0; ///< when it was last seen to be absent; 0 = never
    qint64 since = 0;    ///< when it appeared; 0 = it is not present
    bool isConfirmed = false;

    void recordPresence(bool isPresent, qint64 time);
    [[nodiscard]] bool isSuspected() const { return since != 0 && !isConfirmed; }
};

/// Tracks how long a member's WAL fsync p99 has been above the limit. An interval without writes counts as
/// neither slow nor fast.
struct DiskTrend
{
    static constexpr double limit = 0.1; ///< a WAL fsync p99 above this many seconds is slow
    /// How long a disk must be slow to be reported: 60,000 ms. Tests set ETCDSCOPE_DISK_WINDOW, in seconds.
    [[nodiscard]] static qint64 slowDiskWindowMilliseconds();

    qint64 slowSince = 0;
    qint64 slowUntil = 0;
    double slowCount = 0;
    double p99 = 0; ///< provenPercentile99() of the last slow interval
    bool isLatestSlow = false;
    bool isSinceStart = false; ///< the figures are totals since the member started, not of a recent interval

    /// Restarts the trend from the first metrics of a server process, which cover its whole uptime.
    void begin(const Metrics &metrics, qint64 time);
    /// Adds the fsyncs between two readings that are `interval` milliseconds apart.
    void add(const Histogram &before, const Histogram &now, qint64 interval, qint64 time);
    [[nodiscard]] bool isConfirmed() const;
    [[nodiscard]] bool isSuspected() const;
};

/// Tracks how long a member's watcher count has only grown, as it does when a client never cancels watches.
struct WatcherTrend
{
    qint64 since = 0;
    qint64 grewAt = 0;
    double first = 0;
    double highest = 0;

    void add(double watchers, qint64 time);
    /// How much the count has risen; 0 unless that is 50 % or more, over at least ten minutes.
    [[nodiscard]] double growth() const;
};

struct MemberEvidence
{
    Symptom failingReads;
    Symptom otherList;   ///< the member's own member list differs from the cluster's
    Symptom otherLeader; ///< it does not follow the cluster's leader
    Symptom stalled;     ///< the member applies no raft entries, although it lacks committed ones
    Symptom diverged;    ///< its revision does not fit its applied index, compared with the other members
    bool areReadsRefused = false;
    /// It serves no linearizable read and its counters stand still, so what it says of a leader is outdated.
    bool isStale = false;
    qint64 counters = 0; ///< the sum of its term and indexes
    qint64 movedAt = 0;  ///< when `counters` was first seen with this value

    qint64 readingAt = 0;
    qint64 applied = 0; ///< the applied index at `readingAt`
    qint64 revision = 0;
    qint64 committed = 0; ///< the highest raft index of any member at `readingAt`
    int divergence = 0;   ///< 0 to 5: rises with each sign of `diverged`, falls without; 5 confirms it

    /// Whether a symptom is present but not confirmed yet, so that further readings are needed.
    [[nodiscard]] bool hasUnconfirmedSymptom() const;
};

/// Compares each member that has a new status with the others, and updates its evidence.
void compareMembers(ClusterState &state);

} // namespace etcdscope
