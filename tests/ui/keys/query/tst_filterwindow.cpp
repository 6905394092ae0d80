// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/foldertable.h"
#include "core/history/watch/eventlog.h"
#include "core/history/watch/watcher.h"
#include "core/history/watch/watchevent.h"
#include "core/keys/query/language/querytext.h"
#include "tests/support/otherclient.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/keys/query/queryline.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QByteArray>
#include <QByteArrayList>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QHeaderView>
#include <QIODevice>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QObject>
#include <QScopeGuard>
#include <QString>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

#include <memory>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The query in tables and in Watch.
class TestFilterWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void conditionsAsPeopleTypeThem()
    {
        QFile file(dataPath(u"inputs/table/rows.jsonl"_s));
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readLine().contains("etcdscope-export"));
        while (!file.atEnd()) {
            const QJsonObject line = QJsonDocument::fromJson(file.readLine()).object();
            server->etcdctl({"put", line[u"key"].toString().toUtf8(), line[u"value"].toString().toUtf8()});
        }
        open();
        QVERIFY(goTo("/rows/"));
        for (const auto &[typed, names] : {std::pair{"status = \"active\"", "0 2"},
                                           {"status = 'active'", "0 2"},
                                           {"status == active", "0 2"},
                                           {"status != \"active\"", "1 3"},
                                           {"status <> active", "1 3"},
                                           {"last > 9,000", "0 2"},
                                           {"Last > 9000", "0 2"},
                                           {"last > 9000 and on = true", "0 2"},
                                           {"name = Cy D", "2"},
                                           {"<b>", "3"}})
            QVERIFY2(finds(typed, names), typed);
    }

    void aTableSaysHowItWasSearched()
    {
        leaseWithKeys(*server, 600, {"/f/leased"});
        ctl(R"(put /f/a {"status":"up","note":"env=prod"})");
        ctl(R"(put /f/b {"status":"down","note":"status=up"})");
        ctl(R"(put /f/sub/c {"status":"up"})");
        open({transferWorkspace()});
        QVERIFY(goTo("/f/") && finds("not status = up", "b leased"));
        QVERIFY(finds("env=prod", "a") && tableSays("searched as text"));
        QVERIFY(finds("statu = down", "") && tableSays("Did you mean status"));
        followLink("tableQueryLine", "field0");
        ETCDSCOPE_SOON(column("tableRows", 0) == "b");
        QVERIFY(finds("status=up", "a") && tableSays("1 match"));
        followLink("tableQueryLine", "text");
        ETCDSCOPE_SOON(column("tableRows", 0) == "b");
        QVERIFY(finds("@ttl > 5 min", "leased") && finds("@ttl < 5 min", "") &&
                finds("has @lease", "leased"));
        QVERIFY(finds("@size > many", "") && tableSays("number"));

        QVERIFY(finds("status = up", "a") && w->trigger("table.copyCsv"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().contains(u"env=prod"));
        QVERIFY(!QGuiApplication::clipboard()->text().contains(u"down"));
        QVERIFY(w->trigger("keys.export"));
        ETCDSCOPE_SOON(w->says("exportCount", "1 key"));

        QVERIFY(edit("/f/b", R"({"status":"up"})") && w->trigger("keys.stage"));
        ETCDSCOPE_SOON(keys().stage().find("/f/b"));
        QVERIFY(goTo("/f/") && finds("status = up", "a b"));
    }

    void aLargeTableExportsNoOtherKeysThanItsMatches()
    {
        fill(10'100);
        ctl(R"(put /many/0 {"status":"up"})");
        ctl(R"(put /many/sub/c {"status":"up"})");
        open({transferWorkspace()});
        const auto exports = [this](const char *filter) {
            if (!goTo("/many/") || !finds(filter, "0"))
                return false;
            w->part<QAbstractItemView>("tableRows")->clearSelection();
            return w->trigger("keys.export");
        };
        QVERIFY(exports("status = up"));
        QVERIFY(w->says("tableMessage", "not fully loaded"));

        ctl("del /many/sub/c");
        ETCDSCOPE_SOON(!keys().index().findDirectory("/many/sub/"));
        QVERIFY(exports("status = up"));
        QVERIFY(w->says("exportCount", "1 key"));
    }

    void aTableReadsPatternsWordsAndCommands()
    {
        for (const char *words :
             {"put /f/web-10.yaml 1", "put /f/web-2.yaml 1", "put /f/a*b 1", "put /f/aXb 1"})
            ctl(words);
        open();
        QVERIFY(goTo("/f/") && finds("", "a*b aXb web-2.yaml web-10.yaml"));
        QVERIFY(finds("a*b", "a*b") && !w->has("tableFilterReading"));
        QVERIFY(finds("yaml web-1", "web-10.yaml") && w->says("tableFilterReading", "All words"));
        QVERIFY(finds("'aXb'", "aXb") && w->says("tableFilterReading", "Read as"));
        QVERIFY(finds("etcdctl get /f/web --prefix", "web-2.yaml web-10.yaml"));
        QVERIFY(finds("web-?.yaml", "web-2.yaml") && w->says("tableFilterReading", "Pattern"));

        ctl("put /f/web-?.yaml 1"); // the exact text would match now
        ETCDSCOPE_SOON(column("tableRows", 0) == "web-2.yaml web-?.yaml");
        QVERIFY(w->click("tableFilterReadingLink"));
        ETCDSCOPE_SOON(column("tableRows", 0) == "web-?.yaml" && !w->part("tableFilterReading"));

        QVERIFY(finds("nothing", "") && w->says("tableFilterReading", "shorter text"));
        QVERIFY(w->click("tableFilterReadingLink"));
        ETCDSCOPE_SOON(column("tableRows", 0).startsWith("a*b aXb"));
    }

    void aLongerNameWidensItsColumn()
    {
        ctl(R"(put /f/a {"address":"10.4.1.11:8080","service":"checkout","version":"2024.2.7"})");
        open();
        QVERIFY(goTo("/f/") && finds("", "a"));
        w->part("folderPage")->setFixedWidth(400);
        const auto *const table = w->part<QTableView>("tableRows");
        const QByteArray name = "checkout-canary-in-the-north-1";
        ctl("put /f/" + name + R"( {"address":"10.4.1.12:8080","service":"checkout","version":"2024.2.7"})");
        const QFontMetrics font(table->model()->index(0, 0).data(Qt::FontRole).value<QFont>());
        ETCDSCOPE_SOON(table->columnWidth(0) >= font.horizontalAdvance(QString::fromLatin1(name)) + 16);
    }

    void aLongNameGetsTheRoomOfTheValue()
    {
        const QByteArray name(100, 'n');
        ctl("put /f/" + name + " 1");
        open();
        w->window.resize(1'600, 768);
        QVERIFY(goTo("/f/") && finds("", name));
        const auto *const table = w->part<QTableView>("tableRows");
        const QFontMetrics font(table->model()->index(0, 0).data(Qt::FontRole).value<QFont>());
        ETCDSCOPE_SOON(table->columnWidth(0) >= font.horizontalAdvance(QString::fromLatin1(name)) + 16);
    }

    void eventsKeepTheirReading()
    {
        ctl("put /a.yaml 1");
        ctl("put /b.json 1");
        showWatch().watch(link(), {.since = {1}});
        QVERIFY(lists("", "2 3") && lists("*.yaml", "2") && w->says("eventFilterReading", "Pattern"));
        ctl("put /*.yaml 1");
        ETCDSCOPE_SOON(column("eventTable", 1) == "2 4");
        QVERIFY(w->click("eventFilterReadingLink"));
        ETCDSCOPE_SOON(column("eventTable", 1) == "4");
    }

    void aWatchKeepsTheReadingThatItsFormShowed()
    {
        showWatch();
        QVERIFY(w->trigger("watch.new") && w->type("watchQuery", "*.yaml"));
        QVERIFY(w->says("watchQueryReading", "Pattern") && w->confirm("newWatch"));
        ETCDSCOPE_SOON(w->lists("watchList", "*.yaml", "watching"));
        ctl("put /b.json 1");
        ctl("put /a.yaml 1");
        ETCDSCOPE_SOON(column("eventTable", 1) == "3");
    }

    void anExportShowsItsReadingWithThePreview()
    {
        for (const char *words : {"put /a.yaml 1", "put /b.yaml 1", "put /c.json 1"})
            ctl(words);
        open({transferWorkspace()});
        QVERIFY(w->trigger("view.transfer") && w->type("exportQuery", "*.yaml"));
        ETCDSCOPE_SOON(w->says("exportCount", "2 key") && w->says("exportQueryReading", "Pattern"));
        QVERIFY(w->click("exportQueryReadingLink"));
        ETCDSCOPE_SOON(w->says("exportQueryReading", "shorter text") && !w->says("exportCount", "2 key"));
    }

    void leasesAreFilteredAndSorted()
    {
        leaseWithKeys(*server, 7'200, {"/s/web-2"});
        leaseWithKeys(*server, 900, {"/s/web-10"});
        leaseWithKeys(*server, 3'000, {"/s/api"});
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/s/api"));
        ETCDSCOPE_SOON(column("leasesList", 1).count(" of ") == 3);
        const auto *const list = w->part<QTreeView>("leasesList");
        emit list->header()->sectionClicked(1);
        QCOMPARE(column("leasesList", 0), "Alive /s/web-10 /s/api /s/web-2");
        emit list->header()->sectionClicked(0);
        QCOMPARE(column("leasesList", 0), "Alive /s/api /s/web-2 /s/web-10");
        QCOMPARE(list->currentIndex().data().toString(), u"/s/api"_s);

        QVERIFY(w->type("leasesFilter", "web-?"));
        ETCDSCOPE_SOON(column("leasesList", 0) == "Alive /s/web-2" &&
                       w->says("leasesFilterReading", "Pattern"));
        QVERIFY(w->type("leasesFilter", "10 web"));
        ETCDSCOPE_SOON(column("leasesList", 0) == "Alive /s/web-10");
    }

    void theLogIsFilteredAndSorted()
    {
        open();
        for (const char *key : {"/k-10", "/k-2"})
            QVERIFY(entry(key).key.isEmpty());
        QVERIFY(w->trigger("session.pinLog"));
        QVERIFY(w->type("log.filterField", "/k- range"));
        ETCDSCOPE_SOON(column("log.table", 2) == "/k-10 /k-2" &&
                       w->says("log.filterFieldReading", "All words"));
        emit w->part<QTableView>("log.table")->horizontalHeader()->sectionClicked(2);
        QCOMPARE(column("log.table", 2), "/k-2 /k-10");
    }

    void aTableNamesKeysFoldersAndMistakes()
    {
        ctl("put /f/a 1");
        ctl("put /f/sub/b 1");
        open({transferWorkspace()});
        QVERIFY(goTo("/f/") && finds("@key = a", "a") && tableSays("/f/a"));
        QVERIFY(finds("@key matches ^a", "") && tableSays("whole name"));
        QVERIFY(finds("@size > 5", "") && tableSays("Keys searched: 1."));
        QVERIFY(finds("@size > many", "") && !w->says("folderFacts", "match"));
        for (const char *action : {"table.copyCsv", "keys.export"})
            QVERIFY2(w->trigger(action) && w->says("tableMessage", "character 9"), action);
    }

    void aNarrowTableKeepsItsFilterBesideItsTab()
    {
        ctl("put /f/a 1");
        open();
        QVERIFY(goTo("/f/") && finds("", "a"));
        w->part("folderPage")->setFixedWidth(400);
        QVERIFY(finds("@size > 0", "a"));
        ETCDSCOPE_SOON(w->part("tableFilter")->width() >= 100 && w->part("keyTabs") && w->part("folderMore"));
    }

    void aSlowFilterOfATableCanBeStopped()
    {
        writeSlowValues();
        open({transferWorkspace()});
        QVERIFY(goTo("/slow/") && finds("n < 2", "0 1"));
        const auto refuses = [this](const char *why) {
            return w->trigger("table.copyCsv") &&
                   w->says("tableMessage", "copied. The filter was "_ba + why) && w->trigger("keys.export") &&
                   w->says("tableMessage", "exported. The filter was "_ba + why);
        };
        QVERIFY(w->type("tableFilter", slowQuery));
        QTest::keyClick(w->part("tableFilter"), Qt::Key_Return);
        w->part<QAbstractItemView>("tableRows")->clearSelection(); // or Export would take the selected row
        QVERIFY(refuses("still running") && tableSays("Searching"));
        QVERIFY(column("tableRows", 0).isEmpty() && !w->says("folderFacts", "match"));
        QTest::keyClick(w->part("tableRows"), Qt::Key_Escape);
        QVERIFY(tableSays("Stopped") && refuses("stopped"));
        QVERIFY(w->click("tableFilterStop") && tableSays("Searching"));
        QVERIFY(w->click("tableFilterStop") && tableSays("Stopped"));
        QVERIFY(w->click("tableFilterStop") && tableSays("Searching"));
        QTest::keyClick(w->part("folderMore"), Qt::Key_Escape);
        QVERIFY(tableSays("Stopped"));
        ctl(R"(put /slow/new {"n":0})");
        QVERIFY(finds("n < 2", "0 1 new") && !w->has("tableFilterStop"));
    }

    void aSlowSearchOfEventsCanBeStopped()
    {
        writeSlowValues();
        const Watcher &watcher = showWatch().watch(link(), {.since = {1}});
        ETCDSCOPE_SOON(watcher.count() == slowValues);
        QVERIFY(w->type("eventFilter", slowQuery) && lineSays("eventQueryLine", "so far"));
        QVERIFY(!w->says("eventCount", QByteArray::number(slowValues)));
        ETCDSCOPE_SOON(w->part("eventSearchStop"));
        QTest::keyClick(w->part("eventFollow"), Qt::Key_Escape);
        QVERIFY(lineSays("eventQueryLine", "Stopped after") && w->says("eventsNothing", "so far"));
        QVERIFY(w->click("eventSearchStop") && lineSays("eventQueryLine", "so far"));
        QVERIFY(w->click("eventSearchStop") && lineSays("eventQueryLine", "Stopped after"));
        QVERIFY(lists("n < 2", "2 3"));
        ETCDSCOPE_SOON(!w->part("eventSearchStop"));
    }

    void numbersFollowTheLanguageOfTheWindow()
    {
        const auto restore = qScopeGuard([usual = QLocale()] { QLocale::setDefault(usual); });
        QLocale::setDefault(QLocale::German);
        ctl(R"(put /f/a {"n":10})");
        ctl(R"(put /f/b {"n":9})");
        open();
        QVERIFY(goTo("/f/") && finds("n > 9,5", "a") && finds("n < 1.000", "a b"));
    }

    void aPartOfATableOffersTheRest()
    {
        fill(10'100);
        open();
        ETCDSCOPE_SOON(keys().index().keyCount() == 10'100);
        QVERIFY(goTo("/many/") && finds("9999", "") && tableSays("only 1,000 of 10,100"));
        QVERIFY(w->click("tableSearchAllKeys"));
        ETCDSCOPE_SOON(w->part<QLineEdit>("keyFilter") && w->part<QLineEdit>("keyFilter")->text() == u"9999");
        open();
        QVERIFY(goTo("/many/") && finds("9999", "") && w->click("tableReadAll"));
        ETCDSCOPE_SOON(column("tableRows", 0) == "9999" && !w->part("tableSearchAllKeys"));
    }

    void eventsAreFilteredBeforeAndAfter()
    {
        write();
        showWatch().watch(link(), {.since = {1}});
        QVERIFY(lists("s = up", "2 4 7 8") && lists("@version = 2 and @key = /a", "4 5"));
        QVERIFY(lists("s: down", "4 5 7") && lists("deleted", "8") && lists("s: up", "4 7"));
        QVERIFY(lists("@modified > 6", "7 8"));
        QVERIFY(lists("env=prod", "6") && lineSays("eventQueryLine", "searched as text"));
        ctl(R"(put /e {"env":"prod"})");
        ETCDSCOPE_SOON(column("eventTable", 1) == "9");
        QVERIFY(lists("@size > many", "") && lineSays("eventQueryLine", "number"));
        QVERIFY(w->says("eventsNothing", "Not searched yet") && !w->says("eventCount", "0"));

        const QTemporaryDir folder;
        QFile file(folder.filePath(u"events.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(WatchEvent{.revision = 20, .key = "/k", .value = R"({"s":"down"})"}.toLine());
        file.write(WatchEvent{.kind = WatchEvent::Kind::Missed, .revision = 21}.toLine());
        for (int i = 0; i < 20'000; ++i) { // several batches
            file.write(WatchEvent{.kind = WatchEvent::Kind::Created,
                                  .revision = 100 + i,
                                  .key = "/k",
                                  .value = i == 0 || i == 800 ? R"({"s":"up"})" : R"({"s":"down"})"}
                           .toLine());
        }
        file.write(WatchEvent{.revision = 30, .key = "/k", .value = R"({"s":"up"})"}.toLine());
        file.close();
        showWatch().replay(file.fileName(), 0);
        QVERIFY(lists("s = up", " 100 900 30") && lineSays("eventQueryLine", "skipped"));
    }

    void aWatchFollowsAQuery()
    {
        showWatch().showItem(ToWatch{.item = "/", .isFolder = true, .query = QueryText{{u"s = up"_s}}});
        QVERIFY(w->select("watchList", "watching"));
        write();
        ETCDSCOPE_SOON(column("eventTable", 1) == "2 4 7 8" && w->lists("watchList", "s = up", "4 event"));
        QCOMPARE(showWatch().log().end(), 4); // recordings and notifications read the log

        QVERIFY(w->trigger("watch.pause"));
        ctl(R"(put /c {"s":"up"})");
        ctl("put /d k8s:enc:aescbc:v1:key1:0123456789abcdef0123456789abcdef");
        QVERIFY(w->trigger("watch.pause"));
        ETCDSCOPE_SOON(column("eventTable", 1) == "2 4 7 8 9" &&
                       w->says("watchProblem", "could not be matched"));

        const QJsonObject states = w->view->workspaceStates();
        w.reset();
        showWatch();
        w->view->restoreWorkspaces(states);
        ETCDSCOPE_SOON(w->lists("watchList", "s = up", "watching"));
        ctl("put /x 1");
        ctl("del /c");
        ETCDSCOPE_SOON(column("eventTable", 1) == "12");
    }

    void aWatchJudgesTheFactsOfADeletion()
    {
        write();
        for (const auto &row : {std::pair{"@key = /b", "3 7 8"},
                                {"@key != /b", "2 4 5 6"},
                                {"@key = /a and s = up", "2 4"},
                                {"@modified > 7", "8"}}) {
            const Watcher &watcher =
                showWatch().watch(link(), {.since = {1}, .query = {{QString::fromUtf8(row.first)}}});
            ETCDSCOPE_SOON(column("eventTable", 1) == row.second);
            QCOMPARE(watcher.skipped(), 0);
        }
    }

    void aWatchOfV2ListsTheDeletionOfADirectory()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("no v2 API, or no python-etcd");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        WatchWorkspace &workspace = showWatch();
        const Watcher &watcher =
            workspace.watch(link(), {.range = KeyRange::prefix("/svc/"), .query = {{u"s = up"_s}}});
        ETCDSCOPE_SOON(watcher.state() == Watcher::State::Running);
        QVERIFY(OtherClient::python(*server,
                                    "import etcd\nclient = etcd.Client(port=port)\n"
                                    "client.write('/svc/t/a', '{\"s\": \"up\"}')\n"
                                    "client.delete('/svc/t', recursive=True)\nprint('came', 'through')")
                    .says("came through"));
        ETCDSCOPE_SOON(column("eventTable", 2) == "/svc/t/a /svc/t/");
        QCOMPARE(watcher.skipped(), 0);
    }

    void onceWaitsForAMatchAndSkipsNothing()
    {
        write();
        showWatch();
        QVERIFY(w->trigger("watch.new") && w->type("watchQuery", "s = down and n >"));
        QVERIFY(!w->part("newWatchConfirm")->isEnabled());
        QVERIFY(w->type("watchQuery", "s = down") && w->type("watchFrom", "1") && w->click("watchOnce") &&
                w->confirm("newWatch"));
        for (const char *revisions : {"3", "3 4", "3 4 5", "3 4 5 7"}) {
            ETCDSCOPE_SOON(column("eventTable", 1) == revisions && w->lists("watchList", "ended"));
            QVERIFY(w->trigger("watch.pause")); // it reads Resume now
        }
    }

    void aWatchAsksForTheTimeOfLeases()
    {
        const Watcher &watcher = showWatch().watch(link(), {.since = {1}, .query = {{u"@ttl < 5 min"_s}}});
        leaseWithKeys(*server, 600, {"/long"});
        ctl("put /never 1");
        leaseWithKeys(*server, 200, {"/short"});
        ETCDSCOPE_SOON(column("eventTable", 2) == "/short");
        QCOMPARE(watcher.skipped(), 0);
    }

private:
    static constexpr int slowValues = 100;
    static constexpr const char *slowQuery = R"-(x matches "(a+)+$")-";

    /// Each value takes all the time that slowQuery may have.
    void writeSlowValues() const
    {
        QVERIFY(python("for n in range(" + QByteArray::number(slowValues) +
                       "):\n"
                       "    etcd.put(f'/slow/{n}', json.dumps({'n': n, 'x': ('a' * 14 + '!') * 4000}))"));
    }
    /// Revisions 2 to 8.
    void write() const
    {
        for (const char *words :
             {R"(put /a {"s":"up"})", R"(put /b {"s":"down"})", R"(put /a {"s":"down"})",
              R"(put /a {"s":"off"})", "put /t env=prod", R"(put /b {"s":"up"})", "del /b"})
            ctl(words);
    }
    WatchWorkspace &showWatch()
    {
        if (!w)
            open({watchWorkspace()});
        w->view->showWorkspace("watch");
        return *w->view->findChild<WatchWorkspace *>();
    }
    [[nodiscard]] Link &link() const { return *w->view->session().firstLink(); }
    [[nodiscard]] QByteArray column(const char *list, int column) const
    {
        const auto *const view = w->part<QAbstractItemView>(list);
        QByteArrayList cells;
        for (int row = 0; view && row < view->model()->rowCount() && row < 10; ++row)
            cells += view->model()->index(row, column).data().toString().toUtf8();
        return cells.join(' ');
    }
    /// Types into the filter of the table, and waits until the rows of this very text are there.
    [[nodiscard]] bool finds(const QByteArray &typed, const QByteArray &names) const
    {
        const auto isShown = [&] {
            const FolderTable &table = w->view->findChild<TablePanel *>()->table();
            return table.contents()->query == table.query() && !table.isReading() &&
                   !table.contents()->rows.empty() && column("tableRows", 0) == names;
        };
        return w->type("tableFilter", typed) && QTest::qWaitFor(isShown, 30'000);
    }
    [[nodiscard]] bool lists(const QByteArray &typed, const QByteArray &revisions) const
    {
        return w->type("eventFilter", typed) &&
               QTest::qWaitFor([&] { return column("eventTable", 1) == revisions; }, 30'000);
    }
    [[nodiscard]] bool lineSays(const char *name, const char *text) const
    {
        const auto says = [&] {
            const auto *const line = w->part<QueryLine>(name);
            return line && line->text().contains(QString::fromUtf8(text));
        };
        return QTest::qWaitFor(says, 30'000);
    }
    [[nodiscard]] bool tableSays(const char *text) const { return lineSays("tableQueryLine", text); }
    void followLink(const char *line, const char *link) const
    {
        emit w->part(line)->findChild<QLabel *>()->linkActivated(QString::fromUtf8(link));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFilterWindow, QApplication)
#include "tst_filterwindow.moc"
