// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/remotefilereader.h"
#include "core/commands/shellcommand.h"
#include "tests/support/askedquestion.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/programrun.h"
#include "tests/ui/connections/tunnel/tunnelfixture.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractButton>
#include <QDirIterator>
#include <QLineEdit>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// The login shell of the node. Root gives up its right to read every file.
constexpr const char *nodeLogin = R"sh(#!/bin/sh
export HOME=%1/home PATH=%1/bin:$PATH
echo 'Welcome to the node'
[ "$(id -u)" = 0 ] && set -- setpriv --bounding-set=-dac_override,-dac_read_search
exec "$@" sh -c "$SSH_ORIGINAL_COMMAND"
)sh";

/// Stands in for sudo on the node. It reads a file that has no permissions.
constexpr const char *nodeSudo = R"sh(#!/bin/sh
echo "$*" >> %1/sudo.log
echo 'sudo: unable to resolve host node' >&2
[ -e %1/wants-password ] && echo 'sudo: a password is required' >&2 && exit 1
chmod 400 "$3"; cat "$3"; chmod 0 "$3"
)sh";

} // namespace

/// Certificates on the SSH host, with the installed ssh, a real sshd and an etcd that requires them.
class TestRemoteFiles : public QObject
{
    Q_OBJECT

    using Cause = TunnelFailure::Cause;

private slots:
    void initTestCase();
    void init();
    void oneLoginReadsAnyNameAndAnyBytes();
    void sudoNeedsConsentAndReadsOnlyWhatItMust();
    void failuresNameTheirCause();
    void aFailureHasNoPartOfTheFile();
    void aRemotePathIsNeverReadHere();
    void tryingAgainReadsAReplacedFile();
    void anEncryptedKeyTakesItsPassphrase();
    void aPastedCommandOpensAndLeavesNoKey();
    void sshCompressesPlainConnectionsIfWanted();

private:
    [[nodiscard]] QString path(const QString &name) const { return m_folder.filePath(name); }
    [[nodiscard]] static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    [[nodiscard]] bool put(const QString &name, const QByteArray &bytes,
                           QFile::Permissions permissions = QFile::ReadOwner | QFile::ExeOwner) const
    {
        QFile::remove(path(name));
        QFile file(path(name));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() &&
               file.setPermissions(permissions);
    }
    [[nodiscard]] SessionSettings onNode(const QString &key) const
    {
        SessionSettings settings = settingsFor({m_etcd.url()});
        settings.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = m_server->at("node")};
        settings.tls.authorityFile = u"~/ca.crt"_s;
        settings.tls.certificateFile = u"client.crt"_s;
        settings.tls.keyFile = key;
        settings.tls.isOnSshHost = true;
        return settings;
    }
    /// The failure with which a session gives up.
    [[nodiscard]] static TunnelFailure failureOf(const SessionSettings &settings)
    {
        Session session(settings);
        session.open();
        return QTest::qWaitFor([&session] { return session.tunnel()->hasGivenUp(); }, 30'000)
                   ? session.tunnel()->failure().value_or(TunnelFailure())
                   : TunnelFailure();
    }

    QTemporaryDir m_folder;
    const TlsCertificates m_certificates;
    EtcdServer m_etcd{{.tls = &m_certificates, .requireClientCertificate = true}};
    std::unique_ptr<SshServer> m_server;
    QByteArray m_key;
};

