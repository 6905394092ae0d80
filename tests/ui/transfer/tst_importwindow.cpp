// SPDX-License-Identifier: Apache-2.0
#include "app/cli/filekind.h"
#include "tests/support/etcdserver.h"
#include "tests/support/shareddata.h"
#include "tests/support/window/transferfixture.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QByteArray>
#include <QByteArrayList>
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QListWidget>
#include <QSpinBox>
#include <QStringList>
#include <QTest>

#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Files of every format go through Preview and Copy. etcdctl says what has arrived.
class TestImportWindow : public QObject, TransferFixture
{
    Q_OBJECT

    void writeFile(const char *name, const QByteArray &bytes) const
    {
        QFile file(path(name));
        QVERIFY(QFileInfo(file).dir().mkpath(u"."_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    [[nodiscard]] bool chooseFile(const QString &file) const
    {
        if (!w->trigger("view.keys") || !w->trigger("keys.import") || !w->part("fromFile"))
            return false;
        w->part<QLineEdit>("fromFile")->setText(file);
        return QTest::qWaitFor([this] { return w->part("fromFormat") != nullptr; }, 30'000);
    }

    [[nodiscard]] bool previewOf(const char *name, const QByteArray &bytes) const
    {
        writeFile(name, bytes);
        return chooseFile(path(name)) && w->click("copyPreview");
    }

    /// Also waits for the comparison that follows a copy.
    [[nodiscard]] bool copyAll() const { return copy() && w->counts("copyOnlySource", "0"); }

    /// "a=1 b=2"
    [[nodiscard]] QByteArray stored() const
    {
        QByteArrayList pairs;
        for (const auto &[key, value] : contentsOf(*server))
            pairs += key + '=' + value;
        return pairs.join(' ');
    }

    /// The options that are on screen, without the format.
    [[nodiscard]] QByteArray offered() const
    {
        QByteArrayList names;
        for (const char *name : {"Charset", "Nesting", "Joiner", "Guards", "Empties", "Separator",
                                 "HeaderRow", "KeyColumn", "ValueColumn"}) {
            if (w->part(QByteArray("from"_ba + name).constData()))
                names += name;
        }
        return names.join(' ');
    }

private slots:
    void initTestCase()
    {
        begin();
        files.emplace();
    }
    void init()
    {
        server->etcdctl({"del", "", "--from-key"});
        openTransfer();
    }
    void cleanup() { w.reset(); }
    void cleanupTestCase() { end(); }

    void eachFormatIsNamedAndImported_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("reading");
        QTest::addColumn<QByteArray>("options");
        QTest::addColumn<QByteArray>("expected");
        const auto add = [](const char *name, const QByteArray &bytes, const QByteArray &reading,
                            const QByteArray &expected, const QByteArray &options = {}) {
            QTest::newRow(name) << QByteArray(name) << bytes << reading << options << expected;
        };
        const QByteArray table = "Separator HeaderRow KeyColumn ValueColumn";
        add("array.json", R"([{"key":"/t/a","value":"1"}])", "Etcdscope export.", "/t/a=1");
        add("joined.jsonl",
            R"({"format":"etcdscope-export","version":1,"prefix":"/t/"})"
            "\n"
            R"({"key":"/t/a","value":"1"})"
            "\n"
            R"({"format":"etcdscope-export","version":1,"prefix":"u"})"
            "\n"
            R"({"key":"u","value":"2"})",
            "Etcdscope export.", "/t/a=1 u=2");
        add("get.json",
            R"({"header":{"cluster_id":7,"revision":2,"raft_term":2},)"
            R"("kvs":[{"key":"L3QvYQ==","mod_revision":2,"value":"MQ=="}],"count":1})",
            "etcdctl JSON.", "/t/a=1");
        add("flat.json.gz",
            QByteArray::fromHex("1f8b0800000000000203ab56d24f54b2523254aa05003e2cd24b0a000000"),
            "JSON (gzip).", "/a=1");
        add("flat.yaml", "a: 1\r\nb/c: two\r\n", "YAML.", "a=1 b/c=two");
        add("nested.yaml", "t:\n  a: 1\n", "YAML.", "t/a=1", "Nesting Joiner");
        add("sheet.csv", "Prices;\r\nkey;value\r\n/t/a;1,5\r\n", "CSV. Skipped 1 title row", "/t/a=1,5",
            table);
        add("sheet.txt", QByteArray("\xff\xfek\0e\0y\0\t\0v\0a\0l\0u\0e\0\n\0a\0\t\0\xfc\0\n\0", 30),
            "TSV (UTF-16", "a=ü", table);
        add("t.env", "# tea\nexport A=\"1 2\"\n", ".env.", "A=1 2");
        add("t.properties", "t.a : 1\n", ".properties.", "t.a=1");
        add("t.toml", "[t]\na = 'x'\n", "TOML.", "t/a=x", "Nesting Joiner");
        add("t.ini", "[t]\na = x\n", "INI.", "t/a=x", "Nesting Joiner");
        add("routes.json", "{\"total\":1,\"list\":[{\"key\":\"/t/a\",\"value\":{}}]}", "APISIX 3.",
            "/t/a={}");
        add("v2.json", R"({"action":"get","node":{"dir":true,"nodes":[{"key":"/t/a","value":"1"}]}})",
            "v2 dump.", "/t/a=1");
        add("consul.json", R"([{"key":"t/a","flags":0,"value":"MQ=="}])", "Consul export.", "t/a=1");
        add("t.ewkv", "2F742F61\n31\n", "etcd-workbench.", "/t/a=1");
        add("dbx.json",
            R"({"format":"dbx-etcd-bundle","version":1,"prefix":"/t/","entries":[)"
            R"({"key":{"encoding":"utf8","data":"/t/a"},"value":{"encoding":"base64","data":"MQ=="}}]})",
            "dbx export.", "/t/a=1");
        add("tablecraft.json",
            R"({"format":"tablecraft-keyspace","version":1,"namespace":{"encoding":"utf8","data":"/t/"},)"
            R"("records":[{"key":{"encoding":"utf8","data":"a"},"value":{"encoding":"utf8","data":"1"}}]})",
            "TableCraft export.", "/t/a=1");
    }

    void eachFormatIsNamedAndImported()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, bytes);
        QFETCH(QByteArray, reading);
        QFETCH(QByteArray, options);
        QFETCH(QByteArray, expected);
        QVERIFY(previewOf(name.constData(), bytes) && w->says("copyEffect", "Read as " + reading));
        QCOMPARE(offered(), options);
        QCOMPARE(stored(), "");
        QVERIFY(copyAll());
        QCOMPARE(stored(), expected);
    }

    void anotherCharacterSetHasToBeChosen()
    {
        QVERIFY(previewOf("a.env", "A=1\nCITY=Z\xfcrich\n") &&
                w->says("copyMessage", "Line 2 is not UTF-8."));
        QVERIFY(!w->has("copyStart"));
        QCOMPARE(w->part<QComboBox>("fromCharset")->currentText(), u"UTF-8"_s);
        QVERIFY(w->choose("fromCharset", "Windows-1251") && !w->has("copyMessage") &&
                w->click("copyPreview") && w->says("copyEffect", "(Windows-1251)"));
        QVERIFY(w->choose("fromCharset", "UTF-8") && w->click("copyPreview") &&
                w->click("copyChooseCharset"));
        QCOMPARE(w->part("fromCharset")->window()->focusWidget(), w->part("fromCharset"));
        QVERIFY(w->choose("fromCharset", "Windows-1252") && w->click("copyPreview") &&
                w->says("copyEffect", "(Windows-1252)") && copyAll());
        QCOMPARE(stored(), "A=1 CITY=Zürich");
    }

    void anOptionOutdatesThePreview()
    {
        QVERIFY(previewOf("a.json", R"({"t":{"a":1,"b":2}})") && w->counts("copyOnlySource", "2"));
        QVERIFY(w->choose("fromJoiner", ".") && !w->has("copyStart"));
        QVERIFY(w->click("copyPreview") && w->select("copyRows", "t.b"));
        QVERIFY(w->choose("fromNesting", "One key per top") && !w->has("copyStart") && !w->has("fromJoiner"));
        QVERIFY(w->type("toPrefix", "/new/") && w->click("copyPreview") && copyAll());
        QCOMPARE(stored(), R"(/new/t={"a":1,"b":2})");
    }

    void theFormatCanBeChanged()
    {
        QVERIFY(previewOf("a.env", "A=\"1\"\n") && w->says("copyEffect", "Read as .env."));
        QVERIFY(w->choose("fromFormat", ".properties") && !w->has("copyStart") && w->click("copyPreview") &&
                w->says("copyEffect", "Read as .properties.") && copyAll());
        QCOMPARE(stored(), "A=\"1\"");
    }

    void theColumnsOfATableAreChosen()
    {
        QVERIFY(previewOf("a.csv", "key,value,other\n/a,1,'=2+2\n") && w->counts("copyOnlySource", "1"));
        QVERIFY(!w->has("fromGuards"));
        QCOMPARE(w->part<QSpinBox>("fromHeaderRow")->value(), 1);
        QVERIFY(w->choose("fromValueColumn", "C: other") && !w->has("copyStart") && w->click("copyPreview") &&
                w->says("copyWarning", "apostrophe"));
        QVERIFY(w->click("fromGuards") && !w->has("copyStart") && w->click("copyPreview") && copyAll());
        QCOMPARE(stored(), "/a==2+2");
    }

    void anUnusedColumnIsNamedAndTheTtlCanBeTaken()
    {
        QVERIFY(previewOf("a.csv", "key,value,ttl\n/a,1,900\n/b,2,\n") &&
                w->says("copyWarning", "Columns not imported: C: ttl."));
        QVERIFY(w->click("fromTtl") && w->click("copyPreview") &&
                w->says("copyEffect", "will get a new lease") && copyAll());
        QVERIFY(ctl("get /a -w json").contains("\"lease\":") &&
                !ctl("get /b -w json").contains("\"lease\":"));
    }

    void theLastOfRepeatedSettingsCanWin()
    {
        QVERIFY(previewOf("a.env", "A=1\nB=`2`\nA=3\n") && w->says("copyMessage", "lines 1 and 3"));
        QVERIFY(w->click("copyLastWins") && w->says("copyEffect", "Replaced 1 value") &&
                w->says("copyWarning", "Line 2 has backticks") && w->has("fromLastWins") && copyAll());
        QCOMPARE(stored(), "A=3 B=`2`");
    }

    void aValuePastTheRequestLimitIsNamed()
    {
        QVERIFY(previewOf("a.env", "A=1\nBIG=" + QByteArray(1'600'000, 'x')) &&
                w->says("copyWarning", "default request limit") &&
                w->says("copyWarning", "The first is BIG"));
    }

    void anAmbiguousFileIsAskedAbout()
    {
        QVERIFY(previewOf("a.csv", "sku,town,price\nA1,Bern,3\n") && w->click("copyIsHeader") &&
                w->says("copyMessage", "which columns"));
        QVERIFY(w->choose("fromKeyColumn", "A: sku") && w->choose("fromValueColumn", "C: price") &&
                w->click("copyPreview") && copyAll());
        QVERIFY(previewOf("b.csv", "B1,4\nB2,5\n") && w->click("copyIsKey") && copyAll());
        QVERIFY(previewOf("settings", "c=\"6\"\n") && w->click("copyAsProperties") && copyAll());
        QCOMPARE(stored(), "A1=3 B1=4 B2=5 c=\"6\"");
    }

    void aLowWindowShowsTheKeysAndTheWarnings()
    {
        w->window.resize(900, 460);
        QVERIFY(previewOf("a.csv", "key,value\n/a,'=1\n/b,2\n/c,3\n") &&
                w->says("copyWarning", "apostrophe"));
        for (const char *name : {"copyWarning", "copyEffect", "copyOptions", "copyStage"})
            QTRY_VERIFY2(w->part(name)->visibleRegion().boundingRect() == w->part(name)->rect(), name);
        const auto *const rows = w->part<QAbstractItemView>("copyRows");
        QTRY_VERIFY(rows->visualRect(rows->model()->index(2, 0)).bottom() < rows->viewport()->height());
        QVERIFY(w->says("fromSide", "a.csv"));
        w->window.resize(1'366, 720);
        QTRY_VERIFY(w->part("copyRows")->parentWidget()->height() >= 720 * 55 / 100); // even with a warning
        w->window.resize(900, 460);
        QVERIFY(w->click("fromSide") && w->has("copyStart"));
        QTRY_COMPARE(w->part("fromPlace")->visibleRegion().boundingRect(), w->part("fromPlace")->rect());
    }

    void controlLWorksInAComboBox()
    {
        ctl("put /a 0");
        QVERIFY(previewOf("a.csv", "key,value\n/a,1\n") && w->choose("copyExisting", "Overwrite always"));
        QVERIFY(QTest::qWaitForWindowActive(&w->window));
        w->part("copyExisting")->setFocus();
        QTest::keyClick(w->part("copyExisting"), Qt::Key_L, Qt::ControlModifier);
        QVERIFY(w->has("keyFilter") && w->part("keyFilter")->hasFocus());
    }

    void theOutputOfFindIsCalledIncompleteWithoutItsLastLine()
    {
        const QByteArray start = R"({"format":"etcdscope-export","version":1,"countAtEnd":true})"
                                 "\n"
                                 R"({"key":"/a","value":"1"})"
                                 "\n";
        QVERIFY(previewOf("cut.jsonl", start));
        QVERIFY(w->says("copyWarning", "its end is missing"));
        QVERIFY(previewOf("whole.jsonl", start + R"({"key":"/b","value":"2","keys":2})"));
        QVERIFY(w->counts("copyOnlySource", "2"));
        QVERIFY(!w->has("copyWarning"));
    }

    void aDumpWithoutValuesEmptiesNoKeyUnasked()
    {
        ctl("put /a 1");
        ctl("put /b 2");
        const QByteArray dump = ctl("get --prefix / --keys-only -w json");
        ctl("del /b");
        QVERIFY(previewOf("a.json", dump) && w->says("copyWarning", "--keys-only") &&
                w->choose("copyExisting", "Overwrite always") && copyAll());
        QCOMPARE(stored(), "/a=1 /b=");
        QVERIFY(w->click("fromEmpties") && w->click("copyPreview") &&
                w->says("copyEffect", "1 key(s) will be overwritten") && copy());
        QCOMPARE(stored(), "/a= /b=");
    }

    void aKeyWhoseTtlIsUnknownIsNotMadePermanentUnasked()
    {
        leaseWithKeys(*server, 600, {"/a"});
        const QByteArray dump = ctl("get /a -w json");
        ctl("del /a");
        QVERIFY(previewOf("a.json", dump) && w->says("copyWarning", "TTL of the lease is not in the file"));
        QVERIFY(!w->part("copyStart")->isEnabled() && w->choose("copyExpiring", "Copy without") && copyAll());
        QVERIFY(stored().startsWith("/a="));
    }

    void aFolderGetsAPrefixAndListsWhatItSkips()
    {
        writeFile("config/db/port", "5432");
        writeFile("config/.git/HEAD", "ref");
        QVERIFY(QFile::link(path("config/db/port"), path("config/alias")));
        QVERIFY(w->trigger("view.keys") && w->trigger("keys.import") && w->choose("fromPlace", "Folder"));
        QTest::keyClick(&w->window, Qt::Key_O, Qt::AltModifier);
        QTRY_VERIFY(w->part("fromFolder")->hasFocus());
        QVERIFY(w->type("fromFolder", QFile::encodeName(path("config/"))) && w->type("toPrefix", "/app/") &&
                w->click("copyPreview"));
        QVERIFY(w->counts("copyOnlySource", "1") && w->has("fromSkipped"));
        QStringList skipped;
        for (const QListWidgetItem *item :
             w->part<QListWidget>("fromSkipped")->findItems({}, Qt::MatchContains))
            skipped += item->text();
        QCOMPARE(skipped, (QStringList{u".git (belongs to git)"_s, u"alias (a link)"_s}));
        QVERIFY(!w->has("fromFormat") && copyAll());
        QCOMPARE(stored(), "/app/db/port=5432");
    }

    void theSharedFilesLeadWhereTheyBelongWhenDropped()
    {
        using Kind = RecognisedFile::Kind;
        QStringList astray;
        for (const auto &[folder, kind] : std::map<QString, Kind>{{u"keys"_s, Kind::Keys},
                                                                  {u"connections"_s, Kind::Connections},
                                                                  {u"snapshots"_s, Kind::Snapshot}}) {
            const QFileInfoList all = QDir(dataPath(u"inputs"_s) + u'/' + folder).entryInfoList(QDir::Files);
            QVERIFY(!all.isEmpty());
            for (const QFileInfo &file : all) {
                if (recogniseFile(file.filePath()).kind !=
                    (file.fileName() == u"etcdctl.txt" ? Kind::PlainOutput : kind))
                    astray += file.fileName();
            }
        }
        QCOMPARE(astray.join(u' '), QString());
    }

    /// A result that begins with "!" is a part of the refusal.
    void theSharedFilesGiveTheirResults()
    {
        const QDir folder(dataPath(u"inputs/keys"_s));
        const QByteArray three = "/shop/colour=green /shop/limits={\"max\":7} /shop/motd=line one\nZürich";
        const QByteArray green = "/shop/colour=green";
        const std::map<QByteArray, QByteArray> results{
            {"blank-first.jsonl", three},
            {"cat-two.jsonl", three},
            {"clean.jsonl", three},
            {"comment.jsonl", "!Line 2 has a comment"},
            {"consul.json", "shop/colour=green"},
            {"cp1252.jsonl", "!Line 4 is not UTF-8"},
            {"dup-key-adjacent.jsonl", "!lines 2 and 3"},
            {"etcdctl.json", three},
            {"etcdctl.txt", "!-w json"},
            {"export.jsonl.gz", three},
            {"extra-member.jsonl", green},
            {"flat.json", green + " /shop/port=8080"},
            {"flat.yaml", green + " /shop/port=8080"},
            {"jq-array.json", three},
            {"jq-pretty.json", three},
            {"lone-surrogate.jsonl", "!Line 2 has the unpaired surrogate \\ud83d"},
            {"nested.json", "shop/colour=green shop/port=8080"},
            {"nested.yaml", "shop/colour=green shop/port=8080"},
            {"no-head.jsonl", three},
            {"number-value.jsonl", "/shop/port=8080"},
            {"object-value.jsonl", "/shop/limits={\"max\":7}"},
            {"sheet-semicolon.csv", "/shop/city=Zürich " + green},
            {"sheet.csv", green},
            {"shop.dbx-etcd.json", green},
            {"shop.env", "COLOUR=green PORT=8080"},
            {"shop.properties", "shop.colour=green"},
            {"tablecraft.json", green},
            {"trailing-comma.jsonl", "!Line 2 has an extra comma"},
            {"utf16.jsonl", three},
            {"v2-dump.json", green},
            {"workbench.ewkv", green}};
        for (const auto &[name, result] : results) {
            const bool isRefused = result.startsWith('!');
            QVERIFY2(chooseFile(folder.filePath(QString::fromLatin1(name))) && w->click("copyPreview") &&
                         (isRefused ? w->says("copyMessage", result.mid(1)) : copyAll()),
                     name.constData());
            QCOMPARE(QByteArray(name + ": " + stored()),
                     QByteArray(name + ": " + (isRefused ? QByteArray() : result)));
            server->etcdctl({"del", "", "--from-key"});
        }
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestImportWindow, QApplication)
#include "tst_importwindow.moc"
