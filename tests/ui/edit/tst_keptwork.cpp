// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workkeyring.h"
#include "app/storage/workoffer.h"
#include "app/storage/workshelf.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/edit/writes/storage/savedwork.h"
#include "tests/support/fulldisk.h"
#include "tests/support/keysaccess.h"
#include "tests/support/putonstage.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/programrun.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/window/frame/closing.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDir>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Work on disk, as the window finds it and speaks of it.
class TestKeptWork : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin();
        m_folder.emplace();
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void workFromAnotherAddressIsOffered()
    {
        for (const char *words : {"put /a 1", "put /b 1"})
            ctl(words);
        openKept();
        QVERIFY(save("/a", "2") && edit("/b", "edited"));
        putOnStage(keys(), {Write::create("/c", "staged")});
        const QByteArray first = w->view->session().name().toUtf8();

        settings = settingsAt(server->port());
        openKept();
        ETCDSCOPE_SOON(w->says("session.messages", first) &&
                       w->says("session.messages", "staged changes: 1"));
        QVERIFY(keys().drafts().size() == 0 && keys().stage().changes().isEmpty() &&
                keys().journal().runs().empty());
        QVERIFY(w->click("session.takeWork"));
        const QString own = keys().workPath();
        ETCDSCOPE_SOON(files() == QStringList{own});
        QCOMPARE(all(), "/a 2 /b 1");
        openKept();
        QVERIFY(keys().drafts().contains("/b") && w->trigger("view.changes") &&
                w->select("journalList", "Changed /a") && w->trigger("changes.undo"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 2);
        QVERIFY(apply());
        QCOMPARE(all(), "/a 1 /b 1 /c staged");
    }

    void theTextOfAnOpenCellIsOnDisk_data()
    {
        QTest::addColumn<QByteArray>("end");
        for (const char *end : {"crash", "escape", "enter", "close"})
            QTest::newRow(end) << QByteArray(end);
    }
    void theTextOfAnOpenCellIsOnDisk()
    {
        QFETCH(const QByteArray, end);
        ctl(R"(put /f/a {"n":1})");
        openKept();
        QVERIFY(goTo("/f/") && typeInCell("a|1|", "77"));
        const QString path = keys().workPath();
        ETCDSCOPE_SOON(workOnDisk().drafts.value(0).value == R"({"n":77})");
        QCOMPARE(keys().drafts().size(), 0);

        QVERIFY(QFile::copy(path, m_folder->filePath(u"crashed"_s)));
        if (end == "escape" || end == "enter") {
            QTest::keyClick(w->part("tableCell"), end == "enter" ? Qt::Key_Return : Qt::Key_Escape);
            ETCDSCOPE_SOON(workOnDisk().drafts.isEmpty() &&
                           bool(keys().stage().find("/f/a")) == (end == "enter"));
        }
        closeTab();
        if (end == "crash") {
            QFile::remove(path);
            QVERIFY(QFile::rename(m_folder->filePath(u"crashed"_s), path));
        }
        openKept();
        QCOMPARE(keys().drafts().contains("/f/a"), end == "crash");
        QCOMPARE(entry("/f/a").value, R"({"n":1})");
        if (end == "crash") {
            QCOMPARE(keys().drafts().find("/f/a")->value, R"({"n":77})");
            QCOMPARE(keys().drafts().find("/f/a")->base.modRevision, entry("/f/a").modRevision);
        }
    }

    void aSecretInAnOpenCellNeedsAKeychain()
    {
        ctl(R"(put /f/a {"password":"hunter2"})");
        openKept();
        QVERIFY(goTo("/f/") && w->trigger("view.revealSecrets") && typeInCell("a|hunter2|", "hunter3"));
        ETCDSCOPE_SOON(keys().workKeeper()->cellBackup());
        putOnStage(keys(), {Write::create("/c", "staged")}); // shows when the file has been written
        ETCDSCOPE_SOON(workOnDisk().staged.size() == 1);
        QVERIFY(keys().workKeeper()->cellBackup() && workOnDisk().drafts.isEmpty());
    }

    void workOfAnotherClusterIsOfferedOnce()
    {
        openKept();
        putOnStage(keys(), {Write::create("/c", "staged")});
        settings = settingsAt(server->port());
        openKept();
        QVERIFY(w->click("session.declineWork") && !w->has("session.takeWork"));
        openKept();
        QVERIFY(!isOffered());
        settings = settingsAt(relay->port());
        openKept();
        QVERIFY(keys().stage().find("/c") && !isOffered());
    }

    void workBelongsToItsUser()
    {
        for (const char *words : {"user add root:r", "user grant-role root root", "user add ann:a",
                                  "user grant-role ann root", "auth enable"})
            ctl(words);
        settings.login = {.user = u"ann"_s, .password = u"a"_s};
        openKept();
        putOnStage(keys(), {Write::create("/c", "staged")});
        settings.login = {.user = u"root"_s, .password = u"r"_s};
        openKept();
        QVERIFY(keys().stage().changes().isEmpty() && !isOffered());
        w->view->setLogin({.user = u"ann"_s, .password = u"a"_s});
        ETCDSCOPE_SOON(w->part("session.takeWork"));

        // A tab that has to ask for the login finds the work of the user who signs in.
        closeTab();
        ProgramRun run(*m_folder, withEndpoint());
        Session &session = run.window->currentSession()->session();
        ETCDSCOPE_SOON(session.firstLink() && session.firstLink()->keys().feed().lastError());
        session.setLogin({.user = u"ann"_s, .password = u"a"_s});
        ETCDSCOPE_SOON(session.firstLink()->keys().stage().find("/c"));
    }

    void theJournalOfTheFirstReleaseCanBeUndone()
    {
        const QString stored = dataPath(u"stored/d69abc0/data/work"_s);
        const qint64 lease = leaseWithKeys(*server, 600, {"/keep/saved"});
        for (const char *words : {"put --ignore-lease /keep/saved saved-after", "user add root:r",
                                  "user grant-role root root", "auth enable"})
            ctl(words);
        settings.login = {.user = u"root"_s, .password = u"r"_s};
        openKept();
        WorkName name = WorkName::of(keys().workPath());
        name.user.clear(); // as that release named the file of every user
        QVERIFY(
            QFile::copy(WorkKeeper::filesIn(stored, u"*.work"_s).value(0), shelf() + u'/' + name.fileName()));
        openKept();
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "lease unknown") &&
                !w->lists("journalList", "lease unknown · edited") && w->trigger("changes.undo") && apply());
        QCOMPARE(entry("/keep/saved").value, "saved-before");
        QVERIFY(entry("/keep/saved").lease == lease && keys().drafts().contains("/keep/draft"));
    }

    void aLaterUndoReadsTheHistory()
    {
        fill(1'100); // more than one part
        ctl(R"(put /many/db {"password":"hunter2"})");
        compact(); // of all revisions at which the keys were written, only the last is left
        const QByteArray before = all();
        openKept();
        QVERIFY(goTo("/many/") && w->trigger("keys.delete"));
        ETCDSCOPE_SOON(w->says("bulkDeleteUndoNote", "until etcd compacts its history"));
        QVERIFY(w->confirm("bulkDelete", w->part("bulkDeleteTyped")));
        ETCDSCOPE_SOON(w->part("bulkRunUndo"));
        QCOMPARE(all(), "");

        openKept();
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "undo needs etcd's history"));
        QVERIFY(w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 1'101);
        QVERIFY(apply());
        QCOMPARE(all(), before);
    }

    void laterUndosOfSavesAndOfASecret()
    {
        ctl("put /a first");
        ctl("put /db/password hunter2");
        openKept();
        QVERIFY(save("/a", "second") && save("/a", "third") && goTo("/db/password") &&
                w->trigger("keys.delete"));
        ETCDSCOPE_SOON(w->says("bulkDeleteUndoNote", "until etcd compacts its history"));
        QVERIFY(w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(keys().journal().runs().size() == 3);

        openKept();
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "Changed /a"));
        ETCDSCOPE_SOON(reviewShows("second") && reviewShows("third"));
        for (const char *expected : {"/a third /db/password hunter2", "/a second /db/password hunter2",
                                     "/a first /db/password hunter2"}) {
            QVERIFY(w->trigger("changes.undoWrite"));
            ETCDSCOPE_SOON(keys().stage().counts().changes == 1);
            QVERIFY(startApply());
            ETCDSCOPE_SOON(keys().stage().changes().isEmpty() && !keys().isBeingWritten());
            QCOMPARE(all(), expected);
        }
    }

    void aLaterUndoNamesWhatIsCompacted()
    {
        ctl("put /gone 1");
        openKept();
        putOnStage(keys(), {Write::remove(entry("/gone")), Write::create("/new", "2")});
        QVERIFY(apply());
        closeTab();
        compact();

        openKept();
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(w->says("changesMessage", ": /gone. The values were not stored"));
        QVERIFY(w->says("changesMessage", "may hold the last copy") && keys().stage().changes().isEmpty());
        QCOMPARE(all(), "/new 2");
    }

    void aLaterUndoTakesOnlyTheVersionThatItNames()
    {
        for (const char *words :
             {"put /forbidden 0", "put /k/other 1", "put /k/same 2", "del --prefix /", "user add root:r",
              "user grant-role root root", "role add k", "role grant-permission --prefix k readwrite /k/",
              "user add ann:a", "user grant-role ann k", "auth enable"})
            ctl(words);
        settings.login = {.user = u"ann"_s, .password = u"a"_s};
        open();
        JournalRun run;
        run.tag.id = 1;
        // The entries of /k/other and /k/future are of a history that a backup has replaced.
        for (const Entry &before :
             {Entry{.key = "/forbidden", .createRevision = 2, .modRevision = 2, .version = 1},
              Entry{.key = "/k/future", .createRevision = 99, .modRevision = 99, .version = 1},
              Entry{.key = "/k/other", .createRevision = 2, .modRevision = 3, .version = 2},
              Entry{.key = "/k/same", .createRevision = 4, .modRevision = 4, .version = 1}})
            run.append({.key = before.key, .before = before, .lacksValues = true});
        keys().journal().restore({run});
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(w->says("changesMessage", ": /forbidden, /k/future, /k/other. The values"));
        QVERIFY(apply());
        QCOMPARE(ctl("--user root:r get --prefix /").simplified(), "/k/same 2");
    }

    void anInterruptedWriteWithoutValuesIsNotGuessed()
    {
        for (const char *words : {"put /deleted 1", "put /saved 2", "put /untouched 3"})
            ctl(words);
        open();
        JournalRun run;
        run.tag.id = 1;
        for (const QByteArray &key : QByteArrayList{"/deleted", "/saved", "/untouched"}) {
            Entry before = entry(key);
            before.value.clear();
            run.append({.key = key,
                        .before = before,
                        .after = key == "/deleted" ? std::nullopt : std::optional(QByteArray("")),
                        .outcome = JournalEntry::Outcome::Unfinished,
                        .lacksValues = true});
        }
        ctl("del /deleted");
        ctl("put /saved whose");
        keys().journal().restore({run});
        ETCDSCOPE_SOON(!keys().journal().find(1)->summary().hasUnfinished);
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 2 && keys().stage().counts().conflicts == 1);
        QCOMPARE(keys().stage().find("/deleted")->write.value, "1");
        QCOMPARE(keys().stage().find("/saved")->write.value, "2");
        QVERIFY(keys().stage().find("/saved")->isOvertaken);
    }

    void thePreviewSaysThatTheDiskIsFull()
    {
        fill(20);
        openKept();
        bool isSaid = false;
        {
            const FullDisk disk(10);
            if (!disk.isFull())
                QSKIP("there is no limit on the size of files here");
            isSaid = goTo("/many/") && w->trigger("keys.delete") &&
                     QTest::qWaitFor([&] { return w->says("bulkDeleteUndoNote", "cannot be saved to disk"); },
                                     30'000) &&
                     w->confirm("bulkDelete") &&
                     QTest::qWaitFor([&] { return w->part("bulkRunUndo"); }, 30'000);
        }
        QVERIFY(isSaid && w->says("session.messages", "disk"));
        QCOMPARE(all(), "");
        QVERIFY(w->click("bulkRunUndo") && apply());
        QCOMPARE(all().count("/many/"), 20);
    }

    void whatMakesRoomIsAnnounced()
    {
        fill(20);
        open();
        Journal &journal = keys().journal();
        journal.add({Write::create("/large", QByteArray(journal.byteLimit() - 1'000, 'x'))}, journal.newRun(),
                    {1});
        QVERIFY(goTo("/many/") && w->trigger("keys.delete"));
        ETCDSCOPE_SOON(w->says("bulkDeleteUndoNote", "drops its oldest 1 change"));
        QVERIFY(w->confirm("bulkDelete") && w->trigger("view.changes") &&
                w->select("journalList", "1 older change"));
    }

    void aBrokenLockIsInTheJournal()
    {
        const QByteArray id = QByteArray::number(leaseWithKeys(*server, 600, {}), 16);
        server->etcdctl({"put", "--lease=" + id, "/lock/" + id, ""});
        open({locksWorkspace()});
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/lock") && w->trigger("locks.break") &&
                w->confirm("break"));
        QVERIFY(w->trigger("view.changes") &&
                w->select("journalList", "Broke a lock by deleting /lock/" + id));
        QCOMPARE(all(), "");
        QVERIFY(!w->view->findChild<QAction *>(u"changes.undo"_s)->isEnabled());
    }

    void closingAsksIfItEndsTheOnlyUndo_data()
    {
        QTest::addColumn<QByteArray>("storage");
        QTest::addColumn<bool>("isV2");
        QTest::addColumn<bool>("asks");
        QTest::newRow("no local data") << "none"_ba << true << true;
        QTest::newRow("no keychain") << "plain"_ba << true << true;
        QTest::newRow("keychain") << "encrypted"_ba << true << false;
        QTest::newRow("consent") << "consent"_ba << true << false;
        QTest::newRow("v3 has a history") << "plain"_ba << false << false;
    }
    void closingAsksIfItEndsTheOnlyUndo()
    {
        QFETCH(const QByteArray, storage);
        QFETCH(const bool, isV2);
        QFETCH(const bool, asks);
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        settings.api = isV2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        settings.keepSecrets = storage == "consent";
        MemorySecretStore keychain;
        WorkKeyring keyring(keychain, m_folder->path());
        const auto closing = qScopeGuard([this] { closeTab(); }); // before the keyring goes
        open();
        if (storage != "none") {
            new WorkShelf(*w->view, shelf(), storage == "encrypted" ? &keyring : nullptr);
            emit w->view->session().statusChanged();
            ETCDSCOPE_SOON(keys().drafts().isKept());
        }
        putOnStage(keys(), {Write::create("/a", "1")});
        QVERIFY(apply());
        ETCDSCOPE_SOON(ClosingLoss::of({w->view}).isNothing());
        QVERIFY(save("/a", "2"));
        ETCDSCOPE_SOON(keys().journal().runs().size() == 2 && ClosingLoss::of({w->view}).isNothing() != asks);
        if (!asks)
            return;
        QVERIFY(!w->window.close() && w->says("unsavedText", "1 v2 change") && w->click("unsaved.keep"));
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 1);
        QVERIFY(startApply());
        ETCDSCOPE_SOON(entry("/a").value == "1" && ClosingLoss::of({w->view}).isNothing());
    }

    void theNextExitRemovesTheValuesOfACrash()
    {
        ctl("put /a previous");
        ctl("put /b 1");
        openKept();
        QVERIFY(save("/a", "2") && edit("/b", "edited") && awaited(keys().workKeeper()->save()));
        const QTemporaryDir crashed;
        QVERIFY(QDir(crashed.path()).mkdir(u"work"_s));
        const QString path = crashed.filePath(u"work/"_s + QFileInfo(keys().workPath()).fileName());
        for (const QString &ending : {QString(), u".history"_s})
            QVERIFY(QFile::copy(keys().workPath() + ending, path + ending));
        closeTab();
        QCOMPARE(WorkKeeper::peek(path)->runs.at(0).at(0).before->value, "previous");
        {
            const ProgramRun run(crashed);
        }
        const SavedWork left = *WorkKeeper::peek(path);
        QVERIFY(left.runs.at(0).at(0).lacksValues && left.drafts.size() == 1);
    }

    void aTabFromTheCommandLineComesBackAfterACrash()
    {
        const auto aside = [this] { return QDir(m_folder->path()).entryList({u"*.open"_s}); };
        {
            const ProgramRun ordinary(*m_folder, withEndpoint());
            ETCDSCOPE_SOON(aside().size() == 1);
        }
        QVERIFY(aside().isEmpty());
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        const QTemporaryDir home;
        for (const QString &name : {u"XDG_DATA_HOME"_s, u"XDG_CONFIG_HOME"_s})
            environment.insert(name, home.path());
        program.setProcessEnvironment(environment);
        QVERIFY(QFile::link(m_folder->path(), home.filePath(u"etcdscope"_s)));
        program.start(QStringLiteral(ETCDSCOPE_PROGRAM),
                      {u"--endpoint"_s, QString::fromLatin1(server->endpoint())});
        ETCDSCOPE_SOON(aside().size() == 1);
        program.kill();
        QVERIFY(program.waitForFinished());

        const ProgramRun again(*m_folder);
        ETCDSCOPE_SOON(again.window->currentSession() &&
                       again.window->currentSession()->session().firstLink());
        QCOMPARE(again.window->currentSession()->session().endpointInUse().port(), int(server->port()));
        ETCDSCOPE_SOON(aside().isEmpty());
    }

private:
    [[nodiscard]] QString shelf() const { return m_folder->filePath(u"work"_s); }
    [[nodiscard]] QStringList files() const { return WorkKeeper::filesIn(shelf(), u"*.work"_s); }
    [[nodiscard]] CommandLine withEndpoint() const
    {
        CommandLine line;
        line.endpoints = settings.endpoints;
        return line;
    }
    [[nodiscard]] SavedWork workOnDisk() const
    {
        QFile file(keys().workPath());
        WorkKeys none;
        const auto work =
            SavedWork::fromFile(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray(), none);
        return work ? *work : SavedWork();
    }
    /// Leaves the editor of the row's first field open.
    [[nodiscard]] bool typeInCell(const QByteArray &row, const QByteArray &text) const
    {
        if (!w->select("tableRows", row))
            return false;
        auto *const rows = w->part<QAbstractItemView>("tableRows");
        rows->setCurrentIndex(rows->currentIndex().siblingAtColumn(1));
        QTest::keyClick(rows, Qt::Key_F2);
        return w->type("tableCell", text);
    }
    void compact() const { ctl("compact " + QByteArray::number(field("/", "Revision"))); }
    [[nodiscard]] bool reviewShows(const char *text) const
    {
        return std::ranges::any_of(w->part("review")->findChildren<QWidget *>(), [text](const QWidget *part) {
            return part->isVisible() && part->property("plainText").toString().contains(QLatin1String(text));
        });
    }
    void closeTab()
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    void openKept()
    {
        closeTab();
        open();
        new WorkShelf(*w->view, shelf());
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept());
    }
    [[nodiscard]] bool isOffered() const
    {
        QThreadPool::globalInstance()->waitForDone(); // it reads the other files
        QCoreApplication::processEvents();
        return w->part("session.takeWork") != nullptr;
    }

    std::optional<QTemporaryDir> m_folder;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKeptWork, QApplication)
#include "tst_keptwork.moc"
