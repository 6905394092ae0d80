// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/clusterfixture.h"
#include "tests/support/window/viewaudit.h"
#include "tests/unit/analysis/datadir/pastedcommands.h"
#include "ui/analysis/datadir/quorumguide.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <array>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestQuorumGuide : public QObject, ClusterFixture
{
    Q_OBJECT

    [[nodiscard]] bool addFolder(const QString &path) const
    {
        if (!w->click("survivorsAddFolder"))
            return false;
        auto *const dialog = w->part("quorumGuide")->findChild<QFileDialog *>();
        emit dialog->filesSelected({path});
        delete dialog;
        return true;
    }

    [[nodiscard]] bool openTab(const QString &path) const
    {
        SnapshotOpening opening(path);
        if (!QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) || opening.fault())
            return false;
        w->view = w->window.addSession(std::make_unique<Session>(SessionSettings(), opening.services()));
        return true;
    }

    [[nodiscard]] bool choosePath(const char *button, const QString &path) const
    {
        if (!w->click(button))
            return false;
        auto *const dialog = w->part("quorumGuide")->findChild<QFileDialog *>();
        emit dialog->fileSelected(path);
        delete dialog;
        return true;
    }

    void verifyLostKeys() const
    {
        ETCDSCOPE_SOON(w->lists("survivorsKeys", "/new", "Written at revision"));
        QVERIFY(w->lists("survivorsKeys", "/changed", "Written at revision"));
        QVERIFY(w->lists("survivorsKeys", "/gone", "Deleted"));
        QVERIFY(!w->lists("survivorsKeys", "/same"));
    }

    void audit(const char *view) const
    {
        QWidget &guide = *w->part("quorumGuide");
        guide.activateWindow();
        QTRY_COMPARE(QApplication::activeWindow(), &guide);
        QCoreApplication::processEvents(); // the layouts settle
        ViewAudit audit;
        audit.examine(guide, QLatin1String(view));
        if (qEnvironmentVariableIsSet("ETCDSCOPE_REPORTS"))
            guide.grab().save(
                u"%1/%2.png"_s.arg(qEnvironmentVariable("ETCDSCOPE_REPORTS"), QLatin1String(view)));
        QCOMPARE(audit.findings().join(u'\n'), QString());
    }

