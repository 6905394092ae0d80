// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/sessionfixture.h"
#include "tests/support/fulldisk.h"
#include "tests/support/window/transferfixture.h"

#include <QAbstractButton>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A folder of real files beside a real cluster: export, import and differences. etcdctl is the judge.
class TestFolderWindow : public QObject, TransferFixture
{
    Q_OBJECT

    void writeFile(const char *name, const QByteArray &bytes) const
    {
        QDir().mkpath(QFileInfo(path(name)).path());
        QFile file(path(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    [[nodiscard]] bool exportToFolder(const QByteArray &prefix) const
    {
        return w->trigger("view.transfer") && w->click("transferExport") &&
               w->choose("exportFormat", "Folder") && (prefix.isEmpty() || w->type("exportPrefix", prefix)) &&
               startExport("git");
    }

    /// `side` has the folder, and `opposite` the prefix /app/.
    [[nodiscard]] bool compare(const QByteArray &side, const QByteArray &opposite) const
    {
        return w->trigger("view.transfer") && w->click("transferDifferences") &&
               w->type(QByteArray(opposite + "Prefix").constData(), "/app/") &&
               w->choose(QByteArray(side + "Place").constData(), "Folder") &&
               w->type(QByteArray(side + "Folder").constData(), QFile::encodeName(path("git"))) &&
               w->click("differencesStart");
    }

    [[nodiscard]] QStringList filesIn(const char *folder) const
    {
        return QDir(path(folder)).entryList(QDir::Files | QDir::Hidden);
    }

private slots:
    void init()
    {
        beginBoth();
        QVERIFY(QDir().mkdir(path("git")));
    }
    void cleanup() { end(); }

    void everyKeyComesBack()
    {
        openTransfer();
        putOddOnes();
        QVERIFY(exportToFolder({}) && w->says("exportMessage", "Exported"));
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") && w->choose("fromPlace", "Folder") &&
                w->type("fromFolder", QFile::encodeName(path("git"))) && w->click("copyPreview"));
        QVERIFY(startCopy() && w->click("writeConfirm") && w->says("copyMessage", "Imported"));
        QVERIFY(contentsOf(*other) == contentsOf(*server));
    }

    void noExportMakesAnExpiringKeyPermanent_data()
    {
        QTest::addColumn<QByteArray>("format");
        for (const char *format : {"Folder", "JSON", "YAML", "CSV"})
            QTest::newRow(format) << QByteArray(format);
    }

    void noExportMakesAnExpiringKeyPermanent()
    {
        QFETCH(const QByteArray, format);
        const bool isFolder = format == "Folder";
        const char *const name = isFolder ? "git" : "keys";
        leaseWithKeys(*server, 600, {"leader"});
        ctl("put port 1");
        openTransfer();
        QVERIFY(exportAll(name, format.constData()));
        QVERIFY(w->says("exportMessage", isFolder ? "Skipped 1 expiring key" : "Exported 2 key"));
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->choose("fromPlace", isFolder ? "Folder" : "File") &&
                w->type(isFolder ? "fromFolder" : "fromFile", QFile::encodeName(path(name))) &&
                w->click("copyPreview") && copy());
        QCOMPARE(contentsOf(*other).size(), isFolder ? 1U : 2U);
        QVERIFY(isFolder || grantedFor(*other, "leader") == 600);
    }

    void theOldFileOfAnExpiringKeyIsOrphaned()
    {
        leaseWithKeys(*server, 600, {"/app/leader"});
        writeFile("git/leader", "former");
        openTransfer();
        QVERIFY(exportToFolder("/app/") && w->says("exportPlan", "1 expiring key(s) will be skipped"));
        QVERIFY(w->click("exportDelete") && w->click("exportProceed") &&
                w->says("exportMessage", "Deleted 1 file"));
        QCOMPARE(filesIn("git"), QStringList());
    }

    void compareAndCopyKeepTheDirectionAndTheFolder()
    {
        for (const char *command : {"put /app/a new", "put /beside new"})
            ctl(command);
        other->etcdctl({"put", "/copy/a", "old"});
        other->etcdctl({"put", "/beside", "old"});
        const Contents source = contentsOf(*server);
        const auto shows = [this](const char *side, const QString &text) {
            return w->part(side) && w->part<QAbstractButton>(side)->text().contains(text);
        };
        openTransfer();
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences") &&
                w->click("differencesSwap"));
        QVERIFY(preview("source", "/app/", "/copy/") && w->click("transferExport") &&
                w->click("transferDifferences"));
        QVERIFY(w->click("differencesStart") && w->compares("1 0 0 0"));
        QVERIFY(w->click("differencesStage") && apply());
        QVERIFY(contentsOf(*other) == (Contents{{"/beside", "old"}, {"/copy/a", "new"}}));
        QVERIFY(contentsOf(*server) == source);

        QVERIFY(w->trigger("view.transfer") && w->type("rightPrefix", "/again/") &&
                w->click("transferCopy") && copy());
        QVERIFY(contentsOf(*other, "/again/") == (Contents{{"a", "new"}}));

        // A copy cannot write to another tab, so it keeps its sides, and Compare keeps its own.
        QVERIFY(w->click("transferDifferences") && w->click("differencesSwap") && w->click("transferCopy"));
        QVERIFY(shows("fromSide", u"Source: source"_s));
        QVERIFY(w->click("transferDifferences") && shows("leftSide", u"Target: source"_s));

        writeFile("git/a", "edited");
        QVERIFY(w->click("transferCopy") && w->choose("fromPlace", "Folder") &&
                w->type("fromFolder", QFile::encodeName(path("git"))) && w->click("transferDifferences"));
        QVERIFY(shows("leftSide", u"Source: git"_s) && w->click("differencesStart") &&
                w->compares("1 0 0 0"));

        // Compare takes no file, so only the target is kept. The import stays as it was set up.
        QVERIFY(w->click("transferCopy") && w->choose("fromPlace", "File") &&
                w->type("fromFile", QFile::encodeName(path("git/a"))) && w->click("transferDifferences"));
        QVERIFY(w->says("differencesStatus", "Choose a connection") &&
                shows("rightSide", u"Target: destination"_s));
        QVERIFY(w->choose("leftPlace", "source") && w->click("transferCopy") &&
                shows("fromSide", u"Source: a"_s));
    }

