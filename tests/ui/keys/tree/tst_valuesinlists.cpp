// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QByteArray>
#include <QClipboard>
#include <QDialog>
#include <QGuiApplication>
#include <QObject>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QString>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// Every list shows values decoded, and covers the data of Secrets.
class TestValuesInLists : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void theTreeDecodesWholeValuesInTheChosenFormat()
    {
        put("/a/large", packed(8080));
        put("/a/number", QByteArray::fromHex("000000000000012c"));
        put("/a/secret", protobufSecret("hunter2"));
        open();
        QVERIFY(goTo("/a/large"));
        ETCDSCOPE_SOON(inTree("/a/large").startsWith(R"({"port":8080,)"));
        QCOMPARE(inTree("/a/secret"), "Secret · password: ••••••••, user: ••••••••");
        put("/a/large", packed(8081)); // the watch brings only its beginning
        ETCDSCOPE_SOON(inTree("/a/large").startsWith(R"({"port":8081,)"));
        keys().preferences().setRule({u"/a/n*"_s, {"oid"}});
        ETCDSCOPE_SOON(inTree("/a/number") == "300");
    }

    void watchNamesTheFieldAndCoversSecrets()
    {
        put("/a/large", packed(8080));
        put("/a/secret", protobufSecret("hunter2"));
        open({watchWorkspace()});
        QVERIFY(goTo("/a/") && w->trigger("keys.watch") && w->select("watchList", "watching"));
        put("/a/large", packed(8081));
        put("/a/secret", protobufSecret("hunter3"));
        put("/a/pod", R"({"spec":{"template":{"containers":[{"image":"web:1"}]}}})");
        put("/a/pod", R"({"spec":{"template":{"containers":[{"image":"web:2"}]}}})");
        QVERIFY(w->select("eventTable", "|…containers[0].image: web:1 → web:2|"));
        QVERIFY(w->select("eventTable", "port: 8080 → 8081 and 1 more"));
        QVERIFY(w->select("eventTable", "data.password changed"));
        verifyCovered("eventRows", "eventShowValues");
        QVERIFY(w->select("eventTable", "/a/large") && w->select("eventTable", "/a/secret"));
        ETCDSCOPE_SOON(textOf("eventRows").contains("+   password: ••••••••"));
        QVERIFY(w->click("showValue"));
        ETCDSCOPE_SOON(textOf("eventRows").contains("\n  password: ••••••••"));
        QVERIFY(!isRevealed() && w->trigger("watch.copy"));
        ETCDSCOPE_SOON(
            QGuiApplication::clipboard()->text().toUtf8().contains(protobufSecret("hunter3").toBase64()));
    }

    void oneSwitchRevealsThePasswordsOfAnApplication()
    {
        put("/a/db", "host: one\npassword: hunter2\n");
        open({watchWorkspace()});
        QVERIFY(goTo("/a/db"));
        ETCDSCOPE_SOON(inTree("/a/db") == "host: one password: ••••••••");
        QVERIFY(textOf("valueText").contains("password: ") && !isRevealed());
        QVERIFY(goTo("/a/") && w->trigger("keys.watch") && w->select("watchList", "watching"));
        put("/a/db", "host: one\npassword: hunter3\n");
        QVERIFY(w->select("eventTable", "password changed"));
        ETCDSCOPE_SOON(textOf("eventRows").contains("host: one\n- password: ••••••••\n+ password: ••••••••"));
        QVERIFY(!isRevealed() && copiedFrom("eventRows").isEmpty());

        QVERIFY(w->trigger("view.revealSecrets") && w->select("eventTable", "password: hunter2 → hunter3"));
        ETCDSCOPE_SOON(copiedFrom("eventRows").contains(u"+ password: hunter3"));
        QVERIFY(w->trigger("view.revealSecrets"));
        ETCDSCOPE_SOON(textOf("eventRows").contains("+ password: ••••••••") && !isRevealed());

        put("/a/db", "host: o\tne \npassword: hunter3\n");
        QVERIFY(w->trigger("view.revealSecrets") && w->select("eventTable", "host: one → o⇥ne"));
        ETCDSCOPE_SOON(textOf("eventRows").contains("+ host: o⇥ne␣\n"));
        QVERIFY(copiedFrom("eventRows").contains(u"+ host: o\tne \n"));
    }

    void patternsAddAndExemptSecrets()
    {
        put("/a/card", R"({"pin":"1234","next_token":"abc"})");
        open();
        QVERIFY(goTo("/a/card"));
        ETCDSCOPE_SOON(inTree("/a/card") == R"({"pin":"1234","next_token":"••••••••"})");
        QVERIFY(w->trigger("view.secretPatterns"));
        auto *const dialog = w->view->findChild<QDialog *>(u"secretPatternsDialog"_s);
        QVERIFY(dialog);
        dialog->findChild<QPlainTextEdit *>(u"secretFields"_s)->setPlainText(u" PIN\n\n"_s);
        dialog->findChild<QPlainTextEdit *>(u"exemptFields"_s)->setPlainText(u"next_*"_s);
        dialog->findChild<QPushButton *>(u"secretPatternsSave"_s)->click();
        ETCDSCOPE_SOON(inTree("/a/card") == R"({"pin":"••••••••","next_token":"abc"})");
    }

    void theStageAndTheHistoryMaskPasswordsAndWriteTheBytes()
    {
        const QByteArray edited = "{\"dsn\":\"db://app:hunter3@host\"}";
        put("/a/db", "{\"dsn\":\"db://app:hunter2@host\"}");
        open();
        QVERIFY(goTo("/a/db"));
        putOnStage(keys(), {Write::save(entry("/a/db"), edited)});
        QVERIFY(w->trigger("view.changes") && w->select("stageList", "dsn changed"));
        ETCDSCOPE_SOON(textOf("reviewRows").contains("db://app:••••••••@host"));
        QVERIFY(!isRevealed() && apply());
        QCOMPARE(entry("/a/db").value, edited);
        QVERIFY(w->select("journalList", "dsn changed") && !isRevealed());
    }

    void aSearchHitIsCovered()
    {
        put("/a/db", protobufSecret("hunter2"));
        open();
        QVERIFY(w->trigger("keys.filter"));
        QTest::keyClicks(w->window.focusWidget(), u"hunt"_s);
        QVERIFY(w->click("searchValues"));
        ETCDSCOPE_SOON(w->lists("searchResults", "/a/db", "password: ••••••••"));
        QVERIFY(!isRevealed());
    }

    void aTableCoversCellsAndPreview()
    {
        put("/a/one", protobufSecret("hunter2"));
        put("/a/two", protobufSecret("hunter3"));
        open();
        QVERIFY(goTo("/a/") && w->select("tableRows", "one|"));
        verifyCovered("tableValue", "tableShowValues");
        QVERIFY(w->select("tableRows", "two|"));
        ETCDSCOPE_SOON(textOf("tableValue").contains("password: ••••••••"));
        QVERIFY(!isRevealed());
    }

    void restoringShowsMasksAndWritesTheBytes()
    {
        put("/a/db", yamlSecret("hunter2"));
        put("/a/db", yamlSecret("hunter3"));
        open();
        Workspace::lead(
            w->view->workspace("keys"),
            ToFolderHistory{.folder = "/a/", .view = ToFolderHistory::View::Summary, .revision = 2});
        QVERIFY(w->select("restoreRows", "stringData.password changed"));
        verifyCovered("reviewRows", "reviewShowValues");
        QVERIFY(w->click("restoreKeys") && w->click("restoreStage") &&
                w->select("stageList", "stringData.password changed"));
        verifyCovered("reviewRows", "reviewShowValues");
        QVERIFY(apply());
        QCOMPARE(entry("/a/db").value, yamlSecret("hunter2"));
    }

    void savingAndItsConflictAreCovered()
    {
        const auto manifest = [](const QByteArray &password) -> QByteArray {
            return "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"stringData\":{\"password\":\"" + password +
                   "\"}}";
        };
        put("/a/db", manifest("hunter2"));
        open();
        QVERIFY(goTo("/a/db") && w->trigger("keys.viewText") && w->type("valueText", manifest("hunter3")) &&
                w->trigger("keys.save"));
        verifyCovered("diffRows", "saveShowValues");
        relay->setPaused(true);
        put("/a/db", manifest("hunter4"));
        QVERIFY(w->confirm("save"));
        relay->setPaused(false);
        ETCDSCOPE_SOON(w->part("resolveShowValues"));
        QVERIFY(!isRevealed() && w->click("resolveShowValues"));
        ETCDSCOPE_SOON(isRevealed());
    }

    void differencesNameTheField()
    {
        put("/a/db", cborSecret("hunter2"));
        put("/b/db", cborSecret("hunter3"));
        put("/a/large", packed(8080));
        put("/b/large", packed(8081));
        open({transferWorkspace()});
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->type("rightPrefix", "/b/") &&
                w->click("differencesStart"));
        QVERIFY(w->select("differencesRows", "|port: 8081 → 8080 and 1 more"));
        QVERIFY(w->select("differencesRows", "|data.password changed"));
        verifyCovered("reviewRows", "reviewShowValues");
    }

    void theKeysOfALeaseAreDecoded()
    {
        const QByteArray lease = "--lease=" + ctl("lease grant 600").split(' ').value(1);
        server->etcdctl({"put", "/a/db", lease}, protobufSecret("hunter2"));
        server->etcdctl({"put", "/a/large", lease}, packed(8080));
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/a/"));
        QVERIFY(w->select("leaseKeys", R"({"port":8080,)") && w->select("leaseKeys", "password: ••••••••"));
        QVERIFY(!isRevealed());
    }

