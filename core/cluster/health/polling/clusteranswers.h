// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/endpointview.h"

#include <QList>
#include <QSet>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>
#include <vector>

// The raw answers of a cluster. The pollers write them, and conclusions.h turns them into a ClusterState.
// Times come from steadyNow().

namespace etcdscope {

/// Polling intervals, in milliseconds: `tick` for the status, and `reading` for metrics and test reads. A
/// member that stops answering is noticed within 2.6 s.
namespace pollTimes {
inline constexpr int tick = 1'000;
inline constexpr int answer = 600; ///< how long the monitor waits for the answers of one poll
inline constexpr qint64 reading = 5'000;
} // namespace pollTimes

/// Limits for a cluster's member list and for one member's URLs, because a server can send any number.
inline constexpr size_t maxListedMembers = 64;
inline constexpr qsizetype maxMemberUrls = 8;

/// A copy of the session's addresses and cluster ID, for drawConclusions(). ClusterSources explains each.
struct SessionRoutes
{
    QList<QUrl> endpoints = {}; ///< the one in use first
    QList<QUrl> configured = {};
    std::function<QUrl(const QString &)> addressOf = [](const QString &url) { return QUrl(url); };
    quint64 clusterId = 0;
    std::function<quint64(const QUrl &)> foreignId = [](const QUrl &) { return 0; };
    std::function<bool(quint64)> isExpected = [](quint64) { return false; };
    bool pinsServer = false;

    [[nodiscard]] bool advertises(const Member &member, const QUrl &address) const;
};

/// What one address has answered to the requests for its status, a read, and its member list.
struct EndpointProbe
{
    bool isAsking = false; ///< a status request is awaiting its answer
    qint64 sentAt = 0;
    qint64 askedAt = 0; ///< when the last answered request was sent
    qint64 answeredAt = 0;
    qint64 unansweredAt = 0;
    double roundTrip = 0;
    RecentAnswers recentAnswers;
    quint64 memberId = 0; ///< from the status, or from the metrics if that is refused; 0 = not known
    bool isIdle = false;  ///< polling is paused or being retried, so `status` is outdated
    std::optional<MemberStatus> status; ///< the last status received
    std::optional<Error> error;
    bool isRetried = false; ///< a new connection was tried since the last answer
    /// A timeout or network error that is kept out of `error` for now, as our network link may be the cause.
    std::optional<Error> excuse;
    qint64 excusedSince = 0; ///< `excuse` is checked against other addresses' requests sent after this time
    bool isBlamed = false;   ///< the member, not our network link, is known to cause the missing answers

    bool isLate = false;    ///< the request has been open for longer than usual, or has timed out
    qint64 silentSince = 0; ///< when the address stopped answering; 0 = it has not

    qint64 readAt = 0;
    Symptom failingReads;
    bool areReadsRefused = false;
    bool hasServedReads = false;
    bool wantsLogin = false; ///< the address served reads before, and now refuses them without a login

    std::optional<std::vector<Member>> members; ///< the member list read here; empty = the read failed
    bool isListDue = true;
    size_t peerCount = 0; ///< active peers according to its metrics; set only if the status request fails
    Symptom otherList;
    Symptom unlisted;     ///< the cluster does not list the member that answers here
    Symptom twin;         ///< the same member ID answers with a longer raft log at another address
    qint64 twinIndex = 0; ///< the raft index that this address must reach to clear `twin`
    bool isForeign = false;
    double processStart = 0; ///< from the metrics here since the address was last silent; 0 = not known
    double ownProcessStart =
        0;                   ///< that of the member's endpoint in the session, when they were last compared
    bool lacksProof = false; ///< it must not stand in for its member; see checkStandIns()
    bool wasTwin = false;    ///< another process has answered here while the member's own one ran

    [[nodiscard]] bool answers() const { return status && !error && !isIdle; }
    [[nodiscard]] bool hasAnsweredOrDeniedAccess() const { return answers() || (isRefused() && !isIdle); }
    [[nodiscard]] bool isSilent() const { return error && !isRefused(); }
    [[nodiscard]] EndpointView view() const
    {
        return {status.value_or(MemberStatus()), members.value_or(std::vector<Member>())};
    }
    [[nodiscard]] bool isRefused() const
    {
        return error &&
               (error->kind == ErrorKind::Unauthenticated || error->kind == ErrorKind::PermissionDenied);
    }
};

struct MetricsScrape
{
    bool isAsking = false;
    quint64 memberId = 0; ///< the member in the last metrics; 0 = none
    qint64 sentAt = 0;    ///< 0 = the next request is due now
    std::optional<Error> error;
    int failures = 0; ///< consecutive failures
};

/// The result of a new TLS connection to one address.
struct Handshake
{
    std::optional<Error> error = {}; ///< set only for a certificate error, see isCertificateFault()
    std::vector<CertificateDate> certificates = {}; ///< the server's chain, its own first
    std::vector<CertificateDate> clientCertificates = {};
};

/// All answers of a cluster, by address. An address belongs to the member whose ID it answers with, whatever
/// the members advertise.
struct ClusterAnswers
{
    std::map<QUrl, EndpointProbe> probes;
    std::map<QUrl, MetricsScrape> scrapes;
    std::map<QUrl, Handshake> handshakes;
    QList<QUrl> metricsAddresses; ///< further addresses with metrics, which the user has given
    QSet<QUrl> balanced;          ///< addresses that have led to several members
    std::vector<Alarm> alarms; ///< alarms from a separate request, for when the status does not provide them
    LinkSpeed link;
    bool hasSparseMetrics = false; ///< the Cluster page was hidden, so metrics are read rarely
    quint64 lastLeaderId = 0; ///< the last known leader; 0 = do not count the next one as a leader change

    [[nodiscard]] const EndpointProbe *probeAt(const QUrl &address) const;
    /// Adds `address` to `balanced` if two of its answers came from different members, `former` and `now`.
    void detectLoadBalancer(const QUrl &address, quint64 former, quint64 now, const ClusterState &state);
    /// Whether the address leads to several members, as a load balancer does. If such an address stops
    /// answering, no member is blamed.
    [[nodiscard]] bool isShared(const QUrl &address, const ClusterState &state,
                                const SessionRoutes &routes) const;
    [[nodiscard]] QList<QUrl> scrapedAddresses(const ClusterState &state, const SessionRoutes &routes) const;
};

} // namespace etcdscope
