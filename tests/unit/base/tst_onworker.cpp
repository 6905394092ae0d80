// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/onworker.h"
#include "tests/support/testclass.h"

#include <QDeadlineTimer>
#include <QSemaphore>
#include <QTest>
#include <QThread>

#include <atomic>

using namespace etcdscope;

class TestOnWorker : public QObject
{
    Q_OBJECT

    /// Delivers the results of all work that was started.
    static void finishWork()
    {
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents();
    }

    Call<void> produce(QObject *context, int number)
    {
        return onWorker(
            context, [number] { return number; }, [this](int made) { m_delivered += made; });
    }

    /// Work that ends when it is stopped, and counts that in m_stops.
    auto workUntilStopped()
    {
        return [this](const StopToken &stop) {
            const QDeadlineTimer end(10'000);
            while (!stop.isStopped() && !end.hasExpired())
                QThread::msleep(1);
            m_stops += int(stop.isStopped());
            return 0;
        };
    }

    QList<int> m_delivered;
    std::atomic<int> m_stops = 0;

private slots:
    void init()
    {
        m_delivered.clear();
        m_stops = 0;
    }

    void worksAsideAndAnswersHere()
    {
        const QThread *worked = nullptr;
        const QThread *answeredOn = nullptr;
        const Call<void> call = onWorker(
            this, [] { return QThread::currentThread(); },
            [&](const QThread *worker) {
                worked = worker;
                answeredOn = QThread::currentThread();
            });
        QVERIFY(call.isActive());
        finishWork();
        QVERIFY(worked && worked != thread());
        QVERIFY(answeredOn == thread());
        QVERIFY(!call.isActive());
    }

    void newerWorkDropsTheOlderResult()
    {
        Call<void> call = produce(this, 1);
        QThreadPool::globalInstance()->waitForDone(); // its result is on the way
        call = produce(this, 2);
        finishWork();
        QCOMPARE(m_delivered, QList<int>{2});
    }

    void nothingComesAfterCancelOrEndOfContext()
    {
        Call<void> cancelled = produce(this, 1);
        cancelled.cancel();
        auto context = std::make_unique<QObject>();
        const Call<void> orphaned = produce(context.get(), 2);
        context.reset();
        finishWork();
        QVERIFY(m_delivered.isEmpty());
        QVERIFY(!orphaned.isActive());
    }

    void tokenIsNotSetWhileTheCallIsKept()
    {
        std::optional<bool> wasStopped;
        const Call<void> call = onWorker(
            this, [](const StopToken &stop) { return stop.isStopped(); },
            [&](bool isStopped) { wasStopped = isStopped; });
        finishWork();
        QVERIFY(wasStopped.has_value() && !*wasStopped);
    }

    void cancellingOrDroppingTheCallSetsTheToken()
    {
        Call<int> cancelled = onWorker<int>(this, workUntilStopped());
        Call<void> replaced = onWorker(this, workUntilStopped(), [this](int made) { m_delivered += made; });
        (void)onWorker<int>(this, workUntilStopped());
        cancelled.cancel();
        replaced = produce(this, 2);
        finishWork();
        QCOMPARE(m_stops.load(), 3);
        QCOMPARE(m_delivered, QList<int>{2});
    }

    void endOfContextSetsTheToken()
    {
        auto context = std::make_unique<QObject>();
        const Call<int> withoutReceiver = onWorker<int>(context.get(), workUntilStopped());
        const Call<void> withReceiver =
            onWorker(context.get(), workUntilStopped(), [this](int made) { m_delivered += made; });
        context.reset();
        finishWork();
        QCOMPARE(m_stops.load(), 2);
        QVERIFY(m_delivered.isEmpty());
    }

    /// The last save of a closing tab depends on this.
    void workWithoutTokenRunsAfterItsContextIsGone()
    {
        QThreadPool &pool = *QThreadPool::globalInstance();
        QSemaphore gate;
        for (int i = 0; i < pool.maxThreadCount(); ++i)
            pool.start([&gate] { gate.acquire(); });
        std::atomic<int> runs = 0;
        {
            QObject context;
            const auto work = [&runs] { return ++runs; };
            const Call<int> first = onWorker<int>(&context, work);
            const Call<void> second = onWorker(&context, work, [this](int made) { m_delivered += made; });
        }
        const int runsWhileFull = runs;
        gate.release(pool.maxThreadCount());
        finishWork();
        QCOMPARE(runsWhileFull, 0);
        QCOMPARE(runs.load(), 2);
        QVERIFY(m_delivered.isEmpty());
    }

    void sourceStopsItsTokens()
    {
        QVERIFY(!StopToken().isStopped());
        auto source = std::make_unique<StopSource>();
        const StopToken first = source->token();
        QVERIFY(!first.isStopped());
        source->restart();
        const StopToken second = source->token();
        QVERIFY(first.isStopped() && !second.isStopped() && !source->isStopped());
        source.reset();
        QVERIFY(second.isStopped());
    }
};

ETCDSCOPE_TEST_MAIN(TestOnWorker, QCoreApplication)
#include "tst_onworker.moc"
