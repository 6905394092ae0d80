// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "tests/support/window/transferfixture.h"
#include "ui/workspace/transferrequest.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A query as the source of Export, Copy, Differences and a restore. etcdctl is the judge.
class TestQueryTransfer : public QObject, TransferFixture
{
    Q_OBJECT

    /// Each is "key=state", and gets the value {"state":"…"}.
    static void putStates(const EtcdServer &etcd, const QByteArray &keys)
    {
        for (const QByteArray &one : keys.split(' '))
            etcd.etcdctl({"put", one.split('=')[0], "{\"state\":\"" + one.split('=')[1] + "\"}"});
    }

    [[nodiscard]] static QByteArray statesOf(const EtcdServer &etcd, const QByteArray &prefix)
    {
        QByteArrayList states;
        for (const auto &[key, value] : contentsOf(etcd, prefix))
            states += key + '=' + value.split('"').value(3);
        return states.join(' ');
    }

    /// As the results in Keys do.
    template<class Request>
    void request(const QueryText &query, const QByteArrayList &selected = {},
                 const QByteArray &prefix = {}) const
    {
        std::vector<KeyRange> ranges;
        for (const QByteArray &key : selected)
            ranges.push_back(KeyRange::single(key));
        const Request asked{
            {.keys = &keys(), .prefix = prefix, .selection = KeyRanges(ranges), .query = query}};
        Workspace::lead(w->view->workspace("transfer"), ToTransfer{std::make_shared<TransferRequest>(asked)});
    }

    /// The names in the export, if its head announces as many.
    [[nodiscard]] QByteArray exportedKeys() const
    {
        if (!(startExport("out") && w->says("exportMessage", "Exported")))
            return "(failed)";
        const QByteArrayList lines = bytesOf("out").trimmed().split('\n');
        QByteArrayList names;
        for (const QByteArray &line : lines.mid(1))
            names += QJsonDocument::fromJson(line)[u"key"].toString().toUtf8();
        return QJsonDocument::fromJson(lines[0])[u"keys"].toInt() == names.size() ? names.join(' ')
                                                                                  : lines[0];
    }

    void saveSnapshot() const { server->etcdctl({"snapshot", "save", QFile::encodeName(path("monday.db"))}); }

