// SPDX-License-Identifier: Apache-2.0
#include "app/storage/waitingwork.h"
#include "app/storage/workkeyring.h"
#include "app/storage/workshelf.h"
#include "core/connections/keychain/keychainsecretstore.h"
#include "core/connections/profiles/memorysecretstore.h"
#include "core/connections/profiles/production.h"
#include "core/connections/profiles/profilestore.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/memoryworkkeys.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"

#include <QAction>
#include <QApplication>
#include <QDirIterator>
#include <QProcess>
#include <QPushButton>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <algorithm>
#include <cstdio>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int keychainPatience = 60'000;

/// Every secret has this in it.
QByteArray plantedPassword()
{
    return "Xq7planted";
}

template<class T> bool endsWell(Call<T> call)
{
    QObject context;
    std::optional<bool> isDone;
    call.then(&context, [&isDone](const Result<T> &result) { isDone = bool(result); });
    return QTest::qWaitFor([&isDone] { return isDone.has_value(); }, keychainPatience) && isDone == true;
}

/// Saves, edits, stages and keeps a template. The last write is only in the write-ahead log.
bool workWithPasswords(KeySpace &keys)
{
    const QByteArray word = plantedPassword();
    const auto write = [&keys](const QByteArray &key, const QByteArray &value) {
        return endsWell(keys.writer().outcomeOf(keys.writer().start(Write::create(key, value))));
    };
    keys.workKeeper()->setPause(600'000);
    keys.workKeeper()->setKeyWait(keychainPatience);
    const bool isWritten =
        write("/json", "{\"db\":{\"password\":\"" + word + "\"}}") &&
        write("/yaml", "db:\n  password: " + word) &&
        write("/pem", "-----BEGIN PRIVATE KEY-----\n" + word + "\n-----END PRIVATE KEY-----\n") &&
        write("/plain", "1");
    keys.pending().updateEdit({.key = "/env", .base = {}, .isNew = true, .value = "DB_PASSWORD=" + word});
    putOnStage(keys, {Write::create("/url", "postgres://app:" + word + "@db/shop")});
    keys.templates().setTexts({{u"rotate"_s, QString::fromUtf8("\nput /db/password " + word + '\n')}});
    return isWritten && endsWell(keys.workKeeper()->save()) && write("/db/password", word);
}

/// Does not look like a secret, and is also the key's first value.
QByteArray plantedKey(const QByteArray &task)
{
    return '/' + task + '/' + plantedPassword();
}

bool editProduction(SessionView &view, KeySpace &keys, const QByteArray &key)
{
    view.session().setReadOnly(false);
    keys.preferences().noteRecent(key);
    keys.pending().updateEdit({.key = key + "/draft", .base = {}, .isNew = true, .value = key});
    const Entry before = awaited(keys.store().get(key))->entry.value_or(Entry());
    return endsWell(keys.writer().outcomeOf(
        keys.writer().start(Write::save(before, key + " changed"), {.isConfirmed = true})));
}

bool undoInChangeHistory(SessionView &view, KeySpace &keys)
{
    view.session().setReadOnly(false);
    if (!QTest::qWaitFor([&] { return !keys.journal().runs().empty(); }, keychainPatience) ||
        !view.showWorkspace("changes"))
        return false;
    auto *const list = view.findChild<QAbstractItemView *>(u"journalList"_s);
    auto *const undo = view.findChild<QAction *>(u"changes.undo"_s);
    const auto isStaged = [&] {
        list->setCurrentIndex(list->model()->index(1, 0)); // below the heading of its day
        if (keys.stage().counts().changes == 0)
            undo->trigger();
        return keys.stage().counts().changes > 0;
    };
    return list && undo && QTest::qWaitFor(isStaged, keychainPatience) &&
           endsWell(keys.writer().outcomeOf(
               keys.writer().start(keys.stage().find(plantedKey("edit"))->write, {.isConfirmed = true})));
}

/// Returns the number of changes in the history, and why that is not kept.
QByteArray workOnProduction(SessionView &view, const QString &task)
{
    if (!QTest::qWaitFor([&] { return view.summary().level == SessionSummary::Level::Live; },
                         keychainPatience))
        return "not connected";
    KeySpace &keys = view.session().firstLink()->keys();
    const auto hasLog = [&keys] { return keys.journal().log() != nullptr; };
    if (task == u"edit" && !QTest::qWaitFor(hasLog, keychainPatience))
        return "no log";
    if (!(task == u"undo" ? undoInChangeHistory(view, keys)
                          : editProduction(view, keys, plantedKey(task.toUtf8()))))
        return "not written";
    const auto reason = [&view]() -> QByteArray {
        if (view.findChild<QWidget *>(u"session.unlockKeychain"_s))
            return "locked";
        const auto says = [](const MessageBar *bar) {
            return bar->text().contains(u"no keychain is available");
        };
        return std::ranges::any_of(view.findChildren<MessageBar *>(), says) ? "no keychain" : "";
    };
    (void)QTest::qWaitFor([&] { return hasLog() || !reason().isEmpty(); }, keychainPatience);
    return QByteArray(QByteArray::number(qint64(keys.journal().runs().size())) + ' ' + reason()).trimmed();
}

/// The program with the real keychain, in a process of its own. It reports its work, and waits to be killed.
int runUntilKilled(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList words = QApplication::arguments(); // on-a-bus, folder, endpoint, task
    CommandLine line;
    if (words.value(3) == u"shop")
        line.profile = words.value(3);
    else
        line.endpoints = *EndpointSet::parse({words.value(3)});
    QSettings settings(words.value(2) + u"/window.ini"_s, QSettings::IniFormat);
    KeychainSecretStore keychain;
    Application program(line, settings, words.value(2), &keychain);
    program.start();
    if (!QTest::qWaitFor([&] { return program.window().currentSession() != nullptr; }, keychainPatience))
        return 1;
    SessionView *const view = program.window().currentSession();
    if (!line.profile.isEmpty()) {
        std::puts(workOnProduction(*view, words.value(4)).constData());
        (void)std::fflush(stdout);
        return std::getchar();
    }
    const auto isLocked = [view] {
        return view->findChild<QWidget *>(u"session.unlockKeychain"_s) != nullptr;
    };
    const auto isKept = [view] {
        return view->session().firstLink() && view->session().firstLink()->keys().drafts().isKept();
    };
    if (!QTest::qWaitFor([&] { return isKept() || isLocked(); }, keychainPatience))
        return 1;
    KeySpace &keys = view->session().firstLink()->keys();
    if (words.value(4) == u"work" && !workWithPasswords(keys))
        return 1;
    qsizetype entries = 0;
    for (const auto &[id, run] : keys.journal().runs())
        entries += run.size();
    std::printf("%s: %d %d %d %d\n", isKept() ? "kept" : "no key", int(keys.drafts().size()),
                int(keys.stage().changes().size()), int(keys.templates().texts().size()), int(entries));
    (void)std::fflush(stdout);
    return std::getchar(); // ends with the test at the latest
}

} // namespace

