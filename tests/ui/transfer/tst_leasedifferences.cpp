// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseboard.h"
#include "core/keys/feed/valuepreviews.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/window/transferfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A lease is a difference like a value: in the past, and between clusters. And a key that leaves a lease has
/// not ended with it.
class TestLeaseDifferences : public QObject, TransferFixture
{
    Q_OBJECT

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void aFolderGetsItsLeasesBack()
    {
        const qint64 former = leaseWithKeys(*server, 600, {"/a/leased", "/a/moved"});
        ctl("put /a/permanent 1");
        const qint64 then = field("/a/permanent", "ModRevision");
        const QByteArray later = QByteArray::number(leaseWithKeys(*server, 600, {}), 16);
        ctl("put /a/permanent --ignore-value --lease=" + later);
        ctl("put /a/moved other --lease=" + later);
        ctl("put /a/leased --ignore-value");
        open();
        travelTo(then);
        QVERIFY(w->counts("restoreDifferent", "3"));
        QVERIFY(w->lists("restoreRows", "permanent", "|no lease → lease …"));
        QVERIFY(w->click("restoreKeys") && w->click("restoreStage") && apply());
        QCOMPARE(field("/a/permanent", "Lease"), 0);
        QCOMPARE(field("/a/leased", "Lease"), former);
        QCOMPARE(field("/a/moved", "Lease"), former);
    }

    void restoringOntoAnEndedLeaseAsks()
    {
        const qint64 former = leaseWithKeys(*server, 600, {"/a/k"});
        ctl("put /a/k --ignore-value");
        ctl("lease revoke " + QByteArray::number(former, 16));
        open();
        travelTo(2);
        QVERIFY(w->click("restoreKeys") && w->says("restoreDanger", "The lease of /a/k has ended") &&
                w->click("restoreConfirm") && w->click("reviewChooseTime") && w->confirm("endedLease") &&
                apply());
        QCOMPARE(grantedFor(*server, "/a/k"), 600);
    }

    void aVersionOfOneKeyGetsItsLeaseBack()
    {
        ctl("put /k 1");
        ctl("put /k 1 --lease=" + QByteArray::number(leaseWithKeys(*server, 600, {}), 16));
        open();
        QVERIFY(goTo("/k") && w->trigger("keys.history") && w->select("historyTable", "+ Created"));
        QVERIFY(w->click("historyRestore") && w->says("reviewNote", "TTL removed") && w->confirm("restore"));
        ETCDSCOPE_SOON(field("/k", "Lease") == 0);
    }

