// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplecluster.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/objectkey.h"
#include "tests/support/testclass.h"
#include "tests/support/timing.h"

#include <QElapsedTimer>
#include <QSet>
#include <QTest>

using namespace etcdscope;

class TestSampleCluster : public QObject
{
    Q_OBJECT

private slots:
    void isStoredAsAnApiServerWouldWithOneBrokenPod()
    {
        QElapsedTimer clock;
        clock.start();
        const SampleCluster cluster = sampleCluster();
        reportTime("encode the playground's Kubernetes objects", clock.elapsed(), 50);
        QVERIFY(cluster.keys.size() > 30);

        const auto keys = EncryptionKeys::parse(sampleEncryptionConfiguration()).keys;
        QSet<QByteArray> uids;
        QSet<QByteArray> keyNames;
        QByteArrayList defects;
        int owned = 0;
        for (const SampleKey &sample : cluster.keys) {
            const Decrypted clear = clearValue(sample.value, sample.key, keys.get());
            QVERIFY2(!clear.problem && pathOfObject(sample.key, clear.bytes), sample.key.constData());
            QCOMPARE(clear.bytes.startsWith('{'), sample.key.contains("shop.example"));
            const ObjectHead head = examineObject(clear.bytes);
            QVERIFY2(head.uid.size() == 36 && clear.bytes.contains("FieldsV1"), sample.key.constData());
            uids += head.uid;
            for (const OwnerReference &owner : head.owners) {
                QVERIFY(owner.isController && uids.contains(owner.uid));
                ++owned;
            }
            if (head.defect)
                defects += sample.key + ' ' + head.defect->text;
            if (const auto by = encryptedBy(sample.value))
                keyNames += by->keyName;
        }
        QCOMPARE(size_t(uids.size()), cluster.keys.size() - 1); // staging has two versions
        QCOMPARE(owned, 5);
        QCOMPARE(defects, QByteArrayList{"/registry/pods/default/sales-report 2GB"});
        QCOMPARE(keyNames, QSet<QByteArray>({"key1", "key2"}));
        QCOMPARE(cluster.deletedKeys.size(), 12);
    }
};

ETCDSCOPE_TEST_MAIN(TestSampleCluster, QCoreApplication)
#include "tst_samplecluster.moc"
