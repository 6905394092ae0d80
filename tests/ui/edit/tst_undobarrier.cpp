// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/workspace/actionregistry.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Undo after a change that cannot be undone.
class TestUndoBarrier : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin({u"--bcrypt-cost=4"_s});
        ctl("put /a 1");
        ctl("user add bob:pw");
    }
    void cleanup() { end(); }

    void undoRefusesAfter_data()
    {
        QTest::addColumn<QString>("reason");
        for (const char *act : {"user", "role"})
            QTest::newRow(act) << u"Changes to users, roles and authentication cannot be undone."_s;
        QTest::newRow("member") << u"Changes to members cannot be undone."_s;
        QTest::newRow("compaction") << u"A compaction cannot be undone."_s;
        QTest::newRow("defragmentation") << u"A defragmentation cannot be undone."_s;
        QTest::newRow("alarm") << u"Changes to alarms cannot be undone."_s;
        for (const char *act : {"lease", "empty lease", "lock", "broken lock"})
            QTest::newRow(act) << u"Changes to leases and locks cannot be undone."_s;
    }
    void undoRefusesAfter()
    {
        QFETCH(const QString, reason);
        openAll();
        QVERIFY(save("/a", "2"));
        ETCDSCOPE_SOON(hasFinished("Txn"));
        QVERIFY(perform(QTest::currentDataTag()));
        verifyRefusal(reason);
        QCOMPARE(ctl("get /a").simplified(), "/a 2");
    }

    void changeHistoryStillUndoesTheOlderWrite()
    {
        openAll();
        QVERIFY(save("/a", "2"));
        QVERIFY(perform("user"));
        QVERIFY(w->trigger("view.changes"));
        QVERIFY(w->select("journalList", "/a"));
        QVERIFY(w->trigger("changes.undo"));
        QVERIFY(apply());
        QCOMPARE(all(), "/a 1");
    }

    void undoGoesBackAsFarAsTheChange()
    {
        openAll();
        QVERIFY(save("/a", "2"));
        QVERIFY(perform("user"));
        QVERIFY(save("/a", "3"));
        QVERIFY(w->trigger("changes.undoWrite"));
        QVERIFY(apply());
        QCOMPARE(all(), "/a 2");
        verifyRefusal(u"Changes to users"_s);
    }

    void olderStagingAndDiscardsStay()
    {
        openAll();
        QVERIFY(edit("/a", "2"));
        QVERIFY(w->trigger("keys.revert"));
        QVERIFY(perform("role"));
        verifyRefusal(u"Changes to users"_s);
        QVERIFY(edit("/a", "3"));
        QVERIFY(w->trigger("keys.stage"));
        ETCDSCOPE_SOON(undoReason().isEmpty());
        QVERIFY(perform("user"));
        verifyRefusal(u"Changes to users"_s, 1);
    }

    void aRejectedChangeDoesNotCount()
    {
        const QByteArray taken = QByteArray::number(leaseWithKeys(*server, 600, {"/b"}), 16);
        openAll();
        QVERIFY(save("/a", "2"));
        QVERIFY(w->trigger("view.leases"));
        QVERIFY(w->trigger("leases.grant"));
        QVERIFY(w->type("grantId", taken));
        QVERIFY(w->click("grantConfirm"));
        ETCDSCOPE_SOON(hasFinished("LeaseGrant"));
        verifyUndoOfSave();
    }

    void keepAlivesDoNotCount()
    {
        openAll();
        QVERIFY(w->trigger("view.leases"));
        QVERIFY(w->trigger("leases.grant"));
        QVERIFY(w->click("grantKeep"));
        QVERIFY(w->confirm("grant"));
        QVERIFY(save("/a", "2"));
        const qint64 lease = ctl("lease list").simplified().split(' ').last().toLongLong(nullptr, 16);
        Leases &leases = *keys().leases();
        const QSignalSpy renewed(&leases, &Leases::renewed);
        const auto keepAlive = leases.keepAlive(lease); // renews at once, as it does later by itself
        ETCDSCOPE_SOON(!renewed.isEmpty());
        verifyUndoOfSave();
    }

    void aLockThatStopsWaitingDoesNotCount()
    {
        OtherClient holder(*server, "lock job");
        QVERIFY(holder.says("\n"));
        openAll();
        QVERIFY(edit("/a", "2"));
        QVERIFY(w->trigger("view.locks"));
        QVERIFY(w->select("locksList", "job"));
        QVERIFY(w->trigger("locks.join"));
        QVERIFY(w->choose("acquirePatience", "Time out"));
        w->part("acquirePatienceSeconds")->setProperty("value", 5);
        QVERIFY(w->confirm("acquire"));
        ETCDSCOPE_SOON(hasFinished("Txn"));
        QVERIFY(save("/a", "2"));
        ETCDSCOPE_SOON(hasFinished("LeaseRevoke"));
        verifyUndoOfSave();
    }

    void theLeaseOfATimeToLiveDoesNotCount()
    {
        openAll();
        QVERIFY(save("/a", "2"));
        QVERIFY(w->click("timeToLiveOpen"));
        QVERIFY(w->type("timeToLiveField", "10 min"));
        QVERIFY(w->click("timeToLiveSet"));
        ETCDSCOPE_SOON(keys().journal().runs().size() == 2 && keys().writer().writesUnderWay() == 0);
        QVERIFY(w->trigger("changes.undoWrite"));
        QVERIFY(apply());
        QCOMPARE(field("/a", "Lease"), 0);
        verifyUndoOfSave();
    }

    void theLeaseOfAFailedWriteDoesNotCount()
    {
        ctl("put /b 1");
        openAll();
        QVERIFY(save("/a", "2"));
        const Entry stale = entry("/b");
        ctl("del /b");
        QVERIFY(keys().writer().start(Write::setTimeToLive(stale, TimeToLive::of(600))) != 0);
        ETCDSCOPE_SOON(hasFinished("LeaseRevoke"));
        verifyUndoOfSave();
    }