private slots:
    void initTestCase()
    {
        QApplication::setStyle(new FlatStyle);
        usePalette(lightPalette());
    }
    void cleanup() { w.reset(); }

    void theFindingLeadsToCommandsThatBringTheClusterBack()
    {
        EtcdCluster cluster(testing::impatientMembers());
        QVERIFY(cluster.start() && testing::letFirstMemberFallBehind(cluster));
        open(settingsAt(cluster.at(1).port()));
        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.recoverQuorum"));
        QVERIFY(w->says("quorumHasLeader", "Do not force") && w->click("quorumClose"));

        cluster.killMember(2);
        ETCDSCOPE_SOON(w->says("findings", "The cluster has no quorum."));
        QVERIFY(w->says("findings", "If they are lost, compare the survivors"));
        QVERIFY(w->click("findingStep"));
        QVERIFY(w->says("quorumSafeWay", "No data is lost.") && !w->has("quorumHasLeader"));
        audit("quorum-safe-way");
        QVERIFY(w->click("quorumNext"));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m2 is the only survivor"));
        QVERIFY(w->says("survivorsDoubts", "possibly newer: m1, m3"));

        QVERIFY(addFolder(testing::dataDirectoryOf(cluster.at(0))));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m2 has the newest data"));
        QVERIFY(w->says("survivorsDoubts", "possibly newer: m3."));
        QVERIFY(w->lists("survivors", "m1", "Revisions behind: 3"));
        QVERIFY(w->select("survivors", "m1") && w->click("quorumNext"));
        QVERIFY(w->says("quorumWarning", "Recovering from m1 loses committed requests"));
        QVERIFY(w->says("quorumWarning", "The revision goes back."));
        QVERIFY(w->click("quorumBack") && w->select("survivors", "Recommended"));
        QVERIFY(w->click("quorumNext") && w->says("quorumChosen", "m2") && !w->has("quorumWarning"));
        QVERIFY(w->says("restoreNote", "runs none of these commands"));

        audit("quorum-commands");
        QVERIFY(choosePath("quorumNext", testing::dataDirectoryOf(cluster.at(0))));
        ETCDSCOPE_SOON(w->says("quorumWarning", "not a readable data directory of this member"));
        QVERIFY(choosePath("quorumNext", testing::dataDirectoryOf(cluster.at(1))));
        ETCDSCOPE_SOON(w->says("quorumWarning", "Stop it first"));
        cluster.killMember(1);
        const QTemporaryDir folder;
        QVERIFY(choosePath("quorumNext", testing::dataDirectoryOf(cluster.at(1))));
        QVERIFY(choosePath("saveSnapshotSave", folder.filePath(u"m2.db"_s)));
        ETCDSCOPE_SOON(w->says("saveSnapshotStatus", "is saved and checked"));
        const QWidget *const plan = w->part("saveSnapshotDialog");
        std::array shells{testing::MemberShell(cluster.at(0)), testing::MemberShell(cluster.at(1)),
                          testing::MemberShell(cluster.at(2))};
        const auto commandBoxes = [plan] {
            return plan->findChildren<QPlainTextEdit *>(u"restoreCommands"_s);
        };
        const QList<QPlainTextEdit *> boxes = commandBoxes();
        const QList<QPushButton *> buttons = plan->findChildren<QPushButton *>(u"restoreCopy"_s);
        QCOMPARE(buttons.size(), 6);
        for (qsizetype i = 0; i < buttons.size(); ++i) {
            buttons[i]->click();
            const QString commands = QGuiApplication::clipboard()->text();
            QCOMPARE(commands, boxes[i]->toPlainText());
            const QString title = boxes[i]->accessibleName();
            testing::MemberShell &shell = shells[title.contains(u"m1") ? 0 : title.contains(u"m3") ? 2 : 1];
            QVERIFY(shell.run(commands, title.contains(u"Verify")));
            for (size_t host = 0; title.contains(u"Start etcd") && host < 3; ++host)
                shells[host].startService(u"m%1"_s.arg(host + 1));
        }
        for (int i = 0; i < 3; ++i)
            QTRY_COMPARE(testing::keysOfMember(cluster.at(i)), testing::keysAfterFalling);
        QCOMPARE(cluster.at(0).etcdctl({"member", "list"}).count(", false"), 3);
        QVERIFY(shells[1].run(u"test -s \"$DATA_DIR\"/old-*/member/snap/db"_s));
        QCOMPARE(commandBoxes(), boxes); // they have stayed

        for (QAction *member : w->part<QPushButton>("restoreMembers")->menu()->actions())
            member->trigger(); // the last one stays checked
        QVERIFY(commandBoxes().at(1)->accessibleName().contains(u"Keep m1 out"));
        QVERIFY(commandBoxes().at(3)->toPlainText().contains(u"--initial-cluster='m3="));
        plan->findChild<QComboBox *>(u"restoreInstallation"_s)->setCurrentText(u"k3s"_s);
        QVERIFY(commandBoxes().first()->toPlainText().contains(u"stop k3s"));
        QVERIFY(plan->findChild<QLabel *>(u"restoreNote"_s)->text().contains(u"untested"));
        const QString advice = plan->findChildren<QLabel *>(u"restoreStepAdvice"_s).at(1)->text();
        QVERIFY(advice.contains(u"does not raise the revision") && advice.contains(u"SERVER_FLAGS"));
    }

    void v2KeysAreKeptOrAskedAbout()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        const auto showCommands = [&](const QString &name) {
            QVERIFY(openTab(dataPath(u"recovery/v2-%1.tar.zst"_s.arg(name))));
            showQuorumGuide(w->window.openTabs(), w->view->session(), w->view->findChild<Workspace *>());
            QVERIFY(w->click("quorumNext"));
            ETCDSCOPE_SOON(w->says("survivorsHeadline", "is the only survivor"));
            QVERIFY(w->click("quorumNext"));
        };
        showCommands(u"stopped"_s);
        QVERIFY(w->says("restoreSteps", "this keeps v2 keys") && !w->has("quorumNext"));
        QVERIFY(w->choose("restoreInstallation", "kubeadm"));
        const QList<QLabel *> advice =
            w->part("restoreSteps")->findChildren<QLabel *>(u"restoreStepAdvice"_s);
        for (const int step : {1, 2, 3})
            QVERIFY(advice.at(step)->text().startsWith(u"Run this on the host of m1."));
        QVERIFY(w->click("quorumClose"));

        showCommands(u"killed"_s);
        QVERIFY(w->says("restoreSteps", "Do not use --force-new-cluster") && w->click("quorumNext"));
        ETCDSCOPE_SOON(w->part("quorumV2Question"));
        QVERIFY(!w->has("saveSnapshotDialog") && w->click("quorumWithoutV2"));
        ETCDSCOPE_SOON(w->part("saveSnapshotDialog"));
    }

    void foldersAndOpenTabsAreCompared()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start() && testing::letFirstMemberFallBehind(cluster));
        open(settingsAt(cluster.at(1).port()));
        cluster.killMember(1);
        cluster.killMember(2);
        QVERIFY(openTab(testing::dataDirectoryOf(cluster.at(2))) &&
                openTab(testing::dataDirectoryOf(cluster.at(0))));
        showQuorumGuide(w->window.openTabs(), w->view->session(), w->view->findChild<Workspace *>());
        QVERIFY(w->click("quorumNext"));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m1 is the only survivor"));

        const QTemporaryDir empty;
        QVERIFY(addFolder(empty.path()));
        ETCDSCOPE_SOON(w->says("survivorsMessage", "is neither a data directory"));

        QMenu *const tabs = w->part<QPushButton>("survivorsAddTab")->menu();
        emit tabs->aboutToShow();
        QCOMPARE(tabs->actions().size(), 2);
        tabs->actions()[0]->trigger();
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m3 has the newest data"));
        QVERIFY(w->says("survivorsLossTitle", "m3 loses no write") &&
                w->says("survivorsDoubts", "a majority"));
        QVERIFY(w->select("survivors", "m1") && w->says("survivorsLoss", "that m3 has: 3. Revisions: 3."));
        verifyLostKeys();
        audit("quorum-folders");
        QVERIFY(w->click("survivorsRemove"));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m3 is the only survivor"));
    }

    /// Two of three members are a quorum, so this takes four.
    void runningMembersTellTheirKeys()
    {
        EtcdCluster cluster({}, 4);
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        EtcdServer &behind = cluster.at((leader + 1) % 4);
        EtcdServer &ahead = cluster.at((leader + 2) % 4);
        for (const char *key : {"/changed", "/gone", "/same"})
            ahead.etcdctl({"put", key, "old"});
        QTRY_COMPARE(testing::keysOfMember(behind), testing::keysBeforeFalling);
        open(settingsAt(ahead.port()));
        behind.freeze();
        for (int i = 0; i < 12; ++i) // more than its sockets hold for it
            ahead.etcdctl({"put", "filler"}, QByteArray(1'400'000, 'x'));
        for (const char *command : {"put /new new", "put /changed new", "del /gone"})
            ahead.etcdctl(QByteArray(command).split(' '));
        cluster.killMember(leader);
        cluster.killMember((leader + 3) % 4);
        behind.thaw();
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().leaderId == 0 && state().runningVoters().size() == 2);

        QVERIFY(w->trigger("cluster.recoverQuorum") && w->click("quorumNext"));
        ETCDSCOPE_SOON(
            w->says("survivorsHeadline", 'm' + QByteArray::number((leader + 2) % 4 + 1) + " has the newest"));
        QVERIFY(w->select("survivors", "Revisions behind") && w->says("survivorsLoss", "keys are not known"));
        audit("quorum-running");
        QVERIFY(w->click("survivorsFindKeysLink"));
        verifyLostKeys();
        QVERIFY(!w->says("survivorsLoss", "keys"));
    }

    void aTabThatCannotSignInLeadsToTheGuide()
    {
        EtcdCluster cluster({.arguments = {u"--bcrypt-cost=4"_s}}, 2);
        QVERIFY(cluster.start());
        enableAuthentication(cluster.at(0));
        SessionSettings settings = settingsAt(cluster.at(0).port());
        settings.login = {u"root"_s, u"pw"_s};
        open(settings);
        cluster.killMember(1);
        ETCDSCOPE_SOON(state().isLeaderless());
        w->view = w->window.addSession(std::make_unique<Session>(settings));
        QVERIFY(w->click("session.recoverQuorum") && w->click("quorumNext"));
        ETCDSCOPE_SOON(w->says("survivorsDoubts", "signing in fails"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQuorumGuide, QApplication)
#include "tst_quorumguide.moc"
