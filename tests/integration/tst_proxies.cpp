// SPDX-License-Identifier: Apache-2.0
//
// Sessions and connection tests by way of proxies: HTTP and SOCKS5, with and without credentials, and an
// nginx before the cluster.
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/transporterror.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/storefixture.h"
#include "tests/support/nginxfront.h"
#include "tests/support/testproxy.h"
#include "tests/support/timing.h"
#include "tests/support/tlscertificates.h"

#include <QCoreApplication>
#include <QNetworkAccessManager>
#include <QNetworkReply>

using namespace etcdscope;
using Proxy = TestProxy::Kind;

namespace {

const QString proxyUser = QStringLiteral("clerk");
const QString proxyPassword = QStringLiteral("opensesame");

/// Only the proxy knows this host: what goes past it does not arrive.
QUrl behind(const EtcdServer &server, const QString &scheme)
{
    return QUrl(QStringLiteral("%1://cluster.invalid:%2").arg(scheme).arg(server.port()));
}

void setProxy(SessionSettings &settings, Proxy kind, const TestProxy &proxy, bool authenticated = false)
{
    settings.proxy = {.kind = kind == Proxy::Http ? ProxySettings::Kind::Http : ProxySettings::Kind::Socks5,
                      .host = QStringLiteral("127.0.0.1"),
                      .port = proxy.port(),
                      .user = authenticated ? proxyUser : QString()};
    settings.proxyPassword = authenticated ? proxyPassword : QString();
}

void letTheSystemName(Proxy kind, const TestProxy &proxy)
{
    const QNetworkProxy named(kind == Proxy::Http ? QNetworkProxy::HttpProxy : QNetworkProxy::Socks5Proxy,
                              QStringLiteral("127.0.0.1"), proxy.port());
    useCachedProxies([named](const QNetworkProxyQuery &) { return QList{named}; });
}

} // namespace

class TestProxies : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanup() { QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy); }
    void plainHttpPassesNoProxyOfTheSystem_data();
    void plainHttpPassesNoProxyOfTheSystem();
    void tlsFollowsTheSystem_data() { proxiesCarryTls_data(); }
    void tlsFollowsTheSystem();
    void proxiesAreUsed_data();
    void proxiesAreUsed();
    void proxiesCarryTls_data();
    void proxiesCarryTls();
    void everyLookGoesThroughTheProxy_data();
    void everyLookGoesThroughTheProxy();
    void nginxThatHoldsWatchesBack_data();
    void nginxThatHoldsWatchesBack();
    void nginxThatPassesThemOn();
    void nginxThatRefusesALargeValue_data();
    void nginxThatRefusesALargeValue();
    void nginxWithoutAClusterBehindIt();

private:
    EtcdServer m_server;
    std::unique_ptr<TlsCertificates> m_certificates;
    std::unique_ptr<EtcdServer> m_secure;
};

void TestProxies::initTestCase()
{
    QVERIFY(m_server.start());
    m_certificates = std::make_unique<TlsCertificates>(QStringList{QStringLiteral("127.0.0.1")});
    if (m_certificates->isValid()) {
        m_secure = std::make_unique<EtcdServer>(
            EtcdOptions{.tls = m_certificates.get(), .requireClientCertificate = true});
        QVERIFY(m_secure->start());
    }
}

void TestProxies::plainHttpPassesNoProxyOfTheSystem_data()
{
    QTest::addColumn<Profile::ApiChoice>("api");
    QTest::addColumn<Transport>("transport");
    QTest::newRow("gRPC") << Profile::ApiChoice::V3 << Transport::Grpc;
    QTest::newRow("gateway") << Profile::ApiChoice::V3 << Transport::Gateway;
    if (EtcdServer::hasV2())
        QTest::newRow("v2") << Profile::ApiChoice::V2 << Transport::Auto;
}

