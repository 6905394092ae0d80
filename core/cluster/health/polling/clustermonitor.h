// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/divergence/hashcomparison.h"
#include "core/cluster/health/polling/clustersources.h"
#include "core/cluster/health/polling/metricspoller.h"
#include "core/cluster/health/polling/statuspoller.h"

#include <QList>
#include <QObject>
#include <QSet>
#include <QTimer>
#include <QUrl>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Keeps a ClusterState up to date. It decides when the pollers ask, and when drawConclusions() reads their
/// answers. It also sends the changes that the user asks for.
///
/// While somebody looks, or a symptom has to be confirmed, the status is polled each second, and otherwise
/// every five seconds. Each voter gets a linearizable read every five seconds. None of this adds to the raft
/// log.
class ClusterMonitor final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterMonitor)

public:
    static constexpr qint64 historySpan = 6 * 3'600'000; ///< milliseconds
    static constexpr qint64 readingInterval = pollTimes::reading;
    /// Readings that are further apart have a gap between them, in which nothing was asked.
    static constexpr qint64 longestReadingInterval = 8'000;

    explicit ClusterMonitor(ClusterSources sources);

    /// An inactive monitor asks nothing by itself. An active one begins after a second.
    void setActive(bool isActive);
    void setWatched(bool isWatched);
    /// Asks everybody now, also on a new TLS connection.
    void refresh();
    /// Takes the next reading for the charts within a second.
    void recordSoon() { m_isReadingDue = true; }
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
    /// Reads the metrics of all members now, if somebody looks.
    void readMetrics();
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

    /// Starts a snapshot of this member alone. Only for the v3 API.
    [[nodiscard]] std::unique_ptr<SnapshotStream> openSnapshot(const MemberState &member) const;
    /// Sets MemberState::snapshotAt.
    void markSnapshotSaved(quint64 memberId);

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
    /// The whole answer of a member's /metrics. The monitor does not keep it.
    void metricsRead(quint64 memberId, const QByteArray &text);
    void hashesCompared();
    /// apply() or setAlarm() is sending its request.
    void changeSent(const etcdscope::MemberChange &change);
    void alarmSent(const etcdscope::Alarm &alarm, bool isRaised);
    /// That request has certainly changed nothing.
    void requestRefused();

private:
    void tick();
    void askSparingly();
    [[nodiscard]] bool isInDoubt() const;
    [[nodiscard]] double membershipMark() const;
    [[nodiscard]] bool lacksAlarms() const;
    void awaitAlarms(Call<std::vector<Alarm>> call);
    void list();
    void applyList(std::vector<Member> members);
    void concludeSoon();
    void conclude();
    void askAuthentication();
    void countKeysIfDiverged();
    void recordWhenAnswered(int waitsLeft);
    void record();
    [[nodiscard]] Call<void> checkWhetherApplied(const MemberChange &change, const Error &error,
                                                 int attempts);

    const ClusterSources m_sources;
    ClusterState m_state;
    ClusterAnswers m_answers;
    StatusPoller m_status;
    MetricsPoller m_metrics;
    HandshakeChecks m_handshakes;
    PeerCertificateChecks m_peerCertificates;
    HashComparison m_hashes;
    QSet<QUrl> m_trusted;
    Call<std::vector<Member>> m_listing;
    Call<std::vector<Alarm>> m_alarming;
    Call<bool> m_askingAuthentication;
    Call<void> m_counting;
    qint64 m_countedAt = 0;
    std::optional<qint64> m_authenticationAskedAt; // empty = it is due
    qint64 m_ticks = 0;
    bool m_isReadingDue = false;
    bool m_wasWatchedAtReading = false; // when the newest reading for the charts was asked for
    double m_listedMark = 0;            // membershipMark() when the members were last listed
    QUrl m_listSource;                  // where the members are listed if the endpoint in use is foreign
    bool m_isWatched = false;
    QTimer m_tick;
    QTimer m_soon;
};

} // namespace etcdscope
