// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QLineEdit>
#include <QTest>

#include <algorithm>
#include <cmath>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The Traffic view of the Cluster page, beside what another client has really sent.
class TestTrafficWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void cleanup() { end(); }

    void ratesAreThoseOfTheWriter()
    {
        if (!OtherClient::hasPythonModule("etcd3"))
            QSKIP("python3-etcd3 is not installed");
        begin();
        showTraffic();
        ETCDSCOPE_SOON(w->says("trafficKeys", "No writes were seen") && !w->part("traffic.openButton"));
        ETCDSCOPE_SOON(!state().members.empty() && !state().members.front().metrics.empty());
        QVERIFY(python("for i in range(400): etcd.put('/heartbeat/worker-7', 'up' if i < 300 else str(i))\n"
                       "for i in range(200): etcd.put('/metrics/series/%d' % i, 'x')\n"
                       "for i in range(100): etcd.put('/large', 'x' * 1000)\n"
                       "for i in range(1000): etcd.get('/large')\n"
                       "lease = etcd.lease(600)\n"
                       "for i in range(100): lease.refresh()"));
        const auto keysOf = [this](const char *name) {
            return number("trafficKeys", name) * double(rates().watchedFor(steadyNow())) / 1'000;
        };
        ETCDSCOPE_SOON(isNear(keysOf("/heartbeat/worker-7"), 400) &&
                       isNear(keysOf("/metrics/series/"), 200) && isNear(keysOf("/large"), 100));
        QCOMPARE(column("trafficKeys", 0), "/heartbeat/worker-7|/metrics/series/, 200 key(s)|/large|");
        QCOMPARE(column("trafficKeys", 3), "75 %|0 %|–|");
        QVERIFY(!w->part("trafficKeysNote"));

        const auto callsOf = [this](const char *method) {
            const auto &answers = state().members.front().metrics;
            return number("trafficRequests", method) * double(answers.back().first - answers.front().first) /
                   1'000;
        };
        ETCDSCOPE_SOON(isNear(callsOf("Put"), 700) && isNear(callsOf("Range"), 1'000) &&
                       isNear(callsOf("LeaseKeepAlive"), 100));
        ETCDSCOPE_SOON(column("trafficRequests", 0).startsWith("Range|Put|"));
        QVERIFY(w->lists("trafficRequests", "Put|", "|0 %|"));
        QVERIFY(number("trafficRequests", "Watchers") >= 1);
    }

    void failedCallsAndMissingMembersAreShown()
    {
        EtcdCluster cluster({.arguments = {u"--max-request-bytes=2000"_s}});
        QVERIFY(cluster.start());
        settings = settingsAt(cluster.at(0).port());
        showTraffic();
        ETCDSCOPE_SOON(
            state().members.size() == 3 &&
            std::ranges::none_of(state().members, [](const auto &one) { return one.metrics.empty(); }));
        cluster.at(1).etcdctl({"put", "/a", "1"});
        bool isAccepted = true;
        cluster.at(1).etcdctl({"put", "/a", QByteArray(3'000, 'x')}, {}, &isAccepted);
        QVERIFY(!isAccepted);
        QVERIFY(w->lists("trafficRequests", "Put|0.0|", "|0.0|50 %|"));
        QVERIFY(!w->part("trafficRequestsNote"));
        cluster.killMember(2);
        QVERIFY(w->lists("trafficRequests", "Put|0.0|", "|–|50 %|"));
        QVERIFY(w->says("trafficRequestsNote",
                        "No metrics from " + state().members[2].member.name.toUtf8() + '.'));
        w.reset();
    }

    void aRowLeadsToWatchHistoryAndTheKey()
    {
        begin();
        showTraffic();
        for (const char *words : {"put /a/hot 1", "put /a/hot 2"})
            ctl(words);
        fill(20);
        const auto click = [this](const char *row, const char *button) {
            return w->trigger("cluster.showTraffic") && w->select("trafficKeys", row) && w->click(button);
        };
        QVERIFY(click("/a/hot", "traffic.openButton"));
        ETCDSCOPE_SOON(textOf("valueText") == "2");
        QVERIFY(click("/a/hot", "traffic.watchButton") && w->lists("watchList", "/a/hot"));
        QVERIFY(click("/many/, 20 key", "traffic.watchButton") && w->lists("watchList", "/many/"));

        std::optional<Destination> target;
        const QObject listener;
        connect(w->view->findChild<ClusterWorkspace *>(), &Workspace::itemRequested, &listener,
                [&target](const Destination &to) { target = to; });
        QVERIFY(click("/a/hot", "traffic.historyButton") && target);
        QCOMPARE(std::get<ToKey>(*target).show, ToKey::Show::History);
        QVERIFY(click("/many/", "traffic.historyButton"));
        QCOMPARE(std::get<ToFolderHistory>(*target).folder, "/many/");
        QVERIFY(w->trigger("cluster.showTraffic") && w->select("trafficKeys", "/many/"));
        QCoreApplication::processEvents();
        QVERIFY(w->part("traffic.openButton")->isEnabled());
        QTest::keyClick(w->part("trafficKeys"), Qt::Key_Return);
        QVERIFY(std::holds_alternative<ToFolder>(*target));
        QCOMPARE(std::get<ToFolder>(*target).prefix, "/many/");
    }

    void hideThisKeyAddsToTheFilter_data()
    {
        QTest::addColumn<QByteArray>("filter");
        QTest::addColumn<QByteArray>("left");
        QTest::newRow("none") << QByteArray() << QByteArray("/a/b|/c|/c|");
        QTest::newRow("text") << QByteArray("/a") << QByteArray("/a/b|");
        QTest::newRow("text of a row") << QByteArray("created") << QByteArray("/a/b|/c|");
        QTest::newRow("or") << QByteArray("@key ~ /a or @value = 9") << QByteArray("/a/b|/c|");
    }
    void hideThisKeyAddsToTheFilter()
    {
        QFETCH(const QByteArray, filter);
        QFETCH(const QByteArray, left);
        begin();
        for (const char *words :
             {"put /a 1", "put /a\"\\ 1", "put /a/b 1", "put /c 1", "put /a 2", "put /c 9"})
            ctl(words);
        open({watchWorkspace()});
        w->view->showWorkspace("watch");
        w->view->findChild<WatchWorkspace *>()->watch(*w->view->session().firstLink(), {.since = {1}});
        ETCDSCOPE_SOON(column("eventTable", 2).count('|') == 6);
        QVERIFY(filter.isEmpty() || w->type("eventFilter", filter));
        const auto hideFirst = [this](qsizetype rows) {
            QVERIFY(soon([&] { return column("eventTable", 2).count('|') == rows; }));
            auto *const table = w->part<QAbstractItemView>("eventTable");
            table->setCurrentIndex(table->model()->index(0, 0));
            QVERIFY(w->trigger("watch.hideKey"));
        };
        hideFirst(left.count('|') + (filter == "created" ? 2 : 3));
        hideFirst(left.count('|') + 1);
        ETCDSCOPE_SOON(column("eventTable", 2) == left);
        QCOMPARE(w->part<QLineEdit>("eventFilter")->text().count(u"@key != "_s), 2);

        QVERIFY(w->type("eventFilter", "/?/*"));
        ETCDSCOPE_SOON(column("eventTable", 2) == "/a/b|");
        hideFirst(1);
        QVERIFY(w->says("watchWorkspace", "cannot be extended"));
    }

    void itSaysWhichWritesItCannotSee()
    {
        begin();
        for (const char *words :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "user add bob:pw",
              "role add a", "role grant-permission a --prefix read /a/", "user grant-role ada a",
              "auth enable"})
            ctl(words);
        settings.login = {.user = u"ada"_s, .password = u"pw"_s};
        showTraffic();
        QVERIFY(w->says("trafficKeysNote", "Only some keys are counted"));
        for (const char *words : {"--user=root:pw put /b/1 x", "--user=root:pw put /a/1 x"})
            ctl(words);
        ETCDSCOPE_SOON(column("trafficKeys", 0) == "/a/1|");

        relay->setListening(false);
        relay->dropConnections();
        QVERIFY(w->says("trafficKeys", "only while this tab is live"));
        QCOMPARE(column("trafficKeys", 0), "");
        relay->setListening(true);
        ETCDSCOPE_SOON(rates().isWatching());

        w->view->session().setLogin({.user = u"bob"_s, .password = u"pw"_s});
        w->view->session().refresh();
        QVERIFY(w->says("trafficKeys", "may read no keys"));
    }

    void v2HasRequestsButNoKeys()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        open({clusterWorkspace()});
        QVERIFY(w->trigger("cluster.showTraffic") && w->says("trafficKeys", "only with the v3 API"));
        QVERIFY(w->says("trafficRequestsNote", "v2 API are not counted"));
        ETCDSCOPE_SOON(!state().members.empty() && !state().members.front().metrics.empty());
        QVERIFY(awaited(keys().store().get("/none")));
        QVERIFY(w->lists("trafficRequests", "v2 GET|"));
    }

private:
    static bool isNear(double value, double truth) { return std::abs(value - truth) <= truth / 10; }

    void showTraffic()
    {
        settings.api = Profile::ApiChoice::V3;
        open({watchWorkspace(), clusterWorkspace()});
        QVERIFY(w->trigger("cluster.showTraffic") && w->has("trafficView"));
        ETCDSCOPE_SOON(rates().isWatching());
    }
    [[nodiscard]] const ClusterState &state() const { return w->view->session().monitor()->state(); }
    [[nodiscard]] const WriteRates &rates() const { return *w->view->observers().usage()->rates(); }
    /// The cells of a column, each followed by a bar.
    [[nodiscard]] QByteArray column(const char *list, int number) const
    {
        const QAbstractItemModel &model =
            *w->view->findChild<QAbstractItemView *>(QLatin1String(list))->model();
        const int role =
            qobject_cast<const GroupedListModel *>(&model) ? Qt::AccessibleTextRole : Qt::DisplayRole;
        QByteArray cells;
        for (int row = 0; row < model.rowCount(); ++row)
            cells += model.index(row, number).data(role).toString().toUtf8() + '|';
        return cells;
    }
    /// The number in the second column of the row with this name; 0 if there is none.
    [[nodiscard]] double number(const char *list, const char *name) const
    {
        const auto *const view = w->part<QAbstractItemView>(list); // it is hidden until it has rows
        if (!view)
            return 0;
        const QAbstractItemModel &model = *view->model();
        const QModelIndexList rows =
            model.match(model.index(0, 0), Qt::DisplayRole, QString::fromLatin1(name), 1, Qt::MatchExactly);
        return rows.isEmpty() ? 0 : rows.first().siblingAtColumn(1).data().toString().remove(u',').toDouble();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTrafficWindow, QApplication)
#include "tst_trafficwindow.moc"
