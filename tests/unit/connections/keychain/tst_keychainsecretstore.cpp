// SPDX-License-Identifier: Apache-2.0
#include "core/connections/keychain/keychainsecretstore.h"

#include "core/connections/keychain/keychainprobe.h"
#include "tests/support/testclass.h"

#include <QDBusConnection>
#include <QDBusConnectionInterface>
#include <QDBusMessage>
#include <QDBusVirtualObject>
#include <QDirIterator>
#include <QFile>
#include <QLibrary>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>

#include <atomic>

using namespace etcdscope;

namespace {

constexpr int Patience = 30'000;

template<class T> std::optional<Result<T>> wait(Call<T> call)
{
    QObject context;
    std::optional<Result<T>> answer;
    call.then(&context, [&](Result<T> result) { answer = std::move(result); });
    if (!QTest::qWaitFor([&] { return answer.has_value(); }, Patience))
        return std::nullopt;
    return answer;
}

/// What every call of a store without a keychain has to say.
void expectUnsupported()
{
    KeychainSecretStore store;
    const SecretId id{QUuid::createUuid(), SecretKind::Password};
    const auto read = wait(store.read(id));
    QVERIFY(read && !read->ok());
    QCOMPARE(read->error().kind, ErrorKind::Unsupported);
    QVERIFY(!read->error().detail.isEmpty());
    const auto written = wait(store.write(id, QStringLiteral("geheim")));
    QVERIFY(written && !written->ok());
    QCOMPARE(written->error().kind, ErrorKind::Unsupported);
    QVERIFY(!written->error().toString().contains(QLatin1String("geheim")));
    const auto removed = wait(store.remove(id));
    QVERIFY(removed && !removed->ok());
    QCOMPARE(removed->error().kind, ErrorKind::Unsupported);
}

/// A service on the bus that counts its calls. It answers as KWallet, and refuses everything else.
class CountingService final : public QDBusVirtualObject
{
public:
    std::atomic<int> refused = 0;
    std::atomic<bool> isWalletOpen = false;

    explicit CountingService(const QString &name)
    {
        moveToThread(&m_thread);
        m_thread.start();
        QDBusConnection bus = QDBusConnection::connectToBus(QDBusConnection::SessionBus, name);
        bus.registerVirtualObject(QStringLiteral("/"), this, QDBusConnection::SubPath);
        bus.registerService(name);
    }
    ~CountingService() override
    {
        m_thread.quit();
        m_thread.wait();
    }

    QString introspect(const QString &) const override { return {}; }
    bool handleMessage(const QDBusMessage &call, const QDBusConnection &bus) override
    {
        if (call.member() == u"networkWallet")
            return bus.send(call.createReply(QStringLiteral("kdewallet")));
        if (call.member() == u"isOpen" && call.arguments() == QVariantList{QStringLiteral("kdewallet")})
            return bus.send(call.createReply(bool(isWalletOpen)));
        ++refused;
        return bus.send(call.createErrorReply(QDBusError::Failed, QStringLiteral("refused")));
    }

private:
    QThread m_thread; // QtKeychain blocks the main thread while it asks whether KWallet is there
};

template<class T> bool endsLocked(Call<T> call)
{
    const auto answer = wait(std::move(call));
    return answer && !answer->ok() && needsUnlock(answer->error());
}

bool restartKeyring(QProcess &daemon, bool isUnlocked)
{
    const auto isThere = [] {
        return QDBusConnection::sessionBus()
            .interface()
            ->isServiceRegistered(QStringLiteral("org.freedesktop.secrets"))
            .value();
    };
    daemon.kill();
    daemon.waitForFinished(Patience);
    if (!QTest::qWaitFor([&isThere] { return !isThere(); }, Patience))
        return false;
    QStringList arguments{QStringLiteral("--foreground"), QStringLiteral("--components=secrets")};
    if (isUnlocked)
        arguments += QStringLiteral("--unlock");
    daemon.start(QStringLiteral("gnome-keyring-daemon"), arguments);
    daemon.write("password of the keyring");
    daemon.closeWriteChannel();
    return QTest::qWaitFor(isThere, Patience);
}

} // namespace

/// Each function runs in a process with a session bus of its own, see TestKeychainSecretStore.
class KeychainOnABus : public QObject
{
    Q_OBJECT

private slots:
    void busWithoutService()
    {
        QVERIFY(QDBusConnection::sessionBus().interface()); // the bus itself is there
        expectUnsupported();
    }

