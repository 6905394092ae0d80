// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/kubernetesobject.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"
#include "tests/ui/kubernetes/objectpagefixture.h"
#include "ui/keys/page/clipboard/copiedmanifests.h"

#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QTextBlock>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the page of one key shows of a Kubernetes object.
class TestObjectPage : public QObject, ObjectPageFixture
{
    Q_OBJECT

    const QByteArray managed = R"(,"managedFields":[{"manager":"helm","operation":"Update"}])";

    [[nodiscard]] QTextBlock line(const QString &text) const
    {
        return reader()->document()->find(text).block();
    }
    [[nodiscard]] bool isFolded() const { return !line(u"manager: helm"_s).isVisible(); }
    /// Shows the object anew, with the cursor behind "managedFields:".
    [[nodiscard]] bool openFolded() const
    {
        // An open tab keeps its folds.
        if (!goTo("/other") || !w->trigger("keys.closeOtherTabs") || !goTo(widgetKey) ||
            !shows("manager: helm"))
            return false;
        QTextCursor cursor(line(u"managedFields:"_s));
        cursor.movePosition(QTextCursor::EndOfBlock);
        reader()->setTextCursor(cursor);
        return isFolded();
    }
    [[nodiscard]] static QByteArray ownedBy(const QByteArrayList &owners) // "apiVersion kind name uid"
    {
        QByteArrayList references;
        for (const QByteArray &owner : owners) {
            const QByteArrayList parts = owner.split(' ');
            references += "{\"apiVersion\":\"" + parts[0] + R"(","kind":")" + parts[1] + R"(","name":")" +
                          parts[2] + R"(","uid":")" + parts[3] + "\"}";
        }
        return R"(,"ownerReferences":[)" + references.join(',') + ']';
    }
    [[nodiscard]] QByteArray copiedManifest(const QByteArray &note) const
    {
        QGuiApplication::clipboard()->clear();
        return w->trigger("keys.copyManifest") && w->says("status.note", note)
                   ? QGuiApplication::clipboard()->text().toUtf8()
                   : "no such note"_ba;
    }

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void managedFieldsAreFoldedAndOpenWhenNeeded()
    {
        store("/other", "1");
        store(widgetKey, customObject("Widget", "a", "u1", managed));
        open();
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Right}) {
            QVERIFY(openFolded());
            QTest::keyClick(reader(), key);
            QVERIFY(!isFolded());
        }
        QVERIFY(openFolded() && line(u"name: a"_s).isVisible());
        QTest::mouseClick(reader()->viewport(), Qt::LeftButton, {},
                          reader()->cursorRect().center() + QPoint(30, 0));
        QVERIFY(!isFolded());
        store(widgetKey, customObject("Widget", "a", "u2", managed));
        QVERIFY(shows("u2") && !isFolded());

        QVERIFY(openFolded());
        store(widgetKey, customObject("Widget", "a", "u3", managed));
        QVERIFY(shows("u3") && isFolded());
        QVERIFY(w->trigger("keys.find") && w->type("valueFindText", "helm"));
        ETCDSCOPE_SOON(!isFolded());
    }

    void hiddenLinesAreNeverEditedUnseen()
    {
        store("/other", "1");
        const QByteArray widget = customObject("Widget", "a", "u1", managed);
        store(widgetKey, widget);
        open();
        QVERIFY(openFolded());
        QTest::keyClick(reader(), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(!isFolded());
        for (const Qt::Key key : {Qt::Key_Delete, Qt::Key_Backspace}) {
            QVERIFY(openFolded() && w->click("noteUnlock") && isFolded());
            if (key == Qt::Key_Backspace)
                reader()->setTextCursor(QTextCursor(line(u"name: a"_s)));
            QTest::keyClick(reader(), key);
            ETCDSCOPE_SOON(!isFolded() && line(u"operation"_s).isVisible());
            QVERIFY(w->trigger("keys.revert"));
        }
        QVERIFY(openFolded() && w->click("noteUnlock") && retype("size: 3", "size: 4") && isFolded());
        QVERIFY(w->trigger("keys.save") && w->click("saveConfirm") && isSaved());
        QCOMPARE(entry(widgetKey).value, QByteArray(widget).replace(":3}", ":4}"));
    }

    void newerFieldsAndKindsAreSaid()
    {
        // Field 15 of a ConfigMap, after its metadata.
        QByteArray newer = testing::protobufObject("ConfigMap", "shop", "a") + "\x78\x01";
        const qsizetype length = newer.indexOf("ConfigMap") + 10;
        newer[length] = char(newer[length] + 2);
        store("/registry/configmaps/shop/a", newer);
        store("/registry/configmaps/shop/b", testing::protobufObject("ConfigMap", "shop", "b"));
        store("/registry/gizmos/shop/a", testing::protobufObject("Gizmo", "shop", "a"));
        open();
        QVERIFY(goTo("/registry/configmaps/shop/a") &&
                w->says("valueObjectNote", "newer than Kubernetes "_ba + newestKubernetes()) &&
                w->says("valueObjectNote", "by number: 15"));
        QVERIFY(goTo("/registry/gizmos/shop/a") && w->says("valueObjectNote", "This kind is unknown"));
        QCOMPARE(copiedManifest("unknown kind"), "");
        QVERIFY(goTo("/registry/configmaps/shop/b") && shows("name: b") && !w->has("valueObjectNote"));
    }

    void anEncryptedObjectFollowsTheKeys()
    {
        const QByteArray stored = testing::encrypted(testing::protobufSecret("hunter22"), secretKey);
        store(secretKey, stored);
        store(secretKey + "-copy", stored);
        store(secretKey + "-old", "k8s:enc:aescbc:v1:key0:\xff\x01");
        store(secretKey + "-kms", "k8s:enc:kms:v2:vault:\xff\x01");
        open();
        QVERIFY(goTo(secretKey) &&
                w->says("valueNote", "Secret shop/db: This object is encrypted with key2 (aesgcm)") &&
                w->has("noteChooseEncryption"));
        picture("encrypted");
        QCOMPARE(copiedManifest("Nothing was copied. Secret shop/db: This object is encrypted"), "");

        keys().preferences().setEncryptionKeys(testing::encryptionKeys());
        const QByteArray password = "password: " + "hunter22"_ba.toBase64();
        QVERIFY(showSecret("password: ") && shows(password) &&
                w->says("valueObjectNote", "Decrypted with key2 (aesgcm)"));
        picture("decrypted");
        QVERIFY(copiedManifest("with the values of Secrets").contains(password));
        QVERIFY(goTo(secretKey + "-copy") && w->says("valueNote", "copied from another"));
        QVERIFY(goTo(secretKey + "-old") && w->says("valueNote", "has no such key"));
        QVERIFY(goTo(secretKey + "-kms") && w->says("valueNote", "KMS plugin “vault”") &&
                !w->has("noteChooseEncryption"));

        QVERIFY(goTo(secretKey) && showSecret("password: ") && shows(password));
        keys().preferences().setEncryptionKeys({});
        ETCDSCOPE_SOON(w->part("noteChooseEncryption") && !textOf("valueReader").contains(password) &&
                       !w->part("valueObjectNote"));
    }

    void aManifestSaysWhatItLeavesOut()
    {
        const QByteArray widget = customObject("Widget", "a", "u1", managed);
        store(widgetKey, widget);
        store("/plain", "1");
        open();
        QVERIFY(goTo(widgetKey));
        const QByteArray manifest = copiedManifest("managedFields");
        QVERIFY2(manifest.contains("size: 3") && !manifest.contains("u1") && !manifest.contains("helm"),
                 manifest.constData());
        QVERIFY(goTo("/plain"));
        QCOMPARE(copiedManifest("/plain is not a Kubernetes object"), "");

        const CopiedManifests several = CopiedManifests::of({{.key = widgetKey, .value = widget},
                                                             {.key = "/plain", .value = "1"},
                                                             {.key = widgetKey, .value = widget}},
                                                            nullptr);
        QCOMPARE(several.text.toUtf8(), manifest + "---\n" + manifest);
        QVERIFY2(several.note.contains(u"skipped: /plain is not"), qPrintable(several.note));
    }

    void aPodLeadsToItsOwnersAndBack()
    {
        const QByteArray replicaSet = "/registry/replicasets/shop/web-c4d6898d8";
        store(podKey, realObject("Pod"));
        store("/registry/pods/shop/edge", realObject("Pod-running"));
        store("/registry/pods/elsewhere/copy", realObject("Pod"));
        store(replicaSet, realObject("ReplicaSet"));
        open();
        QVERIFY(goTo(podKey) && w->says("objectOwnerLink", "Owned by ReplicaSet web-c4d6898d8"));
        picture("pod");
        QVERIFY(w->click("objectOwnerLink") && shows("\nkind: ReplicaSet") &&
                w->says("objectOwner", "Owned by Deployment web (missing)"));
        store("/registry/deployments/shop/web", realObject("Deployment").replace("c012ed3e", "00000000"));
        QVERIFY(w->says("objectOwner", "another object has its name") && !w->has("objectOwnerLink"));
        store("/registry/deployments/shop/web", realObject("Deployment"));
        QVERIFY(w->says("objectOwnerLink", "Owned by Deployment web"));

        QVERIFY(w->click("objectOwned") && w->select("queryResults", "web-c4d6898d8-cch2c"));
        QVERIFY(!w->lists("queryResults", "edge") && !w->lists("queryResults", "elsewhere"));
        picture("owned");
    }

    void customOwnersAreFoundByTheirNames()
    {
        store("/registry/example.com/cacti/shop/big", customObject("Cactus", "big", "u2"));
        store("/registry/example.com/aloes/shop/big", customObject("Aloe", "big", "u3"));
        store(widgetKey,
              customObject("Widget", "a", "u1",
                           ownedBy({"example.com/v1 Cactus big u2", "example.com/v1 Cactus small u4",
                                    "metrics.example/v1 Sample s u5"})));
        open();
        QVERIFY(goTo(widgetKey) && w->says("objectOwner", "1 missing owner"));
        ETCDSCOPE_SOON(w->says("objectOwnerLink", "Owned by 3"));
        QVERIFY(w->click("objectOwnerLink"));
        QStringList entries;
        const QList<QAction *> actions = w->part<QMenu>("objectOwners")->actions();
        for (const QAction *action : actions)
            entries += (action->isEnabled() ? u"+"_s : u"-"_s) + action->text();
        QCOMPARE(entries, QStringList({u"+Cactus big"_s, u"-Cactus small (missing)"_s,
                                       u"-Sample s (cannot be looked up)"_s}));
        QVERIFY(w->pick("Cactus big") && shows("\nkind: Cactus"));
        ETCDSCOPE_SOON(w->part("objectOwned") && !w->part("objectOwnerLink"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestObjectPage, QApplication)
#include "tst_objectpage.moc"
