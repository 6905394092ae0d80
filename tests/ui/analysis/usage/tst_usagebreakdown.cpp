// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/sessionusage.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/analysis/usage/treemaplayout.h"
#include "ui/analysis/usage/usagebreakdown.h"
#include "ui/analysis/usage/usagemodel.h"
#include "ui/analysis/usage/usagetable.h"
#include "ui/analysis/usage/usagetreemap.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/query/queryline.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QCompleter>
#include <QFile>
#include <QHeaderView>
#include <QSignalSpy>

#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The table and the treemap of Usage. In the store, the old revisions of /app/state/hot fill most of the
/// file.
class TestUsageBreakdown : public QObject
{
    Q_OBJECT

    void put(const QByteArray &key, const QByteArray &value) const { m_server->etcdctl({"put", key}, value); }

    void open()
    {
        m_server->etcdctl({"defrag"}); // else free pages may be the culprit of so small a file
        SessionSettings settings = settingsAt(m_server->port());
        settings.api = Profile::ApiChoice::V3;
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), watchWorkspace(), usageWorkspace()},
                                           settings);
        QVERIFY(w->view->showWorkspace("usage"));
        ETCDSCOPE_SOON(table() && selected() == "/app/state/hot");
        new QAbstractItemModelTester(&model(), QAbstractItemModelTester::FailureReportingMode::Fatal,
                                     table());
        hover(QEvent::Leave);
    }
    [[nodiscard]] UsageTable *table() const { return w->part<UsageTable>("usageTable"); }
    [[nodiscard]] UsageModel &model() const { return *static_cast<UsageModel *>(table()->model()); }
    [[nodiscard]] QByteArray selected() const { return model().nodeAt(table()->currentIndex()).row->name; }
    [[nodiscard]] UsageNode &node(const QByteArray &name) const
    {
        return model().nearestNode(name, name.endsWith('/'));
    }
    [[nodiscard]] bool has(const QByteArray &name) const { return node(name).row->name == name; }
    [[nodiscard]] QString cell(const QByteArray &name, UsageColumn column, int role = Qt::DisplayRole) const
    {
        return model().indexOf(node(name)).siblingAtColumn(int(column)).data(role).toString();
    }
    [[nodiscard]] bool shows(UsageColumn column) const { return !table()->isColumnHidden(int(column)); }
    /// The names below a folder, or at the top, with blanks between them.
    [[nodiscard]] QByteArray rows(const QByteArray &folder = {}) const
    {
        QByteArrayList names;
        for (const auto &child : model().childrenOf(folder.isEmpty() ? model().nodeAt({}) : node(folder)))
            names += child->row->name.mid(folder.size());
        return names.join(' ').trimmed();
    }
    void hover(QEvent::Type type) const
    {
        QEnterEvent enter({}, {}, {});
        QEvent leave(QEvent::Leave);
        QApplication::sendEvent(table()->viewport(), type == QEvent::Enter ? &enter : &leave);
    }
    void readAgain() const
    {
        const QSignalSpy reset(&model(), &UsageModel::modelReset);
        w->view->observers().usage()->refresh();
        ETCDSCOPE_SOON(!reset.isEmpty());
    }
    void filter(const QByteArray &text) const
    {
        QVERIFY(w->trigger("usage.filter") && w->type("usageFilter", text));
        QTest::keyClick(w->part("usageFilter"), Qt::Key_Return);
    }
    /// Triggers an entry of the menu "⋯" by its object name. False if there is none.
    [[nodiscard]] bool choose(const QString &name) const
    {
        QWidget *const menu = w->click("usageMore") ? QApplication::activePopupWidget() : nullptr;
        QAction *const entry = menu ? menu->findChild<QAction *>(name) : nullptr;
        if (menu)
            menu->close();
        if (entry)
            entry->trigger();
        return entry != nullptr;
    }
    [[nodiscard]] bool lineSays(const QString &text) const
    {
        const auto *const line = w->part<QueryLine>("usageFilterLine");
        return line && line->text().contains(text);
    }
    /// Carries out an action on a row, and returns where it has led, if that is of the kind `To`.
    template<class To> [[nodiscard]] std::optional<To> lead(const UsageNode &row, const char *action) const
    {
        std::optional<To> led;
        const QObject context;
        connect(w->view->workspace("usage"), &Workspace::itemRequested, &context,
                [&led](const Destination &to) {
                    if (const auto *const wanted = std::get_if<To>(&to))
                        led = *wanted;
                });
        table()->showRow(row);
        return w->trigger(action) ? led : std::nullopt;
    }

    std::unique_ptr<EtcdServer> m_server;
    std::unique_ptr<DrivenWindow> w;

