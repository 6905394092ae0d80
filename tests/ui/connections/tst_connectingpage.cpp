// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/systemproxies.h"
#include "core/connections/profiles/profilestore.h"
#include "tests/support/dragposition.h"
#include "tests/support/etcdserver.h"
#include "tests/support/hostname.h"
#include "tests/support/idle.h"
#include "tests/support/nginxfront.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testproxy.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/connections/connectattempt.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDropEvent>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPointer>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// From a typed address to the keys, on the page of a connection that is not up yet, with real servers.
class TestConnectingPage : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_run = std::make_unique<ProgramRun>(*m_folder);
    }
    void cleanup() { m_run.reset(); }
    void aMistakeIsMendedOnThePage_data();
    void aMistakeIsMendedOnThePage();
    void nothingIsTriedWhileThePageWaitsForTlsSettings();
    void certificatesAndAPasswordTakeSevenSteps();
    void connectStaysInPlaceWhileFilesAreTyped();
    void aLoginIsAskedForOnce();
    void nothingIsSavedUnlessItIsWantedAndWorks();
    void aSavedConnectionTakesTheChange();
    void aPasswordDoesNotFollowAnotherAddress();
    void aProxyThatFailsIsNamedAndCanBeLeftOut();
    void theProxyOfTheSystemIsOfferedAndNotTaken();
    void theUserChoosesAmongSeveralCertificates();
    void aCorrectedAddressOfProductionIsProduction();
    void aWorkingConnectionIsNotTested();

private:
    template<class T = QWidget> [[nodiscard]] T *shown(const QString &name) const
    {
        for (T *const part : m_run->window->findChildren<T *>(name)) {
            if (part->isVisible())
                return part;
        }
        return nullptr;
    }
    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }
    [[nodiscard]] QString said() const
    {
        QStringList texts;
        for (const QLabel *label : view() ? view()->connecting().findChildren<QLabel *>() : QList<QLabel *>())
            texts += label->isVisible() ? label->text() : QString();
        return texts.join(u' ').simplified();
    }
    [[nodiscard]] QList<Profile> saved() const
    {
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        return store.profiles();
    }
    void restartWith(const Profile &profile)
    {
        m_run.reset();
        ProfileStore store(m_folder->filePath(u"profiles.json"_s));
        store.load();
        store.add(profile);
        QVERIFY(store.saveNow());
        m_run = std::make_unique<ProgramRun>(*m_folder);
    }
    [[nodiscard]] QString expanded(QString text) const;
    /// Steps between ";": "open ADDRESS", "sees TEXT", "fill FIELD TEXT", "drop FILES", "click BUTTON",
    /// "enter" and "keys".
    void play(const QString &script);
    void act(const QString &verb, const QString &rest);

    TlsCertificates m_certificates{{u"127.0.0.1"_s}, u"root"_s};
    TlsCertificates m_others;
    OpensslFolder m_files;
    EtcdServer m_plain;
    EtcdServer m_login;
    EtcdServer m_tls{{.tls = &m_certificates}};
    EtcdServer m_mutual{{.tls = &m_certificates, .requireClientCertificate = true}};
    std::unique_ptr<NginxFront> m_front;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ProgramRun> m_run;
    int m_steps = 0;
};

void TestConnectingPage::initTestCase()
{
    if (!m_certificates.isValid())
        QSKIP("openssl is not on PATH");
    for (EtcdServer *server : {&m_plain, &m_login, &m_tls, &m_mutual}) {
        QVERIFY(server->start());
        server->etcdctl({"put", "/app/one", "1"});
    }
    for (const EtcdServer *server : {&m_login, &m_mutual}) {
        server->etcdctl({"user", "add", "root:right"});
        server->etcdctl({"user", "grant-role", "root", "root"});
        server->etcdctl({"auth", "enable"});
    }
    m_front = std::make_unique<NginxFront>(
        m_plain.port(),
        "proxy_buffering off; if ($uri !~ ^/etcd/) { return 404; } rewrite ^/etcd(/.*) $1 break;");
    QVERIFY(!NginxFront::isInstalled() || m_front->start());

    const QDir made = QFileInfo(m_certificates.caFile()).dir();
    QVERIFY(QDir(m_files.path("")).mkdir(u"pki"_s));
    QVERIFY(!m_certificates.issueClient(u"stranger"_s).isEmpty() &&
            !m_certificates.issueClient(u"old"_s, -1).isEmpty());
    for (const QString &name : made.entryList({u"*.pem"_s, u"*.key"_s})) {
        QVERIFY(QFile::copy(made.filePath(name), m_files.path("") + u'/' + name));
        if (!name.startsWith(u"client"))
            QVERIFY(QFile::copy(made.filePath(name), m_files.path("pki/") + name));
    }
    QVERIFY(QFile::copy(m_others.caFile(), m_files.path("otherca.pem")) &&
            QFile::copy(m_others.clientFile(), m_files.path("other.pem")) &&
            QFile::copy(m_others.clientKeyFile(), m_files.path("other.key")));
    m_files.write("usage", "extendedKeyUsage=serverAuth");
    QVERIFY(m_files.run({"pkcs8 -topk8 -in client.key -out client-key.pem -passout pass:sesame",
                         "req -new -key client.key -subj /CN=root -out a.csr",
                         "x509 -req -in a.csr -CA ca.pem -CAkey ca.key -extfile usage -out forservers.pem"}));
}