    void editedFilesAreStagedAndApplied_data()
    {
        QTest::addColumn<QByteArray>("side");
        QTest::addColumn<QByteArray>("opposite");
        QTest::newRow("the folder is left") << "left"_ba
                                            << "right"_ba;
        QTest::newRow("the folder is right") << "right"_ba
                                             << "left"_ba;
    }

    void editedFilesAreStagedAndApplied()
    {
        QFETCH(const QByteArray, side);
        QFETCH(const QByteArray, opposite);
        const bool isLeft = side == "left";
        leaseWithKeys(*server, 600, {"/app/leased", "/app/leased2"});
        for (const char *command : {"put /app/db/port 1", "put /app/gone 1", "put /app/link 1",
                                    "put /app/linked/k 1", "put /beside 1"})
            ctl(command);
        openTransfer();
        QVERIFY(exportToFolder("/app/") && w->says("exportMessage", "Skipped 2 expiring key"));
        QCOMPARE(bytesOf("git/db/port"), "1");
        ETCDSCOPE_SOON(w->part("exportKeys"));
        const QAbstractItemModel *const preview = w->part<QAbstractItemView>("exportKeys")->model();
        ETCDSCOPE_SOON(preview->index(0, 0).data() == u"db/port"_s);
        Contents expected = contentsOf(*server);

        writeFile("git/.git/HEAD", "ref");
        writeFile("git/db/port", expected["/app/db/port"] = "2\r\n");
        writeFile("git/leased2", expected["/app/leased2"]);
        writeFile("git/leased", expected["/app/leased"] = "edited");
        writeFile("git/50%.txt", expected["/app/50%.txt"] = "new");
        QVERIFY(QFile::remove(path("git/gone")) && QFile::remove(path("git/link")) &&
                QFile::link(path("git/leased"), path("git/link")) &&
                QDir().rename(path("git/linked"), path("moved")) &&
                QFile::link(path("moved"), path("git/linked")));
        QVERIFY(compare(side, opposite));
        QVERIFY(w->compares("2 1 1 1") && w->says("differencesOmissions", "2 key(s) not compared"));
        QCOMPARE(w->part("differencesStage") != nullptr, isLeft);
        QVERIFY(isLeft || (w->says("differencesStatus", "Swap the sides") && w->click("differencesSwap")));
        QVERIFY(w->select("differencesRows", "gone|only in source; check") &&
                w->select("differencesRows", "50%.txt|new"));
        QVERIFY(w->part(QByteArray(side + "Skipped").constData()));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->click("differencesStage") && apply());
        QVERIFY(contentsOf(*server) == expected);
        QCOMPARE(grantedFor(*server, "/app/leased"), 600);

