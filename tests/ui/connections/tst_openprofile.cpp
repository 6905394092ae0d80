// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsidentity.h"
#include "core/connections/session/profilesettings.h"
#include "core/keys/feed/livefeed.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/tlscertificates.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/diagnosis/testdialog.h"
#include "ui/connections/secretdialog.h"
#include "ui/connections/tlstext.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFile>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSettings>
#include <QSslCertificate>
#include <QTcpServer>

using namespace etcdscope;

namespace {

/// Knows what it is told, and fails at what it is told nothing of.
class ScriptedResolver final : public SrvResolver
{
public:
    QHash<QString, QList<SrvRecord>> records;
    QStringList asked;

    Call<QList<SrvRecord>> lookUp(const QString &name) override
    {
        asked += name;
        const auto found = records.constFind(name);
        return answered(found == records.cend()
                            ? Result<QList<SrvRecord>>(Error{.kind = ErrorKind::Network,
                                                             .detail = QStringLiteral("no name server")})
                            : Result(*found));
    }
};

} // namespace

/// A connection that is kept, on a real etcd: opened and tested.
class TestOpenProfile : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void aKeptConnectionOpens();
    void whatWasOpenedByAddressCanBeKept();
    void olderPortIsForV2();
    void endpointsOfADomainAreLookedUp();
    void whatCannotBeLookedUpIsSaid();
    void nothingIsSentInClearWhereTlsIsSet();
    void whatMakesNoSenseIsRefused();
    void aTestThatPassesSaysSo();
    void aTestThatFailsNamesStageCauseAndRemedy();
    void aCertificateCannotForgeItsFingerprint();
    void eachMemberHasItsOwnAcceptedCertificate();
    void whoIsRefusedIsAskedAgain();

private:
    [[nodiscard]] Profile profile() const
    {
        Profile made;
        made.name = QStringLiteral("test");
        made.endpoints = {m_server.url().toString()};
        made.prefixes = {"/app/"};
        return made;
    }

    EtcdServer m_server;
    ConnectionsFixture m_data;
};

void TestOpenProfile::initTestCase()
{
    QVERIFY(m_server.start());
    m_server.etcdctl({"put", "/app/one", "1"});
    m_server.etcdctl({"put", "/other", "2"});
}

