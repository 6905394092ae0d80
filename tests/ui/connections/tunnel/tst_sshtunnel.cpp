// SPDX-License-Identifier: Apache-2.0
#include "tests/support/tlscertificates.h"
#include "tests/ui/connections/tunnel/tunnelfixture.h"

#include <QNetworkReply>
#include <QRandomGenerator>
#include <QTcpSocket>

using namespace etcdscope;

/// Sessions and connection tests through the installed ssh and a real sshd.
class TestSshTunnel : public QObject
{
    Q_OBJECT

    using Cause = TunnelFailure::Cause;

private slots:
    void initTestCase();
    void goesOverAJumpHostAndComesBack();
    void largeValuesArriveWhole();
    void worksWithoutSocketsAsOnWindows();
    void tlsIsVerifiedAgainstTheClustersName();
    void causesAreNamed();
    void aRefusedForwardNeverGoesDirect();
    void aNameThatTheServerDoesNotKnowIsCalledSo();
    void tryingAgainReplacesAProgramThatHangs();
    void aRefusedLoginIsNotRepeated();
    void aChangedHostKeyIsFinalAlthoughSshGoesOn();
    void tryingAgainShortensThePauses();
    void namesCannotBecomeOptionsOrCommands();

private:
    [[nodiscard]] SessionSettings through(const QString &host, const QUrl &endpoint = {}) const
    {
        SessionSettings settings = settingsFor({endpoint.isEmpty() ? m_etcd.url() : endpoint});
        settings.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = host};
        return settings;
    }

    QTemporaryDir m_folder;
    EtcdServer m_etcd;
    std::unique_ptr<SshServer> m_server;
};

void TestSshTunnel::initTestCase()
{
    const QString ssh = QStandardPaths::findExecutable(QStringLiteral("ssh"));
    if (ssh.isEmpty() || SshServer::program().isEmpty())
        QSKIP("ssh or sshd is not installed");
    for (const char *key : {"host", "user", "other"})
        QCOMPARE(QProcess::execute(QStringLiteral("ssh-keygen"),
                                   {QStringLiteral("-qted25519"), QStringLiteral("-N"), QString(),
                                    QStringLiteral("-f"), m_folder.filePath(QLatin1String(key))}),
                 0);
    const auto publicKey = [this](const char *name) {
        QFile file(m_folder.filePath(QLatin1String(name)));
        return file.open(QIODevice::ReadOnly) ? QString::fromLatin1(file.readAll()) : QString();
    };
    writeFile(m_folder.filePath(QStringLiteral("known")),
              QStringLiteral("known %1changed %2").arg(publicKey("host.pub"), publicKey("other.pub")));
    writeFile(
        m_folder.filePath(QStringLiteral("config")),
        QStringLiteral("Host lax\n HostKeyAlias changed\n StrictHostKeyChecking no\n"
                       "Host changed\n HostKeyAlias changed\nHost unknown\n HostKeyAlias unknown\n"
                       "Host busy\n LocalForward /nowhere/socket 127.0.0.1:1\n"
                       "Host !stranger *\n IdentityFile %1/user\n"
                       "Host *\n HostName 127.0.0.1\n HostKeyAlias known\n UserKnownHostsFile %1/known\n"
                       " IdentityFile %1/other\n IdentitiesOnly yes\n KexAlgorithms curve25519-sha256\n"
                       " ControlMaster auto\n ControlPersist 2\n ControlPath %1/%n\n")
            .arg(m_folder.path()));
    // ssh takes its home from the list of users, so only an option keeps it from the real ~/.ssh.
    const QString wrapper = m_folder.filePath(QStringLiteral("ssh"));
    writeFile(wrapper,
              QStringLiteral("#!/bin/sh\nexec '%1' -F '%2/config' \"$@\"\n").arg(ssh, m_folder.path()));
    QVERIFY(QFile::setPermissions(wrapper, QFile::ReadOwner | QFile::ExeOwner));
    putFirstOnPath(m_folder.path());
    m_server = std::make_unique<SshServer>(m_folder.path());
    QVERIFY(m_etcd.start());
}