    void openSnapshot()
    {
        SnapshotOpening opening(path("monday.db"));
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000));
        addTab(std::make_unique<Session>(SessionSettings{{.name = u"monday"_s}}, opening.services()));
    }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void anExportHasTheMatches()
    {
        putStates(*server, "/a/1=up /a/2=up /a/2=down /a/3=up /b/up=down");
        server->etcdctl({"put", "/a/secret", "k8s:enc:aescbc:v1:key1:0123456789abcdef"});
        openTransfer();
        QVERIFY(w->trigger("view.transfer") && w->type("exportQuery", "not state = down") &&
                w->says("exportCount", "requires reading the values"));
        QTest::keyClick(w->part("exportQuery"), Qt::Key_Return);
        QVERIFY(w->says("exportCount", "2 key(s) will") &&
                w->says("exportQueryLine", "1 value(s) are encrypted"));
        QCOMPARE(exportedKeys(), "/a/1 /a/3");
        QVERIFY(w->says("exportMessage", "Skipped 1 key(s) that the query could not check: /a/secret."));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->type("exportRevision", "3"));
        QCOMPARE(exportedKeys(), "/a/1 /a/2");

        QVERIFY(w->type("exportQuery", "stat = up") && w->click("exportCountLink") &&
                w->says("exportQueryLine", "Did you mean"));
        QVERIFY(w->type("exportQuery", "state = up and state =") &&
                w->says("exportStatus", "Expected a value"));
        QVERIFY(!w->part("exportStart")->isEnabled());
        QVERIFY(w->type("exportQuery", "@size > big") && w->says("exportStatus", "Correct the query"));
        QVERIFY(!w->part("exportStart")->isEnabled());

        request<ExportRequest>({{u"up"_s}, true});
        QVERIFY(w->says("exportQueryOptions", "Names and values") && w->says("exportCount", "3 key(s) will"));
        QVERIFY(w->click("exportQueryOptionsLink") && w->says("exportCount", "1 key(s) will"));
        QCOMPARE(exportedKeys(), "/b/up");
    }

    void escapeStopsTheCountAndKeepsTheQuery()
    {
        putStates(*server, "/a/1=up /a/2=down");
        for (const char *key : {"/s/1", "/s/2", "/s/3", "/s/4", "/s/5", "/s/6", "/s/7"})
            server->etcdctl({"put", key, "k8s:enc:aescbc:v1:key1:0123456789abcdef"});
        openTransfer();
        request<ExportRequest>({{u"state = up"_s}});
        QVERIFY(w->says("exportCount", "1 key(s) will"));
        auto *const field = w->part<QLineEdit>("exportQuery");
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(w->says("exportCount", "Counting"));
        for (int press = 0; press < 2; ++press) {
            QTest::keyClick(field, Qt::Key_Escape);
            QVERIFY(w->says("exportCount", "not known"));
            QCOMPARE(field->text(), u"state = up"_s);
        }
        QVERIFY(QDir().mkdir(path("git")) && w->choose("exportFormat", "Folder") && startExport("git") &&
                w->says("exportMessage", "Exported 1"));
        QVERIFY(w->says("exportMessage",
                        "7 key(s) that the query could not check: /s/1, /s/2, /s/3, /s/4, /s/5 and 2 more."));

        request<CompareRequest>({{u"state = up"_s}});
        QVERIFY(w->says("leftQueryLine", "Interpreted"));
        QTest::keyClick(w->part("leftQuery"), Qt::Key_Escape);
        QCOMPARE(w->part<QLineEdit>("leftQuery")->text(), u"state = up"_s);
    }

    void theFieldCompletesAndOffersItsText()
    {
        putStates(*server, "/a/1=up /a/2=up");
        ctl("put /env=prod 1");
        openTransfer();
        QVERIFY(w->trigger("view.transfer") && w->type("exportQuery", "has sta"));
        auto *const field = w->part<QLineEdit>("exportQuery");
        ETCDSCOPE_SOON(
            std::ranges::any_of(field->window()->findChildren<QAbstractItemView *>(), [](const auto *list) {
                return list->isVisible() && list->model()->index(0, 0).data().toString().startsWith(u"state");
            }));
        QTest::keyClick(field, Qt::Key_Tab);
        QCOMPARE(field->text().trimmed(), u"has state"_s);

        QVERIFY(w->type("exportQuery", "env=prod") && w->click("exportCountLink") &&
                w->says("exportQueryLine", "Search as text"));
        emit w->part("exportQueryLine")->findChild<QLabel *>()->linkActivated(u"text"_s);
        QCOMPARE(exportedKeys(), "/env=prod");
    }

    void aQueryOnNamesLeavesOtherValuesOnTheServer()
    {
        openTransfer();
        putMany();
        openTransfer(); // a new window, because the watch of the first may still be getting the values
        ETCDSCOPE_SOON(keys().index().keyCount() == 3'000 && keys().feed().isComplete());
        const qint64 before = relay->bytesToClient();
        request<ExportRequest>({{u"@key matches \"/(100[02]|3999)$\""_s}});
        QCOMPARE(exportedKeys(), "/many/1000 /many/1002 /many/3999");
        QVERIFY(relay->bytesToClient() - before < 1'000'000); // the values have 6 MB
        QVERIFY(bytesOf("out").contains(contentsOf(*server).at("/many/3999")));
    }

    void aFolderKeepsTheFilesOfKeysThatDoNotMatch()
    {
        putStates(*server, "/app/a=up /app/b=up /app/c=down /app/gone=up");
        QVERIFY(QDir().mkdir(path("git")));
        openTransfer();
        QVERIFY(w->trigger("view.transfer") && w->choose("exportFormat", "Folder") &&
                w->type("exportPrefix", "/app/") && startExport("git") &&
                w->says("exportMessage", "Exported 4"));
        putStates(*server, "/app/b=down /app/c=up /app/new=down");
        ctl("del /app/gone");

        QVERIFY(w->click("transferDifferences") && w->type("rightPrefix", "/app/") &&
                w->choose("leftPlace", "Folder") && w->type("leftFolder", QFile::encodeName(path("git"))) &&
                w->type("leftQuery", "state = up") && w->click("differencesStart"));
        QVERIFY(w->compares("2 1 0 1"));

        QVERIFY(w->click("transferExport") && w->type("exportQuery", "state = up") && startExport("git") &&
                w->click("exportDelete") && w->click("exportProceed") &&
                w->says("exportMessage", "Exported 2"));
        QCOMPARE(QDir(path("git")).entryList(QDir::Files).join(u' '), u"a b c"_s);
        QVERIFY(bytesOf("git/b").contains("up") && bytesOf("git/c").contains("up"));
    }

    void aKeyIsComparedIfEitherSideMatches()
    {
        putStates(*server, "/a/left=up /a/neither=down /a/only=up /a/right=down /a/same=up /a/unasked=down");
        putStates(*other, "/b/extra=up /b/left=down /b/neither=off /b/right=up /b/same=up /b/spare=down");
        openTransfer();
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferDifferences") &&
                w->choose("leftPlace", "source") && w->type("leftPrefix", "/a/") &&
                w->choose("rightPlace", "destination") && w->type("rightPrefix", "/b/") &&
                w->type("leftQuery", "state = up") && w->click("differencesStart"));
        QVERIFY(w->compares("2 1 1 1") && w->click("differencesStage") && apply());
        QCOMPARE(statesOf(*other, "/b/"),
                 "extra=up left=up neither=off only=up right=down same=up spare=down");
    }

    void selectedResultsAreComparedAlone()
    {
        putStates(*other, "/a/changed=up /a/only=up /a/same=up /a/unselected=up /a/unselected2=up");
        putStates(*server, "/b/changed=down /b/extra=up /b/gone=up /b/same=up /b/unselected=down");
        openTransfer();
        QVERIFY(w->trigger("view.transfer") && w->choose("exportFormat", "Folder") &&
                QDir().mkdir(path("git")) && w->type("exportPrefix", "/b/") && startExport("git") &&
                w->says("exportMessage", "Exported 5"));
        openOther();
        const auto compares = [this] { return w->click("differencesStart") && w->compares("1 1 1 1"); };
        request<CompareRequest>({{u"state = up"_s}}, {"/a/changed", "/a/gone", "/a/only", "/a/same"}, "/a/");
        QVERIFY(w->says("leftNote", "selected or filtered") && w->type("rightPrefix", "/b/") && compares());
        QVERIFY(w->choose("rightPlace", "Folder") && w->type("rightFolder", QFile::encodeName(path("git"))) &&
                compares());
        QVERIFY(w->click("leftNoteLink") && w->click("differencesStart") && w->compares("2 2 2 1"));

        request<CompareRequest>({{u"state = up"_s}}, {"/a/same"}, "/a/");
        QVERIFY(w->type("rightPrefix", "/b/") && w->click("differencesStart") &&
                w->says("differencesEmpty", "The selected keys are the same"));
    }

    void aCopyWritesTheKeysOfItsPreview()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/a/1"});
        leaseWithKeys(*server, 600, {"/a/2"});
        leaseWithKeys(*server, 100, {"/a/3"});
        openTransfer();
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->type("fromQuery", "@ttl > 5 min") && preview("source", "/a/", "/b/") &&
                w->counts("copyOnlySource", "2") && w->choose("copyExpiring", "Copy without"));
        server->etcdctl({"lease", "revoke", QByteArray::number(lease, 16)});
        QVERIFY(copy());
        QVERIFY(contentsOf(*other) == (Contents{{"/b/1", "of /a/1"}, {"/b/2", "of /a/2"}}));
    }

    void aKilledCopyGoesOnWithItsQuery()
    {
        const auto keep = [this](const char *name) {
            keys().keepWork(path(name)).start();
            ETCDSCOPE_SOON(keys().drafts().isKept());
        };
        openTransfer();
        putMany();
        openOther();
        keep("first");
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->type("fromQuery", "@value !~ aaa") && preview("source", "/many/", "/new/"));
        otherRelay->setBytesPerSecond(300'000);
        QVERIFY(startCopy());
        ETCDSCOPE_SOON(keys().feed().changesSeen() > 300);
        QVERIFY(QFile::copy(path("first.copy"), path("second.copy")));
        w.reset();
        otherRelay->setBytesPerSecond(0);
        // On a busy machine the relay would count as a remote link, and the upload would be throttled.
        qputenv("ETCDSCOPE_REMOTE_RTT", "600000");
        const auto restore = qScopeGuard([] { qunsetenv("ETCDSCOPE_REMOTE_RTT"); });
        openTransfer();
        openOther();
        keep("second");
        QVERIFY(w->trigger("view.transfer") && w->says("copyMessage", "not finished"));
        QCOMPARE(w->part<QLineEdit>("fromQuery")->text(), u"@value !~ aaa"_s);
        QVERIFY(w->click("copyResume") && w->says("copyMessage", "Copied"));
        Contents expected = contentsOf(*server, "/many/");
        std::erase_if(expected, [](const auto &one) { return one.second.startsWith('a'); });
        QVERIFY(expected.size() == 2'884 && contentsOf(*other, "/new/") == expected);
    }

    void resultsAreRestoredFromASnapshot()
    {
        putStates(*server, "/a/broken=up /a/deleted=up /a/other=off /a/spoiled=off");
        saveSnapshot();
        putStates(*server, "/a/broken=down /a/other=on");
        ctl("del /a/deleted");
        openTransfer();
        SessionView *const live = w->view;
        request<RestoreKeysRequest>({{u"state = up"_s}});
        QVERIFY(w->says("copyMessage", "Open the snapshot") && w->click("copyOpenSnapshot"));
        const QSignalSpy asked(live, &SessionView::snapshotRequested);
        auto *const dialog = live->findChildren<QFileDialog *>().last();
        emit dialog->fileSelected(path("monday.db"));
        QVERIFY(dialog->close() && asked.size() == 1);
        openSnapshot();
        w->view = live;
        QVERIFY(w->says("copyQuerySide", "applied to this cluster") && w->click("copyPreview") &&
                w->says("copyEmpty", "No key of this cluster matches"));
        QVERIFY(w->click("copyQuerySideLink") && w->click("copyStart") &&
                w->says("copyingEffect", "in monday are copied: state is “up”.") &&
                w->confirm("copying", w->part("copyingTyped")) && w->says("copyMessage", "Copied"));
        QCOMPARE(statesOf(*server, "/a/"), "broken=up deleted=up other=on spoiled=off");

        putStates(*server, "/a/new=down /a/spoiled=down /a/young=down");
        request<RestoreKeysRequest>({{u"state = down"_s}});
        QVERIFY(w->says("copyQuerySide", "applied to this cluster") && w->click("copyPreview") &&
                w->says("copyWarning",
                        "2 matching key(s) are not in the snapshot and will be kept: /a/new, /a/young."));
        QVERIFY(w->click("copyStart") && w->says("copyingEffect", "in source are copied: state is “down”.") &&
                !w->says("copyingEffect", "This may take several") &&
                w->confirm("copying", w->part("copyingTyped")) && w->says("copyMessage", "Copied"));
        QCOMPARE(statesOf(*server, "/a/"), "broken=up deleted=up new=down other=on spoiled=off young=down");
        QVERIFY(w->says("copyEmpty", "Nothing to copy") && w->click("copyQuerySideLink") &&
                w->says("copyEmpty", "No key of the snapshot matches"));

        request<RestoreKeysRequest>({{u"not state = on"_s}});
        QVERIFY(w->click("copyPreview") && w->counts("copySame", "3"));
        QVERIFY(w->says("copyEmpty", "The other keys are the same") &&
                !w->says("copyEmpty", "No differences"));
        request<RestoreKeysRequest>({{u"not state = on"_s}}, {"/a/new", "/a/spoiled"});
        QVERIFY(w->click("copyPreview") &&
                w->says("copyWarning", "1 selected key(s) are not in the source and will be kept: /a/new."));
        QVERIFY(w->says("copyEmpty", "Nothing to copy"));
    }

    void aCopyFromV2KeepsTheKeysOfItsPreview()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        const auto setStates = [this](const QByteArray &first, const QByteArray &second) {
            return python("import etcd as old\nv2 = old.Client('127.0.0.1', port)\n"
                          "v2.write('/app/a', json.dumps({'state': '" +
                          first +
                          "'}))\n"
                          "v2.write('/app/b', json.dumps({'state': '" +
                          second + "'}))");
        };
        QVERIFY(setStates("up", "down"));
        settings.api = Profile::ApiChoice::V2;
        openTransfer();
        request<ExportRequest>({{u"state = up"_s}});
        QVERIFY(w->says("exportAbout", "Empty directories are skipped"));
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->type("fromQuery", "state = up") && preview("source", "/app/", "/app/") &&
                w->counts("copyOnlySource", "1"));
        QVERIFY(setStates("down", "up") && copy());
        QCOMPARE(statesOf(*other, "/app/"), "a=down");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQueryTransfer, QApplication)
#include "tst_querytransfer.moc"
