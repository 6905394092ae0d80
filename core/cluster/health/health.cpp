// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/health.h"
#include "core/cluster/health/clockdrift.h"
#include "core/cluster/health/divergence/divergence.h"

#include <QDateTime>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the check that fails because of this finding; empty = none.
std::optional<Health::Kind> failedCheck(const ClusterFinding &finding)
{
    const bool isStillValid = finding.certificate.end.isValid() && finding.figure > 0;
    return isStillValid ? std::nullopt : ClusterFinding::traitsOf(finding.kind).check;
}

bool makesUnhealthy(const ClusterFinding &finding)
{
    return finding.severity == Severity::Critical && finding.is(FindingTraits::MakesUnhealthy);
}

/// Whether this member answers, but cannot give the evidence for this check however long we wait.
bool cannotGiveEvidence(Health::Kind kind, const MemberState &one)
{
    using enum Health::Kind;
    if (!one.answers())
        return false;
    if (kind == Space || kind == Disk)
        return one.lacksMetrics;
    return (kind == Alarms && one.status->databaseInUse == 0) ||
           (kind == Reads && one.evidence.areReadsRefused);
}

void countCoverage(Health &health, const ClusterState &state)
{
    const ClusterGraph graph = state.graph();
    std::set<Health::Kind> gaps;
    for (size_t i = 0; i < state.members.size(); ++i) {
        const MemberState &one = state.members[i];
        bool isWhole = true;
        bool isCovered = true;
        for (const Health::Check &check : health.checks) {
            if (check.members[i].outcome != Health::Outcome::NotChecked ||
                (check.kind == Health::Kind::Hashes && !state.hashes.isRequired))
                continue;
            isWhole = false;
            if (cannotGiveEvidence(check.kind, one))
                gaps.insert(check.kind);
            else
                isCovered = false;
        }
        if (isWhole)
            health.checkedMembers.push_back(one.member.id);
        health.coveredCount += isCovered ? 1 : 0;
        health.connectedCount += !isCovered && graph.isConnected(one.member.id) ? 1 : 0;
        health.time = std::max(health.time, one.answeredAt);
    }
    health.gaps = {gaps.begin(), gaps.end()};
}

bool isApplicable(Health::Kind kind, const ClusterState &state, const MemberState &one)
{
    using enum Health::Kind;
    const Metrics *const metrics = one.metrics.empty() ? nullptr : &one.metrics.back().second;
    switch (kind) {
    case Reads:
        return !one.member.isLearner;
    case Revisions:
    case Alarms:
        return !state.isV2;
    case Space: // older servers do not publish their quota
        return !state.isV2 && (!metrics || metrics->quota > 0);
    case Disk:
        return !metrics || !metrics->logSync.buckets.empty();
    case Hashes:
        return !state.isV2 && !one.member.isLearner;
    case Clocks:
        return canCompareClock(state, one);
    default:
        return true;
    }
}

/// Returns when this running member last gave evidence that it passes the check; 0 = never.
qint64 lastPassedAt(Health::Kind kind, const ClusterState &state, const MemberState &one)
{
    using enum Health::Kind;
    const qint64 statusAt = one.answers() ? one.answeredAt : 0;
    switch (kind) {
    case Reachable:
        return one.answeredAt;
    case OneCluster:
        return one.answers() ? one.evidence.otherList.absentAt : 0;
    case Leader:
        return one.answers() && state.leaderId != 0 ? one.evidence.otherLeader.absentAt : 0;
    case Reads:
        return one.evidence.failingReads.absentAt;
    case Replication:
        return one.evidence.stalled.absentAt;
    case Revisions:
        return one.evidence.diverged.isConfirmed ? 0 : one.evidence.diverged.absentAt;
    case Alarms: // only a status with databaseInUse (etcd 3.4 and later) includes the alarms
        return one.answers() && one.status->databaseInUse > 0 ? statusAt : state.alarmsAskedAt;
    case Space:
        return qIsNaN(one.now[Figure::DatabaseSize] / one.now[Figure::Quota]) ? 0 : one.answeredAt;
    case Disk:
        return one.metrics.empty() || one.disk.isSuspected() || one.disk.isConfirmed()
                   ? 0
                   : one.metrics.back().first;
    case Clocks:
        return clockDriftOf(state, one) != 0 ? 0 : one.metrics.back().first;
    case Hashes:
        const HashCheck &check = state.hashes;
        const bool hasEnoughHashes =
            check.open == 0 && std::ssize(check.hashes) >= std::min(state.voterCount(), 2);
        const bool isJudged =
            hasEnoughHashes && check.isComparable() && !hasMinorityHash(state, one.member.id);
        return isJudged && check.hashes.contains(one.member.id) ? check.time : 0;
    }
    return 0;
}

