// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/heartbeat.h"
#include "tests/support/testclass.h"

#include <QTest>
#include <QThread>
#include <QTimer>

using namespace etcdscope;

class TestHeartbeat : public QObject
{
    Q_OBJECT

private slots:
    void knowsNothingBeforeItStarts();
    void measuresABlockedLoop();
    void countsAGapThatIsStillOpen();
    void resetForgets();
};

void TestHeartbeat::knowsNothingBeforeItStarts()
{
    const Heartbeat heartbeat;
    QCOMPARE(heartbeat.longestGap(), 0);
    QCOMPARE(heartbeat.gapsAboveAim(), 0);
}

void TestHeartbeat::measuresABlockedLoop()
{
    QElapsedTimer clock;
    clock.start();
    Heartbeat heartbeat;
    heartbeat.start();
    bool blocked = false;
    QTimer::singleShot(5, this, [&blocked] {
        QThread::msleep(60);
        blocked = true;
    });
    QTRY_VERIFY(blocked);
    QTRY_VERIFY(heartbeat.gapsAboveAim() >= 1);
    const qint64 gap = heartbeat.longestGap();
    QVERIFY(gap >= 60'000);
    QVERIFY(gap <= (clock.elapsed() + 2) * 1'000);
}

void TestHeartbeat::countsAGapThatIsStillOpen()
{
    Heartbeat heartbeat;
    heartbeat.start();
    QThread::msleep(30);
    QVERIFY(heartbeat.longestGap() >= 30'000); // no turn of the loop in between
}

void TestHeartbeat::resetForgets()
{
    Heartbeat heartbeat;
    heartbeat.start();
    QThread::msleep(100);
    QTRY_VERIFY(heartbeat.gapsAboveAim() >= 1);
    QElapsedTimer sinceReset;
    sinceReset.start();
    heartbeat.reset();
    const qint64 gap = heartbeat.longestGap();
    QVERIFY(gap <= (sinceReset.elapsed() + 2) * 1'000);
    QCOMPARE(heartbeat.gapsAboveAim(), 0);
}

ETCDSCOPE_TEST_MAIN(TestHeartbeat, QCoreApplication)
#include "tst_heartbeat.moc"
