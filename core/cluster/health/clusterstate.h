// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linkspeed.h"
#include "core/cluster/health/evidence.h"
#include "core/cluster/health/members/clustergraph.h"
#include "core/cluster/health/polling/metrics.h"
#include "core/cluster/health/polling/recentanswers.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"

#include <QDateTime>
#include <QStringList>
#include <QUrl>
#include <QVersionNumber>

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// What is recorded of each member. Times are in seconds, sizes in bytes, and rates for a second. Percentiles
/// and the share of failed calls are those of the last minute.
enum class Figure {
    RoundTrip,
    Behind,
    DatabaseSize,
    DatabaseInUse,
    Quota,
    Calls,
    FailedShare,
    Streams,
    LogSync,
    Commit,
    PeerRoundTrip,
    LeaderChanges,
    Committed,
    Applied,
    Pending,
    FailedProposals,
    Memory,
    Sent,
    Received,
    Count
};

/// The figures of one member at one moment. NaN = not known.
struct Reading
{
    Reading() { values.fill(qQNaN()); }
    double &operator[](Figure figure) { return values[size_t(figure)]; }
    double operator[](Figure figure) const { return values[size_t(figure)]; }

    qint64 time = 0; ///< as steadyNow()
    std::array<double, size_t(Figure::Count)> values;
};

/// How often clients call one gRPC method.
struct CallRate
{
    QByteArray method = {}; ///< such as "Put", "Txn" or "LeaseGrant"
    double perSecond = 0;

    /// The method may change keys or leases. The metrics do not tell a Txn that only reads from others.
    [[nodiscard]] bool mayWrite() const;
};

/// When a certificate ends.
struct CertificateDate
{
    enum class Role {
        Holder, ///< of the member or the client itself
        Intermediate,
        Root,
        Unused, ///< an authority in the connection's files on which the chain does not depend
    };

    Role role = Role::Holder;
    QString subject = {};
    QDateTime end = {};

    friend bool operator==(const CertificateDate &, const CertificateDate &) = default;
};

/// Whether the server's certificate was not accepted, or the server has refused the handshake.
[[nodiscard]] bool isCertificateFault(const std::optional<Error> &error);

/// Whether etcd's own users guard the keys. See Access::isRequired().
enum class AuthenticationState { Unknown, Asking, Off, On };

/// One row of the board. Moments are as steadyNow().
struct MemberState
{
    /// How it is reached from here. Whether it counts towards the quorum is in ClusterState::graph().
    enum class Reach {
        Asking,
        Answers,
        Refuses, ///< it is there, but does not tell this user its status
        Busy,    ///< it does not answer, and its metrics say that it is being defragmented
        Hidden, ///< never reached from here, but connected to other members; a frozen process can be that too
        Unknown, ///< never reached from here, and nothing tells whether it runs
        Lost,    ///< never reached from here, and the members in view are not connected to it
        Down,    ///< it should answer from here, but does not
        NeverStarted,
    };

    /// Why the member makes no progress. See progress.h.
    enum class Hang {
        None,
        Suspected,   ///< the next metrics will tell
        Log,         ///< it casts no vote, but still reports its last state
        Database,    ///< it answers no request, but still votes
        Unexplained, ///< it stores no new entries, and its disk is not shown to be the cause
    };
    struct KeyCount
    {
        qint64 revision = 0;
        qint64 keys = 0;
    };

    Member member;
    Reach reach = Reach::Asking;
    Hang hang = Hang::None;
    bool isBalanced = false;   ///< `endpoint` leads to other members too
    bool lacksMetrics = false; ///< it runs, and they were asked for in vain
    QUrl ownEndpoint;          ///< an address that it alone advertises, if that is known to work from here
    QUrl endpoint;             ///< where it is asked; empty = it has no usable address
    QUrl twinEndpoint; ///< an advertised address where its ID answers, but not provably from its process
    QStringList unreachableUrls;        ///< those of its client URLs that do not lead to it from here
    std::optional<MemberStatus> status; ///< the last one
    qint64 answeredAt = 0;
    qint64 unansweredAt = 0;       ///< when the last question was sent that got no answer
    qint64 silentSince = 0;        ///< 0 = its endpoint is not silent
    std::optional<Error> error;    ///< why it does not answer
    std::optional<Error> tlsError; ///< why a new client cannot connect to it
    qint64 lateAt = 0;             ///< when it last answered much slower than another member
    RecentAnswers recentAnswers;
    std::vector<qint64> outages; ///< those that were noticed within outageSpan
    qint64 restartedAt = 0;      ///< when its metrics last showed a new process
    double processStart = 0;     ///< as Metrics::startTime
    qint64 processSeenAt = 0;
    Reading now;                                    ///< a member that is down keeps its sizes
    std::deque<Reading> history;                    ///< oldest first
    std::deque<std::pair<qint64, Metrics>> metrics; ///< the answers of the last minute
    std::vector<CertificateDate> certificates;      ///< its chain at `endpoint`, its own first
    std::optional<CertificateDate> peerCertificate; ///< the last one seen at its peer URL
    std::optional<KeyCount> keyCount;               ///< read only while the members' data differs
    qint64 snapshotAt = 0; ///< when the user last saved a snapshot of this very member
    MemberEvidence evidence;
    DiskTrend disk;
    WatcherTrend watchers;
    /// Metrics::linkChanges() when it last heard all peers at the default rate of heartbeats; empty = never.
    std::optional<double> linkChangesWhenAllHeard;

