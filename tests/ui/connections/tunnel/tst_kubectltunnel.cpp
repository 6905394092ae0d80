// SPDX-License-Identifier: Apache-2.0
#include "tests/support/tlscertificates.h"
#include "tests/ui/connections/tunnel/tunnelfixture.h"

#include <QNetworkReply>
#include <QTcpSocket>

using namespace etcdscope;

/// Sessions and connection tests through the kubectl of the tests, to a real etcd.
class TestKubectlTunnel : public QObject
{
    Q_OBJECT

    using Cause = TunnelFailure::Cause;

private slots:
    void initTestCase();
    void opensUnderTheClustersNameAndComesBack_data();
    void opensUnderTheClustersNameAndComesBack();
    void otherAddressesAreRefused();
    void theGateNeedsItsPassword();
    void causesAreNamed();
    void onlyARefusedConnectionIsBlamedOnThePort();

private:
    [[nodiscard]] SessionSettings inPod(const char *endpoint = "https://etcd.invalid:2379") const
    {
        SessionSettings settings = settingsFor({QUrl(QLatin1String(endpoint))});
        settings.tls.authorityFile = m_certificates.caFile();
        settings.tunnel = toEtcdPod();
        return settings;
    }

    TlsCertificates m_certificates{{QStringLiteral("127.0.0.1"), QStringLiteral("etcd.invalid")}};
    EtcdServer m_etcd{{.tls = &m_certificates}};
};

void TestKubectlTunnel::initTestCase()
{
    QVERIFY(m_etcd.start());
    qputenv("FAKE_KUBECTL_PORT", QByteArray::number(m_etcd.port()));
    useFakeKubectl();
}

void TestKubectlTunnel::opensUnderTheClustersNameAndComesBack_data()
{
    QTest::addColumn<int>("transport");
    QTest::newRow("grpc") << int(Transport::Grpc);
    QTest::newRow("gateway") << int(Transport::Gateway);
}

void TestKubectlTunnel::opensUnderTheClustersNameAndComesBack()
{
    QFETCH(int, transport);
    SessionSettings settings = inPod();
    settings.transport = Transport(transport);
    QCOMPARE(outcome(settings), QStringLiteral("works"));
    auto session = std::make_unique<Session>(settings);
    session->open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(*session), 20'000);
    QCOMPARE(session->endpointInUse().host(), QStringLiteral("etcd.invalid"));
    QVERIFY(session->tunnel()->processId() > 0);
    ::kill(pid_t(session->tunnel()->processId()), SIGKILL);
    (void)m_etcd.etcdctl({"put", QTest::currentDataTag(), "1"});
    QTRY_VERIFY_WITH_TIMEOUT(seesKey(*session, QTest::currentDataTag()), 20'000);
    const qint64 process = session->tunnel()->processId();
    session.reset();
    QTRY_VERIFY(!isAlive(process));
}

/// For instance those of members. They must lead neither to the pod nor to this computer.
void TestKubectlTunnel::otherAddressesAreRefused()
{
    QTcpServer local;
    QVERIFY(local.listen(QHostAddress::LocalHost));
    Session session(inPod("https://127.0.0.1:2379"));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    for (const QString &address :
         {QStringLiteral("127.0.0.1:%1").arg(local.serverPort()), QStringLiteral("etcd.invalid:2379")}) {
        QNetworkReply *const reply = session.pollNetwork().lane().get(
            QNetworkRequest(QUrl(QStringLiteral("https://%1/version").arg(address))));
        QTRY_VERIFY(reply->isFinished());
        QVERIFY(reply->error() != QNetworkReply::NoError);
    }
    QVERIFY(!local.hasPendingConnections());
}

void TestKubectlTunnel::theGateNeedsItsPassword()
{
    Tunnel tunnel(toEtcdPod(), QUrl(QStringLiteral("https://etcd.invalid:2379")), 10'000);
    tunnel.start();
    QTRY_COMPARE_WITH_TIMEOUT(tunnel.state(), Tunnel::State::Up, 20'000);
    for (const bool isRight : {true, false}) {
        QNetworkProxy proxy = tunnel.proxy();
        if (!isRight)
            proxy.setPassword(QString(proxy.password().size(), u'0'));
        QTcpSocket socket;
        socket.setProxy(proxy);
        QSignalSpy errors(&socket, &QTcpSocket::errorOccurred);
        QSignalSpy connected(&socket, &QTcpSocket::connected);
        socket.connectToHost(QStringLiteral("etcd.invalid"), 2379);
        QTRY_VERIFY(errors.size() + connected.size() > 0);
        QCOMPARE(!connected.isEmpty(), isRight);
    }
}

void TestKubectlTunnel::causesAreNamed()
{
    const auto causeWith = [this](QString TunnelSettings::*field, const char *value) {
        SessionSettings settings = inPod();
        settings.tunnel.*field = QLatin1String(value);
        return tunnelCause(settings);
    };
    QCOMPARE(causeWith(&TunnelSettings::context, "--gone"), int(Cause::NoContext));
    QCOMPARE(causeWith(&TunnelSettings::context, "expired"), int(Cause::LoginRefused));
    QCOMPARE(causeWith(&TunnelSettings::context, "viewer"), int(Cause::ForwardRefused));
    QCOMPARE(causeWith(&TunnelSettings::context, ""), int(Cause::BadSettings));
    QCOMPARE(causeWith(&TunnelSettings::target, "pod/gone"), int(Cause::NoTarget));
    QCOMPARE(causeWith(&TunnelSettings::target, "--kubeconfig=x"), int(Cause::BadSettings));
    QCOMPARE(tunnelCause(inPod("https://etcd.invalid:1")), int(Cause::NoPort));
    SessionSettings two = inPod();
    QVERIFY(two.endpoints.add(m_etcd.url()));
    QCOMPARE(tunnelCause(two, 1), int(Cause::NotForwarded));
}

void TestKubectlTunnel::onlyARefusedConnectionIsBlamedOnThePort()
{
    const QByteArray start =
        "an error occurred forwarding 41234 -> 2379: error forwarding port 2379 to pod " +
        QByteArray(400, 'a') + ", uid : ";
    for (const auto &[end, cause] :
         {std::pair{"dial tcp4 127.0.0.1:2379: connect: connection refused", Cause::NoPort},
          {"container not running (1f2e)", Cause::NoTarget},
          {"failed to find sandbox \"1f2e\" in store: not found", Cause::NoTarget},
          {"network namespace for sandbox \"1f2e\" is closed", Cause::NoTarget},
          {"read: connection reset by peer", Cause::ForwardBroken},
          {"unable to do port forwarding: socat not found", Cause::ForwardBroken}}) {
        const auto failure = TunnelFailure::of(TunnelSettings::Kind::Kubectl,
                                               start + end + "\nerror: lost connection to pod\n");
        QCOMPARE(failure.cause, cause);
        QVERIFY2(failure.words.endsWith(QLatin1String(end)) && failure.mayPass(), end);
    }
}

ETCDSCOPE_ETCD_TEST_MAIN(TestKubectlTunnel, QCoreApplication)
#include "tst_kubectltunnel.moc"
