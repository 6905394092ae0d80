// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/transfer/copyjob.h"
#include "tests/support/window/transferfixture.h"

#include <QLocale>
#include <QRandomGenerator>
#include <QSignalSpy>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Copies and differences between two real clusters, or the two APIs of one. etcdctl is the judge.
class TestCopyWindow : public QObject, TransferFixture
{
    Q_OBJECT

    QByteArray there(const QByteArray &words = "get --prefix /") const
    {
        return other->etcdctl(words.split(' ')).simplified();
    }

    void openBoth()
    {
        openTransfer();
        openOther();
    }

    /// The destination has foreign keys beside the new prefix, and under the names of the source.
    void beginLongCopy(int untilWritten = 700)
    {
        for (const char *command : {"put /many/3999 foreign", "put /new0 foreign", "put /new/0 foreign"})
            there(command);
        QVERIFY(preview("source", "/many/", "/new/"));
        otherRelay->setBytesPerSecond(300'000);
        QVERIFY(startCopy());
        ETCDSCOPE_SOON(keys().feed().changesSeen() > untilWritten);
    }

    void checkLongCopy()
    {
        otherRelay->setBytesPerSecond(0);
        QVERIFY(w->click("copyResume"));
        // Copying 6 MB takes seconds of processor time, which a busy machine stretches beyond the usual wait.
        QTRY_VERIFY_WITH_TIMEOUT(w->says("copyMessage", "Copied"), 120'000);
        Contents expected = contentsOf(*server, "/many/");
        expected["0"] = "foreign";
        QVERIFY(contentsOf(*other, "/new/") == expected);
        QCOMPARE(contentsOf(*other).size(), 3'003u);
        QCOMPARE(there("get /many/3999"), "/many/3999 foreign");
    }

    /// The copy stops at a key that was changed after its preview, and then writes the others.
    [[nodiscard]] bool copyAllBut(const QByteArray &changed) const
    {
        return startCopy() && w->says("copyMessage", "Nothing was written. " + changed + " was modified") &&
               w->click("copyResume") && w->says("copyMessage", "Skipped 1 key");
    }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void existingKeysAreTreatedAsChosen_data()
    {
        QTest::addColumn<QByteArray>("choice");
        QTest::addColumn<QByteArray>("expected");
        QTest::newRow("skip") << QByteArray("Skip") << QByteArray("/b/changed old /b/late theirs");
        QTest::newRow("unchanged") << QByteArray("Overwrite, sk")
                                   << QByteArray("/b/changed 1 /b/late theirs");
        QTest::newRow("always") << QByteArray("Overwrite al") << QByteArray("/b/changed 1 /b/late 1");
    }

    void existingKeysAreTreatedAsChosen()
    {
        QFETCH(QByteArray, choice);
        QFETCH(QByteArray, expected);
        for (const char *key : {"/a/changed", "/a/late", "/a/new", "/a/same", "/ab"})
            server->etcdctl({"put", key, "1"});
        for (const char *command : {"put /b/changed old", "put /b/late old", "put /b/same 1", "put /b/z z"})
            there(command);
        openBoth();
        QVERIFY(preview("source", "/a/", "/b/") && w->choose("copyExisting", choice.constData()));
        QVERIFY(w->counts("copyOnlySource", "1") && w->counts("copySame", "1") &&
                w->counts("copyDifferent", "2"));
        QVERIFY(w->lists("copyRows", "new|new|"));
        there("put /b/late theirs");
        ctl("put /a/new later"); // the copy is of the revision of the preview
        QVERIFY(choice == "Overwrite al" ? copy() : copyAllBut("/b/late"));
        QCOMPARE(there(), expected + " /b/new 1 /b/same 1 /b/z z");
        QCOMPARE(fieldOfKey(*other, "/b/same", "Version"), 1);
    }

    /// Random keys are new, different or the same, and random boxes are toggled.
    void exactlyTheCheckedKeysAreWritten_data()
    {
        QTest::addColumn<bool>("stages");
        QTest::newRow("staged") << true;
        QTest::newRow("directly") << false;
    }

    void exactlyTheCheckedKeysAreWritten()
    {
        QFETCH(bool, stages);
        QRandomGenerator random(testSeed(111));
        openTransfer();
        std::vector<SampleKey> samples;
        for (int i = 0; i < 40; ++i) {
            if (const int kind = random.bounded(3); kind > 0)
                samples.push_back({"/b/k" + QByteArray::number(i), kind == 1 ? "old" : "source"});
        }
        put(std::exchange(samples, {}));
        for (int i = 0; i < 40; ++i)
            samples.push_back({"/a/k" + QByteArray::number(i), "source"});
        put(samples);
        Contents expected = contentsOf(*server, "/b/");
        QVERIFY(preview("source", "/a/", "/b/"));
        QAbstractItemModel &rows = *w->part<QAbstractItemView>("copyRows")->model();
        for (int row = 0; row < rows.rowCount(); ++row) {
            const QModelIndex key = rows.index(row, 0);
            const QByteArray name = key.data().toByteArray();
            QCOMPARE(key.data(Qt::CheckStateRole).toInt() == Qt::Checked, !expected.contains(name));
            const bool checks = row == 0 || random.bounded(2) == 1;
            QVERIFY(rows.setData(key, checks ? Qt::Checked : Qt::Unchecked, Qt::CheckStateRole));
            if (checks)
                expected[name] = "source";
        }
        QVERIFY(stages ? w->click("copyStage") && apply() : copy());
        QVERIFY(contentsOf(*server, "/b/") == expected);
    }

    void thePreviewKeepsItsChecksAndHasAFilter()
    {
        for (const char *command : {"put /b/one old", "put /a/one new", "put /a/two new", "put /a/three new"})
            ctl(command);
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/"));
        for (const char *key : {"one", "two"}) { // one gets a check, and two loses it
            QVERIFY(w->select("copyRows", key));
            QTest::keyClick(w->part("copyRows"), Qt::Key_Space);
        }
        ctl("put /a/four new");
        QTest::keyClick(w->part("copyRows"), Qt::Key_F5);
        QVERIFY(w->lists("copyRows", "four") && w->says("copyStage", "Stage 3 Key(s)"));

        QVERIFY(QTest::qWaitForWindowActive(&w->window));
        w->part("copyRows")->setFocus();
        QTest::keyClick(w->part("copyRows"), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(w->window.focusWidget(), w->part("copyFilter"));
        QTest::keyClicks(w->part("copyFilter"), QStringLiteral("thr"));
        QCOMPARE(w->part<QAbstractItemView>("copyRows")->model()->rowCount(), 1);
        QVERIFY(w->says("copyStage", "Stage 1 Key(s)"));
        QTest::keyClick(w->part("copyFilter"), Qt::Key_Escape);
        QTest::keyClick(w->part("copyFilter"), Qt::Key_Escape);
        QVERIFY(!w->part("copyFilter") && w->part("copyRows")->hasFocus());
        QVERIFY(copy());
        QCOMPARE(ctl("get --prefix /b/").simplified(), "/b/four new /b/one new /b/three new");
    }

    void twoFoldersOfOneConnectionAreNamedByTheirPrefixes()
    {
        ctl("put /a/new 1");
        ctl("put /b/old 1");
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/") && w->says("copyOnlySource", "Only in /a/"));
        QVERIFY(w->click("transferDifferences") && w->click("differencesStart"));
        QVERIFY(w->lists("differencesRows", "old", "only in /b/"));
        QVERIFY(w->says("differencesOnlySource", "Only in /a/") &&
                w->says("differencesOnlyTarget", "Only in /b/"));
    }

    void aCheckedKeyThatChangesAfterThePreviewIsKept()
    {
        for (const char *command :
             {"put /b/1 old", "put /b/2 old", "put /a/1 new", "put /a/2 new", "put /a/3 new"})
            ctl(command);
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/") && w->click("copyAll"));
        QVERIFY(w->click("copyOnlySource")); // hidden keys are not written
        QVERIFY(w->says("copyStage", "Stage 2 Key(s) in /b/"));
        ctl("put /b/2 theirs");
        QVERIFY(copyAllBut("/b/2"));
        QCOMPARE(all(), "/a/1 new /a/2 new /a/3 new /b/1 new /b/2 theirs");
    }

    void theProblemsAreThoseOfTheCheckedKeys()
    {
        openTransfer();
        QFile file(path("a.properties"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("/a.json={broken\n/b.json=[]\n") > 0);
        file.close();
        QVERIFY(w->trigger("keys.import") && w->type("fromFile", QFile::encodeName(path("a.properties"))));
        QVERIFY(w->says("copyProblems", "a.json")); // without a click on Preview
        QAbstractItemModel &rows = *w->part<QAbstractItemView>("copyRows")->model();
        QVERIFY(rows.setData(rows.index(0, 0), Qt::Unchecked, Qt::CheckStateRole));
        ETCDSCOPE_SOON(!w->visible<QWidget>("copyProblems"));
        QVERIFY(w->click("copyPreview") && w->says("copyStage", "Stage 1 Key(s) in")); // it stays unchecked
        QVERIFY(copy());
        QCOMPARE(all(), "/b.json []");
    }

    void aStoredCopyKeepsTheChecks()
    {
        CopyJob job{.source = {.ranges = KeyRange::prefix("/a/")}};
        QVERIFY(CopyJob::fromBytes(job.toBytes())->choices.byHand.isEmpty());
        job.choices.byHand = {{"/b/on", true}, {"/b/\xff", false}};
        const QByteArray bytes = job.toBytes();
        QCOMPARE(CopyJob::fromBytes(bytes)->choices.byHand, job.choices.byHand);
        QVERIFY(CopyJob::fromBytes(bytes)->source.ranges == job.source.ranges);
    }

    void stageStandsInOnePlace()
    {
        for (const char *command : {"put /a/1 x", "put /b/2 x"})
            ctl(command);
        openTransfer();
        const auto cornerOf = [this](const char *name) {
            waitUntilIdle();
            return w->part(name)->mapToGlobal(w->part(name)->rect().bottomRight());
        };
        QVERIFY(preview("source", "/a/", "/b/") && w->has("copyStage"));
        const QPoint corner = cornerOf("copyStage");
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->type("rightPrefix", "/b/") &&
                w->click("differencesStart") && w->has("differencesStage"));
        QCOMPARE(cornerOf("differencesStage"), corner);
    }

    void leasesAreTreatedAsChosen_data()
    {
        QTest::addColumn<QByteArray>("choice");
        QTest::addColumn<QByteArray>("said");
        QTest::addColumn<int>("granted");
        QTest::newRow("same") << QByteArray("Keep") << QByteArray("2 key(s) will get a new lease") << 600;
        QTest::newRow("none") << QByteArray("Copy without")
                              << QByteArray("2 expiring key(s) will be copied without") << 0;
        QTest::newRow("left out") << QByteArray("Skip") << QByteArray("2 expiring key(s) will be skipped")
                                  << -1;
    }

    void leasesAreTreatedAsChosen()
    {
        QFETCH(QByteArray, choice);
        QFETCH(QByteArray, said);
        QFETCH(int, granted);
        leaseWithKeys(*server, 600, {"/a/1", "/a/2"});
        ctl("put /a/plain 1");
        openBoth();
        QVERIFY(preview("source", "/a/", "/a/") && w->choose("copyExpiring", choice.constData()) &&
                w->says("copyEffect", said) && copy());
        QCOMPARE(grantedFor(*other, "/a/2"), granted);
        QCOMPARE(grantedFor(*other, "/a/plain"), 0);
    }

    void aPermanentKeyThatWouldExpireIsSaid()
    {
        leaseWithKeys(*server, 600, {"/a/1"});
        ctl("put /b/1 permanent");
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/") && w->choose("copyExisting", "Overwrite al") &&
                w->says("copyWarning", "1 permanent key(s) will get a TTL") &&
                w->select("copyRows", "TTL 10 min"));
    }

    void theQuestionStandsWithItsButtonsAndNamesTheConnectionOnce()
    {
        ctl("put /a/1 x");
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/") && w->click("copyStart"));
        QCOMPARE(w->part<QLabel>("copyingTitle")->text(), u"Copy 1 key(s) within source?"_s);
        QVERIFY(w->says("copyingEffect", "“/a/” is replaced with “/b/”") &&
                standTogether("copyingEffect", "copyingConfirm"));
    }

    void connectionsOfOneNameAreToldApart()
    {
        ctl("put /a/1 x");
        openTransfer();
        SessionSettings its = settingsAt(otherRelay->port());
        its.name = settings.name;
        addTab(std::make_unique<Session>(its));
        QVERIFY(preview("source", "/a/", "/a/") && w->click("copyStart"));
        QVERIFY(w->says("copyingTitle", QByteArray::number(relay->port()) + ") to source (") &&
                w->says("copyingTitle", QByteArray::number(otherRelay->port())));
        addTab(std::make_unique<Session>(its)); // the same address too
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->choose("fromPlace", "source (2)") && w->choose("fromPlace", "source (3)"));
    }

    void aCopyIsStaged()
    {
        leaseWithKeys(*server, 600, {"/a/1"});
        openBoth();
        QVERIFY(preview("source", "/a/", "/b/") && w->click("copyStage"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 1);
        QCOMPARE(there(), "");
        QVERIFY(apply());
        QCOMPARE(there(), "/b/1 of /a/1");
        QCOMPARE(grantedFor(*other, "/b/1"), 600);
    }

    void aStoppedCopyGoesOnAndIsUndoneAsOne()
    {
        openTransfer();
        putMany();
        openOther();
        beginLongCopy();
        QVERIFY(w->click("copyStop") && w->says("copyMessage", "not finished"));
        QVERIFY(contentsOf(*other).size() < 3'000);
        checkLongCopy();
        QVERIFY(w->says("copyMessage", "Copied " + QLocale().toString(3'000).toUtf8()) &&
                w->click("copyUndo") && apply());
        QCOMPARE(there(), "/many/3999 foreign /new/0 foreign /new0 foreign");
    }

    void aCutCopyGoesOn()
    {
        openTransfer();
        putMany();
        openOther();
        beginLongCopy();
        otherRelay->setListening(false);
        otherRelay->dropConnections();
        QVERIFY(w->says("copyMessage", "not finished"));
        otherRelay->setListening(true);
        ETCDSCOPE_SOON(keys().feed().state() == LiveFeed::State::Live);
        checkLongCopy();
    }

    /// The next run finds the job as it was in the middle of the copy, and no journal, as after kill -9.
    void aKilledCopyGoesOnWithItsMapping()
    {
        const auto keep = [this](const char *name) {
            keys().keepWork(path(name)).start();
            ETCDSCOPE_SOON(keys().drafts().isKept());
        };
        openTransfer();
        putMany();
        openOther();
        keep("first");
        beginLongCopy();
        QVERIFY(QFile::copy(path("first.copy"), path("second.copy")));
        const QByteArray job = bytesOf("second.copy");
        QVERIFY(CopyJob::fromBytes(job));
        for (qsizetype size = 0; size < job.size(); ++size)
            QVERIFY(!CopyJob::fromBytes(job.first(size)));
        w.reset();
        otherRelay->setBytesPerSecond(0);
        openBoth();
        keep("second");
        QVERIFY(w->trigger("view.transfer") && w->says("copyMessage", "from source is not finished"));
        QCOMPARE(w->view->findChild<QLineEdit *>(u"toPrefix"_s)->text(), u"/new/"_s);
        checkLongCopy();
        ETCDSCOPE_SOON(!QFile::exists(path("second.copy")));
        QVERIFY(w->click("copyUndo") && apply());
        QCOMPARE(there(), "/many/3999 foreign /new/0 foreign /new0 foreign");
    }

    void closingTheSourceStopsTheCopy()
    {
        openTransfer();
        putMany();
        openOther();
        beginLongCopy();
        w->part<QTabWidget>("window.tabs")->setCurrentIndex(0);
        w->window.findChild<QAction *>(u"file.closeTab"_s)->trigger();
        QVERIFY(w->says("unsaved", "Copying keys from source") && w->click("unsaved.discard"));
        otherRelay->setBytesPerSecond(0);
        QVERIFY(w->says("copyMessage", "was closed") && w->click("copyResume") &&
                w->says("copyMessage", "Open source"));
        QVERIFY(w->click("copyDiscard") && w->says("copyMessage", "aborted"));
    }

    void aKeyThatIsDeletedAfterThePreviewStaysDeleted()
    {
        for (const char *command : {"put /a/1 x", "put /a/2 x", "put /b/1 x"})
            ctl(command);
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/"));
        ctl("del /b/1");
        QVERIFY(copyAllBut("/b/1"));
        QCOMPARE(all(), "/a/1 x /a/2 x /b/2 x");
    }

    void aCopyDoesNotGoOnInARestoredCluster()
    {
        QVERIFY(other->saveBackup());
        openTransfer();
        putMany();
        openOther();
        beginLongCopy();
        QVERIFY(w->click("copyStop") && w->says("copyMessage", "not finished"));
        otherRelay->setBytesPerSecond(0);
        QVERIFY(other->restoreBackup() && w->says("copyMessage", "restored from a backup"));
        QVERIFY(!w->has("copyResume") && w->click("copyDiscard"));
        QCOMPARE(there(), "");
    }

    void aLeaseThatEndsDuringAPauseIsReplaced()
    {
        openTransfer();
        const qint64 lease = leaseWithKeys(*server, 20, {}); // its replacement must outlast the copy
        const OtherClient renewing(*server, "lease keep-alive " + QByteArray::number(lease, 16));
        putMany(LeaseChoice::attach(lease));
        openOther();
        beginLongCopy(10);
        QVERIFY(w->click("copyStop") && w->says("copyMessage", "not finished"));
        otherRelay->setBytesPerSecond(0);
        ETCDSCOPE_SOON(there("lease list") == "found 0 leases");
        QVERIFY(w->click("copyResume") && w->says("copyMessage", "Copied"));
        QVERIFY(!w->says("copyMessage", "refused"));
    }

    void anOlderRevisionComesBack()
    {
        for (const char *command : {"put /a/1 old", "put /a/2 old", "del /a/1", "put /a/2 new"})
            ctl(command);
        openTransfer();
        QVERIFY(goTo("/a/") && w->trigger("keys.copyTo") && w->type("fromRevision", "3") &&
                w->click("copyPreview") && w->says("copyEffect", "1 key(s) conflict"));
        QVERIFY(w->choose("copyExisting", "Overwrite al") && copy());
        QCOMPARE(all(), "/a/1 old /a/2 old");
    }

    void aReadOnlyDestinationGetsNothing()
    {
        leaseWithKeys(*server, 600, {"/a/1"});
        settings.readOnly = true;
        openTransfer();
        QVERIFY(preview("source", "/a/", "/b/") && w->click("copyStart"));
        QVERIFY(!w->part("copyingConfirm") || !w->part("copyingConfirm")->isEnabled());
        QCOMPARE(all(), "/a/1 of /a/1");
    }

    void differencesAreCopiedEachWay()
    {
        for (const char *command : {"put /a/both left", "put /a/left 1", "put /a/same 1"})
            ctl(command);
        for (const char *command : {"put /b/both right", "put /b/right 1", "put /b/same 1"})
            there(command);
        openTransfer();
        SessionView *const left = w->view;
        openOther();
        SessionView *const right = w->view;
        QVERIFY(goTo("/b/") && w->trigger("keys.differences") && w->choose("leftPlace", "source") &&
                w->type("leftPrefix", "/a/") && w->choose("rightPlace", "destination") &&
                w->type("rightPrefix", "/b/") && w->click("differencesStart"));
        QVERIFY(w->compares("1 1 1 1"));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->click("differencesOnlySource") && w->click("differencesStage") && apply());
        QCOMPARE(there(), "/b/both left /b/right 1 /b/same 1");
        QVERIFY(w->trigger("view.transfer") && w->compares("0 1 1 2") && w->click("differencesOnlySource") &&
                w->click("differencesSwap") && w->select("differencesRows", "right|new") &&
                w->click("differencesStage"));
        w->view = left;
        ETCDSCOPE_SOON(!right->isVisible());
        QVERIFY(apply());
        QCOMPARE(all(), "/a/both left /a/left 1 /a/right 1 /a/same 1");
    }

    void aSnapshotIsComparedAndRestoredFrom()
    {
        leaseWithKeys(*server, 600, {"/a/leased"});
        for (const char *command : {"put /a/1 then", "put /a/2 then"})
            ctl(command);
        const Contents then = contentsOf(*server);
        server->etcdctl({"snapshot", "save", QFile::encodeName(path("monday.db"))});
        for (const char *command : {"del /a/leased", "put /a/1 now"})
            ctl(command);
        openTransfer();
        SessionView *const live = w->view;
        SnapshotOpening opening(path("monday.db"));
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000));
        addTab(std::make_unique<Session>(SessionSettings{{.name = u"monday"_s}}, opening.services()));
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->compares("1 1 0 1") &&
                w->has("differencesStage"));
        QVERIFY(w->click("differencesSwap") && w->says("differencesStatus", "read-only") &&
                !w->has("differencesStage"));
        QVERIFY(w->click("transferCopy") && w->says("copyStatus", "read-only"));
        QVERIFY(goTo("/a/") && w->trigger("keys.copyTo"));
        w->view = live;
        QVERIFY(w->choose("copyExisting", "Overwrite al") && w->click("copyPreview") &&
                w->click("copyStage") && apply());
        QVERIFY(contentsOf(*server) == then);
        QCOMPARE(grantedFor(*server, "/a/leased"), 600);
    }

    void aV2TreeMovesToV3()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        const auto withV2 = [this](const QByteArray &script) {
            return python("import etcd as old\nv2 = old.Client('127.0.0.1', port)\n" + script);
        };
        QVERIFY(withV2("v2.write('/app/a b', 'caf\\u00e9 &=+%\\n\\x00')\n"
                       "v2.write('/app/deep/er/k', '')\n"
                       "v2.write('/app/ttl', 't', ttl=600)\n"
                       "v2.write('/app/brief', None, dir=True, ttl=300)\n"
                       "v2.write('/app/brief/k', 'b')\n"
                       "v2.write('/app/empty', None, dir=True)\n"
                       "v2.write('/app/_hidden/k', 'h')\n"
                       "v2.write('/app/_unasked', 'u')"));
        settings.api = Profile::ApiChoice::V2;
        openTransfer();
        settings.api = Profile::ApiChoice::V3;
        settings.name = u"new"_s;
        addTab(std::make_unique<Session>(settings));
        QVERIFY(preview("source", "/app/", "/app/") && w->type("fromHidden", "/app/_hidden, /app/_typo") &&
                w->click("copyPreview") && w->says("copyEffect", "1 empty directories will be skipped") &&
                w->says("copyWarning", "do not exist: /app/_typo.") && w->click("copyDirectories") &&
                copy() && w->says("copyEmpty", "No differences"));
        QVERIFY(withV2(
            "leaves = [n for d in ('/app', '/app/_hidden') for n in v2.read(d, recursive=True).leaves]\n"
            "expected = {n.key + '/' * n.dir: n.value or '' for n in leaves}\n"
            "found = {m.key.decode(): v.decode() for v, m in etcd.get_all()}\n"
            "assert found == expected and len(found) == 6, (found, expected)"));
        QVERIFY(grantedFor(*server, "/app/ttl") > 500 && grantedFor(*server, "/app/ttl") <= 600);
        QVERIFY(grantedFor(*server, "/app/brief/k") > 200 && grantedFor(*server, "/app/brief/k") <= 300);
        QCOMPARE(grantedFor(*server, "/app/a b"), 0);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCopyWindow, QApplication)
#include "tst_copywindow.moc"
