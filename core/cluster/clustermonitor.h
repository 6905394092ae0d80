// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <QDateTime>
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

/// An answer of /metrics. The certificates are known after any answer over TLS.
struct MetricsPage
{
    Result<Metrics> metrics;
    QDateTime certificateEnd = {};
    QDateTime clientCertificateEnd = {};
};

/// How a monitor reaches its cluster. The services are borrowed.
struct ClusterSources
{
    Members &members;
    Maintenance &maintenance;
    /// The endpoints of the session, the one in use first.
    std::function<QList<QUrl>()> endpoints;
    /// Returns where to ask a member that advertises this URL; empty = nowhere.
    std::function<QUrl(const QString &advertised)> addressOf;
    /// `address` is an endpoint, or a whole URL with a path. The call does not fail; MetricsPage::metrics
    /// may.
    std::function<Call<MetricsPage>(const QUrl &address)> fetchMetrics;
    bool listHidesLearners = false;
};

/// Keeps a ClusterState up to date. Each address is asked on its own, so a silent member delays nobody. An
/// address belongs to the member whose id it answers with, whatever the members advertise.
///
/// The status is asked every second while somebody looks, and with the metrics every five seconds otherwise.
/// Nothing is asked before somebody has looked.
class ClusterMonitor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterMonitor)

public:
    static constexpr qint64 historySpan = 6 * 3'600'000; ///< milliseconds
    static constexpr qint64 readingInterval = 5'000;

    explicit ClusterMonitor(ClusterSources sources);

    void setWatched(bool isWatched);
    /// Asks everybody now.
    void refresh();
    [[nodiscard]] const ClusterState &state() const { return m_state; }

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
    /// follows.
    void compareHashes();

    /// Where a change has to go; empty = to the endpoint in use.
    [[nodiscard]] QUrl endpointFor(const MemberChange &change) const;
    /// Sends a change once. If the answer is lost, reads whether it has happened. If that does not show the
    /// change, the error keeps RequestFate::MaybeSent.
    [[nodiscard]] Call<void> apply(const MemberChange &change);

signals:
    /// state() is new.
    void changed();
    /// The history of the members has grown.
    void recorded();
    void hashesCompared();

private:
    struct Probe
    {
        Call<MemberStatus> call;
        qint64 sentAt = 0;
        qint64 answeredAt = 0;
        double roundTrip = 0;
        std::optional<MemberStatus> status; ///< the last one
        std::optional<Error> error;
    };
    struct Scrape
    {
        Call<MetricsPage> call;
        std::optional<Error> error;
    };

    void tick();
    void list();
    void takeList(std::vector<Member> members);
    void askAll();
    void ask(const QUrl &address);
    void scrapeAll();
    void scrape(const QUrl &address);
    void concludeSoon();
    void conclude();
    void locate(MemberState &one) const;
    void findLeader();
    void findSubstitute();
    void judgeUnreached(MemberState &one) const;
    void record();
    [[nodiscard]] Call<KeysHash> hashKeys(const QUrl &address, Position at, bool isIdle);
    [[nodiscard]] Call<void> settle(const MemberChange &change, const Error &error, int attempts);

    const ClusterSources m_sources;
    ClusterState m_state;
    std::map<QUrl, Probe> m_probes;
    std::map<QUrl, Scrape> m_scrapes;
    QList<QUrl> m_metricsAddresses;
    QSet<QUrl> m_trusted;
    Call<std::vector<Member>> m_listing;
    Call<std::vector<Alarm>> m_alarming;
    std::vector<Alarm> m_askedAlarms; // of servers whose status has none
    std::vector<Call<void>> m_hashing;
    quint64 m_lastLeader = 0;
    qint64 m_ticks = 0;
    bool m_isWatched = false;
    QTimer m_tick;
    QTimer m_soon;
};

} // namespace etcdscope
