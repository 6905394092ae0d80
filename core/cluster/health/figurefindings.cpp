// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/figurefindings.h"

#include <algorithm>
#include <tuple>

// An unknown figure is NaN, so every comparison with it is false.

namespace etcdscope {

namespace {

constexpr double minFailedCalls = 5; // fewer failures give no finding, even if they exceed 1 % of all calls

/// By how much a counter has risen in the last minute.
double increaseOf(const MemberState &member, double Metrics::*counter)
{
    return member.metrics.empty()
               ? 0
               : member.metrics.back().second.*counter - member.metrics.front().second.*counter;
}

void addSpaceFindings(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    using enum ClusterFinding::Kind;
    const double size = member.now[Figure::DatabaseSize];
    const double inUse = member.now[Figure::DatabaseInUse];
    const double share = size / member.now[Figure::Quota];
    if (share > alertLimits::quotaShare)
        findings.push_back({.kind = NearQuota, .memberId = member.member.id, .figure = share});
    // Report unused space early if the DB nears its quota. Above quotaShare, NearQuota advises defragmenting.
    const bool approachesQuota = share > alertLimits::highQuotaShare && share <= alertLimits::quotaShare;
    if (inUse < size * alertLimits::inUseShare && (inUse > alertLimits::leastInUse || approachesQuota))
        findings.push_back({.kind = Unused, .memberId = member.member.id, .figure = size - inUse});
}

void addDiskFindings(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    using enum ClusterFinding::Kind;
    constexpr double minSlowSamples = 3; // fewer slow samples give no finding, even if the p99 is high
    for (const auto &[kind, figure, histogram, limit, criticalLimit] :
         {std::tuple{SlowLog, Figure::LogSync, &Metrics::logSync, alertLimits::logSync,
                     alertLimits::criticalLogSync},
          {SlowCommit, Figure::Commit, &Metrics::commit, alertLimits::commit, qInf()}}) {
        double p99 = member.now[figure];
        if (p99 > limit && !member.metrics.empty()) {
            const Histogram &before = member.metrics.front().second.*histogram;
            const Histogram &now = member.metrics.back().second.*histogram;
            if (countNearOrAbove(before, now, limit) < minSlowSamples)
                continue;
            p99 = provenPercentile99(before, now);
        }
        if (p99 > limit)
            findings.push_back(
                {kind, p99 > criticalLimit ? Severity::Critical : Severity::Warning, member.member.id, p99});
    }
}

/// Whether no call has failed in the last seconds. The failed share covers a minute, so it stays high longer.
bool haveCallsRecovered(const MemberState &member)
{
    constexpr qint64 calm = 9'000; // milliseconds without a failed call: about two readings
    const auto &[time, newest] = member.metrics.back();
    return std::ranges::any_of(member.metrics,
                               [since = time - calm, failed = newest.failedCalls](const auto &older) {
                                   return older.first <= since && older.second.failedCalls == failed;
                               });
}

void addFailedCalls(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    const double failed = increaseOf(member, &Metrics::failedCalls);
    const double share = failed / std::max(increaseOf(member, &Metrics::calls), 1.0);
    // Skip a member that denies our status requests, because some etcd versions count those as failed calls.
    if (!member.answers() || failed < minFailedCalls || share <= alertLimits::failedShare)
        return;
    const Severity severity = haveCallsRecovered(member)                 ? Severity::Note
                              : share > alertLimits::criticalFailedShare ? Severity::Critical
                                                                         : Severity::Warning;
    findings.push_back({ClusterFinding::Kind::FailedCalls, severity, member.member.id, share});
}

double writeCallsOf(const Metrics &metrics)
{
    double calls = 0;
    for (const auto &[method, count] : metrics.callsByMethod)
        calls += method == "Put" || method == "Txn" ? count : 0;
    return calls;
}

/// Reports a high share of rejected writes if their count rose at three readings: a probe of --max-txn-ops,
/// such as ours, causes only one short burst. Reads are not counted, or our own denied ones would be.
void addRejectedWrites(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    if (!hasSeveralRejectedWrites(member))
        return;
    constexpr int minRises = 3;
    const auto &readings = member.metrics;
    int rises = 0;
    for (size_t i = 1; i < readings.size(); ++i)
        rises += readings[i].second.rejectedWrites > readings[i - 1].second.rejectedWrites ? 1 : 0;
    const double rejected = increaseOf(member, &Metrics::rejectedWrites);
    const double writes = writeCallsOf(readings.back().second) - writeCallsOf(readings.front().second);
    const double share = rejected / std::max(writes, rejected);
    if (rises >= minRises && share > alertLimits::failedShare)
        findings.push_back(
            {.kind = ClusterFinding::Kind::RejectedWrites, .memberId = member.member.id, .figure = share});
}

void addWatcherFindings(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    using enum ClusterFinding::Kind;
    constexpr double manyWatchers = 1'000;
    if (const double growth = member.watchers.growth(); growth >= manyWatchers)
        findings.push_back({WatchersGrow, growth >= 10 * manyWatchers ? Severity::Warning : Severity::Note,
                            member.member.id, growth});
    if (member.metrics.size() < 2)
        return;
    // Report slow watchers only if two readings show them: a watch from an old revision is slow at first.
    const Metrics &newest = member.metrics.back().second;
    const Metrics &previous = member.metrics[member.metrics.size() - 2].second;
    if (const double slow = std::min({newest.slowWatchers, previous.slowWatchers, newest.watchers}); slow > 0)
        findings.push_back({.kind = SlowWatchers, .memberId = member.member.id, .figure = slow});
}

/// Warns if the open files approach the limit minus the file descriptors that etcd reserves for itself.
void addOpenFiles(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    constexpr double reservedFiles = 150;
    constexpr double warningShare = 0.9;
    if (member.metrics.empty())
        return;
    const Metrics &metrics = member.metrics.back().second;
    const double limit = metrics.maxOpenFiles;
    const double usable = limit > reservedFiles ? limit - reservedFiles : limit;
    if (limit > 0 && metrics.openFiles >= usable * warningShare)
        findings.push_back({.kind = ClusterFinding::Kind::OpenFiles,
                            .memberId = member.member.id,
                            .figure = metrics.openFiles});
}

} // namespace

void addFigureFindings(std::vector<ClusterFinding> &findings, const MemberState &member)
{
    constexpr double maxBehind = 1'000; // a member that lags by more raft entries is reported
    if (const double behind = member.now[Figure::Behind]; behind > maxBehind)
        findings.push_back(
            {.kind = ClusterFinding::Kind::Behind, .memberId = member.member.id, .figure = behind});
    addSpaceFindings(findings, member);
    addDiskFindings(findings, member);
    addFailedCalls(findings, member);
    addRejectedWrites(findings, member);
    addWatcherFindings(findings, member);
    addOpenFiles(findings, member);
}

void addHighQuotaUse(std::vector<ClusterFinding> &findings, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    ClusterFinding fullest{.kind = HighQuotaUse, .figure = alertLimits::highQuotaShare};
    for (const MemberState &one : state.members) {
        const double share = one.now[Figure::DatabaseSize] / one.now[Figure::Quota];
        if (one.isKnownToRun() && share >= fullest.figure)
            fullest = {.kind = HighQuotaUse, .memberId = one.member.id, .figure = share};
    }
    const auto isOfSpace = [](const ClusterFinding &one) {
        return one.kind == NoSpace || one.kind == NearQuota || one.kind == FillsUp || one.kind == Unused;
    };
    if (fullest.memberId != 0 && std::ranges::none_of(findings, isOfSpace))
        findings.push_back(fullest);
}

bool hasSeveralRejectedWrites(const MemberState &member)
{
    return increaseOf(member, &Metrics::rejectedWrites) >= minFailedCalls;
}

} // namespace etcdscope
