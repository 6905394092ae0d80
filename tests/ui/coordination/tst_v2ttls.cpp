// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/window/rafttrace.h"
#include "tests/support/window/transferfixture.h"

#include <QApplication>
#include <QByteArrayList>
#include <QComboBox>
#include <QDateTime>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The TTLs of v2 keys and directories on a real etcd: what a refresh sends, and who has the TTL after a
/// copy. curl is the other client.
class TestV2Ttls : public QObject, TransferFixture
{
    Q_OBJECT

    static constexpr const char *original =
        "/d/ 3000, /d/a, /d/own 9000, /d/sub/, /d/sub/in/ 6000, /d/sub/in/b";

    [[nodiscard]] QJsonObject node(const QByteArray &key, const QByteArray &options = {}) const
    {
        return QJsonDocument::fromJson(curlAt(*server, "/v2/keys" + key, options))[u"node"].toObject();
    }
    void set(const QByteArray &key, const QByteArray &form) const
    {
        QVERIFY(!node(key, "-X PUT -d " + form).isEmpty());
    }
    [[nodiscard]] QDateTime expiration(const QByteArray &key) const
    {
        return QDateTime::fromString(node(key)[u"expiration"].toString(), Qt::ISODateWithMs);
    }
    /// Afterwards the time left cannot be mistaken for the whole TTL.
    void waitUntilAged(const QByteArray &key, int seconds) const
    {
        const QDateTime aged = expiration(key).addSecs(4 - seconds);
        ETCDSCOPE_SOON(QDateTime::currentDateTimeUtc() > aged);
    }
    [[nodiscard]] bool openPopover(const QByteArray &key) const
    {
        return goTo(key) && w->says("timeToLiveLeft", "Expires in") &&
               (w->part("timeToLiveField") != nullptr || w->click("timeToLiveOpen"));
    }
    /// Clicks the button, and verifies that the key then gets a TTL of `seconds`.
    void verifyRefresh(const QByteArray &key, int seconds, const char *button = "timeToLiveRefresh") const
    {
        const QDateTime former = expiration(key);
        const QDateTime before = QDateTime::currentDateTimeUtc();
        QVERIFY(w->click(button));
        ETCDSCOPE_SOON(expiration(key) != former && keys().writer().writesUnderWay() == 0);
        const QDateTime setAt = expiration(key).addSecs(-seconds);
        QVERIFY2(setAt >= before.addMSecs(-100) && setAt <= QDateTime::currentDateTimeUtc().addMSecs(100),
                 qPrintable(u"off by %1 ms"_s.arg(before.msecsTo(setAt))));
    }
    void verifyAsks(const QByteArray &key, const char *button = "timeToLiveRefresh") const
    {
        const QDateTime former = expiration(key);
        QVERIFY(openPopover(key) && w->click(button));
        ETCDSCOPE_SOON(w->part("timeToLiveRefresh")->isEnabled() && w->part("timeToLiveField")->isEnabled());
        QVERIFY(w->says("timeToLiveNote", "enter the whole TTL"));
        QCOMPARE(w->part<QComboBox>("timeToLiveField")->currentText(), QString());
        QCOMPARE(expiration(key), former);
    }
    /// etcd 3.5 cannot change the TTL of a directory.
    [[nodiscard]] bool canChangeDirectories() const
    {
        return !server->etcdctl({"endpoint", "status"}).contains(", 3.5.");
    }

    /// Opens another key, so that the panel forgets the present one.
    [[nodiscard]] bool leaveKey() const { return goTo("/elsewhere"); }

