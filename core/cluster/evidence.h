// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/metrics.h"

#include <QtGlobal>

namespace etcdscope {

struct ClusterState;

/// A condition that is normal for a moment, as during an election, and a failure if it lasts. Times are as
/// steadyNow().
struct Symptom
{
    static constexpr qint64 patience = 2'500; ///< milliseconds

    qint64 absentAt = 0; ///< when it was last ruled out; 0 = never
    qint64 since = 0;    ///< 0 = it is not present
    bool isConfirmed = false;

    void note(bool isPresent, qint64 time);
    [[nodiscard]] bool isSuspected() const { return since != 0 && !isConfirmed; }
};

/// How long a member's WAL fsync p99 has been above the limit. Time without writes says nothing either way.
struct DiskTrend
{
    static constexpr double limit = 0.1; ///< seconds
    /// A minute, in milliseconds. Tests shorten it with ETCDSCOPE_DISK_WINDOW, in seconds.
    [[nodiscard]] static qint64 window();

    qint64 slowSince = 0;
    qint64 slowUntil = 0;
    double slowCount = 0;
    double p99 = 0; ///< of the last slow interval, as provenPercentile99()
    bool isLatestSlow = false;
    bool isSinceStart = false; ///< only the totals since the member's start are known

    /// Takes the first metrics of a process.
    void begin(const Metrics &metrics, qint64 time);
    /// Takes the fsyncs between two readings that are `interval` milliseconds apart.
    void add(const Histogram &before, const Histogram &now, qint64 interval, qint64 time);
    [[nodiscard]] bool isConfirmed() const;
    [[nodiscard]] bool isSuspected() const;
};

/// How long a member's watchers have done nothing but grow, as they do when a client never cancels them.
struct WatcherTrend
{
    qint64 since = 0;
    qint64 grewAt = 0;
    double first = 0;
    double highest = 0;

    void add(double watchers, qint64 time);
    /// By how many they have grown; 0 unless that is by half, and over ten times DiskTrend::window().
    [[nodiscard]] double growth() const;
};

/// What several readings have shown of one member.
struct MemberEvidence
{
    Symptom failingReads;
    Symptom otherList;   ///< it lists other members than the cluster does
    Symptom otherLeader; ///< it does not follow the cluster's leader
    Symptom stalled;     ///< it applies nothing, although it lacks committed entries
    Symptom diverged;    ///< its revision does not fit its applied index, compared with the other members
    bool areReadsRefused = false;

    qint64 readingAt = 0;
    qint64 applied = 0; ///< at that reading
    qint64 revision = 0;
    qint64 committed = 0; ///< the highest index of any member at that reading
    int divergence = 0;   ///< rises with each conflicting reading, and falls with each other one

    /// More readings will soon settle a question.
    [[nodiscard]] bool isInDoubt() const;
};

/// Compares each member that has a new status with the others, and updates its evidence.
void compareMembers(ClusterState &state);

} // namespace etcdscope
