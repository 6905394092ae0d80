// SPDX-License-Identifier: Apache-2.0
#include "app/cli/connectionnames.h"
#include "app/connections/healthchecks.h"
#include "app/storage/healthstore.h"
#include "app/storage/workshelf.h"
#include "core/client/tunnel/askpass.h"
#include "core/client/tunnel/sshquestion.h"
#include "core/connections/diagnosis/healthcheck.h"
#include "core/connections/session/profilesettings.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/support/window/windowsupport.h"
#include "tests/ui/connections/tunnel/loginfixture.h"
#include "tests/ui/connections/tunnel/tunnelfixture.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/connections/diagnosis/testdialog.h"
#include "ui/connections/form/profileform.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/window/frame/connectingpage.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include <csignal>
#include <memory>
#include <optional>
#include <unistd.h>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// ssh starts this test program for each question, as it starts the real one. glibc passes the arguments of
/// main() to a constructor.
[[gnu::constructor]] void beAskpassIfAsked(int argc, char **argv)
{
    if (const std::optional<int> status = runAsAskpass(argc, argv))
        ::_exit(*status);
}

/// sshd checks passwords and codes only against the accounts of this computer. So for the hosts "pass" and
/// "code", this script asks in the words of ssh, and then lets the real ssh log in with a key.
constexpr const char *sshWrapper = R"sh(#!/bin/sh
echo "$ETCDSCOPE_ASKPASS" > %2/socket
wants() {
    for try in 1 2 3; do
        got=$("$SSH_ASKPASS" "$1")
        echo "$got" >> %2/answers
        [ "$got" = "$2" ] && return
    done
    echo 'ops@node: Permission denied (password).' >&2
    exit 255
}
case "$*" in
*' late') [ -e %2/up ] || { echo 'ssh: connect to host late port 22: No route to host' >&2; exit 255; }
    wants "ops@node$(printf '\47')s password: " right;;
*' pass') wants "ops@node$(printf '\47')s password: " right;;
*' code') wants '(ops@node) Password: ' right; echo 'Open your app.' >&2; wants '(ops@node) <b>Code</b>: ' 123456;;
esac
exec %1 -F %2/config "$@"
)sh";

} // namespace

/// The questions of the installed ssh in the real dialogs, with a real sshd.
class TestSshQuestions : public QObject
{
    Q_OBJECT

