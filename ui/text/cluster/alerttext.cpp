// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/alerttext.h"

#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/healthtext.h"
#include "ui/text/cluster/membertext.h"

#include <algorithm>

namespace etcdscope {

Alert AlertText::of(const ClusterState &state, const QDateTime &now, bool servesKeys)
{
    using enum Severity;
    std::vector<ClusterFinding> findings = findingsOf(state, now);
    std::erase_if(findings,
                  [](const ClusterFinding &one) { return one.kind == ClusterFinding::Kind::FillsUp; });
    if (findings.empty() || findings[0].severity == Note ||
        (servesKeys && findings[0].kind == ClusterFinding::Kind::NothingAnswers))
        return {};
    const ClusterFinding &worst = findings[0];
    const auto [word, meaning] = words(worst, state);
    const FindingText text = FindingText::of(worst, state, false);
    const bool isOfSpace =
        worst.kind == ClusterFinding::Kind::NoSpace || worst.kind == ClusterFinding::Kind::NearQuota;
    return {.severity = worst.severity,
            .word = word,
            .summary = meaning.isEmpty()
                           ? word
                           : tr("%1: %2", "a finding in a word, what it means").arg(word, meaning),
            .detail = HealthText::verdict(Health::of(state, findings)) + QStringLiteral(" · ") +
                      text.headline + u' ' + text.advice,
            .isAlarm = !state.alarms.empty(),
            .blocksSession = worst.kind == ClusterFinding::Kind::NoSignIn,
            .workspace = isOfSpace ? "usage" : QByteArray()};
}

Alert AlertText::ofForecast(const ClusterState &state, const QDateTime &now)
{
    using enum ClusterFinding::Kind;
    constexpr double almostFull = 0.75; // of the quota
    const std::vector<ClusterFinding> findings = findingsOf(state, now);
    const auto found = std::ranges::find(findings, FillsUp, &ClusterFinding::kind);
    if (found == findings.end())
        return {};
    const MemberState *const one = state.find(found->memberId);
    const bool isNear = findings[0].kind == NearQuota; // the same trouble, of which this says more
    const bool isAlmostFull =
        isNear || (one && one->now[Figure::DatabaseInUse] >= almostFull * one->now[Figure::Quota]);
    const QString left = FindingText::timeLeft(found->figure);
    const FindingText text = FindingText::of(*found, state, false);
    return {.severity = isNear ? Severity::Critical : Severity::Warning,
            .word = isAlmostFull ? tr("Almost full") : tr("Full in %1").arg(left),
            .summary = tr("Full in about %1").arg(left),
            .detail = text.headline + u' ' + text.advice,
            .isAlarm = !state.alarms.empty(),
            .workspace = "usage"};
}

std::pair<QString, QString> AlertText::words(const ClusterFinding &finding, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    const QString member = finding.memberId == 0 ? QString() : MemberText::name(state, finding.memberId);
    const auto down = std::ranges::count(state.members, MemberState::Reach::Down, &MemberState::reach);
    switch (finding.kind) {
    case Split:
        return {tr("Split brain"), tr("a different cluster answers")};
    case CertificateInvalid:
        return {tr("Invalid certificate"), member};
    case Diverged:
        return {tr("Data differs"), member};
    case CutOff:
        return {tr("Partitioned"), member};
    case ReadsFail:
        return {tr("Reads fail"), finding.severity == Severity::Critical ? QString() : member};
    case Stalled:
        return {tr("Stalled"), member};
    case ListDiffers:
        return {tr("Members differ"), member};
    case EndpointStrays:
        return {tr("Dead endpoint"), finding.endpoint.authority()};
    case NothingAnswers:
        return {tr("Unreachable"), tr("no member is reachable")};
    case EndpointLost:
        return {tr("Endpoint lost"), tr("another member is reachable")};
    case NoSignIn:
        return {tr("No leader"), tr("nobody can sign in")};
    case NoQuorum:
        return {tr("No quorum"), tr("writes are refused")};
    case NoLeader:
        return {tr("No leader"), tr("writes are refused")};
    case Corrupt:
        return {tr("Corrupt"), tr("writes are refused")};
    case NoSpace:
        return {tr("Full"), tr("writes are refused")};
    case HashesDiffer:
        return {tr("Data differs"), {}};
    case QuorumAtRisk:
        return {down > 0 ? tr("%1 down", "a number of members").arg(down) : tr("Not started"),
                tr("the quorum is at risk")};
    case TwoVoters:
        return {tr("Two voting members"), tr("the quorum is at risk")};
    case MemberDown:
        return {tr("%1 down", "a number of members").arg(down), down == 1 ? member : QString()};
    case NearQuota:
        return {tr("Almost full"), member};
    case CertificateEnds:
        return {tr("Certificate"), finding.figure > 0 ? tr("expires soon") : tr("has expired")};
    case KnownFault:
        return {tr("Known issue"), tr("it can lose data")};
    case SlowDisk:
    case SlowLog:
    case SlowCommit:
        return {tr("Slow disk"), member};
    case SlowPeers:
        return {tr("Slow peers"), member};
    case FailedCalls:
        return {tr("RPC errors"), member};
    case LeaderChanges:
        return {tr("Unstable"), tr("the leader keeps changing")};
    case Behind:
        return {tr("Lagging"), member};
    case SharedAddress:
        return {tr("Duplicate URL"), member};
    case NeverStarted:
        return {tr("Not started"), member};
    case Downgrade:
        return {finding.words.isEmpty() ? tr("Older version") : tr("Downgrading"), {}};
    case VersionsDiffer:
        return {tr("Mixed versions"), {}};
    case Unused:
        return {tr("Fragmented"), member};
    default:
        return {tr("Member error"), member};
    }
}

} // namespace etcdscope
