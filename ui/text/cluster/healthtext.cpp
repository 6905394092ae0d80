// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/healthtext.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/clockdrift.h"
#include "core/cluster/health/divergence/divergence.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <optional>

namespace etcdscope {

QString HealthText::verdict(const Health &health)
{
    using enum ClusterFinding::Kind;
    const auto worst = health.findings.empty() ? std::nullopt : std::optional(health.findings.front().kind);
    QStringList gaps;
    for (const Health::Kind kind : health.gaps)
        gaps += kind == Health::Kind::Disk     ? tr("disk", "what is not checked")
                : kind == Health::Kind::Space  ? tr("space", "what is not checked")
                : kind == Health::Kind::Alarms ? tr("alarms", "what is not checked")
                                               : tr("reads", "what is not checked");
    switch (health.verdict) {
    case Health::Verdict::Checking:
        return tr("Checking…");
    case Health::Verdict::Healthy:
        return gaps.isEmpty() ? tr("Healthy")
                              : tr("Healthy, %1 not checked").arg(QLocale().createSeparatedList(gaps));
    case Health::Verdict::Degraded:
        return worst == Replaced ? tr("Replaced") : tr("Degraded");
    case Health::Verdict::Unhealthy:
        // Avoid the word "Unhealthy" if the cause may be this computer's network.
        return worst == NothingAnswers ? tr("Unreachable")
               : worst == TunnelDown   ? tr("Tunnel down")
                                       : tr("Unhealthy");
    case Health::Verdict::Incomplete:
        break;
    }
    if (worst == Restored)
        return tr("Restored");
    if (health.memberCount == 0)
        return tr("Members not checked");
    if (health.coveredCount == 0) // as behind a load balancer, where a count of 0 would read like an outage
        return tr("No problem found, members partly checked");
    const QString checked =
        tr("%1 of %n member(s) checked", nullptr, health.memberCount).arg(health.coveredCount);
    return health.connectedCount == 0 ? checked
                                      : tr("%1, %2 more connected").arg(checked).arg(health.connectedCount);
}

QString HealthText::name(Health::Kind kind)
{
    const QStringList names{tr("Reachable"),   tr("One cluster"), tr("Leader"), tr("Reads"),
                            tr("Replication"), tr("Revisions"),   tr("Alarms"), tr("Space"),
                            tr("Disk"),        tr("Hashes"),      tr("Clocks")};
    return names.value(qsizetype(kind));
}

QString HealthText::label(const Health::Check &check, const ClusterState &state)
{
    using enum Health::Outcome;
    using Kind = ClusterFinding::Kind;
    std::optional<ClusterFinding> worst = check.failure;
    for (const Health::MemberResult &one : check.members) {
        if (one.failure && (!worst || one.failure->kind < worst->kind))
            worst = one.failure;
    }
    if (worst) {
        const auto down = std::ranges::count_if(check.members, [](const Health::MemberResult &one) {
            return one.failure && one.failure->kind == Kind::MemberDown;
        });
        return worst->kind == Kind::MemberDown        ? tr("%1 unreachable", "a number of members").arg(down)
               : worst->kind == Kind::NoSpace         ? tr("NOSPACE alarm")
               : worst->kind == Kind::Corrupt         ? tr("CORRUPT alarm")
               : worst->kind == Kind::CertificateEnds ? tr("Expired certificate")
                                                      : FindingText::of(*worst, state, false).word;
    }
    if (check.outcome != NotChecked)
        return name(check.kind);
    const auto passed = std::ranges::count(check.members, Passed, &Health::MemberResult::outcome);
    const auto open = std::ranges::count(check.members, NotChecked, &Health::MemberResult::outcome);
    return passed > 0 && state.isListed
               ? tr("%1: %2 of %3 checked").arg(name(check.kind)).arg(passed).arg(passed + open)
               : tr("%1: %2").arg(name(check.kind), outcome(check.outcome));
}

QString HealthText::purpose(Health::Kind kind)
{
    const QStringList sentences{
        tr("Every member and every endpoint of this connection must be reachable, also on a new TLS "
           "connection. No member may keep restarting, or run out of open files."),
        tr("All endpoints must report the same cluster ID and the same members."),
        tr("All members must follow the same leader."),
        tr("Every voting member must complete a linearizable read. With the v2 API, it must reach the "
           "others' index."),
        tr("Every member must apply what the cluster has committed, be connected to all its peers, and "
           "answer them within 150 ms."),
        tr("Members must have the same revision at the same applied index."),
        tr("No alarm may be raised."),
        tr("Every member's DB size must stay below its quota, and the quotas must be equal."),
        tr("WAL fsync p99 must not stay above 100 ms for a minute. Above 500 ms, with backend commit p99 "
           "above 250 ms, or if the disk hangs, it fails at once."),
        tr("The members' keys must have the same hash. This is only checked by Compare Hashes."),
        tr("The members' clocks must agree. A difference of three seconds is always found.")};
    return sentences.value(qsizetype(kind));
}

QString HealthText::outcome(Health::Outcome outcome)
{
    const QStringList words{tr("not applicable"), tr("passed"), tr("not checked"), tr("failed")};
    return words.value(qsizetype(outcome));
}

QString HealthText::subject(const Health::MemberResult &result, const ClusterState &state)
{
    return result.memberId != 0 ? MemberText::name(state, result.memberId) : endpointText(result.endpoint);
}

QString HealthText::evidence(Health::Kind kind, const Health::MemberResult &result, const ClusterState &state)
{
    if (result.failure) {
        const FindingText text = FindingText::withoutWindow(*result.failure, state, false);
        return text.details.isEmpty() ? text.headline : text.details;
    }
    const MemberState *const one = state.find(result.memberId);
    if (!one || result.outcome == Health::Outcome::NotApplicable)
        return {};
    return result.outcome == Health::Outcome::Passed ? evidenceOfPass(kind, *one, state)
                                                     : whyNotChecked(kind, *one, state);
}

QString HealthText::evidenceOfPass(Health::Kind kind, const MemberState &one, const ClusterState &state)
{
    using enum Health::Kind;
    const MemberStatus status = one.status.value_or(MemberStatus());
    const auto figure = [&one](Figure which) { return MemberText::figure(which, one.now[which]); };
    switch (kind) {
    case Reachable:
        return endpointText(one.endpoint);
    case OneCluster:
        return tr("Cluster ID %1").arg(status.clusterId, 0, 16);
    case Leader:
        return tr("Leader %1").arg(MemberText::name(state, state.leaderId));
    case Reads:
        return tr("Read completed");
    case Replication:
        return tr("Applied index %1").arg(formatNumber(one.appliedIndex()));
    case Revisions:
        return tr("Revision %1 at applied index %2")
            .arg(formatNumber(status.position.value), formatNumber(one.appliedIndex()));
    case Alarms:
        return tr("No alarm of this member");
    case Space:
        return tr("DB size %1, quota %2").arg(figure(Figure::DatabaseSize), figure(Figure::Quota));
    case Disk:
        return qIsNaN(one.now[Figure::LogSync]) ? tr("No recent writes")
                                                : tr("WAL fsync p99 %1").arg(figure(Figure::LogSync));
    case Clocks:
        return tr("Agrees with the other members");
    case Hashes:
        return tr("Hash %1 at revision %2")
            .arg(state.hashes.hashes.at(one.member.id).hash)
            .arg(formatNumber(state.hashes.at.value));
    }
    return {};
}

QString HealthText::whyNotChecked(Health::Kind kind, const MemberState &one, const ClusterState &state)
{
    using enum Health::Kind;
    if (state.strayOf(one.member.id))
        return tr("A different cluster answers at its address");
    if (one.hangs())
        return MemberText::hangWord(one);
    if (one.reach == MemberState::Reach::Busy)
        return tr("It is being defragmented");
    if (!one.isKnownToRun() && one.reach != MemberState::Reach::Asking)
        return state.graph().isConnected(one.member.id)
                   ? tr("Not reachable from here, but connected to its peers")
                   : tr("Not reachable from here");
    if ((kind == Revisions && one.evidence.diverged.isConfirmed) ||
        (kind == Hashes && hasMinorityHash(state, one.member.id)) ||
        (kind == Clocks && clockDriftOf(state, one) != 0))
        return tr("Differs from other members");
    if (kind == Hashes)
        return tr("Not compared");
    if (kind == Disk && one.disk.isLatestSlow)
        return tr("WAL fsync p99 was %1, but not yet for a minute of writes")
            .arg(MemberText::figure(Figure::LogSync, one.disk.p99));
    if (kind == Disk && one.lacksMetrics)
        return tr("No metrics, so restarts and peer RTT are not checked either");
    if (kind == Disk || kind == Space)
        return tr("No metrics");
    if (kind == Reads ? one.evidence.areReadsRefused : one.reach == MemberState::Reach::Refuses)
        return tr("The member refuses the request");
    if (kind == Alarms && one.answers() && one.status->databaseInUse == 0)
        return tr("Before etcd 3.4, listing alarms adds a raft entry. Reload the Cluster page to list them.");
    return kind == Leader && state.isLeaderless() ? tr("No leader") : tr("No result yet");
}

QString HealthText::age(qint64 time)
{
    const qint64 seconds = (steadyNow() - time) / 1'000;
    if (time == 0)
        return {};
    return seconds < 120 ? tr("%1 s ago").arg(seconds) : tr("%1 min ago").arg(seconds / 60);
}

} // namespace etcdscope
