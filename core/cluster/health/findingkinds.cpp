// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/findings.h"

#include <array>

namespace etcdscope {

const FindingTraits &ClusterFinding::traitsOf(Kind kind)
{
    using enum Kind;
    using enum Severity;
    using enum FindingTraits::Flag;
    using Check = ClusterCheck;
    struct Row
    {
        Kind kind;
        FindingTraits traits;
    };
    static constexpr std::array table{
        Row{Replaced, {"replaced", Warning, Check::OneCluster}},
        Row{Split, {"split", Critical, Check::OneCluster, MakesUnhealthy | Recorded}},
        Row{CertificateInvalid, {"certificate-invalid", Critical, Check::Reachable, Recorded}},
        Row{TunnelDown, {"tunnel-down", Critical, Check::Reachable, MakesUnhealthy | OutOfReach}},
        Row{NothingAnswers, {"nothing-answers", Critical, Check::Reachable, MakesUnhealthy | OutOfReach}},
        Row{EndpointLost, {"endpoint-lost", Critical}},
        Row{NoSignIn, {"no-sign-in", Critical, Check::Leader, MakesUnhealthy}},
        Row{NoQuorum, {"no-quorum", Critical, Check::Leader, MakesUnhealthy}},
        Row{NoLeader, {"no-leader", Critical, Check::Leader, MakesUnhealthy}},
        Row{WritesFail, {"writes-fail", Critical, Check::Replication, MakesUnhealthy}},
        Row{Corrupt, {"corrupt", Critical, Check::Alarms, MakesUnhealthy}},
        Row{NoSpace, {"no-space", Critical, Check::Alarms, MakesUnhealthy}},
        Row{HashesDiffer, {"hashes-differ", Critical, Check::Hashes, MakesUnhealthy | Recorded}},
        Row{Diverged, {"revisions-differ", Critical, Check::Revisions, MakesUnhealthy | Recorded}},
        Row{QuorumAtRisk, {"quorum-at-risk", Critical}},
        Row{TwoVoters, {"two-voters", Critical}},
        Row{DiskHangs, {"disk-hangs", Critical, Check::Disk, Recorded}},
        Row{NoProgress, {"stalled", Critical, Check::Replication, Recorded}},
        Row{PeerCertificateEnds, {"peer-certificate-ends", Warning, Check::Replication, Recorded}},
        Row{MembersDropped, {"members-dropped", Warning}},
        Row{CrashLoop, {"crash-loop", Warning, Check::Reachable}},
        Row{MemberDown, {"member-down", Warning, Check::Reachable}},
        Row{CutOff, {"member-error", Warning, Check::Leader, Recorded}},
        Row{PeerUrlUnreachable, {"peer-url-unreachable", Warning, Check::Replication, Recorded}},
        Row{OpenFiles, {"open-files", Warning, Check::Reachable}},
        Row{ReadsFail, {"reads-fail", Warning, Check::Reads, MakesUnhealthy | Recorded}},
        Row{Stalled, {"stalled", Warning, Check::Replication, Recorded}},
        Row{LinkDown, {"link-down", Warning, Check::Replication, Recorded}},
        Row{ListDiffers, {"member-list-differs", Warning, Check::OneCluster, Recorded}},
        Row{EndpointStrays, {"dead-endpoint", Warning, Check::Reachable}},
        Row{FillsUp, {"fills-up", Warning, Check::Space, NeedsTime}},
        Row{NearQuota, {"near-quota", Critical, Check::Space}},
        Row{QuotasDiffer, {"quotas-differ", Warning, Check::Space}},
        Row{CertificateEnds, {"certificate-ends", Warning, Check::Reachable}},
        Row{KnownFault, {"known-fault", Warning}},
        Row{SlowDisk, {"slow-disk", Warning, Check::Disk, Recorded}},
        Row{SlowLog, {"slow-log", Warning, Check::Disk, NeedsTime}},
        Row{SlowCommit, {"slow-commit", Warning, Check::Disk, NeedsTime}},
        Row{SlowPeers, {"slow-peers", Warning, Check::Replication, NeedsTime}},
        Row{ClockDrift, {"clock-drift", Warning, Check::Clocks, Recorded}},
        Row{FailedCalls, {"failed-calls", Warning, {}, NeedsTime}},
        Row{RejectedWrites, {"rejected-writes", Warning, {}, NeedsTime}},
        Row{LeaderChanges, {"leader-changes", Warning, Check::Leader, NeedsTime}},
        Row{Behind, {"behind", Warning, Check::Replication}},
        Row{MemberError, {"member-error", Warning, Check::Alarms}},
        Row{SharedAddress, {"shared-address", Warning}},
        Row{NeverStarted, {"never-started", Warning, Check::Reachable}},
        Row{Downgrade, {"downgrade", Warning}},
        Row{VersionsDiffer, {"versions-differ", Note}},
        Row{Unused, {"unused", Warning, Check::Space}},
        Row{HighQuotaUse, {"high-quota-use", Note}},
        Row{WatchersGrow, {"watchers-grow", Note}},
        Row{SlowWatchers, {"slow-watchers", Note}},
        Row{NotCompacted, {"not-compacted", Note}},
        Row{BusyWriter, {"busy-writer", Note}},
        Row{LargeValue, {"large-value", Note}},
        Row{Restored, {"restored", Note, {}, Prominent}},
        Row{LoginRequired, {"login-required", Note, {}, Prominent}},
        Row{Defragmenting, {"defragmenting", Note, {}, Prominent}},
        Row{Proxy, {"proxy", Note, {}, Prominent}},
        Row{NotListed, {"not-listed", Note, {}, Prominent}},
        Row{HiddenLearners, {"hidden-learners", Note}},
        Row{CaughtUp, {"caught-up", Note}},
        Row{Refused, {"refused", Note}},
        Row{NotReached, {"not-reached", Note}},
        Row{SingleVoter, {"single-voter", Note}},
        Row{EvenVoters, {"even-voters", Note}},
        Row{NoAuthentication, {"no-authentication", Note, {}, OfCheckUp}},
        Row{NoTls, {"no-tls", Note, {}, OfCheckUp}},
        Row{NoPeerTls, {"no-peer-tls", Note, {}, OfCheckUp}},
        Row{WildcardAddress, {"wildcard-address", Note, {}, OfCheckUp}},
        Row{SupportEnded, {"support-ended", Note, {}, OfCheckUp}},
        Row{RareFault, {"rare-fault", Note, {}, OfCheckUp}},
        Row{UnknownRelease, {"unknown-release", Note, {}, OfCheckUp}},
        Row{UpgradeStep, {"upgrade-step", Note, {}, OfCheckUp}},
    };
    static_assert(
        [] {
            for (size_t rank = 0; rank < table.size(); ++rank) {
                if (table.at(rank).kind != Kind(rank))
                    return false;
            }
            return table.back().kind == UpgradeStep;
        }(),
        "each kind has one row, in the order of the enum");
    return table.at(size_t(kind)).traits;
}

} // namespace etcdscope