void TestProxies::plainHttpPassesNoProxyOfTheSystem()
{
    QFETCH(const Profile::ApiChoice, api);
    QFETCH(const Transport, transport);
    EtcdServer server(api == Profile::ApiChoice::V2 ? v2Options() : EtcdOptions());
    QVERIFY(server.start());
    const TestProxy proxy(Proxy::Http);
    letTheSystemName(Proxy::Http, proxy);
    // It leads to this computer, but Qt does not take it for a local address, which would bypass any proxy.
    const QUrl url(QStringLiteral("http://0.0.0.0:%1").arg(server.port()));
    SessionSettings settings = settingsFor({url});
    settings.api = api;
    settings.transport = transport;
    QCOMPARE(outcome(settings), QStringLiteral("works"));
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    NetworkAccess network;
    const std::unique_ptr<NetworkAccess> lane = network.newLane();
    for (const char *const path : {"/metrics", "/health", "/version"}) {
        const QNetworkReply *const reply =
            lane->get(QNetworkRequest(url.resolved(QUrl(QLatin1String(path)))));
        QTRY_VERIFY(reply->isFinished());
        QCOMPARE(reply->error(), QNetworkReply::NoError);
    }
    QCOMPARE(proxy.targets(), QByteArrayList());

    QNetworkAccessManager ofQt; // shows that the proxy was there to be taken
    ofQt.get(QNetworkRequest(url));
    QTRY_VERIFY(!proxy.targets().isEmpty());
}

void TestProxies::tlsFollowsTheSystem()
{
    if (!m_secure)
        QSKIP("openssl is not on PATH");
    QFETCH(const Proxy, kind);
    QFETCH(const Transport, transport);
    const TestProxy proxy(kind);
    letTheSystemName(kind, proxy);
    SessionSettings settings = settingsFor({behind(*m_secure, QStringLiteral("https"))});
    settings.transport = transport;
    settings.tls.authorityFile = m_certificates->caFile();
    settings.tls.certificateFile = m_certificates->clientFile();
    settings.tls.keyFile = m_certificates->clientKeyFile();
    settings.tls.serverName = QStringLiteral("127.0.0.1");
    QCOMPARE(outcome(settings), QStringLiteral("works"));
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
}

void TestProxies::proxiesAreUsed_data()
{
    QTest::addColumn<Proxy>("kind");
    QTest::addColumn<Transport>("transport");
    QTest::addColumn<QString>("password"); // "" = the proxy asks for none
    for (const Proxy kind : {Proxy::Http, Proxy::Socks5}) {
        for (const Transport transport : {Transport::Grpc, Transport::Gateway}) {
            const QByteArray name = QByteArray(kind == Proxy::Http ? "HTTP" : "SOCKS5") +
                                    (transport == Transport::Grpc ? ", gRPC" : ", gateway");
            QTest::newRow(name.constData()) << kind << transport << QString();
            QTest::newRow((name + ", password").constData()) << kind << transport << proxyPassword;
            QTest::newRow((name + ", wrong password").constData())
                << kind << transport << QStringLiteral("closed");
        }
    }
}

