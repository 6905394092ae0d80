// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "ui/analysis/timeline/eventlook.h"
#include "ui/analysis/timeline/timeaxis.h"
#include "ui/analysis/timeline/timelinecharts.h"
#include "ui/analysis/timeline/timelinepage.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/opentabs.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QDateTime>
#include <QScrollBar>
#include <QTableView>
#include <QTest>
#include <QTimeZone>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The page Timeline of a real cluster. Where a test needs a long past, it adds that to the timeline.
class TestTimelinePage : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }
    void cleanup() { w.reset(); }

    void ticksAreRoundLocalTimes()
    {
        const auto labels = [](const QDateTime &begin, qint64 minutes) {
            const qint64 time = begin.toMSecsSinceEpoch();
            QStringList all;
            for (const TimeAxis::Tick &tick : TimeAxis{{time, time + minutes * minute}, 0, 400}.ticks(90))
                all += tick.label;
            return all.join(u' ');
        };
        const QDate day(2024, 2, 12);
        QCOMPARE(labels({day, QTime(13, 15, 7)}, 40), u"13:20 13:30 13:40 13:50"_s);
        QCOMPARE(labels({day, QTime(13, 15, 7)}, 1), u"13:15:15 13:15:30 13:15:45 13:16:00"_s);
        QCOMPARE(labels({day, QTime(22, 30)}, 180), u"23:00 2024-02-13 01:00"_s);
    }

    void theChoiceOfPageIsRemembered()
    {
        openTimeline();
        ETCDSCOPE_SOON(w->says("timelineEmpty", "No events since") &&
                       w->says("timelineSince", "recorded since"));
        QCOMPARE(namelessWidgets(w->window), QString());
        QVERIFY(w->click("timelineSpan") && w->pick("Up to 6 hours"));
        const QJsonObject saved = w->view->workspace("cluster")->saveState();
        QVERIFY(w->click("clusterShowMembers") && w->has("clusterMembers") && !w->has("timelinePage"));
        QVERIFY(w->part<QAbstractButton>("clusterShowMembers")->isChecked() && !w->has("clusterRecent"));

        open(settingsAt(m_server.port()));
        const QWidget *const focus = w->window.focusWidget();
        w->view->workspace("cluster")->restoreState(saved);
        QCOMPARE(w->window.focusWidget(), focus);
        QVERIFY(w->trigger("view.cluster") && w->has("timelinePage") &&
                w->says("timelineSpan", "Up to 6 hours"));
    }

    void aRestartIsToldOnMembers()
    {
        openTimeline();
        QVERIFY(w->click("clusterShowMembers"));
        ETCDSCOPE_SOON(!state().members.front().metrics.empty() && !timeline().observedSpans().empty());
        const TimeSpan whenHidden = page()->span();
        m_server.kill();
        QVERIFY(m_server.restart());
        ETCDSCOPE_SOON(w->says("clusterRecent", "1 restart"));
        QCOMPARE(page()->span().end, whenHidden.end);
        QVERIFY(w->click("clusterRecentLink") && w->select("timelineEvents", "restarted"));
        QVERIFY(w->says("timelineTitle", "restarted"));
    }

    void theListKeepsSelectionAndScrollWhileItGrows()
    {
        openTimeline();
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        for (int i = 0; i < 1'000; ++i)
            addDeletion(now - 60 * minute + i * 1'000, "/jobs/" + QByteArray::number(i) + '/');
        QVERIFY(w->select("timelineEvents", "/jobs/500/"));
        auto *const table = w->part<QTableView>("timelineEvents");
        const QAbstractItemModelTester tester(table->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        const auto topRow = [table] {
            return table->indexAt({0, 0}).siblingAtColumn(1).data(Qt::AccessibleTextRole).toString();
        };
        const QString top = topRow();
        QVERIFY(table->verticalScrollBar()->value() > 400);
        for (int i = 0; i < 700; ++i)
            addDeletion(now - 30 * minute + i * 1'000, "/<b>later/");
        ETCDSCOPE_SOON(w->says("timelineCount", "1,700\n"));
        QCOMPARE(topRow(), top);
        QVERIFY(w->says("timelineText", "Below /jobs/500/") && !w->says("timelineText", "keys deleted"));

        const qint64 today = QDate::currentDate().startOfDay().toMSecsSinceEpoch();
        QCOMPARE(spanEndText({today, today + minute}), momentText(today + minute));
        QVERIFY(spanEndText({today - minute, today}).startsWith(QDate::currentDate().toString(Qt::ISODate)));

        QTest::keyClick(w->window.focusWidget(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(w->window.focusWidget(), w->part("timelineFind"));
        QVERIFY(w->type("timelineFind", "/jobs/77/a/key"));
        ETCDSCOPE_SOON(w->says("timelineCount", "1 of 1,700"));
        QVERIFY(w->says("timelineTitle", "No event selected"));
        QVERIFY(w->type("timelineFind", "nowhere") && w->has("timelineNoMatch"));
    }

    void mouseAndKeyboardChooseTimesAndSpans()
    {
        openTimeline();
        const qint64 begin = addPast();
        QVERIFY(w->select("timelineEvents", "/late/"));
        QVERIFY(
            w->lists("timelineEvents", "/unseen/", "between " + momentText(begin + 20 * minute).toUtf8()));
        auto *const charts = w->part<TimelineCharts>("timelineCharts");
        const auto at = [&](int minutes, int y = 30) {
            return QPoint(qRound(charts->axis().xOf(begin + minutes * minute)), y);
        };
        QTest::mouseClick(charts, Qt::LeftButton, {}, at(5));
        QVERIFY2(charts->accessibleDescription().contains(u"3 MiB of old"),
                 qPrintable(charts->accessibleDescription()));
        QVERIFY(w->says("timelineWhyNoKeys", "not known"));
        QTest::mouseClick(charts, Qt::LeftButton, {}, at(30));
        QVERIFY(charts->accessibleDescription().contains(u"Not recorded from") &&
                !charts->accessibleDescription().contains(u"MiB"));

        // Two events share a mark.
        const QPoint mark = at(10, charts->height() - 40);
        for (const char *folder : {"/first/", "/second/", "/first/"}) {
            QTest::mouseClick(charts, Qt::LeftButton, {}, mark);
            QVERIFY2(w->says("timelineText", folder), folder);
        }
        QTest::keyClick(charts, Qt::Key_PageDown);
        QVERIFY(w->says("timelineText", "/second/"));

        QTest::mousePress(charts, Qt::LeftButton, {}, at(15));
        QTest::mouseMove(charts, at(5));
        QTest::mouseRelease(charts, Qt::LeftButton, {}, at(5));
        QVERIFY(qAbs(page()->span().begin - begin - 5 * minute) < 10'000 && w->says("timelineCount", "2\n"));
        QTest::keyClick(charts, Qt::Key_Home);
        for (int i = 0; i < 10; ++i)
            QTest::keyClick(charts, Qt::Key_Right, Qt::ShiftModifier);
        QTest::keyClick(charts, Qt::Key_Return);
        QVERIFY(qAbs(page()->span().end - begin - 6 * minute) < 10'000 &&
                w->says("timelineEmpty", "No events in this time range"));
        QTest::keyClick(charts, Qt::Key_Escape);
        QVERIFY(w->says("timelineCount", "2\n"));
        QTest::keyClick(charts, Qt::Key_Escape);
        QVERIFY(w->says("timelineCount", "4\n"));

        const QString other = EventText::titleOf(TimelineChart::Kind::Calls);
        QVERIFY(w->click("timelineChart1") && w->pick(other.toUtf8().constData()) &&
                w->says("timelineChart1", other.toUtf8()));
    }

    void anOutageShowsWhatIsUncertain()
    {
        openTimeline();
        const qint64 begin = QDateTime::currentMSecsSinceEpoch() - minute;
        timeline().add({.kind = TimelineEvent::Kind::MemberStopped,
                        .earliest = begin - 2'000,
                        .latest = begin + 2'000,
                        .end = begin + 15'000,
                        .member = u"gone"_s,
                        .formerWords = u"over"_s});
        addDeletion(begin + 25'000, "/next/");
        ETCDSCOPE_SOON(w->select("timelineEvents", "gone"));
        const QModelIndex time = w->part<QTableView>("timelineEvents")->currentIndex().siblingAtColumn(0);
        QCOMPARE(time.data().toString(), u"≈ %1"_s.arg(momentText(begin)));
        QVERIFY(time.data(Qt::AccessibleTextRole).toString().contains(u"between"));
        ETCDSCOPE_SOON(w->says("timelineText", "About 25"));
        QVERIFY(w->says("timelineFacts", "began") && w->says("timelineFacts", "ended by"));
    }

    void keysAtThisTimeEndWithACompaction()
    {
        openTimeline();
        m_server.etcdctl({"put", "/motto", "then"});
        ETCDSCOPE_SOON(link().keys().index().find("/motto"));
        const qint64 revision = link().keys().feed().position().value;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        timeline().add({.kind = TimelineEvent::Kind::MemberPromoted,
                        .earliest = now,
                        .latest = now,
                        .firstRevision = revision,
                        .member = u"new"_s});
        std::vector<qint64> asked;
        connect(w->view->workspace("cluster"), &Workspace::itemRequested, this,
                [&asked](const Destination &to) { asked.push_back(std::get<ToPast>(to).revision); });
        QVERIFY(w->select("timelineEvents", "new") && w->click("timeline.keysButton") &&
                !w->has("timelinePage"));

        QVERIFY(w->trigger("timeline.show"));
        auto *const table = w->part<QTableView>("timelineEvents");
        const auto clickRevision = [table] {
            QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                              table->visualRect(table->currentIndex().siblingAtColumn(2)).center());
        };
        clickRevision();
        QVERIFY(w->trigger("timeline.show"));
        ETCDSCOPE_SOON(link().keys().feed().clock().revisionAt(page()->span().end - 1'000) &&
                       page()->span().end > now + 2'000);
        QTest::keyClick(w->part("timelineCharts"), Qt::Key_End);
        QTest::keyClick(w->part("timelineCharts"), Qt::Key_Left);
        QTest::keyClick(w->part("timelineCharts"), Qt::Key_Return);
        QCOMPARE(asked, std::vector(3, revision));

        m_server.etcdctl({"put", "/motto", "now"});
        m_server.etcdctl({"compact", QByteArray::number(revision + 1)});
        QVERIFY(w->trigger("timeline.show") && w->select("timelineEvents", "new"));
        ETCDSCOPE_SOON(w->says("timelineWhyNoKeys", "compacted"));
        QVERIFY(!w->part("timeline.keysButton")->isEnabled());
        clickRevision();
        QCOMPARE(asked.size(), size_t(3));
    }

    void deletedKeysAreShownAsTheyWereBefore()
    {
        openTimeline();
        m_server.etcdctl({"put", "/gone/a", "1"});
        ETCDSCOPE_SOON(link().keys().index().find("/gone/a") && link().keys().feed().position().value > 1);
        const qint64 before = link().keys().feed().position().value;
        m_server.etcdctl({"del", "--prefix", "/gone/"});
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        timeline().add({.kind = TimelineEvent::Kind::LargeDeletion,
                        .source = TimelineEvent::Source::Watch,
                        .earliest = now,
                        .latest = now,
                        .firstRevision = before + 1,
                        .key = "/gone/",
                        .isFolder = true,
                        .count = 1});
        ToPast asked;
        connect(w->view->workspace("cluster"), &Workspace::itemRequested, this,
                [&asked](const Destination &to) { asked = std::get<ToPast>(to); });
        QVERIFY(w->select("timelineEvents", "/gone/") && w->says("timeline.keysButton", "Keys Before Event"));
        QVERIFY(w->click("timeline.keysButton"));
        QCOMPARE(asked.revision, before);
        QVERIFY(asked.isFolder && asked.item == "/gone/");
    }

    void membersTellsOfNoLeaderAndNoConnection()
    {
        openTimeline();
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        for (const auto kind : {TimelineEvent::Kind::LeaderLost, TimelineEvent::Kind::ConnectionLost})
            timeline().add({.kind = kind, .earliest = now, .latest = now});
        QVERIFY(w->click("clusterShowMembers"));
        ETCDSCOPE_SOON(w->says("clusterRecent", "without a leader, 1 lost connection"));
    }

    void tabGoesFromTopToBottom()
    {
        openTimeline();
        addPast();
        QVERIFY(w->select("timelineEvents", "/late/"));
        const QStringList wanted{u"timelineSpan"_s,   u"timelineMore"_s, u"timelineCharts"_s,
                                 u"timelineChart1"_s, u"timelineFind"_s, u"timelineEvents"_s};
        QStringList reached;
        w->part("clusterShowTimeline")->setFocus();
        for (int i = 0; i < 30 && !reached.contains(wanted.last()); ++i) {
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Tab);
            if (wanted.contains(w->window.focusWidget()->objectName()))
                reached += w->window.focusWidget()->objectName();
        }
        QCOMPARE(reached, wanted);
    }

    void aSmallWindowShowsLess()
    {
        openTimeline();
        addPast();
        QVERIFY(w->select("timelineEvents", "/late/") && w->has("timelineChart3"));
        auto *const table = w->part<QTableView>("timelineEvents");
        QVERIFY(!table->isColumnHidden(3));
        w->window.resize(900, 500);
        ETCDSCOPE_SOON(table->isColumnHidden(3) && !w->part("timelineMoment") && !w->part("timelineChart3"));
        QTest::keyClick(table, Qt::Key_Return);
        QVERIFY(w->says("timelineText", "/late/") && !table->isVisible());
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
        QCOMPARE(w->window.focusWidget(), table);
    }

    void theWorstFindingStandsAboveTheCharts()
    {
        EtcdOptions options;
        options.arguments = {u"--quota-backend-bytes=65536"_s};
        EtcdServer small(options);
        QVERIFY(small.start());
        open(settingsAt(small.port()));
        QVERIFY(w->trigger("timeline.show"));
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            small.etcdctl({"put", "/large", QByteArray(5'000, 'x')}, {}, &fits);
        ETCDSCOPE_SOON(w->says("clusterVerdict", "NOSPACE") && w->has("timelinePage"));
        QVERIFY(w->click("findingStep") && w->has("planConfirm"));
        w.reset();
    }

    void logsAloneRankTheirWholeSpan()
    {
        LogSet logs;
        ActionRegistry registry;
        OpenTabs openTabs;
        TimelinePage alone(openTabs, logs, registry);
        alone.resize(1'220, 720);
        alone.show();
        QCOMPARE(alone.span().end, 0);
        QByteArray text;
        for (const char *time : {"14:08:41", "14:08:50", "14:30:00"})
            text += "{\"level\":\"warn\",\"ts\":\"2024-02-12T" + QByteArray(time) +
                    ".000Z\",\"caller\":\"v3rpc/interceptor.go:197\",\"msg\":\"request stats\",\"time "
                    "spent\":\"4.8s\","
                    "\"remote\":\"10.0.4.77:5000\",\"response type\":\"/etcdserverpb.KV/Range\",\"response "
                    "size\":9}\n";
        logs.addText(u"etcd-2.log"_s, text);
        const auto *const title = alone.findChild<QLabel *>(u"timelineTitle"_s);
        QTRY_COMPARE(title->text(), u"Slow requests in this time range"_s);
        const qint64 first = QDateTime({2024, 2, 12}, {14, 8, 41}, QTimeZone::utc()).toMSecsSinceEpoch();
        QVERIFY(alone.span().begin <= first && alone.span().end - alone.span().begin < 25 * minute);
        const auto *const ranking = alone.findChild<GroupedList *>();
        const auto requests = [ranking] { return ranking->model()->index(0, 1).data().toString(); };
        QTRY_COMPARE(requests(), u"3"_s);
        QVERIFY(ranking->model()->index(0, 0).data().toString().contains(u"10.0.4.77"));
        QVERIFY(alone.findChild<QTableView *>(u"timelineEvents"_s)->isColumnHidden(2));
        alone.findChild<QTableView *>(u"timelineEvents"_s)->selectRow(1);
        QTRY_COMPARE(requests(), u"2"_s);
        alone.findChild<QAction *>(u"timeline.requests"_s)->trigger();
        QTRY_COMPARE(requests(), u"3"_s);
    }

private:
    static constexpr qint64 minute = 60'000;

    void openTimeline()
    {
        open(settingsAt(m_server.port()));
        QVERIFY(w->trigger("view.cluster") && w->click("clusterShowTimeline") && w->has("timelinePage"));
    }
    [[nodiscard]] TimelinePage *page() const { return w->view->findChild<TimelinePage *>(); }
    [[nodiscard]] Timeline &timeline() const { return w->view->observers().recorder()->timeline(); }
    void addDeletion(qint64 time, const QByteArray &folder, qint64 uncertainty = 0) const
    {
        timeline().add({.kind = TimelineEvent::Kind::LargeDeletion,
                        .source = TimelineEvent::Source::Watch,
                        .earliest = time - uncertainty,
                        .latest = time,
                        .key = folder,
                        .isFolder = true,
                        .count = 655});
    }
    /// An hour of which nobody saw the middle third. Returns its begin.
    qint64 addPast() const
    {
        using enum TimelineChart::Kind;
        const qint64 begin = QDateTime::currentMSecsSinceEpoch() - 60 * minute;
        for (const TimeSpan seen :
             {TimeSpan{begin, begin + 20 * minute}, TimeSpan{begin + 40 * minute, begin + 59 * minute}}) {
            timeline().addObservedSpan(seen);
            for (const TimelineChart::Kind kind : {DatabaseSize, Memory, LogSync, Commit, Calls}) {
                for (qint64 time = seen.begin; time < seen.end; time += 5'000)
                    timeline().addChartPoint(kind, u"old"_s, {time, time + 5'000},
                                             kind == DatabaseSize ? 3 << 20 : 1);
            }
        }
        addDeletion(begin + 10 * minute, "/first/");
        addDeletion(begin + 10 * minute + 1'000, "/second/");
        addDeletion(begin + 40 * minute, "/unseen/", 20 * minute);
        addDeletion(begin + 50 * minute, "/late/");
        return begin;
    }

    EtcdServer m_server;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTimelinePage, QApplication)
#include "tst_timelinepage.moc"
