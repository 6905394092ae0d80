// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/savedwork.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/tables/tablemodel.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QByteArrayList>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QItemSelectionModel>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Folders and typed tables in the window. Python is the other party.
class TestTableWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void initTestCase()
    {
        if (!OtherClient::hasPythonModule("cbor2, etcd3, snappy, yaml"))
            QSKIP("the other writers are not installed, see ./dev");
    }

    void theFooterComesWithTheSelection()
    {
        for (const char *command : {"put /f/a 1", "put /f/b 2", "put /f/c 3", "put /other 4"})
            ctl(command);
        open();
        QVERIFY(goTo("/f/") && w->type("tableFilter", "b"));
        ETCDSCOPE_SOON(names() == "b");
        QVERIFY(!w->part("folderBar") && !w->part("tableValue"));
        press(Qt::Key_Down);
        QVERIFY(w->says("folderBarScope", "1 selected") && w->has("tableValue"));
        QVERIFY(w->click("folderBarDelete") && w->click("bulkDeleteConfirm"));
        ETCDSCOPE_SOON(all() == "/f/a 1 /f/c 3 /other 4");
    }

    void enteringAFolderSelectsNothing()
    {
        for (const char *command : {"put /f/a 1", "put /f/in/sub/b 2", "put /f/in/c 3"})
            ctl(command);
        open();
        QVERIFY(QTest::qWaitForWindowActive(&w->window) && goTo("/f/") && w->select("tableRows", "a|1|"));
        rows()->setFocus();
        press(Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/f/a"_s);
        const QPoint place = rows()->visualRect(rows()->model()->index(0, 0)).center();
        QTest::mouseClick(rows()->viewport(), Qt::LeftButton, {}, place);
        QTest::mouseDClick(rows()->viewport(), Qt::LeftButton, {}, place);
        ETCDSCOPE_SOON(names() == "sub/ c" && rows()->hasFocus());
        QVERIFY(!rows()->selectionModel()->hasSelection());
        press(Qt::Key_Delete);
        QVERIFY(!w->part("bulkDeleteConfirm"));
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(w->says("renameName", "/f/in/a") && w->confirm("rename"));
        ETCDSCOPE_SOON(all() == "/f/a 1 /f/in/a 1 /f/in/c 3 /f/in/sub/b 2");
    }

    void f2RenamesOnTheNameAndEditsElsewhere()
    {
        QVERIFY(openCellWith("7"));
        press(Qt::Key_Escape);
        press(Qt::Key_F2);
        QVERIFY(w->part("tableCell"));
        press(Qt::Key_Escape);
        press(Qt::Key_Left);
        press(Qt::Key_F2);
        QVERIFY(w->says("renameName", "/f/a"));
    }

    void aNewTypedKeyIsNotLost()
    {
        QVERIFY(python("etcd.put(struct.pack('>HQ', 1, 300) + b'a', cbor2.dumps({'n': 1}))"));
        open();
        QVERIFY(w->trigger("keys.typedTables") && w->select("tableRows", "300, a|1|"));
        QVERIFY(w->trigger("keys.new") && w->has("newKeyName") && keys().drafts().newKey().isEmpty());
        QVERIFY(w->type("newKeyName", "7, x, y"));
        QCOMPARE(keys().drafts().newKey().name, uR"(\x00\x01\x00\x00\x00\x00\x00\x00\x00\x07x, y)"_s);
        QVERIFY(!w->window.close() && w->says("unsavedText", "1 unsaved edit") && w->click("unsaved.keep"));
        QVERIFY(w->click("newKeyStage"));
        ETCDSCOPE_SOON(has("7, x, y|1|"));
    }

    void cellsShowWhatIsStored()
    {
        QVERIFY(python("etcd.put('/f/plain', 'x'); etcd.put('/f/y.yaml', 'a: 1\\nb: [2]\\n')\n"
                       "for n in '12': etcd.put('/f/n%s/conf.yaml' % n, 'c: 3\\nd: 4\\n')"));
        open();
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(has("y.yaml||a: 1") && has("n1/|c: 3"));
        QCOMPARE(rows()->model()->index(0, 2).data().toString(), QString());
    }

    /// As txaioetcd's documented example: MapUuidCbor in slot 1 and MapOidPickle in slot 2. Slot 3 is an
    /// index.
    void typedTablesAreWrittenAsTheLibraryWould()
    {
        const QByteArray program =
            "class User:\n def __init__(s, name, age): s.name, s.age = name, age\n"
            "ids = [uuid.UUID('2f%02d0000-0000-4000-8000-000000000000' % i).bytes for i in range(4)]\n"
            "def tables(users, old):\n t = {}\n for i, (name, age) in users.items():\n"
            "  t[b'\\0\\1' + ids[i]] = cbor2.dumps({'name': name, 'age': age}); t[b'\\0\\3' + name.encode()] "
            "= ids[i]\n"
            " for i, u in old.items(): t[struct.pack('>HQ', 2, i)] = pickle.dumps(User(*u), 2)\n return t\n";
        QVERIFY(python(program + "for k, v in tables({0: ('ada', 36), 1: ('bob', 9), 2: ('cy', 50)}, {47: "
                                 "('dee', 1)}).items(): etcd.put(k, v)"));
        open();
        QVERIFY(w->trigger("keys.typedTables"));
        ETCDSCOPE_SOON(has("2f000000-0000-4000-8000-000000000000|ada|36|") &&
                       w->says("folderFacts", "UUID → CBOR") &&
                       w->says("tableIndex", "Slot 3 is an index by “name”"));
        QVERIFY(editCell("|ada|", 1, "bob"));
        ETCDSCOPE_SOON(w->says("tableMessage", "for another row") && w->says("tableCell", "bob"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Escape);
        QVERIFY(editCell("|ada|", 1, "eva") && editCell("|eva|", 1, "eve") && editCell("|eve|", 2, "300") &&
                w->select("tableRows", "|eve|300|"));
        QVERIFY(w->select("tableRows", "|bob|"));
        QVERIFY(w->trigger("keys.delete"));
        ETCDSCOPE_SOON(has("to delete"));
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "2f03"));
        QVERIFY(!w->part("newKeyStage")->isEnabled());
        QVERIFY(w->type("newKeyName", "2F030000-0000-4000-8000-000000000000") &&
                w->type("newKeyValueReader", R"({"name": "fay", "age": -1})") && stageNewKey());
        QVERIFY(w->click("folderSlot") && w->pick("Slot 2") && editCell("47|dee|1|", 2, "2") &&
                w->select("tableRows", "47|dee|2|"));
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "47") && w->click("newKeyStage"));
        ETCDSCOPE_SOON(w->says("newKeyMessage", "exists already"));
        QVERIFY(w->type("newKeyName", "48") && stageNewKey() && apply());
        QVERIFY(python(program + "assert {m.key: v for v, m in etcd.get_all()} == tables({0: ('eve', 300), "
                                 "2: ('cy', 50), 3: ('fay', -1)}, {47: ('dee', 2), 48: ('dee', 2)})"));

        QVERIFY(w->trigger("view.keys") && w->click("folderSlot") && w->pick("Slot 3") &&
                w->select("tableRows", "fay|2f03") && w->click("tableIndexLink"));
        ETCDSCOPE_SOON(textOf("tableValue").contains("\"age\": -1"));
    }

    void typesAreProposedAndChoicesKept()
    {
        QVERIFY(python(
            "u = uuid.UUID('11111111-1111-4111-8111-111111111111').bytes; t = 1700000000 * 10**9; p = "
            "struct.pack\n"
            "for i, (k, v) in enumerate([(p('>QQ', 1, 2), p('>Q', 9)), (u + b'ab', u + u), (p('>q', t) + u, "
            "zlib.compress(b'{\"a\":1}')), (p('>Q', 5) + p('<q', t), snappy.compress(cbor2.dumps({'b': "
            "2}))), (b'\\xee' * 20, b'a\\0b')]): etcd.put(p('>H', i + 1) + k, v)"));
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"a.ini"_s);
        open();
        keys().preferences().keepIn(file, false);
        QVERIFY(w->trigger("keys.typedTables"));
        int slot = 0;
        for (const char *row :
             {"1, 2|9|", "111, ab|[\"1111", "2023-11-14T22:13:20Z, 11111111-1111-4111-8111-111111111111|1|",
              "5, 2023-11-14T22:13:20Z|2|", "eeee|[\"a\", \"b\"]|"})
            QVERIFY2(w->click("folderSlot") && w->pick(("Slot " + QByteArray::number(++slot)).constData()) &&
                         w->select("tableRows", row),
                     row);
        QVERIFY(w->trigger("keys.typedTables") && w->select("tableRows", "1, 2|") && w->click("folderMore") &&
                w->pick("UUID", "Key Type") && w->click("folderMore") && w->pick("CBOR"));
        open();
        keys().preferences().keepIn(file, false);
        QVERIFY(w->trigger("keys.typedTables") &&
                w->select("tableRows", "00000000-0000-0001-0000-000000000002|not CBOR, 8 bytes"));
        QVERIFY(!(QFile::permissions(file) & QFile::ReadOther));
        w.reset();
    }

    void aFolderIsALiveTable_data() { bothTransports(); }

    void aFolderIsALiveTable()
    {
        QFETCH(Transport, transport);
        settings.transport = transport;
        QVERIFY(python("etcd.put('/f/a', '{ \"n\":10,\"s\":\"x,y\"}', etcd.lease(600)); etcd.put('/f/b', 'n: "
                       "9 # nine\\ns: z\\n')\n"
                       "etcd.put('/f/c', gzip.compress(cbor2.dumps({'n': 100, 's': 'packed'}))); "
                       "etcd.put('/f/sub/d', zlib.compress(b'deep packed'))"));
        open();
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(names() == "sub/ a b c" && has("sub/|1 key") &&
                       w->lists("tableRows", "a|10|x,y|19 B|2|", " min"));
        new QAbstractItemModelTester(rows()->model(), rows()->model());
        rows()->setCurrentIndex(rows()->model()->index(1, 1));
        QVERIFY(w->trigger("table.sort"));
        ETCDSCOPE_SOON(names() == "sub/ b a c" && rows()->currentIndex().row() == 2);
        QVERIFY(w->type("tableFilter", "n < 50"));
        ETCDSCOPE_SOON(names() == "b a" && w->says("folderFacts", "2 of 4 rows match"));
        rows()->selectAll();
        for (const auto &format : {std::pair{"table.copyCsv", "key,n,s\nb,9,z\na,10,\"x,y\"\n"},
                                   {"table.copyMarkdown", "| b | 9 | z |"},
                                   {"table.copyJson", "{\"key\": \"b\", \"n\": 9, \"s\": \"z\"},"}}) {
            QVERIFY(w->trigger(format.first));
            ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().toUtf8().contains(format.second));
        }
        rows()->selectionModel()->setCurrentIndex(rows()->model()->index(0, 1),
                                                  QItemSelectionModel::NoUpdate);
        QVERIFY(typeCell("7"));
        ETCDSCOPE_SOON(w->says("tableStaged", "2 row"));
        QVERIFY(apply());
        QCOMPARE(entry("/f/a").value + entry("/f/b").value, "{ \"n\":7,\"s\":\"x,y\"}n: 7 # nine\ns: z\n");
        QVERIFY(entry("/f/a").lease != 0);

        ctl("del /f/b");
        ctl("put /f/0 {\"n\":1}");
        QVERIFY(w->trigger("view.keys"));
        ETCDSCOPE_SOON(names() == "0 a");
        QVERIFY(w->type("tableFilter", "PACKED"));
        ETCDSCOPE_SOON(names() == "c");
        QVERIFY(w->click("tableProgressLink") && w->select("tableRows", "sub/d"));
        QTest::keyClick(rows(), Qt::Key_Return);
        ETCDSCOPE_SOON(textOf("valueReader") == "deep packed");
        QTest::keyClick(w->part("valueReader"), Qt::Key_Escape);
        ETCDSCOPE_SOON(w->says("tableRowName", "sub/d"));
    }

    void likeSubfoldersAreRows_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }

    void likeSubfoldersAreRows()
    {
        QFETCH(const bool, isV2);
        if (isV2 && (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd")))
            QSKIP("no v2 API, or no python-etcd");
        if (isV2) {
            begin(v2Options().arguments);
            settings.api = Profile::ApiChoice::V2;
        }
        const auto put = [&](const QByteArray &pairs) {
            return python(
                (isV2 ? "import etcd as v2; put = v2.Client('127.0.0.1', port).write" : "put = etcd.put") +
                "\nfor pair in '"_ba + pairs + "'.split(): put(*('/pools/' + pair).split('='))");
        };
        QVERIFY(put("n1/DRIVER=thin n1/ID=10 n2/DRIVER=zfs n3/DRIVER=thin n3/ID=9 odd/x=1 odd/ID=11"));
        open();
        QVERIFY(goTo("/pools/"));
        ETCDSCOPE_SOON(has("n1/|thin|10|") && has("n2/|zfs||") && has("n3/|thin|9|"));
        new QAbstractItemModelTester(rows()->model(), rows()->model());
        QVERIFY(put("n2/ID=12 n4/DRIVER=lvm"));
        ETCDSCOPE_SOON(has("n2/|zfs|12|") && has("n4/|lvm||"));
        QVERIFY(w->type("tableFilter", "DRIVER = thin"));
        ETCDSCOPE_SOON(names() == "n1/ n3/" && !w->part("tableProgress"));
        rows()->setCurrentIndex(rows()->model()->index(0, 2));
        QVERIFY(!rows()->currentIndex().flags().testFlag(Qt::ItemIsEditable) && w->trigger("table.sort"));
        ETCDSCOPE_SOON(names() == "n3/ n1/");
        QTest::keyClick(rows(), Qt::Key_Return);
        ETCDSCOPE_SOON(textOf("valueText") == "10");
    }

    void aRowAndItsIndexAreLeftOutTogether()
    {
        QVERIFY(python("for i, name in enumerate(['ada', 'bob']):\n etcd.put(struct.pack('>HQ', 1, 300 + i), "
                       "cbor2.dumps({'name': name, 'n': 1}))\n etcd.put(b'\\0\\3' + name.encode(), "
                       "struct.pack('>Q', 300 + i))"));
        open();
        QVERIFY(w->trigger("keys.typedTables"));
        ETCDSCOPE_SOON(w->says("tableIndex", "is an index by"));
        QVERIFY(editCell("|ada|", 1, "eva") && editCell("|eva|", 2, "2") && editCell("|bob|", 1, "cy"));
        ETCDSCOPE_SOON(keys().stage().counts().changes == 6 && has("|eva|2|"));
        SavedWork work;
        work.staged = keys().stage().changes();
        const auto kept = SavedWork::fromBytes(work.toBytes());
        QVERIFY(kept && kept->staged.last()->indexedRows.size() == 1);
        QVERIFY(w->trigger("view.changes") && w->select("stageList", "slot 1 · 300") &&
                w->trigger("changes.drop"));
        ETCDSCOPE_SOON(w->says("changesMessage", "unstaged together"));
        QCOMPARE(keys().stage().counts().changes, 3);
        QVERIFY(w->select("stageList", "slot 3 · cy") && w->trigger("changes.drop"));
        QCOMPARE(keys().stage().counts().changes, 0);
    }

    void copiedCellsAreNoFormulas()
    {
        ctl("put /f/a {\"=1\":\"@SUM(1)\",\"n\":-1.5,\"s\":\"[x](y)\"}");
        ctl("put /f/sub/b 1");
        open();
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(names() == "sub/ a");
        rows()->selectAll();
        for (const auto &format : {std::pair{"table.copyCsv", "key,'=1,n,s\na,'@SUM(1),-1.5,[x](y)\n"},
                                   {"table.copy", "a\t'@SUM(1)\t-1.5"},
                                   {"table.copyMarkdown", "| \\[x](y) |"}}) {
            QVERIFY(w->trigger(format.first));
            ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().toUtf8().contains(format.second));
        }
    }

    void theKeyMenuFollowsTheFocusedRow()
    {
        ctl("put /f/a {\"n\":1}");
        ctl("put /f/b {\"n\":2}");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "b|2|"));
        rows()->setFocus();
        QTest::keyClick(rows(), Qt::Key_Delete);
        QVERIFY(w->click("bulkDeleteStage"));
        ETCDSCOPE_SOON(keys().stage().find("/f/b") && keys().stage().counts().changes == 1);
        QVERIFY(w->select("tableRows", "a|1|") && w->trigger("keys.rename"));
        ETCDSCOPE_SOON(w->says("renameName", "/f/a"));

        QVERIFY(w->trigger("view.keys") && goTo("/f/b"));
        ETCDSCOPE_SOON(w->part("valueText") && !w->part("renameName"));
        w->part("valueText")->setFocus();
        QTest::keyClick(w->part("valueText"), Qt::Key_F2);
        QVERIFY(!w->has("renameName"));
    }

    void aRowThatIsTakenOutIsNotDeleted()
    {
        ctl("put /f/a {\"n\":1}");
        ctl("put /f/b {\"n\":2}");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "a|1|"));
        rows()->setFocus();
        rows()->selectAll();
        QTest::mouseClick(rows()->viewport(), Qt::LeftButton, Qt::ControlModifier,
                          rows()->visualRect(rows()->model()->index(1, 0)).center());
        QVERIFY(w->trigger("keys.delete") && w->click("bulkDeleteStage"));
        ETCDSCOPE_SOON(keys().stage().find("/f/a") && keys().stage().counts().changes == 1);
    }

    void aWrongNumberIsCalledSo()
    {
        ctl("put /f/a {\"n\":1}");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "a|1|"));
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(1));
        QVERIFY(w->trigger("table.edit") && w->type("tableCell", "1,5"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(w->says("tableMessage", "“1,5” is not a number"));
    }

    void theCellAndItsRefusedTextOutlastOtherColumns()
    {
        ctl(R"(put /f/a {"n":1})");
        open();
        QVERIFY(QTest::qWaitForWindowActive(&w->window) && goTo("/f/") && w->select("tableRows", "a|1|"));
        rows()->setFocus();
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(1));
        auto *const model = qobject_cast<TableModel *>(rows()->model());
        const SharedContents oneField = model->contents();
        ctl(R"(put /f/a {"k":5,"n":1})");
        ETCDSCOPE_SOON(has("a|5|1|"));
        QCOMPARE(rows()->currentIndex(), model->index(0, 2));

        // Only a direct call makes sure that the columns change before the refusal arrives.
        QVERIFY(model->setData(rows()->currentIndex(), u"1,5"_s, Qt::EditRole));
        model->setContents(oneField);
        ETCDSCOPE_SOON(w->says("tableMessage", "not a number") && w->says("tableCell", "1,5"));
        QCOMPARE(w->part("tableCell")->accessibleName(), u"n"_s);
    }

    void closingAsksAboutAnOpenCell_data()
    {
        QTest::addColumn<bool>("closesWindow");
        QTest::newRow("tab") << false;
        QTest::newRow("window") << true;
    }

    void closingAsksAboutAnOpenCell()
    {
        QFETCH(const bool, closesWindow);
        const auto asksBeforeClosing = [&] {
            if (closesWindow)
                w->window.close();
            else
                w->window.findChild<QAction *>(u"file.closeTab"_s)->trigger();
            return w->says("unsavedText", "1 unsaved edit") && w->click("unsaved.keep");
        };
        QVERIFY(openCellWith("1,5") && asksBeforeClosing());
        QVERIFY(w->says("tableCell", "1,5") && w->part("tableCell")->hasFocus());
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(w->says("tableMessage", "not a number") && w->says("tableCell", "1,5"));
        QVERIFY(asksBeforeClosing() && w->type("tableCell", "7"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(asksBeforeClosing()); // the edit is still on its way to the stage
        ETCDSCOPE_SOON(has("a|7|"));
    }

    void leavingAnOpenCellStagesItOrSaysWhyNot_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("another folder") << "go.back"_ba;
        QTest::newRow("another page") << "view.changes"_ba;
        QTest::newRow("with subfolders") << "table.subfolders"_ba;
    }

    void leavingAnOpenCellStagesItOrSaysWhyNot()
    {
        QFETCH(const QByteArray, command);
        QVERIFY(openCellWith("7") && w->trigger(command.constData()));
        ETCDSCOPE_SOON(keys().stage().find("/f/a"));
        QCOMPARE(keys().stage().find("/f/a")->write.value, R"({"n":7})");

        QVERIFY(openCellWith("1,5") && w->trigger(command.constData()));
        ETCDSCOPE_SOON(std::ranges::any_of(w->window.findChildren<QLabel *>(), [](const QLabel *label) {
            return label->isVisible() && label->text().contains("is not a number"_L1);
        }));
    }

    void controlSStagesAnOpenCell()
    {
        QVERIFY(openCellWith("7"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_S, Qt::ControlModifier);
        ETCDSCOPE_SOON(has("a|7|") && w->says("tableStaged", "1 row") && rows()->hasFocus());
        QVERIFY(!w->says("keysWorkspace", "No key is open"));
        QCOMPARE(entry("/f/a").value, R"({"n":1})");
    }

    void theRailPutsTheFocusOnTheStagedChanges()
    {
        QVERIFY(openCellWith("7"));
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        ETCDSCOPE_SOON(has("a|7|"));
        QTest::mouseClick(w->part("session.rail.changes"), Qt::LeftButton);
        QVERIFY(w->has("stageList"));
        QCOMPARE(w->window.focusWidget(), w->part("stageList"));
    }

    void aMaskedCellIsEditedOnlyAfterRevealing()
    {
        ctl(R"(put /f/a {"password":"hunter2"})");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "a|••••••••|"));
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(1));
        QTest::keyClick(rows(), Qt::Key_F2);
        QVERIFY(!w->has("tableCell"));
        ETCDSCOPE_SOON(w->says("tableMessage", "Reveal Secrets"));

        QVERIFY(w->trigger("view.revealSecrets") && editCell("a|hunter2|", 1, "hunter3"));
        ETCDSCOPE_SOON(keys().stage().find("/f/a") && has("a|hunter3|"));
    }

    void doubleClickingAMaskedCellOpensItsKey()
    {
        ctl(R"(put /f/a {"password":"hunter2"})");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "a|••••••••|"));
        const QPoint place = rows()->visualRect(rows()->model()->index(0, 1)).center();
        QTest::mouseClick(rows()->viewport(), Qt::LeftButton, {}, place);
        QTest::mouseDClick(rows()->viewport(), Qt::LeftButton, {}, place);
        QVERIFY(!w->has("tableCell"));
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().key() == "/f/a");
    }

    void aPickleThatRepeatsItselfIsNotUnfolded()
    {
        QVERIFY(python("l = [1]\nfor i in range(60): l = [l, l]\netcd.put('/f/a', pickle.dumps(l, 2))"));
        open();
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(has("too many repeated references"));
        QVERIFY(goTo("/f/a"));
        ETCDSCOPE_SOON(w->part("noteEditHex") && !w->part("noteShowPlace"));
    }

    void aConflictIsShownDecodedAndMergesByMember()
    {
        const auto put = [this](const QByteArray &members) {
            return python("etcd.put('/k', gzip.compress(cbor2.dumps({" + members + "}), mtime=0))");
        };
        QVERIFY(put("'age': 1, 'on': True"));
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(textOf("valueReader").contains("age"));
        QVERIFY(w->type("valueReader", R"({"age": 2, "on": true})"));
        ETCDSCOPE_SOON(keys().drafts().contains("/k"));
        QVERIFY(put("'age': 1, 'on': False"));
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().current()->modRevision == 3);
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(textOf("resolveResult").contains("\"on\": false") &&
                       w->says("resolveStatus", "No unresolved"));
        QVERIFY(w->click("resolveStage"));
        ETCDSCOPE_SOON(keys().stage().find("/k"));

        QVERIFY(put("'age': 1, 'on': False, 'new': 7") && w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->part("reviewTakeBoth"));
        QVERIFY(w->click("reviewTakeBoth") && apply());
        QVERIFY(python(
            "assert cbor2.loads(gzip.decompress(etcd.get('/k')[0])) == {'age': 2, 'on': False, 'new': 7}"));
    }

    void aCellThatWasOvertakenIsAConflict()
    {
        ctl("put /f/a {\"n\":1}");
        open();
        QVERIFY(goTo("/f/") && w->select("tableRows", "a|1|"));
        QTest::keyClick(rows(), Qt::Key_Right);
        QVERIFY(w->trigger("table.edit"));
        ctl("put /f/a {\"n\":2}");
        ETCDSCOPE_SOON(keys().feed().position().value == 3);
        QVERIFY(typeCell("5"));
        ETCDSCOPE_SOON(has("|conflict|"));
    }

    void aLargeFolderSaysWhatWasRead_data()
    {
        QTest::addColumn<bool>("isOnDemand");
        QTest::newRow("all keys") << false;
        QTest::newRow("on demand") << true;
    }

    void aLargeFolderSaysWhatWasRead()
    {
        QFETCH(bool, isOnDemand);
        settings.loadMode = isOnDemand ? LoadMode::OnDemand : LoadMode::Everything;
        QVERIFY(python("for i in range(101): etcd.transaction([], [etcd.transactions.put('/f/%05d' % (100 * "
                       "i + n), 'v') for n in range(100)], [])"));
        open();
        ETCDSCOPE_SOON(keys().index().keyCount() == 10'100);
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(w->says("tableProgress", "1,000 of 10,100 loaded. Search"));
        QVERIFY(w->click("tableProgressLink"));
        ETCDSCOPE_SOON(rows()->model()->rowCount() == 10'100 && !w->part("tableProgress"));
        ctl("del /f/00001 /f/10099");
        ETCDSCOPE_SOON(names() == "00000 10099");
    }

    void aDirectoryOfV2IsATableToo()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("no v2 API, or no python-etcd");
        begin(v2Options().arguments);
        const auto other = [this](const QByteArray &script) {
            return python("import etcd as v2; c = v2.Client('127.0.0.1', port)\n" + script);
        };
        QVERIFY(other("c.write('/f/a', '{\"n\":1}', ttl=600); c.write('/f/old/x', 'x')"));
        settings.api = Profile::ApiChoice::V2;
        open();
        QVERIFY(goTo("/f/"));
        ETCDSCOPE_SOON(names() == "old/ a" && has(" min"));
        QVERIFY(other("c.delete('/f/old', recursive=True); c.write('/f/new', None, dir=True); "
                      "c.write('/f/b', '{\"n\":2}')"));
        ETCDSCOPE_SOON(names() == "new/ a b");
        QVERIFY(editCell("a|1|", 1, "3") && w->select("tableRows", "|staged|") && apply());
        QVERIFY(other("assert c.read('/f/a').value == '{\"n\":3}' and c.read('/f/a').ttl > 400"));
    }

private:
    [[nodiscard]] QTableView *rows() const { return w->part<QTableView>("tableRows"); }
    [[nodiscard]] bool has(const QByteArray &text) const { return w->lists("tableRows", text); }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }

    [[nodiscard]] bool stageNewKey() const
    {
        return w->click("newKeyStage") && w->lists("tableRows", "|new|");
    }

    [[nodiscard]] QByteArray names() const
    {
        QByteArrayList all;
        for (int row = 0; rows() && row < std::min(10, rows()->model()->rowCount()); ++row)
            all += rows()->model()->index(row, 0).data().toByteArray();
        return all.join(' ');
    }

    /// Opens a new window, goes to /e/ and then to /f/, and types into the number of /f/a.
    [[nodiscard]] bool openCellWith(const QByteArray &text)
    {
        ctl(R"(put /e/b {"n":2})");
        ctl(R"(put /f/a {"n":1})");
        open();
        if (!QTest::qWaitForWindowActive(&w->window) || !goTo("/e/") || !w->select("tableRows", "b|2|"))
            return false;
        if (!goTo("/f/") || !w->select("tableRows", "a|1|"))
            return false;
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(1));
        return w->trigger("table.edit") && w->type("tableCell", text);
    }

    [[nodiscard]] bool typeCell(const QByteArray &text) const
    {
        QTest::keyClick(rows(), Qt::Key_F2);
        if (!w->type("tableCell", text))
            return false;
        QTest::keyClick(w->part("tableCell"), Qt::Key_Return);
        return QTest::qWaitFor([this] { return !w->part("tableCell"); });
    }

    [[nodiscard]] bool editCell(const QByteArray &row, int column, const QByteArray &text) const
    {
        if (!w->select("tableRows", row))
            return false;
        rows()->setCurrentIndex(rows()->currentIndex().siblingAtColumn(column));
        return typeCell(text);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTableWindow, QApplication)
#include "tst_tablewindow.moc"
