// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/causes.h"
#include "core/cluster/health/conclusions.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/foreignclusters.h"
#include "core/cluster/health/members/memberlocation.h"
#include "core/cluster/health/members/quorum.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <map>
#include <set>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// From the answers of three members to the graph and the findings, without a network. m1 leads.
class TestConclusions : public QObject
{
    Q_OBJECT
    using enum ClusterFinding::Kind;
    using State = ClusterGraph::State;
    using Kinds = std::set<ClusterFinding::Kind>;

    struct Server
    {
        bool isInView = true;
        std::optional<ErrorKind> failure = {};
        bool hasMetrics = true;
        quint64 leaderId = 1;
        std::map<quint64, PeerCounters> peers = {};
        std::set<quint64> silentPeers = {};  ///< no bytes pass to or from them
        std::set<quint64> hangingPeers = {}; ///< bytes are sent to them, but none come back
        double heartbeatBytes = 0;
        QByteArray version = "3.6.14";
        qint64 heartbeatInterval = 1'667; ///< a third of its --raft-read-timeout
        qint64 committed = 10;
        qint64 applied = 10;
        bool hangsOnLog = false;
        bool hangsOnDatabase = false;
        bool missesEntries = false; ///< its link to the leader drops large packets
        int pending = 0;
        double clock = 0; ///< seconds ahead
    };

    static QUrl addressOf(quint64 id) { return QUrl(u"http://m%1:2379"_s.arg(id)); }