void TestSshTunnel::goesOverAJumpHostAndComesBack()
{
    SshServer jump(m_folder.path());
    SessionSettings settings = through(m_server->at("node"));
    settings.tunnel.jumpHosts = {jump.at("bastion")};
    (void)m_etcd.etcdctl({"put", "before", "1"});
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "before"), 20'000);
    QCOMPARE(session.endpointInUse(), m_etcd.url());
    QTRY_COMPARE(jump.log().count("Accepted publickey"), 1);

    const qint64 first = session.tunnel()->processId();
    QVERIFY(first > 0);
    ::kill(pid_t(first), SIGKILL);
    QTRY_VERIFY(session.tunnel()->failure());
    (void)m_etcd.etcdctl({"put", "meanwhile", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "meanwhile"), 20'000);
    QTRY_COMPARE(m_server->log().count("Accepted publickey"), 2); // no shared connection was left

    const qint64 second = session.tunnel()->processId();
    QVERIFY(second > 0 && isAlive(second));
    session.close();
    QTRY_VERIFY(!isAlive(second));
    session.open();
    (void)m_etcd.etcdctl({"put", "again", "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "again"), 20'000);
}

void TestSshTunnel::worksWithoutSocketsAsOnWindows()
{
    SshServer jump(m_folder.path());
    (void)m_etcd.etcdctl({"put", "windows", "1"});
    for (const bool logsInOnce : {false, true}) {
        SshServer server(m_folder.path(), "PermitOpen 127.0.0.1:*");
        Tunnel tunnel({.kind = TunnelSettings::Kind::Ssh,
                       .host = server.at("busy"), // whose own forward cannot listen
                       .jumpHosts = {jump.at("bastion")},
                       .logsInOnce = logsInOnce},
                      m_etcd.url(), 10'000);
        tunnel.setCanUseSockets(false);
        tunnel.start();
        QTRY_COMPARE_WITH_TIMEOUT(tunnel.state(), Tunnel::State::Up, 20'000);
        const QNetworkProxy gate = tunnel.proxy();
        SessionSettings settings = settingsFor({m_etcd.url()});
        settings.proxy = {.kind = ProxySettings::Kind::Socks5,
                          .host = gate.hostName(),
                          .port = gate.port(),
                          .user = gate.user()};
        settings.proxyPassword = gate.password();
        Session session(settings);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "windows"), 20'000);
        QTRY_COMPARE(server.log().count("Accepted publickey") == 1, logsInOnce);
        session.close();

        // etcd hangs up after a request of HTTP/1.0, and the caller has to learn that.
        QTcpSocket socket;
        socket.setProxy(gate);
        socket.connectToHost(m_etcd.url().host(), quint16(m_etcd.url().port()));
        socket.write("GET /version HTTP/1.0\r\n\r\n");
        QTRY_COMPARE_WITH_TIMEOUT(socket.state(), QAbstractSocket::UnconnectedState, 20'000);
        QVERIFY(socket.readAll().contains("etcdserver"));

        QTcpSocket refused; // a used socket would try its former address next
        refused.setProxy(gate);
        refused.connectToHost(QStringLiteral("localhost"), quint16(m_etcd.url().port()));
        QTRY_VERIFY_WITH_TIMEOUT(tunnel.failure(), 20'000);
        QCOMPARE(tunnel.failure()->cause, Cause::ForwardRefused);
    }
}

/// The value is larger than all buffers of the gate, in both directions.
void TestSshTunnel::largeValuesArriveWhole()
{
    QByteArray value(1'000'000, Qt::Uninitialized);
    QRandomGenerator(1).fillRange(reinterpret_cast<quint32 *>(value.data()), value.size() / 4);
    Session session(through(m_server->at("node")));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    const auto post = [&](const char *call, const QByteArray &body) {
        QNetworkRequest request(m_etcd.url().resolved(QUrl(QLatin1String(call))));
        request.setHeader(QNetworkRequest::ContentTypeHeader, QByteArray("application/json"));
        CallInfo{.method = {}, .key = {}, .origin = CallOrigin::User}.attachTo(request);
        QNetworkReply *const reply = session.network().post(request, body);
        return QTest::qWaitFor([reply] { return reply->isFinished(); }, 20'000) ? reply->readAll()
                                                                                : QByteArray();
    };
    (void)post("/v3/kv/put", "{\"key\":\"Ymln\",\"value\":\"" + value.toBase64() + "\"}");
    QVERIFY(post("/v3/kv/range", "{\"key\":\"Ymln\"}").contains(value.toBase64()));
}

void TestSshTunnel::tlsIsVerifiedAgainstTheClustersName()
{
    const TlsCertificates certificates({QStringLiteral("127.0.0.1")});
    EtcdServer secure({.tls = &certificates, .requireClientCertificate = true});
    QVERIFY(secure.start());
    SessionSettings settings = through(m_server->at("node"), secure.url());
    settings.tls.authorityFile = certificates.caFile();
    settings.tls.certificateFile = certificates.clientFile();
    settings.tls.keyFile = certificates.clientKeyFile();
    const auto test = tested(settings);
    QCOMPARE(outcome(test->results().front()), QStringLiteral("works"));
    QCOMPARE(test->results().front().stage(ConnectionTest::Stage::Tunnel).state,
             ConnectionTest::State::Passed);
    // The near end of the tunnel is 127.0.0.1 too, which must not count.
    settings.endpoints =
        settingsFor({QUrl(QStringLiteral("https://localhost:%1").arg(secure.port()))}).endpoints;
    QCOMPARE(outcome(settings), QStringLiteral("Tls WrongName"));
}

void TestSshTunnel::causesAreNamed()
{
    QCOMPARE(tunnelCause(through(m_server->at("unknown"))), int(Cause::UnknownHostKey));
    QCOMPARE(tunnelCause(through(m_server->at("changed"))), int(Cause::ChangedHostKey));
    QCOMPARE(tunnelCause(through(m_server->at("stranger"))), int(Cause::LoginRefused));
    QCOMPARE(tunnelCause(through(QStringLiteral("node:1"))), int(Cause::Unreachable));
    QCOMPARE(outcome(through(m_server->at("node"), QUrl(QStringLiteral("http://127.0.0.1:1")))),
             QStringLiteral("Tcp ConnectionRefused"));

    SessionSettings settings = through(m_server->at("node"));
    settings.tunnel.jumpHosts = {m_server->at("unknown")}; // this ssh would like to ask
    QCOMPARE(tunnelCause(settings), int(Cause::UnknownHostKey));
    settings = through(m_server->at("stranger"));
    settings.tunnel.identityFile = m_folder.filePath(QStringLiteral("user"));
    QCOMPARE(outcome(settings), QStringLiteral("works"));

    const QByteArray path = qgetenv("PATH");
    qputenv("PATH", "/nowhere");
    const int withoutSsh = tunnelCause(settings);
    qputenv("PATH", path);
    QCOMPARE(withoutSsh, int(Cause::ProgramMissing));
}

void TestSshTunnel::aRefusedForwardNeverGoesDirect()
{
    SshServer strict(m_folder.path(), "AllowTcpForwarding no");
    QCOMPARE(tunnelCause(through(strict.at("node"))), int(Cause::ForwardRefused));
    Session session(through(strict.at("node")));
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(session.state(), Session::State::Retrying, 20'000);
    QTRY_VERIFY(session.tunnel()->failure());
    QCOMPARE(session.tunnel()->failure()->cause, Cause::ForwardRefused);
    QVERIFY(session.links().empty());
}

void TestSshTunnel::aNameThatTheServerDoesNotKnowIsCalledSo()
{
    SessionSettings settings = through(m_server->at("node"));
    settings.endpoints = *EndpointSet::parse({QStringLiteral("nosuch.invalid:2379")});
    QCOMPARE(tunnelCause(settings), int(Cause::FarHostNotFound));
}

void TestSshTunnel::tryingAgainReplacesAProgramThatHangs()
{
    SessionSettings settings = through(m_server->at("node"));
    settings.callTimeout = 1'000;
    (void)m_etcd.etcdctl({"put", "early", "1"});
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "early"), 20'000);
    const qint64 first = session.tunnel()->processId();
    QVERIFY(first > 0);
    ::kill(pid_t(first), SIGSTOP);
    QTRY_VERIFY_WITH_TIMEOUT(session.lastError(), 30'000);
    (void)m_etcd.etcdctl({"put", "late", "1"});
    session.refresh();
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(session, "late"), 30'000);
    QVERIFY(session.tunnel()->processId() != first);
}

void TestSshTunnel::aRefusedLoginIsNotRepeated()
{
    Session session(through(m_server->at("stranger")));
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(session.state(), Session::State::Retrying, 20'000);
    QSignalSpy changes(session.tunnel(), &Tunnel::stateChanged);
    QVERIFY(!changes.wait(800)); // longer than the first pause
    session.refresh();
    QCOMPARE(session.tunnel()->state(), Tunnel::State::Starting);
}

void TestSshTunnel::aChangedHostKeyIsFinalAlthoughSshGoesOn()
{
    Tunnel tunnel(through(m_server->at("lax")).tunnel, m_etcd.url(), 5'000);
    tunnel.start();
    QTRY_COMPARE_WITH_TIMEOUT(tunnel.state(), Tunnel::State::Down, 20'000);
    QCOMPARE(tunnel.failure()->cause, Cause::ChangedHostKey);
    QVERIFY(tunnel.hasGivenUp());
    QVERIFY2(tunnel.failure()->words.startsWith(u"SHA256:"), qPrintable(tunnel.failure()->words));
}

void TestSshTunnel::tryingAgainShortensThePauses()
{
    const QString deaf = QStringLiteral("node:%1").arg(freeLoopbackPorts(1).front());
    Tunnel tunnel(through(deaf).tunnel, m_etcd.url(), 5'000);
    for (int i = 0; i < 8; ++i) { // enough failures for the longest pause
        tunnel.start();
        QTRY_COMPARE_WITH_TIMEOUT(tunnel.state(), Tunnel::State::Down, 20'000);
    }
    QVERIFY(QSignalSpy(&tunnel, &Tunnel::stateChanged).wait(10'000));
}

void TestSshTunnel::namesCannotBecomeOptionsOrCommands()
{
    for (const char *name :
         {"-oProxyCommand=id", "a@-b", "a b", "$(id)", "`id`@a", "a;id", "a\n", "a,b", "%h", ""}) {
        SessionSettings settings = through(QLatin1String(name));
        QCOMPARE(tunnelCause(settings), int(Cause::BadSettings));
        settings.tunnel.jumpHosts = {std::exchange(settings.tunnel.host, QStringLiteral("node"))};
        QCOMPARE(tunnelCause(settings), int(Cause::BadSettings));
    }
}

ETCDSCOPE_ETCD_TEST_MAIN(TestSshTunnel, QCoreApplication)
#include "tst_sshtunnel.moc"
