// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/staging.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/putonstage.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/problemlist.h"

#include <QApplication>
#include <QDir>
#include <QJsonObject>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTableView>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A valid value, and the edit that spoils it.
struct Slip
{
    QByteArray folder;
    QByteArray extension;
    QByteArray good;
    QByteArray from;
    QByteArray to;
    QByteArray message;

    [[nodiscard]] QByteArray key(const QByteArray &name = "a") const
    {
        return "/app/" + folder + '/' + name + extension;
    }
    [[nodiscard]] QByteArray bad() const { return QByteArray(good).replace(from, to); }
};

namespace {

const QList<Slip> &allSlips()
{
    static const QByteArray json = "{\"host\":\"db\",\"ttl\":60}";
    static const QList<Slip> slips{
        {"json", "", json, "60", "60,", "Not valid JSON"},
        {"yaml", ".yaml", "db:\n  host: a\n  pool: 10\n", "  pool", "\tpool", "Not valid YAML"},
        {"toml", ".toml", "[db]\nhost = \"a\"\n", "\"a\"", "\"a", "Not valid TOML"},
        {"xml", ".xml", "<db><host>a</host></db>", "</host>", "", "Not valid XML"},
        {"ini", ".ini", "[db]\nhost = a\n", "[db]", "[db", "Not valid INI"},
        {"properties", ".properties", "db.host=a\ndb.port=1\n", "=a", "=\\u12", "Not valid Properties"},
        {"env", ".env", "HOST=\"a\"\nPORT=1\n", "\"a\"", "\"a", "Not valid .env"},
        {"duplicate", "", json, "60", "60,\"ttl\":30", "Duplicate key “ttl”"},
        {"type", "", json, "60", "\"30\"", "a string"},
        {"name", "", json, "host", "hots", "“hots” may be a typo of “host”"},
        {"space", "", "db.test", "test", "test ", "ends with whitespace"},
        {"invisible", "", json, "db", "d\u200bb", "Invisible character U+200B"},
        {"quotes", "", json, "\"db\"", "“db”", "Smart quotes"},
    };
    return slips;
}

} // namespace

/// The validator on every path that writes a value, in the window and with a real etcd.
class TestWritePaths : public QObject, TransferFixture
{
    Q_OBJECT

private slots:
    void initTestCase()
    {
        beginBoth();
        openTransfer();
        for (const Slip &slip : allSlips()) {
            put({{slip.key(), slip.good}, {slip.key("b"), slip.good}, {"/bad" + slip.key(), slip.bad()}});
            const QString file = path("folder") + QString::fromUtf8(slip.key());
            QDir().mkpath(QFileInfo(file).path());
            writeFile(file, slip.bad());
        }
    }
    void init()
    {
        openTransfer();
        ETCDSCOPE_SOON(keys().feed().isComplete());
    }
    void cleanupTestCase() { end(); }

    void everySlipIsNamed_data()
    {
        QTest::addColumn<QByteArray>("writePath");
        for (const char *name : {"editor", "newKey", "replace", "importFile", "importFolder", "copy", "paste",
                                 "differences", "stage", "transaction"})
            QTest::newRow(name) << QByteArray(name);
    }

    void everySlipIsNamed()
    {
        QFETCH(const QByteArray, writePath);
        const QHash<QByteArray, void (TestWritePaths::*)()> paths{
            {"editor", &TestWritePaths::inEditor},
            {"newKey", &TestWritePaths::inNewKey},
            {"replace", &TestWritePaths::inReplace},
            {"importFile", &TestWritePaths::inFileImport},
            {"importFolder", &TestWritePaths::inFolderImport},
            {"copy", &TestWritePaths::inCopy},
            {"paste", &TestWritePaths::inPaste},
            {"differences", &TestWritePaths::inDifferences},
            {"stage", &TestWritePaths::inStage},
            {"transaction", &TestWritePaths::inTransaction}};
        const qint64 revision = field("/", "Revision");
        (this->*paths[writePath])();
        QCOMPARE(field("/", "Revision"), revision);
    }

    void aCellIsStagedAndItsProblemCanBeIgnored()
    {
        QVERIFY(goTo("/app/json/") && w->select("tableRows", "a|db|"));
        auto *const rows = w->part<QTableView>("tableRows");
        rows->setCurrentIndex(rows->currentIndex().siblingAtColumn(1));
        QTest::keyClick(rows, Qt::Key_F2);
        QVERIFY(w->type("tableCell", "db2 "));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(problems("tableProblems").contains("“host” ends with whitespace"));
        QCOMPARE(keys().stage().find("/app/json/a")->write.value, "{\"host\":\"db2 \",\"ttl\":60}");
        keys().preferences().setIgnored({u"/app/json/*"_s, checkId(Problem::Kind::Whitespace)}, true);
        ETCDSCOPE_SOON(!w->part("tableProblems"));
    }

