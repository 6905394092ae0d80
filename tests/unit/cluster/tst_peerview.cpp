// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/findings.h"
#include "core/cluster/health/health.h"
#include "core/cluster/health/members/peerview.h"
#include "core/cluster/health/peercertificatechecks.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>
#include <set>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Who is blamed for what the metrics say of peers, and the findings that need several readings.
class TestPeerView : public QObject
{
    Q_OBJECT
    using enum ClusterFinding::Kind;
    using Ids = std::set<quint64>;

    MemberState &member(quint64 id) { return *m_state.find(id); }

    static Metrics metricsOf(quint64 id, const Ids &activePeers = {})
    {
        Metrics metrics;
        metrics.memberId = id;
        metrics.hasLeader = 1;
        for (const quint64 peer : activePeers)
            metrics.peers[peer].active = 1;
        return metrics;
    }

    /// Gives a member two readings, between which it has measured its peers once.
    void measure(quint64 from, const Ids &slowPeers, double slowSeconds = 0.18)
    {
        Metrics metrics = metricsOf(from);
        member(from).takeMetrics(metrics, 1'000);
        for (quint64 to = 1; to <= 3; ++to) {
            if (to != from)
                metrics.roundTripTo[to] = {
                    .buckets = {{0.1024, slowPeers.contains(to) ? 0 : 2}, {0.2048, 2}, {qInf(), 2}},
                    .sum = slowPeers.contains(to) ? 2 * slowSeconds : 0.002};
        }
        member(from).takeMetrics(metrics, 31'000);
    }
    void answerIn(quint64 id, std::initializer_list<double> times)
    {
        for (const double seconds : times)
            member(id).recentAnswers.add(seconds);
    }
    [[nodiscard]] Ids blamedFor(ClusterFinding::Kind kind) const
    {
        Ids ids;
        for (const ClusterFinding &one : findingsOf(m_state, QDateTime::currentDateTime())) {
            if (one.kind == kind)
                ids.insert(one.memberId);
        }
        return ids;
    }

    ClusterState m_state;

private slots:
    void init()
    {
        m_state = {};
        m_state.isListed = true;
        m_state.leaderId = 1;
        for (quint64 id = 1; id <= 3; ++id) {
            MemberState &one = m_state.members.emplace_back();
            one.member.id = id;
            one.reach = MemberState::Reach::Answers;
            one.status.emplace().version = "3.5.21";
        }
    }

    void slowRoundTripsBlameTheMemberThatTheyGoTo()
    {
        for (const Ids &ofStarved : {Ids(), Ids{1, 2}}) {
            init();
            measure(1, {3});
            QCOMPARE(blamedFor(SlowPeers), Ids{3});
            measure(2, {3});
            measure(3, ofStarved);
            QCOMPARE(blamedFor(SlowPeers), Ids{3});
        }
    }

    void oneSlowSampleCountsOnlyIfTheMemberAlsoAnswersLate()
    {
        measure(1, {3});
        member(1).metrics.back().second.roundTripTo[3] = {
            .buckets = {{0.0016, 1}, {0.1024, 1}, {0.2048, 2}, {qInf(), 2}}, .sum = 0.181};
        QCOMPARE(blamedFor(SlowPeers), Ids());
        member(3).lateAt = 500; // before the samples
        QCOMPARE(blamedFor(SlowPeers), Ids());
        member(3).lateAt = 30'000;
        QCOMPARE(blamedFor(SlowPeers), Ids{3});
    }

    void aMemberThatOftenAnswersLateIsBlamedWithoutItsPeersWord()
    {
        answerIn(1, {0.001, 0.002, 0.001, 0.3, 0.001});
        answerIn(3, {0.1, 0.7, 0.5, 0.3, 0.1});
        QCOMPARE(blamedFor(SlowPeers), Ids());
        QVERIFY(needsLongerPolling(m_state));
        answerIn(3, {0.7});
        QCOMPARE(blamedFor(SlowPeers), Ids{3});
        answerIn(3, {0.001, 0.001, 0.001, 0.001});
        QCOMPARE(blamedFor(SlowPeers), Ids());
    }

    void neitherDistanceNorOurOwnNetworkMakesAMemberLate()
    {
        answerIn(1, {0.001, 0.002, 0.001, 0.001, 0.001});
        answerIn(3, {0.6, 0.2, 0.21, 0.2, 0.22, 0.2});
        QCOMPARE(blamedFor(SlowPeers), Ids());
        QVERIFY(!needsLongerPolling(m_state));
        for (quint64 id = 1; id <= 3; ++id)
            answerIn(id, {0.001, 0.7, 0.5, 0.6, 0.9});
        QCOMPARE(blamedFor(SlowPeers), Ids());
    }

    /// A member that runs for 0.1 s in every 0.8 s, and is asked each second, as `report` does.
    void aStarvedMemberIsFoundWheneverThePollingBegins()
    {
        for (int start = 0; start < 800; start += 10) {
            init();
            for (int poll = 0; poll < 2 || (needsLongerPolling(m_state) && blamedFor(SlowPeers).empty());
                 ++poll) {
                answerIn(1, {0.001});
                answerIn(3, {0.001 + std::max(700 - (start + 1'000 * poll) % 800, 0) / 1e3});
            }
            QVERIFY2(blamedFor(SlowPeers) == Ids{3}, QByteArray::number(start).constData());
        }
    }

    void aWideBucketAloneIsNoSlowPeer()
    {
        measure(1, {3}, 0.105);
        QCOMPARE(blamedFor(SlowPeers), Ids());
        member(3).lateAt = 30'000; // by more than the limit, which is evidence of its own
        QCOMPARE(blamedFor(SlowPeers), Ids{3});
        member(3).lateAt = 0;
        measure(2, {3}, 0.16);
        QCOMPARE(slowPeersOf(m_state).at(3), 0.16);
    }

    void aWitnessThatFindsAllSlowIsBlamedItself()
    {
        measure(1, {2, 3});
        QCOMPARE(blamedFor(SlowPeers), Ids{1});
        measure(2, {1, 3});
        measure(3, {1, 2});
        QCOMPARE(blamedFor(SlowPeers), (Ids{1, 2, 3}));
    }

    void aWitnessWithoutALeaderProvesNoLoss()
    {
        const auto isLost = [this](quint64 id) { return isLostByPeers(m_state, m_state.graph(), id); };
        member(1).status->version = "3.4.23"; // for which one reading proves a link
        member(2).reach = member(3).reach = MemberState::Reach::Unknown;
        member(1).takeMetrics(metricsOf(1, {2}), 1'000);
        QVERIFY(m_state.graph().isConnected(2) && !isLost(2));
        QVERIFY(isLost(3));
        Metrics alone = metricsOf(1);
        alone.hasLeader = 0;
        member(1).takeMetrics(alone, 9'000);
        QVERIFY(!isLost(3));
        member(1).ownEndpoint = QUrl(u"http://m1:2379"_s); // so that of member 3 would work too
        QVERIFY(isLost(3));
    }

    void aPeerUrlIsAskedAgainOnlyForAReason()
    {
        using enum MemberState::Reach;
        int handshakes = 0;
        QDateTime end = QDateTime::currentDateTimeUtc().addDays(-1);
        PeerCertificateChecks checks(
            [&](const QUrl &) {
                ++handshakes;
                return answered<CertificateDate>(CertificateDate{.end = end});
            },
            m_state);
        const auto countAfter = [&](MemberState::Reach reach, const QString &peerUrl = u"https://m3:2380"_s) {
            member(3).reach = reach;
            member(3).error =
                reach == Answers ? std::nullopt : std::optional(Error{.kind = ErrorKind::Network});
            member(3).member.peerUrls = QStringList{peerUrl};
            checks.checkDueMembers();
            checks.checkDueMembers();
            return handshakes;
        };
        member(3).member.name.clear();
        QCOMPARE(countAfter(NeverStarted), 0);
        member(3).member.name = u"m3"_s;
        // The last one would lead to this computer, and no member is known to run here.
        for (const QString &url :
             {u"http://m3:2380"_s, u"https://0.0.0.0:2380"_s, u"https://localhost:2380"_s})
            QCOMPARE(countAfter(Answers, url), 0);
        QCOMPARE(countAfter(Answers), 1);
        QTRY_COMPARE(blamedFor(PeerCertificateEnds), Ids{3});
        end = end.addDays(400);
        checks.markExpiringDue();
        QCOMPARE(countAfter(Answers), 2);
        QTRY_COMPARE(blamedFor(PeerCertificateEnds), Ids());
        checks.markExpiringDue();
        QCOMPARE(countAfter(Answers), 2);
        QCOMPARE(countAfter(Unknown), 3);
        QCOMPARE(countAfter(Lost), 3);
    }

    void threeOutagesAreACrashLoop()
    {
        for (int turn = 0; turn <= 3; ++turn) {
            QCOMPARE(blamedFor(CrashLoop), Ids());
            // Member 2 restarts. Member 3 gives no metrics, but its peers count how often they lose it.
            for (const quint64 id : {1, 2}) {
                Metrics metrics = metricsOf(id, {3});
                metrics.startTime = id == 2 ? 100 + 8 * turn : 100;
                metrics.peers[3].losses = turn;
                member(id).takeMetrics(metrics, 2'000 + 8'000 * turn + qint64(id));
                recordPeerOutages(m_state, member(id));
            }
        }
        QCOMPARE(blamedFor(CrashLoop), (Ids{2, 3}));
        QCOMPARE(member(3).outages.size(), 3U);
    }

    void watchersThatOnlyGrowAreFound()
    {
        const auto watch = [this](quint64 id, int minute, double count) {
            Metrics metrics = metricsOf(id);
            metrics.watchers = count;
            member(id).takeMetrics(metrics, 1'000 + 60'000 * minute);
        };
        for (int minute = 0; minute <= 12; ++minute) {
            watch(1, minute, 500 + 200 * minute);
            watch(2, minute, 500 + 200 * (minute % 8));
            watch(3, minute, minute == 0 ? 0 : 5'000);
        }
        QCOMPARE(blamedFor(WatchersGrow), Ids{1});
    }

    void aSharedUrlBesideAnOwnOneIsNoFault()
    {
        for (MemberState &one : m_state.members)
            one.member.clientUrls = {u"http://m%1:2379"_s.arg(one.member.id), u"http://service:2379"_s};
        QCOMPARE(blamedFor(SharedAddress), Ids());
        member(3).member.clientUrls = member(2).member.clientUrls;
        QCOMPARE(blamedFor(SharedAddress), Ids{3});
    }

    void idsAreWordsWithHyphens()
    {
        for (int kind = 0; kind <= int(UpgradeStep); ++kind) {
            const QByteArray id = ClusterFinding::traitsOf(ClusterFinding::Kind(kind)).id;
            QVERIFY(!id.isEmpty() &&
                    std::ranges::all_of(id, [](char c) { return c == '-' || (c >= 'a' && c <= 'z'); }));
        }
    }

    void metricsUrlsHaveNoPassword()
    {
        QCOMPARE(parseMetricsUrls(u"a:1, https://b/m"_s).value(),
                 (QList{QUrl(u"http://a:1"_s), QUrl(u"https://b/m"_s)}));
        for (const QString &text : {u"u:p@a"_s, u"ftp://a"_s, u"a/?token=1"_s})
            QVERIFY(!parseMetricsUrls(text));
    }
};

ETCDSCOPE_TEST_MAIN(TestPeerView, QCoreApplication)
#include "tst_peerview.moc"
