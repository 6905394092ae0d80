// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/access/permissionmatrix.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/closing.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QApplication>
#include <QModelIndex>
#include <QModelIndexList>
#include <QTableView>
#include <QTest>

#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Users and roles through the window, on a real server. etcdctl and python-etcd try what they allow.
class TestAccessWindow : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        EtcdOptions options = EtcdServer::hasV2() ? v2Options() : EtcdOptions();
        options.arguments += u"--bcrypt-cost=4"_s;
        m_server = std::make_unique<EtcdServer>(options);
        QVERIFY(m_server->start());
    }
    void cleanup() { w.reset(); }

    void authenticationIsEnabledUsedAndDisabled_data() { bothTransports(); }
    void authenticationIsEnabledUsedAndDisabled()
    {
        QFETCH(const Transport, transport);
        QVERIFY(works("user add root --no-password") &&
                works("user add idle:pw")); // this root could never sign in
        open(settingsAt(m_server->port(), transport));
        QString log;
        connect(&w->view->session().network(), &NetworkAccess::operationFinished, w->view,
                [&log](const Operation &call) {
                    log += QString::fromUtf8(call.key) + call.error.value_or(Error()).toString();
                });
        addAlice();
        QVERIFY(w->trigger("access.enable") && w->says("accountDanger", "lose all access: idle") &&
                confirmPassword("secret-r"));
        QVERIFY(w->says("accessState", "enabled") && !works("get /app/a"));
        QVERIFY(works("--user=alice:secret-a get /app/a") && !works("--user=alice:secret-a put /app/a 1") &&
                works("--user=root:secret-r put /b 1"));
        ETCDSCOPE_SOON(w->view->session().firstLink()->keys().index().find("/b") &&
                       w->view->summary().user == u"root");

        QVERIFY(w->select("accessList", "root|root") && w->trigger("access.delete") &&
                w->says("accountProblem", "are required"));
        QVERIFY(w->trigger("access.password") && confirmPassword("secret-2") &&
                works("--user=root:secret-2 get /b"));
        QVERIFY(w->trigger("access.newUser") && w->type("accountName", "robot") &&
                w->click("accountNoPassword") && w->confirm("account"));
        QVERIFY(w->trigger("access.password") && w->type("accountPassword", "secret") &&
                w->type("accountRepeated", "secret") && w->click("accountConfirm"));
        ETCDSCOPE_SOON(w->says("accessMessage", "added without a password"));
        QVERIFY(w->trigger("access.delete") && w->confirm("account") &&
                !works("--user=root:secret-2 user get robot"));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        QVERIFY(w->trigger("access.disable") && w->confirm("account", true));
        QVERIFY(w->says("accessState", "disabled") && works("put /b 2"));
        QVERIFY(log.contains(u"alice") && !log.contains(u"secret"));
        w.reset();
    }

    void theAnswersAreThoseOfTheServer()
    {
        for (const char *command :
             {"put /app/a 1", "put /app/secret/x 1", "role add odd", "role grant-permission odd readwrite /k",
              "role grant-permission odd readwrite /k /n", "role grant-permission odd --from-key read ~",
              "role grant-permission odd --prefix write /w\xff", "role add wide",
              "role grant-permission wide --prefix read /"})
            QVERIFY(works(command));
        open(settingsAt(m_server->port()));
        addAlice();
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw"));
        QVERIFY(w->trigger("access.exclude") && w->type("permissionKey", "/app/secret/"));
        QVERIFY(w->says("accountEffect", "Denied keys: /app/secret/x\nKeys still allowed: /app/a\n") &&
                w->confirm("account"));
        QVERIFY(w->type("questionKey", "/l") && w->says("mayWriteWhy", "odd would") &&
                w->click("mayWriteGive"));
        QVERIFY(w->says("accountEffect", "~ and all later keys") && w->confirm("account"));
        // etcd would keep the old permission, because another one has the same first key.
        QVERIFY(press("odd, /k to /n (exclusive): read, write") && w->choose("permissionUses", "Read") &&
                w->confirm("account"));
        QVERIFY(w->says("mayWrite", "no") && w->says("mayReadWhy", "Through odd"));
        QVERIFY(cell("odd, /k to /n (exclusive): read").data(PermissionMatrix::DecidesRole).toBool());

        for (const QByteArray key : {"/app", "/app/", "/app/a", "/app/secret", "/app/secret/x",
                                     "/app/secret0", "/k", "/l", "/n", "/w\xff\xff", "/x", "~z"}) {
            QVERIFY(w->type("questionKey", printable(key).toUtf8()) && w->choose("questionExtent", "This"));
            QVERIFY2(w->says("mayRead", "yes") == works("--user=alice:secret-a get " + key), key.constData());
            QVERIFY2(w->says("mayWrite", "yes") == works("--user=alice:secret-a put " + key + " 1"),
                     key.constData());
            QVERIFY(w->choose("questionExtent", "As Prefix"));
            QVERIFY2(w->says("mayRead", "yes") == works("--user=alice:secret-a get --prefix " + key),
                     key.constData());
        }
        QVERIFY(w->type("questionKey", "/app/") && w->says("mayRead", "partly"));

        const QAbstractItemModelTester tester(w->part<QTableView>("matrix")->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        QVERIFY(press("odd, /k (single key): read, write") && w->choose("permissionUses", "None") &&
                w->confirm("account") && !works("--user=alice:secret-a put /k 1"));
        QVERIFY(press("odd, alice has this role: yes") && w->says("accountEffect", "loses read access") &&
                w->confirm("account") && !works("--user=alice:secret-a get /l"));
        QVERIFY(w->trigger("access.permit") && w->choose("permissionExtent", "All keys") &&
                w->confirm("account") && works("--user=alice:secret-a get --from-key \x01"));
        QVERIFY(w->click("matrixByUser") && cell("alice, / (prefix): read").isValid());
    }

    void grantOnlyAdds()
    {
        for (const char *command :
             {"put /app/a 1", "role add editor", "role grant-permission editor --prefix write /app/"})
            QVERIFY(works(command));
        open(settingsAt(m_server->port()));
        QVERIFY(w->select("accessList", "editor"));
        QVERIFY(w->type("questionKey", "/app/a"));
        QVERIFY(w->trigger("access.permit"));
        QTest::keyClick(w->part("permissionKey"), Qt::Key_Return);
        ETCDSCOPE_SOON(!w->part("accountConfirm"));
        const QByteArray both =
            "Role editor KV Read: [/app/, /app0) (prefix /app/) KV Write: [/app/, /app0) (prefix /app/)";
        QCOMPARE(permissionsOf("editor"), both);

        QVERIFY(w->trigger("access.permit"));
        for (const char *uses : {"Read", "Write"}) {
            QVERIFY(w->choose("permissionUses", uses));
            QVERIFY(w->says("accountProblem", "To take access away"));
            QVERIFY(!w->part("accountConfirm")->isEnabled());
        }
    }

    void aPermissionCreatesItsRole()
    {
        open(settingsAt(m_server->port()));
        for (const char *role : {"readers", "read"}) { // the second name begins the first
            QVERIFY(w->trigger("access.permit") && w->type("accountRole", role) &&
                    w->type("permissionKey", "/app/"));
            QVERIFY(w->says("accountEffect", "will be created") && w->confirm("account"));
            QVERIFY(permissionsOf(role).contains("KV Read: [/app/, /app0)"));
        }
        QVERIFY(w->trigger("access.permit") && w->type("accountRole", "read") &&
                w->type("permissionKey", "/b/"));
        QVERIFY(!w->says("accountEffect", "will be created") && w->confirm("account"));
        QVERIFY(permissionsOf("read").contains("[/app/, /app0) (prefix /app/) [/b/, /b0)"));
    }

    void anotherSpellingOfAllKeysTakesNothingAway()
    {
        QVERIFY(works("role add editor"));
        m_server->etcdctl({"role", "grant-permission", "editor", "--prefix", "readwrite", ""});
        open(settingsAt(m_server->port()));
        QVERIFY(w->select("accessList", "editor"));
        QVERIFY(w->trigger("access.permit"));
        QVERIFY(w->choose("permissionExtent", "Key range"));
        QVERIFY(w->type("permissionKey", "\\x00"));
        QVERIFY(w->says("accountProblem", "already has"));
    }

    void theButtonNamesWhatIsTakenAway()
    {
        QVERIFY(works("role add editor"));
        QVERIFY(works("role grant-permission editor --prefix readwrite /app/"));
        open(settingsAt(m_server->port()));
        QVERIFY(w->select("accessList", "editor"));
        const auto buttonFor = [this](const char *uses) {
            return w->choose("permissionUses", uses) ? w->part<QAbstractButton>("accountConfirm")->text()
                                                     : QString();
        };
        QVERIFY(w->trigger("access.exclude"));
        QCOMPARE(buttonFor("Read"), u"Revoke Access"_s);
        QVERIFY(w->click("accountCancel"));

        QVERIFY(press("editor, /app/ (prefix): read, write"));
        QCOMPARE(buttonFor("None"), u"Revoke Permission"_s);
        QCOMPARE(buttonFor("Write"), u"Revoke Read Access"_s);
        QCOMPARE(buttonFor("Read"), u"Revoke Write Access"_s);
        QVERIFY(w->confirm("account"));
        QCOMPARE(permissionsOf("editor"), "Role editor KV Read: [/app/, /app0) (prefix /app/) KV Write:");

        QVERIFY(press("editor, /app/ (prefix): read"));
        QCOMPARE(buttonFor("Write"), u"Revoke Read, Grant Write"_s);
        QCOMPARE(buttonFor("Read, write"), u"Grant"_s);
    }

    void aRightThatOthersTookStaysAway()
    {
        open(settingsAt(m_server->port()));
        addAlice();
        QVERIFY(w->trigger("access.exclude") && w->type("permissionKey", "/app/secret/"));
        QVERIFY(works("role revoke-permission reader --prefix /app/") && w->click("accountConfirm"));
        QCOMPARE(ClosingLoss::of({w->view}).jobs.size(), 1);
        ETCDSCOPE_SOON(w->says("accessMessage", "somebody else") && ClosingLoss::of({w->view}).isNothing());
        QVERIFY(!m_server->etcdctl({"role", "get", "reader"}).contains("/app"));
    }

    void aUserWithoutRootSeesItself()
    {
        open(settingsAt(m_server->port()));
        addAlice();
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw"));
        w->view->setLogin({u"alice"_s, u"secret-a"_s});
        ETCDSCOPE_SOON(w->says("accessDoubt", "Without the root role"));
        QVERIFY(!w->lists("accessList", "root") && w->type("questionKey", "/app/x") &&
                w->says("mayReadWhy", "Through reader"));
        QVERIFY(w->view->findChild<QAction *>(u"access.newUser"_s)
                    ->toolTip()
                    .contains(u"requires the root role"));
        QVERIFY(works("--user=root:pw user grant-role alice root") && w->trigger("access.refresh"));
        QVERIFY(w->trigger("access.delete") && w->says("accountDanger", "signed in as alice") &&
                !w->part("accountConfirm")->isEnabled());
    }

    void aLostAnswerLocksNobodyOut()
    {
        TcpRelay wire(m_server->port());
        open(settingsAt(wire.port(), Transport::Gateway));
        wire.loseAnswersTo("/auth/enable");
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw"));
        QVERIFY(w->says("accessState", "enabled") && w->select("accessList", "root|root"));
        wire.loseAnswersTo("/user/changepw");
        QVERIFY(w->trigger("access.password") && w->type("accountPassword", "x") &&
                w->type("accountRepeated", "x\r"));
        ETCDSCOPE_SOON(w->says("accessMessage", "may have been applied"));
        QCOMPARE(w->view->session().settings().login.password, u"x");
        QVERIFY(w->select("accessList", "root|root"));
    }

    void v3SaysThatV2IsOpen()
    {
        if (!EtcdServer::hasV2())
            QSKIP("needs etcd with --enable-v2");
        open(settingsAt(m_server->port()));
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw"));
        QVERIFY(w->says("accessDoubt", "full access to the v2 keys"));

        QVERIFY(w->click("accessApiV2") && w->says("accessState", "disabled"));
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw") && w->says("accessDoubt", "guest"));
        QVERIFY(w->click("accessApiV3"));
        ETCDSCOPE_SOON(w->says("accessState", "enabled") && !w->says("accessDoubt", "v2 keys"));
    }

    void v2HasItsOwnUsers()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("needs etcd with --enable-v2, and python3-etcd");
        const auto mayWrite = [this](const QByteArray &login, const QByteArray &key,
                                     const QByteArray &answer) {
            return OtherClient::python(*m_server, "import etcd\ntry: etcd.Client(port=port," + login +
                                                      ").write('" + key +
                                                      "', 1); print('allowed')\nexcept "
                                                      "etcd.EtcdInsufficientPermissions: print('refused')")
                .says(answer);
        };
        const QByteArray alice = "username='alice', password='secret-a'";
        open(settingsAt(m_server->port()));
        QVERIFY(w->click("accessApiV2"));
        addAlice();
        QVERIFY(w->trigger("access.enable") && confirmPassword("pw") && w->says("accessDoubt", "guest"));
        QVERIFY(mayWrite({}, "/a", "allowed") && mayWrite(alice, "/app/a", "refused") &&
                !works("user get alice"));
        QVERIFY(press("guest, all keys: read, write") && w->choose("permissionUses", "None") &&
                w->confirm("account"));
        QVERIFY(press("reader, /app/ (prefix): read") && w->choose("permissionUses", "Write") &&
                w->confirm("account"));
        QVERIFY(mayWrite({}, "/a", "refused") && mayWrite(alice, "/app/a", "allowed") &&
                mayWrite(alice, "/a", "refused"));
        QVERIFY(w->type("questionKey", "/app/../x") && w->says("mayWrite", "no") &&
                w->type("questionKey", "//app/x") && w->says("mayWrite", "yes"));
        QVERIFY(w->trigger("access.permit") && w->choose("permissionExtent", "Single") &&
                w->type("permissionKey", "/x*y") && w->choose("permissionUses", "Write") &&
                w->confirm("account"));
        QVERIFY(cell("reader, /x*y (single key): write").isValid() && mayWrite(alice, "/x*y", "allowed") &&
                mayWrite(alice, "/xzy", "refused"));
        QVERIFY(w->select("accessList", "reader|1 user") && w->trigger("access.delete") &&
                w->confirm("account") && w->select("accessList", "alice|no permissions"));
        QVERIFY(w->trigger("access.disable") && w->confirm("account", true) && mayWrite({}, "/a", "allowed"));
    }

