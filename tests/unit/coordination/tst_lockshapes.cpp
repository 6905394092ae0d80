// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/kuberneteslease.h"
#include "core/store/lockrecipe.h"
#include "core/values/kubernetes/knownkeys.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Which keys and values count as locks.
class TestLockShapes : public QObject
{
    Q_OBJECT

private slots:
    void keysFitTheirRecipe()
    {
        const QByteArray uuid = "6ba7b810-9dad-11d1-80b4-00c04fd430c8";
        QCOMPARE(recipeOf("job/ff", 255, ""), LockRecipe::Etcd);
        QCOMPARE(recipeOf("/locks/job/ff", 255, uuid), LockRecipe::Etcd);
        QCOMPARE(recipeOf("/locks/job", 255, uuid), LockRecipe::SingleKey);
        QCOMPARE(recipeOf("/locks/job", 255, QByteArray::fromHex(uuid)), LockRecipe::SingleKey);
        for (const char *key : {"job/fe", "job/0ff", "job/FF", "ff", "/lock/job"})
            QVERIFY2(!recipeOf(key, 255, uuid), key);
        QVERIFY(!recipeOf("job/0", 0, ""));
        QVERIFY(!recipeOf("/locks/job", 0, uuid));
        QVERIFY(!recipeOf("/locks/job", 255, "sixteen letters!"));
    }

    void leaderKeysNeedALeaseAndAName()
    {
        QCOMPARE(likelyRecipeOf("/service/shop/leader", 255, "pg-1"), LockRecipe::LeaderKey);
        QVERIFY(!recipeOf("/team/leader", 255, "a name")); // so its deletion can be undone
        QCOMPARE(likelyRecipeOf("/citus/shop/0/leader", 255, "pg-1"), LockRecipe::LeaderKey);
        QVERIFY(!likelyRecipeOf("/service/shop/optime/leader", 0, "67108864"));
        QVERIFY(!likelyRecipeOf("/service/shop/members/leader", 255, R"({"role":"replica"})"));
        QVERIFY(!likelyRecipeOf("/service/shop/leader", 255, ""));
        for (const char *key : {"/leader", "leader", "/team/cheerleader", "/service/leader/name"})
            QVERIFY2(!likelyRecipeOf(key, 255, "pg-1"), key);
    }

    void leaseObjectsAreFoundBelowAnyPrefix()
    {
        const QByteArray start = "{\"kind\":\"Lease\",\"apiVersion\":\"coordination.k8s.io/v1\"";
        for (const QByteArray &prefix : QByteArrayList{"/registry/", "/kubernetes.io/", "/tenants/a/", "/"}) {
            const QByteArray folder = prefix + "leases/kube-system/";
            QCOMPARE(recipeOf(QByteArray(folder + "scheduler"), 0, start), LockRecipe::Kubernetes);
            QVERIFY(mayHoldLeaseObjects(folder));
        }
        QVERIFY(!recipeOf("/cars/leases/berlin/7", 0, "Lease of a van"));
        QVERIFY(!recipeOf("/app/releases/shop/7", 0, start));
        QVERIFY(!recipeOf("/registry/example.com/leases/shop/a", 0, start));
        QVERIFY(!mayHoldLeaseObjects("/registry/pods/shop/"));
    }

    void kubernetesLeases_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("protobuf, encoded by protoc") << QByteArray::fromHex(
            "6b3873000a1f0a16636f6f7264696e6174696f6e2e6b38732e696f2f763112054c6561736512320a0b0a097363686564"
            "756c657212230a086d61737465722d32100f1a060880e2cfaa06220b08bce2cfaa061080e59a772803");
        QTest::newRow("JSON")
            << QByteArray("{'kind':'Lease','apiVersion':'coordination.k8s.io/"
                          "v1','spec':{'holderIdentity':'master-2','leaseDurationSeconds':15,'acquireTime':'"
                          "2023-11-14T22:13:20.000000Z','renewTime':'2023-11-14T22:14:20.250000Z'}}")
                   .replace('\'', '"');
    }

    void kubernetesLeases()
    {
        QFETCH(QByteArray, value);
        const auto lease = decodeKubernetesLease(value);
        QVERIFY(lease);
        QCOMPARE(lease->holder, "master-2");
        QCOMPARE(lease->seconds, 15);
        QCOMPARE(lease->acquireTime, 1700000000000);
        QCOMPARE(lease->renewTime, 1700000060250);
        for (qsizetype size = 0; size < value.size(); ++size)
            QCOMPARE(decodeKubernetesLease(value.first(size)).value_or(KubernetesLease()).holder, "");
        QVERIFY(!decodeKubernetesLease(value.replace("Lease", "Event")));
    }
};

ETCDSCOPE_TEST_MAIN(TestLockShapes, QCoreApplication)
#include "tst_lockshapes.moc"