private:
    void openAll()
    {
        open({leasesWorkspace(), locksWorkspace(), clusterWorkspace(), accessWorkspace()});
        m_finished.clear();
        connect(&w->view->session().network(), &NetworkAccess::operationFinished, this,
                [this](const Operation &operation) {
                    if (operation.mutates)
                        m_finished += operation.method.mid(operation.method.lastIndexOf('/') + 1);
                });
    }

    [[nodiscard]] bool hasFinished(const QByteArray &method) const { return m_finished.contains(method); }

    /// Does it in the window, and waits until the server has done it.
    [[nodiscard]] bool perform(const QByteArray &act)
    {
        m_finished.clear();
        const auto answered = [this](const char *method) {
            return QTest::qWaitFor([&] { return hasFinished(method); }, 30'000);
        };
        if (act == "user")
            return w->trigger("view.access") && w->select("accessList", "bob") &&
                   w->trigger("access.delete") && w->confirm("account") && !ctl("user list").contains("bob");
        if (act == "role")
            return w->trigger("view.access") && w->trigger("access.newRole") &&
                   w->type("accountName", "reader") && w->confirm("account") &&
                   ctl("role list").contains("reader");
        TcpRelay unused(server->port()); // a peer address that is ours
        unused.setPaused(true);
        if (act == "member")
            return w->trigger("view.cluster") && w->trigger("cluster.add") &&
                   w->type("memberPeers", "http://127.0.0.1:" + QByteArray::number(unused.port())) &&
                   w->type("memberName", "new") && w->confirm("member") && answered("MemberAdd");
        if (act == "compaction")
            return w->trigger("view.cluster") && w->trigger("maintenance.compact") &&
                   w->type("planNumber", "3") && w->confirm("plan") && answered("Compact");
        if (act == "defragmentation")
            return w->trigger("view.cluster") && w->trigger("maintenance.defragment") && w->confirm("plan") &&
                   answered("Defragment");
        if (act == "alarm")
            return w->trigger("view.cluster") && w->trigger("maintenance.raiseAlarm") &&
                   w->choose("alarmKind", "NOSPACE") && w->confirm("alarm", true) && answered("Alarm");
        if (act == "lease")
            return w->trigger("view.leases") && w->trigger("leases.grant") && w->confirm("grant") &&
                   answered("LeaseGrant");
        if (act == "empty lease")
            return w->trigger("view.leases") &&
                   w->select("leasesList", ctl("lease grant 600").split(' ')[1]) &&
                   w->trigger("leases.revoke") && w->confirm("revoke") && answered("LeaseRevoke");
        if (act == "lock")
            return w->trigger("view.locks") && w->trigger("locks.acquire") && w->type("acquireName", "job") &&
                   w->confirm("acquire") && answered("Txn");
        OtherClient holder(*server, "lock job");
        return w->trigger("view.locks") && w->select("locksList", "job") && w->trigger("locks.break") &&
               w->confirm("break") && answered("Txn");
    }

    [[nodiscard]] QAction *action(const char *id) const
    {
        return w->window.findChild<QAction *>(QLatin1String(id));
    }

    [[nodiscard]] QString undoReason() const { return ActionRegistry::reasonOf(action("changes.undoWrite")); }

    [[nodiscard]] bool isOnScreen(const QString &text) const
    {
        return std::ranges::any_of(w->window.findChildren<QLabel *>(), [&text](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    /// Tries the shortcut, the menu and the palette in the tree of keys.
    void verifyRefusal(const QString &reason, qint64 staged = 0)
    {
        QVERIFY(w->trigger("view.keys"));
        w->part("keyTree")->setFocus();
        QTest::keyClick(w->part("keyTree"), Qt::Key_Z, Qt::ControlModifier);
        ETCDSCOPE_SOON(isOnScreen(reason));
        QVERIFY(isOnScreen(u"use Change History"_s));

        QMenu *const edit = w->window.menuBar()->actions().at(1)->menu();
        emit edit->aboutToShow();
        QVERIFY(!action("edit.undo")->isEnabled());
        QVERIFY(ActionRegistry::reasonOf(action("edit.undo")).contains(reason));
        emit edit->aboutToHide();

        action("help.palette")->trigger();
        QVERIFY(w->type("palette.field", "undo last"));
        const QAbstractItemModel &rows = *w->part<QAbstractItemView>("palette.list")->model();
        ETCDSCOPE_SOON(
            !rows.match(rows.index(0, 0), Qt::DisplayRole, reason, 1, Qt::MatchContains).isEmpty());
        QTest::keyClick(w->part("palette.field"), Qt::Key_Escape);
        QCOMPARE(keys().stage().counts().changes, staged);
    }

    void verifyUndoOfSave()
    {
        QCOMPARE(undoReason(), QString());
        QVERIFY(w->trigger("changes.undoWrite"));
        QVERIFY(apply());
        ETCDSCOPE_SOON(ctl("get /a").simplified() == "/a 1");
    }

    QByteArrayList m_finished; // the methods of the writing requests
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUndoBarrier, QApplication)
#include "tst_undobarrier.moc"