    /// What a member has sent over a link in the last second. Each link has a rhythm of its own.
    [[nodiscard]] double heartbeatBytes(quint64 from, quint64 to) const
    {
        const qint64 time = m_now + 431 * qint64(3 * from + to);
        const qint64 interval = m_servers.at(from).heartbeatInterval;
        const qint64 beats = time / interval - (time - 1'000) / interval;
        return (m_servers.at(from).version.startsWith("3.5") ? 52 : 40) * double(beats);
    }

    void answer(quint64 id, Server &server)
    {
        EndpointProbe &probe = m_answers.probes[addressOf(id)];
        if (!server.isInView || server.failure || server.hangsOnDatabase) {
            probe.error = Error{.kind = server.hangsOnDatabase ? ErrorKind::Timeout
                                                               : server.failure.value_or(ErrorKind::Network)};
            probe.unansweredAt = m_now;
            probe.silentSince = probe.silentSince != 0 ? probe.silentSince : m_now;
            if (!server.hangsOnDatabase)
                return;
        } else {
            probe.error.reset();
            probe.silentSince = 0;
            probe.answeredAt = m_now;
            if (server.hangsOnLog || (server.leaderId != 0 && m_servesReads))
                probe.failingReads.recordPresence(server.hangsOnLog || server.missesEntries, m_now);
            probe.memberId = probe.status.emplace().memberId = id;
            probe.status->version = server.version;
            probe.status->leaderId = server.leaderId;
            probe.status->raftIndex = server.committed;
        }
        for (auto &[peer, counters] : server.peers) {
            if (server.silentPeers.contains(peer))
                continue;
            const bool isHeard = !server.hangingPeers.contains(peer);
            counters.sentBytes += heartbeatBytes(id, peer);
            const Server &sender = m_servers.at(peer); // without a leader, it asks for votes
            const bool sends = (id == 1 || peer == 1 || sender.leaderId == 0) && !sender.hangsOnLog;
            counters.receivedBytes += isHeard && sends ? 600 : 0;
            server.heartbeatBytes += isHeard ? heartbeatBytes(peer, id) : 0;
        }
        Metrics metrics;
        metrics.memberId = id;
        metrics.hasLeader = server.leaderId != 0 ? 1 : 0;
        metrics.isLeader = server.leaderId == id ? 1 : 0;
        metrics.peers = server.peers;
        metrics.heartbeatBytes = server.heartbeatBytes;
        metrics.clusterVersion = m_clusterVersion;
        metrics.committed = double(server.committed);
        metrics.applied = double(server.applied);
        metrics.pending = server.pending;
        metrics.startTime = 1'000 + double(id);
        metrics.clock = {server.clock - 0.3, server.clock + 0.7};
        if (server.hasMetrics)
            addScrapedMetrics(m_state, m_answers, addressOf(id), metrics, m_now);
    }

    /// One round of answers each second. Returns the warnings of the last round.
    Kinds run(int seconds)
    {
        Kinds kinds;
        for (int i = 0; i < seconds; ++i) {
            m_now += 1'000;
            for (auto &[id, server] : m_servers)
                answer(id, server);
            QSet<QUrl> splitOff;
            std::ignore = markForeignEndpoints(m_state, m_answers, m_routes, splitOff, m_now);
            drawConclusions(m_state, m_answers, m_routes, m_now);
            kinds.clear();
            for (const ClusterFinding &one : findingsOf(m_state, QDateTime::currentDateTimeUtc())) {
                if (one.severity != Severity::Note)
                    kinds.insert(one.kind);
            }
            m_everSeen.insert(kinds.begin(), kinds.end());
        }
        return kinds;
    }

    /// As etcd counts it: the gauge falls by one.
    void lose(quint64 witness, quint64 peer)
    {
        Server &server = m_servers[witness];
        --server.peers[peer].active;
        ++server.peers[peer].losses;
        server.silentPeers.insert(peer);
    }
    void cut(quint64 one, quint64 other)
    {
        lose(one, other);
        lose(other, one);
    }
    void regain(quint64 witness, quint64 peer)
    {
        ++m_servers[witness].peers[peer].active;
        m_servers[witness].silentPeers.erase(peer);
    }
    void forwardPortOf(quint64 id)
    {
        m_routes.endpoints = m_routes.configured = {addressOf(id)};
        for (auto &[other, server] : m_servers)
            server.isInView = other == id;
    }
    /// The kind and the member of each problem, without its effects.
    [[nodiscard]] std::vector<std::pair<ClusterFinding::Kind, quint64>> causes() const
    {
        std::vector<std::pair<ClusterFinding::Kind, quint64>> found;
        for (const Cause &cause : groupByCause(findingsOf(m_state, QDateTime::currentDateTimeUtc()))) {
            if (cause.finding.severity != Severity::Note)
                found.emplace_back(cause.finding.kind, cause.finding.memberId);
        }
        return found;
    }
    /// What happens if m1, m2 and m3 stop, as "y", "n" or "?".
    [[nodiscard]] QByteArray ifStopped() const
    {
        QByteArray answers;
        for (quint64 id = 1; id <= 3; ++id)
            answers +=
                QByteArrayView("yn?").at(int(predictWrites(m_state.graph(), {Scenario::Kind::Stop, id})));
        return answers;
    }

    std::map<quint64, Server> m_servers;
    ClusterState m_state;
    ClusterAnswers m_answers;
    SessionRoutes m_routes;
    Kinds m_everSeen;
    qint64 m_now = 0;
    bool m_servesReads = true;
    QVersionNumber m_clusterVersion;

private slots:
    void init()
    {
        m_state = {};
        m_answers = {};
        m_routes = {.endpoints = {addressOf(1)}, .configured = {addressOf(1)}};
        m_everSeen.clear();
        m_now = 100'000;
        m_servesReads = true;
        m_clusterVersion = QVersionNumber(3, 6);
        std::vector<Member> members;
        for (quint64 id = 1; id <= 3; ++id) {
            members.push_back(
                {id, u"m%1"_s.arg(id), {u"http://m%1:2380"_s.arg(id)}, {addressOf(id).toString()}});
            m_servers[id] = {.peers = {{id % 3 + 1, {1}}, {(id + 1) % 3 + 1, {1}}}};
        }
        QVERIFY(setListedMembers(m_state, members));
    }

    void aMemberThatIsCutFromTheLeaderDoesNotCount()
    {
        QCOMPARE(run(9), Kinds());
        QCOMPARE(ifStopped(), "yyy");
        cut(1, 3);
        m_servers[3].leaderId = 0;
        QCOMPARE(run(5), (Kinds{CutOff, QuorumAtRisk}));
        QCOMPARE(ifStopped(), "yny");
        QCOMPARE(predictWrites(m_state.graph(), {Scenario::Kind::Remove, 2}), Prediction::No);
    }

    void aRemovalBehindAPortForwardReliesOnAnUnseenDisk()
    {
        forwardPortOf(1);
        QCOMPARE(run(9), Kinds());
        QCOMPARE(ifStopped(), "?yy");
        lose(1, 3);
        QCOMPARE(run(1), (Kinds{MemberDown, QuorumAtRisk}));
        QCOMPARE(predictWrites(m_state.graph()), Prediction::Yes);
        QCOMPARE(predictWrites(m_state.graph(), {Scenario::Kind::Remove, 3}), Prediction::Unknown);
    }

    void aLinkBetweenFollowersIsFoundAndHeals()
    {
        run(9);
        cut(2, 3);
        QCOMPARE(run(1), Kinds());
        QVERIFY(m_state.isLinkInDoubt());
        QCOMPARE(run(3), Kinds{LinkDown});
        QCOMPARE(ifStopped(), "nyy");

        // For a while, the metrics of m3 are older than the repair.
        regain(2, 3);
        regain(3, 2);
        m_servers[3].hasMetrics = false;
        QCOMPARE(run(10), Kinds());
        QCOMPARE(m_state.graph().link(2, 3).state, State::Unknown);
        m_servers[3].hasMetrics = true;
        QCOMPARE(run(9), Kinds());
        QCOMPARE(ifStopped(), "yyy");
        QCOMPARE(m_everSeen, Kinds{LinkDown});
        QVERIFY(!m_state.isLinkInDoubt());
    }

    void aHangingLinkIsFoundThoughEtcdMissesIt_data() { aMemberAtANewPeerAddressIsFound_data(); }

    void aHangingLinkIsFoundThoughEtcdMissesIt()
    {
        QFETCH(bool, isForwarded);
        if (isForwarded)
            forwardPortOf(2);
        run(120);
        QCOMPARE(m_everSeen, Kinds());
        QVERIFY(!m_state.isLinkInDoubt());
        m_servers[2].hangingPeers = {3};
        m_servers[3].hangingPeers = {2};
        const Kinds expected = isForwarded ? Kinds{MemberDown, QuorumAtRisk} : Kinds{LinkDown};
        QCOMPARE(run(12), expected);
        QCOMPARE(ifStopped().front(), 'n');
        m_servers[2].hangingPeers = m_servers[3].hangingPeers = {};
        QCOMPARE(run(12), Kinds());
        QCOMPARE(m_everSeen, expected);
    }

    void aFirstLookNeverTakesAHangingLinkForUp()
    {
        for (const quint64 witness : {1, 2}) {
            for (int phase = 0; phase < 1'667; phase += 50) {
                init();
                m_now += phase;
                forwardPortOf(witness);
                m_servers[witness].hangingPeers = {3};
                do {
                    run(1);
                    QVERIFY(m_state.graph().link(witness, 3).state != State::Up);
                } while (m_state.isLinkInDoubt() && m_now < 130'000);
                // A follower cannot tell a silent peer from one with a long --raft-read-timeout.
                QCOMPARE(m_state.graph().link(witness, 3).state, witness == 1 ? State::Down : State::Unknown);
            }
        }
    }

    void aHangingLinkToTheLeaderIsDown()
    {
        run(12);
        m_servers[1].hangingPeers = {3};
        m_servers[3].hangingPeers = {1};
        m_servers[3].leaderId = 0;
        run(12);
        QCOMPARE(m_everSeen, (Kinds{CutOff, QuorumAtRisk}));
        QCOMPARE(ifStopped(), "yny");
    }

    void aMemberThatHearsNobodyDoesNotBlameTheLeader()
    {
        run(12);
        m_servers[3].hangingPeers = {1, 2};
        m_servers[3].leaderId = 0;
        run(12);
        QVERIFY(m_everSeen.contains(CutOff) && !m_everSeen.contains(PeerUrlUnreachable));
    }

    void aMemberAtANewPeerAddressIsFound_data()
    {
        QTest::addColumn<bool>("isForwarded");
        QTest::newRow("all in view") << false;
        QTest::newRow("port-forward") << true;
    }

    void aMemberAtANewPeerAddressIsFound()
    {
        QFETCH(bool, isForwarded);
        if (isForwarded)
            forwardPortOf(1);
        m_servers[1].peers[3].active = m_servers[2].peers[3].active = 0;
        QCOMPARE(run(8), Kinds{PeerUrlUnreachable});
        QCOMPARE(findingsOf(m_state, QDateTime::currentDateTimeUtc()).front().memberId, 3U);
        QCOMPARE(m_state.graph().link(1, 3).state, State::Unknown);
    }

    void aPeerThatWasCountedTwiceCanDie_data()
    {
        QTest::addColumn<int>("secondsBefore");
        QTest::newRow("while we watch") << 3;
        QTest::newRow("before we look") << 0; // from 3.5 on, a follower may be silent for any time
    }

    void aPeerThatWasCountedTwiceCanDie()
    {
        QFETCH(int, secondsBefore);
        if (secondsBefore == 0) {
            m_servers[2].version = "3.4.37";
            m_clusterVersion = QVersionNumber(3, 4);
        }
        forwardPortOf(2);
        m_servers[2].peers[3] = {.active = 2, .sentBytes = 600};
        run(secondsBefore);
        lose(2, 3);
        run(1);
        QVERIFY(!m_state.graph().isConnected(3));
        QVERIFY(secondsBefore > 0 || m_state.isLinkInDoubt());
        QCOMPARE(run(4), (Kinds{MemberDown, QuorumAtRisk}));
    }

    void aLongReadTimeoutIsNoLostLink()
    {
        for (auto &[id, server] : m_servers)
            server.heartbeatInterval = 10'000;
        m_servers[2].peers[3].losses = 1; // m3 has restarted
        for (int second = 0; second < 60; ++second) {
            run(1);
            QCOMPARE(ifStopped(), "?yy");
        }
        QCOMPARE(m_everSeen, Kinds());
    }

    void aWorkingLinkThatEtcdCountsAsLostIsNotDown_data() { aMemberAtANewPeerAddressIsFound_data(); }

    void aWorkingLinkThatEtcdCountsAsLostIsNotDown()
    {
        QFETCH(bool, isForwarded);
        for (int phase = 0; phase < 1'667; phase += 50) {
            init();
            m_now += phase;
            if (isForwarded)
                forwardPortOf(2);
            m_servers[2].peers[3] = m_servers[3].peers[2] = {.losses = 1};
            for (int second = 0; second < 20; ++second) {
                run(1);
                QCOMPARE(m_state.graph().link(2, 3).state, State::Unknown);
            }
            QCOMPARE(m_everSeen, Kinds());
            QCOMPARE(ifStopped().front(), '?');
            QVERIFY(!m_state.isLinkInDoubt());
        }
    }

    void aPeerThatOnlyOneFollowerCountsAsLostIsConnected_data()
    {
        QTest::addColumn<quint64>("peer");
        QTest::newRow("the leader") << quint64(1);
        QTest::newRow("a follower") << quint64(3);
    }

    void aPeerThatOnlyOneFollowerCountsAsLostIsConnected()
    {
        QFETCH(quint64, peer);
        m_servers[2].peers[peer] = {.losses = 1};
        run(20);
        QCOMPARE(m_everSeen, Kinds());
        QCOMPARE(ifStopped(), "yyy");
    }

    void aFirstLookFindsALinkThatWasLost_data()
    {
        QTest::addColumn<bool>("isHanging");
        QTest::newRow("closed") << false;
        QTest::newRow("hanging") << true;
    }

    void aFirstLookFindsALinkThatWasLost()
    {
        QFETCH(bool, isHanging);
        for (int phase = 0; phase < 1'667; phase += 50) {
            init();
            m_now += phase;
            forwardPortOf(2);
            m_servers[2].peers[3] = {.losses = 1};
            (isHanging ? m_servers[2].hangingPeers : m_servers[2].silentPeers) = {3};
            run(isHanging ? 9 : 5);
            for (int second = 0; second < 15; ++second) {
                QCOMPARE(m_state.graph().link(2, 3).state, State::Down);
                run(1);
            }
        }
    }

    void aPeerThatHasComeBackIsConnected()
    {
        forwardPortOf(2);
        m_servers[2].peers[3].losses = 1;
        run(9);
        QCOMPARE(m_state.graph().link(2, 3).state, State::Up);
        QCOMPARE(m_everSeen, Kinds());
        QVERIFY(!m_state.isLinkInDoubt());
    }

    void aFrozenMemberThatItsPeersCallActiveDoesNotCount()
    {
        run(9);
        m_servers[3].failure = ErrorKind::Timeout;
        m_servers[1].hangingPeers = m_servers[2].hangingPeers = {3};
        run(1);
        QCOMPARE(m_state.graph().stateOf(3), State::Unknown);
        QCOMPARE(run(4), (Kinds{MemberDown, QuorumAtRisk}));
        run(5);
        QCOMPARE(ifStopped(), "nny");
    }

    void aMemberThatOnlyRefusesClientsStillCounts()
    {
        run(9);
        m_servers[3].failure = ErrorKind::Network;
        QCOMPARE(run(2), Kinds{MemberDown});
        QCOMPARE(ifStopped(), "??y"); // it may be stopping
        QCOMPARE(run(9), Kinds{MemberDown});
        QCOMPARE(ifStopped(), "yyy");
    }

    void aHangingLinkIsNeverUpBetweenUnequalMembers_data()
    {
        QTest::addColumn<quint64>("odd");
        QTest::addColumn<bool>("isOlder");
        for (const quint64 odd : {1, 2, 3}) {
            QTest::addRow("m%llu is older", odd) << odd << true;
            QTest::addRow("m%llu has a long read timeout", odd) << odd << false;
        }
    }

    void aHangingLinkIsNeverUpBetweenUnequalMembers()
    {
        QFETCH(quint64, odd);
        QFETCH(bool, isOlder);
        if (isOlder) {
            m_servers[odd].version = "3.5.30";
            m_clusterVersion = QVersionNumber(3, 5);
        } else {
            m_servers[odd].heartbeatInterval = 10'000;
        }
        run(70);
        QCOMPARE(m_everSeen, Kinds());
        QVERIFY(!m_state.isLinkInDoubt());
        m_servers[2].hangingPeers = {3};
        m_servers[3].hangingPeers = {2};
        run(9);
        for (int second = 0; second < 70; ++second) {
            run(1);
            QVERIFY(ifStopped().front() != 'y');
        }
    }

    void aFollowerWhoseLogHangsDoesNotVote()
    {
        run(9);
        m_servers[3].hangsOnLog = true;
        m_servers[1].committed = m_servers[2].committed = 11;
        QVERIFY(run(5).contains(DiskHangs));
        QCOMPARE(causes(), (std::vector{std::pair(DiskHangs, quint64(3))}));
        QCOMPARE(ifStopped(), "nny");
        QCOMPARE(predictWrites(m_state.graph(), {Scenario::Kind::Remove, 2}), Prediction::No);
        m_servers[3].hangsOnLog = false;
        m_servers[3].committed = 11;
        QCOMPARE(run(5), Kinds());
    }

    void aFollowerThatAnswersHeartbeatsHasNoHangingDisk()
    {
        run(9);
        m_servers[3].missesEntries = true;
        m_servers[1].committed = m_servers[2].committed = 11;
        run(70);
        QVERIFY(!m_everSeen.contains(DiskHangs));
        QCOMPARE(causes(), (std::vector{std::pair(NoProgress, quint64(3))}));
        m_servers[2].failure = ErrorKind::Network;
        lose(1, 2);
        lose(3, 2);
        QVERIFY(run(5).contains(WritesFail));
        QCOMPARE(predictWrites(m_state.graph()), Prediction::No);
    }

    void writesThatWaitInVainFailUntilOneIsCommitted()
    {
        run(9);
        m_servers[1].pending = 1;
        QCOMPARE(run(2), Kinds());
        QCOMPARE(run(2), Kinds{WritesFail});
        m_servers[1].pending = 0;
        QCOMPARE(run(70), Kinds{WritesFail});
        m_servers[1].pending = 1;
        for (int second = 0; second < 9; ++second) {
            for (auto &[id, server] : m_servers)
                server.applied = ++server.committed;
            QCOMPARE(run(1), Kinds());
        }
    }

    void aLeadersDenialBeatsAFollowerThatHangs()
    {
        run(9);
        m_servers[3].hangsOnLog = true;
        m_servers[2].failure = ErrorKind::Network;
        lose(1, 2);
        m_servers[1].leaderId = 0;
        run(1);
        QCOMPARE(m_state.leaderId, 0U);
        const Kinds kinds = run(4);
        QVERIFY(kinds.contains(NoQuorum) && kinds.contains(DiskHangs));
        QCOMPARE(predictWrites(m_state.graph()), Prediction::No);
        QVERIFY(!m_state.hasQuorumInReach());
    }

    void withoutAReadWritesAreUnknown()
    {
        run(9);
        for (auto &[id, server] : m_servers)
            server.hangsOnLog = true;
        QCOMPARE(run(12), Kinds{ReadsFail});
        QCOMPARE(predictWrites(m_state.graph()), Prediction::Unknown);
    }

    void aFollowerWhoseDatabaseHangsStillVotes()
    {
        run(9);
        m_servers[3].hangsOnDatabase = true;
        for (auto &[id, server] : m_servers)
            server.committed = 11;
        QCOMPARE(run(5), Kinds{DiskHangs});
        QCOMPARE(ifStopped(), "?yy");
        QCOMPARE(predictWrites(m_state.graph(), {Scenario::Kind::Remove, 2}), Prediction::Unknown);
        m_servers[3].hasMetrics = false; // a hidden page reads them less often
        QCOMPARE(run(11), Kinds{DiskHangs});
    }

    void theOddClockIsNamed_data()
    {
        QTest::addColumn<QList<double>>("clocks");
        QTest::addColumn<QList<int>>("drifts");
        QTest::newRow("within the limit") << QList<double>{0, 0.9, -0.9} << QList{0, 0, 0};
        QTest::newRow("this computer is wrong") << QList<double>{500, 500, 500} << QList{0, 0, 0};
        QTest::newRow("one behind") << QList<double>{0, 0, -90} << QList{0, 0, -90};
        QTest::newRow("one behind, and this computer is wrong")
            << QList<double>{500, 500, 410} << QList{0, 0, -90};
        QTest::newRow("all differ") << QList<double>{0, 40, -90} << QList{0, 40, -90};
    }

    void theOddClockIsNamed()
    {
        QFETCH(QList<double>, clocks);
        for (auto &[id, server] : m_servers)
            server.clock = clocks[qsizetype(id) - 1];
        run(9);
        QList<int> drifts(3);
        for (const ClusterFinding &one : findingsOf(m_state, QDateTime::currentDateTimeUtc())) {
            if (one.kind == ClockDrift)
                drifts[qsizetype(one.memberId) - 1] = qRound(one.figure);
        }
        QTEST(drifts, "drifts");
    }

    void aClockThatAgreesWithThisComputerIsNotBlamed()
    {
        m_servers[1].clock = m_servers[3].clock = -90;
        run(9);
        QCOMPARE(causes(), (std::vector{std::pair(ClockDrift, quint64(0))}));
    }

    void aLearnerThatIsCutOffIsNamed_data() { aFirstLookFindsALinkThatWasLost_data(); }

    void aLearnerThatIsCutOffIsNamed()
    {
        QFETCH(bool, isHanging);
        m_state.find(3)->member.isLearner = true;
        run(9);
        if (isHanging) {
            m_servers[1].hangingPeers = {3};
            m_servers[3].hangingPeers = {1};
        } else {
            cut(1, 3);
        }
        m_servers[1].committed = m_servers[2].committed = 11;
        run(12);
        QCOMPARE(causes(), (std::vector{std::pair(TwoVoters, quint64(0)), std::pair(CutOff, quint64(3))}));
    }

    void aReadProvesTheQuorumWhenTheOthersAreLostOnlyToUs()
    {
        for (auto &[id, server] : m_servers)
            server.hasMetrics = false;
        run(9);
        m_servers[2].failure = m_servers[3].failure = ErrorKind::Timeout;
        m_servesReads = false;
        run(4);
        QCOMPARE(predictWrites(m_state.graph()), Prediction::Unknown);
        m_servesReads = true;
        run(1);
        QCOMPARE(predictWrites(m_state.graph()), Prediction::Yes);
        m_servers[1].leaderId = 0;
        run(1);
        QCOMPARE(predictWrites(m_state.graph()), Prediction::No);
    }
};

ETCDSCOPE_TEST_MAIN(TestConclusions, QCoreApplication)
#include "tst_conclusions.moc"
