// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/sessionfixture.h"
#include "tests/support/fulldisk.h"
#include "tests/support/window/transferfixture.h"

#include <QDir>
#include <QProcess>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Exports and imports in the window. etcdctl and Python say whether they are right.
class TestExportWindow : public QObject, TransferFixture
{
    Q_OBJECT

    void writeFile(const char *name, const QByteArray &bytes) const
    {
        QFile file(path(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    /// The rows of the preview, with blanks between them.
    [[nodiscard]] QByteArray firstKeys() const
    {
        const auto *const list = w->part<QAbstractItemView>("exportKeys");
        QStringList rows;
        for (int row = 0; list && row < list->model()->rowCount(); ++row)
            rows += list->model()->index(row, 0).data().toString();
        return rows.join(u' ').toUtf8();
    }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void everyByteComesBack_data() { bothTransports(); }

    void everyByteComesBack()
    {
        QFETCH(Transport, transport);
        settings.transport = transport;
        leaseWithKeys(*server, 600, {"/leased/a", "/leased/b"});
        openTransfer();
        putOddOnes();
        putMany();
        QVERIFY(exportAll("all"));
        QCOMPARE(QFile::permissions(path("all")) & 0x77, 0);
        const Contents expected = contentsOf(*server);
        QVERIFY(python("lines = [json.loads(line) for line in open('" + QFile::encodeName(path("all")) +
                       "', encoding='utf-8', newline='\\n')]\n"
                       "assert lines[0]['keys'] == len(lines) - 1 == " +
                       QByteArray::number(qint64(expected.size())) + " and lines[0]['expiring'] == 2"));
        QVERIFY(bytesOf("all").contains(R"({"key":"/v/empty","value":""})"));
        openOther();
        QVERIFY(previewImport("all") && w->says("copyEffect", "2 key(s) will get a new lease"));
        QVERIFY(startCopy() && w->click("writeConfirm") && w->says("copyMessage", "Imported"));
        QVERIFY(contentsOf(*other) == expected);
        QCOMPARE(grantedFor(*other, "/leased/a"), 600);
        QCOMPARE(fieldOfKey(*other, "/leased/a", "Lease"), fieldOfKey(*other, "/leased/b", "Lease"));
        QVERIFY(w->says("copyEmpty", "No differences"));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
    }

    void theScriptPutsEveryByte()
    {
        leaseWithKeys(*server, 600, {"/leased/a"});
        openTransfer();
        putOddOnes();
        QVERIFY(exportAll("script", "etcdctl"));
        QProcess shell;
        shell.setProcessChannelMode(QProcess::ForwardedChannels);
        shell.setWorkingDirectory(files->path());
        shell.start(u"env"_s, {u"ETCDCTL_ENDPOINTS="_s + other->url().toString(), u"sh"_s, path("script")});
        QVERIFY(shell.waitForFinished(120'000) && shell.exitCode() == 0);
        QVERIFY(contentsOf(*other) == contentsOf(*server));
        QCOMPARE(grantedFor(*other, "/leased/a"), 600);
        QCOMPARE(grantedFor(*other, "/v/empty"), 0);
        QVERIFY(!QFile::exists(path("x")));
    }

    void yamlAndCsvHaveDecodedValues()
    {
        QVERIFY(python("etcd.put('/c', gzip.compress(cbor2.dumps({'n': [1, 2]})))\n"
                       "etcd.put('/t', 'yes, \"a\"\\nb')"));
        openTransfer();
        putOddOnes();
        QVERIFY(exportAll("y", "YAML") && exportAll("c", "CSV"));
        QVERIFY(python("import csv, os\nos.chdir('" + QFile::encodeName(files->path()) +
                       "')\ncsv.field_size_limit(10**7)\n"
                       "count = len(list(etcd.get_all()))\n"
                       "y = yaml.safe_load(open('y', encoding='utf-8'))\n"
                       "assert len(y) == count and y['/c'] == {'n': [1, 2]}, y['/c']\n"
                       "assert y['/t'] == 'yes, \"a\"\\nb'\n"
                       "c = {r['key']: r['value'] for r in csv.DictReader(open('c', newline='', "
                       "encoding='utf-8'))}\n"
                       "assert len(c) == count and json.loads(c['/c']) == {'n': [1, 2]}\n"
                       "assert c['/t'] == y['/t']"));
        QVERIFY(w->says("exportMessage", "This file cannot be imported") &&
                w->says("exportMessage", "JSON Lines"));
    }

    void aCsvExportIsImportedWithoutItsApostrophes()
    {
        QVERIFY(python("etcd.put('/jvm', '-Xmx2g')\netcd.put('/cron', '@daily')"));
        openTransfer();
        QVERIFY(exportAll("keys.csv", "CSV") && !w->says("exportMessage", "cannot be imported"));
        const Contents exported = contentsOf(*server);
        ctl("del / --prefix");
        QVERIFY(previewImport("keys.csv") && w->counts("copyOnlySource", "2"));
        QVERIFY(w->part<QAbstractButton>("fromGuards")->isChecked() && copy());
        QVERIFY(w->counts("copyOnlySource", "0"));
        QCOMPARE(contentsOf(*server), exported);
    }

    void aKeyAFolderASearchOrThePastIsExported()
    {
        for (const char *command : {"put /a/1 old", "put /a/1 new", "put /a/10 x", "put /b/needle y"})
            ctl(command);
        openTransfer();
        const auto exported = [this] {
            const bool isDone = startExport("part") && w->says("exportMessage", "Exported");
            return isDone ? bytesOf("part").split('\n').mid(1).join() : QByteArray();
        };
        QVERIFY(goTo("/a/1") && w->trigger("keys.export"));
        QCOMPARE(exported(), R"({"key":"/a/1","value":"new"})");
        QVERIFY(goTo("/a/") && w->trigger("keys.export"));
        QCOMPARE(exported(), R"({"key":"/a/1","value":"new"}{"key":"/a/10","value":"x"})");
        QVERIFY(w->type("exportRevision", "2"));
        QCOMPARE(exported(), R"({"key":"/a/1","value":"old"})");
        QVERIFY(w->trigger("view.keys") && w->type("keyFilter", "needle") && w->trigger("keys.export"));
        QCOMPARE(exported(), R"({"key":"/b/needle","value":"y"})");
    }

    void theCountAndTheFirstKeysFollowTheSource()
    {
        fill(700);
        for (const char *command : {"put /a/ folder", "put /a/1 x", "put /ab needle", "put /b/needle y"})
            ctl(command);
        openTransfer();
        ETCDSCOPE_SOON(keys().feed().state() == LiveFeed::State::Live);
        QVERIFY(w->trigger("view.transfer") && w->says("exportCount", "704 key"));
        QCOMPARE(firstKeys(), "/a/ /a/1 /ab /b/needle /many/1000 and 699 more");
        QVERIFY(standTogether("exportAbout", "exportStart"));
        ctl("put /a/2 x");
        QVERIFY(w->says("exportCount", "705 key"));

        relay->setPaused(true); // the index answers
        QVERIFY(w->type("exportPrefix", "/a/") && w->says("exportCount", "3 key"));
        QCOMPARE(firstKeys(), "/a/ /a/1 /a/2");
        QVERIFY(w->type("exportPrefix", "/many/10") && w->says("exportCount", "100 key"));
        QVERIFY(w->type("exportPrefix", "/none") && w->says("exportCount", "no such keys"));
        QCOMPARE(firstKeys(), "");
        relay->setPaused(false);

        QVERIFY(w->trigger("view.keys") && w->type("keyFilter", "needle") && w->trigger("keys.export") &&
                w->says("exportCount", "1 key(s) will"));
        QCOMPARE(firstKeys(), "/b/needle");
        QVERIFY(w->click("exportQueryOptionsLink") && w->click("exportCountLink") &&
                w->says("exportCount", "2 key(s) will"));
        QCOMPARE(firstKeys(), "/ab /b/needle");
    }

    void theServerCountsWhatIsNotLoaded()
    {
        for (const char *command : {"put /a/1 x", "put /a/2 x", "del /a/1"})
            ctl(command);
        fill(700);
        settings.loadMode = LoadMode::OnDemand;
        openTransfer();
        QVERIFY(w->trigger("view.transfer") && w->says("exportCount", "701 key"));
        QCOMPARE(firstKeys(), "/a/2 /many/1000 /many/1001 /many/1002 /many/1003 and 696 more");
        QVERIFY(w->type("exportRevision", "3") && w->says("exportCount", "2 key"));
        QCOMPARE(firstKeys(), "/a/1 /a/2");

        relay->setPaused(true);
        QVERIFY(w->type("exportRevision", "2") && w->says("exportCount", "Counting") &&
                w->click("exportCountLink") && w->says("exportCount", "not known"));
        QVERIFY(firstKeys().isEmpty() && w->part("exportStart")->isEnabled());
        relay->setPaused(false);
        QVERIFY(w->click("exportCountLink") && w->says("exportCount", "1 key"));
        ctl("compact 4");
        QVERIFY(w->type("exportRevision", "3") &&
                w->says("exportCount", "not known. This revision was compacted"));
    }

    void theHiddenKeysOfV2AreNotGuessed()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        openTransfer();
        ETCDSCOPE_SOON(w->view->session().links().size() == 2);
        for (Link *const link : w->view->session().links()) // or the tab would open on v2
            ETCDSCOPE_SOON(link->keys().feed().state() == LiveFeed::State::Live);
        KeyWriter &writer = w->view->session().links().back()->keys().writer();
        for (const char *key : {"/app/a", "/app/_hidden/b"})
            QVERIFY(awaited(writer.outcomeOf(writer.start(Write::create(key, "1")))));
        QVERIFY(w->trigger("view.transfer") && w->says("exportCount", "no such keys") &&
                w->click("exportPlaceV2") && w->says("exportCount", "1 key"));
        QVERIFY(w->type("exportPrefix", "/app/_hidden/") && w->says("exportCount", "not known"));
        QVERIFY(w->type("exportPrefix", "/app/") && w->says("exportCount", "1 key") &&
                w->type("exportHidden", "/app/_hidden") && w->says("exportCount", "not known"));
    }

    void theFormerFileStaysUnlessTheExportIsWhole()
    {
        openTransfer();
        putMany();
        writeFile("out", "former");
        QVERIFY(w->trigger("view.transfer"));
        {
            const FullDisk disk(3'000'000);
            QVERIFY(startExport("out") && w->says("exportMessage", "was not written"));
        }
        relay->setBytesPerSecond(500'000);
        QVERIFY(startExport("out") && w->says("exportStatus", "per second") && w->click("exportStop"));
        relay->setBytesPerSecond(0);
        ctl("compact 10");
        QVERIFY(w->type("exportRevision", "5") && startExport("out") &&
                w->says("exportMessage", "compacted"));
        ETCDSCOPE_SOON(QDir(files->path()).entryList(QDir::Files | QDir::Hidden).size() == 1);
        QCOMPARE(bytesOf("out"), "former");
    }

    void nothingOfTheConnectionIsInAFile()
    {
        ctl("put /a 1");
        QVERIFY(EtcdAccounts(*server).enable());
        settings.login = {u"root"_s, u"rootpw"_s};
        openTransfer();
        for (const char *format : {"JSON", "YAML", "CSV", "etcdctl"}) {
            QVERIFY(exportAll("out", format));
            const QByteArray bytes = bytesOf("out");
            QVERIFY(bytes.contains("/a") && !bytes.contains("root") && !bytes.contains("127.0.0.1"));
        }
    }

    void aSpoiltFileIsSaid_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArray>("label");
        QTest::addColumn<QByteArray>("said");
        const QByteArray start = R"({"format":"etcdscope-export","version":1,"keys":2})"
                                 "\n"
                                 R"({"key":"/a","value":"1"})"
                                 "\n";
        const auto add = [](const char *name, const QByteArray &bytes, const QByteArray &said) {
            QTest::newRow(name) << bytes << QByteArray(said == "truncated" ? "copyWarning" : "copyMessage")
                                << said;
        };
        add("empty", "", "is empty");
        add("a line is missing", start, "truncated");
        add("half a line", start + R"({"key":"/b","value")", "Line 3");
        add("mistyped", start + R"({"key":"/b","vaule":"1"})", "Line 3");
        add("no base64", start + R"({"key":"/b","valueBase64":"*"})", "Line 3");
    }

    void aSpoiltFileIsSaid()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QByteArray, label);
        QFETCH(QByteArray, said);
        writeFile("in", bytes);
        openTransfer();
        QVERIFY(previewImport("in") && w->says(label.constData(), said));
        QCOMPARE(all(), "");
    }

    void aFileThatChangedAfterThePreviewIsNotImported()
    {
        ctl("put /a 1");
        openTransfer();
        QVERIFY(exportAll("in"));
        openOther();
        QVERIFY(previewImport("in") && w->says("copyStatus", "never deletes"));
        writeFile("in", bytesOf("in").replace("\"/a\"", "\"/other\""));
        QVERIFY(startCopy() && w->says("copyMessage", "has changed since the preview"));
        QVERIFY(contentsOf(*other).empty());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestExportWindow, QApplication)
#include "tst_exportwindow.moc"