    static constexpr qint64 outageSpan = 300'000; ///< milliseconds

    /// Its applied index. etcd before 3.4 calls it the raft index, and v2 tells only the index of its store.
    [[nodiscard]] qint64 appliedIndex() const;
    /// Where an action on this member goes.
    [[nodiscard]] QUrl directEndpoint() const
    {
        return isBalanced && !ownEndpoint.isEmpty() ? ownEndpoint : endpoint;
    }
    [[nodiscard]] bool hasDirectEndpoint() const
    {
        return isKnownToRun() && (!isBalanced || !ownEndpoint.isEmpty());
    }
    /// It has restarted or dropped out between `after` and `time`. Several sources can tell of one outage.
    void noteOutage(qint64 after, qint64 time);
    [[nodiscard]] bool answers() const { return reach == Reach::Answers; }
    [[nodiscard]] bool isKnownToRun() const { return answers() || reach == Reach::Refuses; }
    [[nodiscard]] bool isUnreachable() const { return reach == Reach::Down || reach == Reach::Lost; }
    [[nodiscard]] bool hangs() const { return hasHangingDisk() || hang == Hang::Unexplained; }
    [[nodiscard]] bool hasHangingDisk() const { return hang == Hang::Log || hang == Hang::Database; }
    /// A restart outdates a snapshot, because the member's files may have been exchanged.
    [[nodiscard]] bool hasSnapshot() const { return snapshotAt > restartedAt; }
    [[nodiscard]] bool hasExpiredPeerCertificate() const;
    /// The calls of the last minute, the most frequent first. Empty before the second answer of /metrics.
    [[nodiscard]] std::vector<CallRate> callsByKind() const;
    /// Adds an answer of /metrics, and works out the figures that come from it.
    void takeMetrics(Metrics answer, qint64 time);
    /// Adds to the history the figures that were measured since its last reading. The others are NaN there.
    /// `isStatusPending`: the last question for the status has no answer yet.
    void record(qint64 time, bool isStatusPending);
    /// Copies the last reading's figures from /metrics to the earlier readings of the interval that they
    /// cover.
    void fillMetricsInterval();
    void forgetMetrics();
    /// Forgets the figures that say what the member is doing: its rates and times, and how far it is behind.
    void forgetActivity();
};

/// An address that should lead to a member of the cluster, but does not.
struct StrayEndpoint
{
    QUrl endpoint = {};
    quint64 memberId = 0;   ///< the member that is expected there; 0 = none
    bool isForeign = false; ///< a different cluster answers there
    std::optional<MemberStatus> status = {};
    std::optional<Error> error = {};
    qint64 time = 0; ///< as steadyNow()
};

struct LeaderChange
{
    qint64 time = 0; ///< as steadyNow()
    quint64 formerLeader = 0;
};

/// A link between two running members that a witness reports as lost.
struct BrokenLink
{
    ClusterGraph::Link link = {};
    Symptom symptom = {};
};

/// The hashes of the members' keys at one revision.
struct HashCheck
{
    Position at;
    int open = 0;                         ///< answers still to come
    std::map<quint64, KeysHash> hashes;   ///< by member
    std::map<quint64, quint32> databases; ///< see Maintenance::hashDatabase()
    std::optional<Error> error;           ///< why a member is missing
    qint64 time = 0;                      ///< when they were asked for, as steadyNow()
    bool isRequired = false;              ///< the cluster does not count as checked without them

    [[nodiscard]] bool differs() const;
    [[nodiscard]] bool isComparable() const; ///< all have compacted to the same revision
};

/// When a member's database reaches its quota if it goes on growing as it does. See forecast.h.
struct QuotaForecast
{
    static constexpr double warningSeconds = 4 * 3'600;

    quint64 memberId = 0;
    double bytesPerSecond = 0;
    double secondsLeft = 0;
    qint64 time = 0; ///< when it was made, as steadyNow()
};