private:
    void open(const SessionSettings &settings)
    {
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), accessWorkspace()}, settings);
        QVERIFY(w->trigger("view.access"));
        ETCDSCOPE_SOON(w->says("accessDoubt", "All clients have full access"));
    }
    /// She may read below /app/, and is selected afterwards.
    void addAlice() const
    {
        QVERIFY(w->trigger("access.newRole") && w->type("accountName", "reader") && w->confirm("account"));
        QVERIFY(w->trigger("access.permit") && w->type("permissionKey", "/app") &&
                w->says("accountDanger", "also covers"));
        QVERIFY(w->type("permissionKey", "/app/") && w->confirm("account"));
        QVERIFY(w->trigger("access.newUser") && w->type("accountName", "alice") &&
                confirmPassword("secret-a"));
        QVERIFY(press("reader, alice has this role: no") && w->confirm("account"));
    }
    [[nodiscard]] bool confirmPassword(const QByteArray &password) const
    {
        return w->type("accountPassword", password) && !w->part("accountConfirm")->isEnabled() &&
               w->type("accountRepeated", password) && w->confirm("account");
    }
    [[nodiscard]] QModelIndex cell(const char *spoken) const
    {
        const auto *const view = w->part<QTableView>("matrix");
        QModelIndexList found;
        for (int column = 0; view && column < view->model()->columnCount(); ++column)
            found += view->model()->match(view->model()->index(0, column), Qt::AccessibleTextRole,
                                          QString::fromUtf8(spoken), 1, Qt::MatchExactly);
        return found.value(0);
    }
    [[nodiscard]] bool press(const char *spoken) const
    {
        const QModelIndex index = cell(spoken);
        if (!index.isValid())
            return false;
        w->part<QTableView>("matrix")->setCurrentIndex(index);
        QTest::keyClick(w->part("matrix"), Qt::Key_Return);
        return true;
    }
    [[nodiscard]] QByteArray permissionsOf(const QByteArray &role) const
    {
        return m_server->etcdctl({"role", "get", role}).simplified();
    }
    [[nodiscard]] bool works(const QByteArray &command) const
    {
        bool ok = false;
        m_server->etcdctl(command.split(' '), {}, &ok);
        return ok;
    }

    std::unique_ptr<EtcdServer> m_server;
    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestAccessWindow, QApplication)
#include "tst_accesswindow.moc"