void TestRemoteFiles::initTestCase()
{
    const QString ssh = QStandardPaths::findExecutable(u"ssh"_s);
    if (ssh.isEmpty() || SshServer::program().isEmpty())
        QSKIP("ssh or sshd is not installed");
    for (const QString &key : {u"host"_s, u"user"_s})
        QCOMPARE(
            QProcess::execute(u"ssh-keygen"_s, {u"-qted25519"_s, u"-N"_s, QString(), u"-f"_s, path(key)}), 0);
    const auto inFolder = [this](const char *text) {
        return QString::fromLatin1(text).arg(m_folder.path()).toUtf8();
    };
    QVERIFY(QDir().mkpath(path(u"home"_s)) && QDir().mkpath(path(u"bin"_s)));
    QVERIFY(put(u"known"_s, "known " + bytesOf(path(u"host.pub"_s))));
    // A terminal and a command of the user's own must not get in the way.
    QVERIFY(put(u"config"_s, inFolder("HostName 127.0.0.1\nHostKeyAlias known\nUserKnownHostsFile %1/known\n"
                                      "IdentityFile %1/user\nIdentitiesOnly yes\nIdentityAgent none\n"
                                      "KexAlgorithms curve25519-sha256\nHost busy\n RequestTTY force\n"
                                      " RemoteCommand false\n")));
    QVERIFY(put(u"ssh"_s, inFolder("#!/bin/sh\necho \"$*\" >> %1/ssh.log\nexec %2 -F %1/config \"$@\"\n")
                              .replace("%2", ssh.toUtf8())));
    QVERIFY(put(u"login"_s, inFolder(nodeLogin)) && put(u"bin/sudo"_s, inFolder(nodeSudo)));
    m_key = bytesOf(m_certificates.clientKeyFile());
    QVERIFY(put(u"home/ca.crt"_s, bytesOf(m_certificates.caFile())));
    QVERIFY(put(u"home/client.crt"_s, bytesOf(m_certificates.clientFile())));
    QVERIFY(put(u"home/client.key"_s, m_key) && put(u"home/root.key"_s, m_key, {}));
    putFirstOnPath(m_folder.path());
    m_server = std::make_unique<SshServer>(m_folder.path(), inFolder("ForceCommand %1/login").constData());
    QVERIFY(m_etcd.start());
}

void TestRemoteFiles::init()
{
    for (const QString &name : {u"ssh.log"_s, u"sudo.log"_s, u"wants-password"_s})
        QFile::remove(path(name));
}