/// The key of the work files in the keychain, and what the window says about it.
class TestEncryptedWork : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { m_folder.emplace(); }
    void cleanup()
    {
        end();
        stopKeyring();
        m_bus.closeWriteChannel();
        m_bus.waitForFinished();
        QThreadPool::globalInstance()->waitForDone();
    }

    void twoProgramsCreateOneKey()
    {
        MemorySecretStore keychain;
        WorkKeyring one(keychain, m_folder->path());
        WorkKeyring other(keychain, m_folder->path());
        Call<void> first = one.loadOrCreateEncryptionKey();
        QVERIFY(endsWell(other.loadOrCreateEncryptionKey()) && endsWell(std::move(first)));
        QCOMPARE(idIn(one), idIn(other));
    }

    void aKeyThatIsNotFoundIsNeverReplaced()
    {
        MemorySecretStore keychain;
        WorkKeyring first(keychain, m_folder->path());
        QVERIFY(endsWell(first.loadOrCreateEncryptionKey()));
        const SecretId entry{idIn(first), SecretKind::WorkKey};
        QVERIFY(endsWell(keychain.write(entry, WorkKey::generate().toText())));
        WorkKeyring second(keychain, m_folder->path());
        QVERIFY(!endsWell(second.loadKeyFromKeychain(entry.profile)) &&
                endsWell(second.loadOrCreateEncryptionKey()));
        QVERIFY(idIn(second) != entry.profile);
    }

    void filesThatNobodyOpensAreMigratedAndCounted()
    {
        SavedWork work;
        work.drafts += Draft{.key = "/a", .base = {}, .isNew = true, .value = plantedPassword()};
        work.templates.insert(u"name"_s, u"text"_s);
        QFile file(shelf() + u"/lab-0000000000000001.work"_s);
        QVERIFY(QDir().mkpath(shelf()) && file.open(QIODevice::WriteOnly) && file.write(work.toBytes()) > 0);
        file.close();
        MemorySecretStore keychain;
        WorkKeyring keyring(keychain, m_folder->path());
        QVERIFY(!filesWithPassword().isEmpty() && endsWell(keyring.loadOrCreateEncryptionKey()));
        QThreadPool::globalInstance()->waitForDone();
        QCOMPARE(filesWithPassword(), QStringList());
        WorkKeys none;
        QVERIFY(!discardWaitingWork(shelf(), u"lab"_s, none));
        QCOMPARE(countWaitingWork(shelf(), {}).value(file.fileName()).edited, 1);
        WorkKeys known = keyring.loadedKeys();
        QVERIFY(discardWaitingWork(shelf(), u"lab"_s, known));
        const SavedWork rest = WorkKeeper::peek(file.fileName(), &known).value_or(SavedWork());
        QVERIFY(rest.key && rest.drafts.isEmpty() && rest.templates.size() == 1);
    }

    void theTabSaysWhatIsNotOnDisk()
    {
        begin();
        MemoryWorkKeys locked;
        locked.state = MemoryWorkKeys::State::Absent;
        openWith(locked);
        ETCDSCOPE_SOON(keys().drafts().isKept());
        QVERIFY(workWithPasswords(keys()) && w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->says("session.messages", "Without an unlocked keychain"));
        QVERIFY(w->select("stageList", "not saved on disk"));
        QVERIFY(w->says("applyUndoNote", "until etcd compacts its history"));
        locked.open();
        QVERIFY(endsWell(keys().workKeeper()->save()) && w->view->unsavedCount() == 0);

        MemoryWorkKeys again;
        again.key = locked.key;
        again.state = MemoryWorkKeys::State::Absent;
        openWith(again);
        ETCDSCOPE_SOON(w->says("session.messages", "cannot be decrypted"));
        again.state = MemoryWorkKeys::State::Open;
        QVERIFY(w->click("session.retryKey"));
        ETCDSCOPE_SOON(keys().drafts().contains("/env"));

        settings = settingsAt(server->port());
        MemoryWorkKeys elsewhere;
        elsewhere.key = locked.key;
        openWith(elsewhere);
        QVERIFY(w->click("session.takeWork"));
        ETCDSCOPE_SOON(WorkKeeper::filesIn(shelf(), u"*.work"_s) == QStringList{keys().workPath()});
        QVERIFY(keys().drafts().contains("/env") && filesWithPassword().isEmpty());
        w.reset();
    }

    void oneNoticeOffersUnlockAndTheWorkMerges_data()
    {
        QTest::addColumn<QByteArray>("button");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("stored") << QByteArray("workConflicts.stored") << QByteArray("stored\nb\nc\n");
        QTest::newRow("new") << QByteArray("workConflicts.allNew") << QByteArray("a\nb\nnew\n");
        QTest::newRow("both") << QByteArray("workConflicts.both") << QByteArray("stored\nb\nnew\n");
    }
    void oneNoticeOffersUnlockAndTheWorkMerges()
    {
        QFETCH(const QByteArray, button);
        QFETCH(const QByteArray, value);
        begin();
        fill(2);
        const auto edit = [this](const QByteArray &key, const QByteArray &text) {
            keys().pending().updateEdit({.key = key, .base = entry(key), .value = text});
        };
        MemoryWorkKeys first;
        first.state = MemoryWorkKeys::State::Locked;
        openWith(first);
        ETCDSCOPE_SOON(keys().drafts().isKept());
        edit("/many/1000", "stored\nb\nc\n");
        edit("/many/1001", "password: " + plantedPassword());
        QVERIFY(endsWell(keys().workKeeper()->save()));
        QVERIFY(w->says("session.messages", "kept on disk unencrypted") &&
                w->click("session.unlockKeychain"));
        QVERIFY(endsWell(keys().workKeeper()->save()) && !w->has("session.messages"));

        MemoryWorkKeys second;
        second.key = first.key;
        second.state = MemoryWorkKeys::State::Locked;
        openWith(second);
        ETCDSCOPE_SOON(w->says("session.messages", "Stored edits cannot be opened"));
        edit("/many/1000", "a\nb\nnew\n");
        QVERIFY(w->click("session.unlockKeychain"));
        ETCDSCOPE_SOON(w->says("session.messages", "conflict with new ones: /many/1000."));
        QVERIFY(keys().drafts().contains("/many/1001") && w->view->unsavedCount() > 0);
        QVERIFY(!QApplication::activeModalWidget() && w->click("session.resolveWork"));
        const QPointer<QWidget> dialog = w->view->findChild<QWidget *>(u"workConflicts"_s);
        ETCDSCOPE_SOON(dialog->findChild<QPushButton *>(u"workConflicts.both"_s));
        QCOMPARE(namelessWidgets(*dialog), QString());
        dialog->findChild<QPushButton *>(QLatin1String(button))->click();
        ETCDSCOPE_SOON(!dialog || !dialog->isVisible());
        QCOMPARE(keys().drafts().find("/many/1000")->value, value);
        QVERIFY(w->view->unsavedCount() == 0 && !w->says("session.messages", "conflict"));
        w.reset();
    }

    void aKillLeavesNoPasswordWithoutAKeychain()
    {
        begin();
        useOwnHome();
        QCOMPARE(runAndKill(u"work"_s), "kept: 1 1 1 5");
        QCOMPARE(filesWithPassword(), QStringList());
        QCOMPARE(runAndKill(u"look"_s), "kept: 0 0 0 5");
    }

    void aKillLeavesNoPasswordWithAKeychain()
    {
        if (!canStartKeyring())
            QSKIP("D-Bus or gnome-keyring-daemon is not on PATH");
        begin();
        useOwnHome();
        QVERIFY(startBus() && startKeyring(true));
        QCOMPARE(runAndKill(u"work"_s), "kept: 1 1 1 5");
        QCOMPARE(filesWithPassword(), QStringList());
        stopKeyring();
        QVERIFY(startKeyring(false));
        QCOMPARE(runAndKill(u"look"_s), "no key: 0 0 0 0");
        stopKeyring();
        QVERIFY(startKeyring(true));
        QCOMPARE(runAndKill(u"look"_s), "kept: 1 1 1 5");
        QCOMPARE(filesWithPassword(), QStringList());
    }

    void lastNightsChangeInProductionIsUndone()
    {
        if (!canStartKeyring())
            QSKIP("D-Bus or gnome-keyring-daemon is not on PATH");
        begin();
        useOwnHome();
        for (const char *task : {"absent", "edit", "gone", "locked"})
            ctl("put " + plantedKey(task) + ' ' + plantedKey(task));
        Profile profile;
        profile.name = u"shop"_s;
        profile.endpoints = {server->url().toString()};
        makeProduction(profile);
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        QVERIFY(!store.add(profile).isNull() && store.saveNow());
        const auto run = [&](const QString &task) {
            const QByteArray said = runAndKill(task, profile.name);
            return QByteArray(said + filesWithPassword().join(u' ').toUtf8());
        };
        QVERIFY(startBus());
        QCOMPARE(run(u"absent"_s), "1 no keychain");
        QCOMPARE(WorkKeeper::filesIn(shelf(), u"*.work"_s), QStringList());
        QVERIFY(startKeyring(true));
        QCOMPARE(run(u"edit"_s), "1");
        stopKeyring();
        QCOMPARE(run(u"gone"_s), "1 no keychain");
        QVERIFY(startKeyring(false));
        QCOMPARE(run(u"locked"_s), "1 locked");
        stopKeyring();
        QVERIFY(startKeyring(true));
        QCOMPARE(run(u"undo"_s), "2");
        QCOMPARE(ctl("get --print-value-only " + plantedKey("edit")).trimmed(), plantedKey("edit"));
    }

    void unlockingSavesTheHistoryOfProduction()
    {
        begin();
        fill(1);
        settings.keepWork = false;
        settings.keepHistory = true;
        MemoryWorkKeys locked;
        locked.state = MemoryWorkKeys::State::Locked;
        openWith(locked);
        QVERIFY(save("/many/1000", plantedPassword()));
        ETCDSCOPE_SOON(w->says("session.messages", "the change history is not read from disk or saved"));
        QVERIFY(!QApplication::activeModalWidget() && WorkKeeper::filesIn(shelf(), u"*.work"_s).isEmpty());
        QVERIFY(w->click("session.unlockKeychain") && w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->says("journalNote", "History is stored encrypted"));
        ETCDSCOPE_SOON(!WorkKeeper::filesIn(shelf(), u"*.work"_s).isEmpty());
        openWith(locked);
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "/many/1000") &&
                w->trigger("changes.undo") && apply());
        QCOMPARE(all(), "/many/1000 a b c");
        QCOMPARE(filesWithPassword(), QStringList());
        w.reset();
    }