    void betweenClustersOnlyTheGrantedTimeCounts()
    {
        prepareBothSides();
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->choose("leftPlace", "source") &&
                w->choose("rightPlace", "destination") && w->click("differencesStart"));
        QVERIFY(w->compares("3 0 0 1") && w->select("differencesRows", "longer|TTL 15 min"));
        QVERIFY(w->lists("differencesRows", "longer|", "→ TTL 10 min"));
        QVERIFY(w->click("differencesStage") && apply());
        verifyDestination();
    }

    void aCopyOverwritesAnotherExpiryOnce()
    {
        prepareBothSides();
        QVERIFY(preview("source", "/a/", "/a/") && w->counts("copyDifferent", "3"));
        QVERIFY(w->choose("copyExisting", "Overwrite always") && w->choose("copyExpiring", "Copy without") &&
                w->says("copyStage", "Stage 2 Key(s) in"));
        QVERIFY(w->choose("copyExpiring", "Keep") && w->says("copyStage", "Stage 3 Key(s) in"));
        QVERIFY(w->says("copyWarning", "1 expiring key(s) in the destination") && copy());
        verifyDestination();
        QVERIFY(preview("source", "/a/", "/a/") && w->counts("copySame", "4"));
    }

    void aKeyThatMovedToAnotherLeaseHasNotEnded()
    {
        const qint64 first = leaseWithKeys(*server, 600, {"/server"});
        open({leasesWorkspace()});
        const LeaseBoard &board = *w->view->session().firstLink()->leaseBoard();
        ETCDSCOPE_SOON(board.find(first) && board.find(first)->firstKey == "/server");
        const qint64 second = leaseWithKeys(*server, 600, {"/server"});
        ETCDSCOPE_SOON(board.find(second) && board.find(first)->firstKey.isEmpty());
        ctl("lease revoke " + QByteArray::number(first, 16));
        QVERIFY(w->trigger("view.leases"));
        ETCDSCOPE_SOON(!board.find(first));
        QVERIFY(w->select("leasesList", "/server") && !w->lists("leasesList", "ended"));
    }

    void aRenamingInOneStepThatIsRefusedWritesNothing()
    {
        leaseWithKeys(*server, 600, {"/t/leased", "/secret"}); // so the lease is closed to this user
        ctl("put /t/permanent 1");
        signInAsLimitedUser();
        const auto preview =
            keys().bulk().preview(BulkScope({BulkPart::directory("/t/", '/')}), BulkKind::Rename);
        preview->start();
        ETCDSCOPE_SOON(preview->state() == BulkPreview::State::Ready);
        const BulkRun *const run = keys().bulk().copy(preview->plan(), BulkMapping::renamed("/t/", "/a/"),
                                                      BulkKind::Rename, {}, true);
        ETCDSCOPE_SOON(!run->isActive());
        QVERIFY(run->count(KeyOutcome::Done) != 1); // not every version checks the lease in a transaction
    }

    void valuesAreReadAcrossAGapInTheRights()
    {
        for (const char *words : {"put /a/1 one", "put /b denied", "put /t/1 two"})
            ctl(words);
        signInAsLimitedUser();
        const KeyIndex &index = keys().index();
        ValuePreviews previews(keys().store(), index);
        previews.read({{*index.findDirectory("/a/"), 0, 0}, {*index.findDirectory("/t/"), 0, 0}});
        ETCDSCOPE_SOON(previews.find("/a/1") && previews.find("/t/1"));
    }

    void anotherUserGetsNoNamesOfTheOneBefore()
    {
        leaseWithKeys(*server, 600, {"/app/leased"});
        const qint64 ended = leaseWithKeys(*server, 600, {"/secret/ended"});
        EtcdAccounts accounts(*server);
        QVERIFY(accounts.addRole("app", "/app/") && accounts.add("alice", "pw", "app") && accounts.enable());
        settings.login = {u"root"_s, u"rootpw"_s};
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/secret/ended"));
        QVERIFY(accounts.run({"lease", "revoke", QByteArray::number(ended, 16)}, true) &&
                w->select("leasesList", "1 key(s) deleted"));
        w->view->session().setLogin({u"alice"_s, u"pw"_s});
        ETCDSCOPE_SOON(!w->lists("leasesList", "/secret") && !w->lists("leaseKeys", "/secret"));
        QVERIFY(w->select("leasesList", "/app/leased"));
    }

private:
    void signInAsLimitedUser()
    {
        EtcdAccounts accounts(*server);
        QVERIFY(accounts.addRole("a", "/a/") &&
                accounts.run({"role", "grant-permission", "a", "--prefix", "readwrite", "/t/"}) &&
                accounts.add("alice", "pw", "a") && accounts.enable());
        settings.login = {u"alice"_s, u"pw"_s};
        open();
        ETCDSCOPE_SOON(keys().feed().isComplete());
    }
    void travelTo(qint64 revision)
    {
        Workspace::lead(w->view->workspace("keys"),
                        ToPast{.item = "/a/", .revision = revision, .isFolder = true});
        QVERIFY(w->says("travelTitle", "at revision") && w->click("travelRestore"));
    }
    /// All values are the same on both sides.
    void prepareBothSides()
    {
        leaseWithKeys(*server, 600, {"/a/same", "/a/longer", "/a/expiring", "/a/permanent"});
        ctl("put /a/permanent --ignore-value");
        leaseWithKeys(*other, 600, {"/a/same", "/a/expiring", "/a/permanent"});
        leaseWithKeys(*other, 900, {"/a/longer"});
        other->etcdctl({"put", "/a/expiring", "--ignore-value"});
        openTransfer();
        openOther();
    }
    void verifyDestination() const
    {
        for (const char *const key : {"/a/same", "/a/longer", "/a/expiring"})
            QCOMPARE(grantedFor(*other, key), 600);
        QCOMPARE(grantedFor(*other, "/a/permanent"), 0);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLeaseDifferences, QApplication)
#include "tst_leasedifferences.moc"
