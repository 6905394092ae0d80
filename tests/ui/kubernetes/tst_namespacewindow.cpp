// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplecluster.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/async/heartbeat.h"
#include "core/kubernetes/objectcheck.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/timing.h"
#include "tests/support/window/textfit.h"
#include "tests/support/window/transferfixture.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/transfer/namespace/manifestsavebar.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QFileInfo>
#include <QMenu>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

using namespace etcdscope;

/// "Restore Namespace" on a real etcd with the playground's cluster, whose namespace staging gets deleted.
class TestNamespaceWindow : public QObject, TransferFixture
{
    Q_OBJECT

    static constexpr char password[] = "c3RlZXAtdGhyZWUtbWludXRlcw=="; // of staging/db-login
    static constexpr char smtpPassword[] = "Y2Fycmllci1waWdlb24=";     // of staging/smtp

    [[nodiscard]] qint64 newest() const { return awaited(keys().store().get("/"))->position.value; }

    /// As Kubernetes does it: it marks the Namespace, and then deletes object by object.
    void deleteStaging() const
    {
        put({m_cluster.keys.back()});
        for (auto key = m_cluster.deletedKeys.crbegin(); key != m_cluster.deletedKeys.crend(); ++key) {
            Transaction removal;
            removal.success.emplace_back(RemoveStep{.range = KeyRange::single(*key)});
            QVERIFY(awaited(keys().store().commit(removal)));
        }
    }

    /// Stores an object of the namespace shop. `rest` and `metadata` are JSON members, each with its comma.
    void putObject(const QByteArray &kind, const QByteArray &name, const QByteArray &rest,
                   const QByteArray &metadata = {}) const
    {
        const BuiltInResource &type = *BuiltInResource::ofKind(kind);
        const QByteArray version = type.group.toByteArray() + (type.group.isEmpty() ? "v1" : "/v1");
        const QByteArray names =
            "'name':'" + name + "','uid':'" + name + (type.isNamespaced ? "','namespace':'shop'" : "'");
        QByteArray json = "{'apiVersion':'" + version + "','kind':'" + kind + "'," + rest + "'metadata':{" +
                          metadata + names + "}}\n";
        put({{"/registry/" + type.folder.toByteArray() + (type.isNamespaced ? "/shop/" : "/") + name,
              json.replace("'", "\"")}});
    }

    void decrypt() const
    {
        keys().preferences().setEncryptionKeys(EncryptionKeys::parse(sampleEncryptionConfiguration()).keys);
    }

    void saveSnapshot() const { server->etcdctl({"snapshot", "save", QFile::encodeName(path("monday.db"))}); }

