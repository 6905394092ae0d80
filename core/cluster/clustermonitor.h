// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/endpointview.h"
#include "core/cluster/handshakechecks.h"

#include <QList>
#include <QObject>
#include <QSet>
#include <QTimer>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace etcdscope {

/// How a monitor reaches its cluster. The services are borrowed.
struct ClusterSources
{
    Members &members;
    Maintenance &maintenance;
    /// The endpoints of the session, the one in use first.
    std::function<QList<QUrl>()> endpoints;
    /// Returns where to ask a member that advertises this URL; empty = nowhere.
    std::function<QUrl(const QString &advertised)> addressOf;
    /// `address` is an endpoint, or a whole URL with a path.
    std::function<Call<Metrics>(const QUrl &address)> fetchMetrics;
    /// Reads the alarm that /health names. That needs no login. Fails where it would add to the raft log.
    std::function<Call<std::vector<Alarm>>(const QUrl &endpoint)> fetchAlarms;
    /// The endpoints that the user has given.
    QList<QUrl> configured;
    /// The ID of the cluster that the session is tied to; 0 = not known yet.
    std::function<quint64()> clusterId;
    /// The addresses with that ID that the session must not fail over to. The monitor keeps this up to date.
    QSet<QUrl> &splitOff;
    /// Gives up a silent connection, so that the next request opens a new one.
    std::function<void(const QUrl &address)> reconnect;
    /// Bulk data is under way to or from this address, so a late answer says nothing about its member.
    std::function<bool(const QUrl &address)> isBusy;
    /// The link to the endpoint in use. It is busy while isBusy() holds for any address.
    std::function<LinkSpeed()> link;
    std::function<bool()> hasLogin;
    /// See ClusterState::endpoint and ClusterState::showsCertificate.
    std::function<QString()> endpointText;
    std::function<bool()> showsCertificate;
    /// See Access::isRequired(). It fails if a client certificate may stand for a user.
    std::function<Call<bool>()> isAuthenticationRequired;
    HandshakeChecks::Connect handshake;
    /// The session accepts only one server name or certain certificates, which other members need not have.
    bool pinsServer = false;
    /// The ID of the other cluster that the session has met at this endpoint; 0 = none.
    std::function<quint64(const QUrl &endpoint)> foreignId;
    /// See ClusterIdentity::isExpected().
    std::function<bool(quint64 clusterId)> isExpected;
    std::function<bool()> isTunnelDown;
    bool isV2 = false;
};

/// Keeps a ClusterState up to date. Each address is asked on its own, so a silent member delays nobody. An
/// address belongs to the member whose id it answers with, whatever the members advertise.
///
/// While somebody looks, or a symptom has to be confirmed, the status is polled each second, and otherwise
/// every five seconds. Each voter gets a linearizable read every five seconds. Metrics are large, so see
/// metricsInterval(). None of this adds to the raft log.
///
/// On a remote link, a silent member counts as being asked until the link is ruled out as the cause.
class ClusterMonitor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterMonitor)

public:
    static constexpr qint64 historySpan = 6 * 3'600'000; ///< milliseconds
    static constexpr qint64 readingInterval = 5'000;
    /// Readings that are further apart have a gap between them, in which nothing was asked.
    static constexpr qint64 longestReadingInterval = 8'000;

    explicit ClusterMonitor(ClusterSources sources);

    /// An inactive monitor asks nothing by itself. An active one begins after a second.
    void setActive(bool isActive);
    void setWatched(bool isWatched);
    /// Asks everybody now, also on a new TLS connection.
    void refresh();
    /// Like refresh(), and changed() follows even if no answer has news.
    void confirm();
    /// Lists the alarms where no status has them. That adds a raft entry, so only the user may cause it.
    void listAlarms();
    [[nodiscard]] const ClusterState &state() const { return m_state; }
    /// Each member that is listed has been checked as far as it can be, and nothing waits to be confirmed. A
    /// disk that seems slow does not count, because that takes a minute.
    [[nodiscard]] bool isSettled() const;

    /// Further addresses with metrics, such as those of --listen-metrics-urls. The metrics say whose they
    /// are.
    void setMetricsAddresses(const QList<QUrl> &addresses);
    /// The addresses whose metrics are missing, and why.
    [[nodiscard]] std::map<QUrl, Error> metricsErrors() const;

    /// See Maintenance::trust().
    void trust(const QUrl &address);
    [[nodiscard]] bool isTrusted(const QUrl &address) const;
    [[nodiscard]] bool isOnlyEndpoint(const QUrl &address) const
    {
        return m_sources.endpoints() == QList{address};
    }
    /// Asks the voters for the hashes of their keys, at a revision that all of them have. hashesCompared()
    /// follows. `skipsStuck` leaves out those whose reads hang, which may take minutes to fail.
    void compareHashes(bool skipsStuck = false);

    /// Where a change has to go; empty = to the endpoint in use.
    [[nodiscard]] QUrl endpointFor(const MemberChange &change) const;
    /// Sends a change once. If the answer is lost, reads whether it has happened. If that does not show the
    /// change, the error keeps RequestFate::MaybeSent.
    [[nodiscard]] Call<void> apply(const MemberChange &change);
    /// See Maintenance::setAlarm().
    [[nodiscard]] Call<void> setAlarm(const Alarm &alarm, bool isRaised);

