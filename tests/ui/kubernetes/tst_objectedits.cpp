// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/rowstager.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/ui/kubernetes/objectpagefixture.h"
#include "ui/edit/values/valuefiles.h"
#include "ui/widgets/hex/hexview.h"

#include <QApplication>
#include <QTemporaryFile>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// An edit of a Kubernetes object stays readable for the API server, or is refused.
class TestObjectEdits : public QObject, ObjectPageFixture
{
    Q_OBJECT

    const QByteArray widget = customObject("Widget", "a", "u1");
    const QByteArray brokenWidget = QByteArray(widget).replace("kind", "kynd");

    /// Tries Save and Stage. The edit must stay, and nothing else may change.
    [[nodiscard]] bool isRefused(const QByteArray &cause) const
    {
        const StagedChanges staged = keys().stage().changes();
        for (const char *action : {"keys.save", "keys.stage"}) {
            if (!(w->trigger(action) && w->says("keyRefusal", cause) && !w->has("saveSheet")))
                return false;
        }
        return keys().drafts().size() == 1 && keys().stage().changes() == staged &&
               keys().writer().writesUnderWay() == 0;
    }
    [[nodiscard]] bool loadFile(const QByteArray &value) const
    {
        QTemporaryFile file;
        if (!file.open() || file.write(value) != value.size() || !file.flush())
            return false;
        w->part("keyPage")->findChild<ValueFiles *>()->load(file.fileName());
        return QTest::qWaitFor([&] { return keys().drafts().size() == 1; }, 30'000);
    }

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void aQuantityIsEditedInTheYamlThatWasShown()
    {
        QByteArray pod = realObject("Pod");
        store(podKey, pod);
        open();
        QVERIFY(goTo(podKey) && shows("sizeLimit: 1Gi"));
        const QByteArray yaml = textOf("valueReader");
        QVERIFY(w->click("noteUnlock") && !reader()->isReadOnly());
        QCOMPARE(textOf("valueReader"), yaml);

        QVERIFY(retype("1Gi", "2GB") && w->says("valueProblem", "“2GB” is not a quantity") &&
                w->says("valueProblemPlace", "line "));
        QVERIFY(!w->part("saveButton")->isEnabled() && !w->part("stageButton")->isEnabled());
        picture("quantity");

        reader()->goTo(1, 1);
        reader()->setFocus();
        ETCDSCOPE_SOON(reader()->hasFocus());
        QTest::keyClick(reader(), Qt::Key_S, Qt::ControlModifier);
        ETCDSCOPE_SOON(reader()->textCursor().blockNumber() > 0);

        QVERIFY(retype("2GB", "2Gi") && w->says("keyNote", "Not saved") && !w->says("keyNote", "changed"));
        QVERIFY(w->trigger("keys.save") && w->says("saveApiServer", "bypasses"));
        ETCDSCOPE_SOON(w->part("saveCancel")->hasFocus());
        picture("save");
        QVERIFY(w->click("saveConfirm") && isSaved());
        QCOMPARE(entry(podKey).value, pod.replace(pod.indexOf("1Gi"), 3, "2Gi"));
    }

    void aQuantityIsRefusedInHexAndAskedAboutElsewhere()
    {
        const QByteArray pod = realObject("Pod");
        store(podKey, pod);
        open();
        QVERIFY(goTo(podKey) && w->click("noteUnlock") && w->click("valueAsHex"));
        auto *const hex = w->part<HexView>("valueHex");
        hex->select(pod.indexOf("1Gi") + 2, pod.indexOf("1Gi") + 2);
        QTest::keyClicks(hex, u"42"_s);
        QVERIFY(isRefused("spec.volumes[1].emptyDir.sizeLimit: “1GB” is not a quantity"));
        picture("refused");
        QVERIFY(w->trigger("keys.revert") && !w->has("keyRefusal"));

        // As an import or a copy writes it.
        keys().writer().start(
            Write::save(entry(podKey), QByteArray(pod).replace(pod.indexOf("1Gi"), 3, "1GB")));
        QVERIFY(w->says("writeQuestion", "“1GB” is not a quantity") && w->click("writeConfirm"));
        QVERIFY(w->says("objectDefect", "emptyDir.sizeLimit") && w->click("valueAsDecoded"));
        QVERIFY(retype("1GB", "1Gi") && w->trigger("keys.save") && w->says("saveApiServer", "repairs"));
        QVERIFY(w->click("saveConfirm") && isSaved());
        QCOMPARE(entry(podKey).value, pod);
        ETCDSCOPE_SOON(!w->part("objectDefect"));
    }

    void textFilesAndStagedChangesAreRefused()
    {
        store(widgetKey, widget);
        open();
        QVERIFY(goTo(widgetKey) && w->click("noteUnlock") && w->click("valueAsText") &&
                retype("\"size\":", "\"size\";", "valueText") && isRefused("colon expected"));
        QVERIFY(textOf("valueText").contains("\"size\";") && w->trigger("keys.revert"));
        QVERIFY(loadFile(brokenWidget) && isRefused("kind is missing") && w->trigger("keys.revert"));

        const QByteArray other = "/registry/example.com/widgets/shop/b";
        putOnStage(keys(), {Write::create(other, customObject("Widget", "b", "u2"))});
        QVERIFY(goTo(other) && shows("name: b") && loadFile("hello") && isRefused("refused"));
    }

    void aConflictIsNotSettledByBreakingTheObject()
    {
        store(widgetKey, widget);
        open();
        putOnStage(keys(), {Write::save(entry(widgetKey), brokenWidget)});
        store(widgetKey, QByteArray(widget).replace(":3}", ":4}"));
        QVERIFY(w->trigger("view.changes") && w->click("reviewKeepMine") &&
                w->says("changesMessage", "kind is missing"));
        QCOMPARE(keys().stage().counts().conflicts, 1);
    }

    void aCellIsRefused()
    {
        store(widgetKey, widget);
        open();
        RowStager stager(keys());
        std::optional<RowStager::Refusal> refusal;
        connect(&stager, &RowStager::refused, this, [&](const RowStager::Refusal &said) { refusal = said; });
        RowStager::Edit edit{.rows = {entry(widgetKey)}, .path = {"kind"}, .typed = "\"\"", .isText = true};
        edit.layout.rules.set({u"*"_s, {"json"}}); // a format that knows nothing of objects
        stager.stage(edit);
        ETCDSCOPE_SOON(refusal);
        QVERIFY(refusal->breaksObject && keys().stage().changes().isEmpty());
    }

    void aDecryptedSecretIsSavedEncrypted()
    {
        store(secretKey, testing::encrypted(testing::protobufSecret("hunter22"), secretKey));
        open();
        keys().preferences().setEncryptionKeys(testing::encryptionKeys());
        QVERIFY(goTo(secretKey) && w->click("noteUnlock") && loadFile("k8s:enc:aesgcm:v1:key2:garbled") &&
                isRefused("refused") && w->trigger("keys.revert"));
        QVERIFY(retype("Opaque", "Tested") && !keys().drafts().find(secretKey)->value.contains("hunter22"));
        QVERIFY(w->trigger("keys.save") && w->click("saveConfirm") && isSaved());
        const QByteArray stored = entry(secretKey).value;
        QVERIFY(stored.startsWith("k8s:enc:aesgcm:v1:key2:"));
        QCOMPARE(clearValue(stored, secretKey, testing::encryptionKeys().get()).bytes,
                 testing::protobufSecret("hunter22").replace("Opaque", "Tested"));
    }

    void theWarningComesOnceAndWorseHarmIsStillAskedAbout()
    {
        store(widgetKey, widget);
        settings.environment.kind = Environment::Kind::Production;
        open();
        w->view->session().setReadOnly(false);
        QVERIFY(goTo(widgetKey) && w->click("noteUnlock") && retype("size: 3", "size: 4") &&
                w->trigger("keys.stage") && w->trigger("view.changes") && w->trigger("changes.apply") &&
                w->says("applyDanger", "bypasses the Kubernetes API server"));
        picture("apply");
        QVERIFY(w->confirm("apply", w->part("applyTyped")) && w->says("changesMessage", "Applied"));

        QVERIFY(goTo(widgetKey) && retype("name: a", "name: b") && w->trigger("keys.save") &&
                w->click("saveConfirm") && w->says("writeQuestion", "The name inside the object differs") &&
                w->click("writeCancel"));
        QCOMPARE(entry(widgetKey).value, QByteArray(widget).replace(":3}", ":4}"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestObjectEdits, QApplication)
#include "tst_objectedits.moc"
