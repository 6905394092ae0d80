// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"
#include "core/cluster/health/clusterstate.h"

#include <QDateTime>

#include <optional>
#include <vector>

namespace etcdscope {

/// From etcd's own alert rules (contrib/mixin), in the units of Figure.
namespace alertLimits {
inline constexpr double logSync = 0.5;
inline constexpr double criticalLogSync = 1;
inline constexpr double commit = 0.25;
inline constexpr double peerRoundTrip = 0.15;
inline constexpr double failedShare = 0.01;
inline constexpr double criticalFailedShare = 0.05;
inline constexpr double quotaShare = 0.95;
inline constexpr double highQuotaShare = 0.8; ///< this one is our own
inline constexpr double inUseShare = 0.5;
inline constexpr double leastInUse = 100 * 1024 * 1024;
inline constexpr size_t leaderChanges = 4; ///< in 15 minutes
inline constexpr size_t outages = 3;       ///< in MemberState::outageSpan; this one is our own
} // namespace alertLimits

enum class ClusterCheck {
    Reachable,
    OneCluster,
    Leader,
    Reads,
    Replication,
    Revisions,
    Alarms,
    Space,
    Disk,
    Hashes,
    Clocks,
    Last = Clocks
};

/// One row of the table of finding kinds, in findingkinds.cpp.
struct FindingTraits
{
    enum Flag {
        MakesUnhealthy = 1, ///< if it is critical
        Recorded = 2,       ///< the timeline notes it as a failed check
        NeedsTime = 4,      ///< the few seconds of a subcommand are no sample for it
        OutOfReach = 8,     ///< nothing is known of the cluster now
        Prominent = 16,     ///< a note that explains the page, and so is not folded away
        OfCheckUp = 32,     ///< it tells how the cluster is set up, not how it runs now
    };

    const char *id = "";                    ///< in reports, so it never changes
    Severity severity = Severity::Warning;  ///< unless the finding has a reason for another
    std::optional<ClusterCheck> check = {}; ///< the one that it fails, unless it is a note
    int flags = 0;
};

/// Something about a cluster that its keeper should know.
struct ClusterFinding
{
    /// In the order of their harm, which is their rank. The comments say what `figure` is.
    enum class Kind {
        Replaced, ///< see ClusterState::replacementId
        Split, ///< a different cluster answers at `endpoint`; `words` is its ID, if that is known to differ
        CertificateInvalid, ///< without a member, at `endpoint`
        TunnelDown,
        NothingAnswers,
        EndpointLost, ///< its member is one that answers
        NoSignIn,     ///< there is no leader, so etcd checks no password
        NoQuorum,
        NoLeader,
        WritesFail, ///< although the members name a leader
        Corrupt,
        NoSpace,
        HashesDiffer, ///< this and Diverged name a member only if a majority agrees
        Diverged,
        QuorumAtRisk,
        TwoVoters,
        DiskHangs, ///< see MemberState::hang
        NoProgress,
        PeerCertificateEnds, ///< seconds left of `certificate`
        MembersDropped,
        CrashLoop, ///< outages
        MemberDown,
        CutOff,
        PeerUrlUnreachable, ///< the member connects to its peers, but they cannot connect to it
        OpenFiles,          ///< how many
        ReadsFail,
        Stalled,
        LinkDown, ///< `link`
        ListDiffers,
        EndpointStrays, ///< `endpoint` is configured, but leads to no member
        FillsUp,        ///< seconds until the quota is reached
        NearQuota,      ///< share of the quota
        QuotasDiffer,
        CertificateEnds, ///< seconds left of `certificate`; no member = the client's or an authority's
        KnownFault,      ///< index in Releases::faults; `words` is the oldest version that has it
        SlowDisk,        ///< p99
        SlowLog,         ///< p99
        SlowCommit,      ///< p99
        SlowPeers,       ///< p99, unless it rests on `lateAnswers`
        ClockDrift,      ///< see clockDriftOf(); without a member, `words` is the one that differs
        FailedCalls,     ///< share
        RejectedWrites,  ///< share of the Put and Txn calls
        LeaderChanges,   ///< how many
        Behind,          ///< entries
        MemberError,
        SharedAddress,
        NeverStarted,
        Downgrade, ///< `words` is the target; empty = the members do not report one
        VersionsDiffer,
        Unused,       ///< bytes
        HighQuotaUse, ///< share of the quota
        WatchersGrow, ///< by how many
        SlowWatchers, ///< how many
        NotCompacted, ///< revisions that are kept
        BusyWriter,   ///< share of all writes, or of their bytes, that go to `key`
        LargeValue,   ///< bytes of the value of `key`
        Restored,     ///< see ClusterState::isRestoreFinished
        LoginRequired,
        Defragmenting,
        Proxy,
        NotListed,
        HiddenLearners,
        CaughtUp,
        Refused,
        NotReached,
        SingleVoter,
        EvenVoters,
        // The notes of the check-up. Where nothing else is said, `words` is the version that they are about.
        NoAuthentication, ///< `words` is an address that is not local
        NoTls,            ///< `words` is an address for clients
        NoPeerTls,        ///< `words` is an address for peers
        WildcardAddress,  ///< `words` is that advertised URL
        SupportEnded,
        RareFault, ///< as KnownFault, but rare, or not known to hit this cluster
        UnknownRelease,
        UpgradeStep, // the last one, by which the table checks that it is complete
    };

    Kind kind = Kind::NothingAnswers;
    Severity severity = traitsOf(kind).severity;
    quint64 memberId = 0; ///< 0 = the cluster
    double figure = 0;
    QString words = {};  ///< from the cluster: an error, an address, or the versions
    QByteArray key = {}; ///< a key or a folder that the finding is about
    bool isFolder = false;
    double rate = 0;     ///< a second: bytes for FillsUp, writes for BusyWriter
    int lateAnswers = 0; ///< see repeatedLateAnswersOf()
    CertificateDate certificate = {};
    QUrl endpoint = {};
    ClusterGraph::Ends link = {};

    [[nodiscard]] static const FindingTraits &traitsOf(Kind kind);
    [[nodiscard]] bool is(FindingTraits::Flag flag) const { return (traitsOf(kind).flags & flag) != 0; }
};

/// Returns the findings, worst first. A member that cannot be reached from here is never called down for that
/// alone.
[[nodiscard]] std::vector<ClusterFinding> findingsOf(const ClusterState &state, const QDateTime &now);

} // namespace etcdscope