void TestOpenProfile::aKeptConnectionOpens()
{
    QWidget window;
    std::unique_ptr<Session> session;
    connect(&m_data.connections, &Connections::sessionRequested, &window,
            [&session](const SessionSettings &settings) {
                session = std::make_unique<Session>(settings);
                session->open();
            });
    const QUuid id = m_data.store.add(profile());
    m_data.connections.open(id, &window);
    QTRY_VERIFY(session);
    QTRY_COMPARE_WITH_TIMEOUT(session->state(), Session::State::Open, 20'000);
    QCOMPARE(session->name(), QStringLiteral("test"));
    const LiveFeed &feed = session->firstLink()->keys().feed();
    QTRY_COMPARE_WITH_TIMEOUT(feed.state(), LiveFeed::State::Live, 20'000);
    QCOMPARE(session->firstLink()->keys().index().keyCount(), qint64(1)); // below its prefix alone
}

void TestOpenProfile::whatWasOpenedByAddressCanBeKept()
{
    Profile made = profile();
    made.api = Profile::ApiChoice::V2;
    made.basePath = QStringLiteral("/etcd");
    made.versionPrefix = QStringLiteral("/api");
    made.redirects = Redirects::Refuse;
    made.separator = ':';
    made.transport = Transport::Gateway;
    made.loadMode = LoadMode::OnDemand;
    made.user = QStringLiteral("root");
    made.tls.serverName = QStringLiteral("etcd");
    made.proxy = {.kind = ProxySettings::Kind::Socks5, .host = QStringLiteral("p"), .port = 1080, .user = {}};
    made.connectTimeout = 1'234;
    made.callTimeout = 2'345;
    const auto settings = sessionSettings(made);
    QVERIFY(settings);
    QCOMPARE(profileOf(*settings), made); // nothing that a session knows was lost on the way
}

void TestOpenProfile::olderPortIsForV2()
{
    Profile made = profile();
    made.endpoints = {QStringLiteral("a"), QStringLiteral("b:1")};
    for (const Profile::ApiChoice api : {Profile::ApiChoice::Auto, Profile::ApiChoice::V2}) {
        made.api = api;
        const auto settings = sessionSettings(made);
        QVERIFY(settings);
        QCOMPARE(settings->endpoints.size(), 2);
        QCOMPARE(settings->olderEndpoints, QList<QUrl>{QUrl(QStringLiteral("http://a:4001"))});
    }
    made.api = Profile::ApiChoice::V3;
    QVERIFY(sessionSettings(made)->olderEndpoints.isEmpty());
}

void TestOpenProfile::endpointsOfADomainAreLookedUp()
{
    ScriptedResolver resolver;
    resolver.records = {{QStringLiteral("_etcd-client-ssl-eu._tcp.example.com"), {}},
                        {QStringLiteral("_etcd-client-eu._tcp.example.com"),
                         {{.target = QStringLiteral("127.0.0.1"), .port = m_server.port()}}}};
    Connections connections(m_data.store, m_data.keeper, nullptr, &resolver);
    std::unique_ptr<Session> session;
    connect(&connections, &Connections::sessionRequested, this, [&session](const SessionSettings &settings) {
        session = std::make_unique<Session>(settings);
        session->open();
    });
    Profile made = profile();
    made.endpoints.clear();
    made.srv = {.domain = QStringLiteral("example.com"), .serviceName = QStringLiteral("eu")};
    QWidget window;
    connections.open(m_data.store.add(made), &window);
    QTRY_VERIFY(session);
    QCOMPARE(resolver.asked.size(), 2);
    QTRY_COMPARE_WITH_TIMEOUT(session->state(), Session::State::Open, 20'000);
    QCOMPARE(session->endpointInUse(), m_server.url());
    QTRY_COMPARE_WITH_TIMEOUT(session->firstLink()->keys().index().keyCount(), qint64(1), 20'000);
    session.reset();
}

void TestOpenProfile::whatCannotBeLookedUpIsSaid()
{
    ScriptedResolver resolver;
    Connections connections(m_data.store, m_data.keeper, nullptr, &resolver);
    QSignalSpy problems(&connections, &Connections::problemFound);
    QSignalSpy opened(&connections, &Connections::sessionRequested);
    Profile made = profile();
    made.endpoints.clear();
    made.srv.domain = QStringLiteral("example.com");
    QWidget window;
    connections.open(m_data.store.add(made), &window);
    QTRY_COMPARE(problems.size(), 1);
    const QString said = problems.at(0).at(0).toString();
    QVERIFY2(said.contains(made.name) && said.contains(QStringLiteral("example.com")), qPrintable(said));
    QCOMPARE(opened.size(), 0);
    // Those that were typed are there without DNS too.
    made.endpoints = {m_server.url().toString()};
    connections.open(m_data.store.add(made), &window);
    QTRY_COMPARE(opened.size(), 1);
}

void TestOpenProfile::nothingIsSentInClearWhereTlsIsSet()
{
    Profile made = profile();
    made.srv.domain = QStringLiteral("example.com");
    made.endpoints = {QStringLiteral("etcd-1, etcd-2:1")};
    QCOMPARE(srvSchemeOf(made), SrvScheme::AsNamed);
    QCOMPARE(sessionSettings(made)->endpoints.current().scheme(), QStringLiteral("http"));
    made.endpoints = {QStringLiteral("https://etcd-1")};
    QCOMPARE(srvSchemeOf(made), SrvScheme::Https);
    made.endpoints = {QStringLiteral("etcd-1, etcd-2:1")};
    made.tls.acceptedFingerprints = {QByteArray(32, 'x')};
    QCOMPARE(srvSchemeOf(made), SrvScheme::Https);
    const auto settings = sessionSettings(made);
    QVERIFY(settings);
    QCOMPARE(settings->endpoints.urls(), QList<QUrl>({QUrl(QStringLiteral("https://etcd-1:2379")),
                                                      QUrl(QStringLiteral("https://etcd-2:1"))}));

    // The records for TLS are kept back, those for clear text are there.
    ScriptedResolver resolver;
    resolver.records = {{QStringLiteral("_etcd-client._tcp.example.com"),
                         {{.target = QStringLiteral("127.0.0.1"), .port = m_server.port()}}}};
    Connections connections(m_data.store, m_data.keeper, nullptr, &resolver);
    QSignalSpy problems(&connections, &Connections::problemFound);
    QSignalSpy opened(&connections, &Connections::sessionRequested);
    QWidget window;
    made.endpoints.clear();
    connections.open(m_data.store.add(made), &window);
    QTRY_COMPARE(opened.size(), 1);
    QCOMPARE(opened[0][0].value<SessionSettings>().endpoints.current().scheme(), QStringLiteral("https"));
    made.tls = {};
    connections.open(m_data.store.add(made), &window);
    QTRY_COMPARE(problems.size(), 1);
    QCOMPARE(opened.size(), 1);
}

void TestOpenProfile::whatMakesNoSenseIsRefused()
{
    Profile made = profile();
    made.endpoints.clear();
    QCOMPARE(sessionSettings(made).error().kind, ErrorKind::Local);
    for (QString Profile::*path : {&Profile::basePath, &Profile::versionPrefix}) {
        Profile spoilt = profile();
        spoilt.*path = QStringLiteral("@evil.example");
        QCOMPARE(sessionSettings(spoilt).error().kind, ErrorKind::Local);
    }
    QWidget window;
    QSignalSpy problems(&m_data.connections, &Connections::problemFound);
    QSignalSpy opened(&m_data.connections, &Connections::sessionRequested);
    m_data.connections.open(m_data.store.add(made), &window);
    QTRY_COMPARE(problems.size(), 1);
    QVERIFY(problems.at(0).at(0).toString().contains(made.name));
    QCOMPARE(opened.size(), 0);
}

void TestOpenProfile::aTestThatPassesSaysSo()
{
    QWidget window;
    m_data.connections.test(m_data.store.add(profile()), &window);
    QTRY_VERIFY(window.findChild<TestDialog *>());
    auto *sheet = window.findChild<TestDialog *>();
    QTRY_VERIFY_WITH_TIMEOUT(window.findChild<QAbstractButton *>(QStringLiteral("test.again"))->isVisible(),
                             20'000);
    QVERIFY2(sheet->verdict().contains(QStringLiteral("Test passed")), qPrintable(sheet->verdict()));
}

void TestOpenProfile::aTestThatFailsNamesStageCauseAndRemedy()
{
    quint16 deaf = 0;
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        deaf = server.serverPort();
    }
    Profile made = profile();
    made.endpoints = {QStringLiteral("127.0.0.1:%1").arg(deaf)};
    QWidget window;
    m_data.connections.test(m_data.store.add(made), &window);
    QTRY_VERIFY(window.findChild<TestDialog *>());
    auto *sheet = window.findChild<TestDialog *>();
    QTRY_VERIFY_WITH_TIMEOUT(window.findChild<QAbstractButton *>(QStringLiteral("test.again"))->isVisible(),
                             20'000);
    QVERIFY2(sheet->verdict().contains(QStringLiteral("TCP")), qPrintable(sheet->verdict()));
    QVERIFY2(sheet->verdict().contains(QStringLiteral("Nothing is listening")), qPrintable(sheet->verdict()));
    QVERIFY2(sheet->verdict().contains(QStringLiteral("Check the port")), qPrintable(sheet->verdict()));
}

void TestOpenProfile::aCertificateCannotForgeItsFingerprint()
{
    TlsCertificates certificates;
    const QString forged =
        certificates.makeSelfSigned(QStringLiteral("x\n\nSHA-256: 4F:0A"), {QStringLiteral("127.0.0.1")});
    if (!certificates.isValid() || forged.isEmpty())
        QSKIP("openssl is not on PATH");
    EtcdServer server({.tls = &certificates});
    QVERIFY(server.start());
    // etcd reads its certificate anew for every connection.
    for (const auto &[from, to] : {std::pair(forged + QStringLiteral(".pem"), certificates.serverFile()),
                                   std::pair(forged + QStringLiteral(".key"), certificates.serverKeyFile())})
        QVERIFY(QFile::remove(to) && QFile::copy(from, to));
    Profile made = profile();
    made.endpoints = {server.url().toString()};
    QWidget window;
    m_data.connections.test(m_data.store.add(made), &window);
    QAbstractButton *accept = nullptr;
    QTRY_VERIFY_WITH_TIMEOUT((accept = window.findChild<QAbstractButton *>(QStringLiteral("test.accept"))) &&
                                 accept->isVisible(),
                             20'000);
    accept->click();
    const auto *question = askedQuestion(window, "test.question");
    QVERIFY(question);
    const QStringList lines = question->text().split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    const auto own = fingerprintOf(QSslCertificate::fromPath(certificates.serverFile()).first());
    QCOMPARE(lines.first(), QStringLiteral("SHA-256: ") + fingerprintText(own));
    QCOMPARE(lines.filter(QRegularExpression(QStringLiteral("^SHA-256"))).size(), 1);
}

void TestOpenProfile::eachMemberHasItsOwnAcceptedCertificate()
{
    const TlsCertificates one;
    const TlsCertificates other;
    if (!one.isValid() || !other.isValid())
        QSKIP("openssl is not on PATH");
    EtcdServer first({.tls = &one});
    EtcdServer second({.tls = &other});
    QVERIFY(first.start() && second.start());
    Profile made = profile();
    made.endpoints = {first.url().toString(), second.url().toString()};
    made.tls.acceptedFingerprints = {QByteArray(32, 'x')}; // of a certificate that was replaced since
    const QUuid id = m_data.store.add(made);
    QWidget window;
    m_data.connections.test(id, &window);
    QTRY_VERIFY(window.findChild<TestDialog *>());
    const auto *sheet = window.findChild<TestDialog *>();
    const auto *again = sheet->findChild<QAbstractButton *>(QStringLiteral("test.again"));
    for (int i = 0; i < 2; ++i) {
        QTRY_VERIFY_WITH_TIMEOUT(again->isVisible(), 20'000);
        auto *accept = sheet->findChild<QAbstractButton *>(QStringLiteral("test.accept"));
        QVERIFY2(accept->isVisible(), qPrintable(sheet->verdict()));
        accept->click();
        QVERIFY(answerQuestion(*sheet, "test.accepts"));
        QCOMPARE(m_data.store.profile(id)->tls.acceptedFingerprints.size(), i + 1);
    }
    QTRY_VERIFY2_WITH_TIMEOUT(sheet->verdict().contains(QStringLiteral("Test passed")),
                              qPrintable(sheet->verdict()), 20'000);
}

void TestOpenProfile::whoIsRefusedIsAskedAgain()
{
    EtcdServer server;
    QVERIFY(server.start());
    server.etcdctl({"put", "/app/one", "1"});
    server.etcdctl({"user", "add", "root:right"});
    server.etcdctl({"user", "grant-role", "root", "root"});
    server.etcdctl({"auth", "enable"});

    Profile made = profile();
    made.endpoints = {server.url().toString()};
    made.user = QStringLiteral("root");
    made.secretKeeping = Profile::SecretKeeping::ThisRun;
    made.id = m_data.store.add(made);
    auto settings = sessionSettings(made);
    QVERIFY(settings);
    settings->login.password = QStringLiteral("right");

    QSettings remembered(m_data.folder.filePath(QStringLiteral("window.ini")), QSettings::IniFormat);
    MainWindow window(remembered, {keysWorkspace()});
    window.show();
    SessionView *const view = window.addSession(std::make_unique<Session>(*settings));
    connect(view, &SessionView::loginRequested, this, [this, view, &window] {
        m_data.connections.askPassword(view->session().settings(), &window,
                                       [view](const Login &login) { view->setLogin(login); });
    });
    const auto button = [&window](const char *name) {
        return window.findChild<QAbstractButton *>(QLatin1String(name));
    };
    // Once there were keys, a notice asks, and no longer the connecting page.
    QTRY_COMPARE_WITH_TIMEOUT(view->summary().level, SessionSummary::Level::Live, 20'000);
    view->setLogin({.user = made.user, .password = QStringLiteral("wrong")});
    QTRY_VERIFY_WITH_TIMEOUT(button("session.enterPassword"), 20'000);
    button("session.enterPassword")->click();
    QTRY_VERIFY(window.findChild<SecretDialog *>());
    auto *const sheet = window.findChild<SecretDialog *>();
    auto *const field = sheet->findChild<QLineEdit *>(QStringLiteral("secrets.password"));
    QVERIFY(field);
    QTest::keyClicks(field, QStringLiteral("right"));
    QTest::keyClick(field, Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(view->session().firstLink()->keys().feed().state(), LiveFeed::State::Live,
                              20'000);
    QCOMPARE(view->session().firstLink()->keys().index().keyCount(), qint64(1));
    QVERIFY(!button("session.enterPassword")->isVisible());
}

ETCDSCOPE_ETCD_TEST_MAIN(TestOpenProfile, QApplication)
#include "tst_openprofile.moc"