    void aClickWritesTheValueUnchangedAndUndoDoesNotAsk()
    {
        ctl("put /undo 1");
        putOnStage(keys(), {Write::save(entry("/undo"), "1 ")});
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.apply"));
        needsClick("apply", "Apply Anyway");
        QVERIFY(w->confirm("apply") && w->says("changesMessage", "Applied"));
        QCOMPARE(entry("/undo").value, "1 ");

        putOnStage(keys(), {Write::save(entry("/undo"), "2")});
        appliesWithoutAsking("/undo", "2");
        QVERIFY(w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(keys().stage().find("/undo"));
        appliesWithoutAsking("/undo", "1 ");
    }

    void unchangedBytesUnderANewNameDoNotAsk()
    {
        const QByteArray broken = allSlips().first().bad();
        QVERIFY(preview("source", "/bad/app/json/", "/copied/") && w->click("copyStart"));
        QVERIFY(w->says("copyingConfirm", "Copy") && !w->says("copyingConfirm", "Anyway") &&
                w->click("copyingCancel") && w->click("copyStage"));
        ETCDSCOPE_SOON(keys().stage().find("/copied/a"));
        SavedWork work;
        work.staged = keys().stage().changes();
        QVERIFY(writesToValidate(SavedWork::fromBytes(work.toBytes())->staged).empty());
        appliesWithoutAsking("/copied/a", broken);

        for (const auto &way : {std::pair{"keys.duplicate", "/twin"}, {"keys.rename", "/moved"}}) {
            const char *const action = way.first;
            const char *const name = way.second;
            QVERIFY(goTo("/copied/a") && w->trigger(action) && w->type("renameName", name) &&
                    w->click("renameStage"));
            ETCDSCOPE_SOON(keys().stage().find(name));
            appliesWithoutAsking(name, broken);
        }
    }

    void anEditThatIsRenamedIsStillValidated()
    {
        putOnStage(keys(), {Write::save(entry("/app/type/a"), "{\"host\":\"db\",\"ttl\":\"30\"}")});
        QVERIFY(goTo("/app/type/a") && w->trigger("keys.rename") && w->type("renameName", "/renamed") &&
                w->click("renameStage"));
        ETCDSCOPE_SOON(keys().stage().find("/renamed"));
        QVERIFY(w->trigger("view.changes"));
        ETCDSCOPE_SOON(problems("stageProblems").contains("/renamed: “ttl” was a number"));
    }

    void anOlderRevisionIsRestoredWithoutAsking()
    {
        put({{"/past/a", "db "}});
        const QByteArray revision = QByteArray::number(field("/", "Revision"));
        put({{"/past/a", "db"}});
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") && w->choose("fromPlace", "source") &&
                w->type("fromPrefix", "/past/") && w->type("fromRevision", revision) &&
                w->choose("copyExisting", "Overwrite always") && w->click("copyPreview") &&
                w->click("copyStage"));
        ETCDSCOPE_SOON(keys().stage().find("/past/a"));
        appliesWithoutAsking("/past/a", "db ");
    }

    void valuesBeyondTheFirstThousandAreValidated()
    {
        QByteArray rows = "key,value\n";
        for (int i = 1'000; i < 2'500; ++i)
            rows += "/rows/" + QByteArray::number(i) + ",1\n";
        writeFile(path("rows.csv"), rows + "/rows/last.json,{\n");
        QVERIFY(previewImport("rows.csv"));
        ETCDSCOPE_SOON(problems("copyProblems").startsWith("/rows/last.json: Not valid JSON"));
    }

    void anImportMasksPasswords()
    {
        writeFile(path("logins.csv"), "key,value\n/login/password,hunter2\n");
        QVERIFY(previewImport("logins.csv"));
        const auto cells = [this] {
            return QString::fromUtf8(textOf("reviewRows") + w->row("copyRows", "password"));
        };
        ETCDSCOPE_SOON(cells().contains(u"••••"));
        QVERIFY(!cells().contains(u"ter2"));
    }