/// Everything that is known of a cluster. A plain value.
struct ClusterState
{
    std::vector<MemberState> members; ///< by name
    bool isListed = false; ///< otherwise `members` has only those that answer at the session's endpoints
    qint64 listedAt = 0;   ///< when the question was sent that brought the last list
    std::optional<Error> listError;
    bool isProxy = false;           ///< a gRPC proxy lists itself in place of the members
    bool listHidesLearners = false; ///< v2 lists them like voters; their metrics tell them apart
    quint64 substituteId = 0;       ///< a voter that answers while none of the session's endpoints does
    quint64 leaderId = 0;           ///< 0 = no member that answers has a leader
    /// Those that were seen in the last 15 minutes, unless the former leader has restarted.
    std::vector<LeaderChange> leaderChanges;
    std::vector<Alarm> alarms;       ///< the member is 0 where only /health has told of an alarm
    bool hasLogin = false;           ///< the session signs in with a password
    bool isEndpointRefusing = false; ///< an endpoint of the session answers, but does not tell its status
    bool needsLogin = false;         ///< it has none, and the cluster has begun to require one
    bool isTunnelDown = false;
    quint64 replacementId = 0;      ///< the one other cluster that answers in place of all members
    bool isRestoreFinished = false; ///< that is the cluster of a restore plan of this program
    bool isV2 = false;
    bool isCheckingEndpoints = false; ///< it is not known yet where each configured endpoint leads
    std::vector<StrayEndpoint> strays;
    qint64 alarmsAskedAt = 0; ///< for servers whose status has none
    HashCheck hashes;
    std::vector<CertificateDate> clientCertificates; ///< this program's chain, its own first
    QString endpoint;                                ///< the one in use, as users write it
    LinkSpeed link;                                  ///< see ClusterSources::link
    bool showsCertificate = false; ///< the session has a client certificate for that endpoint
    AuthenticationState authentication = AuthenticationState::Unknown; ///< asked only if a finding needs it
    std::optional<QuotaForecast> quotaWarning; ///< the forecast, while it is worth a warning
    std::map<ClusterGraph::Ends, BrokenLink> brokenLinks;
    bool awaitsLinkTraffic = false; ///< the next metrics will show whether an unknown link works
    Symptom stalledWrites;          ///< a write waits, and the commit index stays at `stalledIndex`
    qint64 stalledIndex = 0;
    qint64 leftAloneAt = 0; ///< when all members but one left the list at once; 0 = there are others again

    [[nodiscard]] const MemberState *find(quint64 id) const;
    [[nodiscard]] MemberState *find(quint64 id)
    {
        return const_cast<MemberState *>(std::as_const(*this).find(id));
    }
    /// What answers in place of this member; null = nothing.
    [[nodiscard]] const StrayEndpoint *strayOf(quint64 id) const;
    /// The sum of MemberState::callsByKind(). Members whose metrics cannot be read are missing in it.
    [[nodiscard]] std::vector<CallRate> callsByKind() const;
    /// The voters that answer from here, if only with a refusal.
    [[nodiscard]] std::vector<const MemberState *> runningVoters() const;
    /// The voters that are unreachable, hang or were never started, unless the graph shows that they are up.
    [[nodiscard]] std::vector<const MemberState *> missingVoters() const;
    /// The members whose peer certificate has expired. Open links outlive it, but new ones fail.
    [[nodiscard]] std::vector<quint64> expiredPeers() const;
    /// Every member that advertises this URL.
    [[nodiscard]] qsizetype advertisersOf(const QString &clientUrl) const;
    /// No member tells this user its status. etcd 3.6 tells it, and so its alarms, only to root.
    [[nodiscard]] bool isStatusRefused() const;
    /// Members say that they have no leader, in their status or else in their metrics.
    [[nodiscard]] bool isLeaderless() const;
    /// The members and their links as they are now. quorum.h tells what follows from it.
    [[nodiscard]] ClusterGraph graph() const;
    [[nodiscard]] int voterCount() const;
    /// Whether a leader could have a quorum among the voters that answer from here, by their links and votes.
    [[nodiscard]] bool hasQuorumInReach() const;
    /// Whether more metrics will soon settle the state of a link.
    [[nodiscard]] bool isLinkInDoubt() const;
    /// The same for a link, for a member that may hang, or for writes that may be stalled.
    [[nodiscard]] bool needsMoreMetrics() const;
    /// The share of the leader's log that a member has, from 0 to 1; empty = not known. A promotion needs
    /// 0.9.
    [[nodiscard]] std::optional<double> progressOf(const MemberState &member) const;
    /// Null while no member has told its version.
    [[nodiscard]] QVersionNumber newestVersion() const;
    /// The target of a downgrade as the members report it, such as 3.5. Null if none does; etcd 3.5 never
    /// does.
    [[nodiscard]] QVersionNumber downgradeTarget() const;
    /// All members run a newer version than the cluster has agreed on. That is all that etcd 3.5 shows of a
    /// downgrade. It is also so for some seconds after an upgrade.
    [[nodiscard]] bool isHeldAtOlderVersion() const;
    /// etcd before 3.4 would add a voter when it is asked for a learner.
    [[nodiscard]] bool hasLearners() const;
    /// A member that counts as a voter here may be a learner.
    [[nodiscard]] bool mayHideLearners() const;
    /// Before etcd 3.5.31 and 3.6.12, a learner whose address is changed becomes a voter.
    [[nodiscard]] bool updatesLearnersSafely() const;
};

/// Returns all readings as CSV (RFC 4180), a line for each member and moment. May be called on any thread.
[[nodiscard]] QByteArray historyAsCsv(const std::vector<MemberState> &members);

} // namespace etcdscope