private slots:
    void init()
    {
        m_server = std::make_unique<EtcdServer>();
        QVERIFY(m_server->start());
        for (int i = 0; i < 8; ++i)
            put("/app/state/hot", QByteArray(100'000, char('a' + i)));
        put("/app/state/cold", "1");
        put("/app/users/ann", "{\"team\":\"red\",\"note\":\"" + QByteArray(60'000, 'n') + "\"}");
        put("/app/users/bob", "{\"team\":\"blue\"}");
        put("/app/<b>", "markup");
    }
    void cleanup() { w.reset(); }

    void tilesAreInProportionAndNearlySquare()
    {
        const std::vector<double> sizes{6, 6, 4, 3, 2, 2, 1};
        const QRectF place(0, 0, 600, 400);
        const std::vector<QRectF> tiles = squarified(sizes, place);
        QCOMPARE(tiles.size(), sizes.size());
        for (size_t i = 0; i < tiles.size(); ++i) {
            QCOMPARE(qRound(tiles[i].width() * tiles[i].height()), qRound(sizes[i] * 10'000));
            QVERIFY(tiles[i].width() < 3 * tiles[i].height() && tiles[i].height() < 3 * tiles[i].width());
            const QRectF inner = tiles[i].adjusted(0.1, 0.1, -0.1, -0.1);
            QVERIFY(place.contains(inner));
            for (size_t other = 0; other < i; ++other)
                QVERIFY(!inner.intersects(tiles[other]));
        }
    }

    void theChoiceAndTheOrderOutliveAReport()
    {
        open();
        QCOMPARE(cell("/app/state/hot", UsageColumn::Revisions), u"7"_s);
        QCOMPARE(cell("/app/state/hot", UsageColumn::Old), u"684 KiB"_s);
        QVERIFY(cell("/app/state/hot", UsageColumn::Old, Qt::ToolTipRole).contains(u"estimated"));
        QVERIFY(!cell("/app/<b>", UsageColumn::Name, Qt::ToolTipRole).contains(u"<b>"));
        QCOMPARE(rows("/app/"), "state/ users/ <b>"_ba);
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        table()->showRow(node("/app/users/bob"));
        put("/app/users/big", QByteArray(1'000'000, 'b'));
        hover(QEvent::Enter);
        readAgain();
        QCOMPARE(selected(), "/app/users/bob"_ba);
        QVERIFY(table()->isExpanded(model().indexOf(node("/app/state/"))));
        QCOMPARE(rows("/app/"), "state/ users/ <b>"_ba);
        hover(QEvent::Leave);
        QCOMPARE(rows("/app/"), "users/ state/ <b>"_ba);

        QHeaderView &head = *table()->header();
        QTest::mouseClick(head.viewport(), Qt::LeftButton, {},
                          {head.sectionViewportPosition(int(UsageColumn::Old)) + 20, 5});
        QCOMPARE(rows("/app/"), "state/ users/ <b>"_ba);
        QVERIFY(choose(u"usageSort0"_s));
        QCOMPARE(rows("/app/"), "<b> state/ users/"_ba);
        QCOMPARE(selected(), "/app/users/bob"_ba);
    }

    void keysAndTotalAreTheLastColumnsToLeave()
    {
        using enum UsageColumn;
        open();
        QVERIFY(shows(Keys) && shows(Current) && shows(Old) && shows(Total) && shows(Bytes));
        QVERIFY(shows(Overhead)); // or the parts of a row do not add up to its total
        QVERIFY(!shows(Revisions) && !shows(Writes) && w->has("usageTreemap"));
        QVERIFY(choose(u"usageColumn.revisions"_s) && shows(Revisions));
        auto &breakdown = *w->part<UsageBreakdown>("usageBreakdown");
        const QJsonObject withRevisions = breakdown.saveState();
        QVERIFY(choose(u"usageColumn.revisions"_s) && !shows(Revisions));
        breakdown.restoreState(withRevisions);
        QVERIFY(shows(Revisions));

        QVERIFY(choose(u"usageColumn.revisions"_s));
        w->window.resize(960, 700);
        ETCDSCOPE_SOON(table()->width() < 700 && w->part("usageTreemap") && shows(Overhead));
        breakdown.restoreState(withRevisions);
        w->window.resize(900, 700);
        ETCDSCOPE_SOON(!w->part("usageTreemap") && shows(Overhead));
        QVERIFY(w->click("usageMore") && QApplication::activePopupWidget()->actions().contains(
                                             w->view->findChild<QAction *>(u"usage.history"_s)));
        QApplication::activePopupWidget()->close();
        table()->setFixedWidth(350);
        ETCDSCOPE_SOON(!shows(Bytes) && !shows(Revisions) && shows(Keys) && shows(Total));
    }

    void whatIsWrittenNowGetsARow()
    {
        open();
        QVERIFY(choose(u"usageColumn.deletes"_s));
        const int names = table()->columnWidth(0);
        for (const char *key : {"/app/jobs/1", "/app/jobs/2"}) {
            put(key, "job");
            m_server->etcdctl({"del", key});
        }
        put("/app/users/bob", "{}");
        ETCDSCOPE_SOON(has("/app/jobs/") && !cell("/app/users/bob", UsageColumn::Writes).isEmpty());
        QVERIFY(shows(UsageColumn::Deletes) && !cell("/app/jobs/", UsageColumn::Deletes).isEmpty());
        QCOMPARE(table()->columnWidth(0), names);
        QVERIFY(cell("/app/jobs/", UsageColumn::Bytes, Qt::ToolTipRole).contains(u"Last hour"));
        QCOMPARE(cell("/app/state/", UsageColumn::Writes), QString());

        // A hidden page does no work.
        const UsageModel &hidden = model();
        QVERIFY(w->view->showWorkspace("keys"));
        const QSignalSpy inserted(&hidden, &UsageModel::rowsInserted);
        put("/app/later", QByteArray(1'000, 'l'));
        const QSignalSpy ticks(w->view->observers().usage(), &SessionUsage::liveStatisticsUpdated);
        ETCDSCOPE_SOON(ticks.size() >= 2);
        QVERIFY(inserted.isEmpty() && w->view->showWorkspace("usage"));
        ETCDSCOPE_SOON(has("/app/later"));
    }

    void theMapSharesTheSelectionAndGoesIntoFolders()
    {
        open();
        auto &map = *w->part<UsageTreemap>("usageTreemap");
        const QRect hot = map.placeOf(node("/app/state/hot"));
        QVERIFY(hot.width() * hot.height() * 2 > map.width() * map.height());
        map.setFocus();
        QTest::keyClick(&map,
                        map.placeOf(node("/app/users/")).left() > hot.right() ? Qt::Key_Right : Qt::Key_Down);
        QVERIFY(selected() != "/app/state/hot");
        QTest::mouseClick(&map, Qt::LeftButton, {}, hot.center());
        QCOMPARE(selected(), "/app/state/hot"_ba);

        QTest::mouseDClick(&map, Qt::LeftButton, {}, map.placeOf(node("/app/users/")).center());
        QVERIFY(w->says("usageMapTitle", "/app/users/") && map.accessibleDescription().contains(u"2 key"));
        readAgain();
        QVERIFY(!map.placeOf(node("/app/users/ann")).isEmpty());
        QTest::keyClick(&map, Qt::Key_Escape);
        QCOMPARE(map.folder().row->name, "/app/"_ba);
        QTest::keyClick(&map, Qt::Key_Return);
        QCOMPARE(map.folder().row->name, "/app/users/"_ba);
        QVERIFY(w->trigger("go.back"));
        QCOMPARE(map.folder().row->name, "/app/"_ba);
        QCOMPARE(w->view->currentWorkspace(), "usage");
        QTest::keyClick(&map, Qt::Key_Return);
        QCOMPARE(map.folder().row->name, "/app/users/"_ba);
        table()->showRow(node("/app/state/cold"));
        QCOMPARE(map.folder().row->name, "/app/"_ba);
    }

    void rowsAreGroupedAndFiltered()
    {
        open();
        QVERIFY(!choose(u"usageByKind"_s));
        QTest::mouseClick(table()->header()->viewport(), Qt::LeftButton, {}, {20, 5});
        QVERIFY(w->pick("Level 2, such as “state”"));
        ETCDSCOPE_SOON(rows() == "state users <b>");
        QVERIFY(!model().rateOf(model().nodeAt(model().index(0, 0))));

        QVERIFY(w->click("usageMore") && w->pick("Field or Metadata…"));
        auto *const field = w->part<QLineEdit>("usageGroupField");
        ETCDSCOPE_SOON(field->completer()->popup()->isVisible());
        field->completer()->setCompletionPrefix(u"tea"_s);
        ETCDSCOPE_SOON(field->completer()->currentCompletion() == u"team");
        field->completer()->popup()->hide();
        field->setText(u"@nothing"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(w->says("usageGroupNote", "Type a field"));
        field->setText(u"team"_s);
        QTest::keyClick(field, Qt::Key_Return);
        ETCDSCOPE_SOON(rows() == "red blue");
        auto &breakdown = *w->part<UsageBreakdown>("usageBreakdown");
        const QJsonObject byTeam = breakdown.saveState();

        QVERIFY(choose(u"usageByFolder"_s));
        ETCDSCOPE_SOON(selected() == "/app/state/hot");
        QVERIFY(!w->has("usageFilter"));
        filter("has a and {");
        QVERIFY(lineSays(u"Expected"_s) && model().report().request.hasNoFilterOrGrouping());
        QVERIFY(w->type("usageFilter", "team = red") && lineSays(u"Press Enter"_s));
        QVERIFY(w->view->observers().usage()->request().hasNoFilterOrGrouping());
        filter("team = red");
        ETCDSCOPE_SOON(!has("/app/state/hot") && has("/app/users/ann") && lineSays(u"1 key"_s));
        filter("teem = red");
        ETCDSCOPE_SOON(lineSays(u"No value has the field teem"_s));

        breakdown.restoreState(byTeam);
        ETCDSCOPE_SOON(rows() == "red blue");
        Workspace::lead(&breakdown, ToUsage{.item = "/app/users/", .isFolder = true});
        ETCDSCOPE_SOON(selected() == "/app/users/" && !w->part("usageFilter"));
    }

    void kubernetesHasItsOwnGroups()
    {
        put("/registry/configmaps/shop/a", "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{"
                                           "\"name\":\"a\",\"namespace\":\"shop\","
                                           "\"uid\":\"1\",\"managedFields\":[{\"manager\":\"reporter\","
                                           "\"time\":\"2024-01-01T00:00:00Z\"}]}}\n");
        put("/registry/namespaces/shop", "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\"}\n");
        open();
        QVERIFY(choose(u"usageByNamespace"_s));
        ETCDSCOPE_SOON(rows() == "shop");
        QVERIFY(!shows(UsageColumn::Bytes) && choose(u"usageByKind"_s));
        ETCDSCOPE_SOON(rows().contains("configmaps namespaces"));
        QVERIFY(choose(u"usageByWriter"_s));
        ETCDSCOPE_SOON(rows() == "reporter");
        ETCDSCOPE_SOON(w->view->observers().usage()->lastFieldManagerOf("/registry/configmaps/shop/a") ==
                       "reporter");
    }

    void rowsLeadToTheirKeys()
    {
        open();
        const auto history = lead<ToKey>(node("/app/state/hot"), "usage.history");
        QVERIFY(history && history->show == ToKey::Show::History);
        QVERIFY(!table() && w->view->showWorkspace("usage"));
        const auto watch = lead<ToWatch>(node("/app/users/"), "usage.watch");
        QVERIFY(watch && watch->item == "/app/users/" && watch->isFolder && watch->query.isEmpty());
        QVERIFY(w->view->showWorkspace("usage"));
        const auto keys = lead<ToResults>(node("/app/users/"), "usage.open");
        QVERIFY(keys && keys->query.pattern.text.contains(u"users"));
        QVERIFY(w->view->showWorkspace("usage") && lead<ToPast>(node("/app/users/"), "usage.history"));
        ETCDSCOPE_SOON(w->part("timeTravelPage"));
    }

    void aSnapshotHasDeletedKeysAndNoRates()
    {
        m_server->etcdctl({"del", "/app/users/ann"});
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.db"_s);
        m_server->etcdctl({"defrag"});
        m_server->etcdctl({"snapshot", "save", QFile::encodeName(path)});
        open();
        SnapshotOpening opening(path);
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());
        w->view = w->window.addSession(
            std::make_unique<Session>(SessionSettings{{.name = u"a.db"_s}}, opening.services()));
        ETCDSCOPE_SOON(w->view->workspace("usage") && w->view->showWorkspace("usage"));
        ETCDSCOPE_SOON(table() && model().report().isExact && selected() == "/app/state/hot");
        QVERIFY(shows(UsageColumn::Deleted) && !shows(UsageColumn::Writes) && !shows(UsageColumn::Trend));
        QVERIFY(!w->view->findChildren<QAction *>(u"usage.watch"_s).last()->isEnabled());
        QCOMPARE(cell("/app/users/ann", UsageColumn::Deleted), u"59 KiB"_s);
        const auto deleted = lead<ToKey>(node("/app/users/ann"), "usage.open");
        QVERIFY(deleted && deleted->key == "/app/users/ann" && deleted->show == ToKey::Show::History);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUsageBreakdown, QApplication)
#include "tst_usagebreakdown.moc"