private:
    static bool canStartKeyring()
    {
        return std::ranges::none_of(
            QStringList{u"dbus-run-session"_s, u"dbus-send"_s, u"gnome-keyring-daemon"_s},
            [](const QString &program) { return QStandardPaths::findExecutable(program).isEmpty(); });
    }
    [[nodiscard]] QString shelf() const { return m_folder->filePath(u"work"_s); }
    static QUuid idIn(const WorkKeyring &keyring)
    {
        const std::optional<WorkKey> key = keyring.loadedKeys().latest();
        return key ? key->id() : QUuid();
    }
    void openWith(WorkKeySource &source)
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        new WorkShelf(*w->view, shelf(), &source);
        emit w->view->session().statusChanged();
    }
    [[nodiscard]] QStringList filesWithPassword() const
    {
        QStringList found;
        QDirIterator files(m_folder->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            if (file.open(QIODevice::ReadOnly) &&
                file.readAll().replace('\0', QByteArrayView()).contains(plantedPassword())) // also UTF-16
                found += file.fileName();
        }
        return found;
    }
    void useOwnHome()
    {
        m_environment = QProcessEnvironment::systemEnvironment();
        for (const char *name :
             {"HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR", "TMPDIR"})
            m_environment.insert(QLatin1String(name), m_folder->path());
        for (const char *name :
             {"DISPLAY", "WAYLAND_DISPLAY", "XDG_CURRENT_DESKTOP", "GNOME_KEYRING_CONTROL"})
            m_environment.remove(QLatin1String(name));
        m_environment.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
    }
    static QByteArray firstLineOf(QProcess &process)
    {
        while (!process.canReadLine() && process.waitForReadyRead(2 * keychainPatience)) {
        }
        return process.readLine().trimmed();
    }
    /// The bus has no folder of services, so a call starts neither a keyring nor a prompt.
    [[nodiscard]] bool startBus()
    {
        QFile config(m_folder->filePath(u"bus.conf"_s));
        if (!config.open(QIODevice::WriteOnly))
            return false;
        config.write("<busconfig><type>session</type><listen>unix:tmpdir=/tmp</listen>"
                     "<policy context=\"default\"><allow send_destination=\"*\" eavesdrop=\"true\"/>"
                     "<allow eavesdrop=\"true\"/><allow own=\"*\"/></policy></busconfig>");
        config.close();
        m_bus.setProcessEnvironment(m_environment);
        m_bus.start(u"dbus-run-session"_s, {u"--config-file="_s + config.fileName(), u"--"_s, u"sh"_s,
                                            u"-c"_s, u"echo \"$DBUS_SESSION_BUS_ADDRESS\"; read -r line"_s});
        const QByteArray address = firstLineOf(m_bus);
        if (!address.isEmpty())
            m_environment.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, QString::fromUtf8(address));
        return !address.isEmpty();
    }
    [[nodiscard]] bool hasKeyring() const
    {
        QProcess question;
        question.setProcessEnvironment(m_environment);
        question.start(u"dbus-send"_s,
                       {u"--print-reply"_s, u"--dest=org.freedesktop.DBus"_s, u"/"_s,
                        u"org.freedesktop.DBus.NameHasOwner"_s, u"string:org.freedesktop.secrets"_s});
        return question.waitForFinished() && question.readAll().contains("boolean true");
    }
    [[nodiscard]] bool startKeyring(bool isUnlocked)
    {
        if (!QTest::qWaitFor([this] { return !hasKeyring(); }, keychainPatience))
            return false;
        QStringList arguments{u"--foreground"_s, u"--components=secrets"_s};
        if (isUnlocked)
            arguments += u"--unlock"_s;
        m_keyring.setProcessEnvironment(m_environment);
        m_keyring.start(u"gnome-keyring-daemon"_s, arguments);
        if (isUnlocked)
            m_keyring.write("password of the keyring");
        m_keyring.closeWriteChannel();
        return QTest::qWaitFor([this] { return hasKeyring(); }, keychainPatience);
    }
    void stopKeyring()
    {
        m_keyring.kill();
        m_keyring.waitForFinished();
    }
    /// Returns the numbers of drafts, staged changes, templates and journal entries, or else what went wrong.
    [[nodiscard]] QByteArray runAndKill(const QString &task, const QString &connection = {}) const
    {
        QProcess program;
        program.setProcessEnvironment(m_environment);
        program.start(QCoreApplication::applicationFilePath(),
                      {u"tst_encryptedwork"_s, u"on-a-bus"_s, m_folder->path(),
                       connection.isEmpty() ? server->url().toString() : connection, task});
        const QByteArray line = firstLineOf(program);
        program.kill();
        program.waitForFinished();
        return line.isEmpty() ? program.readAllStandardError() : line;
    }

    std::optional<QTemporaryDir> m_folder;
    QProcessEnvironment m_environment;
    QProcess m_bus;
    QProcess m_keyring;
};

static int runEncryptedWork(int argc, char **argv)
{
    if (argc > 1 && qstrcmp(argv[1], "on-a-bus") == 0)
        return runUntilKilled(argc, argv);
    const int code = etcdscope::detail::skipCodeWithoutEtcd();
    return code ? code : runTestClass<TestEncryptedWork, QApplication>(argc, argv);
}

static const RegisteredTest registeredEncryptedWork(__FILE__, runEncryptedWork);
#include "tst_encryptedwork.moc"
