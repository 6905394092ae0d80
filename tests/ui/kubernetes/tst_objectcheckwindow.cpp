// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/etcdserver.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/otherclient.h"
#include "tests/support/plantedobjects.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/kubernetes/objectadvice.h"
#include "ui/kubernetes/objectcheckpage.h"
#include "ui/widgets/keylabel.h"
#include "ui/workspace/actionregistry.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <optional>

using namespace etcdscope;
using namespace etcdscope::testing;

class TestObjectCheckWindow : public QObject
{
    Q_OBJECT

    void open(const PlantedKeys &keys)
    {
        m_server.etcdctl({"del", "--prefix", ""});
        QVERIFY(plant(m_server, keys));
        w.emplace(std::vector{keysWorkspace(), clusterWorkspace()}, settingsAt(m_server.port()));
    }

    [[nodiscard]] bool checks(const QByteArray &verdict) const
    {
        return w->trigger("objects.check") && w->says("objectCheckTitle", verdict);
    }
    [[nodiscard]] QByteArray copiedCommand(const QByteArray &row) const
    {
        QGuiApplication::clipboard()->clear();
        return w->select("objectFindings", row) && w->click("adviceCopyButton")
                   ? QGuiApplication::clipboard()->text().toUtf8()
                   : QByteArray();
    }
    [[nodiscard]] KeySpace &keys() const { return w->view->session().firstLink()->keys(); }

