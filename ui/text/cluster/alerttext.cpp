// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/alerttext.h"

#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/healthtext.h"

#include <algorithm>

namespace etcdscope {

Alert AlertText::of(const ClusterState &state, const QDateTime &now, bool servesKeys)
{
    using enum Severity;
    std::vector<ClusterFinding> findings = findingsOf(state, now);
    std::erase_if(findings,
                  [](const ClusterFinding &one) { return one.kind == ClusterFinding::Kind::FillsUp; });
    if (findings.empty() || findings[0].severity == Note ||
        (servesKeys && findings[0].is(FindingTraits::OutOfReach)))
        return {};
    const ClusterFinding &worst = findings[0];
    const FindingText text = FindingText::of(worst, state, false);
    const bool isOfSpace =
        worst.kind == ClusterFinding::Kind::NoSpace || worst.kind == ClusterFinding::Kind::NearQuota;
    return {.severity = worst.severity,
            .word = text.word,
            .summary = text.meaning.isEmpty()
                           ? text.word
                           : tr("%1: %2", "a finding in a word, what it means").arg(text.word, text.meaning),
            .detail = HealthText::verdict(Health::of(state, findings)) + QStringLiteral(" · ") +
                      text.headline + u' ' + text.advice,
            .isAlarm = !state.alarms.empty(),
            .blocksSession = worst.kind == ClusterFinding::Kind::NoSignIn,
            .workspace = isOfSpace ? "usage" : QByteArray()};
}

Alert AlertText::ofForecast(const ClusterState &state, const QDateTime &now)
{
    using enum ClusterFinding::Kind;
    constexpr double almostFull = 0.75; // from this share of the quota on, the alert says "Almost full"
    const std::vector<ClusterFinding> findings = findingsOf(state, now);
    const auto found = std::ranges::find(findings, FillsUp, &ClusterFinding::kind);
    if (found == findings.end())
        return {};
    const MemberState *const one = state.find(found->memberId);
    const bool isNear = findings[0].kind == NearQuota; // already close to the quota: critical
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

} // namespace etcdscope
