// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/namespaceplan.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/window/transferfixture.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QFile>
#include <QTest>

#include <atomic>
#include <memory>
#include <vector>

using namespace etcdscope;

/// Manifests out of a real etcd: the export, and the reads of a plan.
class TestManifestExport : public QObject, TransferFixture
{
    Q_OBJECT

    [[nodiscard]] static SampleKey pod(const QByteArray &nameSpace, const QByteArray &name)
    {
        return {"/registry/pods/" + nameSpace + '/' + name, testing::protobufObject("Pod", nameSpace, name)};
    }

private slots:
    void init()
    {
        begin();
        files.emplace();
        openTransfer();
    }
    void cleanup() { end(); }

    void exportNamesWhatHasNoManifest()
    {
        const QByteArray key = "/registry/secrets/shop/db";
        put({{key, testing::encrypted(testing::protobufSecret("swordfish"), key)},
             {"/registry/example.com/widgets/shop/a", testing::storedWidget("a")},
             {"/registry/health", "ok"}});
        QVERIFY(exportAll("locked.yaml", "Kubernetes"));
        QVERIFY(w->says("exportMessage", "Exported 1 manifest"));
        QVERIFY(w->says("exportMessage", "could not be decrypted: /registry/secrets/shop/db."));
        QVERIFY(w->says("exportMessage", "without a readable Kubernetes object: /registry/health."));
        QCOMPARE(bytesOf("locked.yaml"),
                 "# Kubernetes manifests\n---\napiVersion: example.com/v1\nkind: Widget\n"
                 "metadata:\n  name: a\n  namespace: shop\nspec:\n  size: 3\n"
                 "# no manifest: /registry/health\n"
                 "# not decrypted: /registry/secrets/shop/db\n");

        keys().preferences().setEncryptionKeys(testing::encryptionKeys());
        QVERIFY(w->type("exportPrefix", "/registry/secrets/") && startExport("open.yaml"));
        QVERIFY(w->says("exportMessage", "Anyone who has the file can read") &&
                w->says("exportMessage", " 1 Secret"));
        QCOMPARE(bytesOf("open.yaml").count(QByteArray("swordfish").toBase64()), 1);
        QVERIFY(!bytesOf("open.yaml").contains("Widget"));
        QCOMPARE(int(QFile::permissions(path("open.yaml"))) & 0x077, 0);
    }

    void planReadsOnlyItsNamespaceInPages()
    {
        std::vector<SampleKey> samples{pod("sho", "a"), pod("shop-2", "a"), {"/registry/pods/stray", "x"}};
        for (int i = 0; i < 1'100; ++i)
            samples.push_back(pod(i < 450 ? "shop" : "zoo", QByteArray::number(1'000 + i)));
        samples.push_back({"/registry/secrets/shop/db", testing::protobufSecret("swordfish")});
        samples.push_back({"/registry/namespaces/empty", testing::protobufObject("Namespace", "", "empty")});
        put(samples);
        KeyStore &store = keys().store();
        const ObjectSource source{.prefixes = {"/registry/"}};
        QCOMPARE(awaited(listNamespaces(store, source))->join(' '), "empty sho shop shop-2 zoo");

        const auto read = std::make_shared<std::atomic<qint64>>(0);
        const SharedPlan plan = *awaited(planNamespace(store, source, "shop", read));
        QCOMPARE(read->load(), 451);
        QCOMPARE(plan->preselectedObjects(true).count(true), 452);
        QCOMPARE(plan->objects.front().remark, PlannedObject::Remark::NamespaceGone);
        QVERIFY((*awaited(planNamespace(store, source, "s")))->objects.empty());

        server->etcdctl({"del", "--prefix", "/registry/pods/shop/10"});
        const QBitArray existing = *awaited(findExisting(store, plan));
        QVERIFY(existing.count(true) == 351 && !existing[0] && existing[1] && !existing[2]);
        const ObjectSource past{.prefixes = source.prefixes, .at = plan->at};
        QCOMPARE((*awaited(planNamespace(store, past, "shop")))->objects.size(), 452U);

        server->etcdctl({"compact", QByteArray::number(plan->at.value + 1)});
        QCOMPARE(awaited(planNamespace(store, past, "shop")).error().kind, ErrorKind::Compacted);
        QVERIFY(!awaited(planNamespace(store, {.prefixes = {"/a/", "/registry/"}}, "shop")));
    }

    void cancelledPlanStopsReading()
    {
        std::vector<SampleKey> samples;
        samples.reserve(1'000);
        for (int i = 0; i < 1'000; ++i)
            samples.push_back(pod("shop", QByteArray::number(i)));
        put(samples);
        const ObjectSource source{.prefixes = {"/registry/"}};
        const auto read = std::make_shared<std::atomic<qint64>>(0);
        Call<SharedPlan> planning = planNamespace(keys().store(), source, "shop", read);
        for (const QDeadlineTimer deadline(30'000); *read == 0 && !deadline.hasExpired();)
            QCoreApplication::processEvents();
        planning.cancel();
        QVERIFY(awaited(planNamespace(keys().store(), source, "shop")));
        QVERIFY(*read > 0 && *read < 1'000);
        QTRY_COMPARE(read.use_count(), 1); // nothing of the reading is left
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestManifestExport, QApplication)
#include "tst_manifestexport.moc"
