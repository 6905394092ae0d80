// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"
#include "core/cluster/clusterstate.h"

#include <QDateTime>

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
inline constexpr double inUseShare = 0.5;
inline constexpr double leastInUse = 100 * 1024 * 1024;
inline constexpr size_t leaderChanges = 4; ///< in 15 minutes
} // namespace alertLimits

/// Something about a cluster that its keeper should know.
struct ClusterFinding
{
    /// In the order of their harm. The comments say what `figure` is.
    enum class Kind {
        Split, ///< a different cluster answers at `endpoint`; `words` is its ID, if that is known to differ
        CertificateInvalid,
        NothingAnswers,
        EndpointLost, ///< its member is one that answers
        NoSignIn,     ///< there is no leader, so etcd checks no password
        NoQuorum,
        NoLeader,
        Corrupt,
        NoSpace,
        HashesDiffer,
        Diverged,
        QuorumAtRisk,
        TwoVoters,
        MemberDown,
        CutOff,
        ReadsFail,
        Stalled,
        ListDiffers,
        EndpointStrays,  ///< `endpoint` is configured, but leads to no member
        FillsUp,         ///< seconds until the quota is reached
        NearQuota,       ///< share of the quota
        CertificateEnds, ///< seconds left of `certificate`; no member = the client's or an authority's
        KnownFault,      ///< index in Releases::faults; `words` is the oldest version that has it
        SlowDisk,        ///< p99
        SlowLog,         ///< p99
        SlowCommit,      ///< p99
        SlowPeers,       ///< p99
        FailedCalls,     ///< share
        LeaderChanges,   ///< how many
        Behind,          ///< entries
        MemberError,
        SharedAddress,
        NeverStarted,
        Downgrade, ///< `words` is the target; empty = the members do not report one
        VersionsDiffer,
        Unused,       ///< bytes
        NotCompacted, ///< revisions that are kept
        BusyWriter,   ///< share of all writes, or of their bytes, that go to `key`
        LargeValue,   ///< bytes of the value of `key`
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
        SupportEnded,
        RareFault, ///< as KnownFault, but rare, or not known to hit this cluster
        UnknownRelease,
        UpgradeStep,
    };

    Kind kind = Kind::NothingAnswers;
    Severity severity = Severity::Warning;
    quint64 memberId = 0; ///< 0 = the cluster
    double figure = 0;
    QString words = {};  ///< from the cluster: an error, an address, or the versions
    QByteArray key = {}; ///< a key or a folder that the finding is about
    bool isFolder = false;
    double rate = 0; ///< a second: bytes for FillsUp, writes for BusyWriter
    CertificateDate certificate = {};
    QUrl endpoint = {};

    /// It tells how the cluster is set up, not how it runs now.
    [[nodiscard]] bool isCheckUpNote() const { return kind >= Kind::NoAuthentication; }
};

/// Returns the findings, worst first. A member that cannot be reached from here is never called down for that
/// alone.
[[nodiscard]] std::vector<ClusterFinding> findingsOf(const ClusterState &state, const QDateTime &now);

} // namespace etcdscope
