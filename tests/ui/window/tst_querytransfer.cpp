// SPDX-License-Identifier: Apache-2.0
#include "core/edit/workkeeper.h"
#include "core/snapshot/snapshotopening.h"
#include "tests/ui/window/transferfixture.h"
#include "ui/workspace/transferrequest.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <memory>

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
    void request(TransferRequest::Kind kind, const QueryText &query) const
    {
        const TransferRequest asked{.kind = kind, .keys = &keys(), .query = query};
        Workspace::lead(
            w->view->workspace("transfer"),
            {.workspace = "transfer", .item = {}, .transfer = std::make_shared<TransferRequest>(asked)});
    }

    /// The names in the export, if its head announces as many.
    [[nodiscard]] QByteArray exportedKeys() const
    {
        if (!startExport("out") || !tells("exportMessage", "Exported"))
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
        addTab(std::make_unique<Session>(SessionSettings{.name = u"monday"_s, .endpoints = {}},
                                         opening.services()));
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
                tells("exportCount", "have to be read"));
        QTest::keyClick(w->part("exportQuery"), Qt::Key_Return);
        QVERIFY(tells("exportCount", "2 key(s) will") &&
                tells("exportQueryLine", "1 value(s) are encrypted"));
        QCOMPARE(exportedKeys(), "/a/1 /a/3");
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QVERIFY(w->type("exportRevision", "3"));
        QCOMPARE(exportedKeys(), "/a/1 /a/2");

        QVERIFY(w->type("exportQuery", "stat = up") && w->click("exportCountLink") &&
                tells("exportQueryLine", "Did you mean"));
        QVERIFY(w->type("exportQuery", "state = up and state =") &&
                tells("exportStatus", "Expected a value"));
        QVERIFY(!w->part("exportStart")->isEnabled());
        QVERIFY(w->type("exportQuery", "@size > big") && tells("exportStatus", "Correct the query"));
        QVERIFY(!w->part("exportStart")->isEnabled());

        request(TransferRequest::Kind::Export, {{u"up"_s}, true});
        QVERIFY(tells("exportQueryOptions", "Names and values") && tells("exportCount", "3 key(s) will"));
        QVERIFY(w->click("exportQueryOptionsLink") && tells("exportCount", "1 key(s) will"));
        QCOMPARE(exportedKeys(), "/b/up");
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
                tells("exportQueryLine", "Search for this text"));
        emit w->part("exportQueryLine")->findChild<QLabel *>()->linkActivated(u"text"_s);
        QCOMPARE(exportedKeys(), "/env=prod");
    }

    void aQueryOnNamesLeavesOtherValuesOnTheServer()
    {
        openTransfer();
        putMany();
        ETCDSCOPE_SOON(keys().index().keyCount() == 3'000); // the watch has sent its values
        const qint64 before = relay->bytesToClient();
        request(TransferRequest::Kind::Export, {{u"@key matches \"/(100[02]|3999)$\""_s}});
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
                tells("exportMessage", "Exported 4"));
        putStates(*server, "/app/b=down /app/c=up /app/new=down");
        ctl("del /app/gone");

        QVERIFY(w->click("transferDifferences") && w->type("rightPrefix", "/app/") &&
                w->choose("leftPlace", "Folder") && w->type("leftFolder", QFile::encodeName(path("git"))) &&
                w->type("leftQuery", "state = up") && w->click("differencesStart"));
        for (const char *count : {"1 same", "2 different", "1 only left", "0 only right"})
            QVERIFY2(tells("differencesStatus", count), count);
        QVERIFY(!w->part("differencesDelete"));

        QVERIFY(w->click("transferExport") && w->type("exportQuery", "state = up") && startExport("git") &&
                w->click("exportDelete") && w->click("exportProceed") &&
                tells("exportMessage", "Exported 2"));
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
        for (const char *count : {"1 same", "2 different", "1 only left", "1 only right"})
            QVERIFY2(tells("differencesStatus", count), count);
        w->part<QAbstractItemView>("differencesRows")->selectAll();
        QVERIFY(w->click("differencesToRight") && apply());
        QCOMPARE(statesOf(*other, "/b/"),
                 "extra=up left=up neither=off only=up right=down same=up spare=down");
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
                w->says("copyStatus", "2 new") && w->choose("copyExpiring", "Copy without"));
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
        openTransfer();
        openOther();
        keep("second");
        QVERIFY(w->trigger("view.transfer") && tells("copyMessage", "not finished"));
        QCOMPARE(w->part<QLineEdit>("fromQuery")->text(), u"@value !~ aaa"_s);
        QVERIFY(w->click("copyResume") && tells("copyMessage", "Copied"));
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
        request(TransferRequest::Kind::Restore, {{u"state = up"_s}});
        QVERIFY(tells("copyMessage", "Open the snapshot") && w->click("copyOpenSnapshot"));
        const QSignalSpy asked(live, &SessionView::snapshotRequested);
        auto *const dialog = live->findChildren<QFileDialog *>().last();
        emit dialog->fileSelected(path("monday.db"));
        QVERIFY(dialog->close() && asked.size() == 1);
        openSnapshot();
        w->view = live;
        QVERIFY(tells("copyQuerySide", "applied to the snapshot") && w->click("copyPreview") && copy());
        QCOMPARE(statesOf(*server, "/a/"), "broken=up deleted=up other=on spoiled=off");

        const qint64 before = fieldOfKey(*server, "/a/deleted", "ModRevision");
        putStates(*server, "/a/new=up /a/spoiled=down");
        request(TransferRequest::Kind::Restore, {{u"@modified > %1"_s.arg(before)}});
        QVERIFY(tells("copyQuerySide", "applied to this cluster") && w->click("copyPreview") &&
                tells("copyWarning", "lacks 1 key") && copy());
        QCOMPARE(statesOf(*server, "/a/"), "broken=up deleted=up new=up other=on spoiled=off");
        QVERIFY(tells("copyEmpty", "No differences") && w->click("copyQuerySideLink") &&
                tells("copyEmpty", "No key matches"));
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
        openOther();
        QVERIFY(w->trigger("view.transfer") && w->click("transferCopy") &&
                w->type("fromQuery", "state = up") && preview("source", "/app/", "/app/") &&
                w->says("copyStatus", "1 new"));
        QVERIFY(setStates("down", "up") && copy());
        QCOMPARE(statesOf(*other, "/app/"), "a=down");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQueryTransfer, QApplication)
#include "tst_querytransfer.moc"