    void onlyARequestedCallPrompts()
    {
        CountingService prompter(QStringLiteral("org.gnome.keyring.SystemPrompter"));
        KeychainSecretStore store;
        const SecretId id{QUuid::createUuid(), SecretKind::Password};
        QProcess daemon;
        QVERIFY(restartKeyring(daemon, false)); // without a keyring
        QVERIFY(endsLocked(store.write(id, QStringLiteral("geheim"))));

        QVERIFY(restartKeyring(daemon, true));
        auto writing = store.write(id, QStringLiteral("geheim"));
        writing.cancel();
        const auto found = wait(store.read(id));
        QVERIFY(found && found->ok() && **found);
        QProcess::execute(QStringLiteral("dbus-send"),
                          {QStringLiteral("--print-reply"), QStringLiteral("--dest=org.freedesktop.secrets"),
                           QStringLiteral("/org/freedesktop/secrets"),
                           QStringLiteral("org.freedesktop.Secret.Service.Lock"),
                           QStringLiteral("array:objpath:/org/freedesktop/secrets/collection/login")});
        QVERIFY(endsLocked(store.read(id)) && endsLocked(store.write(id, QString())) &&
                endsLocked(store.remove(id)));
        QCOMPARE(prompter.refused.load(), 0);

        // A prompt that unlocks nothing is neither "no such secret" nor "removed".
        QVERIFY(endsLocked(store.with(Prompting::Allowed).read(id)));
        QVERIFY(endsLocked(store.with(Prompting::Allowed).remove(id)));
        QVERIFY(prompter.refused > 0);
        daemon.kill();
        daemon.waitForFinished(Patience);
    }

    void aClosedWalletIsLocked()
    {
        qputenv("KDE_SESSION_VERSION", "5");
        CountingService wallet(QStringLiteral("org.kde.kwalletd5"));
        KeychainProbe probe;
        QVERIFY(endsLocked(probe.checkAccessNeedsNoPrompt({})));
        wallet.isWalletOpen = true;
        QVERIFY(wait(probe.checkAccessNeedsNoPrompt({}))->ok());
        QCOMPARE(wallet.refused.load(), 0);
    }

    /// Whether QtKeychain uses KWallet on Plasma 6 depends on its version, so the library is the judge.
    void plasma6AsksTheKeychainThatIsUsed()
    {
        qputenv("XDG_CURRENT_DESKTOP", "KDE");
        qputenv("KDE_SESSION_VERSION", "6");
        CountingService wallet(QStringLiteral("org.kde.kwalletd6"));
        KeychainProbe probe;
        const bool asksWallet = endsLocked(probe.checkAccessNeedsNoPrompt({}));
        KeychainSecretStore store;
        QVERIFY(wait(store.with(Prompting::Allowed).read({QUuid::createUuid(), SecretKind::Password})));
        QCOMPARE(asksWallet, wallet.refused > 0);
    }

    void secretsAreKept()
    {
        QProcess daemon;
        daemon.start(QStringLiteral("gnome-keyring-daemon"),
                     {QStringLiteral("--foreground"), QStringLiteral("--unlock"),
                      QStringLiteral("--components=secrets")});
        QVERIFY(daemon.waitForStarted(Patience));
        daemon.write("password of the keyring");
        daemon.closeWriteChannel();
        const auto *bus = QDBusConnection::sessionBus().interface();
        QVERIFY(bus);
        QTRY_VERIFY_WITH_TIMEOUT(bus->isServiceRegistered(QStringLiteral("org.freedesktop.secrets")),
                                 Patience);

        const QUuid profile = QUuid::createUuid();
        const SecretId password{profile, SecretKind::Password};
        const SecretId passphrase{profile, SecretKind::KeyPassphrase};
        const QString secret = QString::fromUtf8("geheim-pä\\ß 😀\n");
        {
            KeychainSecretStore store;
            auto none = wait(store.read(password));
            QVERIFY(none);
            QVERIFY2(none->ok(), none->ok() ? "" : qPrintable(none->error().toString()));
            QVERIFY(!**none);
            QVERIFY(wait(store.write(password, QStringLiteral("geheim-former")))->ok());
            const auto written = wait(store.write(password, secret));
            QVERIFY2(written->ok(), written->ok() ? "" : qPrintable(written->error().toString()));
            QVERIFY(wait(store.write(passphrase, QStringLiteral("geheim-passphrase")))->ok());
            auto forgotten = store.read(password);
            forgotten.cancel();
        }
        KeychainSecretStore store;
        auto found = wait(store.read(password));
        QVERIFY(found && found->ok() && **found);
        QCOMPARE(***found, secret);
        QCOMPARE(***wait(store.read(passphrase)), QStringLiteral("geheim-passphrase"));
        QVERIFY(!**wait(KeychainSecretStore(QStringLiteral("another program")).read(password)));
        QVERIFY(wait(store.remove(password))->ok());
        QVERIFY(wait(store.remove(password))->ok());
        QVERIFY(!**wait(store.read(password)));
        QVERIFY(**wait(store.read(passphrase)));

        daemon.terminate();
        QVERIFY(daemon.waitForFinished(Patience));
    }
};