void addFailure(Health::Check &check, const ClusterFinding &finding, const ClusterState &state)
{
    using enum Health::Outcome;
    check.outcome = Failed;
    const auto stray = std::ranges::find(state.strays, finding.endpoint, &StrayEndpoint::endpoint);
    if (const MemberState *const one = state.find(finding.memberId)) {
        Health::MemberResult &result = check.members[size_t(one - state.members.data())];
        if (result.failure)
            return;
        result.outcome = Failed;
        result.failure = finding;
        if (check.kind != Health::Kind::Hashes)
            result.time =
                stray != state.strays.end() ? stray->time : std::max(one->answeredAt, one->unansweredAt);
    } else if (stray != state.strays.end()) {
        check.members.push_back({0, stray->endpoint, Failed, stray->time, finding});
    } else if (!check.failure) {
        check.failure = finding;
    }
}

Health::Check runCheck(Health::Kind kind, const ClusterState &state,
                       const std::vector<ClusterFinding> &findings)
{
    using enum Health::Outcome;
    Health::Check check{kind, state.isListed ? NotApplicable : NotChecked};
    for (const MemberState &one : state.members) {
        const bool applies = isApplicable(kind, state, one);
        qint64 time = applies && one.isKnownToRun() ? lastPassedAt(kind, state, one) : 0;
        if (const StrayEndpoint *const stray = state.strayOf(one.member.id);
            stray && kind == Health::Kind::Reachable)
            time = stray->time;
        const Health::Outcome outcome = !applies ? NotApplicable : time != 0 ? Passed : NotChecked;
        check.members.push_back({one.member.id, one.endpoint, outcome, time});
        check.outcome = std::max(check.outcome, outcome);
    }
    for (const ClusterFinding &finding : findings) {
        if (failedCheck(finding) == kind)
            addFailure(check, finding, state);
    }
    return check;
}

Health::Verdict verdictOf(const Health &health, const ClusterState &state)
{
    using enum Health::Verdict;
    const bool locksClientsOut =
        !state.members.empty() &&
        std::ranges::all_of(state.members, [](const MemberState &one) { return one.tlsError.has_value(); });
    if (locksClientsOut || std::ranges::any_of(health.findings, makesUnhealthy))
        return Unhealthy;
    if (std::ranges::any_of(health.findings,
                            [](const ClusterFinding &one) { return one.severity != Severity::Note; }))
        return Degraded;
    if (state.isProxy || state.replacementId != 0)
        return Incomplete;
    if ((!state.isListed && !state.listError) || state.isCheckingEndpoints ||
        std::ranges::count(state.members, MemberState::Reach::Asking, &MemberState::reach) > 0)
        return Checking;
    return health.memberCount > 0 && health.coveredCount == health.memberCount ? Healthy : Incomplete;
}

} // namespace

Health Health::of(const ClusterState &state, std::vector<ClusterFinding> findings)
{
    Health health{.findings = std::move(findings),
                  .memberCount = state.isListed && !state.listError ? int(state.members.size()) : 0};
    for (int kind = 0; kind <= int(Kind::Last); ++kind)
        health.checks.push_back(runCheck(Kind(kind), state, health.findings));
    countCoverage(health, state);
    health.verdict = verdictOf(health, state);
    return health;
}

Health Health::of(const ClusterState &state)
{
    return of(state, findingsOf(state, QDateTime::currentDateTimeUtc()));
}

QString Health::idOf(Kind kind)
{
    constexpr std::array ids{"reachable", "oneCluster", "leader", "reads",  "replication", "revisions",
                             "alarms",    "space",      "disk",   "hashes", "clocks"};
    return QLatin1String(ids.at(size_t(kind)));
}

bool Health::hasFailed(Kind kind, quint64 memberId) const
{
    return size_t(kind) < checks.size() &&
           std::ranges::any_of(checks[size_t(kind)].members, [memberId](const MemberResult &one) {
               return one.memberId == memberId && one.outcome == Outcome::Failed;
           });
}

} // namespace etcdscope
