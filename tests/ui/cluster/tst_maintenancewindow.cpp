// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/maintenance/maintenancerun.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/fulldisk.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/unit/analysis/datadir/pastedcommands.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/closing.h"

#include <QAction>
#include <QApplication>
#include <QByteArrayList>
#include <QClipboard>
#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QVersionNumber>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Compaction, defragmentation, alarms and snapshots through the window, on real servers. etcdctl says what
/// has happened.
class TestMaintenanceWindow : public QObject
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void compactionKeepsWhatItSays_data() { bothTransports(); }
    void compactionKeepsWhatItSays()
    {
        QFETCH(const Transport, transport);
        EtcdServer server;
        QVERIFY(server.start());
        for (int revision = 2; revision <= 10; ++revision)
            server.etcdctl({"put", "/a", QByteArray::number(revision)});
        const auto has = [&server](const QByteArray &revision) {
            return server.etcdctl({"get", "/a", "--rev=" + revision}).contains(revision);
        };
        open(settingsAt(server.port(), transport));
        QVERIFY(w->trigger("maintenance.compact") && w->type("planNumber", "11") &&
                !w->part("planConfirm")->isEnabled());
        QVERIFY(!w->has("planCount") && w->type("planNumber", "4") && w->click("planPhysical") &&
                w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "finished"));
        QVERIFY(has("4") && !has("3"));
        for (const char *outcome : {"Done", "Already compacted"}) {
            QVERIFY(w->trigger("maintenance.compact") && w->choose("planMeaning", "Last N") &&
                    !w->has("planNumber") && w->type("planCount", "3") && w->confirm("plan"));
            ETCDSCOPE_SOON(w->says("runTitle", "finished") &&
                           w->lists("maintenanceSteps", "revision 8", outcome));
            QVERIFY(has("8") && !has("7"));
        }
        QVERIFY(w->trigger("maintenance.defragmentMember") && w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runState", "freed"));

        QVERIFY(w->trigger("maintenance.compact"));
        ETCDSCOPE_SOON(w->part<QLineEdit>("planNumber")->text() == u"8"); // where the history starts
        ETCDSCOPE_SOON(!w->part("planConfirm")->isEnabled());
    }

    void theWayOutOfNoSpace()
    {
        // The tokens expire on the members that the session does not use.
        EtcdCluster cluster({.arguments = {u"--quota-backend-bytes=1450000"_s, u"--auth-token-ttl=2"_s,
                                           u"--bcrypt-cost=4"_s}});
        QVERIFY(cluster.start());
        const EtcdServer &server = cluster.at(0);
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large/" + QByteArray::number(i)},
                           QByteArray(i == 0 ? 1 : 1'320'000, 'x'), &fits);
        for (const char *command :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "auth enable"})
            server.etcdctl(QByteArray(command).split(' '));
        SessionSettings settings = settingsAt(server.port());
        settings.login = {u"root"_s, u"pw"_s};
        open(settings);
        QVERIFY(w->trigger("maintenance.recover") && w->says("planEffect", cluster.at(1).endpoint()) &&
                w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runState", "still too full"));
        QVERIFY(server.etcdctl({"--user=root:pw", "alarm", "list"}).contains("NOSPACE"));

        w->view->setLogin({u"ada"_s, u"pw"_s});
        ETCDSCOPE_SOON(
            w->view->findChild<QAction *>(u"maintenance.recover"_s)->toolTip().contains(u"root role"));
        w->view->setLogin(settings.login);
        const qint64 deleted = state().members[0].status->position.value + 1;
        server.etcdctl({"--user=root:pw", "del", "--from-key", "/large/1"});
        const QDeadlineTimer tokenEnd(3'500);
        ETCDSCOPE_SOON(tokenEnd.hasExpired() && state().members[0].status->position.value == deleted);
        QVERIFY(w->trigger("maintenance.recover") && w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "a test write succeeded"));
        QVERIFY(w->says("runState", "MiB") && w->lists("maintenanceSteps", "90 %", "Done"));
        QCOMPARE(server.etcdctl({"--user=root:pw", "alarm", "list"}), "");
        QCOMPARE(server.etcdctl({"--user=root:pw", "get", "--prefix", "--keys-only", ""}).trimmed(),
                 "/large/0");
        QVERIFY(w->trigger("cluster.showBoard") && !w->has("clusterWork") &&
                w->trigger("cluster.compareHashes"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "have the same data"));
        QCOMPARE(server.etcdctl({"--user=root:pw", "put", "/a", "1"}), "OK\n");
    }

    void aDefragmentationOutlastsASilentMember()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        open(settingsAt(cluster.at(leader).port()));
        QByteArrayList order;
        EtcdServer *frozen = nullptr;
        // A new connection needs further turns of the event loop, so the member is stopped before it answers.
        connect(&w->view->session().network(), &NetworkAccess::operationStarted, w->view,
                [&](const Operation &call) {
                    if (call.method.endsWith("/Defragment"))
                        order += call.endpoint;
                    const auto *const run = w->view->session().jobs().findChild<MaintenanceRun *>();
                    if (frozen || !run || run->plan().steps[0].state != MaintenanceStep::State::Working)
                        return;
                    const QUrl member =
                        w->view->session().monitor()->state().find(run->plan().steps[0].memberId)->endpoint;
                    (frozen = &cluster.at(int(cluster.urls().indexOf(member))))->freeze();
                });
        QVERIFY(w->trigger("maintenance.defragment") && w->confirm("plan"));
        ETCDSCOPE_SOON(frozen);
        QVERIFY(!QTest::qWaitFor([this] { return !w->lists("maintenanceSteps", "Working"); }, 40'000));
        QCOMPARE(order.size(), 0); // the member has not shown its ID yet
        QCOMPARE(ClosingLoss::of({w->view}).jobs.size(), 1);
        QVERIFY(w->click("runStop") && w->says("runTitle", "Stopping after"));
        frozen->thaw();
        ETCDSCOPE_SOON(w->says("runTitle", "Maintenance stopped"));
        QVERIFY(w->lists("maintenanceSteps", "Done", "freed"));
        QCOMPARE(order.size(), 1);

        QVERIFY(w->trigger("maintenance.defragment") && w->confirm("plan"));
        ETCDSCOPE_SOON(w->says("runTitle", "finished"));
        QCOMPARE(order.size(), 4);
        QCOMPARE(order.last(), cluster.at(cluster.leader()).endpoint());

        // No event is handled between the kill and the click. So the sheet has not noticed, and the run has
        // to.
        QVERIFY(w->trigger("maintenance.defragment"));
        ETCDSCOPE_SOON(w->part("planConfirm") && w->part("planConfirm")->isEnabled());
        frozen->kill();
        w->part<QAbstractButton>("planConfirm")->click();
        ETCDSCOPE_SOON(w->says("runState", "Waiting for") && state().runningVoters().size() == 2);
        QVERIFY(w->click("runStop") && w->trigger("maintenance.defragment") &&
                w->says("planProblem", "must be healthy"));
        QCOMPARE(order.size(), 4);
        w.reset();
    }

    void alarmsAreDisarmedOneByOne()
    {
        EtcdCluster cluster({}, 2);
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        QVERIFY(w->trigger("cluster.compareHashes"));
        const QByteArray hash = cluster.at(1).etcdctl({"endpoint", "hashkv"}).split(',').value(1).trimmed();
        ETCDSCOPE_SOON(w->says("clusterMessage", "(HashKV) " + hash + ", whole database"));

        const QByteArray first = state().members[0].member.name.toUtf8();
        const QByteArray second = state().members[1].member.name.toUtf8();
        QVERIFY(w->trigger("maintenance.alarms"));
        for (const auto &[kind, member] :
             {std::pair{"NOSPACE", first}, {"NOSPACE", second}, {"CORRUPT", second}})
            QVERIFY(w->trigger("maintenance.raiseAlarm") && w->choose("alarmKind", kind) &&
                    w->choose("alarmMember", member.constData()) && w->confirm("alarm", true));
        ETCDSCOPE_SOON(w->says("alarmsTitle", "3 alarm"));
        QVERIFY(w->select("alarmsList", "NOSPACE|" + second) && w->trigger("maintenance.disarm") &&
                w->confirm("alarm"));
        // Go's protobuf library prints one or two spaces between fields, depending on the build.
        const QByteArray left = cluster.at(0).etcdctl({"alarm", "list"}).simplified();
        QCOMPARE(left.count("alarm:"), 2);
        QVERIFY(left.contains(QByteArray::number(state().members[0].member.id) + " alarm:NOSPACE") &&
                left.contains("CORRUPT"));
        const QTemporaryDir folder;
        saveSnapshot(folder.filePath(u"a.db"_s));
        ETCDSCOPE_SOON(w->says("snapshotTitle", "Snapshot saved") &&
                       w->says("snapshotState", "may be wrong"));
    }

    void allAlarmsOfOneKindAreDisarmedTogether()
    {
        EtcdCluster cluster({}, 2);
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        QVERIFY(w->trigger("maintenance.alarms"));
        for (const auto &[kind, index] : {std::pair{"NOSPACE", 0}, {"NOSPACE", 1}, {"CORRUPT", 1}}) {
            QVERIFY(w->trigger("maintenance.raiseAlarm"));
            QVERIFY(w->choose("alarmKind", kind));
            QVERIFY(w->choose("alarmMember", qPrintable(state().members[size_t(index)].member.name)));
            QVERIFY(w->confirm("alarm", true));
        }
        QVERIFY(w->says("alarmsTitle", "3 alarm"));
        QVERIFY(w->select("alarmsList", "NOSPACE"));
        QVERIFY(w->trigger("maintenance.disarm"));
        QVERIFY(w->click("alarmAll"));
        QVERIFY(w->confirm("alarm"));
        const QByteArray left = cluster.at(0).etcdctl({"alarm", "list"});
        QCOMPARE(left.count("alarm:"), 1);
        QVERIFY(left.contains("CORRUPT"));
    }

    void aDowngradeIsEnabledAndCancelled()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        if (state().newestVersion() < QVersionNumber(3, 5)) {
            QVERIFY(w->view->findChild<QAction *>(u"maintenance.downgrade"_s)
                        ->toolTip()
                        .contains(u"needs etcd 3.5"));
            QSKIP("the rest needs etcd 3.5");
        }
        QVERIFY(w->trigger("maintenance.downgrade") && w->trigger("maintenance.enableDowngrade") &&
                w->confirm("downgrading", true));
        ETCDSCOPE_SOON(w->says("downgradeTitle", "is enabled"));
        QVERIFY(w->trigger("maintenance.cancelDowngrade") && w->confirm("downgrading"));
        ETCDSCOPE_SOON(w->says("downgradeTitle", "is possible"));
    }

    void aSnapshotIsRestored_data() { bothTransports(); }
    void aSnapshotIsRestored()
    {
        QFETCH(const Transport, transport);
        EtcdServer server;
        QVERIFY(server.start());
        fill(server);
        SessionSettings settings = settingsAt(server.port(), transport);
        settings.readOnly = true;
        open(settings);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"it's here.db"_s);
        saveSnapshot(path);
        // The gateway sends JSON, which a busy machine converts at some 300 KiB/s.
        QTRY_VERIFY_WITH_TIMEOUT(w->part("snapshotOpen"), 120'000);
        QVERIFY(!w->has("restoreSteps") && w->click("snapshotRestore") && w->has("restoreSteps"));
        QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        const QByteArray before = server.etcdctl({"get", "--prefix", ""});
        server.kill();
        testing::MemberShell shell(server);
        for (QPushButton *copy : w->part("restoreSteps")->findChildren<QPushButton *>()) {
            copy->click();
            const QString commands = QGuiApplication::clipboard()->text();
            QVERIFY(shell.run(commands, commands.contains(u"hashkv")));
            if (commands.contains(u"systemctl start"))
                shell.startService(u"restored"_s);
        }
        QVERIFY(before.size() > 6'000'000 && server.etcdctl({"get", "--prefix", ""}) == before);

        QVERIFY(w->trigger("cluster.showBoard"));
        ETCDSCOPE_SOON(w->says("findings", "The restore has finished.") && !w->view->summary().alert);
        QVERIFY(w->click("findingStep"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy"));
    }

    void aSnapshotComesOverTls()
    {
        const TlsCertificates certificates;
        EtcdServer server({.tls = &certificates});
        QVERIFY(server.start());
        fill(server);
        SessionSettings settings = sessionOn(server.url().toString())->settings();
        settings.tls.authorityFile = certificates.caFile();
        open(settings);
        const QTemporaryDir folder;
        saveSnapshot(folder.filePath(u"a.db"_s));
        ETCDSCOPE_SOON(w->says("snapshotTitle", "Snapshot saved"));
        QVERIFY(QFile(folder.filePath(u"a.db"_s)).size() > 6'000'000);
    }

    void aSnapshotThatFailsLeavesNoFile()
    {
        EtcdServer server;
        QVERIFY(server.start());
        fill(server);
        TcpRelay wire(server.port());
        open(settingsAt(wire.port()));
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.db"_s);
        const auto failsWith = [&](const char *reason) {
            return w->says("snapshotState", reason) && QDir(folder.path()).isEmpty();
        };
        {
            const FullDisk disk(2'000'000);
            saveSnapshot(path);
            ETCDSCOPE_SOON(failsWith("The disk is full"));
        }
        saveSnapshot(folder.filePath(u"no/such.db"_s));
        ETCDSCOPE_SOON(failsWith("cannot be written"));

        wire.setBytesPerSecond(2'000'000);
        for (const bool cancels : {false, true}) {
            saveSnapshot(path);
            ETCDSCOPE_SOON(w->says("snapshotState", "MiB of"));
            QVERIFY(!QFile::exists(path));
            if (cancels)
                QVERIFY(w->click("snapshotCancel"));
            else
                wire.dropConnections();
            ETCDSCOPE_SOON(failsWith(cancels ? "Canceled" : "failed after"));
        }
    }

private:
    void open(const SessionSettings &settings)
    {
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace()}, settings);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().leaderId != 0 &&
                       std::ranges::all_of(state().members, [](const MemberState &one) {
                           return one.isKnownToRun() && !one.metrics.empty();
                       }));
    }
    static void fill(const EtcdServer &server)
    {
        for (char letter = 'a'; letter < 'i'; ++letter)
            server.etcdctl({"put", QByteArray("/\xff") + letter}, QByteArray(1'000'000, letter));
    }
    void saveSnapshot(const QString &path) const
    {
        QVERIFY(w->trigger("maintenance.snapshot"));
        emit w->part<QFileDialog>("fileDialog")->fileSelected(path);
        w->part("fileDialog")->close();
    }
    [[nodiscard]] const ClusterState &state() const
    {
        return w->view->findChild<ClusterWorkspace *>()->state();
    }

    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMaintenanceWindow, QApplication)
#include "tst_maintenancewindow.moc"