    void bothFilesOfTheGitFolderAreNamed()
    {
        for (const char *dump : {"apps/coredns.json", "apps/invented-config.json"}) {
            QVERIFY(w->trigger("view.keys") && w->trigger("keys.import") &&
                    w->type("fromFile", QFile::encodeName(dataPath(QLatin1String(dump)))) &&
                    w->click("copyPreview") && copy());
            openTransfer();
        }
        QVERIFY(previewFolder(dataPath(u"apps/git-folder"_s)));
        ETCDSCOPE_SOON(problems("copyProblems").contains("/config/shop.yaml: Not valid YAML") &&
                       problems("copyProblems").contains("/skydns/test/shop/www/x1: Not valid JSON"));
        QVERIFY(w->choose("copyExisting", "Skip")); // then this key is not written
        QVERIFY(!problems("copyProblems").contains("/x1"));
    }

    void thePreviewJudgesFilesAsCheckDoes()
    {
        QVERIFY(QDir().mkpath(path("judged")));
        writeFile(path("judged/comment.json"), "{\"a\": 1 // c\n}\n");
        writeFile(path("judged/comma.json"), "{\"a\": 1, // \"b\": 2\n}\n");
        writeFile(path("judged/merged.properties"), "a=1\n<<<<<<< HEAD\n");
        QVERIFY(previewFolder(path("judged")));
        ETCDSCOPE_SOON(problems("copyProblems").contains("comma.json: Not valid JSON") &&
                       problems("copyProblems").contains("merged.properties: Unresolved merge conflict"));
        QVERIFY(!problems("copyProblems").contains("comment.json"));
    }

private:
    void inEditor()
    {
        for (const Slip &slip : allSlips()) {
            QVERIFY(goTo(slip.key()) && enter("valueText", slip.bad()));
            QVERIFY2(names("valueProblems", slip), problems("valueProblems").constData());
            QVERIFY(w->trigger("keys.save"));
            QVERIFY2(names("saveProblems", slip), slip.folder.constData());
            QVERIFY(w->says("saveConfirm", "Save Anyway") && w->click("saveCancel"));
        }
    }

