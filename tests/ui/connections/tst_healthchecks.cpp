// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "core/cluster/health/health.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "ui/cluster/traffic/trafficview.h"

#include <QApplication>
#include <QTest>

#include <array>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// One finding per cause, and no false alarms. tests/faults has the failures themselves.
class TestHealthChecks : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aFullClusterWithADeadMemberMakesTwoBars()
    {
        EtcdCluster cluster({.arguments = {u"--quota-backend-bytes=1000000"_s}});
        QVERIFY(cluster.start());
        for (int member = 0; member < 3; ++member) {
            bool fits = true;
            for (int i = 0; i < 100 && fits; ++i)
                cluster.at(member).etcdctl({"put", "/large"}, QByteArray(100'000, 'x'), &fits);
        }
        open(settingsAt(cluster.at(0).port()));
        cluster.killMember(2);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("findings", "m3 is unreachable. One more failure") &&
                       w->says("findings", "NOSPACE") &&
                       w->part("findings")->findChildren<QLabel *>(u"findingHeadline"_s).size() == 2);
    }

    void aProblemIsNamedAndMovesNoMember_data()
    {
        QTest::addColumn<int>("width");
        QTest::newRow("pane at the right") << 1'100;
        QTest::newRow("pane above the charts") << 1'080;
    }
    void aProblemIsNamedAndMovesNoMember()
    {
        QFETCH(const int, width);
        const bool isWide = width >= 1'100;
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        w->window.resize(width, 768);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy.\n3 of 3 members are up, and "));
        QVERIFY(w->has("clusterMap") && !w->has("check.reachable") && !w->has("clusterProblemCount"));
        const auto placeOf = [this](const char *name) {
            return QRect(w->part(name)->mapTo(&w->window, QPoint()), w->part(name)->size());
        };
        const QRect members = placeOf("clusterMembers");

        cluster.killMember(2);
        ETCDSCOPE_SOON(w->says("findings", "m3 is unreachable") &&
                       w->says("clusterVerdict", "Degraded.\nm3 is unreachable") &&
                       w->says("clusterProblemCount", "1 problem"));
        QVERIFY(!w->has("check.reachable") && w->click("checksToggle"));
        ETCDSCOPE_SOON(w->says("check.reachable", "1 unreachable") &&
                       w->says("check.leader", "2 of 3 checked"));
        QCOMPARE(placeOf("clusterMembers"), members);
        const auto isPlaced = [&] {
            const QRect pane = placeOf("clusterHealth");
            return isWide ? pane.left() > members.right()
                          : pane.top() > members.bottom() && pane.bottom() < placeOf("clusterCharts").top();
        };
        ETCDSCOPE_SOON(isPlaced());
    }

    void theVerdictStandsAboveEachView()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=1000000"_s}});
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy.\nThe only member is up."));
        QVERIFY(w->says("checksToggle", "passed") && !w->has("clusterMap") && !w->has("clusterHealth"));
        QVERIFY(!w->part("clusterCharts")->accessibleDescription().contains(u"Peer RTT"));
        QVERIFY(w->click("chartsAll"));
        ETCDSCOPE_SOON(w->part("clusterCharts")->accessibleDescription().count(u'\n') == 11);

        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(100'000, 'x'), &fits);
        for (const char *view : {"clusterShowTraffic", "clusterShowTimeline"}) {
            QVERIFY(w->click(view) && !w->has("clusterMembers"));
            ETCDSCOPE_SOON(w->says("clusterVerdict", "Unhealthy.") && w->says("clusterVerdict", "NOSPACE"));
            QVERIFY(w->click("findingStep") && w->click("planCancel"));
            QVERIFY(w->click("checksToggle") && w->says("check.alarms", "NOSPACE alarm"));
            QVERIFY(w->part<QAbstractButton>("clusterShowMembers")->isChecked());
        }
        QVERIFY(w->click("clusterProblemCount") && w->says("findings", "NOSPACE") && !w->has("check.alarms"));
    }

    void trafficIsChosenByKeyboardAndRemembered()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && QTest::qWaitForWindowActive(&w->window));
        w->part("clusterShowMembers")->setFocus();
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Right);
        QCOMPARE(w->window.focusWidget(), w->part("clusterShowTraffic"));
        const QJsonObject saved = w->view->workspace("cluster")->saveState();

        open(settingsAt(server.port()));
        w->view->workspace("cluster")->restoreState(saved);
        QVERIFY(w->trigger("view.cluster"));
        const auto *const traffic = w->view->findChild<TrafficView *>();
        QVERIFY(traffic && traffic->isVisible() &&
                w->part<QAbstractButton>("clusterShowTraffic")->isChecked());
        QVERIFY(w->trigger("cluster.showBoard") && w->has("clusterMembers"));
        QVERIFY(w->trigger("cluster.showTraffic") && traffic->isVisible());
    }

    void aRowNamesItsAlarmOnce()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=1000000"_s}});
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && w->select("clusterMembers", "|Up|"));
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(100'000, 'x'), &fits);
        ETCDSCOPE_SOON(w->row("clusterMembers", "NOSPACE").count("NOSPACE") == 1 && w->part("findingUsage"));
        QVERIFY(!w->lists("clusterMembers", "NOSPACE", "Full"));
        QVERIFY(w->click("checksToggle") && w->says("check.alarms", "NOSPACE alarm"));
    }

    void anAlarmOfARemovedMemberSaysSo()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(awaited(link().maintenance()->setAlarm({0xabc, "NOSPACE"}, true)) &&
                w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("findings", "removed member abc") && w->says("findingStep", "Show Alarms"));
    }

    void aReconnectBlamesNoMember_data()
    {
        QTest::addColumn<bool>("isShown");
        QTest::addColumn<bool>("isLinkDown");
        QTest::newRow("shown, link down") << true << true;
        QTest::newRow("hidden, link down") << false << true;
        QTest::newRow("hidden, one connection reset") << false << false;
    }
    void aReconnectBlamesNoMember()
    {
        QFETCH(const bool, isShown);
        QFETCH(const bool, isLinkDown);
        std::array wires{TcpRelay(0), TcpRelay(0), TcpRelay(0)};
        EtcdCluster cluster;
        for (int i = 0; i < 3; ++i)
            cluster.addArguments(
                i, {u"--advertise-client-urls=http://127.0.0.1:%1"_s.arg(wires[size_t(i)].port())});
        QVERIFY(cluster.start());
        for (int i = 0; i < 3; ++i)
            wires[size_t(i)].setTargets({cluster.at(i).port()});
        open(settingsAt(wires[0].port()));
        QVERIFY(!isShown || w->trigger("view.cluster"));
        ETCDSCOPE_SOON(isHealthy());
        QSet<QString> words;
        const QObject listening;
        connect(w->view->session().monitor(), &ClusterMonitor::changed, &listening,
                [&] { words += w->view->summary().alert.word; });

        for (TcpRelay &wire : wires)
            wire.setPaused(isLinkDown);
        ETCDSCOPE_SOON(!isLinkDown || tabWord() == u"Unreachable");
        for (TcpRelay &wire : wires) {
            wire.freezeConnections(); // as after a VPN has got a new address
            wire.setPaused(false);
        }
        wires[0].dropConnections();
        const qint64 since = steadyNow() + 100;
        ETCDSCOPE_SOON(isHealthy() && state().members[1].answeredAt > since &&
                       state().members[2].answeredAt > since);
        QCOMPARE((words - QSet{QString(), u"Unreachable"_s}).values().join(u' '), QString());
        w.reset();
    }

    void aStatusBehindBulkDataIsNoOutage()
    {
        EtcdServer server({.arguments = {u"--advertise-client-urls=http://"_s + deafAddress()}});
        QVERIFY(server.start());
        TcpRelay wire(server.port());
        open(settingsAt(wire.port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(isHealthy());
        bool wasDown = false;
        const QObject listening;
        connect(w->view->session().monitor(), &ClusterMonitor::changed, &listening,
                [&] { wasDown |= state().members[0].reach == MemberState::Reach::Down; });
        wire.setBytesPerSecond(100'000);
        server.etcdctl({"put", "/large"}, QByteArray(400'000, 'x'));
        ETCDSCOPE_SOON(link().keys().index().find("/large") && isHealthy());
        QVERIFY(!wasDown);
        w.reset();
    }

    void aRestoreIsNotUnstable()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start() && cluster.at(0).saveBackup());
        open(settingsAt(cluster.at(0).port()));
        QVERIFY(w->trigger("view.cluster"));
        for (int i = 0; i < 3; ++i) {
            const int leader = cluster.leader();
            const quint64 next = state().members[size_t(leader + 1) % 3].member.id;
            cluster.at(leader).etcdctl({"move-leader", QByteArray::number(next, 16)});
            ETCDSCOPE_SOON(state().leaderId == next);
        }
        QVERIFY(state().leaderChanges.size() >= 3 && cluster.restoreBackup(0));
        ETCDSCOPE_SOON(w->says("clusterRecent", "1 restore") && isHealthy());
        QVERIFY(state().leaderChanges.size() < 3);
    }

    void aRestartedSurvivorLeadsToTheGuide()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        SessionSettings settings = settingsAt(cluster.at(0).port());
        open(settings);
        for (int i = 0; i < 3; ++i)
            cluster.killMember(i);
        QVERIFY(cluster.at(0).launch() && w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("findingStep", "Recover from Lost Quorum"));
        if (state().newestVersion() >= QVersionNumber(3, 6))
            return; // it may answer, and then a new tab shows the same finding

        settings.callTimeout = 1'000;
        w->view = w->window.addSession(std::make_unique<Session>(settings));
        QVERIFY(w->click("session.recoverQuorum") && w->has("quorumGuide"));
    }

private:
    [[nodiscard]] bool isHealthy() const { return Health::of(state()).verdict == Health::Verdict::Healthy; }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestHealthChecks, QApplication)
#include "tst_healthchecks.moc"
