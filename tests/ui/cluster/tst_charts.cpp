// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/cluster/page/charts/chartgrid.h"
#include "ui/coordination/leases/leasechart.h"
#include "ui/text/cluster/chartscale.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QColor>
#include <QImage>
#include <QSet>
#include <QTest>
#include <QToolButton>

#include <algorithm>
#include <cmath>
#include <initializer_list>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The charts of Cluster and of a lease.
class TestCharts : public QObject, private ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void scalesAreRoundAndFitTheData()
    {
        constexpr double mebibyte = 1'024 * 1'024;
        QCOMPARE(ChartScale::fitToData(Figure::Calls, 1'840, 0).top, 2'000);
        QCOMPARE(ChartScale::fitToData(Figure::LeaderChanges, 0, 0).top, 1);
        QCOMPARE(ChartScale::fitToData(Figure::Memory, 33 * mebibyte, 0).top, 40 * mebibyte);
        QCOMPARE(ChartScale::fitToData(Figure::Sent, 900, 0).top, 1'024);
        QVERIFY(std::isfinite(ChartScale::fitToData(Figure::Memory, qInf(), 0).top));
        QVERIFY(!ChartScale::fitToData(Figure::LogSync, qQNaN(), 0.5).hasData);

        const ChartScale far = ChartScale::fitToData(Figure::LogSync, 0.009, 0.5);
        QCOMPARE(far.top, 0.01);
        QVERIFY(far.limit > 0 && !far.showsLimit());
        QVERIFY(ChartScale::fitToData(Figure::LogSync, 0.3, 0.5).showsLimit());
        QCOMPARE(ChartScale::fitToData(Figure::LogSync, 0.9, 0.5).top, 1);
    }

    void theFirstSecondsFillTheWidth() { QVERIFY(shareWithLine({0, 5, 10, 15}) > 0.7); }

    void aPauseInSamplingHasNoLine()
    {
        const double share = shareWithLine({0, 5, 20, 25});
        QVERIFY2(share > 0.25 && share < 0.45, qPrintable(QString::number(share)));
    }

    void oldFiguresAreNotRecordedAgain()
    {
        MemberState one;
        one.reach = MemberState::Reach::Answers;
        one.answeredAt = 1'000;
        one.now[Figure::RoundTrip] = 0.001;
        Metrics metrics;
        metrics.memory = 1'000'000;
        one.takeMetrics(metrics, 1'000);
        one.record(1'600, false);
        QCOMPARE(one.history.back()[Figure::Memory], 1'000'000);
        one.record(6'600, false); // only the status has come
        QVERIFY(std::isnan(one.history.back()[Figure::Memory]) && one.history.back()[Figure::RoundTrip] > 0);
        one.answeredAt = 6'000;
        one.record(11'600, true);
        QVERIFY(std::isnan(one.history.back()[Figure::RoundTrip]));
    }

    void aReadingCountsAllWritesSinceTheLastOne()
    {
        MemberState one;
        one.reach = MemberState::Reach::Answers;
        Metrics metrics;
        one.takeMetrics(metrics, 1'000);
        one.takeMetrics(metrics, 2'000);
        one.record(2'600, false);
        metrics.committed = 50;
        for (qint64 time = 3'000; time <= 7'000; time += 1'000)
            one.takeMetrics(metrics, time);
        one.record(7'600, false);
        QCOMPARE(one.history.back()[Figure::Committed], 10);
        one.takeMetrics(metrics, 12'000);
        one.record(12'600, false);
        QCOMPARE(one.history.back()[Figure::Committed], 0);
    }

    void chartsBeginBehindAnotherWorkspace()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        ETCDSCOPE_SOON(std::ranges::all_of(state().members, [](const MemberState &one) {
            return !one.history.empty() && one.history.back()[Figure::Calls] >= 0;
        }));
        QVERIFY(!w->has("clusterCharts") && w->trigger("view.cluster") && w->select("clusterMembers", "m2"));
        const QString charts = w->part("clusterCharts")->accessibleDescription();
        QVERIFY2(charts.contains(u"KiB · quota 2 GiB") && charts.contains(u"limit 100 ms"),
                 qPrintable(charts));
        QCOMPARE(w->part("chartLegend")->accessibleDescription(), u"m1, m2 (selected), m3"_s);
        const auto chartCount = [this] {
            return w->part("clusterCharts")->accessibleDescription().count(u'\n');
        };
        QCOMPARE(chartCount(), 4);
        QVERIFY(w->click("chartsAll"));
        QCOMPARE(chartCount(), 12);
        QVERIFY(w->click("chartsOverview"));
        QCOMPARE(chartCount(), 4);
        w->window.resize(911, 600);
        ETCDSCOPE_SOON(w->part<QToolButton>("maintenance.compactButton")->toolButtonStyle() ==
                       Qt::ToolButtonIconOnly);
    }

    void aMemberKeepsItsColour()
    {
        ClusterState cluster;
        cluster.isListed = true;
        ChartGrid charts(cluster, nullptr);
        const auto list = [&](std::initializer_list<quint64> ids) {
            cluster.members.clear();
            for (const quint64 id : ids)
                cluster.members.emplace_back().member.id = id;
            charts.updateMembers();
        };
        list({2, 3, 4});
        const QPen third = charts.penOf(3);
        const QPen fourth = charts.penOf(4);
        charts.setSelected(4);
        list({3, 4});
        list({1, 3, 4, 5, 6});
        QCOMPARE(charts.penOf(3), third);
        QCOMPARE(charts.penOf(4), fourth);
        QSet<QRgb> colours;
        for (const MemberState &one : cluster.members)
            colours += charts.penOf(one.member.id).color().rgb();
        QCOMPARE(colours.size(), 5);
    }

    void theScaleOfALeaseFitsItsTime()
    {
        const auto scaleAt = [](qint64 secondsLeft) {
            LeaseState lease;
            lease.granted = 3'600;
            lease.left = secondsLeft;
            LeaseClock clock;
            const qint64 now = steadyNow();
            clock.observe(lease, now, now);
            LeaseChart chart(nullptr);
            chart.setClock(clock);
            return chart.accessibleDescription().section(u',', 0, 0);
        };
        QCOMPARE(scaleAt(3'000), u"Scale: 0 to 1 h"_s);
        QCOMPARE(scaleAt(120), u"Scale: 0 to 2 min"_s);
    }

private:
    /// Draws a member that has readings at these seconds. Returns the share of a chart's width with its line.
    static double shareWithLine(std::initializer_list<int> seconds)
    {
        ClusterState cluster;
        MemberState &one = cluster.members.emplace_back();
        one.member.id = 1;
        const qint64 begin = steadyNow();
        for (const qint64 second : seconds) {
            Reading &reading = one.history.emplace_back();
            reading.time = begin + second * 1'000;
            reading[Figure::Calls] = 7;
        }
        ChartGrid charts(cluster, nullptr);
        charts.setPalette(lightPalette());
        charts.resize(1'600, 480);
        charts.setSelected(1);
        charts.advance();
        const QImage image = charts.grab().toImage();
        const int width = image.width() / 4;
        int columns = 0;
        for (int x = 0; x < width; ++x) {
            bool isBlue = false;
            for (int y = image.height() / 12; y < image.height() / 3; ++y)
                isBlue |= qBlue(image.pixel(x, y)) > qRed(image.pixel(x, y)) + 100;
            columns += int(isBlue);
        }
        return double(columns) / width;
    }
};

ETCDSCOPE_TEST_MAIN(TestCharts, QApplication)
#include "tst_charts.moc"
