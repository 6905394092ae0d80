// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseclock.h"
#include "core/store/leasecountdown.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What a row of answers says about a lease of 60 s.
class TestLeaseClock : public QObject
{
    Q_OBJECT

private slots:
    void init() { m_clock = {}; }

    void aCountdownStaysWithinTheGrantedTime()
    {
        const auto start = [](qint64 granted, qint64 left) {
            return LeaseCountdown::start({.granted = granted, .left = left}, 1'000);
        };
        QCOMPARE(start(60, 40).secondsLeft(1'999), 40);
        QCOMPARE(start(60, 40).secondsLeft(2'000), 39);
        QCOMPARE(start(60, 40).secondsLeft(99'000), 0);
        QCOMPARE(start(60, 62).secondsLeft(1'000), 60);
        QCOMPARE(start(60, -3).ends, 1'000);
        QVERIFY(!start(0, -1).isLeaseKnownToExist());
        QCOMPARE(start(60, 40).due, 16'000);
        QCOMPARE(start(60, 0).due, 3'000);
        QCOMPARE(start(3'600, 3'000).due, 61'000);
    }

    void roundingIsNoRenewal()
    {
        for (qint64 now = 1'300; now < 50'000; now += 1'700)
            answer(now, (61'000 - now) / 1'000);
        QCOMPARE(m_clock.renewer(), LeaseClock::Renewer::Nobody);
        QVERIFY(std::abs(m_clock.left(50'000) - 11'000) < 200);
        QVERIFY(!m_clock.isRunningOut());
        answer(52'000, 9);
        QVERIFY(m_clock.isRunningOut());
        QCOMPARE(m_clock.phase(70'000), LeaseClock::Phase::Unknown); // somebody may have renewed it
    }

    void regularRenewalsAreMissedWhenTheyStop()
    {
        for (qint64 now = 1'500; now < 45'000; now += 3'000)
            answer(now, (60'000 - now % 10'000) / 1'000);
        QCOMPARE(m_clock.renewer(), LeaseClock::Renewer::AnotherClient);
        QCOMPARE(m_clock.interval(), 10'000);
        QVERIFY(!m_clock.isRunningOut());
        answer(59'500, 40);
        QVERIFY(m_clock.isRunningOut());
    }

    void rareAnswersTellNoInterval()
    {
        for (qint64 now = 1'000; now < 900'000; now += 200'000)
            answer(now, 55);
        QCOMPARE(m_clock.renewer(), LeaseClock::Renewer::AnotherClient);
        QCOMPARE(m_clock.interval(), 0);
    }

    void aNewLeaderIsNoClient()
    {
        answer(1'000, 20);
        answer(4'000, 59, 3);
        QCOMPARE(m_clock.renewer(), LeaseClock::Renewer::NewLeader);
    }

    void largeNumbersBecomeStates()
    {
        answer(1'000, 9'000'000'000);
        QCOMPARE(m_clock.phase(1'000), LeaseClock::Phase::Extended);
        QCOMPARE(m_clock.left(1'000), 60'000);
        answer(2'000, 58);
        QCOMPARE(m_clock.phase(2'000), LeaseClock::Phase::Counting);
        answer(70'000, -9'000'000'000);
        QCOMPARE(m_clock.phase(70'000), LeaseClock::Phase::Overdue);
        QCOMPARE(m_clock.left(70'000), 0);
    }

private:
    void answer(qint64 now, qint64 left, quint64 term = 2)
    {
        m_clock.observe({.id = 1, .granted = 60, .left = left, .term = term}, now - 2, now);
    }

    LeaseClock m_clock;
};

ETCDSCOPE_TEST_MAIN(TestLeaseClock, QCoreApplication)
#include "tst_leaseclock.moc"