    using Cause = TunnelFailure::Cause;
    using Kind = SshQuestion::Kind;

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void promptsAreToldApart();
    void aNewHostKeyShowsItsFingerprint();
    void aChangedHostKeyAsksNothing();
    void theClusterPageBlamesATunnelThatIsDown();
    void theStartPageNamesAChangedHostKey();
    void aJumpHostAsksWhileTheTimeLimitWaits();
    void cancellingEndsTheAttempt();
    void aSavedAnswerIsForOneWayOnly();
    void aWrongSavedAnswerIsSentOnce();
    void aCodeIsNeverSaved();
    void aRestartAsksNothing();
    void aHostThatComesUpLaterAsksNothing();
    void aTabThatNobodyWaitsForAsksNothing();
    void aPassphraseKeptUntilQuittingSurvivesAReconnect();
    void anUnsavedConnectionKeepsAnAnswerOnRequest();
    void theConnectingPageAddsATunnelAndLogsInOnceForItsTests();
    void otherProcessesCannotAsk();
    void theConnectionTestAsks();

private:
    [[nodiscard]] QString path(const char *name) const { return m_folder.filePath(QLatin1String(name)); }
    [[nodiscard]] QString contents(const char *name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    void open(const QString &host, const QStringList &jumpHosts = {})
    {
        m_profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = host, .jumpHosts = jumpHosts};
        m_session.reset();
        m_session = std::make_unique<Session>(*sessionSettings(m_profile));
        m_session->setSshAnswerer(m_saved->connections.sshAnswerer(m_session->settings(), &m_saved->window));
        m_session->open();
    }
    [[nodiscard]] QDialog *question() const { return m_saved->shown("ssh"); }
    [[nodiscard]] bool awaitQuestion() const
    {
        return QTest::qWaitFor([this] { return question() != nullptr; }, 20'000);
    }
    [[nodiscard]] bool answer(const QString &text, bool saves = false) const
    {
        if (!awaitQuestion())
            return false;
        controlOf<QLineEdit>(question(), "ssh.answer")->setText(text);
        if (saves)
            controlOf<QCheckBox>(question(), "ssh.save")->setChecked(true);
        controlOf<QPushButton>(question(), "ssh.proceed")->click();
        return true;
    }
    [[nodiscard]] bool becomesLive() const
    {
        return QTest::qWaitFor([this] { return isLive(*m_session); }, 20'000);
    }
    [[nodiscard]] bool givesUp(Cause cause) const
    {
        return QTest::qWaitFor([this] { return m_session->tunnel()->hasGivenUp(); }, 20'000) &&
               m_session->tunnel()->failure().value_or(TunnelFailure()).cause == cause;
    }
    [[nodiscard]] QString keychain() const
    {
        return m_saved->saved(m_profile.id, SecretKind::SshAnswers).value_or(QString());
    }

    QTemporaryDir m_folder;
    EtcdServer m_etcd;
    std::unique_ptr<SshServer> m_server;
    std::unique_ptr<LoginFixture> m_saved;
    Profile m_profile;
    std::unique_ptr<Session> m_session;
};

void TestSshQuestions::initTestCase()
{
    const QString ssh = QStandardPaths::findExecutable(u"ssh"_s);
    if (ssh.isEmpty() || SshServer::program().isEmpty())
        QSKIP("ssh or sshd is not installed");
    for (const char *key : {"host", "user", "other"})
        QCOMPARE(
            QProcess::execute(u"ssh-keygen"_s, {u"-qted25519"_s, u"-N"_s, QString(), u"-f"_s, path(key)}), 0);
    QVERIFY(QFile::copy(path("user"), path("locked")));
    QCOMPARE(QProcess::execute(u"ssh-keygen"_s,
                               {u"-qpa1"_s, u"-P"_s, QString(), u"-Nopen sesame"_s, u"-f"_s, path("locked")}),
             0);
    writeFile(path("known"), u"known %1changed %2"_s.arg(contents("host.pub"), contents("other.pub")));
    writeFile(path("config"),
              u"Host changed\n HostKeyAlias changed\nHost new\n HostKeyAlias new\n"
              "Host locked\n IdentityFile %1/locked\nHost keyless\n PubkeyAuthentication no\n"
              "Host !locked *\n IdentityFile %1/user\n"
              "Host *\n HostName 127.0.0.1\n HostKeyAlias known\n UserKnownHostsFile %1/known\n"
              " IdentitiesOnly yes\n IdentityAgent none\n KexAlgorithms curve25519-sha256\n"_s.arg(
                  m_folder.path()));
    writeFile(path("ssh"), QString::fromLatin1(sshWrapper).arg(ssh, m_folder.path()));
    QVERIFY(QFile::setPermissions(path("ssh"), QFile::ReadOwner | QFile::ExeOwner));
    putFirstOnPath(m_folder.path());
    m_server = std::make_unique<SshServer>(m_folder.path(), "PasswordAuthentication yes");
    QVERIFY(m_etcd.start());
}

void TestSshQuestions::init()
{
    QFile::remove(path("answers"));
    m_saved = std::make_unique<LoginFixture>();
    m_profile = {};
    m_profile.id = QUuid::createUuid();
    m_profile.endpoints = {m_etcd.url().toString()};
    m_saved->store.add(m_profile);
}

void TestSshQuestions::cleanup()
{
    m_session.reset();
    m_saved.reset();
}

void TestSshQuestions::promptsAreToldApart()
{
    const auto of = [](const QString &prompt) { return SshQuestion::of(prompt, {u"node"_s}); };
    QCOMPARE(of(u"ops@node's password: "_s).kind, Kind::Password);
    QCOMPARE(of(u"Enter passphrase for key '/a b/id': "_s).subject, u"/a b/id"_s);
    QVERIFY(of(u"ops@node's password: "_s).id != of(u"(ops@node) Password: "_s).id);
    QVERIFY(of(u"Enter ops@node's old password: "_s).id.isEmpty());
    QVERIFY(of(u"Enter PIN for ED25519-SK key /id: "_s).id.isEmpty());
    const QString newKey =
        u"The authenticity of host 'a (<no hostip for proxy command>)' can't be established%1.\n"
        "RSA key fingerprint is SHA256:a+b.\nAre you sure you want to continue connecting (yes/no)? "_s;
    QCOMPARE(of(newKey.arg(QString())).subject, u"a"_s);
    QCOMPARE(of(newKey.arg(QString()).replace(u"<no hostip for proxy command>"_s, u"a"_s)).subject, u"a"_s);
    QCOMPARE(of(newKey.arg(QString())).fingerprint, u"RSA SHA256:a+b"_s);
    QCOMPARE(of(newKey.arg(u"\nbut keys of different type are already known for this host"_s)).kind,
             Kind::OtherHostKey);
    for (const QString &words :
         {u"ops@node's password: "_s, u"Enter passphrase for key '/id': "_s, u"One-time password: "_s,
          u"\nPassword: \nCode: "_s, newKey.arg(QString())}) {
        const SshQuestion question = of(u"(ops@node) "_s + words);
        QCOMPARE(question.kind, Kind::OfServer);
        QVERIFY(question.id.isEmpty());
    }
    QCOMPARE(of(u"(a@b) x\u202ey\x1b"_s).text, u"xy"_s);
}

void TestSshQuestions::aNewHostKeyShowsItsFingerprint()
{
    QProcess keygen;
    keygen.start(u"ssh-keygen"_s, {u"-lf"_s, path("host.pub")});
    QVERIFY(keygen.waitForFinished());
    const QString fingerprint = QString::fromLatin1(keygen.readAll()).section(u' ', 1, 1);
    const QString known = contents("known");
    open(m_server->at("new"));
    QVERIFY(awaitQuestion());
    QCOMPARE(controlOf<QLineEdit>(question(), "ssh.fingerprint")->text(),
             QString(u"ED25519 "_s + fingerprint));
    QTest::keyClick(question(), Qt::Key_Return);
    QVERIFY(givesUp(Cause::Cancelled));
    QCOMPARE(contents("known"), known);

    m_session->refresh();
    QVERIFY(awaitQuestion());
    controlOf<QPushButton>(question(), "ssh.proceed")->click();
    QVERIFY(becomesLive());
    QVERIFY(contents("known").size() > known.size());
}

void TestSshQuestions::aChangedHostKeyAsksNothing()
{
    open(m_server->at("changed"));
    QVERIFY(givesUp(Cause::ChangedHostKey));
    const QString words = m_session->tunnel()->failure()->words;
    QVERIFY2(words.startsWith(u"SHA256:") && words.contains(path("known") + u':') &&
                 words.contains(u"key for changed has"),
             qPrintable(words));
    open(m_server->at("node"), {m_server->at("changed")});
    QVERIFY(givesUp(Cause::ChangedHostKey));
    QVERIFY(!question());
}

void TestSshQuestions::theClusterPageBlamesATunnelThatIsDown()
{
    auto server = std::make_unique<SshServer>(m_folder.path());
    m_profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = server->at("node")};
    const DrivenWindow w({keysWorkspace(), clusterWorkspace()}, *sessionSettings(m_profile));
    QVERIFY(w.trigger("view.cluster") && w.select("clusterMembers", "Leader"));
    const qint64 ssh = w.view->session().tunnel()->processId();
    QVERIFY(ssh > 0);
    server.reset();
    ::kill(pid_t(ssh), SIGKILL);
    ETCDSCOPE_SOON(w.says("findings", "The tunnel is down."));
}

void TestSshQuestions::theStartPageNamesAChangedHostKey()
{
    m_profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = m_server->at("node")};
    SessionSettings settings = *sessionSettings(m_profile);
    settings.profile = QUuid::createUuid();
    HealthStore store({});
    HealthChecks checks(store, m_saved->connections);
    DrivenWindow w({keysWorkspace(), clusterWorkspace()}, settings);
    settings.tunnel.host = m_server->at("changed");
    checks.addTab(*w.window.addSession(std::make_unique<Session>(settings)));
    const auto health = [&] { return store.record(shelfName(settings)).health; };
    QTRY_COMPARE_WITH_TIMEOUT(health().verdict, KnownHealth::Verdict::Refused, 20'000);
    QVERIFY(health().words.startsWith(u"The host key"));

    HealthCheck check(settings);
    QSignalSpy failed(&check, &HealthCheck::failed);
    check.start();
    QTRY_COMPARE_WITH_TIMEOUT(failed.size(), 1, 20'000);
    QVERIFY(tunnelFailure(check.session()) && !tunnelFailure(check.session())->mayPass());

    // A tab that is live counts, in whatever order the tabs are read.
    HealthStore later({});
    HealthChecks both(later, m_saved->connections);
    both.addTab(*w.view);
    both.addTab(*w.window.sessions().last());
    QTRY_COMPARE_WITH_TIMEOUT(later.record(shelfName(settings)).health.verdict, KnownHealth::Verdict::Well,
                              20'000);
}

void TestSshQuestions::aJumpHostAsksWhileTheTimeLimitWaits()
{
    m_profile.connectTimeout = 1'000;
    open(m_server->at("node"), {m_server->at("locked")});
    QVERIFY(answer(u"wrong"_s));
    QVERIFY(awaitQuestion());
    QVERIFY(controlOf<QLabel>(question(), "ssh.label")->text().contains(path("locked")));
    QVERIFY(controlOf<QLineEdit>(question(), "ssh.answer")->accessibleDescription().contains(u"failed"));
    QSignalSpy changes(m_session->tunnel(), &Tunnel::stateChanged);
    QVERIFY(!changes.wait(3'500)); // longer than the limit for both hosts and the login
    QVERIFY(answer(u"open sesame"_s));
    QVERIFY(becomesLive());
    QCOMPARE(keychain(), QString());
}

void TestSshQuestions::cancellingEndsTheAttempt()
{
    open(m_server->at("ops@keyless"));
    QVERIFY(awaitQuestion());
    QCOMPARE(controlOf<QLabel>(question(), "ssh.label")->text(), u"SSH password for ops@known"_s);
    const qint64 ssh = m_session->tunnel()->processId();
    controlOf<QPushButton>(question(), "ssh.cancel")->click();
    QVERIFY(givesUp(Cause::Cancelled));
    QTRY_VERIFY(!isAlive(ssh));
    QVERIFY(!m_server->log().contains("Failed"));

    m_session->refresh();
    QVERIFY(awaitQuestion());
    m_session->close();
    QVERIFY(!question());
}

void TestSshQuestions::aSavedAnswerIsForOneWayOnly()
{
    open(m_server->at("locked"));
    QVERIFY(answer(u"open sesame"_s, true));
    QVERIFY(becomesLive());
    QTRY_VERIFY(keychain().contains(u"open sesame"));
    open(m_server->at("locked"));
    QVERIFY(becomesLive());

    open(m_server->at("pass"));
    QVERIFY(answer(u"right"_s, true));
    QVERIFY(becomesLive());
    QTRY_VERIFY(keychain().contains(u"right"));
    const SshServer other(m_folder.path());
    for (const QString &host : {other.at("pass"), m_server->at("code")}) {
        open(host);
        QVERIFY(awaitQuestion());
    }
    QCOMPARE(contents("answers"), u"right\n"_s);
    m_saved->connections.removal().remove({m_profile.id}, {});
    m_saved->connections.removal().forgetRemoved();
    QTRY_COMPARE(keychain(), QString());
}

void TestSshQuestions::aWrongSavedAnswerIsSentOnce()
{
    open(m_server->at("pass"));
    QVERIFY(answer(u"right"_s, true));
    QTRY_VERIFY_WITH_TIMEOUT(keychain().contains(u"right"), 20'000);
    (void)m_saved->keychain.write({.profile = m_profile.id, .kind = SecretKind::SshAnswers},
                                  keychain().replace(u"right"_s, u"former"_s));
    open(m_server->at("pass"));
    QVERIFY(awaitQuestion());
    QCOMPARE(controlOf<QLineEdit>(question(), "ssh.answer")->accessibleDescription(),
             u"The saved credentials were rejected."_s);
    QVERIFY(answer(u"typo"_s));
    QVERIFY(answer(u"typo"_s));
    QVERIFY(givesUp(Cause::LoginRefused));
    QVERIFY(keychain().contains(u"former"));
    m_session->refresh();
    QVERIFY(answer(u"right"_s));
    QVERIFY(becomesLive());
    QCOMPARE(contents("answers"), u"right\nformer\ntypo\ntypo\nright\n"_s);
    QTRY_VERIFY(keychain().contains(u"right"));
}

void TestSshQuestions::aCodeIsNeverSaved()
{
    open(m_server->at("code"));
    QVERIFY(answer(u"right"_s, true));
    QVERIFY(awaitQuestion());
    QCOMPARE(controlOf<QLabel>(question(), "ssh.asker")->text(), u"The SSH server of ops@node asks:"_s);
    QCOMPARE(controlOf<QPlainTextEdit>(question(), "ssh.question")->toPlainText(),
             u"Open your app.\n<b>Code</b>:"_s);
    QVERIFY(!controlOf<QCheckBox>(question(), "ssh.save"));
    QVERIFY(answer(u"123456"_s));
    QVERIFY(becomesLive());
    QTRY_VERIFY(keychain().contains(u"right"));
    QCOMPARE(keychain().count(u':'), 1);
}

void TestSshQuestions::aRestartAsksNothing()
{
    open(m_server->at("locked"));
    QVERIFY(answer(u"open sesame"_s));
    QVERIFY(becomesLive());
    const auto cut = [this] {
        const qint64 ssh = m_session->tunnel()->processId();
        return ssh > 0 && ::kill(pid_t(ssh), SIGKILL) == 0;
    };
    QVERIFY(cut());
    QVERIFY(givesUp(Cause::NeedsAnswer));
    QVERIFY(!question());

    m_session->refresh();
    QVERIFY(answer(u"open sesame"_s, true));
    QTRY_VERIFY_WITH_TIMEOUT(keychain().contains(u"open sesame"), 20'000);
    const int prompts = m_saved->keychain.prompts;
    QVERIFY(prompts > 0 && cut());
    (void)m_etcd.etcdctl({"put", "back", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(*m_session, "back"), 30'000);
    QCOMPARE(m_saved->keychain.prompts, prompts);
}

void TestSshQuestions::aHostThatComesUpLaterAsksNothing()
{
    open(m_server->at("late"));
    QTRY_VERIFY_WITH_TIMEOUT(m_session->tunnel()->failure().has_value(), 20'000);
    writeFile(path("up"), u"yes"_s);
    QVERIFY(givesUp(Cause::NeedsAnswer));
    QVERIFY(!question() && m_saved->keychain.prompts == 0);
    m_session->refresh();
    QVERIFY(answer(u"right"_s) && becomesLive());
}

void TestSshQuestions::aTabThatNobodyWaitsForAsksNothing()
{
    m_profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = m_server->at("locked")};
    const auto isInFront = std::make_shared<bool>(true);
    m_session = std::make_unique<Session>(*sessionSettings(m_profile));
    m_session->setSshAnswerer(m_saved->connections.sshAnswerer(
        m_session->settings(), &m_saved->window, Prompting::Never, [isInFront] { return *isInFront; }));
    m_session->open(); // as at startup
    QVERIFY(givesUp(Cause::NeedsAnswer));
    m_session->refresh();
    *isInFront = false;
    QVERIFY(givesUp(Cause::NeedsAnswer));
    QVERIFY(!question() && m_saved->keychain.prompts == 0);
    *isInFront = true;
    m_session->refresh();
    QVERIFY(answer(u"open sesame"_s) && becomesLive());
}

void TestSshQuestions::aPassphraseKeptUntilQuittingSurvivesAReconnect()
{
    m_profile.secretKeeping = Profile::SecretKeeping::ThisRun;
    m_saved->store.replace(m_profile);
    open(m_server->at("locked"));
    QVERIFY(answer(u"open sesame"_s));
    QVERIFY(becomesLive());
    const qint64 ssh = m_session->tunnel()->processId();
    QVERIFY(ssh > 0);
    ::kill(pid_t(ssh), SIGKILL);
    (void)m_etcd.etcdctl({"put", "reconnected", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(*m_session, "reconnected"), 30'000);
    QCOMPARE(keychain(), QString());

    // An ssh that also reads files goes the same way.
    m_session.reset();
    Tunnel reading(m_profile.tunnel, m_etcd.url(), 15'000);
    reading.setAnswerer(m_saved->connections.sshAnswerer(*sessionSettings(m_profile), &m_saved->window));
    reading.setFilesToRead({path("known")}, false);
    reading.start();
    QTRY_COMPARE_WITH_TIMEOUT(reading.state(), Tunnel::State::Up, 30'000);

    m_profile.secretKeeping = Profile::SecretKeeping::AskEachTime;
    m_saved->store.replace(m_profile);
    open(m_server->at("locked"));
    QVERIFY(awaitQuestion());
    QVERIFY(!controlOf<QCheckBox>(question(), "ssh.save"));
}

void TestSshQuestions::anUnsavedConnectionKeepsAnAnswerOnRequest()
{
    m_profile.id = {};
    open(m_server->at("locked"));
    QVERIFY(awaitQuestion());
    const auto *const keep = controlOf<QCheckBox>(question(), "ssh.save");
    QVERIFY(keep && !keep->isChecked() && keep->text().contains(u"until you quit"));
    QVERIFY(answer(u"open sesame"_s, true));
    QVERIFY(becomesLive());
    open(m_server->at("locked"));
    QVERIFY(becomesLive());
    QCOMPARE(keychain(), QString());

    // Saved as a connection, it takes this answer along, and not that for another host.
    open(m_server->at("pass"));
    QVERIFY(answer(u"right"_s, true) && becomesLive());
    m_profile.tunnel.host = m_server->at("locked");
    bool isSaved = false;
    const ProfileForm *const form = m_saved->connections.create(
        m_profile, &m_saved->window, [&](const Profile &saved, const ProfileSecrets &) {
            m_profile = saved;
            isSaved = true;
        });
    controlOf<QPushButton>(form, "form.save")->click();
    QTRY_VERIFY(isSaved);
    QVERIFY(keychain().contains(u"open sesame") && !keychain().contains(u"right"));
    open(m_server->at("locked"));
    QVERIFY(becomesLive());
}

void TestSshQuestions::theConnectingPageAddsATunnelAndLogsInOnceForItsTests()
{
    SessionSettings settings;
    settings.endpoints = *EndpointSet::parse({deafAddress()});
    m_session = std::make_unique<Session>(settings);
    auto page = std::make_unique<ConnectingPage>(*m_session, &m_saved->window);
    std::optional<SessionSettings> working;
    const auto show = [&] {
        page->setConnections(m_saved->connections);
        connect(page.get(), &ConnectingPage::worked, this,
                [&](const SessionSettings &tried) { working = tried; });
        page->show();
    };
    const auto says = [&page](const char16_t *text) {
        return controlOf<QLabel>(page.get(), "connect.cause")->text().contains(QStringView(text));
    };
    show();
    m_session->open();
    QTRY_VERIFY(says(u"Nothing is listening"));
    controlOf<QAbstractButton>(page.get(), "connect.useTunnel")->click();
    controlOf<QComboBox>(page.get(), "form.tunnel")->setCurrentIndex(1);
    controlOf<QLineEdit>(page.get(), "form.sshHost")->setText(m_server->at("pass"));
    controlOf<QLineEdit>(page.get(), "connect.address")->setText(m_etcd.url().toString());
    controlOf<QPushButton>(page.get(), "connect.connect")->click();
    QVERIFY(answer(u"right"_s));
    QTRY_VERIFY_WITH_TIMEOUT(working.has_value(), 20'000);
    QCOMPARE(working.value_or(settings).tunnel.host, m_server->at("pass"));

    page.reset();
    working.reset();
    m_profile.endpoints = {u"https://"_s + m_etcd.url().authority()};
    open(m_server->at("pass"));
    page = std::make_unique<ConnectingPage>(*m_session, &m_saved->window);
    show();
    QVERIFY(answer(u"right"_s));
    QTRY_VERIFY_WITH_TIMEOUT(says(u"uses plain HTTP"), 20'000);
    controlOf<QPushButton>(page.get(), "connect.connect")->click();
    QTRY_VERIFY_WITH_TIMEOUT(working.has_value(), 20'000);
    QCOMPARE(contents("answers"), u"right\nright\n"_s);
}

void TestSshQuestions::otherProcessesCannotAsk()
{
    open(m_server->at("locked"));
    QVERIFY(awaitQuestion());
    const QDialog *const first = question();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QLatin1String(askpassVariable), contents("socket").trimmed());
    QProcess stranger;
    stranger.setProcessEnvironment(environment);
    stranger.start(QCoreApplication::applicationFilePath(), {u"ops@node's password: "_s});
    QTRY_COMPARE_WITH_TIMEOUT(stranger.state(), QProcess::NotRunning, 20'000);
    QCOMPARE(stranger.exitCode(), 1);
    QCOMPARE(question(), first);
}

void TestSshQuestions::theConnectionTestAsks()
{
    m_profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = m_server->at("locked")};
    m_saved->store.replace(m_profile);
    m_saved->connections.test(m_profile.id, &m_saved->window);
    QVERIFY(answer(u"open sesame"_s, true));
    const auto *const test = qobject_cast<TestDialog *>(m_saved->shown("test"));
    QVERIFY(test);
    QTRY_VERIFY2_WITH_TIMEOUT(test->verdict().contains(u"Test passed"), qPrintable(test->verdict()), 20'000);
    QVERIFY(keychain().contains(u"open sesame"));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestSshQuestions, QApplication)
#include "tst_sshquestions.moc"