void TestRemoteFiles::oneLoginReadsAnyNameAndAnyBytes()
{
    QByteArray binary(RemoteFileReader::maxFileSize, '\n');
    for (int byte = 0; byte < 256; ++byte)
        binary[byte] = char(byte);
    const QHash<QString, QByteArray> files{{u"it's a \"$HOME\" `id` $(id); * \\ 证书\nline"_s, "odd\r\n"},
                                           {u"-n"_s, QByteArray()},
                                           {u"largest"_s, binary}};
    for (const auto &[name, bytes] : files.asKeyValueRange())
        QVERIFY(put(u"home/"_s + name, bytes));
    for (const bool canUseSockets : {true, false}) { // the second is the way of Windows
        QFile::remove(path(u"ssh.log"_s));
        Tunnel tunnel({.kind = TunnelSettings::Kind::Ssh, .host = m_server->at("busy")}, m_etcd.url(),
                      15'000);
        tunnel.setCanUseSockets(canUseSockets);
        tunnel.setFilesToRead(files.keys(), false);
        tunnel.start();
        QTRY_COMPARE_WITH_TIMEOUT(tunnel.state(), Tunnel::State::Up, 30'000);
        QVERIFY(tunnel.files() == files);
        QCOMPARE(bytesOf(path(u"ssh.log"_s)).count('\n'), 1);
        tunnel.stop();
        QVERIFY(tunnel.files().isEmpty());
    }
}

void TestRemoteFiles::sudoNeedsConsentAndReadsOnlyWhatItMust()
{
    SessionSettings settings = onNode(u"~/root.key"_s);
    const TunnelFailure denied = failureOf(settings);
    QCOMPARE(denied.cause, Cause::FileDenied);
    QCOMPARE(denied.words, u"~/root.key"_s);
    QVERIFY(!QFile::exists(path(u"sudo.log"_s)));

    settings.tls.usesSudo = true;
    QCOMPARE(outcome(settings), u"works"_s);
    QCOMPARE(bytesOf(path(u"sudo.log"_s)), u"-n cat %1\n"_s.arg(path(u"home/root.key"_s)).toUtf8());

    QVERIFY(put(u"wants-password"_s, {}));
    const TunnelFailure refused = failureOf(settings);
    QCOMPARE(refused.cause, Cause::SudoRefused);
    QCOMPARE(refused.words, u"~/root.key: sudo: a password is required"_s);
}

void TestRemoteFiles::failuresNameTheirCause()
{
    const TunnelFailure missing = failureOf(onNode(u"nosuch.key"_s));
    QCOMPARE(missing.cause, Cause::FileMissing);
    QVERIFY(tunnelText(missing).contains(u"does not exist on the SSH server. Error: “nosuch.key”."));
    QVERIFY(put(u"home/large"_s, QByteArray(RemoteFileReader::maxFileSize + 1, 'x')));
    QCOMPARE(tunnelCause(onNode(u"large"_s)), int(Cause::FileTooLarge));
    QCOMPARE(tunnelCause(onNode(path(u"home"_s))), int(Cause::FileUnreadable));
    QCOMPARE(tunnelCause(onNode(u"a\0b"_s)), int(Cause::BadSettings));

    const SshServer forwarding(m_folder.path(), "ForceCommand false");
    SessionSettings settings = onNode(u"client.key"_s);
    settings.tunnel.host = forwarding.at("node");
    QCOMPARE(failureOf(settings).cause, Cause::NoShell);

    const auto test = tested(onNode(u"ca.crt"_s));
    QCOMPARE(test->settingsError().value_or(Error()).detail, u"ca.crt: this is a certificate, not a key"_s);
}

void TestRemoteFiles::aFailureHasNoPartOfTheFile()
{
    RemoteFileReader reader({u"/key"_s}, false);
    QProcess shell;
    shell.start(u"sh"_s, {});
    shell.write("cat() { echo secret; echo 'cat: /key: Input/output error' >&2; return 1; }\n" +
                reader.script());
    shell.closeWriteChannel();
    QVERIFY(shell.waitForFinished());
    for (const char byte : shell.readAllStandardOutput())
        reader.addOutput(QByteArray(1, byte));
    QCOMPARE(reader.failure().value_or(TunnelFailure()).words, u"/key: Input/output error"_s);
    QVERIFY(reader.contents().isEmpty() && !reader.isComplete());
}

void TestRemoteFiles::aRemotePathIsNeverReadHere()
{
    SessionSettings settings = settingsFor({m_etcd.url()});
    settings.tls.authorityFile = m_certificates.caFile();
    settings.tls.isOnSshHost = true;
    QCOMPARE(tested(settings)->settingsError().value_or(Error()).tlsCause, TlsCause::FileUnreadable);
}

void TestRemoteFiles::tryingAgainReadsAReplacedFile()
{
    QVERIFY(put(u"home/renewed.key"_s, bytesOf(m_certificates.serverKeyFile())));
    Session session(onNode(u"renewed.key"_s));
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(session.lastError().value_or(Error()).tlsCause, TlsCause::WrongKey, 30'000);
    QVERIFY(put(u"home/renewed.key"_s, m_key));
    session.refresh();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 30'000);

    const qint64 ssh = session.tunnel()->processId();
    QVERIFY(ssh > 0);
    ::kill(pid_t(ssh), SIGKILL);
    (void)m_etcd.etcdctl({"put", "back", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "back"), 30'000);
}

void TestRemoteFiles::anEncryptedKeyTakesItsPassphrase()
{
    QCOMPARE(QProcess::execute(u"openssl"_s,
                               {u"pkey"_s, u"-in"_s, m_certificates.clientKeyFile(), u"-aes128"_s,
                                u"-passout"_s, u"pass:sesame"_s, u"-out"_s, path(u"home/locked.key"_s)}),
             0);
    Session session(onNode(u"locked.key"_s));
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(session.lastError().value_or(Error()).tlsCause, TlsCause::KeyNeedsPassphrase,
                              30'000);
    session.setKeyPassphrase(u"sesame"_s);
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 30'000);
    QCOMPARE(bytesOf(path(u"ssh.log"_s)).count('\n'), 1);
}

void TestRemoteFiles::aPastedCommandOpensAndLeavesNoKey()
{
    const QTemporaryDir state;
    const QString host = m_server->at("node");
    {
        const ProgramRun run(state);
        run.window->findChild<QLineEdit *>(u"start.endpoint"_s)
            ->setText(u"ssh ssh://%1 'sudo etcdctl --endpoints=%2 --cacert ~/ca.crt --cert ~/client.crt "
                      "--key ~/root.key get k'"_s.arg(host, m_etcd.url().toString()));
        auto *const open = run.window->findChild<QAbstractButton *>(u"start.open"_s);
        QTRY_VERIFY_WITH_TIMEOUT(open->isEnabled(), 30'000);
        open->click();
        auto *question = askedQuestion(*run.window, "sudo");
        QVERIFY(question && question->title().contains(host) && question->text().contains(u"~/root.key"));
        QTest::keyClick(question->focusWidget(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(!askedQuestion(*run.window, "sudo"), 30'000);
        QVERIFY(run.window->sessions().isEmpty() && !QFile::exists(path(u"ssh.log"_s)));

        open->click();
        QVERIFY(answerQuestion(*run.window, "sudo.use"));
        QTRY_VERIFY_WITH_TIMEOUT(
            run.window->currentSession() && isLive(run.window->currentSession()->session()), 30'000);
        const QString copied =
            etcdctlCommand("member list", etcdctlAccess(run.window->currentSession()->session()));
        QVERIFY2(copied.contains(u"${CLIENT_KEY_PEM:?") && !copied.contains(u"root.key"), qPrintable(copied));
        // The address alone would lead to this computer.
        QVERIFY(!run.settings.contains("start/recentAddresses"));
        run.window->close();
    }
    QByteArray stored = bytesOf(path(u"ssh.log"_s));
    for (QDirIterator files(state.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
         files.hasNext();)
        stored += bytesOf(files.next());
    QVERIFY(stored.contains("~/root.key"));
    QVERIFY(!stored.contains(m_key.split('\n').at(1)));

    const ProgramRun next(state);
    const auto lists = [&next](const QString &text) {
        next.window->showStartPage(); // again each time, because the restored tab closes it when it opens
        const QAbstractItemModel *const model = next.connections()->model();
        return !model
                    ->match(model->index(0, 0), Qt::DisplayRole, text, 1,
                            Qt::MatchContains | Qt::MatchRecursive)
                    .isEmpty();
    };
    QTRY_VERIFY_WITH_TIMEOUT(lists(u" via "_s + host), 30'000);
}

void TestRemoteFiles::sshCompressesPlainConnectionsIfWanted()
{
    const auto compresses = [this](const char *scheme, bool isWanted) {
        QUrl url = m_etcd.url();
        url.setScheme(QLatin1String(scheme));
        SessionSettings settings = settingsFor({url});
        settings.tunnel = onNode({}).tunnel;
        settings.compression = isWanted;
        QFile::remove(path(u"ssh.log"_s));
        const auto tunnel = makeTunnel(settings);
        tunnel->start();
        if (!QTest::qWaitFor([&tunnel] { return tunnel->state() == Tunnel::State::Up; }, 30'000))
            return -1;
        return int(bytesOf(path(u"ssh.log"_s)).count("-oCompression=yes"));
    };
    QCOMPARE(compresses("http", true), 1);
    QCOMPARE(compresses("http", false), 0);
    QCOMPARE(compresses("https", true), 0);
}

ETCDSCOPE_ETCD_TEST_MAIN(TestRemoteFiles, QApplication)
#include "tst_remotefiles.moc"