    void inNewKey()
    {
        QVERIFY(w->trigger("keys.new"));
        for (const Slip &slip : allSlips()) {
            QVERIFY(w->type("newKeyName", slip.key("new")) && enter("newKeyValueText", slip.bad()));
            const auto isNamed = [&] {
                return std::ranges::any_of(
                    w->window.findChildren<ProblemList *>(), [&](const ProblemList *list) {
                        return list->isVisible() && list->text().toUtf8().contains(slip.message);
                    });
            };
            QVERIFY2(QTest::qWaitFor(isNamed, 30'000), slip.folder.constData());
        }
    }

    void inReplace()
    {
        QVERIFY(w->trigger("keys.replaceInKeys"));
        for (const Slip &slip : allSlips()) {
            for (const auto &[name, text] : {std::pair{"replacePrefix", slip.key()},
                                             {"replaceText", slip.from},
                                             {"replaceWith", slip.to}})
                w->part<QLineEdit>(name)->setText(QString::fromUtf8(text));
            w->part("replaceText")->setFocus();
            QTest::keyClick(w->part("replaceText"), Qt::Key_Return);
            QVERIFY2(names("replaceValueProblems", slip, slip.key()), slip.folder.constData());
            QVERIFY(w->part("replaceStage")->isEnabled());
        }
    }

    void inFileImport()
    {
        writeFile(path("dump.json"), ctl("get --prefix /bad/ -w json"));
        QVERIFY(w->trigger("keys.import") && w->type("fromFile", QFile::encodeName(path("dump.json"))) &&
                w->type("fromPrefix", "/bad/app/") && w->type("toPrefix", "/app/") &&
                w->choose("copyExisting", "Overwrite always") && w->click("copyPreview"));
        copyAsks("Import Anyway");
    }

    void inFolderImport()
    {
        QVERIFY(previewFolder(path("folder")));
        copyAsks("Import Anyway");
    }

    void inCopy()
    {
        QVERIFY(preview("source", "/bad/app/", "/app/") && w->choose("copyExisting", "Overwrite always"));
        copyAsks();
    }

    void inPaste()
    {
        openOther();
        for (const Slip &slip : allSlips())
            put({{slip.key(), slip.bad()}});
        KeyTreeView &tree = w->view->findChild<KeySpaceView *>()->tree();
        ETCDSCOPE_SOON(keys().index().keyCount() == allSlips().size() && tree.reveal("/app/", true));
        tree.setFocus();
        QTest::keyClick(&tree, Qt::Key_C, Qt::ControlModifier);
        addTab(std::make_unique<Session>(settings));
        QVERIFY(w->trigger("keys.paste") && w->says("copyStatus", "never deletes") &&
                w->choose("copyExisting", "Overwrite always"));
        copyAsks();
    }

    void inDifferences()
    {
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences") &&
                w->type("leftPrefix", "/bad/app/") && w->type("rightPrefix", "/app/") &&
                w->click("differencesStart") && w->says("differencesDifferent", " 13") &&
                w->click("differencesStage"));
        namesAll("stageProblems");
    }

    void inStage()
    {
        for (const Slip &slip : allSlips())
            putOnStage(keys(), {Write::save(entry(slip.key()), slip.bad())});
        QVERIFY(w->trigger("view.changes"));
        namesAll("stageProblems");
        QVERIFY(w->trigger("changes.apply"));
        namesAll("applyValueProblems");
        needsClick("apply", "Apply Anyway");
    }

    void inTransaction()
    {
        QByteArray text = "\n";
        for (const Slip &slip : allSlips()) {
            QByteArray quoted;
            for (const char c : slip.bad())
                quoted += "\\x" + QByteArray(1, c).toHex();
            text += "put " + slip.key() + " \"" + quoted + "\"\n";
        }
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.transaction") && w->click("txnAsText"));
        w->part("txnText")->setProperty("plainText", QString::fromUtf8(text));
        QVERIFY(w->click("txnRun"));
        namesAll("txnAskValueProblems");
        needsClick("txnAsk", "Run Anyway");
    }

    void copyAsks(const QByteArray &label = "Copy Anyway")
    {
        namesAll("copyProblems");
        QVERIFY(w->click("copyStart"));
        namesAll("copyingValueProblems");
        needsClick("copying", label);
    }

    /// Confirming would close the sheet.
    void needsClick(const QByteArray &sheet, const QByteArray &label)
    {
        const QByteArray name = sheet + "Confirm";
        QVERIFY(w->says(name.constData(), label));
        QWidget *const button = w->part(name.constData());
        button->setFocus();
        ETCDSCOPE_SOON(button->hasFocus());
        QTest::keyClick(button, Qt::Key_Return);
        QTest::keyClick(button, Qt::Key_Enter);
        QVERIFY(w->part(name.constData()));
    }

    void appliesWithoutAsking(const QByteArray &key, const QByteArray &value)
    {
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.apply"));
        ETCDSCOPE_SOON(w->part("applyConfirm") ||
                       (keys().stage().changes().isEmpty() && !keys().isBeingWritten()));
        QVERIFY2(!w->has("applyConfirm"), problems("applyValueProblems").constData());
        QCOMPARE(entry(key).value, value);
    }

    void namesAll(const char *list)
    {
        for (const Slip &slip : allSlips())
            QVERIFY2(names(list, slip, slip.key()),
                     QByteArray(slip.folder + ": " + problems(list)).constData());
    }

    /// Waits for a row that begins with `key` and has the message of the slip.
    [[nodiscard]] bool names(const char *list, const Slip &slip, const QByteArray &key = {}) const
    {
        const auto isRow = [&](const QByteArray &row) {
            return row.startsWith(key) && row.contains(slip.message);
        };
        return QTest::qWaitFor([&] { return std::ranges::any_of(problems(list).split('\n'), isRow); },
                               30'000);
    }

    [[nodiscard]] QByteArray problems(const char *list) const
    {
        const auto *const found = w->part<ProblemList>(list);
        return found ? found->text().toUtf8() : QByteArray();
    }

    [[nodiscard]] bool enter(const char *editor, const QByteArray &text) const
    {
        if (!QTest::qWaitFor([&] { return w->part(editor) != nullptr; }, 30'000))
            return false;
        auto *const field = w->part<QPlainTextEdit>(editor);
        field->setFocus();
        field->selectAll();
        field->insertPlainText(QString::fromUtf8(text));
        return true;
    }

    [[nodiscard]] bool previewFolder(const QString &folder) const
    {
        return w->trigger("view.transfer") && w->click("transferCopy") && w->choose("fromPlace", "Folder") &&
               w->type("fromFolder", QFile::encodeName(folder)) && w->type("toPrefix", "/") &&
               w->choose("copyExisting", "Overwrite always") && w->click("copyPreview");
    }

    static void writeFile(const QString &name, const QByteArray &bytes)
    {
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestWritePaths, QApplication)
#include "tst_writepaths.moc"
