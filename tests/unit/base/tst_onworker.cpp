// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/onworker.h"
#include "tests/support/testclass.h"

#include <QTest>
#include <QThread>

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

    QList<int> m_delivered;

private slots:
    void init() { m_delivered.clear(); }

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
};

ETCDSCOPE_TEST_MAIN(TestOnWorker, QCoreApplication)
#include "tst_onworker.moc"
