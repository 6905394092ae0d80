// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/diagnosis/healthcheck.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/openkey.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/support/window/rafttrace.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/actionregistry.h"

#include <QApplication>
#include <QDialog>
#include <QPointer>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <deque>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Looks at real clusters in every way, and then reads their WALs. The clusters wait side by side, so that
/// the idle minute passes once.
class TestNoTrace : public QObject
{
    Q_OBJECT

    struct Place
    {
        Place(const char *name, const EtcdOptions &options)
            : name(name)
            , server(options)
        {
        }

        const char *name;
        EtcdServer server;
        SessionSettings settings;
        QStringList flags; // of a subcommand
        qint64 begin = 0;  // the last entry that is not ours
        std::unique_ptr<DrivenWindow> w;
    };

    void addPlace(const char *name, Profile::ApiChoice api, bool hasLogin,
                  const TlsCertificates *tls = nullptr)
    {
        EtcdOptions options = EtcdServer::hasV2() ? v2Options() : EtcdOptions();
        options.tls = tls;
        options.requireClientCertificate = tls != nullptr;
        Place &place = m_places.emplace_back(name, options);
        const EtcdServer &server = place.server;
        QVERIFY(place.server.start());
        server.etcdctl({"put", "/app/port", "80"});
        for (const char *key : {"app/port", "_locks/job/1", "_leader/boss/1"})
            curlAt(server, "/v2/keys/"_ba + key, "-X PUT -d value=80");
        place.settings.endpoints = *EndpointSet::parse({server.url().toString()});
        place.settings.api = api;
        place.flags = QStringList{u"--endpoint"_s, server.url().toString()};
        if (api == Profile::ApiChoice::V2)
            place.flags += u"--api=v2"_s;
        if (tls) {
            place.settings.tls.authorityFile = tls->caFile();
            place.settings.tls.certificateFile = tls->clientFile();
            place.settings.tls.keyFile = tls->clientKeyFile();
            place.flags += {u"--cacert"_s,     tls->caFile(), u"--cert"_s,
                            tls->clientFile(), u"--key"_s,    tls->clientKeyFile()};
        }
        if (hasLogin && api == Profile::ApiChoice::V2) {
            curlAt(server, "/v2/auth/users/root", R"(-X PUT -d {"user":"root","password":"pw"})");
            curlAt(server, "/v2/auth/enable", "-X PUT");
            QVERIFY(curlAt(server, "/v2/auth/enable").contains("true"));
        } else if (hasLogin) {
            for (const char *command :
                 {"user add root:pw", "user grant-role root root", "user add ann:pw", "role add app",
                  "role grant-permission app --prefix read /app/", "user grant-role ann app", "auth enable"})
                server.etcdctl(QByteArray(command).split(' '));
        }
        if (hasLogin) {
            const QString user = api == Profile::ApiChoice::V2 ? u"root"_s : u"ann"_s;
            place.settings.login = {user, u"pw"_s};
            place.flags += u"--user=%1:pw"_s.arg(user);
        }
        place.begin = committedEntries(server);
        QVERIFY(place.begin > 0);
    }

    /// Leaves out Access, what opens or closes tabs, and what asks for a trace by name.
    static bool onlyLooks(const QAction *action)
    {
        const QByteArray id = ActionRegistry::idOf(action);
        return action->isEnabled() && ActionRegistry::effectOf(action) != ActionRegistry::Effect::Writes &&
               !id.startsWith("file.") && !id.startsWith("access.") && id != "view.access";
    }