    void makeOriginal() const
    {
        set("/d", "dir=true&ttl=3000");
        set("/d/a", "value=1");
        set("/d/own", "value=2&ttl=9000");
        set("/d/sub/in", "dir=true&ttl=6000");
        set("/d/sub/in/b", "value=3");
    }
    static void addNodes(const QJsonObject &node, QByteArrayList &lines)
    {
        constexpr int step = 1'000;
        const int seconds = (node[u"ttl"].toInt() + step - 1) / step * step;
        if (node.contains(u"key"))
            lines += node[u"key"].toString().toUtf8() + (node[u"dir"].toBool() ? "/" : "") +
                     (seconds > 0 ? ' ' + QByteArray::number(seconds) : QByteArray());
        const QJsonArray children = node[u"nodes"].toArray();
        for (const auto &child : children)
            addNodes(child.toObject(), lines);
    }
    /// The directory and all in it, each with its own TTL rounded up to 1,000 seconds.
    [[nodiscard]] QByteArray tree(const QByteArray &directory) const
    {
        QByteArrayList lines;
        addNodes(node(directory + "?recursive=true&sorted=true"), lines);
        return lines.join(", ");
    }
    void removeOriginal() const { QVERIFY(!node("/d?recursive=true", "-X DELETE").isEmpty()); }
    void writeFile(const char *name, const QByteArray &bytes) const
    {
        QFile file(path(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

private slots:
    void init()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        files.emplace();
        settings.name = u"source"_s;
        settings.api = Profile::ApiChoice::V2;
    }
    void cleanup() { end(); }

    void refreshGivesTheWholeTtlAgainAndAfterASave()
    {
        set("/k", "value=1&ttl=3000");
        waitUntilAged("/k", 3'000);
        openTransfer();
        QVERIFY(openPopover("/k"));
        verifyRefresh("/k", 3'000);
        QCOMPARE(w->part<QComboBox>("timeToLiveField")->currentText(), u"50 min"_s);
        QVERIFY(keys().journal().runs().empty());

        waitUntilAged("/k", 3'000);
        QVERIFY(leaveKey() && openPopover("/k"));
        verifyRefresh("/k", 3'000);

        waitUntilAged("/k", 3'000);
        QVERIFY(save("/k", "2") && leaveKey() && openPopover("/k"));
        verifyRefresh("/k", 3'000, "timeToLiveKeep");
    }

    void theSaveOfAnEarlierTabIsNotTakenForTheTtl()
    {
        set("/k", "value=1&ttl=3000");
        waitUntilAged("/k", 3'000);
        openTransfer();
        QVERIFY(save("/k", "2"));
        openTransfer();
        QVERIFY(openPopover("/k"));
        verifyRefresh("/k", 3'000);
    }

    void anUnknownTtlIsAskedForOnce()
    {
        set("/k", "value=1&ttl=100");
        set("/k", "refresh=true&prevExist=true&ttl=3000");
        openTransfer();
        verifyAsks("/k");
        verifyAsks("/k", "timeToLiveKeep");
        QVERIFY(w->type("timeToLiveField", "50 min"));
        verifyRefresh("/k", 3'000);

        // The window does not learn of this refresh, and still shows the former index.
        set("/k", "refresh=true&prevExist=true&ttl=3000");
        waitUntilAged("/k", 3'000);
        verifyRefresh("/k", 3'000);

        QVERIFY(leaveKey());
        set("/k", "refresh=true&prevExist=true&ttl=600");
        verifyAsks("/k");
    }

    void aDirectoryIsRefreshedToItsLatestTtl()
    {
        set("/plain", "dir=true&ttl=3000");
        set("/changed", "dir=true&ttl=3000");
        if (canChangeDirectories())
            set("/changed", "dir=true&prevExist=true&ttl=2000");
        waitUntilAged("/plain", 3'000);
        openTransfer();
        QVERIFY(openPopover("/plain/"));
        ETCDSCOPE_SOON(w->part<QComboBox>("timeToLiveField")->currentText() == u"50 min");
        if (!canChangeDirectories())
            return;
        verifyRefresh("/plain", 3'000);
        verifyAsks("/changed/");

        // No replay has this change, so only the watch can tell the TTL.
        QVERIFY(leaveKey());
        set("/changed", "dir=true&prevExist=true&ttl=1000");
        waitUntilAged("/changed", 1'000);
        QVERIFY(openPopover("/changed/"));
        verifyRefresh("/changed", 1'000);
        waitUntilAged("/changed", 1'000);
        verifyRefresh("/changed", 1'000, "timeToLiveKeep");
    }

    void theEventOfARestartedMemberIsNotTrusted()
    {
        set("/k", "value=1&ttl=3000");
        waitUntilAged("/k", 3'000);
        server->stop();
        QVERIFY(server->restart());
        openTransfer();
        verifyAsks("/k");
    }

    void theTimeLeftThatAnUndoWritesIsNotOffered()
    {
        set("/k", "value=1&ttl=3000");
        waitUntilAged("/k", 3'000);
        openTransfer();
        QVERIFY(goTo("/k") && w->trigger("keys.delete") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(keys().journal().runs().size() == 1 && !keys().bulk().isBusy());
        QVERIFY(w->trigger("changes.undoWrite") && apply());
        verifyAsks("/k");
    }

    void anExportKeepsEachTtlWithItsOwner_data()
    {
        QTest::addColumn<QByteArray>("format");
        for (const char *format : {"JSON", "YAML", "CSV"})
            QTest::newRow(format) << QByteArray(format);
    }

    void anExportKeepsEachTtlWithItsOwner()
    {
        QFETCH(QByteArray, format);
        makeOriginal();
        openTransfer();
        QVERIFY(exportAll("keys", format.constData()));
        removeOriginal();
        QVERIFY(previewImport("keys") && w->says("copyEffect", "3 key(s) will get the same TTL"));
        QVERIFY(!w->says("copy", "filtered, edited or truncated"));
        QVERIFY(format == "YAML" ? w->click("copyStage") && apply() : copy());
        QCOMPARE(tree("/d"), original);
    }

    void aDumpKeepsEachTtlWithItsOwner()
    {
        makeOriginal();
        writeFile("dump", curlAt(*server, "/v2/keys/?recursive=true"));
        removeOriginal();
        openTransfer();
        QVERIFY(previewImport("dump") && copy());
        QCOMPARE(tree("/d"), original);
    }

    void findKeepsTheDirectoriesOfItsMatches()
    {
        makeOriginal();
        writeFile("found", outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM),
                                           {u"find"_s, u"--json"_s, u"--api=v2"_s, u"--endpoint"_s,
                                            server->url().toString(), u"@value = 1"_s}));
        QVERIFY(bytesOf("found").endsWith(R"({"key":"/d/a","value":"1","keys":2})"
                                          "\n"));
        removeOriginal();
        openTransfer();
        QVERIFY(previewImport("found") && copy());
        QCOMPARE(tree("/d"), "/d/ 3000, /d/a");
    }

    void inV3TheKeysGetTheTtlOfTheirDirectory()
    {
        makeOriginal();
        openTransfer();
        QVERIFY(exportAll("keys"));
        settings.api = Profile::ApiChoice::V3;
        openTransfer();
        QVERIFY(previewImport("keys") && copy());
        QCOMPARE(contentsOf(*server).size(), size_t(3));
        for (const char *key : {"/d/a", "/d/own", "/d/sub/in/b"})
            QVERIFY2(grantedFor(*server, key) > 2'000 && grantedFor(*server, key) <= 3'000, key);
    }

    void anExportOfAnEarlierReleaseIsImportedAsBefore()
    {
        writeFile("old", R"({"format":"etcdscope-export","version":1,"api":"v2","cluster":"0b","revision":9,)"
                         R"("prefix":"/d/","keys":2,"expiring":2,"bytes":1})"
                         "\n"
                         R"({"key":"/d/a","value":"1","ttl":3000})"
                         "\n"
                         R"({"key":"/d/empty/","directory":true,"ttl":3000})"
                         "\n");
        openTransfer();
        QVERIFY(previewImport("old") && copy());
        QCOMPARE(tree("/d"), "/d/, /d/a 3000, /d/empty/ 3000");
    }

    void aCopyAndItsUndoKeepEachTtlWithItsOwner()
    {
        makeOriginal();
        openTransfer();
        QVERIFY(preview("source", "/d/", "/e/") && copy());
        QCOMPARE(tree("/e"), QByteArray(original).replace("/d/", "/e/"));
        QVERIFY(w->trigger("view.keys") && w->trigger("changes.undoWrite") && apply());
        QVERIFY(node("/e").isEmpty());
        QCOMPARE(tree("/d"), original);
    }

    void anExistingDirectoryGetsNoTtlByACopy()
    {
        makeOriginal();
        set("/e/precious", "value=1");
        openTransfer();
        QVERIFY(preview("source", "/d/", "/e/") && w->choose("copyExisting", "Overwrite"));
        QVERIFY(w->says("copyEffect", "An existing directory keeps its own TTL") && copy());
        QCOMPARE(tree("/e"), "/e/, /e/a, /e/own 9000, /e/precious, /e/sub/, /e/sub/in/ 6000, /e/sub/in/b");
    }

    void aMoveAndItsUndoKeepEachTtlWithItsOwner()
    {
        makeOriginal();
        set("/to", "dir=true");
        openTransfer();
        QVERIFY(goTo("/d/") && w->trigger("keys.cut") && goTo("/to/") && w->trigger("keys.paste"));
        QVERIFY(w->click("copyStart") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(node("/d").isEmpty() && !keys().bulk().isBusy());
        QCOMPARE(tree("/to/d"), QByteArray(original).replace("/d/", "/to/d/"));
        QVERIFY(w->click("bulkRunUndo") && apply());
        QCOMPARE(tree("/d"), original);
    }
};

ETCDSCOPE_TEST_MAIN(TestV2Ttls, QApplication)
#include "tst_v2ttls.moc"