    EtcdServer m_server;
    std::optional<DrivenWindow> w;

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }
    void cleanup() { w.reset(); }

    void itIsOfferedOnlyWhereThereAreObjects()
    {
        open({{"/app/port", "80"}});
        const auto *const action = w->view->findChild<QAction *>(QStringLiteral("objects.check"));
        QCOMPARE(menuOf(ActionRegistry::sectionOf(action)), MainMenu::Cluster);
        ETCDSCOPE_SOON(ActionRegistry::reasonOf(action) == u"There are no Kubernetes objects here.");
        w->view->reveal(w->view->workspace("cluster"));
        ETCDSCOPE_SOON(w->part("clusterMembers"));
        QVERIFY(!w->has("objectCheckOffer"));

        QVERIFY(plant(m_server, healthyShop()));
        QVERIFY(w->says("objectCheckOffer", "Kubernetes objects"));
        QVERIFY(w->click("objectCheckOfferLink") && w->says("objectCheckTitle", "No problems found"));
        QVERIFY(w->says("objectCheckState", "Checked 2 object") &&
                w->says("objectCheckState", "below /registry/"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
        QVERIFY(w->has("clusterMembers"));
    }

    void eachFindingHasItsCauseAndItsNextStep()
    {
        open(brokenShop());
        QVERIFY(checks("7 problem"));
        QVERIFY(w->part<KeyLabel>("adviceTitle")->key() == "/registry/pods/shop/cut" &&
                w->says("adviceEffect", "Every list of pods"));
        QCOMPARE(w->window.focusWidget(), w->part("objectFindings"));
        QVERIFY(!w->has("adviceHistoryButton") && !w->has("adviceCopyButton"));
        QVERIFY(w->select("objectFindings", "shop/settings") && w->says("adviceCause", "kind ConfigMap"));
        QVERIFY(w->select("objectFindings", "web-copy") &&
                w->says("adviceNextStep", "/registry/pods/shop/web exists"));
        QCOMPARE(
            copiedCommand("legacy/held"),
            R"(kubectl patch configmaps/held -n legacy --type=merge -p '{"metadata":{"finalizers":null}}')");
        QVERIFY(w->says("adviceCause", "example.com/never") && w->says("adviceCaution", "left behind"));
        QCOMPARE(copiedCommand("namespaces/legacy"), "kubectl describe namespace legacy");
        QVERIFY(w->lists("adviceObjects", "legacy/held"));
        QCOMPARE(copiedCommand("lost"), "kubectl create namespace lost");

        QVERIFY(w->select("objectFindings", "shop/large") && w->says("adviceCause", "limits.memory") &&
                w->says("adviceCause", "2GB"));
        QVERIFY(w->click("adviceOpenButton"));
        ETCDSCOPE_SOON(!w->part("objectCheckPage") && keys().lastOpened() == "/registry/pods/shop/large");
    }

    void aMendedObjectLeavesTheList()
    {
        open(healthyShop());
        QVERIFY(plant(m_server, {{"/registry/pods/shop/web", "oops"}}) && checks("1 problem"));
        const QSignalSpy led(w->view->workspace("cluster"), &Workspace::itemRequested);
        QVERIFY(w->click("adviceHistoryButton") && led.size() == 1);
        QVERIFY(std::get<ToKey>(led.first().first().value<Destination>()).show == ToKey::Show::History);

        QVERIFY(plant(m_server, healthyShop()));
        w->view->reveal(w->view->workspace("cluster"));
        QVERIFY(w->click("objectCheckRun") && w->says("objectCheckTitle", "No problems found"));
        QVERIFY(!w->has("objectFindings"));
    }

    void aRemovedVersionNamesTheRelease()
    {
        PlantedKeys planted = healthyShop();
        planted["/registry/cronjobs/shop/old"] =
            PlantedObject{
                .kind = "CronJob", .nameSpace = "shop", .name = "old", .apiVersion = "batch/v2alpha1"}
                .bytes();
        open(planted);
        QVERIFY(checks("1 problem") && w->says("adviceEffect", "from Kubernetes 1.21 on"));
        QCOMPARE(copiedCommand("shop/old"), "kubectl get cronjobs.batch -A -o json | kubectl replace -f -");
    }

    void aFileThatBreaksAnApiServerIsAProblem()
    {
        PlantedKeys planted = healthyShop();
        const QByteArray key = "/registry/secrets/shop/db";
        planted[key] = encrypted(PlantedObject{"Secret", "shop", "db"}.bytes(), key);
        open(planted);
        const QByteArray masked = encryptionConfiguration().replace("[secrets]", "['*.', secrets]");
        keys().preferences().setEncryptionKeys(EncryptionKeys::parse(masked).keys);
        QVERIFY(checks("1 problem") && w->says("adviceEffect", "does not start"));
        QVERIFY(w->select("objectFindings", "line 4") && w->says("adviceCause", "wildcard"));

        const QByteArray swapped =
            encryptionConfiguration().replace("[secrets]", "[configmaps]") +
            "- {resources: [secrets], providers: [aesgcm: {keys: [{name: key2, secret: " +
            encryptionSecret("other").toBase64() + "}]}]}\n";
        keys().preferences().setEncryptionKeys(EncryptionKeys::parse(swapped).keys);
        QVERIFY(w->says("adviceCause", "listed for another resource") && w->says("adviceNextStep", "intact"));
        QVERIFY(w->says("objectCheckTitle", "1 problem"));
    }

    void choosingTheKeysChecksAgain()
    {
        PlantedKeys planted = healthyShop();
        for (const QByteArray provider : {"aescbc", "aesgcm"}) {
            const QByteArray key = "/registry/secrets/shop/" + provider;
            planted[key] = encrypted(PlantedObject{"Secret", "shop", provider}.bytes(), key, provider);
        }
        open(planted);
        QVERIFY(checks("Not all objects could be checked") && w->says("objectCheckGaps", "2 object"));
        QVERIFY(w->select("objectFindings", "key1 (aescbc)") && w->has("adviceFileButton"));

        const QTemporaryDir folder;
        keys().preferences().chooseEncryptionFile(writeEncryptionConfiguration(folder.path()));
        QVERIFY(w->says("objectCheckTitle", "No problems found") && !w->has("objectCheckGaps"));
        QVERIFY(w->says("adviceEffect", "encrypts this resource with key2")); // the selection has stayed
        QCOMPARE(copiedCommand("key1"), "kubectl get secrets -A -o json | kubectl replace -f -");
        QVERIFY(w->lists("objectFindings", "key2", "current key") &&
                w->lists("objectFindings", "key3", "No object uses"));
        QVERIFY(w->select("adviceObjects", "shop/aescbc"));
        QTest::keyClick(w->part("adviceObjects"), Qt::Key_Return);
        ETCDSCOPE_SOON(keys().lastOpened() == "/registry/secrets/shop/aescbc");

        keys().preferences().chooseEncryptionFile({});
        QVERIFY(!w->view->session().jobs().isRunning(Job::Type::ObjectCheck));
        w->view->reveal(w->view->workspace("cluster"));
        QVERIFY(w->says("objectCheckTitle", "Not all objects could be checked"));
    }

    void aStoppedOrFailedCheckDoesNotSayThatAllIsWell()
    {
        open(healthyShop());
        QVERIFY(w->trigger("objects.check") && w->says("objectCheckRun", "Stop"));
        w->part<QAbstractButton>("objectCheckRun")->click();
        QVERIFY(w->says("objectCheckTitle", "Check stopped") && w->says("objectCheckGaps", "not checked"));

        m_server.kill();
        const bool hasFailed = w->click("objectCheckRun") && w->says("objectCheckTitle", "Check failed");
        QVERIFY(m_server.restart() && hasFailed && w->says("objectCheckNothing", "may have problems"));
    }

    void aLargeClusterIsNotReadBeforeTheUserAgrees()
    {
        open(healthyShop());
        ETCDSCOPE_SOON(keys().feed().isComplete());
        for (qint64 written = 0; written <= ObjectCheckPage::manyKeys;) {
            Transaction many;
            for (int i = 0; i < 128; ++i)
                many.success.emplace_back(PutStep{.key = "/registry/notes/" + QByteArray::number(++written),
                                                  .lease = LeaseChoice::detach()});
            QVERIFY(awaited(keys().store().commit(many)));
        }
        ETCDSCOPE_SOON(keys().index().keyCount() > ObjectCheckPage::manyKeys);
        QVERIFY(w->trigger("objects.check") && w->says("objectCheckNothing", "It reads 50,0"));
        QVERIFY(!w->view->session().jobs().isRunning(Job::Type::ObjectCheck));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Space);
        QVERIFY(w->says("objectCheckTitle", "No problems found"));
    }

    void aSnapshotIsCheckedToo()
    {
        open(brokenShop());
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("a.db"));
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(path)});
        const SnapshotOpening opening(path);
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());
        w->view = w->window.addSession(std::make_unique<Session>(SessionSettings(), opening.services()));
        ETCDSCOPE_SOON(w->view->workspace("cluster"));
        w->view->reveal(w->view->workspace("cluster"));
        QVERIFY(w->says("objectCheckOffer", "Kubernetes objects"));
        QVERIFY(w->click("objectCheckOfferLink") && w->says("objectCheckTitle", "7 problem"));
        QVERIFY(w->select("objectFindings", "legacy/held") && w->says("adviceCause", "when it was taken") &&
                w->says("adviceNextStep", "A snapshot cannot be changed."));
        QVERIFY(w->click("snapshotBackButton") && w->has("snapshotMembers"));
    }

    void aRecentDeletionHasItsFinalizersButNoCommand()
    {
        const ObjectAdvice advice = ObjectAdvice::ofDeletion(
            {.resource = "pods", .name = "web", .head = {.finalizers = {"example.com/never"}}});
        QVERIFY(advice.summary.contains(u"example.com/never") && advice.command.isEmpty());
    }

    void encryptionNamesItsPrefixAmongSeveral()
    {
        const EncryptionUse use{.folder = "/a/secrets/", .resource = "secrets"};
        QVERIFY(ObjectAdvice::of(use, {.prefixes = {"/a/"}}, {}).title.startsWith(u"secrets"));
        QVERIFY(ObjectAdvice::of(use, {.prefixes = {"/a/", "/b/"}}, {}).title.startsWith(u"/a/secrets/"));
    }

    void aNameReachesKubectlAsOneWord()
    {
        ObjectFinding finding{.fault = ObjectFault::Stuck,
                              .resource = "clusterroles.rbac.authorization.k8s.io",
                              .name = "--all it's $HOME; %1",
                              .head = {.deletedAt = longAgo, .finalizers = {"a"}}};
        QProcess shell;
        shell.start(QStringLiteral("sh"),
                    {QStringLiteral("-c"), QLatin1String("kubectl() { printf '%s|' \"$@\"; }; ") +
                                               ObjectAdvice::of(finding, {}, {}).command});
        QVERIFY(shell.waitForFinished());
        QCOMPARE(shell.readAll(),
                 "patch|clusterroles.rbac.authorization.k8s.io/--all it's $HOME; %1|--type=merge|-p|"
                 R"({"metadata":{"finalizers":null}}|)");
        finding.nameSpace = "$(date)";
        QCOMPARE(ObjectAdvice::of(finding, {}, {}).command, QString());
    }

    void aNamespaceIsFinalizedOnlyWhenItIsKnownToBeEmpty()
    {
        const ObjectFinding finding{.fault = ObjectFault::Stuck,
                                    .resource = "namespaces",
                                    .name = "legacy",
                                    .head = {.deletedAt = longAgo, .finalizers = {"kubernetes"}}};
        QVERIFY(ObjectAdvice::of(finding, {.isComplete = true}, {}).command.contains(u"/legacy/finalize"));
        QVERIFY(!ObjectAdvice::of(finding, {.isComplete = false}, {}).command.contains(u"finalize"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestObjectCheckWindow, QApplication)
#include "tst_objectcheckwindow.moc"
