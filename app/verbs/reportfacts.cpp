// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/reportfacts.h"

#include "app/verbs/reportlogs.h"
#include "ui/clustertext/findingtext.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// An id must not change when its kind is renamed.
QString findingId(ClusterFinding::Kind kind)
{
    using enum ClusterFinding::Kind;
    switch (kind) {
    case NothingAnswers:
        return u"nothing-answers"_s;
    case EndpointLost:
        return u"endpoint-lost"_s;
    case NoSignIn:
        return u"no-sign-in"_s;
    case NoQuorum:
        return u"no-quorum"_s;
    case NoLeader:
        return u"no-leader"_s;
    case Corrupt:
        return u"corrupt"_s;
    case NoSpace:
        return u"no-space"_s;
    case HashesDiffer:
        return u"hashes-differ"_s;
    case QuorumAtRisk:
        return u"quorum-at-risk"_s;
    case TwoVoters:
        return u"two-voters"_s;
    case MemberDown:
        return u"member-down"_s;
    case FillsUp:
        return u"fills-up"_s;
    case NearQuota:
        return u"near-quota"_s;
    case CertificateEnds:
        return u"certificate-ends"_s;
    case SlowLog:
        return u"slow-log"_s;
    case SlowCommit:
        return u"slow-commit"_s;
    case SlowPeers:
        return u"slow-peers"_s;
    case FailedCalls:
        return u"failed-calls"_s;
    case LeaderChanges:
        return u"leader-changes"_s;
    case Behind:
        return u"behind"_s;
    case MemberError:
        return u"member-error"_s;
    case SharedAddress:
        return u"shared-address"_s;
    case NeverStarted:
        return u"never-started"_s;
    case Downgrade:
        return u"downgrade"_s;
    case VersionsDiffer:
        return u"versions-differ"_s;
    case Unused:
        return u"unused"_s;
    case NotCompacted:
        return u"not-compacted"_s;
    case BusyWriter:
        return u"busy-writer"_s;
    case LargeValue:
        return u"large-value"_s;
    case Proxy:
        return u"proxy"_s;
    case NotListed:
        return u"not-listed"_s;
    case HiddenLearners:
        return u"hidden-learners"_s;
    case CaughtUp:
        return u"caught-up"_s;
    case Refused:
        return u"refused"_s;
    case NotReached:
        return u"not-reached"_s;
    case SingleVoter:
        return u"single-voter"_s;
    case EvenVoters:
        return u"even-voters"_s;
    }
    return {};
}

/// While a report waits for a silent member, the others are read again. A second or two is no sample.
bool needsTwoReadings(ClusterFinding::Kind kind)
{
    using enum ClusterFinding::Kind;
    return kind == FillsUp || kind == SlowLog || kind == SlowCommit || kind == SlowPeers ||
           kind == FailedCalls || kind == LeaderChanges;
}

} // namespace

QByteArray keyDownTo(const QByteArray &key, int levels)
{
    if (levels == 0)
        return {};
    qsizetype slash = 0; // one at the start ends no level
    for (int level = 0; level < levels && slash >= 0; ++level)
        slash = key.indexOf('/', slash + 1);
    return slash < 0 ? key : key.left(slash + 1);
}

std::vector<ReportFinding> reportFindings(const ReportFacts &facts)
{
    std::vector<ReportFinding> findings;
    for (ClusterFinding &one :
         facts.cluster ? findingsOf(*facts.cluster, facts.time) : std::vector<ClusterFinding>()) {
        if (needsTwoReadings(one.kind))
            continue;
        if (const QByteArray shown = keyDownTo(one.key, facts.keyLevels); shown != one.key)
            one.key = shown + u"…"_s.toUtf8();
        const FindingText text =
            FindingText::of(one, *facts.cluster, facts.withoutLogin.contains(one.memberId));
        findings.push_back({findingId(one.kind), one.severity, text.headline + u' ' + text.advice});
    }
    for (ReportFinding &one : logFindings(facts.logs))
        findings.push_back(std::move(one));
    std::ranges::stable_sort(findings, {}, &ReportFinding::severity);
    return findings;
}

} // namespace etcdscope
