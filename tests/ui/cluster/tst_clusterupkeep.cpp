// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "tests/unit/client/snapshot/boltfile.h"

#include <QApplication>
#include <QFile>
#include <QSignalSpy>
#include <QVersionNumber>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Upkeep that meets something in its way: a learner, a downgrade, a restored backup.
class TestClusterUpkeep : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aFullLearnerIsNamedBeforeAnythingIsCompacted()
    {
        EtcdCluster cluster({.arguments = {u"--quota-backend-bytes=1450000"_s}}, 1);
        QVERIFY(cluster.start() && cluster.addLearner());
        const EtcdServer &server = cluster.at(0);
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(1'320'000, 'x'), &fits);
        server.etcdctl({"del", "/large"});
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && w->trigger("maintenance.recover"));
        ETCDSCOPE_SOON(w->says("planProblem", "Promote it or remove it"));
        QVERIFY(!w->part("planConfirm")->isEnabled());

        QVERIFY(cluster.promoteLearner());
        ETCDSCOPE_SOON(state().runningVoters().size() == 2);
        QVERIFY(w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "a test write succeeded"));
    }

    void aDowngradeHasTheTargetThatTheClusterReports()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        const QVersionNumber version = state().newestVersion();
        if (version < QVersionNumber(3, 5))
            QSKIP("needs etcd 3.5");
        const QByteArray target = "3." + QByteArray::number(version.minorVersion() - 1);
        const bool isReported = version >= QVersionNumber(3, 6);
        QVERIFY(w->trigger("view.cluster") && w->trigger("maintenance.downgrade") &&
                w->trigger("maintenance.enableDowngrade") && w->confirm("downgrading", true));
        ETCDSCOPE_SOON(w->says("downgradeTitle", isReported ? "A downgrade to " + target + " is enabled"
                                                            : "A downgrade is enabled"_ba));
        if (isReported) {
            ETCDSCOPE_SOON(tabWord() == u"Downgrading" &&
                           state().members[0].status->storageVersion.startsWith(target));
            QVERIFY(w->click("status.alert") && w->says("findings", "the members with etcd " + target));
            QVERIFY(!w->says("clusterVerdict", "Healthy") && w->click("findingStep"));
        }

        QVERIFY(w->trigger("maintenance.cancelDowngrade"));
        QVERIFY(!w->part<QAbstractButton>("downgradingConfirm")->text().contains(u"Cancel"));
        QVERIFY(w->confirm("downgrading"));
        ETCDSCOPE_SOON(w->says("downgradeTitle", "is possible") ||
                       w->says("downgradeTitle", "not validated"));
        QVERIFY(w->says("downgradeTitle", "is possible"));
    }

    void aRestoreThatIsAheadIsNoticedAtOnce()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/a", "1"});
        QVERIFY(server.saveBackup());
        for (int term = 0; term < 2; ++term) {
            server.kill();
            QVERIFY(server.restart());
        }
        TcpRelay wire(server.port());
        open(settingsAt(wire.port()));
        const LiveFeed &feed = link().keys().feed();
        ETCDSCOPE_SOON(feed.state() == LiveFeed::State::Live);
        const QSignalSpy replaced(&feed, &LiveFeed::historyReplaced);

        wire.setListening(false);
        wire.dropConnections();
        if (state().newestVersion() >= QVersionNumber(3, 5, 10)) {
            QVERIFY(server.restoreBackup({u"--bump-revision=4"_s, u"--mark-compacted"_s}));
        } else { // the same by hand
            QVERIFY(server.restoreBackup());
            for (int i = 0; i < 4; ++i)
                server.etcdctl({"put", "/bump", "1"});
            server.etcdctl({"compact", "6"});
        }
        wire.setListening(true);
        ETCDSCOPE_SOON(feed.state() == LiveFeed::State::Live && feed.position().value == 6);
        QCOMPARE(replaced.size(), 1);
        QVERIFY(w->says("session.messages", "restored from a backup"));

        server.kill();
        QVERIFY(server.restart());
        server.etcdctl({"put", "/b", "1"});
        ETCDSCOPE_SOON(feed.state() == LiveFeed::State::Live && feed.position().value == 7);
        QCOMPARE(replaced.size(), 1);
        w.reset();
    }

    void aRestoreInTheSameTermIsNoticedAtOnce()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/a", "1"});
        QVERIFY(server.saveBackup());
        server.etcdctl({"put", "/after", "1"});
        TcpRelay wire(server.port());
        open(settingsAt(wire.port()));
        const LiveFeed &feed = link().keys().feed();
        const auto isLiveAt = [&feed](qint64 revision) {
            return feed.state() == LiveFeed::State::Live && feed.position().value == revision;
        };
        const QSignalSpy replaced(&feed, &LiveFeed::historyReplaced);
        const auto pulsesTell = [this](qint64 revision) {
            const QSignalSpy beats(&link().pulse(), &StorePulse::changed);
            ETCDSCOPE_SOON(beats.size() >= 2 && link().pulse().status() &&
                           link().pulse().status()->position.value == revision);
        };

        // A compaction is no restore, also if the newest known key went in the gap.
        ETCDSCOPE_SOON(isLiveAt(3));
        pulsesTell(3);
        wire.setListening(false);
        wire.dropConnections();
        server.etcdctl({"del", "/after"});
        server.etcdctl({"put", "/gone", "1"});
        server.etcdctl({"del", "/gone"});
        server.etcdctl({"compact", "6"});
        wire.setListening(true);
        ETCDSCOPE_SOON(isLiveAt(6) && w->says("session.messages", "was compacted"));
        wire.dropConnections();
        server.etcdctl({"put", "/after", "2"});
        ETCDSCOPE_SOON(isLiveAt(7));
        pulsesTell(7);
        QCOMPARE(replaced.size(), 0);

        if (state().newestVersion() < QVersionNumber(3, 5, 10)) {
            w.reset();
            QSKIP("--bump-revision needs etcd 3.5.10");
        }
        QVERIFY(server.restoreBackup({u"--bump-revision=1000000"_s, u"--mark-compacted"_s}));
        ETCDSCOPE_SOON(isLiveAt(1'000'002) && w->says("session.messages", "restored from a backup"));
        server.kill();
        QVERIFY(server.restart());
        server.etcdctl({"put", "/b", "1"});
        ETCDSCOPE_SOON(isLiveAt(1'000'003));
        pulsesTell(1'000'003);
        QCOMPARE(replaced.size(), 1);
        w.reset();
    }

    void aLearnerInASnapshotMayHaveBeenPromoted_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<bool>("isLearner");
        QTest::addColumn<bool>("isDoubted");
        QTest::newRow("3.5") << "3.5.0"_ba << true << true;
        QTest::newRow("3.5, voters only") << "3.5.0"_ba << false << false;
        QTest::newRow("3.6") << "3.6.0"_ba << true << false;
    }
    void aLearnerInASnapshotMayHaveBeenPromoted()
    {
        QFETCH(const QByteArray, version);
        QFETCH(const bool, isLearner);
        QFETCH(const bool, isDoubted);
        using B = BoltFile;
        const QByteArray member = R"({"name":"m","isLearner":)"_ba + (isLearner ? "true}" : "false}");
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"a.db"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(B().finish(
            {B::bucket("cluster", {{"clusterVersion", version}}), B::bucket("key", {B::put(2, "/a", "1")}),
             B::bucket("members", {{"a", member}}), B::bucket("meta", std::vector<B::Item>())}));
        file.close();
        SnapshotOpening opening(file.fileName());
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());

        QSettings settings(folder.filePath(u"a.ini"_s), QSettings::IniFormat);
        MainWindow window(settings, {clusterWorkspace()});
        window.show();
        QVERIFY(window.addSession(std::make_unique<Session>(SessionSettings(), opening.services())));
        const auto list = [&window] { return window.findChild<QAbstractItemView *>(u"snapshotMembers"_s); };
        ETCDSCOPE_SOON(list() && list()->model()->rowCount() == 1);
        const auto *const note = window.findChild<QLabel *>(u"snapshotLearners"_s);
        QCOMPARE(note->isVisible() && note->text().contains(u"3.5.20"), isDoubted);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestClusterUpkeep, QApplication)
#include "tst_clusterupkeep.moc"
