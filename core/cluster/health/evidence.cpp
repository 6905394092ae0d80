// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/evidence.h"

#include "core/cluster/health/clusterstate.h"

#include <QDateTime>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

constexpr double minSlowFsyncs = 3; // the fewest slow fsyncs that count as a slow disk

/// The number of samples above `seconds`, including the whole bucket that contains `seconds`.
double countAbove(const Histogram &histogram, double seconds)
{
    const auto &counts = histogram.buckets;
    const auto bucket = counts.upper_bound(seconds);
    const double below = bucket == counts.begin() ? 0 : std::prev(bucket)->second;
    return counts.empty() ? 0 : counts.rbegin()->second - below;
}

qint64 revisionOf(const MemberState &one)
{
    return one.status ? one.status->position.value : 0;
}

bool isComparable(const MemberState &one)
{
    return one.answers() && one.status->raftIndex > 0 && one.status->position.isValid();
}

/// Whether the two members cannot have the same history. A raft entry creates at most one revision. So if one
/// member is n entries ahead, it must be 0 to n revisions ahead, whenever each was read.
bool haveConflict(const MemberState &one, const MemberState &other)
{
    const auto conflicts = [](qint64 entries, qint64 revisions) {
        return revisions < std::min<qint64>(entries, 0) || revisions > std::max<qint64>(entries, 0);
    };
    // Whether a few lost writes show depends on which member was read later. So each member is also compared
    // with the other's previous reading.
    const auto conflictsWithFormer = [&](const MemberState &now, const MemberEvidence &former) {
        return former.applied > 0 && now.appliedIndex() > former.applied &&
               conflicts(now.appliedIndex() - former.applied, revisionOf(now) - former.revision);
    };
    return isComparable(other) &&
           (conflicts(one.appliedIndex() - other.appliedIndex(), revisionOf(one) - revisionOf(other)) ||
            conflictsWithFormer(one, other.evidence) || conflictsWithFormer(other, one.evidence));
}

/// Whether a conflict puts the data of `one` in doubt. Without a majority of the voters on its side, it
/// always does. Under load, a member with a few lost writes may conflict with only some others. Then the
/// blame goes to the member whose applied index minus revision is further from that of the others.
bool isOddOneOut(const ClusterState &state, const MemberState &one)
{
    const auto offsetOf = [](const MemberState &member) {
        return member.appliedIndex() - revisionOf(member);
    };
    const auto oddness = [&](const MemberState &member) {
        qint64 distance = 0;
        for (const MemberState &other : state.members)
            distance += isComparable(other) ? std::abs(offsetOf(member) - offsetOf(other)) : 0;
        return std::pair(distance, offsetOf(member));
    };
    const auto agrees = [&one](const MemberState &other) {
        return !other.member.isLearner && isComparable(other) &&
               (&other == &one || !haveConflict(one, other));
    };
    const bool lacksMajority = 2 * std::ranges::count_if(state.members, agrees) <= state.voterCount();
    return std::ranges::any_of(state.members, [&](const MemberState &other) {
        return haveConflict(one, other) &&
               ((lacksMajority && &other != &one) || oddness(one) > oddness(other));
    });
}

/// Updates the evidence that a member's data has diverged. etcd reads revision and applied index separately,
/// so one conflict proves nothing: it takes two readings of an idle member, or five of a busy one.
void checkRevision(const ClusterState &state, MemberState &one)
{
    constexpr int certain = 5;
    MemberEvidence &evidence = one.evidence;
    const int weight = one.appliedIndex() == evidence.applied ? certain - 1 : 1;
    evidence.divergence =
        std::clamp(evidence.divergence + (isOddOneOut(state, one) ? weight : -weight), 0, certain);
    if (evidence.divergence == 0)
        return evidence.diverged.recordPresence(false, one.answeredAt);
    evidence.diverged.since = one.answeredAt;
    evidence.diverged.isConfirmed |= evidence.divergence == certain;
}

void checkReplication(MemberState &one, qint64 committed)
{
    MemberEvidence &evidence = one.evidence;
    const qint64 applied = one.appliedIndex();
    const bool isFirst = evidence.applied == 0;
    const bool isStalled = applied < committed && (isFirst || applied == evidence.applied);
    if (isStalled && applied < evidence.committed)
        evidence.stalled.recordPresence(true, evidence.readingAt);
    evidence.stalled.recordPresence(isStalled, one.answeredAt);
    evidence.applied = applied;
    evidence.revision = revisionOf(one);
    evidence.committed = committed;
}

