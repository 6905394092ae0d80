// SPDX-License-Identifier: Apache-2.0
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/edit/changes/changetext.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QGuiApplication>
#include <QProcess>
#include <QStringList>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Taking back what the window wrote.
class TestUndoWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void savesGoBackOneByOne()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a"});
        open();
        QVERIFY(save("/a", "2") && save("/a", "3"));
        for (int i = 0; i < 5; ++i) // in the editor it never writes
            QTest::keyClick(w->part("valueText"), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(keys().writer().writesUnderWay(), 0);
        QVERIFY(w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(w->says("changesMessage", "an unsaved edit"));
        keys().pending().discardEdit("/a");
        for (const QByteArray expected : {"/a 2", "/a of /a"}) {
            const QByteArray before = all();
            QVERIFY(w->trigger("view.keys"));
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Z, Qt::ControlModifier);
            ETCDSCOPE_SOON(
                w->says("changesMessage", "The undo is staged")); // elsewhere it shows the difference
            QCOMPARE(all(), before);
            QVERIFY(apply());
            QCOMPARE(all(), expected);
        }
        QCOMPARE(field("/a", "Lease"), lease);
        QVERIFY(w->trigger("changes.redoWrite"));
        ETCDSCOPE_SOON(w->says("changesMessage", "The undo is staged"));
        QCOMPARE(all(), "/a of /a");
        QVERIFY(apply());
        QCOMPARE(all(), "/a 2");
    }

    void eachKindOfWriteIsOfferedInTheStatusLine()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a"});
        open();
        const auto undo = [&] {
            ETCDSCOPE_SOON(w->says("status.offer", "Undo"));
            QVERIFY(all() != "/a of /a" || field("/a", "Lease") != lease);
            QVERIFY(w->click("status.offer"));
            ETCDSCOPE_SOON(w->says("status.offer", "Redo"));
            QCOMPARE(all(), "/a of /a");
            QCOMPARE(field("/a", "Lease"), lease);
        };
        QVERIFY(goTo("/a") && w->click("timeToLiveOpen") && w->click("timeToLiveRemove"));
        undo();
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/new") && w->click("newKeyCreate"));
        undo();
        QVERIFY(goTo("/a") && w->trigger("keys.delete") && w->confirm("bulkDelete"));
        undo();
    }

    void aDeletionIsUndoneUnderAnUnsavedEdit()
    {
        ctl("put /a 1");
        open();
        QVERIFY(edit("/a", "2") && w->trigger("keys.delete") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(w->says("keyMessage", "You deleted"));
        QVERIFY(w->trigger("changes.undoWrite") && apply());
        QCOMPARE(all(), "/a 1");
        QVERIFY(goTo("/a"));
        // Until the page has read the key again, Save would try to create it, and meet a conflict.
        ETCDSCOPE_SOON(w->says("keyFacts", "revision " + QByteArray::number(field("/a", "ModRevision"))));
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(all() == "/a 2");
    }

    void aForeignChangeIsNeverOverwritten()
    {
        ctl("put /a 1");
        open();
        QVERIFY(save("/a", "2"));
        ctl("put /a theirs");
        QVERIFY(w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(w->part("reviewKeepMine"));
        QCOMPARE(all(), "/a theirs");
        QVERIFY(w->click("reviewKeepMine") && apply());
        QCOMPARE(all(), "/a 1");
    }

    void productionSeesItFirst()
    {
        ctl("put /a 1");
        settings.environment.kind = Environment::Kind::Production;
        open();
        QVERIFY(save("/a", "2") && w->trigger("changes.undoWrite") && w->trigger("changes.apply"));
        QVERIFY(!w->part("applyConfirm")->isEnabled());
        QCOMPARE(all(), "/a 2");
        QCOMPARE(w->view->unsavedCount(), 1);
        QVERIFY(w->confirm("apply", true));
        ETCDSCOPE_SOON(all() == "/a 1");
    }

    void aBulkDeleteComesBackAfterRestartAndCompaction()
    {
        fill(6'000);
        const QByteArray before = all();
        const QTemporaryDir folder;
        const auto restart = [&] {
            w.reset();
            QThreadPool::globalInstance()->waitForDone();
            open();
            WorkKeeper &keeper = keys().keepWork(folder.filePath(u"work"_s));
            keeper.keepSecrets(); // without that or a keychain, the values do not outlive the tab
            keeper.start();
            ETCDSCOPE_SOON(keys().drafts().isKept());
        };
        restart();
        QVERIFY(goTo("/many/") && w->trigger("keys.delete") && w->confirm("bulkDelete", true));
        ETCDSCOPE_SOON(w->part("bulkRunUndo"));
        QCOMPARE(all(), "");
        ctl("compact " + QByteArray::number(field("/", "Revision")));
        restart();
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "Deleted") &&
                w->trigger("changes.undo"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 6'000);
        restart();
        QVERIFY(apply());
        QCOMPARE(all(), before);
        QVERIFY(w->select("journalList", "undone") && w->select("journalList", "Undid the deletion of"));
    }

    void aRenamingIsUndoneAsOneOrByKey()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/old/a", "/old/b", "/old/c"});
        const QByteArray before = all();
        open();
        QVERIFY(goTo("/old/") && w->trigger("keys.rename") && w->type("renameName", "/new/") &&
                w->confirm("rename") && w->says("status.offer", "Undo") && w->click("status.offer") &&
                apply());
        QCOMPARE(all(), before);
        QCOMPARE(field("/old/a", "ModRevision"), field("/old/c", "ModRevision"));
        QCOMPARE(field("/old/b", "Lease"), lease);
        QVERIFY(w->select("journalList", "Undid the rename of 3 key") && w->click("reviewUndo") && apply());
        QCOMPARE(ctl("get --prefix --keys-only /").simplified(), "/new/a /old/b /old/c");
    }

    /// A stored journal has the kind and the entries of a run, and no words.
    void anUndoIsNamedByItsOwnEntries()
    {
        using enum RunTag::Kind;
        const auto runOf = [](const RunTag &tag, bool creates) {
            JournalRun run;
            run.tag = tag;
            for (const char *key : {"/a", "/b/c"})
                run.append(creates ? JournalEntry{.key = key, .after = "1"}
                                   : JournalEntry{.key = key, .before = Entry{.key = key}});
            return run;
        };
        Journal journal;
        journal.restore({runOf({2, Undo, 1}, false), // the run that it has undone is forgotten
                         runOf({3, Revocation}, false), runOf({4, Undo, 3}, true),
                         runOf({5, Undo, 4}, false)});
        QStringList titles;
        for (const auto &[id, run] : journal.runs())
            titles += ChangeText::title(run, journal, '/');
        QCOMPARE(titles.join(u'|'), u"Undid the creation of 2 key(s)|Revoked the lease of 2 key(s)|"
                                    "Undid the deletion of 2 key(s)|Deleted 2 key(s)"_s);
    }

    void thePersonChoosesWhatReplacesAnEndedLease()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a", "/b"});
        const QByteArray id = QByteArray::number(lease, 16);
        ctl("put --lease=" + id + " /lock/" + id + " holder");
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/a") && w->trigger("leases.revoke") &&
                w->confirm("revoke") && w->click("status.offer"));
        ETCDSCOPE_SOON(w->says("changesMessage", "Lock keys"));
        QVERIFY(w->click("reviewChooseTime") && w->type("endedLeaseTime", "2 h") &&
                w->confirm("endedLease") && apply());
        QCOMPARE(all(), "/a of /a /b of /b");
        QVERIFY(w->select("journalList", "Undid the deletion of 2 key") &&
                w->select("journalList", "Revoked the lease of 3 key"));
        QCOMPARE(w->row("journalList", " in /"), QByteArray());
        QVERIFY(leaseReport(*server, field("/b", "Lease")).contains("TTL(7200s)"));
    }

    void aV2DirectoryComesBackWithItsTimes()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("no v2 API, or no python-etcd");
        begin(v2Options().arguments);
        const QByteArray client = "import etcd\nc = etcd.Client(port=port)\n";
        QVERIFY(OtherClient::python(
                    *server,
                    client +
                        "c.write('/d/e/k', 'v', ttl=900)\nc.write('/d/empty', None, dir=True)\nprint('done')")
                    .says("done"));
        settings.api = Profile::ApiChoice::V2;
        open();
        QVERIFY(goTo("/d/") && w->trigger("keys.delete") && w->confirm("bulkDelete") &&
                w->click("bulkRunUndo") && apply());
        QVERIFY(
            OtherClient::python(
                *server, client + "k = c.read('/d/e/k')\nprint(k.value, k.ttl > 800, c.read('/d/empty').dir)")
                .says("v True True"));
        QVERIFY(w->select("journalList", "Redo") && w->trigger("changes.undo") && apply());
        QVERIFY(OtherClient::python(*server, client + "print('/d' in c)").says("False"));
    }

    void theLogCopiesWritesAsCommands()
    {
        ctl("put /a 1");
        ctl("put /gone 1");
        open();
        QVERIFY(save("/a", "it's $2") && goTo("/gone") && w->trigger("keys.delete") &&
                w->confirm("bulkDelete"));
        putOnStage(keys(), {Write::create("/b", "x\n\xff"), Write::create("/c", "END")});
        QVERIFY(apply() && w->trigger("session.pinLog") && w->click("log.writes"));
        auto *const table = w->part<QAbstractItemView>("log.table");
        ETCDSCOPE_SOON(table->model()->index(2, 5).data() == u"OK"_s);
        QStringList names;
        for (int row = 0; row < table->model()->rowCount(); ++row)
            names += table->model()->index(row, 1).data().toString();
        QCOMPARE(names.join(u' '), u"KV/Txn (put) KV/Txn (delete) KV/Txn"_s);
        table->selectAll();
        QVERIFY(w->trigger("log.copyCommand"));
        const QByteArray written = all();
        ctl("del --prefix /");
        ctl("put /gone 1");
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-ec"_s, QGuiApplication::clipboard()->text()}), 0);
        QCOMPARE(all(), written);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUndoWindow, QApplication)
#include "tst_undowindow.moc"
