// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseboard.h"
#include "core/edit/writes/bulk/bulkrunner.h"
#include "core/history/revisions/paststore.h"
#include "core/keys/feed/indexcache.h"
#include "core/models/keytreemodel.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/leaselessrelay.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/edit/transactions/templatemenu.h"
#include "ui/keys/history/pasttree.h"

#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// etcd 3.7 leaves the lease out of keys-only answers. A relay does the same before any older server.
class TestUnlistedLeases : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin();
        settings = settingsAt(m_newer.emplace(server->port()).port());
    }
    void cleanup()
    {
        end();
        m_newer.reset();
    }

    void aLeaseThatIsLeftOutIsNotKnown()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/leased"});
        open();
        for (const bool keysOnly : {true, false}) {
            const auto read =
                awaited(keys().store().commit({{}, {ReadStep{KeyRange::single("/leased"), keysOnly}}, {}}));
            QVERIFY(read->steps[0].entries[0].lease == (keysOnly ? KeyLease::unknown() : lease));
        }
    }

    void aRenamingWithoutRoomInTheJournalKeepsEveryLease()
    {
        QByteArrayList names;
        for (int i = 100; i < 200; ++i)
            names += "/old/" + QByteArray::number(i);
        const qint64 lease = leaseWithKeys(*server, 600, names);
        ctl("put /old/permanent 1");
        open();
        Journal small(1'000);
        BulkRunner runner(keys().store(), small, keys().guard());
        const auto preview = runner.preview(BulkScope({BulkPart::directory("/old/", '/')}), BulkKind::Rename);
        preview->start();
        ETCDSCOPE_SOON(preview->state() == BulkPreview::State::Ready);
        QVERIFY(preview->plan()->hasUnknownLeases());
        const BulkRun *const run =
            runner.copy(preview->plan(), BulkMapping::renamed("/old/", "/new/"), BulkKind::Rename, {}, false);
        ETCDSCOPE_SOON(run->state() == WriteRun::State::Finished);
        const auto now = awaited(keys().store().commit({{}, {ReadStep{KeyRange::prefix("/new/")}}, {}}));
        QCOMPARE(std::ranges::count(now->steps[0].entries, KeyLease(lease), &Entry::lease), 100);
        QCOMPARE(field("/new/permanent", "Lease"), 0);
    }

    void treeLocksAndLeasesAreRight()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a/leased", "/far/leased"});
        ctl("put /a/permanent 1");
        const OtherClient holder(*server, "lock /job");
        ETCDSCOPE_SOON(ctl("get --prefix /job --keys-only").contains("/job/"));
        open({leasesWorkspace(), locksWorkspace()});
        ETCDSCOPE_SOON(!keys().index().hasUnknownLeases());
        QCOMPARE(leaseInIndex(keys(), "/far/leased"), lease);
        QCOMPARE(leaseInIndex(keys(), "/a/permanent"), 0);
        QVERIFY(goTo("/a/leased"));
        ETCDSCOPE_SOON(cellOf(*w->view, "/a/leased", KeyTreeModel::ExpiresRole) != 0);
        QVERIFY(templateOfUpdate().contains("--ignore-lease"_L1));
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/job"));

        ctl("lease revoke " + QByteArray::number(lease, 16));
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "2 key(s) deleted"));
    }

    void aFolderThatIsLoadedLaterHasItsLeases()
    {
        fill(700);
        const qint64 lease = leaseWithKeys(*server, 600, {"/top", "/z/deep/leased"});
        ctl("put /z/deep/permanent 1");
        settings.loadMode = LoadMode::OnDemand;
        open();
        ETCDSCOPE_SOON(keys().index().find("/top") && !keys().index().hasUnknownLeases());
        QVERIFY(goTo("/z/deep/leased"));
        ETCDSCOPE_SOON(leaseInIndex(keys(), "/z/deep/leased") == lease &&
                       leaseInIndex(keys(), "/z/deep/permanent") == 0);
    }

    void keptNamesGetTheirLeases()
    {
        fill(1'200);
        const qint64 lease = leaseWithKeys(*server, 600, {"/leased"});
        const QTemporaryDir folder;
        for (const bool isSecond : {false, true}) {
            auto session = std::make_unique<Session>(settings);
            (void)session->cacheKeysIn(folder.filePath(u"names"_s));
            bool wasKept = false;
            connect(session.get(), &Session::opened, this, [&] {
                const LiveFeed &feed = session->firstLink()->keys().feed();
                connect(&feed, &LiveFeed::firstRows, this, [&] { wasKept = feed.isFromCache(); });
                wasKept = feed.isFromCache();
            });
            session->open();
            ETCDSCOPE_SOON(isLive(*session));
            KeySpace &space = session->firstLink()->keys();
            QCOMPARE(wasKept, isSecond);
            ETCDSCOPE_SOON(!space.index().hasUnknownLeases());
            QCOMPARE(leaseInIndex(space, "/leased"), lease);
            if (!isSecond) { // a file without any lease, as version 1.0.0 wrote it on etcd 3.7
                EntryBatch wrong;
                wrong.append("/leased", {}, {.modRevision = field("/leased", "ModRevision"), .version = 1});
                space.index().insertListing(wrong, 0, 1);
                QCOMPARE(leaseInIndex(space, "/leased"), 0);
            }
            session.reset();
            QThreadPool::globalInstance()->waitForDone();
        }
    }

    void aStaleKeyThatIsListedAgainGetsItsNewLease()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a", "/leased"});
        open();
        KeyIndex index;
        const LeaseFinder finder(keys().leases(), keys().store(), index);
        for (const qint64 revision : {qint64(1), field("/leased", "ModRevision")}) {
            EntryBatch listing;
            listing.append("/leased", {},
                           {.modRevision = revision, .version = 1, .lease = KeyLease::unknown()});
            index.insertListing(listing, 0, 1);
            ETCDSCOPE_SOON(finder.state() == LeaseFinder::State::Known);
            QCOMPARE(index.row(*index.find("/leased")).lease.stored(), lease);
        }
    }

    void thePastTreeReadsTheLeaseWithTheValue()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a/k"});
        ctl("put /a/k permanent");
        open();
        Workspace::lead(w->view->workspace("keys"), ToPast{.item = "/a/", .revision = 2, .isFolder = true});
        ETCDSCOPE_SOON(w->view->findChild<PastTree *>());
        ETCDSCOPE_SOON(cellOf(*w->view->findChild<PastTree *>(), "/a/k", KeyTreeModel::LeaseRole) == lease);
    }

    void withoutTheListOfLeasesOnlyLocksAreRead()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/leased", "/locks/one"});
        const QByteArray lock = "/job/" + QByteArray::number(lease, 16);
        ctl("put " + lock + " me --lease=" + QByteArray::number(lease, 16));
        open();
        KeySpace space(std::make_unique<PastStore>(keys().store(), keys().feed().position()), '/');
        const LeaseFinder finder(nullptr, space.store(), space.index());
        space.feed().start(KeyRange::all());
        ETCDSCOPE_SOON(finder.state() == LeaseFinder::State::OnlyLocks);
        QCOMPARE(leaseInIndex(space, lock), lease);
        QCOMPARE(leaseInIndex(space, "/locks/one"), lease);
        QCOMPARE(leaseInIndex(space, "/leased"), KeyLease::unknown().stored());
    }

    /// Whether the list of leases is refused depends on the server. The window has to be right either way.
    void aLimitedUserSeesLocksAndExpiries()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/app/leased"});
        leaseWithKeys(*server, 600, {"/secret/leased"});
        const QByteArray id = QByteArray::number(lease, 16);
        ctl("put /app/job/" + id + " me --lease=" + id);
        EtcdAccounts accounts(*server);
        QVERIFY(accounts.addRole("app", "/app/") && accounts.add("alice", "pw", "app") && accounts.enable());
        settings.login = {u"alice"_s, u"pw"_s};
        open({locksWorkspace()});
        QVERIFY(goTo("/app/leased"));
        ETCDSCOPE_SOON(cellOf(*w->view, "/app/leased", KeyTreeModel::LeaseRole) == lease);
        QVERIFY(templateOfUpdate().contains("--ignore-lease"_L1));
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/app/job"));
    }

private:
    /// -1 while the index does not have the key.
    static qint64 leaseInIndex(KeySpace &space, const QByteArray &key)
    {
        const auto row = space.index().find(key);
        return row ? space.index().row(*row).lease.stored() : -1;
    }
    static qint64 cellOf(const QWidget &place, const QByteArray &key, int role)
    {
        return place.findChild<KeyTreeModel *>()->indexOf(key).data(role).toLongLong();
    }
    QString templateOfUpdate()
    {
        TemplateMenu menu(keys(), {}, nullptr);
        QString text;
        connect(&menu, &TemplateMenu::chosen, this, [&text](const QString &chosen) { text = chosen; });
        emit menu.aboutToShow();
        menu.actions().first()->trigger();
        return text;
    }

    std::optional<LeaselessRelay> m_newer;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUnlistedLeases, QApplication)
#include "tst_unlistedleases.moc"
