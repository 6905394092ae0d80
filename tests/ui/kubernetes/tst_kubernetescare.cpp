// SPDX-License-Identifier: Apache-2.0
#include "app/storage/workshelf.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/profilesettings.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/programrun.h"
#include "ui/connections/form/generalgroup.h"

#include <QAbstractButton>
#include <QApplication>
#include <QByteArray>
#include <QCheckBox>
#include <QDateTime>
#include <QDirIterator>
#include <QFile>
#include <QHeaderView>
#include <QObject>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <optional>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// What the window does because a cluster holds Kubernetes: Secrets off the disk, Production, kubectl's
/// columns.
class TestKubernetesCare : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin();
        m_folder.emplace();
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void workOnASecretLastsAsLongAsItsTab()
    {
        server->etcdctl({"put", "/a/db"}, manifest("hunter2"));
        openKept();
        QVERIFY(goTo("/a/db") && w->trigger("keys.viewText") && w->type("valueText", manifest("hunter3")));
        QCOMPARE(w->view->unsavedCount(), 1);
        ETCDSCOPE_SOON(w->says("keyPage", "kept only in this tab"));
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->says("saveUndoNote", "until etcd compacts its history"));
        QVERIFY(w->confirm("save"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/a/db"));
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "Saved /a/db") &&
                w->trigger("changes.undo") && apply());
        QCOMPARE(entry("/a/db").value, manifest("hunter2"));
        putOnStage(keys(), {Write::remove(entry("/a/db")), Write::create("/plain", "1")});
        QCOMPARE(w->view->unsavedCount(), 1);

        openKept();
        QVERIFY(!isOnDisk() && keys().stage().counts().changes == 1);
        QVERIFY(w->trigger("view.changes") && w->select("journalList", "Changed /a/db"));
        QVERIFY(w->row("journalList", "Changed /a/db").contains("undo needs etcd's history"));
    }

    void aCreatedOrDeletedSecretIsNotCalledChanged()
    {
        server->etcdctl({"put", "/a/old"}, manifest("hunter2"));
        openKept();
        QVERIFY(w->trigger("view.changes"));
        keys().writer().start(Write::create("/a/new", manifest("hunter3")));
        ETCDSCOPE_SOON(w->lists("journalList", "/a/new", "Created /a/new"));
        keys().writer().start(Write::remove(entry("/a/old")));
        ETCDSCOPE_SOON(w->lists("journalList", "/a/old", "Deleted /a/old"));

        openKept();
        QVERIFY(!isOnDisk() && w->trigger("view.changes"));
        QVERIFY(w->select("journalList", "Created /a/new"));
        QVERIFY(w->select("journalList", "Deleted /a/old") && w->trigger("changes.undo"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 1);
        QVERIFY(apply());
        QCOMPARE(entry("/a/old").value, manifest("hunter2"));
    }

    void withTheConsentItComesBack()
    {
        GeneralGroup form({}, true);
        Profile profile = profileOf(settings);
        form.present(profile);
        auto *const consent = form.findChild<QCheckBox *>(u"form.keepSecrets"_s);
        QVERIFY(consent->isEnabled() && !consent->isChecked() && !profileFromJson({}).keepSecrets);
        consent->click();
        form.apply(profile);
        settings = *sessionSettings(profileFromJson(profileToJson(profile)));
        openKept();
        putOnStage(keys(), {Write::create("/a/db", manifest("hunter2"))});
        QCOMPARE(w->view->unsavedCount(), 0);

        settings.keepSecrets = false;
        openKept();
        QVERIFY(isOnDisk() && keys().stage().find("/a/db") && w->click("session.removeSecrets"));
        ETCDSCOPE_SOON(!isOnDisk());
        QCOMPARE(w->view->unsavedCount(), 1);
    }

    void productionIsOneClickAway()
    {
        server->etcdctl({"put", "/registry/pods/shop/web"}, protobufObject("Pod", "shop", "web"));
        for (int start = 0; start < 2; ++start) {
            const ProgramRun run(*m_folder, withEndpoint());
            if (start == 0) {
                ETCDSCOPE_SOON(run.said().contains(u"opens read-only"_s));
                run.window->findChild<QAbstractButton *>(u"session.production"_s)->click();
            }
            ETCDSCOPE_SOON(run.window->currentSession() &&
                           run.window->currentSession()->session().settings().environment.isProduction());
            const Session &session = run.window->currentSession()->session();
            QVERIFY(session.isReadOnly() && !session.settings().keepWork && !isOffered(run));
            QVERIFY(session.settings().keepHistory);
        }
    }

    void decliningIsRemembered()
    {
        {
            const ProgramRun run(*m_folder, withEndpoint());
            ETCDSCOPE_SOON(run.window->currentSession() &&
                           run.window->currentSession()->session().firstLink());
            ETCDSCOPE_SOON(prefixesOf(run).hasScanSucceeded());
            QVERIFY(!run.said().contains(u"Kubernetes"_s));
            server->etcdctl({"put", "/registry/pods/shop/web"}, protobufObject("Pod", "shop", "web"));
            QVERIFY(isOffered(run));
            run.window->findChild<QAbstractButton *>(u"session.notProduction"_s)->click();
        }
        const ProgramRun run(*m_folder, withEndpoint());
        QVERIFY(!isOffered(run) && !prefixesOf(run).prefixes().isEmpty());
    }

    void tablesHaveTheColumnsOfKubectl()
    {
        for (const int hours : {9, 30})
            server->etcdctl({"put", "/registry/deployments/shop/web" + QByteArray::number(hours)},
                            deployment(hours));
        open();
        QVERIFY(goTo("/registry/deployments/shop/") && w->select("tableRows", "web30|2/3|0|2|30h|"));
        QVERIFY(headings("tableRows").startsWith(u"Key|Ready|Up-to-date|Available|Age|Size"_s));
        QVERIFY(w->click("folderMore") && w->pick("Up-to-date") && w->select("tableRows", "web9|2/3|2|9h|"));

        QVERIFY(w->type("keyFilter", "spec.replicas = 3"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        QVERIFY(w->select("queryResults", "web30|3|2/3|0|2|30h|"));
        QCOMPARE(headings("queryResults"), u"Key ↑|replicas|Ready|Up-to-date|Available|Age|Revision"_s);
        const QAbstractItemModel *const results = w->part<QTableView>("queryResults")->model();
        QTRY_VERIFY(results->headerData(1, Qt::Horizontal, Qt::TextAlignmentRole).toInt() & Qt::AlignRight);
        QVERIFY(results->index(0, 1).data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight);
        emit w->part<QTableView>("queryResults")->horizontalHeader()->sectionClicked(5);
        ETCDSCOPE_SOON(w->lists("queryResults", "web", "|9h|"));
    }

private:
    static QByteArray manifest(const QByteArray &password)
    {
        return "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"stringData\":{\"password\":\"" + password +
               "\"}}";
    }
    static QByteArray deployment(int hours)
    {
        const QDateTime created = QDateTime::currentDateTimeUtc().addSecs(-3'600 * hours);
        return "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"uid\":\"7\","
               "\"creationTimestamp\":\"" +
               created.toString(Qt::ISODate).toLatin1() +
               "\"},\"spec\":{\"replicas\":3},\"status\":{\"readyReplicas\":2,\"availableReplicas\":2}}\n";
    }
    [[nodiscard]] QString headings(const char *table) const
    {
        const QAbstractItemModel &model = *w->part<QAbstractItemView>(table)->model();
        QStringList texts;
        for (int column = 0; column < model.columnCount(); ++column)
            texts += model.headerData(column, Qt::Horizontal).toString();
        return texts.join(u'|');
    }

    [[nodiscard]] CommandLine withEndpoint() const
    {
        CommandLine line;
        line.endpoints = settings.endpoints;
        return line;
    }
    static ApiServerPrefixes &prefixesOf(const ProgramRun &run)
    {
        SessionView &view = *run.window->currentSession();
        return view.observers().apiServerPrefixes(view.session().firstLink()->keys());
    }
    /// Waits until the objects are found.
    static bool isOffered(const ProgramRun &run)
    {
        const auto isFound = [&run] {
            SessionView *const view = run.window->currentSession();
            return view && view->session().firstLink() && view->session().firstLink()->pulse().status() &&
                   !prefixesOf(run).prefixes().isEmpty();
        };
        return QTest::qWaitFor(isFound, 30'000) && run.said().contains(u"holds Kubernetes objects"_s);
    }

    void openKept()
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        new WorkShelf(*w->view, m_folder->filePath(u"work"_s));
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept());
    }
    [[nodiscard]] bool isOnDisk() const
    {
        for (QDirIterator files(m_folder->path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            if (QFile file(files.next());
                file.open(QIODevice::ReadOnly) && revealsPassword(file.readAll(), "hunter"))
                return true;
        }
        return false;
    }

    std::optional<QTemporaryDir> m_folder;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKubernetesCare, QApplication)
#include "tst_kubernetescare.moc"
