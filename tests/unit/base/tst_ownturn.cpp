// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/ownturn.h"
#include "tests/support/testclass.h"

#include <QTest>
#include <QThread>
#include <QTimer>

#include <memory>

using namespace etcdscope;

class TestOwnTurn : public QObject
{
    Q_OBJECT

private slots:
    void runsOtherTimersBetweenTwoSteps()
    {
        QObject context;
        QByteArray order;
        const auto step = [&](char name) {
            return [&, name] {
                order += name;
                QTimer::singleShot(1, &context, [&order] { order += '-'; });
                QThread::msleep(5);
            };
        };
        inOwnTurn(&context, step('a'));
        inOwnTurn(&context, [&] {
            inOwnTurn(&context, step('d'));
            step('b')();
        });
        inOwnTurn(&context, step('c'));
        QVERIFY(order.isEmpty());
        QTRY_COMPARE(order, QByteArray("a-b-c-d-"));
    }

    void leavesOutAStepWhoseContextIsGone()
    {
        auto gone = std::make_unique<QObject>();
        QObject context;
        QByteArray order;
        inOwnTurn(gone.get(), [&order] { order += 'a'; });
        inOwnTurn(&context, [&order] { order += 'b'; });
        gone.reset();
        QTRY_COMPARE(order, QByteArray("b"));
    }
};

ETCDSCOPE_TEST_MAIN(TestOwnTurn, QCoreApplication)
#include "tst_ownturn.moc"
