// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/backoff.h"
#include "tests/support/testclass.h"

#include <QSet>
#include <QTest>

#include <limits>

using namespace etcdscope;

class TestBackoff : public QObject
{
    Q_OBJECT

private slots:
    void pausesDoubleUpToTheLongest();
    void resetBeginsAnew();
    void clientsComeBackApart();
    void countlessFailuresKeepTheLongest();
};

void TestBackoff::pausesDoubleUpToTheLongest()
{
    Backoff backoff(100, 500);
    for (const int most : {100, 200, 400, 500, 500}) {
        const int pause = backoff.next();
        QVERIFY2(pause >= most / 2 && pause <= most, qPrintable(QString::number(pause)));
    }
    QCOMPARE(backoff.pauses(), 5);
}

void TestBackoff::resetBeginsAnew()
{
    Backoff backoff(100, 5'000);
    for (int i = 0; i < 4; ++i)
        (void)backoff.next();
    backoff.reset();
    QCOMPARE(backoff.pauses(), 0);
    QVERIFY(backoff.next() <= 100);
}

void TestBackoff::clientsComeBackApart()
{
    QSet<int> pauses;
    for (int i = 0; i < 50; ++i)
        pauses.insert(Backoff(1'000'000, 1'000'000).next());
    QVERIFY(pauses.size() > 40);
}

void TestBackoff::countlessFailuresKeepTheLongest()
{
    constexpr int longest = std::numeric_limits<int>::max();
    Backoff backoff(longest, longest);
    for (int i = 0; i < 100; ++i)
        QVERIFY(backoff.next() >= longest / 2);
}

ETCDSCOPE_TEST_MAIN(TestBackoff, QCoreApplication)
#include "tst_backoff.moc"