QString TestConnectingPage::expanded(QString text) const
{
    for (const auto &[name, server] :
         {std::pair{"$plain", &m_plain}, {"$login", &m_login}, {"$tls", &m_tls}, {"$mutual", &m_mutual}})
        text.replace(QLatin1String(name), QLatin1String(server->endpoint()));
    return text.replace("$byName"_L1, u"localhost:%1"_s.arg(m_tls.port()))
        .replace("$deaf"_L1, deafAddress())
        .replace("$front"_L1, m_front->url().authority())
        .replace(u'@', m_files.path("") + u'/');
}

void TestConnectingPage::play(const QString &script)
{
    for (const QString &step : expanded(script).split(u"; "_s)) {
        act(step.section(u' ', 0, 0), step.section(u' ', 1));
        if (QTest::currentTestFailed()) {
            qWarning() << "at" << step << "the page says:" << said();
            return;
        }
    }
}

void TestConnectingPage::act(const QString &verb, const QString &rest)
{
    m_steps += verb == u"sees" || verb == u"keys" ? 0 : 1;
    if (verb == u"open") {
        QTest::keyClicks(shown(u"start.endpoint"_s), rest);
        QTest::keyClick(shown(u"start.endpoint"_s), Qt::Key_Return);
        ++m_steps;
    } else if (verb == u"sees") {
        QTRY_VERIFY_WITH_TIMEOUT(said().contains(rest) && !view()->connecting().attempt().isTesting(),
                                 30'000);
        QCOMPARE(namelessWidgets(view()->connecting()) + misnamedButtons(view()->connecting()), QString());
        QVERIFY(!QApplication::activeModalWidget());
        if (const QString folder = qEnvironmentVariable("ETCDSCOPE_PICTURES"); !folder.isEmpty()) {
            QTest::qWait(300);
            m_run->window->grab().save(u"%1/%2%3-%4.png"_s
                                           .arg(folder, QLatin1String(QTest::currentTestFunction()),
                                                QLatin1String(QTest::currentDataTag()))
                                           .arg(m_steps));
        }
    } else if (verb == u"fill") {
        const QString name = u"connect."_s + rest.section(u' ', 0, 0);
        QTRY_VERIFY(shown<QLineEdit>(name));
        shown<QLineEdit>(name)->setFocus();
        shown<QLineEdit>(name)->selectAll();
        QTest::keyClicks(shown<QLineEdit>(name), rest.section(u' ', 1));
    } else if (verb == u"drop") {
        QList<QUrl> urls;
        for (const QString &path : rest.split(u' '))
            urls += QUrl::fromLocalFile(path);
        QMimeData data;
        data.setUrls(urls);
        QDragEnterEvent enter(DragPosition(9, 9), Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, {});
        QDropEvent drop({9, 9}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&view()->connecting(), &enter);
        QApplication::sendEvent(&view()->connecting(), &drop);
        QCOMPARE(drop.dropAction(), Qt::CopyAction);
        QTRY_VERIFY(!said().contains(u"Reading files"));
    } else if (verb == u"click") {
        QTRY_VERIFY(shown<QAbstractButton>(rest));
        shown<QAbstractButton>(rest)->click();
    } else if (verb == u"enter") {
        QVERIFY(view()->connecting().isAncestorOf(m_run->window->focusWidget()));
        QTest::keyClick(m_run->window->focusWidget(), Qt::Key_Return);
    } else {
        QCOMPARE(verb, u"keys"_s);
        QTRY_VERIFY_WITH_TIMEOUT(view() && view()->summary().level == SessionSummary::Level::Live &&
                                     m_run->window->tabs().size() == 1,
                                 30'000);
        QVERIFY(view()->session().firstLink()->keys().index().find("/app/one"));
        QVERIFY(!view()->connecting().isVisible() && shown(u"status.state"_s));
        QVERIFY(view()->workspace("keys")->isAncestorOf(m_run->window->focusWidget()));
        QCOMPARE(m_run->said(), QString());
    }
}

void TestConnectingPage::aMistakeIsMendedOnThePage_data()
{
    QTest::addColumn<QString>("script");
    const auto row = [](const char *name, const QString &script) { QTest::newRow(name) << script; };
    const QString mutual = u"open https://$mutual; sees The server also asks for a client certificate; "_s;
    const QString mend = u"; drop @client.pem @client.key; enter"_s;
    row("wrong port", u"open $deaf; sees Nothing is listening; fill address $plain; enter"_s);
    row("invalid address",
        u"open $deaf; sees Nothing is listening; fill address a:b:c; enter; sees is not valid; fill address $plain; enter"_s);
    row("https to http", u"open https://$plain; sees uses plain HTTP; enter"_s);
    row("http to https", u"open $tls; sees uses TLS; enter; sees was issued by; drop @ca.pem; enter"_s);
    row("http to https with files",
        u"open $mutual; sees uses TLS; drop @ca.pem @client.pem @client.key; enter"_s);
    row("no CA", u"open https://$tls; sees Choose that CA's file; fill authority @ca.pem; enter"_s);
    row("no CA at hand",
        u"open https://$tls; sees was issued by; click connect.showCertificate; click test.accepts"_s);
    row("wrong CA",
        u"open https://$tls; sees was issued by; drop @otherca.pem; enter; sees not signed by the chosen CA; drop @ca.pem; enter"_s);
    row("key as CA",
        u"open https://$tls; sees was issued by; fill authority @ca.key; enter; sees cannot be used; sees This is a key; fill authority @ca.pem; enter"_s);
    row("wrong name",
        u"open https://$byName; sees was issued by; drop @ca.pem; enter; sees server name: 127.0.0.1; fill serverName 127.0.0.1; enter"_s);
    row("no client certificate",
        mutual + u"drop @ca.pem; enter; sees Choose your client certificate"_s + mend);
    row("no key",
        mutual +
            u"drop @ca.pem @client.pem; enter; sees cannot be used; sees has no key; drop @client.key; enter"_s);
    row("wrong key",
        mutual +
            u"drop @ca.pem @client.pem; fill key @stranger.key; enter; sees cannot be used; sees does not match the certificate"_s +
            mend);
    row("client of another CA",
        mutual + u"drop @ca.pem @other.pem @other.key; enter; sees Check that the cluster trusts"_s + mend);
    row("expired client",
        mutual +
            u"drop @ca.pem @old.pem @old.key; enter; sees rejected the client certificate; sees expired on"_s +
            mend);
    row("client for servers",
        mutual +
            u"drop @ca.pem @forservers.pem @client.key; enter; sees certificate is valid only for servers"_s +
            mend);
    row("encrypted key",
        mutual +
            u"drop @ca.pem @client.pem @client-key.pem; fill passphrase no; enter; sees cannot be used; sees passphrase is wrong; fill passphrase sesame; enter"_s);
    row("no user in the certificate",
        mutual +
            u"drop @ca.pem @stranger.pem @stranger.key; enter; sees “stranger”, is not an etcd user; fill user root; fill password right; enter"_s);
    row("no user in a pasted line",
        u"open etcdctl --endpoints https://$mutual --cacert @ca.pem --cert @stranger.pem --key @stranger.key; sees “stranger”, is not an etcd user; fill user root; fill password right; enter"_s);
    row("no login", u"open $login; sees requires a user; fill user root; fill password right; enter"_s);
    row("wrong password",
        u"open etcdctl --endpoints $login --user root:no; sees password is wrong; fill password still no; enter; sees password is wrong; fill password right; enter"_s);
    if (NginxFront::isInstalled())
        row("base path", u"open $front; sees is not etcd; fill basePath /etcd; enter"_s);
}

void TestConnectingPage::aMistakeIsMendedOnThePage()
{
    QFETCH(const QString, script);
    play(script + u"; keys"_s);
    QTRY_COMPARE(saved().size(), 1);
    QCOMPARE(view()->session().settings().profile, saved().first().id);
}

void TestConnectingPage::nothingIsTriedWhileThePageWaitsForTlsSettings()
{
    play(u"open $tls; sees uses TLS; sees Not connected to"_s);
    QCOMPARE(view()->session().state(), Session::State::Closed);
    QSignalSpy sent(&view()->session().network(), &NetworkAccess::operationStarted);
    QVERIFY(!sent.wait(2'000)); // several of the session's first pauses
    play(u"enter; sees was issued by; drop @ca.pem; enter; keys"_s);
}

void TestConnectingPage::certificatesAndAPasswordTakeSevenSteps()
{
    m_steps = 0;
    play(
        u"open https://$mutual; sees was issued by; drop @pki; enter; sees not an etcd user; fill user root; fill password right; enter; keys"_s);
    QCOMPARE(m_steps, 7);
    QTRY_COMPARE(saved().size(), 1);
    QCOMPARE(saved().first().tls.files(),
             expanded(u"@pki/ca.pem @pki/stranger.pem @pki/stranger.key"_s).split(u' '));
    QCOMPARE(saved().first().user, u"root"_s);
    QFile file(m_folder->filePath(u"profiles.json"_s));
    QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains("right"));
}

void TestConnectingPage::connectStaysInPlaceWhileFilesAreTyped()
{
    play(u"open https://$mutual; sees asks for a client certificate"_s);
    const auto place = [this] {
        waitUntilIdle();
        return shown(u"connect.connect"_s)->mapToGlobal(QPoint());
    };
    const QPoint before = place();
    play(u"fill authority @ca.pem; fill certificate @client.pem; fill key @client.key"_s);
    QTRY_VERIFY(shown(u"connect.authority.note"_s) && shown(u"connect.certificate.note"_s));
    QCOMPARE(place(), before);
    play(u"sees asks for a client certificate; click connect.connect; keys"_s);
}

void TestConnectingPage::aLoginIsAskedForOnce()
{
    play(u"open $login; sees requires a user"_s);
    QCOMPARE(m_run->said(), QString());
    QVERIFY(!shown(u"status.state"_s) && !shown(u"session.rail.keys"_s));
    QCOMPARE(m_run->window->focusWidget(), shown(u"connect.user"_s));
    play(u"fill user root; fill password wrong; enter; sees password is wrong"_s);
    QCOMPARE(shown<QLineEdit>(u"connect.user"_s)->text(), u"root"_s);
    QCOMPARE(shown<QLineEdit>(u"connect.password"_s)->selectedText(), u"wrong"_s);
    // The requests and the cluster's health need no login.
    play(u"click connect.log; click connect.cluster"_s);
    QVERIFY(shown(u"log.table"_s));
    QVERIFY(view()->workspace("cluster")->isVisible());
    play(u"click session.rail.keys; sees password is wrong; click connect.continue"_s);
    QVERIFY(view()->workspace("keys")->isVisible());
}

void TestConnectingPage::nothingIsSavedUnlessItIsWantedAndWorks()
{
    play(u"open $login; sees requires a user; fill user root; fill password wrong; enter; sees is wrong"_s);
    const QPointer<SessionView> before = view();
    play(u"click connect.save; fill password right; enter; keys"_s);
    QCOMPARE(view(), before.data());
    m_run.reset();
    QVERIFY(saved().isEmpty());
}

void TestConnectingPage::aSavedConnectionTakesTheChange()
{
    Profile profile;
    profile.name = u"payments"_s;
    profile.folder = {u"eu"_s};
    profile.endpoints = {m_tls.url().toString()};
    profile.autoOpen = true;
    restartWith(profile);
    play(u"sees was issued by; drop @otherca.pem; enter; sees not signed by the chosen CA"_s);
    QVERIFY(!shown(u"connect.save"_s) && !saved().first().tls.isSet());
    play(u"drop @ca.pem; fill authority @ca.pem; enter; keys"_s);
    m_run.reset();
    profile.id = saved().first().id;
    profile.tls.authorityFile = m_files.path("ca.pem");
    QVERIFY(saved() == QList{profile});
}

void TestConnectingPage::aProxyThatFailsIsNamedAndCanBeLeftOut()
{
    QTcpServer proxy;
    QVERIFY(proxy.listen(QHostAddress::LocalHost));
    connect(&proxy, &QTcpServer::newConnection, &proxy, [&proxy] {
        QTcpSocket *const caller = proxy.nextPendingConnection();
        connect(caller, &QTcpSocket::readyRead, caller, [caller] {
            caller->write("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n");
            caller->disconnectFromHost();
        });
    });
    Profile profile;
    profile.name = u"proxied"_s;
    profile.autoOpen = true;
    profile.endpoints = {m_plain.url().toString()};
    profile.proxy = {ProxySettings::Kind::Http, u"127.0.0.1"_s, proxy.serverPort(), {}};
    restartWith(profile);
    play(u"sees set to use the proxy 127.0.0.1:%1"_s.arg(proxy.serverPort()));
    QVERIFY(!said().contains(u"Nothing is listening"));
    QCOMPARE(shown<QAbstractButton>(u"connect.connect"_s)->text(), u"Connect &Without Proxy"_s);
    play(u"enter; keys"_s);
    QTRY_COMPARE(saved().first().proxy.kind, ProxySettings::Kind::None);
}

void TestConnectingPage::theProxyOfTheSystemIsOfferedAndNotTaken()
{
#ifdef Q_OS_LINUX
    const TestProxy proxy(TestProxy::Kind::Http);
    const HostName host("offered.test", {"127.0.0.2"}); // etcd listens only where the proxy leads
    Profile profile;
    profile.name = u"stored"_s;
    profile.autoOpen = true;
    profile.endpoints = {u"http://offered.test:%1"_s.arg(m_plain.port())};
    restartWith(profile);
    const QNetworkProxy named(QNetworkProxy::HttpProxy, u"127.0.0.1"_s, proxy.port());
    useCachedProxies([named](const QNetworkProxyQuery &) { return QList{named}; });
    play(u"sees Nothing is listening; enter; sees The proxy 127.0.0.1:%1 was not used"_s.arg(proxy.port()));
    QCOMPARE(shown<QAbstractButton>(u"connect.connect"_s)->text(), u"C&onnect"_s);
    play(u"enter; sees was not used"_s);
    QCOMPARE(proxy.targets(), QByteArrayList());
    QCOMPARE(shown<QAbstractButton>(u"connect.fix"_s)->text(), u"Use Proxy 127.0.0.1:%1"_s.arg(proxy.port()));
    shown<QAbstractButton>(u"connect.fix"_s)->click();
    play(u"keys"_s);
    QVERIFY(!proxy.targets().isEmpty());
    const ProxySettings chosen{ProxySettings::Kind::Http, u"127.0.0.1"_s, proxy.port(), {}};
    QTRY_VERIFY(saved().first().proxy == chosen);
#else
    QSKIP("needs a host name of its own");
#endif
}

void TestConnectingPage::aPasswordDoesNotFollowAnotherAddress()
{
    play(
        u"open etcdctl --endpoints $deaf --user root:right; sees Nothing is listening; fill address $login; enter; sees requires a user"_s);
    QCOMPARE(shown<QLineEdit>(u"connect.user"_s)->text(), u"root"_s);
    play(u"fill password right; enter; keys"_s);
}

void TestConnectingPage::theUserChoosesAmongSeveralCertificates()
{
    play(
        u"open https://$mutual; sees was issued by; drop @ca.pem @ca.key @client.pem @client.key @stranger.pem @stranger.key"_s);
    auto *const choice = shown<QComboBox>(u"connect.clients"_s);
    QVERIFY(choice);
    QCOMPARE(choice->count(), 2);
    QCOMPARE(shown<QLineEdit>(u"connect.certificate"_s)->text(), QString());
    QCOMPARE(m_run->window->focusWidget(), choice);
    QTest::keyClick(choice, Qt::Key_Down);
    play(u"enter; keys"_s);
    QCOMPARE(view()->session().user(), QByteArray("root"));
}

void TestConnectingPage::aCorrectedAddressOfProductionIsProduction()
{
    Profile profile;
    profile.endpoints = {m_plain.url().toString()};
    profile.environment.kind = Environment::Kind::Production;
    profile.readOnly = true;
    restartWith(profile);
    play(u"open $deaf; sees Nothing is listening; fill address $plain; enter; keys"_s);
    QVERIFY(view()->session().isReadOnly() && view()->session().settings().environment.isProduction());
}

void TestConnectingPage::aWorkingConnectionIsNotTested()
{
    play(u"open $plain; keys"_s);
    QVERIFY(!view()->connecting().attempt().test() && !view()->findChild<QWidget *>(u"connect.address"_s));
    m_run.reset();
    QVERIFY(saved().isEmpty());
}

static int runConnectingPage(int argc, char **argv)
{
    if (const int code = etcdscope::detail::skipCodeWithoutEtcd())
        return code;
    qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nowhere"); // no keychain of whoever runs this
    return etcdscope::runTestClass<TestConnectingPage, QApplication>(argc, argv);
}

static const etcdscope::RegisteredTest registeredConnectingPage(__FILE__, runConnectingPage);

#include "tst_connectingpage.moc"
