// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workoffer.h"
#include "app/storage/workshelf.h"
#include "core/edit/savedwork.h"
#include "tests/support/fulldisk.h"
#include "tests/support/putonstage.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/ui/window/changesfixture.h"
#include "tests/ui/window/programrun.h"
#include "ui/locks/locksworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDir>
#include <QProcess>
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
                w->select("journalList", "Saved /a") && w->trigger("changes.undo"));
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