        QVERIFY(w->trigger("view.transfer") && w->compares("0 0 1 4") &&
                !w->part("differencesStage")->isEnabled());
        QVERIFY(w->click("differencesAll") && w->click("differencesStage") && apply());
        expected.erase("/app/gone");
        ETCDSCOPE_SOON(contentsOf(*server) == expected);
    }

    void aPrefixWithoutItsSlashIsPointedOut()
    {
        openTransfer();
        QVERIFY(compare("left", "right") && w->says("differencesEmpty", "No keys") &&
                !w->has("differencesMessage"));
        w->part<QLineEdit>("rightPrefix")->setText(u"/app"_s);
        QVERIFY(w->click("differencesStart") && w->says("differencesMessage", "does not end with"));
    }

    void withMoreSkippedFilesThanAreListedNothingIsDeleted()
    {
        ctl("put /app/z 1");
        for (int i = 0; i < 1'000; ++i)
            QVERIFY(QFile::link(u"nowhere"_s, path("git/") + QString::number(i)));
        QVERIFY(QFile::link(u"nowhere"_s, path("git/z")));
        openTransfer();
        QVERIFY(compare("left", "right") && w->says("differencesOmissions", "1 key(s) not compared"));
        QVERIFY(!w->has("differencesStage") && !w->says("differencesEmpty", "No keys"));
        QVERIFY(w->has("leftFolder"));
        QTest::keyClick(&w->window, Qt::Key_O, Qt::AltModifier);
        QCOMPARE(w->window.focusWidget(), w->part("leftFolder"));
        QVERIFY(w->choose("rightPlace", "Folder") && w->says("differencesStatus", "Only one side"));
    }

    void aSecondExportAsksFirst()
    {
        for (const char *command : {"put /app/a 1", "put /app/b 1", "put /app/old/c 1"})
            ctl(command);
        writeFile("git/.git/HEAD", "ref");
        openTransfer();
        QVERIFY(exportToFolder("/app/") && w->says("exportMessage", "Wrote 3 file"));
        for (const char *command : {"put /app/a 2", "del /app/old/c", "put /app/d 1"})
            ctl(command);
        QVERIFY(startExport("git") && w->says("exportPlan", "no key for 1 file"));
        QCOMPARE(w->row("exportFiles", "a|") + w->row("exportFiles", "old/c"),
                 "a|will be overwritten|old/c|no key, will be kept|");
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->click("exportCancel") && bytesOf("git/a") == "1" && !QFile::exists(path("git/d")));

        QVERIFY(startExport("git") && w->says("exportPlan", "1 file(s) will be created"));
        ctl("put /app/a later"); // the files are those of one revision
        QVERIFY(w->click("exportProceed") && w->says("exportMessage", "Wrote 2 file(s). Kept 1 file"));
        QCOMPARE(bytesOf("git/a") + bytesOf("git/d") + bytesOf("git/old/c"), "211");

        QVERIFY(startExport("git") && w->click("exportProceed") && w->says("exportMessage", "Wrote 1 file"));
        QVERIFY(startExport("git") && w->says("exportProceed", "Keep Files"));
        QCOMPARE(w->window.focusWidget(), w->part("exportCancel"));
        QVERIFY(w->click("exportDelete") && w->says("exportProceed", "Update Files") &&
                w->click("exportProceed") && w->says("exportMessage", "Deleted 1 file"));
        QVERIFY(!QFile::exists(path("git/old")) && bytesOf("git/.git/HEAD") == "ref");

        QVERIFY(goTo("/app/a") && w->trigger("keys.export") && startExport("git") &&
                w->says("exportMessage", "Exported 1 key"));
        QCOMPARE(filesIn("git").join(u' '), u"a b d"_s);
    }

    void anUnfinishedExportSaysWhatItHasWritten()
    {
        openTransfer();
        putMany();
        put({{"/many/1000", QByteArray(1'200'000, 'x')}});
        writeFile("git/1000", "former");
        QVERIFY(exportToFolder("/many/") && w->says("exportPlan", "will be overwritten"));
        {
            const FullDisk disk(1'000'000);
            QVERIFY(w->click("exportProceed") && w->says("exportMessage", "No file was changed"));
        }
        QVERIFY(w->says("exportMessage", "1000: ") && bytesOf("git/1000") == "former");

        QVERIFY(startExport("git") && w->says("exportPlan", "will be overwritten"));
        relay->setBytesPerSecond(1'000'000);
        QVERIFY(w->click("exportProceed"));
        ETCDSCOPE_SOON(QFile::exists(path("git/1001")));
        QVERIFY(w->click("exportStop") && w->says("exportMessage", "was stopped"));
        relay->setBytesPerSecond(0);
        QVERIFY(w->says("exportMessage",
                        "Files written: " + QLocale(u"en"_s).toString(filesIn("git").size()).toUtf8() +
                            " of 3,000"));
        QVERIFY(startExport("git") && w->says("exportMessage", "Exported 3,000 key"));
        QCOMPARE(filesIn("git").size(), 3'000);
    }

    void hiddenKeysAndEmptyDirectoriesOfV2LoseNothing()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        QVERIFY(python("import etcd as old\nv2 = old.Client('127.0.0.1', port)\n"
                       "v2.write('/app/a', '1')\nv2.write('/app/_hidden', '2')\n"
                       "v2.write('/app/empty', None, dir=True)"));
        writeFile("git/_hidden", "2");
        settings.api = Profile::ApiChoice::V2;
        openTransfer();
        QVERIFY(exportToFolder("/app/") && w->says("exportMessage", "Skipped 1 empty director"));
        QCOMPARE(filesIn("git").join(u' '), u"_hidden a"_s);
        QVERIFY(compare("left", "right") && w->compares("0 0 0 2") &&
                w->says("differencesEmpty", "No differences"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFolderWindow, QApplication)
#include "tst_folderwindow.moc"