    static void useWindow(Place &place)
    {
        place.w = std::make_unique<DrivenWindow>(
            std::vector{keysWorkspace(), watchWorkspace(), leasesWorkspace(), locksWorkspace(),
                        changesWorkspace(), clusterWorkspace(), usageWorkspace(), accessWorkspace(),
                        transferWorkspace()},
            place.settings);
        DrivenWindow &w = *place.w;
        QTRY_VERIFY_WITH_TIMEOUT(!w.view->session().isLookingForMore(), 30'000);
        auto *const keys = w.view->findChild<KeysWorkspace *>();
        int commands = 0;
        for (const Link *const link : w.view->session().links()) {
            w.view->showWorkspace("keys");
            keys->showItem(ToKey{"/app/port", link->api()});
            QTRY_VERIFY_WITH_TIMEOUT(keys->current().hasValue(), 30'000);
            const QList<QAction *> all = w.window.actions().actions();
            for (const QPointer<QAction> &action : QList<QPointer<QAction>>(all.begin(), all.end())) {
                if (!action || !onlyLooks(action))
                    continue;
                ++commands;
                action->trigger();
                QTest::qWait(ActionRegistry::effectOf(action) == ActionRegistry::Effect::Reads ? 30 : 1);
                for (QDialog *const dialog : w.window.findChildren<QDialog *>())
                    dialog->reject();
                cancelQuestions(w.window);
                if (QWidget *const popup = QApplication::activePopupWidget())
                    popup->close();
            }
        }
        QVERIFY2(commands > 80, place.name);
        for (const char *page :
             {"watch", "leases", "locks", "changes", "usage", "transfer", "log", "cluster"}) {
            QVERIFY2(w.view->showWorkspace(page), page);
            QTest::qWait(200);
        }
    }

    static void checkConnection(const Place &place)
    {
        ConnectionTest test(place.settings);
        QSignalSpy tested(&test, &ConnectionTest::finished);
        HealthCheck check(place.settings); // of the start page
        bool isExamined = false;
        connect(&check, &HealthCheck::clusterExamined, &check, [&isExamined] { isExamined = true; });
        test.start();
        check.start();
        QTRY_VERIFY2_WITH_TIMEOUT(tested.size() == 1 && isExamined, place.name, 60'000);
    }

    void runSubcommands(const Place &place) const
    {
        const bool isV2 = place.settings.api == Profile::ApiChoice::V2;
        QFile exported(m_folder.filePath(u"keys.jsonl"_s));
        QVERIFY(exported.open(QIODevice::WriteOnly));
        exported.write(outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM),
                                       QStringList{u"find"_s, u"--json"_s, u"port"_s} + place.flags));
        exported.close();
        QStringList commands{u"find --values 80"_s, u"get /app/port"_s, u"check --summary --prefix /app/"_s,
                             u"report"_s,
                             u"diff --summary --prefix /app/ --against "_s + exported.fileName()};
        if (!isV2)
            commands += {u"get /app/port --history"_s, u"usage"_s, u"manifests -n shop"_s};
        for (const QString &command : std::as_const(commands)) {
            // The status 2 for the keys of the other API, or for hidden ones, comes with results.
            int status = 0;
            const QByteArray output = outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM),
                                                      command.split(u' ') + place.flags, &status);
            QVERIFY2(status < 2 || !output.isEmpty() || command.startsWith(u"manifests"),
                     qPrintable(command)); // no such namespace
        }
    }

private slots:
    void onlyLoginsAndTheAccessPageReachTheLog()
    {
        using enum Profile::ApiChoice;
        externalEditorSettings().command = u"no-such-editor"_s; // or the desktop's would open
        QVERIFY(m_certificates.isValid());
        addPlace("both APIs", Auto, false);
        addPlace("v3 with a login", Auto, true);
        addPlace("a client certificate that is no login", V3, false, &m_certificates);
        if (EtcdServer::hasV2()) {
            addPlace("v2", V2, false);
            addPlace("v2 with a login", V2, true);
        }
        for (Place &place : m_places) {
            useWindow(place);
            checkConnection(place);
            runSubcommands(place);
            QVERIFY2(!QTest::currentTestFailed(), place.name);
        }
        for (const Place &place : m_places) {
            QStringList entries = requestsInWal(place.server, place.begin);
            QCOMPARE(entries.size(), committedEntries(place.server) - place.begin);
            if (place.settings.login.user == u"ann") { // a login reads the user's own permissions
                QVERIFY(entries.removeAll(u"sign-in ann"_s) > 0);
                entries.removeAll(u"user-get ann"_s);
                entries.removeAll(u"role-get app"_s);
            }
            QVERIFY2(entries.isEmpty(),
                     qPrintable(QLatin1String(place.name) + u": "_s + entries.join(u", "_s)));
        }

        // The Access page reads its lists once. It stays in front of the first cluster, and Cluster of the
        // rest.
        Place &first = m_places.front();
        first.w->view->showWorkspace("access");
        ETCDSCOPE_SOON(first.w->says("accessDoubt", "All clients have full access"));
        QVERIFY(requestsInWal(first.server, first.begin).contains(u"user-list"));
        for (Place &place : m_places)
            place.begin = committedEntries(place.server);
        QTest::qWait(60'000);
        for (const Place &place : m_places) {
            QCOMPARE(requestsInWal(place.server, place.begin), QStringList());
            QCOMPARE(committedEntries(place.server), place.begin);
            const auto state = [&place] { return place.w->view->summary().state.toUtf8(); };
            QVERIFY2(Claim::ofText("the state", state, "live"), place.name);
        }
    }

    void cleanup() { m_places.clear(); }

private:
    QTemporaryDir m_folder;
    TlsCertificates m_certificates;
    std::deque<Place> m_places;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestNoTrace, QApplication)
#include "tst_notrace.moc"