class TestKeychainSecretStore : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void noBusIsNoKeychain();
    void deadBusIsNoKeychain();
    void busWithoutServiceIsNoKeychain();
    void secretsAreKept();
    void onlyARequestedCallPrompts();
    void aClosedWalletIsLocked() { runOnABus("aClosedWalletIsLocked"); }
    void plasma6AsksTheKeychainThatIsUsed() { runOnABus("plasma6AsksTheKeychainThatIsUsed"); }

private:
    void runOnABus(const char *function);

    std::unique_ptr<QTemporaryDir> m_home;
};

void TestKeychainSecretStore::init()
{
    m_home = std::make_unique<QTemporaryDir>();
    for (const char *name : {"HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, QFile::encodeName(m_home->path()));
    // Nothing may ask: neither a window of a prompter, nor somebody else's bus.
    for (const char *name : {"DBUS_SESSION_BUS_ADDRESS", "DISPLAY", "WAYLAND_DISPLAY", "XDG_CURRENT_DESKTOP",
                             "KDE_SESSION_VERSION"})
        qunsetenv(name);
}

void TestKeychainSecretStore::noBusIsNoKeychain()
{
    expectUnsupported();
    QCOMPARE(qEnvironmentVariable("DBUS_SESSION_BUS_ADDRESS"), QString());
}

void TestKeychainSecretStore::deadBusIsNoKeychain()
{
    qputenv("DBUS_SESSION_BUS_ADDRESS",
            "unix:path=" + QFile::encodeName(m_home->filePath(QStringLiteral("gone"))));
    expectUnsupported();
}

void TestKeychainSecretStore::runOnABus(const char *function)
{
    const QString runner = QStandardPaths::findExecutable(QStringLiteral("dbus-run-session"));
    if (runner.isEmpty())
        QSKIP("dbus-run-session is not on PATH");
    // No folder of services: nothing on this bus is started by a call.
    QFile config(m_home->filePath(QStringLiteral("bus.conf")));
    QVERIFY(config.open(QIODevice::WriteOnly));
    config.write("<busconfig><type>session</type><listen>unix:tmpdir=/tmp</listen>"
                 "<policy context=\"default\"><allow send_destination=\"*\" eavesdrop=\"true\"/>"
                 "<allow eavesdrop=\"true\"/><allow own=\"*\"/></policy>"
                 "</busconfig>");
    config.close();
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(runner, {QStringLiteral("--config-file=") + config.fileName(), QStringLiteral("--"),
                           QCoreApplication::applicationFilePath(), QStringLiteral("tst_keychainsecretstore"),
                           QStringLiteral("on-a-bus"), QString::fromLatin1(function)});
    const bool finished = process.waitForFinished(2 * Patience);
    if (!finished) {
        process.terminate(); // the runner ends its bus and its program
        process.waitForFinished(Patience);
    }
    const QByteArray output = process.readAll();
    QVERIFY2(finished && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0,
             output.constData());
    QVERIFY2(output.contains("PASS   : KeychainOnABus::" + QByteArray(function)), output.constData());
}

void TestKeychainSecretStore::busWithoutServiceIsNoKeychain()
{
    runOnABus("busWithoutService");
}

void TestKeychainSecretStore::secretsAreKept()
{
    if (QStandardPaths::findExecutable(QStringLiteral("gnome-keyring-daemon")).isEmpty())
        QSKIP("gnome-keyring-daemon is not on PATH");
    if (!QLibrary(QStringLiteral("secret-1"), 0).load())
        QSKIP("there is no libsecret here");
    runOnABus("secretsAreKept");
    int files = 0;
    QDirIterator home(m_home->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (home.hasNext()) {
        QFile file(home.next());
        if (!file.open(QIODevice::ReadOnly))
            continue;
        ++files;
        QVERIFY2(!file.readAll().contains("geheim"), qPrintable(file.fileName()));
    }
    QVERIFY(files > 1); // the keyring is there, and sealed
}

void TestKeychainSecretStore::onlyARequestedCallPrompts()
{
    if (QStandardPaths::findExecutable(QStringLiteral("gnome-keyring-daemon")).isEmpty())
        QSKIP("gnome-keyring-daemon is not on PATH");
    runOnABus("onlyARequestedCallPrompts");
}

static int runHereOrOnABus(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    QStringList arguments = application.arguments();
    if (arguments.value(1) == QLatin1String("on-a-bus")) {
        arguments.removeAt(1);
        KeychainOnABus test;
        return QTest::qExec(&test, arguments);
    }
    TestKeychainSecretStore test;
    return QTest::qExec(&test, arguments);
}

static const RegisteredTest registeredKeychainTest(__FILE__, runHereOrOnABus);

#include "tst_keychainsecretstore.moc"