signals:
    /// state() is new.
    void changed();
    /// The history of the members has grown.
    void recorded();
    void hashesCompared();
    /// apply() or setAlarm() is sending its request.
    void changeSent(const etcdscope::MemberChange &change);
    void alarmSent(const etcdscope::Alarm &alarm, bool isRaised);
    /// That request has certainly changed nothing.
    void requestRefused();

private:
    struct Probe
    {
        Call<MemberStatus> call;
        qint64 sentAt = 0;
        qint64 askedAt = 0; ///< when the question was sent that was answered last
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
        qint64 excusedSince = 0; ///< other members have to answer questions that were sent after this
        bool isBlamed = false;   ///< the link was ruled out, since its last answer

        bool isLate = false;    ///< the question has been open for longer than usual, or has timed out
        qint64 silentSince = 0; ///< 0 = it is not silent

        Call<void> read;
        qint64 readAt = 0;
        Symptom failingReads;
        bool areReadsRefused = false;
        bool hasServedReads = false;
        bool wantsLogin = false; ///< after it has served them

        Call<std::vector<Member>> listing;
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
    struct Scrape
    {
        Call<Metrics> call;
        quint64 memberId = 0; ///< whose metrics came last
        qint64 sentAt = 0;    ///< 0 = it is due
        std::optional<Error> error;
        int failures = 0; ///< in a row
    };

    // In milliseconds. With a question each second, a member that falls silent is noticed within 2.6 s.
    static constexpr int tickInterval = 1'000;
    static constexpr int timeToAnswer = 600;
    static constexpr int longestSilence = 1'400;
    static constexpr int longestUnwatchedSilence = 3'000; // a slow line must not put a mark on the tab
    // A server can list any number.
    static constexpr size_t maxMembers = 64;
    static constexpr qsizetype maxUrls = 8;

    void tick();
    void askSparingly();
    [[nodiscard]] bool isInDoubt() const;
    [[nodiscard]] double membershipMark() const;
    [[nodiscard]] bool needsHealth() const;
    [[nodiscard]] bool lacksAlarms() const;
    void takeAlarms(Call<std::vector<Alarm>> call);
    void list();
    void takeList(std::vector<Member> members);
    [[nodiscard]] bool isNeeded(const QUrl &address) const;
    void askAll(const std::function<bool(const QUrl &)> &isDue = {});
    void askNew();
    void ask(const QUrl &address);
    void noteMemberAt(const QUrl &address, quint64 former, quint64 now);
    [[nodiscard]] bool isShared(const QUrl &address) const;
    [[nodiscard]] QList<QUrl> scrapedAddresses() const;
    [[nodiscard]] qint64 metricsInterval(const MemberState *one) const;
    void scrapeAll();
    void addUnlisted(quint64 id, bool isLearner);
    void scrape(const QUrl &address);
    void concludeSoon();
    void conclude();
    void locate(MemberState &one) const;
    void takeProbe(MemberState &one, const Probe *probe) const;
    void followMembers();
    void checkHandshakes();
    void askAuthentication();
    void findLeader();
    void findSubstitute();
    void askPeers();
    void judgeUnreached(MemberState &one) const;
    void recordWhenAnswered(int waitsLeft);
    void record();
    [[nodiscard]] Call<KeysHash> hashKeys(const MemberAddress &address, Position at, bool isIdle);
    [[nodiscard]] Call<void> settle(const MemberChange &change, const Error &error, int attempts);

    // clustermonitorchecks.cpp
    void checkReads(const QUrl &address, Probe &probe);
    void checkList(const QUrl &address, Probe &probe);
    void findSilent();
    [[nodiscard]] qint64 linkAllowance() const;
    void retrySilent();
    void excuseSilent();
    void testExcuse(const QUrl &address, Probe &probe);
    void findLate();
    void findTwins();
    void findForeign();
    void findReplacement();
    void findStrays();
    void blameSmallerSide();

    const ClusterSources m_sources;
    ClusterState m_state;
    std::map<QUrl, Probe> m_probes;
    std::map<QUrl, Scrape> m_scrapes;
    QList<QUrl> m_metricsAddresses;
    HandshakeChecks m_handshakes;
    QSet<QUrl> m_trusted;
    QSet<QUrl> m_balanced; // they have led to several members
    Call<std::vector<Member>> m_listing;
    Call<std::vector<Alarm>> m_alarming;
    Call<bool> m_askingAuthentication;
    std::optional<qint64> m_authenticationAskedAt; // empty = it is due
    std::vector<Alarm> m_askedAlarms;              // where no status has them
    std::vector<Call<void>> m_hashing;
    quint64 m_lastLeader = 0;
    qint64 m_ticks = 0;
    double m_listedMark = 0;         // membershipMark() when the members were last listed
    bool m_wasCutOff = false;        // no address has answered
    bool m_hasSparseMetrics = false; // the page was hidden at the last reading
    QUrl m_listSource;               // where the members are listed if the endpoint in use is foreign
    bool m_isWatched = false;
    QTimer m_tick;
    QTimer m_soon;
};

} // namespace etcdscope
