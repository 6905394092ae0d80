// SPDX-License-Identifier: Apache-2.0
#include "app/cli/connectionnames.h"
#include "app/connections/healthchecks.h"
#include "app/storage/healthstore.h"
#include "app/storage/workshelf.h"
#include "core/client/net/token.h"
#include "core/commands/shellcommand.h"
#include "core/connections/profiles/profilejson.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/ui/connections/tunnel/loginfixture.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/tokentext.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/errortext.h"

#include <QApplication>
#include <QComboBox>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QNetworkReply>
#include <QPushButton>

#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Signing in with a token that the user was given, at a real etcd and in the dialogs.
class TestTokenLogin : public QObject
{
    Q_OBJECT

private slots:
    void pastedTokensAreCleaned();
    void aTokenSignsInUntilItIsRefused_data();
    void aTokenSignsInUntilItIsRefused();
    void anExpiredTokenSignsTheTabOut();
    void theFormSavesTheTokenForItsAddressAlone();
    void anExpiredTokenIsAskedForAgain();
    void signingInOffersTheTokenOfTheEnvironment();

private:
    static QString tokenOf(const EtcdServer &etcd)
    {
        QNetworkAccessManager network;
        const QJsonObject login{{u"name"_s, u"ada"_s}, {u"password"_s, u"pw"_s}};
        QNetworkRequest request(etcd.url().resolved(QUrl(u"/v3/auth/authenticate"_s)));
        request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
        QNetworkReply *const reply = network.post(request, QJsonDocument(login).toJson());
        if (!QTest::qWaitFor([reply] { return reply->isFinished(); }, 20'000))
            return {};
        return QJsonDocument::fromJson(reply->readAll()).object().value(u"token").toString();
    }
    static QString expiredToken()
    {
        const QJsonObject claims{{u"username"_s, u"ada"_s}, {u"exp"_s, 1'000'000'000}};
        return u"e30.%1.c2ln"_s.arg(QLatin1String(QJsonDocument(claims).toJson().toBase64(
            QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals)));
    }
    static Profile withToken()
    {
        Profile profile;
        profile.id = QUuid::createUuid();
        profile.endpoints = {u"127.0.0.1:1"_s};
        profile.usesToken = true;
        return profile;
    }
};

void TestTokenLogin::pastedTokensAreCleaned()
{
    for (const QString &pasted : {u" ab.12\r\n"_s, u"Bearer ab.12"_s, u"\"ab.12\""_s, u"ab\n.12"_s})
        QCOMPARE(cleanToken(pasted), u"ab.12"_s);
    QVERIFY(!isToken(u"ab…12"_s));
    QVERIFY(tokenProblem(QString(maxTokenLength + 1, u'a')).contains(u"limit"));
    QCOMPARE(TokenClaims::of(expiredToken()).user, u"ada"_s);
    QVERIFY(refusedTokenText(expiredToken()).startsWith(u"The token expired on 2001-09-0"));
    QVERIFY(!profileFromJson({}).usesToken);
    QVERIFY(profileFromJson(profileToJson(withToken())).usesToken);
}

void TestTokenLogin::aTokenSignsInUntilItIsRefused_data()
{
    QTest::addColumn<bool>("isJwt");
    QTest::addColumn<bool>("usesGateway");
    QTest::newRow("simple, gRPC") << false << false;
    QTest::newRow("simple, gateway") << false << true;
    QTest::newRow("JWT, gRPC") << true << false;
    QTest::newRow("JWT, gateway") << true << true;
}

void TestTokenLogin::aTokenSignsInUntilItIsRefused()
{
    QFETCH(const bool, isJwt);
    QFETCH(const bool, usesGateway);
    const QTemporaryDir folder;
    QFile key(folder.filePath(u"key"_s));
    QVERIFY(key.open(QIODevice::WriteOnly) && key.write("a key of this test") > 0 && key.flush());
    EtcdServer etcd(
        {.arguments = {u"--bcrypt-cost=4"_s,
                       isJwt ? u"--auth-token=jwt,sign-method=HS256,priv-key=%1,ttl=10m"_s.arg(key.fileName())
                             : u"--auth-token=simple"_s}});
    QVERIFY(etcd.start());
    EtcdAccounts accounts(etcd);
    QVERIFY(accounts.run({"put", "/k", "v"}) && accounts.addRole("all", "") &&
            accounts.add("ada", "pw", "all") && accounts.enable());

    SessionSettings settings = settingsFor({etcd.url()});
    settings.transport = usesGateway ? Transport::Gateway : Transport::Grpc;
    settings.login.token = u"wrong.1"_s;
    QCOMPARE(outcome(settings), u"Authentication TokenRefused"_s);
    Session session(settings);
    QSignalSpy refused(&session, &Session::loginRefused);
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(refused.size(), 1, 20'000);

    QCOMPARE(errorText(refused[0][0].value<Error>()).section(u'.', 0, 0), u"The login is no longer valid"_s);

    settings.login.token = tokenOf(etcd);
    QCOMPARE(outcome(settings), u"works"_s);
    session.setLogin(settings.login);
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 20'000);
    QCOMPARE(session.firstLink()->keys().index().keyCount(), 1);
    QCOMPARE(session.user(), QByteArray(isJwt ? "ada" : ""));
    const QString command = etcdctlCommand("member list", etcdctlAccess(session));
    QVERIFY(command.startsWith(u"ETCDCTL_AUTH_JWT_TOKEN=\"${ETCD_TOKEN:?}\" env "));
    QVERIFY(!command.contains(settings.login.token));
    QCOMPARE(refused.size(), 1);

    // A new password voids both kinds of token.
    QVERIFY(!etcd.etcdctl({"--user=root:rootpw", "user", "passwd", "ada", "--interactive=false"}, "pw\n")
                 .isEmpty());
    session.refresh();
    QTRY_COMPARE_WITH_TIMEOUT(refused.size(), 2, 20'000);
    session.setLogin({.user = {}, .password = {}, .token = tokenOf(etcd)});
    QVERIFY(accounts.run({"put", "/l", "v"}, true));
    QTRY_COMPARE_WITH_TIMEOUT(session.firstLink()->keys().index().keyCount(), 2, 20'000);
    QCOMPARE(refused.size(), 2);
}

void TestTokenLogin::anExpiredTokenSignsTheTabOut()
{
    const QTemporaryDir folder;
    QFile key(folder.filePath(u"key"_s));
    QVERIFY(key.open(QIODevice::WriteOnly) && key.write("a key of this test") > 0 && key.flush());
    EtcdServer etcd(
        {.arguments = {u"--bcrypt-cost=4"_s,
                       u"--auth-token=jwt,sign-method=HS256,priv-key=%1,ttl=10s"_s.arg(key.fileName())}});
    QVERIFY(etcd.start());
    EtcdAccounts accounts(etcd);
    QVERIFY(accounts.run({"put", "/k", "v"}) && accounts.add("ada", "pw", "root") && accounts.enable());
    SessionSettings settings = settingsFor({etcd.url()});
    settings.api = Profile::ApiChoice::V3;
    settings.login = {u"ada"_s, u"pw"_s};
    LoginFixture saved;
    HealthStore store({});
    HealthChecks checks(store, saved.connections);
    const DrivenWindow w({keysWorkspace(), clusterWorkspace()}, settings);
    checks.addTab(*w.view);
    const auto health = [&] { return store.record(shelfName(w.view->session().settings())).health; };
    const SessionSummary &summary = w.view->summary();
    QVERIFY(w.trigger("keys.goto"));
    QTest::keyClicks(w.window.focusWidget(), u"/k"_s);
    QTest::keyClick(w.window.focusWidget(), Qt::Key_Return);
    QVERIFY(w.type("valueText", "edited"));

    // Nothing is done in the tab while the token expires.
    const QSignalSpy asked(w.view, &SessionView::loginRequested);
    const QWidget *const editor = w.window.focusWidget();
    w.view->setLogin({.user = {}, .password = {}, .token = tokenOf(etcd)});
    ETCDSCOPE_SOON(summary.state == u"signed out" && w.says("window.tabAlert", "Signed out"));
    QCOMPARE(summary.level, SessionSummary::Level::Error);
    QCOMPARE(summary.user, QString());
    ETCDSCOPE_SOON(health().words == u"Signed out");
    QVERIFY(asked.isEmpty() && w.window.focusWidget() == editor);
    QVERIFY(w.click("window.tabAlert"));
    QCOMPARE(asked.size(), 1);

    QVERIFY(w.trigger("view.cluster"));
    ETCDSCOPE_SOON(w.says("findings", "This tab is signed out.") && w.says("clusterVerdict", "not checked"));
    // Older servers tell their status to anybody.
    ETCDSCOPE_SOON(
        w.lists("clusterMembers", "not signed in", "Role unknown") ||
        (w.lists("clusterMembers", "Leader") && !w.lists("clusterMembers", "Leader", "not signed in")));
    QVERIFY(!w.says("findings", "may not read the status") && !w.says("findings", "no longer valid"));
    QVERIFY(w.trigger("view.keys") && w.trigger("keys.save") && w.click("saveConfirm"));
    ETCDSCOPE_SOON(w.says("keyMessage", "Sign in and retry"));

    w.view->setLogin(settings.login);
    ETCDSCOPE_SOON(summary.level == SessionSummary::Level::Live && summary.user == u"ada" &&
                   !w.part("window.tabAlert") && health().verdict == KnownHealth::Verdict::Well);
    QVERIFY(!w.has("keyMessage"));
    QCOMPARE(w.view->session().firstLink()->keys().drafts().size(), 1);
}

void TestTokenLogin::theFormSavesTheTokenForItsAddressAlone()
{
    LoginFixture saved;
    Profile filled = withToken();
    filled.usesToken = false;
    filled.user = u"ada"_s;
    ProfileForm *const form = saved.connections.create(filled, &saved.window);
    const QUuid id = form->profile().id;
    QVERIFY(!controlOf<QLineEdit>(form, "form.token")->isVisible());
    controlOf<QComboBox>(form, "form.method")->setCurrentIndex(1);
    QVERIFY(!controlOf<QLineEdit>(form, "form.user")->isVisible());
    controlOf<QLineEdit>(form, "form.token")->setText(u"Bearer secret.7"_s);
    controlOf<QPushButton>(form, "form.save")->click();
    QTRY_COMPARE(saved.saved(id, SecretKind::Token).value_or(QString()), u"secret.7"_s);
    Login login;
    saved.connections.prepare(id, {}, &saved.window,
                              [&login](const SessionSettings &settings) { login = settings.login; });
    QTRY_COMPARE(login.token, u"secret.7"_s);
    QCOMPARE(login.user, QString());

    saved.connections.edit(id, &saved.window);
    auto *const edit = qobject_cast<ProfileForm *>(saved.shown("form"));
    Profile moved;
    moved.endpoints = {u"127.0.0.1:2"_s};
    edit->take(moved, std::nullopt);
    controlOf<QPushButton>(edit, "form.save")->click();
    QTRY_VERIFY(!saved.saved(id, SecretKind::Token));
}

void TestTokenLogin::anExpiredTokenIsAskedForAgain()
{
    LoginFixture saved;
    const Profile profile = withToken();
    saved.store.add(profile);
    (void)saved.keychain.write({.profile = profile.id, .kind = SecretKind::Token}, expiredToken());
    QString token;
    saved.connections.prepare(profile.id, {}, &saved.window,
                              [&token](const SessionSettings &settings) { token = settings.login.token; });
    QTRY_VERIFY(saved.shown("secrets"));
    const QDialog *const dialog = saved.shown("secrets");
    QCOMPARE(controlOf<QLabel>(dialog, "secrets.remark")->text(), u"The saved token has expired."_s);
    QVERIFY(!controlOf<QPushButton>(dialog, "secrets.open")->isEnabled());
    controlOf<QLineEdit>(dialog, "secrets.token")->setText(u"new.8"_s);
    controlOf<QPushButton>(dialog, "secrets.open")->click();
    QTRY_COMPARE(token, u"new.8"_s);
    QCOMPARE(saved.saved(profile.id, SecretKind::Token).value_or(QString()), token);
}

void TestTokenLogin::signingInOffersTheTokenOfTheEnvironment()
{
    QProcessEnvironment environment;
    environment.insert(u"ETCDCTL_AUTH_JWT_TOKEN"_s, u"shell.9"_s);
    LoginFixture saved(environment);
    SessionSettings settings = settingsFor({QUrl(u"http://127.0.0.1:1"_s)});
    Login login;
    saved.connections.askPassword(settings, &saved.window,
                                  [&login](const Login &entered) { login = entered; });
    QTRY_VERIFY(saved.shown("secrets"));
    controlOf<QPushButton>(saved.shown("secrets"), "secrets.open")->click();
    QCOMPARE(login.token, u"shell.9"_s);

    settings.isFromOthers = true;
    saved.connections.askPassword(settings, &saved.window, [](const Login &) {});
    QTRY_VERIFY(saved.shown("secrets"));
    QCOMPARE(controlOf<QLineEdit>(saved.shown("secrets"), "secrets.token")->text(), QString());
}

ETCDSCOPE_ETCD_TEST_MAIN(TestTokenLogin, QApplication)
#include "tst_tokenlogin.moc"
