// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/causes.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <tuple>

namespace etcdscope {

namespace {

bool explains(const ClusterFinding &cause, const ClusterFinding &effect)
{
    using enum ClusterFinding::Kind;
    if (cause.severity == Severity::Note || effect.severity == Severity::Note)
        return false;
    constexpr double day = 86'400;
    const bool expireTogether =
        cause.kind == effect.kind && cause.memberId != 0 && effect.memberId != 0 &&
        (cause.figure > 0 ? effect.figure > 0 && std::abs(cause.figure - effect.figure) < day
                          : effect.figure <= 0);
    const auto is = [&cause](std::initializer_list<ClusterFinding::Kind> kinds) {
        return std::ranges::count(kinds, cause.kind) > 0;
    };
    const bool isLeaderless = is({NoSignIn, NoQuorum, NoLeader});
    const bool isOutage = isLeaderless || is({Split, DiskHangs, NoProgress, CrashLoop, MemberDown, CutOff,
                                              PeerUrlUnreachable, ReadsFail, Stalled});
    const bool isOfSameMember = cause.memberId == effect.memberId;
    switch (effect.kind) {
    case NothingAnswers:
        return is({CertificateInvalid, Split}) || isOfExpiredClient(cause);
    case MemberDown:
        return isLeaderless || is({MemberDown}) || (isOfSameMember && is({CrashLoop}));
    case EndpointStrays:
        return isLeaderless || is({EndpointStrays, MembersDropped});
    case NoQuorum:
    case NoLeader:
    case NeverStarted:
        return isLeaderless || is({effect.kind});
    case QuorumAtRisk:
    case WritesFail:
        return is({Split, DiskHangs, NoProgress, CrashLoop, MemberDown, CutOff, NeverStarted}) &&
               cause.memberId != 0;
    case LinkDown:
        return isLeaderless || is({LinkDown}) ||
               (isOutage && (cause.memberId == effect.link.first || cause.memberId == effect.link.second));
    case HashesDiffer:
    case Diverged:
        return is({Corrupt, HashesDiffer, Diverged});
    case ReadsFail:
    case Stalled:
    case ListDiffers:
    case Behind:
        return isLeaderless || is({effect.kind}) || (isOfSameMember && (isOutage || is({SlowDisk, SlowLog})));
    case FillsUp:
    case NearQuota:
    case Unused:
        return is({NoSpace, FillsUp, NearQuota, Unused});
    case SlowDisk:
    case SlowLog:
    case SlowCommit:
        return is({SlowDisk, SlowLog, SlowCommit}) || (isOfSameMember && is({DiskHangs}));
    case SlowPeers:
    case LeaderChanges:
        return isOutage || is({SlowDisk, SlowLog, SlowPeers});
    case FailedCalls:
        return isOutage || is({Corrupt, NoSpace, FailedCalls});
    case CertificateInvalid:
        return is({CertificateInvalid}) || isOfExpiredClient(cause);
    case CertificateEnds:
        return expireTogether || (is({CertificateInvalid}) && isOfSameMember);
    case PeerCertificateEnds:
        return expireTogether;
    case ClockDrift:
        return is({ClockDrift}) && isOfSameMember;
    case DiskHangs:
    case KnownFault:
        return false;
    case MemberError:
        return is({MemberError}) && cause.words == effect.words;
    default:
        return is({effect.kind});
    }
}

} // namespace

bool isOfExpiredClient(const ClusterFinding &finding)
{
    return finding.kind == ClusterFinding::Kind::CertificateEnds && finding.memberId == 0 &&
           finding.figure <= 0 && finding.certificate.role == CertificateDate::Role::Holder;
}

std::vector<Cause> groupByCause(const std::vector<ClusterFinding> &findings)
{
    // Sort causes before their effects. The enum has that order, with three exceptions.
    std::vector<ClusterFinding> ordered = findings;
    std::ranges::stable_sort(ordered, {}, [](const ClusterFinding &one) {
        using enum ClusterFinding::Kind;
        return std::tuple(!isOfExpiredClient(one), one.kind == QuorumAtRisk || one.kind == WritesFail,
                          one.kind);
    });
    std::vector<Cause> causes;
    for (const ClusterFinding &one : ordered) {
        const auto cause =
            std::ranges::find_if(causes, [&one](const Cause &known) { return explains(known.finding, one); });
        if (cause == causes.end()) {
            causes.push_back({one});
        } else {
            cause->effects.push_back(one);
            cause->finding.severity = std::min(cause->finding.severity, one.severity);
        }
    }
    std::ranges::stable_sort(causes, {}, [](const Cause &one) { return one.finding.severity; });
    return causes;
}

} // namespace etcdscope
