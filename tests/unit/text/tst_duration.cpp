// SPDX-License-Identifier: Apache-2.0
#include "core/text/duration.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

/// The parts and units of a duration.
class TestDuration : public QObject
{
    Q_OBJECT

private slots:
    void partsAddUpInAnySpelling()
    {
        const QList<std::pair<QStringView, qint64>> units{
            {u"s", 1},         {u"Secs", 1},   {u"m", 60},        {u"分钟", 60},
            {u"hours", 3'600}, {u"D", 86'400}, {u"week", 604'800}};
        QRandomGenerator random(testSeed(58));
        for (int round = 0; round < 1'000; ++round) {
            QString text;
            qint64 expected = 0;
            for (int i = 0; i <= round % 4; ++i) {
                const auto &[word, seconds] = units[random.bounded(int(units.size()))];
                const int number = random.bounded(1'000);
                const QString gap(random.bounded(2), u' ');
                text += QString::number(number) + gap + word.toString() + gap;
                expected += number * seconds;
            }
            qint64 sum = 0;
            for (const DurationPart &part : splitDuration(text, {QString(), QStringLiteral("分 分钟")}))
                sum += part.number.toInt() * (part.unitLength / std::chrono::seconds(1));
            QCOMPARE(sum, expected);
            for (const char *rest : {"30", "5 x", " h"})
                QVERIFY(splitDuration(QString(text + QLatin1String(rest))).empty());
        }
    }

    void goHasOnlyItsOwnSpelling()
    {
        const auto seconds = [](QStringView text) {
            return readGoDuration(text, std::chrono::seconds(1)).value_or(-1);
        };
        QCOMPARE(seconds(u"1m2.5s"), 62.5);
        QCOMPARE(seconds(u"1.h.5m"), 3'630.0);
        QCOMPARE(seconds(u"310µs"), 0.00031);
        QCOMPARE(seconds(u"0.25"), 0.25);
        for (const QStringView text :
             {u"", u"s", u"5 s", u"5S", u"1d", u"-5s", u"1e3s", u"1.2.3s", u"9999999h"})
            QCOMPARE(seconds(text), -1.0);
    }
};

ETCDSCOPE_TEST_MAIN(TestDuration, QCoreApplication)
#include "tst_duration.moc"