void TestProxies::proxiesAreUsed()
{
    QFETCH(const Proxy, kind);
    QFETCH(const Transport, transport);
    QFETCH(const QString, password);
    const bool asks = !password.isEmpty();
    const TestProxy proxy(kind, asks ? proxyUser.toUtf8() : QByteArray(), password.toUtf8());
    SessionSettings settings = settingsFor({behind(m_server, QStringLiteral("http"))});
    settings.transport = transport;
    setProxy(settings, kind, proxy, asks);
    const bool fits = !asks || password == proxyPassword;
    const auto test = tested(settings);
    QCOMPARE(outcome(test->results().front()),
             fits ? QStringLiteral("works") : QStringLiteral("Tcp ProxyFailed"));
    Session session(settings);
    session.open();
    if (fits) {
        QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
        QVERIFY(!proxy.targets().isEmpty());
        for (const QByteArray &target : proxy.targets())
            QCOMPARE(target, "cluster.invalid:" + QByteArray::number(m_server.port()));
    } else {
        QTRY_VERIFY_WITH_TIMEOUT(session.lastError(), 20'000);
        QVERIFY(proxy.refused() > 0);
        QCOMPARE(proxy.targets().size(), 0);
        QVERIFY(!session.lastError()->toString().contains(proxyPassword));
        // Of a request with a body Qt says alone that it would have to send that a second time.
        if (kind == Proxy::Socks5 || transport == Transport::Grpc)
            QVERIFY2(isOfProxyLogin(*session.lastError()), qPrintable(session.lastError()->toString()));
        session.setProxyPassword(password); // mistyped before
        QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    }
}

void TestProxies::proxiesCarryTls_data()
{
    QTest::addColumn<Proxy>("kind");
    QTest::addColumn<Transport>("transport");
    QTest::newRow("HTTP, gRPC") << Proxy::Http << Transport::Grpc;
    QTest::newRow("HTTP, gateway") << Proxy::Http << Transport::Gateway;
    QTest::newRow("SOCKS5, gRPC") << Proxy::Socks5 << Transport::Grpc;
    QTest::newRow("SOCKS5, gateway") << Proxy::Socks5 << Transport::Gateway;
}

void TestProxies::proxiesCarryTls()
{
    if (!m_secure)
        QSKIP("openssl is not on PATH");
    QFETCH(const Proxy, kind);
    QFETCH(const Transport, transport);
    const TestProxy proxy(kind, proxyUser.toUtf8(), proxyPassword.toUtf8());
    SessionSettings settings = settingsFor({behind(*m_secure, QStringLiteral("https"))});
    settings.transport = transport;
    settings.tls.authorityFile = m_certificates->caFile();
    settings.tls.certificateFile = m_certificates->clientFile();
    settings.tls.keyFile = m_certificates->clientKeyFile();
    settings.tls.serverName = QStringLiteral("127.0.0.1");
    setProxy(settings, kind, proxy, true);
    QCOMPARE(outcome(settings), QStringLiteral("works"));
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
}

void TestProxies::everyLookGoesThroughTheProxy_data()
{
    QTest::addColumn<Proxy>("kind");
    QTest::newRow("HTTP") << Proxy::Http;
    QTest::newRow("SOCKS5") << Proxy::Socks5;
}

void TestProxies::everyLookGoesThroughTheProxy()
{
    QFETCH(const Proxy, kind);
    const TestProxy proxy(kind);
    SessionSettings settings = settingsFor({behind(m_server, QStringLiteral("https"))});
    setProxy(settings, kind, proxy);
    QCOMPARE(outcome(settings), QStringLiteral("Tls PlainServer"));
    if (!m_secure)
        return;
    settings = settingsFor({behind(*m_secure, QStringLiteral("http"))});
    settings.transport = Transport::Auto;
    setProxy(settings, kind, proxy);
    QCOMPARE(outcome(settings), QStringLiteral("Http TlsServer"));
}

void TestProxies::nginxThatHoldsWatchesBack_data()
{
    QTest::addColumn<Profile::ApiChoice>("api");
    QTest::newRow("v3") << Profile::ApiChoice::V3;
    QTest::newRow("v2") << Profile::ApiChoice::V2;
}

/// As it does with the settings it comes with.
void TestProxies::nginxThatHoldsWatchesBack()
{
    if (!NginxFront::isInstalled())
        QSKIP("nginx is not installed");
    QFETCH(const Profile::ApiChoice, api);
    if (api == Profile::ApiChoice::V2 && !EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    EtcdServer server(api == Profile::ApiChoice::V2 ? v2Options() : EtcdOptions());
    QVERIFY(server.start());
    NginxFront front(server.port());
    QVERIFY(front.start());
    SessionSettings settings = settingsFor({front.url()});
    settings.transport = Transport::Auto;
    settings.api = api;
    QCOMPARE(outcome(settings), QStringLiteral("works ChangesHeldBack"));

    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(session.firstLink() && session.firstLink()->keys().feed().isPolling(), 20'000);
    const LiveFeed &feed = session.firstLink()->keys().feed();
    QNetworkAccessManager other;
    const auto write = [&](const char *key) {
        if (api == Profile::ApiChoice::V3)
            return EtcdAccounts(server).run({"put", key, "v"});
        QNetworkRequest request(
            QUrl(server.url().toString() + QStringLiteral("/v2/keys") + QLatin1String(key)));
        request.setHeader(QNetworkRequest::ContentTypeHeader,
                          QStringLiteral("application/x-www-form-urlencoded"));
        const std::unique_ptr<QNetworkReply> reply(other.put(request, "value=v"));
        return QTest::qWaitFor([&] { return reply->isFinished(); }, 10'000) &&
               reply->error() == QNetworkReply::NoError;
    };
    for (int i = 1; i <= 2; ++i) {
        QVERIFY(write(i == 1 ? "/one" : "/two"));
        QTRY_COMPARE_WITH_TIMEOUT(session.firstLink()->keys().index().keyCount(), i, 15'000);
        reportTime(i == 1 ? "stale behind a proxy, first write" : "stale behind a proxy, second write",
                   feed.staleFor(), 15'000);
    }
}

void TestProxies::nginxThatPassesThemOn()
{
    if (!NginxFront::isInstalled())
        QSKIP("nginx is not installed");
    NginxFront front(m_server.port(), "proxy_buffering off;");
    QVERIFY(front.start());
    SessionSettings settings = settingsFor({front.url()});
    settings.transport = Transport::Auto;
    QCOMPARE(outcome(settings), QStringLiteral("works"));
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    QVERIFY(!session.firstLink()->keys().feed().isPolling());
}

void TestProxies::nginxThatRefusesALargeValue_data()
{
    QTest::addColumn<NginxFront::Speaks>("speaks");
    QTest::addColumn<Transport>("transport");
    QTest::newRow("gateway") << NginxFront::Speaks::Http1 << Transport::Gateway;
    QTest::newRow("gRPC") << NginxFront::Speaks::Grpc << Transport::Grpc;
}

/// nginx takes 1 MB when nobody sets client_max_body_size, and etcd takes 1.5 MB.
void TestProxies::nginxThatRefusesALargeValue()
{
    if (!NginxFront::isInstalled())
        QSKIP("nginx is not installed");
    QFETCH(const NginxFront::Speaks, speaks);
    QFETCH(const Transport, transport);
    NginxFront front(m_server.port(), {}, speaks);
    QVERIFY(front.start());
    StoreFixture fixture;
    QVERIFY(fixture.open(front.url(), transport));
    Transaction transaction;
    transaction.success.push_back(
        PutStep{.key = "large", .value = QByteArray(1'200'000, 'v'), .lease = LeaseChoice::detach()});
    const auto answer = fixture.wait(fixture.store().commit(transaction));
    QVERIFY(answer && !answer->ok());
    const Error &error = answer->error();
    QVERIFY2(error.kind == ErrorKind::TooLarge, qPrintable(error.toString()));
    QCOMPARE(error.httpStatus, 413);
    QVERIFY(!error.mayHaveHappened());
    QVERIFY(isForeignAnswer(error));
}

void TestProxies::nginxWithoutAClusterBehindIt()
{
    if (!NginxFront::isInstalled())
        QSKIP("nginx is not installed");
    NginxFront front(m_server.port(), "return 502;"); // as when nothing listens there
    QVERIFY(front.start());
    SessionSettings settings = settingsFor({front.url()});
    settings.transport = Transport::Auto;
    QCOMPARE(outcome(settings), QStringLiteral("Http Other"));
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(session.lastError(), 20'000);
    QCOMPARE(session.lastError()->httpStatus, 502);
    QVERIFY2(isForeignAnswer(*session.lastError()), qPrintable(session.lastError()->toString()));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestProxies, QCoreApplication)
#include "tst_proxies.moc"
