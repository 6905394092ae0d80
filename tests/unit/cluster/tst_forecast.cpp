// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/forecast.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QObject>
#include <QTest>
#include <QtGlobal>
#include <QtNumeric>

#include <algorithm>
#include <cmath>
#include <functional>
#include <vector>

using namespace etcdscope;

/// The forecast, on made-up histories. Sizes are in MiB and times in seconds; the quota is 2,000 MiB.
class TestForecast : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_state = {};
        m_state.isListed = true;
        m_state.leaderId = 7;
        MemberState &one = m_state.members.emplace_back();
        one.member.id = 7;
        one.reach = MemberState::Reach::Answers;
        one.status.emplace();
        one.now[Figure::Quota] = 2'000 * mebibyte;
        m_time = 0;
        m_file = 0;
        m_turns.clear();
    }

    void steadyGrowthIsForecastAfterAMinute()
    {
        const auto inUse = [](int time) { return 940.0 + time; };
        runUntil(55, inUse);
        QVERIFY(!quotaForecast(m_state, now()));
        runUntil(60, inUse);
        QCOMPARE(forecast().memberId, 7);
        QCOMPARE(forecast().bytesPerSecond, mebibyte);
        QCOMPARE(forecast().secondsLeft, 1'000.0);
        const ClusterFinding found = findingsOf(m_state, QDateTime::currentDateTime()).at(0);
        QCOMPARE(found.kind, ClusterFinding::Kind::FillsUp);
        QCOMPARE(found.severity, Severity::Warning);
        QCOMPARE(found.figure, 1'000.0);

        QVERIFY(!quotaForecast(m_state, now() + 60'000)); // the readings are old
        m_state.alarms = {{.memberId = 7, .kind = "NOSPACE"}};
        for (const ClusterFinding &one : findingsOf(m_state, QDateTime::currentDateTime()))
            QVERIFY(one.kind != ClusterFinding::Kind::FillsUp);
        m_state.members[0].now[Figure::Quota] = qQNaN();
        QVERIFY(!quotaForecast(m_state, now()));
    }

    void theMemberThatIsFullFirstCounts()
    {
        runUntil(60, [](int time) { return 940.0 + time; });
        MemberState smaller = m_state.members[0];
        smaller.member.id = 8;
        smaller.now[Figure::Quota] = 1'100 * mebibyte;
        m_state.members.push_back(smaller);
        QCOMPARE(forecast().memberId, 8);
        QCOMPARE(forecast().secondsLeft, 100.0);
    }

    void slowGrowthIsNoWarning()
    {
        runUntil(1'200, [](int time) { return 100 + time * 0.01; });
        QVERIFY(forecast().secondsLeft > 180'000);
        QCOMPARE(m_turns, Turns());
    }

    void freePagesAreRoom()
    {
        m_file = 1'890;
        runUntil(400, [](int time) { return 100.0 + time; });
        QCOMPARE(forecast().secondsLeft, 1'500.0);
        QCOMPARE(m_turns, Turns{360});
    }

    void aSawToothIsNoGrowth()
    {
        m_file = 900;
        runUntil(7'200, [](int time) { return 600.0 + time % 300; });
        QCOMPARE(m_turns, Turns());
    }

    void whatOutlastsTheCompactionsCounts()
    {
        m_file = 1'200;
        runUntil(1'400, [](int time) { return 600 + time % 300 + time * 0.2; });
        QCOMPARE(m_turns.size(), 1);
        QVERIFY(std::abs(forecast().bytesPerSecond / mebibyte - 0.2) < 0.01);
        QVERIFY(std::abs(forecast().secondsLeft - 4'100) < 200); // the peak at 5,500 would reach the quota
    }

    void aToothThatReachesTheQuotaWarns()
    {
        m_file = 900;
        runUntil(970, [](int time) { return 600.0 + (time < 900 ? time % 300 : (time - 900) * 10); });
        QCOMPARE(forecast().secondsLeft, 70.0);
    }

    void compactionsThatStopAreNoLongerCountedOn()
    {
        m_file = 900;
        runUntil(1'500, [](int time) { return 600.0 + (time < 900 ? time % 300 : time - 900); });
        QCOMPARE(m_turns, Turns{1'355});
    }

    void anImportThatHasEndedStopsWarning_data()
    {
        QTest::addColumn<int>("length");
        for (const int length : {60, 240, 600, 1'500})
            QTest::addRow("%d s", length) << length;
    }
    void anImportThatHasEndedStopsWarning()
    {
        QFETCH(const int, length);
        runUntil(4'000,
                 [length](int time) { return 100 + time * 0.001 + std::clamp(time - 1'000, 0, length); });
        QCOMPARE(m_turns.size(), 2);
        QVERIFY(m_turns[0] <= 1'060);
        QVERIFY(m_turns[1] <= 1'000 + length + 60);
    }

    void oneLargePutIsNoTrend()
    {
        runUntil(2'000, [](int time) { return time < 1'000 ? 100 : 900; });
        QCOMPARE(m_turns, Turns());
    }

    void aWriterThatPausesDoesNotFlap()
    {
        runUntil(3'600, [](int time) { return 100 + time / 90 * 30; });
        QCOMPARE(m_turns.size(), 1);
    }

    void aRateNearTheLimitDoesNotFlap()
    {
        runUntil(900, [](int time) { return 100 + time * 0.13 + std::sin(time / 20.0) * 0.3; });
        QCOMPARE(m_turns.size(), 1);
    }

private:
    using Turns = std::vector<int>;

    static constexpr double mebibyte = 1024 * 1024;

    [[nodiscard]] qint64 now() const { return qint64(m_time - 5) * 1'000; }
    [[nodiscard]] QuotaForecast forecast() const
    {
        return quotaForecast(m_state, now()).value_or(QuotaForecast());
    }

    /// Records as the monitor does.
    void runUntil(int end, const std::function<double(int)> &inUse)
    {
        while (m_time <= end) {
            const int time = m_time;
            m_time += 5;
            m_file = std::max(m_file, inUse(time));
            Reading &reading = m_state.members[0].history.emplace_back();
            reading.time = now();
            reading[Figure::DatabaseSize] = m_file * mebibyte;
            reading[Figure::DatabaseInUse] = inUse(time) * mebibyte;
            const bool warned = m_state.quotaWarning.has_value();
            m_state.quotaWarning = quotaWarning(m_state, now());
            if (warned != m_state.quotaWarning.has_value())
                m_turns.push_back(time);
        }
    }

    ClusterState m_state;
    int m_time = 0; // of the next reading
    double m_file = 0;
    Turns m_turns; // when the warning began or ended
};

ETCDSCOPE_TEST_MAIN(TestForecast, QCoreApplication)
#include "tst_forecast.moc"