/// Whether the member follows the cluster's leader. If it denies status requests, this is read from metrics.
bool followsLeader(const ClusterState &state, const MemberState &one)
{
    if (one.answers())
        return one.status->leaderId == state.leaderId;
    if (!one.metrics.empty() && one.metrics.back().second.hasLeader == 0)
        return false;
    const MemberState *const leader = state.find(state.leaderId);
    const bool canLeaderTell = leader && leader != &one && leader->isKnownToRun() && !leader->metrics.empty();
    return !canLeaderTell || leader->metrics.back().second.peer(one.member.id).active > 0;
}

} // namespace

void Symptom::recordPresence(bool isPresent, qint64 time)
{
    if (!isPresent)
        *this = {.absentAt = time};
    else if (since == 0)
        since = time;
    else if (time - since >= patience)
        isConfirmed = true;
}

qint64 DiskTrend::slowDiskWindowMilliseconds()
{
    static const qint64 seconds = qEnvironmentVariableIntValue("ETCDSCOPE_DISK_WINDOW");
    return (seconds > 0 ? seconds : 60) * 1'000;
}

void DiskTrend::begin(const Metrics &metrics, qint64 time)
{
    *this = {};
    add({}, metrics.logSync, 0, time);
    isSinceStart = true;
    // If nearly all fsyncs were slow, the disk has been slow for as long as the member has run.
    const double uptime = double(QDateTime::currentSecsSinceEpoch()) - metrics.startTime;
    if (isLatestSlow && metrics.startTime > 0 && slowCount > 0.9 * countAbove(metrics.logSync, 0))
        slowSince -= qint64(std::clamp(uptime * 1'000, 0.0, double(slowDiskWindowMilliseconds())));
}

void DiskTrend::add(const Histogram &before, const Histogram &now, qint64 interval, qint64 time)
{
    constexpr qint64 longestSuspicion = 300'000;
    constexpr qint64 longestCredit = 5'000; // at most the last 5 s of a first slow interval count as slow
    const double latest = provenPercentile99(before, now);
    if (qIsNaN(latest)) {
        if (!isConfirmed() && time - slowUntil > longestSuspicion)
            *this = {};
        return;
    }
    isLatestSlow = latest > limit;
    if (!isLatestSlow) {
        if (isSinceStart || time - slowUntil >= slowDiskWindowMilliseconds() / 5)
            *this = {};
        return;
    }
    if (slowUntil == 0)
        slowSince = time - std::min(interval, longestCredit);
    slowUntil = time;
    slowCount += countAbove(now, limit) - countAbove(before, limit);
    p99 = latest;
    isSinceStart = false;
}

bool DiskTrend::isConfirmed() const
{
    return slowCount >= minSlowFsyncs && slowUntil - slowSince >= slowDiskWindowMilliseconds();
}

bool DiskTrend::isSuspected() const
{
    return slowCount >= minSlowFsyncs && isLatestSlow && !isConfirmed();
}

void WatcherTrend::add(double watchers, qint64 time)
{
    constexpr double tolerance = 0.98; // the trend survives a 2 % drop, as other clients come and go
    if (since == 0 || watchers < highest * tolerance ||
        time - grewAt > 3 * DiskTrend::slowDiskWindowMilliseconds())
        *this = {.since = time, .grewAt = time, .first = watchers, .highest = watchers};
    if (watchers > highest) {
        highest = watchers;
        grewAt = time;
    }
}

double WatcherTrend::growth() const
{
    return grewAt - since >= 10 * DiskTrend::slowDiskWindowMilliseconds() && highest >= 1.5 * first
               ? highest - first
               : 0;
}

bool MemberEvidence::hasUnconfirmedSymptom() const
{
    return failingReads.isSuspected() || otherList.isSuspected() || otherLeader.isSuspected() ||
           stalled.isSuspected() || diverged.isSuspected();
}

void compareMembers(ClusterState &state)
{
    qint64 committed = 0;
    for (const MemberState &one : state.members) {
        if (one.answers())
            committed = std::max({committed, one.status->raftIndex, one.appliedIndex()});
    }
    // Compare nothing while a member's first answer is still awaited.
    const bool isAsking =
        std::ranges::count(state.members, MemberState::Reach::Asking, &MemberState::reach) > 0;
    const auto isNew = [isAsking](const MemberState &one) {
        return !isAsking && one.isKnownToRun() && one.answeredAt != one.evidence.readingAt;
    };
    for (MemberState &one : state.members) {
        if (isNew(one) && isComparable(one))
            checkRevision(state, one);
    }
    for (MemberState &one : state.members) {
        if (!isNew(one))
            continue;
        one.evidence.otherLeader.recordPresence(state.leaderId != 0 && !followsLeader(state, one),
                                                one.answeredAt);
        if (one.answers() && one.appliedIndex() > 0)
            checkReplication(one, committed);
        else
            one.evidence.stalled = one.evidence.diverged = {};
        one.evidence.readingAt = one.answeredAt;
    }
}

} // namespace etcdscope