    void openSnapshot()
    {
        SnapshotOpening opening(path("monday.db"));
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000));
        addTab(std::make_unique<Session>(SessionSettings{{.name = QStringLiteral("monday")}},
                                         opening.services()));
    }

    [[nodiscard]] bool restoreAt(const QByteArray &key) const
    {
        return goTo(key) && w->trigger("keys.restoreNamespace") && w->says("namespaceCount", " of ");
    }
    [[nodiscard]] bool chooseName(const char *name) const
    {
        return QTest::qWaitFor([&] { return w->choose("namespaceName", name); }, 30'000);
    }
    [[nodiscard]] bool enterRevision(const QByteArray &text) const
    {
        if (!w->type("namespaceRevision", text))
            return false;
        QTest::keyClick(w->part("namespaceRevision"), Qt::Key_Return);
        return true;
    }

    [[nodiscard]] QTreeView *list() const { return w->part<QTreeView>("namespaceObjects"); }
    [[nodiscard]] QModelIndex rowOf(const char *kind, const char *name = nullptr) const
    {
        const auto find = [this](const QModelIndex &parent, const char *text) {
            const QAbstractItemModel &model = *list()->model();
            return model
                .match(model.index(0, 0, parent), Qt::DisplayRole, QLatin1String(text), 1, Qt::MatchExactly)
                .value(0);
        };
        return !list() ? QModelIndex() : name ? find(find({}, kind), name) : find({}, kind);
    }
    /// "[-] Secret|1 of 2|remark".
    [[nodiscard]] static QByteArray textOfRow(const QModelIndex &row)
    {
        const QVariant tick = row.data(Qt::CheckStateRole);
        QByteArray text =
            tick.isValid() ? QByteArrayList{"[ ] ", "[-] ", "[x] "}[tick.toInt()] : QByteArray();
        for (int column = 0; column < 3; ++column)
            text += (column > 0 ? "|" : "") + row.siblingAtColumn(column).data().toString().toUtf8();
        return text;
    }
    [[nodiscard]] QByteArrayList kinds() const
    {
        QByteArrayList rows;
        for (int row = 0; list() && row < list()->model()->rowCount(); ++row)
            rows += textOfRow(list()->model()->index(row, 0)).split('|').first(2).join(' ').trimmed();
        return rows;
    }
    void tick(const char *kind, const char *name = nullptr) const
    {
        list()->setCurrentIndex(rowOf(kind, name).siblingAtColumn(2));
        QTest::keyClick(list(), Qt::Key_Space);
    }

    [[nodiscard]] QByteArray previewed() const
    {
        const auto *const view = w->part<QTableView>("namespacePreview");
        QByteArray text;
        for (int row = 0; view && row < view->model()->rowCount(); ++row)
            text += view->model()->index(row, 0).data().toString().toUtf8() + '\n';
        return text;
    }

    [[nodiscard]] bool chooseFile(const char *button, const QString &file) const
    {
        if (!w->click(button))
            return false;
        auto *const dialog = w->view->findChildren<QFileDialog *>().last();
        emit dialog->fileSelected(file);
        return dialog->close();
    }

    const SampleCluster m_cluster = sampleCluster();

private slots:
    void init()
    {
        begin();
        settings.name = QStringLiteral("prod");
        files.emplace();
        if (QByteArray(QTest::currentTestFunction()) == "theTimelineLeadsToTheRestore")
            open({transferWorkspace(), clusterWorkspace()});
        else
            openTransfer();
        if (QByteArray(QTest::currentTestFunction()) == "isOfferedOnlyWithObjects")
            return;
        put({m_cluster.keys.begin(), m_cluster.keys.end() - 1});
        ETCDSCOPE_SOON(keys().index().find("/registry/namespaces/staging"));
    }
    void cleanup() { end(); }

    void isOfferedOnlyWithObjects()
    {
        put({{"/app/port", "80"}});
        QVERIFY(w->trigger("view.transfer"));
        const auto *const action = w->view->findChild<QAction *>(QStringLiteral("keys.restoreNamespace"));
        QVERIFY(w->has("transferDifferences") && !w->has("transferNamespace") && !action->isEnabled());
        put({m_cluster.keys.begin(), m_cluster.keys.end() - 1});
        ETCDSCOPE_SOON(w->part("transferNamespace") && action->isEnabled());

        for (const auto &[key, isOffered] :
             {std::pair{"/registry/namespaces/shop", true}, std::pair{"/registry/pods/shop/", true},
              std::pair{"/registry/minions/kettle-1", false}, std::pair{"/app/port", false}}) {
            QVERIFY(goTo(key));
            KeySpaceView &view = w->view->findChild<KeysWorkspace *>()->openView();
            QTRY_COMPARE(view.currentTarget().bytes, key);
            emit view.browser().menuRequested({});
            auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            const auto hasAction = [action](const QMenu *submenu) {
                return submenu->actions().contains(action);
            };
            QCOMPARE(std::ranges::any_of(menu->findChildren<QMenu *>(), hasAction), isOffered);
            menu->close();
        }
    }

    void aSnapshotGivesBackWhatTheClusterHasLost()
    {
        saveSnapshot();
        deleteStaging();
        openSnapshot();
        QVERIFY(w->trigger("view.transfer") && w->click("transferNamespace"));
        QVERIFY(w->says("namespaceCount", "7 of 13") && w->says("namespaceFate", "no longer in prod"));
        const QAbstractItemModelTester tester(list()->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        QCOMPARE(w->part<QComboBox>("namespaceName")->currentText(), u"staging");
        QVERIFY(!w->has("namespaceRevision"));
        QCOMPARE(textOfRow(rowOf("CustomResourceDefinition")),
                 "[ ] CustomResourceDefinition|1|Still in prod");
        QCOMPARE(textOfRow(rowOf("Secret", "db-login")), "[ ] db-login||Encrypted with key2");
        QCOMPARE(textOfRow(rowOf("Secret")), "[-] Secret|1 of 2|Encrypted with key2 (1 of 2)");
        QCOMPARE(list()->currentIndex(), rowOf("Namespace"));
        tick("Secret", "db-login");
        QVERIFY(w->says("namespaceNoManifest", "Encrypted with key2") &&
                w->says("namespaceCount", "7 of 13"));
        QVERIFY(w->says("namespaceWarning", "EncryptionConfiguration"));

        // Ticks and the selection outlast the choice of the keys.
        tick("ConfigMap");
        list()->setCurrentIndex(rowOf("Secret", "db-login"));
        decrypt();
        QVERIFY(w->says("namespaceWarning", "can read its 2 Secret") &&
                w->says("namespaceFacts", "key2 (aesgcm)"));
        QVERIFY(w->says("namespaceDropped", "uid"));
        QCOMPARE(textOfRow(rowOf("ConfigMap")), "[ ] ConfigMap|1|");
        const QByteArrayList before = kinds();
        QCOMPARE(before.mid(before.indexOf("Not needed")).size(), 5);
        tick("ConfigMap");
        QCOMPARE(kinds().indexOf("[x] ConfigMap 1"), before.indexOf("[ ] ConfigMap 1"));

        const qint64 writes = field("/registry/namespaces/shop", "Revision");
        QVERIFY(w->says("namespaceCommand", "kubectl apply -f staging.yaml") &&
                !w->says("namespaceHowTo", "twice"));
        QVERIFY(chooseFile("namespaceSave", path("it's back.yaml")) &&
                w->says("namespaceMessage", "Saved 8 object"));
        QCOMPARE(QFileInfo(path("it's back.yaml")).permissions() & 0x0777,
                 QFileDevice::ReadUser | QFileDevice::WriteUser);
        const QByteArray file = bytesOf("it's back.yaml");
        QVERIFY(file.contains(password) && file.contains("GIFT_WRAP") && !file.contains("kind: Pod\n"));
        ETCDSCOPE_SOON(previewed().count('\n') == file.count('\n'));
        QVERIFY(w->click("namespaceCopy"));
        QCOMPARE(QGuiApplication::clipboard()->text(), kubectlApplyCommand(path("it's back.yaml"), false));
        QCOMPARE(field("/registry/namespaces/shop", "Revision"), writes);

        tick("CustomResourceDefinition");
        QVERIFY(w->says("namespaceHowTo", "twice") && w->says("namespaceCommand", "-f staging.yaml"));
        QVERIFY(chooseFile("namespaceSave", path("none/a.yaml")) &&
                w->says("namespaceMessage", "could not be written"));
        QVERIFY(chooseName("shop") && w->says("namespaceFate", "still in prod") &&
                w->says("namespaceCount", "0 of"));
        QVERIFY(!w->part("namespaceSave")->isEnabled());
    }

    void aCrdIsPreselectedOnlyIfKnownToBeMissing()
    {
        const qint64 whole = newest();
        QVERIFY(restoreAt("/registry/namespaces/shop"));
        QCOMPARE(textOfRow(rowOf("CustomResourceDefinition")),
                 "[ ] CustomResourceDefinition|1|Select only if missing from the cluster");
        ctl("del --prefix /registry/apiextensions.k8s.io/");
        QVERIFY(enterRevision(QByteArray::number(whole)));
        ETCDSCOPE_SOON(textOfRow(rowOf("CustomResourceDefinition")).startsWith("[x]"));
    }

    void theDefaultsLoseNoSecretAndRepeatNoJob()
    {
        putObject("Job", "done", R"("status":{"conditions":[{"type":"Complete","status":"True"}]},)");
        putObject("Job", "running", {}, R"("annotations":{"meta.helm.sh/release-name":"shop"},)");
        putObject("Secret", "generated", {},
                  R"("ownerReferences":[{"controller":true,"kind":"Widget","uid":"6c1f3c1e"}],)");
        put({{"/registry/example.com/widgets/shop/a", testing::storedWidget("a")}});
        QVERIFY(restoreAt("/registry/namespaces/shop"));
        QVERIFY(textOfRow(rowOf("Job", "done")).startsWith("[ ]"));
        QVERIFY(textOfRow(rowOf("Job", "running")).startsWith("[x]"));
        QVERIFY(textOfRow(rowOf("Secret", "generated")).startsWith("[x] generated||Recreated by its Widget"));
        QVERIFY(w->says("namespaceCommand", "kubectl apply --server-side --field-manager=helm -f shop.yaml"));
        tick("Job", "running");
        QVERIFY(w->says("namespaceCommand", "kubectl apply -f shop.yaml"));
    }

    void aClosedRowShowsEveryWarningAndEmptyClaimsFirst()
    {
        putObject("PersistentVolume", "disk", R"("spec":{"persistentVolumeReclaimPolicy":"Retain"},)");
        putObject("PersistentVolumeClaim", "a", R"("spec":{"volumeName":"disk"},)");
        put({{"/registry/persistentvolumeclaims/shop/b", "damaged"}});
        putObject("PersistentVolumeClaim", "c", {});
        QVERIFY(restoreAt("/registry/namespaces/shop"));
        const QStringList warnings =
            rowOf("PersistentVolumeClaim").siblingAtColumn(2).data().toString().split(u'·');
        QCOMPARE(warnings.size(), 3);
        QVERIFY(warnings[0].contains(u"Restores the claim"));
        QVERIFY(warnings[1].contains(u"Cannot be decoded") && warnings[2].contains(u"retained volume disk"));
    }

    void theTickOfAnObjectCountsAfterThatOfItsKind()
    {
        decrypt();
        QVERIFY(restoreAt("/registry/secrets/staging/"));
        tick("Secret", "db-login");
        tick("Secret");
        tick("Secret");
        tick("Secret", "smtp");
        QSignalSpy resets(list()->model(), &QAbstractItemModel::modelReset);
        QTest::keyClick(list(), Qt::Key_F5);
        ETCDSCOPE_SOON(resets.size() == 2 && rowOf("Secret").isValid());
        QVERIFY(textOfRow(rowOf("Secret", "db-login")).startsWith("[ ]"));
        QVERIFY(textOfRow(rowOf("Secret", "smtp")).startsWith("[x]"));
    }

    void aSnapshotIsNotComparedWithAnotherCluster()
    {
        saveSnapshot();
        put({{"/registry/namespaces/kube-system", m_cluster.keys.front().value}}); // another uid
        openSnapshot();
        QVERIFY(restoreAt("/registry/namespaces/shop"));
        QCOMPARE(textOfRow(rowOf("Deployment")), "[x] Deployment|1|");
        QVERIFY(!w->says("namespaceFate", "prod"));
    }

    void valuesAreShownUntilTheSelectionMoves()
    {
        decrypt();
        QVERIFY(restoreAt("/registry/secrets/staging/"));
        const auto isCovered = [this] {
            return previewed().contains(secretMask) && !previewed().contains(password) &&
                   !previewed().contains(smtpPassword);
        };
        list()->setCurrentIndex(rowOf("Secret", "db-login"));
        ETCDSCOPE_SOON(isCovered());
        auto *const preview = w->part<QTableView>("namespacePreview");
        QCOMPARE(preview->currentIndex().siblingAtRow(preview->currentIndex().row() + 1).data(),
                 QStringLiteral("kind: Secret"));
        preview->selectAll();
        QTest::keyClick(preview, Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QGuiApplication::clipboard()->text().startsWith(u"# Secret values are masked"));
        QVERIFY(w->says("namespaceMessage", "were copied masked"));

        QVERIFY(w->click("namespaceShowValues"));
        ETCDSCOPE_SOON(previewed().contains(password));
        QVERIFY(!previewed().contains(smtpPassword));
        list()->setCurrentIndex(rowOf("Secret", "smtp"));
        QVERIFY(isCovered());

        list()->setCurrentIndex(rowOf("Secret", "db-login"));
        QVERIFY(w->click("namespaceStored"));
        ETCDSCOPE_SOON(previewed().contains("uid: ") && isCovered());
        QVERIFY(w->click("namespaceShowValues"));
        ETCDSCOPE_SOON(previewed().contains("uid: ") && previewed().contains(password));

        QVERIFY(w->click("namespaceManifest"));
        list()->setCurrentIndex(rowOf("Pod"));
        ETCDSCOPE_SOON(previewed().contains("kind: Pod\n") && !previewed().contains("---"));
        QVERIFY(w->says("namespaceFacts", "left out of the manifests"));
    }

    void aLiveTabFindsTheRevisionBeforeADeletion()
    {
        put({{"/other", "1"}});
        const qint64 whole = newest();
        deleteStaging();
        decrypt();
        QVERIFY(w->trigger("view.transfer") && w->click("transferNamespace"));
        QVERIFY(w->says("namespaceEmpty", "1 deleted namespace") &&
                w->says("namespaceHint", "older revision"));
        QVERIFY(chooseName("staging") && w->says("namespaceCount", "8 of 13"));
        QCOMPARE(w->part<QLineEdit>("namespaceRevision")->text(), QString::number(whole));
        QVERIFY(!w->says("namespaceHint", "older revision"));

        QVERIFY(chooseName("shop") && w->says("namespaceCount", " of 14"));
        QCOMPARE(w->part<QLineEdit>("namespaceRevision")->text(), QString());
        QCOMPARE(textOfRow(rowOf("Deployment")), "[x] Deployment|1|");

        QVERIFY(chooseName("staging") && w->says("namespaceCount", "8 of 13"));
        QVERIFY(enterRevision(QByteArray::number(whole + 8)) && w->says("namespaceMessage", "being deleted"));
        QVERIFY(w->click("namespaceGoBack") && w->says("namespaceCount", "8 of 13"));

        QVERIFY(enterRevision("soon") && w->says("namespaceMessage", "as a number"));
        QVERIFY(enterRevision("99999") && w->says("namespaceEmpty", "does not exist yet"));
        ctl("compact " + QByteArray::number(newest()));
        QVERIFY(enterRevision(QByteArray::number(whole)) && w->says("namespaceEmpty", "has been compacted"));
        QVERIFY(enterRevision(" ") && w->says("namespaceEmpty", "Namespace staging not found"));
    }

    void theTimelineLeadsToTheRestore()
    {
        QVERIFY(w->trigger("view.cluster") && w->trigger("timeline.show"));
        const qint64 whole = newest();
        deleteStaging();
        QVERIFY(w->select("timelineEvents", "Namespace deleted") && w->says("timelineText", "staging"));
        QVERIFY(w->says("timeline.keysButton", "Restore Namespace") && w->click("timeline.keysButton"));
        QVERIFY(w->says("namespaceCount", "7 of 13"));
        QCOMPARE(w->part<QLineEdit>("namespaceRevision")->text(), QString::number(whole));

        // A new namespace of the same name is not the deleted one.
        put({{"/registry/namespaces/staging", testing::protobufObject("Namespace", "", "staging")}});
        ctl("compact " + QByteArray::number(newest()));
        QVERIFY(w->trigger("view.cluster") && w->click("timeline.keysButton"));
        QVERIFY(w->says("namespaceEmpty", "has been compacted"));
    }

    void whatADeletionWillTakeIsTicked()
    {
        const qint64 whole = newest();
        put({m_cluster.keys.back()});
        QVERIFY(restoreAt("/registry/namespaces/staging") && enterRevision(QByteArray::number(whole)));
        QVERIFY(w->says("namespaceFate", "terminating in prod") && w->says("namespaceCount", "7 of 13"));
    }

    void timeTravelHandsOverItsRevision()
    {
        const qint64 whole = newest();
        deleteStaging();
        Workspace::lead(w->view->workspace("keys"),
                        ToPast{.item = "/registry/namespaces/staging", .revision = whole});
        QVERIFY(w->says("travelTitle", "All keys at revision") && w->trigger("keys.restoreNamespace"));
        QVERIFY(w->says("namespaceCount", "7 of 13") &&
                w->says("namespaceRevision", QByteArray::number(whole)));
    }

    void anOpenedSnapshotGoesOnWithTheNamespace()
    {
        saveSnapshot();
        QVERIFY(restoreAt("/registry/namespaces/shop"));
        const QPointer<SessionView> live = w->view;
        const QSignalSpy asked(live, &SessionView::snapshotRequested);
        QVERIFY(chooseFile("namespaceOpenSnapshot", path("monday.db")));
        QCOMPARE(asked.size(), 1);
        openSnapshot();
        QVERIFY(w->says("namespaceFate", "still in prod") && w->says("namespaceCount", "0 of 14"));

        // The cluster's tab closes while it is being asked.
        relay->setPaused(true);
        QTest::keyClick(list(), Qt::Key_F5);
        w->window.bringToFront(live);
        w->window.findChild<QAction *>(QStringLiteral("file.closeTab"))->trigger();
        ETCDSCOPE_SOON(!live && textOfRow(rowOf("Deployment")) == "[x] Deployment|1|");
    }

    void aNarrowPageHasThePreviewBelow()
    {
        QVERIFY(restoreAt("/registry/namespaces/shop") && w->says("namespaceWarning", "Secret"));
        const auto place = [this](const char *name) {
            return QRect(w->part(name)->mapToGlobal(QPoint()), w->part(name)->size());
        };
        QVERIFY(place("namespacePreview").left() > place("namespaceObjects").right());
        QTRY_COMPARE(textsThatDoNotFit(w->window, {1'280, 800}).join(u'\n'), QString());
        w->window.resize(900, 800);
        ETCDSCOPE_SOON(place("namespacePreview").top() > place("namespaceObjects").bottom() &&
                       place("namespaceWarning").bottom() < place("namespaceSave").top());
        QTRY_COMPARE(textsThatDoNotFit(w->window, {900, 800}).join(u'\n'), QString());
        QVERIFY(w->has("encryptionFile") && w->click("transferExport") && !w->has("encryptionFile"));
    }

    void twentyThousandObjectsAreReadAndTicked()
    {
        std::vector<SampleKey> widgets;
        for (int i = 0; i < 20'000; ++i) {
            const QByteArray name = "w" + QByteArray::number(i);
            widgets.push_back({"/registry/example.com/widgets/shop/" + name, testing::storedWidget(name)});
        }
        put(widgets);
        QVERIFY(restoreAt("/registry/namespaces/default"));
        relay->setPaused(true);
        QVERIFY(chooseName("shop") && w->says("namespaceEmpty", "Reading shop"));
        QTest::keyClick(w->part("namespaceName"), Qt::Key_Escape);
        QVERIFY(w->says("namespaceEmpty", "stopped"));
        relay->setPaused(false);

        const auto lines = [this] {
            const auto *const view = w->part<QTableView>("namespacePreview");
            return view ? view->model()->rowCount() : 0;
        };
        Heartbeat heartbeat;
        heartbeat.start();
        QTest::keyClick(w->part("namespaceName"), Qt::Key_F5);
        ETCDSCOPE_SOON(lines() > 140'000);
        reportTime("longest gap while 20,000 objects are read", heartbeat.longestGap() / 1'000, 50);
        heartbeat.reset();
        list()->expand(rowOf("Widget"));
        tick("Widget");
        ETCDSCOPE_SOON(lines() > 0 && lines() < 1'000);
        tick("Widget");
        ETCDSCOPE_SOON(lines() > 140'000);
        reportTime("longest gap while 20,000 objects are ticked", heartbeat.longestGap() / 1'000, 50);
        QVERIFY(textOfRow(rowOf("Widget")).startsWith("[x] Widget|20,000|"));
    }

    void checkObjectsFindsWhatTheTourPromises()
    {
        ObjectCheck check(keys(),
                          {.prefixes = {"/registry/"},
                           .encryptionKeys = EncryptionKeys::parse(sampleEncryptionConfiguration()).keys});
        QVERIFY(QSignalSpy(&check, &Job::finished).wait(30'000));
        QByteArrayList found;
        for (size_t fault = 0; fault < objectFaultCount; ++fault) {
            for (const ObjectFinding &finding : check.report().findings(ObjectFault(fault)).listed)
                found += finding.key;
        }
        std::ranges::sort(found);
        QCOMPARE(found.join(' '), "/registry/namespaces/winter-sale /registry/pods/default/sales-report "
                                  "/registry/shop.example/teas/winter-sale/spiced-chai");
    }

    void theCommandSurvivesAShellAndKubectl()
    {
        QCOMPARE(kubectlApplyCommand(QStringLiteral("/a b/$x.yaml"), false),
                 u"kubectl apply -f '/a b/$x.yaml'");
        QVERIFY(kubectlApplyCommand(QStringLiteral("/a,b.yaml"), true)
                    .startsWith(u"kubectl apply --server-side -f - < "));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestNamespaceWindow, QApplication)
#include "tst_namespacewindow.moc"
