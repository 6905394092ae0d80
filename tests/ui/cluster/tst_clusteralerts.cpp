// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTabBar>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What tab, rail and status line say of a real cluster while the Cluster workspace is hidden.
class TestClusterAlerts : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aHiddenClusterAsksSparingly()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const TcpRelay wire(cluster.at(0).port()); // so that member has two addresses
        open(settingsAt(wire.port()));
        const auto raftIndex = [&cluster] {
            const QByteArray json = cluster.at(0).etcdctl({"endpoint", "status", "-w", "json"});
            return QJsonDocument::fromJson(json)[0][u"Status"][u"raftIndex"].toInteger();
        };
        const auto rounds = [this] { return state().members[0].history.size(); };
        // The members are listed again when their status is known, and while a link is in doubt. Counting the
        // heartbeats of the links can take 8 s, and the fourth round comes after 10 s.
        ETCDSCOPE_SOON(rounds() >= 4 && !state().isLinkInDoubt());

        for (const bool isBusy : {false, true}) {
            QMap<QByteArray, QByteArrayList> calls; // by member
            QObject counting;
            connect(&w->view->session().network(), &NetworkAccess::operationStarted, &counting,
                    [&](const Operation &call) {
                        const bool isWire = call.endpoint.endsWith(':' + QByteArray::number(wire.port()));
                        calls[isWire ? cluster.at(0).endpoint() : call.endpoint] += call.method;
                    });
            const QSignalSpy beats(&link().pulse(), &StorePulse::changed);
            QElapsedTimer clock;
            clock.start();
            const qint64 index = raftIndex();
            if (isBusy) // for all that the status tells, this could be a change of the members
                cluster.at(0).etcdctl({"lease", "grant", "600"});
            const size_t end = rounds() + 3;
            ETCDSCOPE_SOON(rounds() >= end);
            link().pulse().beat();
            const qsizetype beaten = beats.size();
            ETCDSCOPE_SOON(beats.size() > beaten); // so every beat that was counted has ended

            // A slow machine only makes the bound wider. A timer may be 5 % early.
            const qint64 allowed = clock.elapsed() / 4'750 + 1;
            QCOMPARE(calls.size(), 3);
            for (const auto &[member, methods] : calls.asKeyValueRange()) {
                const qsizetype pulse = member == cluster.at(0).endpoint() ? beats.size() : 0;
                const qsizetype statuses = methods.count("etcdserverpb.Maintenance/Status");
                const qsizetype lists = methods.count("etcdserverpb.Cluster/MemberList");
                const qsizetype metrics = methods.count("GET /metrics");
                // For the health check, the clock of revisions, and for compactions.
                const qsizetype reads = methods.count("etcdserverpb.KV/Range");
                QVERIFY2(statuses + lists + metrics + reads == methods.size(), methods.join(' ').constData());
                const qint64 allowedReads = clock.elapsed() / 3'000 + clock.elapsed() / 4'500 + 2;
                QVERIFY2(reads <= allowed + (pulse > 0 ? allowedReads : 0), methods.join(' ').constData());
                QVERIFY2(reads >= 2, methods.join(' ').constData());
                QVERIFY2(metrics <= allowed / 3 + 1, methods.join(' ').constData());
                QVERIFY2(statuses - pulse <= allowed, methods.join(' ').constData());
                QCOMPARE(lists > 0, isBusy && pulse > 0);
            }
            QCOMPARE(raftIndex(), index + isBusy);
        }

        cluster.at(0).etcdctl(
            {"member", "add", "late", "--learner", "--peer-urls=http://" + deafAddress().toLatin1()});
        ETCDSCOPE_SOON(tabWord() == u"Not joined");
        w.reset();
    }

    void anAlarmShowsInATabBehind_data()
    {
        QTest::addColumn<QByteArray>("alarm");
        QTest::addColumn<QString>("word");
        QTest::addColumn<QByteArray>("wayOut");
        QTest::newRow("NOSPACE") << "NOSPACE"_ba << u"Full"_s << "nothing has to be compacted or deleted"_ba;
        QTest::newRow("CORRUPT") << "CORRUPT"_ba << u"Corrupt"_s << "Save a snapshot"_ba;
    }
    void anAlarmShowsInATabBehind()
    {
        QFETCH(const QByteArray, alarm);
        QFETCH(const QString, word);
        QFETCH(const QByteArray, wayOut);
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/a", "1"});
        open(settingsAt(server.port()));
        QCOMPARE(tabWord(), QString()); // a single voter is only a note
        QVERIFY(w->window.addSession(sessionOn(deafAddress())) && !w->view->isVisible());

        const Alarm raised{state().members[0].member.id, alarm};
        const Call<void> raising = link().maintenance()->setAlarm(raised, true);
        ETCDSCOPE_SOON(tabWord() == word);
        QVERIFY(
            w->window.findChild<QTabBar *>(QStringLiteral("window.tabBar"))->tabToolTip(0).contains(word));
        QVERIFY(w->click("window.tabAlert") && w->view->isVisible());
        ETCDSCOPE_SOON(w->says("findings", alarm + " alarm"));
        QVERIFY(w->part("session.rail.cluster")->toolTip().contains(word));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        QVERIFY(w->trigger("view.keys") && w->says("status.alert", word.toUtf8() + ": writes are refused"));
        QTest::keyClick(w->part("status.alert"), Qt::Key_Return);
        QVERIFY(w->has("findings"));

        QVERIFY(w->trigger("view.keys"));
        auto *const keys = w->view->findChild<KeysWorkspace *>();
        keys->goToKey("/a");
        ETCDSCOPE_SOON(keys->current().value() == "1");
        QVERIFY(w->type("valueText", "2") && w->trigger("keys.save") && w->click("saveConfirm"));
        ETCDSCOPE_SOON(w->says("session.messages", "alarm " + alarm) &&
                       w->says("session.stack", alarm + " alarm: the cluster"));
        QVERIFY(!w->says("session.stack", "no leader") && !w->says("session.stack", "election"));
        QVERIFY(w->click("session.showAlarm") && w->says("findings", wayOut));

        QVERIFY(w->trigger("view.keys"));
        const Call<void> disarming = link().maintenance()->setAlarm(raised, false);
        ETCDSCOPE_SOON(tabWord().isEmpty() && !w->part("status.alert"));
        QVERIFY(!w->part("session.rail.cluster")->toolTip().contains(word));
    }

    /// etcd 3.6 does not tell such a user its status.
    void aUserWithFewRightsSeesTheAlarm()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=1000000"_s, u"--bcrypt-cost=4"_s}});
        QVERIFY(server.start());
        enableAuthentication(server);
        SessionSettings settings = settingsAt(server.port());
        settings.login = {u"ada"_s, u"pw"_s};
        open(settings);
        bool fits = true;
        server.etcdctl({"--user=root:pw", "put", "/large"}, QByteArray(1'100'000, 'x'), &fits);
        QVERIFY(!fits);
        ETCDSCOPE_SOON(tabWord() == u"Full");
        server.etcdctl({"--user=root:pw", "alarm", "disarm"});
        ETCDSCOPE_SOON(tabWord() != u"Full");
    }

    void aClusterFullOfKeysNeedsDeletions()
    {
        // The quota comes last, because the number of free pages would depend on the pace of the writes.
        EtcdServer server;
        QVERIFY(server.start());
        for (int i = 0; i < 12; ++i)
            server.etcdctl({"put", '/' + QByteArray::number(i)}, QByteArray(100'000, 'x'));
        server.etcdctl({"defrag"});
        server.stop();
        server.addArguments({u"--quota-backend-bytes=1000000"_s});
        QVERIFY(server.restart());
        bool fits = true;
        server.etcdctl({"put", "/more", "x"}, {}, &fits);
        QVERIFY(!fits);
        open(settingsAt(server.port()));
        ETCDSCOPE_SOON(tabWord() == u"Full" && state().members[0].now[Figure::Quota] > 0);
        QVERIFY(w->click("status.alert"));
        ETCDSCOPE_SOON(w->says("findings", "Remove some, or raise --quota-backend-bytes"));
        QVERIFY(!w->says("findings", "nothing has to be compacted"));
    }

    void aDeadClusterShowsInATabBehind()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->window.addSession(sessionOn(deafAddress())) && !w->view->isVisible());
        server.kill();
        ETCDSCOPE_SOON(tabWord() == u"Unreachable");
        QCOMPARE(w->view->summary().alert.severity, Severity::Critical);
        QVERIFY(w->click("window.tabAlert") && w->says("status.alert", "Unreachable"));
        QVERIFY(w->part("session.rail.cluster")->toolTip().contains(u"Unreachable"));
        ETCDSCOPE_SOON(w->says("findings", "No member is reachable"));

        QVERIFY(w->trigger("view.keys") && server.restart());
        ETCDSCOPE_SOON(tabWord().isEmpty());
    }

    void outOfReachIsNotDown()
    {
        EtcdCluster cluster;
        QSet<QString> addresses; // a free port can come twice, which would be a finding of its own
        while (addresses.size() < 3)
            addresses += deafAddress();
        for (const int member : {0, 1, 2})
            cluster.addArguments(member,
                                 {u"--advertise-client-urls=http://"_s + addresses.values().at(member)});
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        ETCDSCOPE_SOON(std::ranges::count(state().members, MemberState::Reach::Hidden, &MemberState::reach) ==
                           2 &&
                       state().members[0].history.size() >= 2);
        QCOMPARE(tabWord(), QString());

        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.compareHashes"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "1 of 3 member") && !w->says("clusterVerdict", "may fail"));
        QVERIFY(w->click("checksToggle") && w->says("check.reads", "1 of 3"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "Nothing was compared"));
        QVERIFY(w->says("clusterMessage", "m3: unreachable") && !w->says("clusterMessage", "same data"));

        QVERIFY(w->trigger("view.keys"));
        cluster.killMember(2);
        ETCDSCOPE_SOON(tabWord() == u"1 unreachable"); // it may still be connected to m2

        // Writes work, so m3 can be removed without a warning, but m2 cannot.
        QVERIFY(w->trigger("view.cluster") && w->select("clusterMembers", "m3"));
        ETCDSCOPE_SOON(state().leaderId != 0 && state().leaderId != state().members[2].member.id);
        QVERIFY(w->trigger("cluster.remove"));
        ETCDSCOPE_SOON(w->says("memberEffect", "2 up, 1 unknown") && w->says("memberEffect", "Writes work"));
        QVERIFY(!w->says("memberDanger", "quorum") && w->click("memberCancel"));
        QVERIFY(w->select("clusterMembers", "m2") && w->trigger("cluster.remove"));
        QVERIFY(w->says("memberDanger", "will lose quorum") &&
                w->says("memberEffect", "could not be compared"));
    }

    void aDeadMemberIsNoLongerAtWork()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        ETCDSCOPE_SOON(state().members[2].now[Figure::Calls] >= 0 &&
                       state().members[2].now[Figure::Behind] == 0);
        cluster.killMember(2);
        ETCDSCOPE_SOON(tabWord() == u"1 unreachable");

        QVERIFY(w->click("status.alert") && w->select("clusterMembers", "m3"));
        QVERIFY(!w->lists("clusterMembers", "m3", " ms") && !w->lists("clusterMembers", "m3", "no writes"));
        QVERIFY(w->trigger("cluster.showMember"));
        QVERIFY(w->select("memberFigures", "DB size"));
        QCOMPARE(w->row("memberFigures", "behind") + w->row("memberFigures", " rate"), QByteArray());

        ETCDSCOPE_SOON(state().leaderId != 0 && state().leaderId != state().members[2].member.id);
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", "http://" + deafAddress().toLatin1()) &&
                w->click("memberLearner") && w->says("memberDanger", "Unreachable: m3"));
        QVERIFY(w->type("memberTyped", w->view->session().name().toUtf8()) && w->click("memberConfirm"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "Unreachable: m3"));
        QVERIFY(!w->says("clusterMessage", "five seconds"));

        QVERIFY(w->trigger("view.keys"));
        const QByteArray dead = QByteArray::number(state().members[2].member.id, 16);
        cluster.at(0).etcdctl({"member", "remove", dead});
        ETCDSCOPE_SOON(tabWord() == u"Two voting members");
        QCOMPARE(w->view->summary().alert.severity, Severity::Critical);

        QVERIFY(w->click("status.alert"));
        ETCDSCOPE_SOON(w->lists("clusterMembers", "m1", "connected here"));
        cluster.killMember(0);
        ETCDSCOPE_SOON(w->lists("clusterMembers", "m1", "Unreachable"));
        QVERIFY(!w->lists("clusterMembers", "m1", "connected here"));
    }

    void withoutAQuorumNobodySignsIn()
    {
        EtcdCluster cluster({.arguments = {u"--bcrypt-cost=4"_s}}, 2);
        QVERIFY(cluster.start());
        enableAuthentication(cluster.at(0));
        SessionSettings settings = settingsAt(cluster.at(0).port());
        settings.login = {u"root"_s, u"pw"_s};
        open(settings);
        cluster.at(1).freeze();
        ETCDSCOPE_SOON(state().isLeaderless());

        w->view = w->window.addSession(std::make_unique<Session>(settings));
        ETCDSCOPE_SOON(w->says("status.alert", "No leader: nobody can sign in"));
        QVERIFY(w->says("session.messages", "Start the missing members") &&
                w->says("session.messages", "member/snap/db") &&
                w->says("session.messages", "can lack the latest writes"));
        QCOMPARE(w->view->summary().user, QString());
        ETCDSCOPE_SOON(state().listError && link().keys().feed().lastError());
        ETCDSCOPE_SOON(w->says("session.stack", "not loaded yet"));
        QVERIFY2(!w->says("session.stack", "check the network"),
                 qPrintable(link().keys().feed().lastError()->toString()));
        QVERIFY(w->click("status.alert") && w->says("findings", "Nobody can sign in"));
        QVERIFY(!w->says("findings", "No member is reachable"));

        QVERIFY(w->trigger("view.keys"));
        cluster.at(1).thaw();
        ETCDSCOPE_SOON(w->view->summary().level == SessionSummary::Level::Live &&
                       !w->part("session.messages"));
        QCOMPARE(w->view->summary().user, u"root"_s);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestClusterAlerts, QApplication)
#include "tst_clusteralerts.moc"
