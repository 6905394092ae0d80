// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/linkmeter.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <algorithm>

using namespace etcdscope;

class TestLinkMeter : public QObject
{
    Q_OBJECT

    void respond(int milliseconds)
    {
        m_meter.addResponseTime({.total = milliseconds, .waiting = milliseconds}, m_now);
    }

    /// Plays a server that sends as much as the link and the window allow.
    void download(int roundTrip, qint64 capacity, int seconds)
    {
        for (int step = 0; step < seconds * 100; ++step) {
            const qint64 window = m_meter.receiveWindowBytes().value_or(qint64(1) << 30);
            m_now += 10;
            m_meter.addReceivedBytes(std::min(capacity, window * 1000 / roundTrip) / 100, m_now);
            if (step % 100 == 0)
                respond(int(std::max<qint64>(roundTrip, window * 1000 / capacity)));
        }
    }

    LinkMeter m_meter;
    qint64 m_now = 1'000'000;

private slots:
    void initTestCase() { qunsetenv("ETCDSCOPE_REMOTE_RTT"); }
    void init() { m_meter = LinkMeter(); }

    void oneQuickResponseMeansANearServer()
    {
        QVERIFY(!m_meter.speed(m_now).isRemote);
        respond(80);
        QVERIFY(m_meter.speed(m_now).isSlow());
        respond(1);
        respond(900);
        QVERIFY(!m_meter.speed(m_now).isRemote);
        QVERIFY(!m_meter.receiveWindowBytes());
    }

    void aBusyThreadIsNoSlowLink()
    {
        m_meter.addResponseTime({.total = 120, .waiting = 3}, m_now);
        QVERIFY(!m_meter.speed(m_now).isRemote);
        QVERIFY(m_meter.receiveWindowBytes()); // credit cannot be taken back
    }

    void theWindowFillsTheLinkWithAShortQueue_data()
    {
        QTest::addColumn<int>("roundTrip");
        QTest::addColumn<qint64>("capacity");
        QTest::newRow("2 Mbit/s") << 300 << qint64(250'000);
        QTest::newRow("20 Mbit/s") << 150 << qint64(2'500'000);
        QTest::newRow("400 Mbit/s") << 100 << qint64(50'000'000);
        QTest::newRow("500 kbit/s") << 600 << qint64(62'500);
    }

    void theWindowFillsTheLinkWithAShortQueue()
    {
        QFETCH(const int, roundTrip);
        QFETCH(const qint64, capacity);
        respond(roundTrip);
        download(roundTrip, capacity, 5);
        const LinkSpeed speed = m_meter.speed(m_now);
        QCOMPARE(speed.roundTrip, roundTrip);
        QCOMPARE(speed.bytesPerSecond, capacity);
        QCOMPARE(speed.isSlow(), capacity < 12'000'000);
        const qint64 pipe = capacity * roundTrip / 1000;
        QVERIFY(m_meter.receiveWindowBytes() > pipe && m_meter.receiveWindowBytes() < 2 * pipe);
        QVERIFY(speed.isBusy && !m_meter.speed(m_now + 3'000).isBusy);
    }

    void aTrickleOfEventsSaysNothingOfTheRate()
    {
        respond(150);
        for (int event = 0; event < 1'000; ++event)
            m_meter.addReceivedBytes(500, m_now += 50);
        QCOMPARE(m_meter.speed(m_now).bytesPerSecond, 0);
    }

    void aChangedLinkIsFollowed()
    {
        respond(30);
        download(30, 2'500'000, 3);
        download(30, 250'000, 5);
        QCOMPARE(m_meter.speed(m_now).bytesPerSecond, 250'000);
        for (int poll = 0; poll < 10; ++poll) {
            m_now += 5'000;
            respond(300);
        }
        QCOMPARE(m_meter.speed(m_now).roundTrip, 300);
    }

    void anUploadKeepsTheLinkBusy()
    {
        respond(300);
        m_meter.addSentBytes(1'000'000, m_now);
        QVERIFY(m_meter.speed(m_now + 4'000).isBusy);
        QVERIFY(!m_meter.speed(m_now + 5'000).isBusy);
    }
};

ETCDSCOPE_TEST_MAIN(TestLinkMeter, QCoreApplication)
#include "tst_linkmeter.moc"
