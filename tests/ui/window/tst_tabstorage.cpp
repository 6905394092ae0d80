// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/savedtimeline.h"
#include "core/base/files/storedfile.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/connections/profiles/production.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "core/transfer/copyrun.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/keysaccess.h"
#include "tests/support/otherclient.h"
#include "tests/support/putonstage.h"
#include "tests/support/window/programrun.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractButton>
#include <QAction>
#include <QComboBox>
#include <QDirIterator>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What becomes of the work in an open tab when its connection is saved, or local storage is turned off.
class TestTabStorage : public QObject
{
    Q_OBJECT

    EtcdServer m_server;
    std::optional<QTemporaryDir> m_folder;
    MemorySecretStore m_keychain;
    std::optional<ProgramRun> m_run;

    template<class T = QAbstractButton> T &part(const char *name) const
    {
        return *m_run->window->findChild<T *>(QLatin1String(name));
    }
    SessionView &view() const { return *m_run->window->currentSession(); }
    KeySpace &keys() const { return view().session().firstLink()->keys(); }
    bool isLive() const
    {
        return m_run->window->currentSession() && view().summary().level == SessionSummary::Level::Live;
    }
    bool hasTheWork() const
    {
        return isLive() && keys().drafts().contains("/private") && keys().stage().find("/staged") &&
               !keys().journal().runs().empty() && keys().preferences().isFavourite("/favourite");
    }
    /// The files that only local storage makes, and any other that names the edited key.
    QStringList storedFiles() const
    {
        QStringList names;
        for (QDirIterator files(m_folder->path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            if (QStringList{u"work"_s, u"names"_s, u"timelines"_s}.contains(
                    files.fileInfo().dir().dirName()) ||
                bytes.contains("/private") || bytes.contains("/private"_ba.toBase64()))
                names += files.fileName();
        }
        return names;
    }
    void saveAKey() const
    {
        const Write write = Write::create("/saved/" + QUuid::createUuid().toByteArray(), "1");
        QVERIFY(awaited(keys().writer().outcomeOf(keys().writer().start(write, {.isConfirmed = true}))));
    }
    void saveConnection(bool isProduction = false) const
    {
        const QPointer<SessionView> before = &view();
        emit view().keepRequested();
        QVERIFY(part("form.saveAndOpen").isHidden());
        part<QLineEdit>("form.name").setText(u"lab"_s);
        if (isProduction) {
            auto &environment = part<QComboBox>("form.environment");
            environment.setCurrentIndex(environment.findData(int(Environment::Kind::Production)));
            emit environment.activated(environment.currentIndex());
        }
        part("form.save").click();
        ETCDSCOPE_SOON(!before && hasTheWork());
    }
    void openSaved(bool hasKeychain = true)
    {
        quit();
        CommandLine line;
        line.profile = u"lab"_s;
        m_run.emplace(*m_folder, line, hasKeychain ? &m_keychain : nullptr);
        ETCDSCOPE_SOON(isLive());
    }
    /// No file but the one work file, and that does not name the edited key.
    bool storesOnlyEncryptedWork() const
    {
        const QStringList files = storedFiles();
        const auto isEncrypted = [this](const QString &name) {
            QFile file(m_folder->filePath(u"work/"_s + name));
            return file.open(QIODevice::ReadOnly) && file.readAll().startsWith("etcdscope encrypted work");
        };
        return files.size() == 2 && std::ranges::all_of(files, isEncrypted); // the work and its history
    }
    const RevisionClock &revisionClock() const { return keys().feed().clock(); }
    /// Returns the revision of a new write once its time is known, or 0.
    qint64 writeAtKnownTime() const
    {
        const auto hasProof = [this] {
            return !revisionClock().marks().empty() && revisionClock().marks().back().notBeyondAt > 0;
        };
        if (!QTest::qWaitFor(hasProof, 30'000))
            return 0;
        m_server.etcdctl({"put", "/timed", "1"});
        const qint64 revision = awaited(keys().store().get("/timed", {}))->entry->modRevision;
        return QTest::qWaitFor([&] { return revisionClock().timeOf(revision).has_value(); }, 30'000)
                   ? revision
                   : 0;
    }
    bool hasTime(qint64 revision, const RevisionClock::Times &known) const
    {
        const auto times = revisionClock().timeOf(revision);
        return times && times->earliest >= known.earliest && times->latest <= known.latest;
    }
    void quit()
    {
        m_run.reset();
        QThreadPool::globalInstance()->waitForDone();
    }

private slots:
    void initTestCase()
    {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nowhere"); // no keychain of whoever runs this
        QVERIFY(m_server.start());
        m_server.etcdctl({"put", "/private", "1"});
        for (int batch = 0; batch < 10; ++batch) { // fewer names are not cached
            QByteArray puts;
            for (int i = 0; i < 100; ++i)
                puts += "put /many/" + QByteArray::number(batch * 100 + i) + " 1\n";
            m_server.etcdctl({"txn"}, '\n' + puts + "\n\n");
        }
    }
    void init()
    {
        CommandLine line;
        line.endpoints = *EndpointSet::parse({m_server.url().toString()});
        m_run.emplace(m_folder.emplace(), line);
        ETCDSCOPE_SOON(isLive() && keys().drafts().isKept());
        const Entry base = *awaited(keys().store().get("/private", {}))->entry;
        keys().pending().updateEdit({.key = base.key, .base = base, .value = "edited"});
        selectKey(view(), base.key);
        putOnStage(keys(), {Write::create("/staged", "1")});
        keys().preferences().setFavourite("/favourite", true);
        keys().preferences().noteRecent(base.key);
        saveAKey();
        QVERIFY(awaited(keys().workKeeper()->save()));
    }
    void cleanup() { quit(); }

    void theTabBecomesTheSavedConnection()
    {
        saveConnection();
        QCOMPARE(m_run->window->tabs().size(), 1);
        ETCDSCOPE_SOON(view().findChild<KeysWorkspace *>()->current().key() == "/private");
        ETCDSCOPE_SOON(keys().drafts().isKept());
        m_run->window->showStartPage();
        QCOMPARE(m_run->connections()->model()->rowCount(), 1);
        quit();
        const QStringList work = storedFiles().filter(u".work"_s);
        QVERIFY(work.size() == 2 && work.filter(u"address"_s).isEmpty()); // the work and its history
        CommandLine line;
        line.profile = u"lab"_s;
        m_run.emplace(*m_folder, line);
        ETCDSCOPE_SOON(hasTheWork());
    }

    void editsThatCouldNotBeStoredAreNamedOnce()
    {
        saveConnection();
        ETCDSCOPE_SOON(keys().drafts().isKept());
        keys().pending().updateEdit({.key = "/db/password", .base = {}, .isNew = true, .value = "hunter2"});
        putOnStage(keys(), {Write::create("/mail/password", "hunter2")});
        openSaved(false);
        ETCDSCOPE_SOON(hasTheWork() && m_run->said().contains(u"are lost: /db/password, /mail/password."));
        QVERIFY(m_run->said().contains(u"review the Changes page") && !QApplication::activeModalWidget());
        for (const MessageBar *bar : view().findChildren<MessageBar *>())
            QVERIFY(!bar->isAncestorOf(m_run->window->focusWidget()));
        openSaved(false);
        ETCDSCOPE_SOON(hasTheWork());
        QVERIFY2(!m_run->said().contains(u"password"), qPrintable(m_run->said()));
    }

    void revisionTimesSurviveSavingTheConnectionAndACrash()
    {
        const qint64 before = writeAtKnownTime();
        QVERIFY(before > 0);
        const RevisionClock::Times knownBefore = *revisionClock().timeOf(before);
        saveConnection();
        ETCDSCOPE_SOON(hasTime(before, knownBefore));
        const QString path = m_folder->filePath(u"timelines/%1.timeline"_s.arg(
            view().session().settings().profile.toString(QUuid::WithoutBraces)));
        const auto isOnDisk = [&path](qint64 revision) {
            const Result<SavedTimeline> saved = StoredFile::read(path, &SavedTimeline::fromBytes);
            RevisionClock stored;
            if (saved)
                stored.addEarlierMarks(saved->marks);
            return stored.timeOf(revision).has_value();
        };
        ETCDSCOPE_SOON(isOnDisk(before));
        const qint64 after = writeAtKnownTime();
        QVERIFY(after > 0);
        const RevisionClock::Times knownAfter = *revisionClock().timeOf(after);
        ETCDSCOPE_SOON(isOnDisk(after));

        // A crash leaves the file as it is now.
        const Result<QByteArray> bytes = StoredFile::readBytes(path, SavedTimeline::maxBytes);
        quit();
        QVERIFY(bytes && StoredFile::write(path, *bytes));
        QVERIFY(QDir(m_folder->filePath(u"visits"_s)).removeRecursively());
        openSaved(false);
        ETCDSCOPE_SOON(hasTime(before, knownBefore) && hasTime(after, knownAfter));
    }

    void aTabSavedAsProductionKeepsItsRevisionTimes()
    {
        const qint64 revision = writeAtKnownTime();
        QVERIFY(revision > 0);
        const RevisionClock::Times known = *revisionClock().timeOf(revision);
        saveConnection(true);
        ETCDSCOPE_SOON(hasTime(revision, known));
    }

    void productionIsLockedAndLeavesNothingOnDisk()
    {
        saveConnection(true);
        QVERIFY(view().session().isReadOnly() && view().session().settings().environment.isProduction());
        QCOMPARE(view().unsavedCount(), 2);
        view().session().setReadOnly(false);
        saveAKey();
        ETCDSCOPE_SOON(m_run->said().contains(u"no keychain is available"));
        quit();
        QCOMPARE(storedFiles(), QStringList());
    }

    void anOpenTabThatBecomesProductionKeepsItsHistory()
    {
        saveConnection();
        openSaved();
        ETCDSCOPE_SOON(hasTheWork());
        emit view().connecting().settingsRequested();
        auto &environment = part<QComboBox>("form.environment");
        environment.setCurrentIndex(environment.findData(int(Environment::Kind::Production)));
        emit environment.activated(environment.currentIndex());
        part("form.save").click();
        QCOMPARE(view().unsavedCount(), 2);
        saveAKey();
        ETCDSCOPE_SOON(keys().journal().log());
        saveAKey(); // waits until the file is read
        quit();
        QVERIFY2(storesOnlyEncryptedWork(), qPrintable(storedFiles().join(u' ')));
        openSaved();
        ETCDSCOPE_SOON(keys().journal().runs().size() == 3);
        QVERIFY(keys().drafts().size() == 0 && keys().stage().counts().changes == 0);

        emit view().connecting().settingsRequested();
        part("form.keepHistory").click();
        part("form.save").click();
        QTRY_COMPARE(storedFiles().join(u' '), QString());
        QCOMPARE(keys().journal().runs().size(), 3U);
    }

    void editsFromBeforeProductionAreOffered()
    {
        saveConnection();
        ETCDSCOPE_SOON(keys().drafts().isKept());
        quit();
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        Profile profile = store.profiles().constFirst();
        makeProduction(profile);
        QVERIFY(store.replace(profile) && store.saveNow());
        for (int start = 0; start < 2; ++start) { // without an answer, they stay
            openSaved();
            ETCDSCOPE_SOON(m_run->said().contains(u"/private"));
        }
        part("keptEdits.restore").click();
        QVERIFY(hasTheWork());
        quit();
        QVERIFY2(storesOnlyEncryptedWork(), qPrintable(storedFiles().join(u' ')));
    }

    void editsDoNotFollowAnotherAddress()
    {
        EtcdServer other;
        QVERIFY(other.start());
        SessionView *const before = &view();
        emit view().keepRequested();
        part<QPlainTextEdit>("form.endpoints").setPlainText(other.url().toString());
        part("form.save").click();
        ETCDSCOPE_SOON(&view() != before && isLive() && keys().drafts().isKept());
        QVERIFY(keys().drafts().size() == 0 && m_run->window->tabs().size() == 2);
        m_run->window->bringToFront(before);
        QVERIFY(hasTheWork());
    }

    void turningStorageOffStopsSaving_data()
    {
        QTest::addColumn<bool>("isForAll");
        QTest::newRow("in the settings") << true;
        QTest::newRow("in the connection") << false;
    }
    void turningStorageOffStopsSaving()
    {
        QFETCH(const bool, isForAll);
        if (!isForAll)
            saveConnection();
        ETCDSCOPE_SOON(keys().drafts().isKept() && !storedFiles().filter(u"tabs.json"_s).isEmpty());
        QFile job(keys().workPath() + u".copy"_s);
        QVERIFY(job.open(QIODevice::WriteOnly) && job.write(CopyJob{.run = 1}.toBytes()) > 0 && job.flush());
        const std::unique_ptr<CopyRun> copy = CopyRun::leftOver(keys());
        QVERIFY(copy && copy->isOnDisk());
        saveAKey(); // leaves a write-ahead log

        if (isForAll)
            part<QAction>("file.settings").trigger();
        else
            emit view().connecting().settingsRequested();
        part(isForAll ? "settings.keepWork" : "form.keepWork").click();
        part(isForAll ? "settings.save" : "form.save").click();
        QVERIFY(hasTheWork() && !copy->isOnDisk());
        QCOMPARE(view().unsavedCount(), 2);
        QTRY_COMPARE(storedFiles().join(u' '), QString());
        saveAKey();
        QCOMPARE(storedFiles(), QStringList());
        QVERIFY(!m_run->said().contains(u"again"));
        quit();
        QCOMPARE(storedFiles(), QStringList());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTabStorage, QApplication)
#include "tst_tabstorage.moc"
