// SPDX-License-Identifier: Apache-2.0
#include "core/datadir/snapshotopening.h"
#include "tests/ui/window/clusterfixture.h"
#include "tests/ui/window/viewaudit.h"
#include "tests/unit/datadir/pastedcommands.h"
#include "ui/datadir/quorumguide.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/palette.h"

#include <QClipboard>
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

    void verifyLostKeys() const
    {
        ETCDSCOPE_SOON(w->row("survivorsKeys", "/new").contains("Written at revision"));
        QVERIFY(w->row("survivorsKeys", "/changed").contains("Written at revision"));
        QVERIFY(w->row("survivorsKeys", "/gone").contains("Deleted"));
        QVERIFY(w->row("survivorsKeys", "/same").isEmpty());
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
        QVERIFY(w->says("quorumSafeWay", "That loses nothing.") && !w->part("quorumHasLeader"));
        audit("quorum-safe-way");
        QVERIFY(w->click("quorumNext"));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m2 is the only survivor"));
        QVERIFY(w->says("survivorsDoubts", "possibly newer: m1, m3"));

        QVERIFY(addFolder(testing::dataDirectoryOf(cluster.at(0))));
        ETCDSCOPE_SOON(w->says("survivorsHeadline", "m2 has the newest data"));
        QVERIFY(w->says("survivorsDoubts", "possibly newer: m3."));
        QVERIFY(w->row("survivors", "m1").contains("Revisions behind: 3"));
        QVERIFY(w->select("survivors", "m1") && w->click("quorumNext"));
        QVERIFY(w->says("quorumWarning", "Going on from m1 loses agreed requests"));
        QVERIFY(w->says("quorumWarning", "The revision goes back."));
        QVERIFY(w->click("quorumBack") && w->select("survivors", "Recommended"));
        QVERIFY(w->click("quorumNext") && w->says("quorumChosen", "m2") && !w->part("quorumWarning"));
        QVERIFY(w->says("restoreNote", "runs none of these commands"));

        cluster.at(1).stop();
        std::array shells{testing::MemberShell(cluster.at(0)), testing::MemberShell(cluster.at(1)),
                          testing::MemberShell(cluster.at(2))};
        const QList<QPlainTextEdit *> boxes = w->part("restoreSteps")->findChildren<QPlainTextEdit *>();
        const QList<QPushButton *> buttons = w->part("restoreSteps")->findChildren<QPushButton *>();
        QCOMPARE(buttons.size(), 9);
        for (qsizetype i = 0; i < buttons.size(); ++i) {
            buttons[i]->click();
            const QString commands = QGuiApplication::clipboard()->text();
            QCOMPARE(commands, boxes[i]->toPlainText());
            const QString title = boxes[i]->accessibleName();
            testing::MemberShell &shell = shells[title.contains(u"m1") ? 0 : title.contains(u"m3") ? 2 : 1];
            if (!commands.contains(u"etcd --name")) {
                QVERIFY(shell.run(commands, title.contains(u"vote") || title.contains(u"Check")));
                continue;
            }
            shell.start(commands);
            if (commands.contains(u"--force-new-cluster")) {
                QVERIFY(QTest::qWaitFor(
                    [&] { return testing::keysOfMember(cluster.at(1)) == testing::keysAfterFalling; },
                    30'000));
                shell.interrupt();
                QVERIFY(cluster.restartMember(1));
            }
        }
        for (int i = 0; i < 3; ++i)
            QTRY_COMPARE(testing::keysOfMember(cluster.at(i)), testing::keysAfterFalling);
        QCOMPARE(cluster.at(0).etcdctl({"member", "list"}).count(", false"), 3);
        QVERIFY(shells[1].run(u"test -s \"$DATA_DIR\"/copy-*/member/snap/db"_s));
        QCOMPARE(w->part("restoreSteps")->findChildren<QPlainTextEdit *>(), boxes); // they have stayed

        QVERIFY(w->choose("restoreInstallation", "k3s"));
        QVERIFY(w->part("restoreSteps")->findChild<QPlainTextEdit *>()->toPlainText().contains(u"stop k3s"));
        const auto advice = [&](int step) {
            return w->part("restoreSteps")
                ->findChildren<QLabel *>(u"restoreStepAdvice"_s)
                .at(step - 1)
                ->text();
        };
        QVERIFY(advice(5).startsWith(u"Run this on the host of m") && !advice(5).contains(u"m2"));
        QVERIFY(advice(3).contains(u"does not raise the revision") && !advice(3).contains(u"--bump"));
        QVERIFY(w->choose("restoreInstallation", "kubeadm"));
        for (const int step : {2, 3, 4})
            QVERIFY(advice(step).startsWith(u"Run this on the host of m2."));
        QVERIFY(advice(3).contains(u"--bump-revision and --mark-compacted"));
        audit("quorum-commands");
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
        showQuorumGuide(w->view->session(), w->view->findChild<Workspace *>());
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
        ETCDSCOPE_SOON(w->says("survivorsDoubts", "nobody can sign in"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQuorumGuide, QApplication)
#include "tst_quorumguide.moc"