private:
    void put(const QByteArray &key, const QByteArray &value) const { server->etcdctl({"put", key}, value); }

    /// Too large to be decoded at once, also when it is compressed.
    static QByteArray packed(int port)
    {
        QByteArray filling;
        for (int i = 0; i < 20'000; ++i)
            filling += QByteArray::number(i * port);
        return wrapValue({.encoding = {"json", {"gzip"}}},
                         R"({"port":)" + QByteArray::number(port) + ",\"filling\":\"" + filling + "\"}");
    }

    [[nodiscard]] QByteArray inTree(const QByteArray &key) const
    {
        KeyTreeModel &model = w->view->findChild<KeyTreeView *>()->keys();
        return KeyTreeDelegate::cellText(model.indexOf(key).siblingAtColumn(KeyTreeModel::ValueColumn))
            .toUtf8();
    }

    /// Whether a visible list or text has one of the passwords, in any role.
    [[nodiscard]] bool isRevealed() const
    {
        QString shown;
        for (const QPlainTextEdit *const text : w->window.findChildren<QPlainTextEdit *>())
            shown += text->isVisible() ? text->toPlainText() : QString();
        for (const QAbstractItemView *const list : w->window.findChildren<QAbstractItemView *>()) {
            const QAbstractItemModel *const model = list->isVisible() ? list->model() : nullptr;
            for (int i = 0; model != nullptr && i < model->rowCount() * model->columnCount(); ++i) {
                for (const int role :
                     {Qt::DisplayRole, Qt::EditRole, Qt::ToolTipRole, Qt::AccessibleTextRole})
                    shown += model->index(i / model->columnCount(), i % model->columnCount())
                                 .data(role)
                                 .toString();
            }
        }
        return revealsPassword(shown.toUtf8(), "hunter");
    }

    [[nodiscard]] QString copiedFrom(const char *view) const
    {
        auto *const text = w->view->findChild<QPlainTextEdit *>(QLatin1String(view));
        text->selectAll();
        text->copy();
        return QGuiApplication::clipboard()->text();
    }

    void verifyCovered(const char *view, const char *button) const
    {
        ETCDSCOPE_SOON(textOf(view).contains("  password: ••••••••"));
        QVERIFY(!isRevealed() && w->click(button));
        ETCDSCOPE_SOON(revealsPassword(textOf(view), "hunter"));
    }
};

ETCDSCOPE_TEST_MAIN(TestValuesInLists, QApplication)
#include "tst_valuesinlists.moc"
