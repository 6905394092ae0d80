// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/endpointview.h"

#include <QList>
#include <QSet>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>
#include <vector>

// The plain values between the classes that ask a cluster and the functions that draw conclusions. Times are
// as steadyNow().

namespace etcdscope {

/// How often a cluster is asked, in milliseconds. With a request each second, a member that falls silent is
/// noticed within 2.6 s.
namespace pollTimes {
inline constexpr int tick = 1'000;
inline constexpr int answer = 600; ///< how long a round waits for its answers
inline constexpr qint64 reading = 5'000;
} // namespace pollTimes

/// A server can list any number of members and URLs. Only this many are used.
inline constexpr size_t maxListedMembers = 64;
inline constexpr qsizetype maxMemberUrls = 8;

/// What the conclusions need to know of the session. See ClusterSources for the fields.
struct SessionRoutes
{
    QList<QUrl> endpoints = {}; ///< the one in use first
    QList<QUrl> configured = {};
    std::function<QUrl(const QString &)> addressOf = [](const QString &url) { return QUrl(url); };
    quint64 clusterId = 0;
    std::function<quint64(const QUrl &)> foreignId = [](const QUrl &) { return 0; };
    std::function<bool(quint64)> isExpected = [](quint64) { return false; };
    bool pinsServer = false;

    /// Whether one of the member's client URLs is asked at this address.
    [[nodiscard]] bool advertises(const Member &member, const QUrl &address) const;
};

/// What one address has answered to the requests for its status, a read, and its member list.
struct EndpointProbe
{
    bool isAsking = false; ///< a request for the status is open
    qint64 sentAt = 0;
    qint64 askedAt = 0; ///< when the request was sent that was answered last
    qint64 answeredAt = 0;
    qint64 unansweredAt = 0;
    double roundTrip = 0;
    quint64 memberId = 0; ///< from the status, or from the metrics if that is refused; 0 = not known
    bool isIdle = false;  ///< it is not asked, so `status` is old
    std::optional<MemberStatus> status; ///< the last one
    std::optional<Error> error;
    bool isRetried = false; ///< on a new connection, since its last answer
    /// Why it has not answered, while a remote link may be the cause.
    std::optional<Error> excuse;
    qint64 excusedSince = 0; ///< other members have to answer requests that were sent after this
    bool isBlamed = false;   ///< the link was ruled out, since its last answer

    bool isLate = false;    ///< the request has been open for longer than usual, or has timed out
    qint64 silentSince = 0; ///< 0 = it is not silent

    qint64 readAt = 0;
    Symptom failingReads;
    bool areReadsRefused = false;
    bool hasServedReads = false;
    bool wantsLogin = false; ///< it has served reads, and now refuses them without a login

    std::optional<std::vector<Member>> members; ///< as listed at this address; none if that is refused
    bool isListDue = true;
    size_t peerCount = 0; ///< from the metrics, if there is no status
    Symptom otherList;
    Symptom unlisted;     ///< the cluster does not list the member that answers here
    Symptom twin;         ///< the same member has a longer log at another address
    qint64 twinIndex = 0; ///< the raft index that this address has to reach
    bool isForeign = false;

    [[nodiscard]] bool answers() const { return status && !error && !isIdle; }
    [[nodiscard]] bool isHeard() const { return answers() || (isRefused() && !isIdle); }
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

/// How the last request for the metrics at one address has ended.
struct MetricsScrape
{
    bool isAsking = false;
    quint64 memberId = 0; ///< whose metrics came last
    qint64 sentAt = 0;    ///< 0 = it is due
    std::optional<Error> error;
    int failures = 0; ///< in a row
};

/// What a client sees that opens a new TLS connection.
struct Handshake
{
    std::optional<Error> error = {};                ///< only if isCertificateFault()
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
    std::vector<Alarm> alarms;    ///< those that were asked for because no status has them
    LinkSpeed link;
    bool hasSparseMetrics = false; ///< the page was hidden at the last reading
    quint64 lastLeaderId = 0;      ///< 0 = the next leader is no change of leader

    /// Null if the address was never asked.
    [[nodiscard]] const EndpointProbe *probeAt(const QUrl &address) const;
    /// Counts the address as balanced if `former` and `now` are two different members of the cluster.
    void compareMembersAt(const QUrl &address, quint64 former, quint64 now, const ClusterState &state);
    /// Whether the address leads to several members. Its silence then says nothing about any of them.
    [[nodiscard]] bool isShared(const QUrl &address, const ClusterState &state,
                                const SessionRoutes &routes) const;
    /// The addresses whose metrics are worth reading.
    [[nodiscard]] QList<QUrl> scrapedAddresses(const ClusterState &state, const SessionRoutes &routes) const;
};

} // namespace etcdscope
