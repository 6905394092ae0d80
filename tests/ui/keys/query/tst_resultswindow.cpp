// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/models/markedtext.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/query/catalogsample.h"
#include "ui/keys/query/queryline.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/transferrequest.h"

#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QScrollBar>
#include <QSignalSpy>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Conditions in the field of Keys, their results, and what can be done with them.
class TestResultsWindow : public QObject, TransferFixture
{
    Q_OBJECT

    /// /svc/100 and so on. Every third is red, and of those every second is in the zone "east".
    void show(int count = 12)
    {
        open({watchWorkspace(), transferWorkspace()});
        QVERIFY(w->trigger("keys.widen")); // for all buttons below the results
        std::vector<SampleKey> samples;
        samples.reserve(size_t(count));
        for (int i = 0; i < count; ++i)
            samples.push_back(
                {"/svc/" + QByteArray::number(100 + i), service(i % 3 == 0 ? "red" : "blue", i)});
        put(samples);
        ETCDSCOPE_SOON(keys().feed().isComplete() && keys().index().keyCount() >= count);
    }

    [[nodiscard]] static QByteArray service(const QByteArray &team, int number)
    {
        return "{\"team\":\"" + team + "\",\"zone\":\"" + (number % 2 == 0 ? "east" : "west") +
               "\",\"spec\":{\"image\":\"nginx:1." + QByteArray::number(number) +
               "\"},\"port\":" + QByteArray::number(number) + '}';
    }

    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }

    [[nodiscard]] bool lineSays(const char *text) const
    {
        const auto has = [&] {
            const auto *const line = w->part<QueryLine>("queryLine");
            return line && line->text().contains(QString::fromUtf8(text));
        };
        return QTest::qWaitFor(has, 30'000);
    }

    [[nodiscard]] bool run(const QByteArray &query) const
    {
        if (!w->trigger("view.keys") || !w->type("keyFilter", query))
            return false;
        press(Qt::Key_Return);
        return lineSays("Searched");
    }

    [[nodiscard]] ResultTable *table() const { return w->part<ResultTable>("queryResults"); }

    /// The cells of a column, with blanks between them.
    [[nodiscard]] QByteArray column(const QString &title = u"Key"_s) const
    {
        const QAbstractItemModel *const model = table() ? table()->model() : nullptr;
        QStringList cells;
        for (int i = 0; model && i < model->columnCount(); ++i) {
            for (int row = 0; model->headerData(i, Qt::Horizontal, Qt::AccessibleTextRole) == title &&
                              row < model->rowCount();
                 ++row)
                cells += model->index(row, i).data().toString();
        }
        return cells.join(u' ').toUtf8();
    }

    [[nodiscard]] bool isEnabled(const char *action) const
    {
        return w->view->findChild<QAction *>(QLatin1String(action))->isEnabled();
    }

    [[nodiscard]] QByteArray exported() const
    {
        return startExport("found") && w->says("exportMessage", "Exported") ? bytesOf("found") : QByteArray();
    }

private slots:
    void init()
    {
        begin();
        files.emplace();
    }
    void cleanup() { end(); }

    void aConditionWaitsForEnterAndOffersTheNames()
    {
        ctl("put /flags/team=red on");
        show();
        QVERIFY(w->type("keyFilter", "team=red") && lineSays("Press Enter to search the field"));
        ETCDSCOPE_SOON(w->lists("searchResults", "/flags/team=red"));
        ETCDSCOPE_SOON(w->view->findChild<CatalogSample *>()->catalog().find({"spec", "image"}).count > 0);
        press(Qt::Key_Return);
        QVERIFY(lineSays("4 key") && lineSays("Searched 13 key") && lineSays("1 name"));
        QCOMPARE(column(), "/svc/100 /svc/103 /svc/106 /svc/109");
        QVERIFY(!w->has("keyPanel") && w->says("resultScope", "All 4 results"));

        QTest::keyClicks(w->window.focusWidget(), u"dish"_s);
        QVERIFY(lineSays("Press Enter to read the values") && lineSays("from the previous search") &&
                table());
        QVERIFY(!table()->isEnabled() && !w->part("resultDelete")->isEnabled() && !isEnabled("keys.delete"));
        QVERIFY(run("team = blue") && lineSays("8 key"));
        QTest::keyClicks(w->window.focusWidget(), u" and port >"_s);
        QVERIFY(lineSays("8 key") && table()->isEnabled() && !w->part("resultExport")->isEnabled());

        QVERIFY(run("taem = red") && lineSays("Did you mean team") && !w->part("resultDelete")->isEnabled());
        QVERIFY(w->type("keyFilter", "@key ~ /svc/11") && lineSays("2 key")); // without Enter
        press(Qt::Key_Escape);
        QVERIFY(w->has("keyTree") && w->has("keyPanel"));

        ctl("put team=blue exact");
        QVERIFY(w->type("keyFilter", "team=blue"));
        press(Qt::Key_Return, Qt::ControlModifier);
        ETCDSCOPE_SOON(textOf("valueText") == "exact");
        QVERIFY(goTo("/svc/100") && goTo("team=blue"));
    }

    void escapeStopsAndThenClears()
    {
        show();
        QVERIFY(w->type("keyFilter", "team = red"));
        relay->setPaused(true);
        press(Qt::Key_Return);
        QVERIFY(lineSays("0 so far") && !w->part("resultExport")->isEnabled());
        press(Qt::Key_Escape);
        QVERIFY(lineSays("Stopped") && !w->part("resultExport")->isEnabled());
        relay->setPaused(false);
        QVERIFY(w->click("queryStop") && lineSays("4 key"));
        press(Qt::Key_Escape);
        QVERIFY(w->has("keyTree"));
    }

    void thePlaceStaysWithItsKeyWhileRowsComeAndGo()
    {
        show(600);
        QVERIFY(run("team = red and spec.image ~ nginx") && w->select("queryResults", "/svc/400"));
        table()->setFocus();
        press(Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(w->says("resultScope", "2 selected"));
        ETCDSCOPE_SOON(textOf("resultLines").contains("nginx:1.303") &&
                       !textOf("resultLines").contains("zone"));
        QVERIFY(w->says("resultNote", "matching lines only"));
        const auto top = [this] { return table()->indexAt({5, 5}).data().toString(); };
        const QString before = top();
        put({{"/a", service("red", 0)}, {"/svc/401", service("red", 0)}, {"/b", service("red", 0)}});
        ctl("del /svc/100");
        QVERIFY(lineSays("202 key"));
        QCOMPARE(table()->selectedKeys(9).join(' '), "/svc/400 /svc/403");
        QCOMPARE(top(), before);

        press(Qt::Key_Return);
        ETCDSCOPE_SOON(w->part("keyPanel") && !table() && w->part("resultBack"));
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().state() != OpenKey::State::Reading);
        QCOMPARE(w->view->findChild<KeysWorkspace *>()->current().key(), "/svc/403");
        press(Qt::Key_Escape);
        ETCDSCOPE_SOON(table() && w->window.focusWidget() == table());
        QCOMPARE(table()->currentKey(), "/svc/403");
        QVERIFY(w->click("resultOpen") && w->click("resultBack"));
        QCOMPARE(top(), before);
    }

    void aResultThatIsTakenOutIsLeftOut()
    {
        show();
        const auto takeOutSecondRow = [this] {
            QTest::keyClick(table(), Qt::Key_A, Qt::ControlModifier);
            QTest::mouseClick(table()->viewport(), Qt::LeftButton, Qt::ControlModifier,
                              table()->visualRect(table()->model()->index(1, 0)).center());
        };
        QVERIFY(run("team = red") && w->click("resultGroup") && w->type("resultOtherField", "zone"));
        QTest::keyClick(w->part("resultOtherField"), Qt::Key_Return);
        for (const char *const group : {"east", "west"}) {
            QVERIFY(w->select("queryResults", group));
            QTest::keyClick(table(), Qt::Key_Left);
        }
        takeOutSecondRow();
        QVERIFY(w->says("resultScope", "0 selected") && !w->part("resultDelete")->isEnabled());

        QVERIFY(w->click("resultGroup") && w->pick("No Groups") && run("team = red and zone = east"));
        ETCDSCOPE_SOON(column() == "/svc/100 /svc/106");
        takeOutSecondRow();
        QVERIFY(w->says("resultScope", "1 selected") && w->click("resultDelete"));
        QVERIFY(w->says("bulkDeleteConfirm", "Delete 1 Key") && w->click("bulkDeleteConfirm"));
        ETCDSCOPE_SOON(keys().index().keyCount() == 11);
        QVERIFY(ctl("get /svc/100").isEmpty() && !ctl("get /svc/106").isEmpty());
    }

    void columnsOrderAndGroupsAreChosen()
    {
        show();
        QVERIFY(run("team = red and spec.image ~ NGINX"));
        ETCDSCOPE_SOON(column(u"zone"_s) == "east west east west");
        QCOMPARE(
            table()->model()->index(0, 2).data(ResultModel::MarksRole).value<QList<TextRange>>().value(0).end,
            5);
        QVERIFY(w->click("resultColumns") && w->pick("Size") && w->click("resultColumns") && w->pick("zone"));
        ETCDSCOPE_SOON(column(u"Size"_s) == "66 B 66 B 66 B 66 B" && column(u"zone"_s).isEmpty());
        QHeaderView *const head = table()->horizontalHeader();
        for (int i = 0; i < 2; ++i)
            QTest::mouseClick(head->viewport(), Qt::LeftButton, {},
                              {head->sectionViewportPosition(2) + 30, 5});
        ETCDSCOPE_SOON(column() == "/svc/109 /svc/106 /svc/103 /svc/100");
        QCOMPARE(table()->selectedCount(), 0);

        QVERIFY(w->click("resultGroup") && w->type("resultOtherField", "zone"));
        QTest::keyClick(w->part("resultOtherField"), Qt::Key_Return);
        ETCDSCOPE_SOON(column() ==
                       "east · 2 key(s) · 132 B /svc/106 /svc/100 west · 2 key(s) · 132 B /svc/109 /svc/103");
        QVERIFY(w->select("queryResults", "east"));
        QTest::keyClick(table(), Qt::Key_Left);
        QCOMPARE(column(), "east · 2 key(s) · 132 B west · 2 key(s) · 132 B /svc/109 /svc/103");
        QTest::keyClick(table(), Qt::Key_A, Qt::ControlModifier);
        QVERIFY(w->says("resultScope", "All 4 results"));
        QCOMPARE(namelessWidgets(*w->view), QString());
        w->window.resize(900, 600);
        ETCDSCOPE_SOON(!w->part("resultGroup"));
        QVERIFY(w->click("resultLayout") && w->pick("No Groups"));
        ETCDSCOPE_SOON(column() == "/svc/109 /svc/106 /svc/103 /svc/100");
    }

    void enterSearchesTheValuesForTextThatNoNameHas()
    {
        show();
        QVERIFY(w->type("keyFilter", "nginx:1.7"));
        press(Qt::Key_Return);
        ETCDSCOPE_SOON(w->lists("searchResults", "/svc/107"));
        QCOMPARE(w->part<QLineEdit>("keyFilter")->text(), u"nginx:1.7"_s);
        QVERIFY(w->type("keyFilter", "image: apache") && w->says("filterNote", "0 value(s) have all words"));
        press(Qt::Key_Return);
        QCOMPARE(w->part<QLineEdit>("keyFilter")->text(), u"image: apache"_s);
        QVERIFY(lineSays("Did you mean image = apache"));

        ctl("put bare/one 1");
        ETCDSCOPE_SOON(keys().index().find("bare/one"));
        QVERIFY(w->click("searchValues"));
        for (const char *path : {"bare/two", "/svc/new one"}) {
            QVERIFY(w->type("keyFilter", path));
            press(Qt::Key_Return);
            ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().key() == path);
        }
    }

    void unreadableValuesAndMissingColumnsAreSaid()
    {
        show(60);
        put({{"/svc/broken", "{\"team\": "},
             {"/svc/plain", "text"},
             {"/svc/secret", "k8s:enc:aescbc:v1:key1:\x80\x81"}});
        QVERIFY(run("@key ~ /svc/") && lineSays("63 key"));
        QVERIFY(w->click("resultGroup") && w->type("resultOtherField", "team"));
        QTest::keyClick(w->part("resultOtherField"), Qt::Key_Return);
        const auto heads = [this] {
            QStringList names;
            for (int row = 0; table() && row < table()->model()->rowCount(); ++row)
                names += table()->model()->index(row, 0).data(ResultModel::GroupNameRole).toString();
            return names.join(u',');
        };
        ETCDSCOPE_SOON(heads() == u"blue,red,Without team,Encrypted,Not readable");
        QVERIFY(w->select("queryResults", "Encrypted"));
        QTest::keyClick(table(), Qt::Key_Right);
        QVERIFY(column().contains("/svc/secret") && table()->model()->rowCount() == 6);

        QVERIFY(run("team = red") && w->click("resultColumns") && w->type("resultOtherField", "spec.imgae"));
        QTest::keyClick(w->part("resultOtherField"), Qt::Key_Return);
        QVERIFY(lineSays("No result has the field spec.imgae. Did you mean spec.image?"));
        put({{"/svc/typo", "{\"team\":\"red\",\"spec\":{\"imgae\":1}}"}});
        ETCDSCOPE_SOON(!w->part<QueryLine>("queryLine")->text().contains(u"No result has"));
    }

    void theSearchedKeysStayWithTheirRevision()
    {
        show();
        QVERIFY(run("team = red") && lineSays("Searched 12 key(s) at revision 2."));
        ctl("del /svc/101");
        QVERIFY(lineSays("Searched 12 key(s) at revision 2, and the changes up to revision 3."));
    }

    void aDeletePreviewSaysTheMeaningAndNoOldOutcome()
    {
        show();
        QVERIFY(run("team = red") && w->click("resultDelete") &&
                w->says("bulkDeleteFacts", "only if none has changed"));
        QVERIFY(w->says("bulkDeleteBoundary", "Interpreted as: team is “red”."));
        put({{"/svc/100", service("green", 0)}});
        QVERIFY(w->confirm("bulkDelete") && w->says("bulkRunMessage", "Nothing was written") &&
                w->click("bulkRunAction"));
        ETCDSCOPE_SOON(contentsOf(*server).size() == 9 && !keys().bulk().isBusy());
        QVERIFY(w->click("resultBack") && run("team = blue") && w->click("resultDelete"));
        QVERIFY(w->has("deleteSheet") && !w->has("bulkNote"));
    }

    void aQueryOfThePastComesBackToNow()
    {
        show();
        put({{"/leased", "x"}},
            LeaseChoice::attach(ctl("lease grant 600").split(' ').value(1).toLongLong(nullptr, 16)));
        ctl("del /svc/103");
        // Time travel starts one revision before that of the tree.
        ETCDSCOPE_SOON(w->view->session().firstLink()->keys().feed().position().value == 4);
        QVERIFY(run("team = red") && lineSays("3 key") && w->trigger("keys.travel"));
        ETCDSCOPE_SOON(w->part("timeTravelPage") && column().contains("/svc/103"));
        QVERIFY(w->type("keyFilter", "@ttl < 5 h"));
        press(Qt::Key_Return);
        QVERIFY(lineSays("TTL is not known") && w->click("travelBack"));
        QCOMPARE(w->part<QLineEdit>("keyFilter")->text(), u"@ttl < 5 h"_s);
        ETCDSCOPE_SOON(column() == "/leased");
    }

    void everyActionReachesAllResults()
    {
        show(270);
        QVERIFY(run("team = red") && w->click("resultMore") && w->pick("Copy Names"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().count(u"/svc/"_s) == 90);
        QVERIFY(w->click("resultExport"));
        QCOMPARE(exported().count("\"key\":\"/svc/"), 90);

        QVERIFY(w->trigger("view.keys") && w->click("resultWatch") && w->select("watchList", "watching"));
        put({{"/blue", service("blue", 0)}, {"/red", service("red", 0)}});
        QVERIFY(w->select("eventTable", "/red") && !w->lists("eventTable", "/blue"));

        QList<TransferRequest> requests;
        const QObject listener;
        connect(w->view->workspace("keys"), &Workspace::itemRequested, &listener,
                [&](const Destination &to) { requests += *std::get<ToTransfer>(to).request; });
        QVERIFY(w->trigger("view.keys") && w->click("resultCopyTo"));
        QVERIFY(w->trigger("view.keys") && w->trigger("keys.copyTo"));
        QVERIFY(w->trigger("view.keys") && w->click("resultMore") && w->pick("Compare…"));
        QCOMPARE(requests.size(), 3);
        QVERIFY(std::holds_alternative<CompareRequest>(requests.last()));
        for (const TransferSource &source :
             {std::get<CopyToRequest>(requests[0]).source, std::get<CopyToRequest>(requests[1]).source,
              std::get<CompareRequest>(requests[2]).source})
            QVERIFY(source.query.pattern.text == u"team = red" && source.selection.isEmpty());

        QVERIFY(w->trigger("view.keys") && w->select("queryResults", "/svc/100"));
        w->view->session().setReadOnly(true);
        QVERIFY(!w->part("resultDelete")->isEnabled() && !isEnabled("keys.delete"));
        w->view->session().setReadOnly(false);
        QTest::keyClick(table(), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(w->click("resultDelete") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(contentsOf(*server).size() == 270);
        QVERIFY(w->click("resultBack") && w->says("resultScope", "All 89 results") &&
                w->select("queryResults", "/svc/106"));
        QVERIFY(w->says("resultScope", "1 selected") && w->click("resultSelectAll"));
        QVERIFY(w->trigger("keys.delete") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(contentsOf(*server).size() == 181);
        QVERIFY(!all().contains("red"));

        QVERIFY(w->click("resultBack") && lineSays("0 key") && w->click("resultMore") &&
                w->pick("Restore from Snapshot…"));
        QVERIFY(std::holds_alternative<RestoreKeysRequest>(requests.last()));
    }

    void plainTextIsActedOnBeyondTheListedRows()
    {
        ctl("put /other hay");
        ctl("put /value /svc/");
        show(10'050);
        QVERIFY(w->type("keyFilter", "/svc/") && w->says("resultScope", "All 10,050 results"));
        QCOMPARE(w->part<QAbstractItemView>("searchResults")->model()->rowCount(), 10'000);
        QVERIFY(w->click("searchValues") && w->says("filterNote", "10,050 name(s) and 1 value(s) match"));
        QVERIFY(w->click("resultMore") && w->pick("Copy Names"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().count(u'\n') == 10'050);
        QVERIFY(w->click("resultDelete") && w->says("bulkDeleteTitle", "10,051"));
        QVERIFY(w->select("searchResults", "/value") && w->says("resultScope", "1 selected"));
        QVERIFY(w->trigger("keys.delete") && !w->has("deleteSheet")); // only the key that is open
    }

    void theBarActsOnTheHighlightedMatches()
    {
        show();
        QVERIFY(w->type("keyFilter", "svc/10") && w->select("searchResults", "/svc/103"));
        QVERIFY(w->says("resultScope", "1 selected") && w->click("resultExport"));
        QCOMPARE(exported().count("\"key\":\"/svc/"), 1);
        QVERIFY(w->trigger("view.keys"));
        QTest::keyClick(w->part("searchResults"), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(w->says("resultScope", "2 selected") && w->click("resultDelete") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(contentsOf(*server).size() == 10);
        QVERIFY(ctl("get /svc/103").isEmpty() && ctl("get /svc/104").isEmpty());
    }

    void thePastIsSearchedAndExportedAsItWas()
    {
        show();
        ctl("del /svc/103");
        ETCDSCOPE_SOON(keys().feed().position().value == 3);
        QVERIFY(run("team = red") && lineSays("3 key") && w->trigger("keys.travel"));
        ETCDSCOPE_SOON(w->part("timeTravelPage") && column() == "/svc/100 /svc/103 /svc/106 /svc/109");
        QVERIFY(!w->has("pastTitle") && !w->has("resultDelete") && w->says("resultCopyTo", "Restore To"));
        QVERIFY(w->select("queryResults", "/svc/103") && w->click("resultOpen") && w->has("pastTitle"));
        press(Qt::Key_Escape);
        QVERIFY(w->has("timeTravelPage") && table() && w->click("resultExport"));
        QVERIFY(exported().contains("/svc/103"));
    }

    void aSnapshotIsSearchedLikeTheCluster()
    {
        show();
        server->etcdctl({"snapshot", "save", QFile::encodeName(path("monday.db"))});
        SnapshotOpening opening(path("monday.db"));
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000));
        addTab(std::make_unique<Session>(SessionSettings{{.name = u"monday"_s}}, opening.services()));
        w->view->workspace("keys")->showItem(ToResults{QueryText{.pattern = {u"port >= 10"_s}}});
        ETCDSCOPE_SOON(column(u"port"_s) == "10 11");
        QVERIFY(!w->has("resultDelete") && !w->has("resultWatch") && !isEnabled("keys.delete"));
        QVERIFY(w->says("resultCopyTo", "Restore To") && w->click("resultExport"));
        QCOMPARE(exported().count("\"key\":\"/svc/"), 2);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestResultsWindow, QApplication)
#include "tst_resultswindow.moc"
