// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/revisionclock.h"
#include "core/store/keystore.h"
#include "tests/support/testclass.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/fields/typedrevision.h"
#include "ui/workspace/fields/typedtext.h"

#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The words for the time of a revision, and times that are typed in place of one.
class TestTypedRevision : public QObject
{
    Q_OBJECT

    const QDateTime now{QDate(2026, 12, 27), QTime(15, 0)};

    /// A time of today, unless it has a day.
    static qint64 at(const QString &time)
    {
        return QDateTime::fromString(time.contains(u'T') ? time : QString(u"2026-12-27T"_s + time),
                                     Qt::ISODateWithMs)
            .toMSecsSinceEpoch();
    }

private slots:
    void timesAreSaid()
    {
        const QDate today = now.date();
        QCOMPARE(timesText({at(u"14:01:05.100"_s), at(u"14:01:05.900"_s)}, today), u"14:01:05");
        QCOMPARE(timesText({at(u"14:01:05"_s), at(u"14:01:10"_s)}, today), u"between 14:01:05 and 14:01:10");
        QCOMPARE(shortTimesText({at(u"14:01:05"_s), at(u"14:01:10"_s)}, today.addDays(1)),
                 u"2026-12-27 14:01:05–14:01:10");
        QCOMPARE(timesText({at(u"2026-12-26T23:59:58"_s), at(u"00:00:02"_s)}, today),
                 u"between 2026-12-26 23:59:58 and 2026-12-27 00:00:02");
        const RevisionClock empty;
        QCOMPARE(withRevisionTime(u"r 5"_s, &empty, 5), u"r 5");
        QVERIFY(revisionTimeText(nullptr, 5).isEmpty());
    }

    void timesAreRead_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("time");
        const std::pair<const char *, const char *> rows[] = {
            {"14:00", "14:00:00"},
            {" at 9:05:30 ", "09:05:30"},
            {"１４：００", "14:00:00"},
            {"16:00", "2026-12-26T16:00:00"},
            {"today 16:00", "16:00:00"},
            {"Yesterday at 14:00", "2026-12-26T14:00:00"},
            {"2026-12-20 14:00", "2026-12-20T14:00:00"},
            {"20.12.2026, 14:00", "2026-12-20T14:00:00"},
            {"2026-12-27T13:00:05.250123Z", "2026-12-27T13:00:05.250Z"},
            {"2026-12-27T13:00:05.2-0530", "2026-12-27T18:30:05.200Z"},
            {"2026-12-27 13:00:05 UTC", "2026-12-27T13:00:05Z"},
            {"10 min ago", "14:50:00"},
            {"1h 30m ago", "13:30:00"},
            {"10 ago", ""},
            {"10 min", "14:50:00"},
            {"2 h", "13:00:00"},
            {"2h", "13:00:00"},
            {"ago", ""},
            {"24:00", ""},
            {"14:60", ""},
            {"2:00 pm", "14:00:00"},
            {"12am", "00:00:00"},
            {"14 pm", ""},
            {"um 14 Uhr", "14:00:00"},
            {"14:05 Uhr", "14:05:00"},
            {"下午2点", "14:00:00"},
            {"14时30分", "14:30:00"},
            {"14:00Z", ""},
            {"yesterday", "2026-12-26T00:00:00"},
            {"Today", "00:00:00"},
            {"2026-12-20", "2026-12-20T00:00:00"},
            {"at", ""},
            {"yesterday 2026-12-20 14:00", ""},
            {"2026-02-30 14:00", ""},
            {"12/11/2026 14:00", ""},
            {"2026-12-20 14:00 XYZ", ""},
            {"1400", ""},
            {"", ""}};
        for (const auto &[typed, time] : rows)
            QTest::addRow("[%s]", typed) << QString::fromUtf8(typed) << QString::fromUtf8(time);
    }
    void timesAreRead()
    {
        QFETCH(const QString, typed);
        QFETCH(const QString, time);
        QCOMPARE(readPastTime(typed, now).value_or(-1), time.isEmpty() ? -1 : at(time));
    }

    void whatIsShownCanBeTypedAndIsNeverANumber()
    {
        QRandomGenerator random(testSeed(39));
        for (int run = 0; run < 2'000; ++run) {
            // In December, no zone repeats an hour.
            const qint64 seconds = 1 + random.bounded(run % 2 == 0 ? 86'400 : 20 * 86'400);
            const QDateTime then = now.addSecs(-seconds);
            for (const QString &text :
                 {momentText(then.toMSecsSinceEpoch(), now.date()), then.toUTC().toString(Qt::ISODateWithMs),
                  then.toOffsetFromUtc((random.bounded(48) - 24) * 1'800).toString(Qt::ISODate),
                  u"%1 min %2 s ago"_s.arg(seconds / 60).arg(seconds % 60)}) {
                QVERIFY2(readPastTime(text, now) == then.toMSecsSinceEpoch(), qPrintable(text));
                QCOMPARE(readPosition(text), 0);
            }
            const TypedRevision number = readRevision(QString::number(seconds), {}, {}, now);
            QVERIFY(number.revision == seconds && !number.isTime);
        }
    }

    void aTimeNamesARevisionOrIsRefused()
    {
        RevisionClock clock;
        const auto read = [&](const QString &text, const StoreFeatures &features = {}) {
            const TypedRevision typed = readRevision(text, clock, features, now);
            return u"%1 %2"_s.arg(typed.revision).arg(typed.note);
        };
        QCOMPARE(read(u"14:00"_s),
                 u"0 etcd stores no timestamps, and this tab has not recorded any yet. Enter a number.");
        QCOMPARE(read(u"14:00"_s, {.changes = false}), u"0 A snapshot has no timestamps. Enter a number.");
        clock.addMark({100, at(u"12:00:00"_s), at(u"12:10:00"_s)});
        clock.addMark({400, at(u"13:05:00"_s), at(u"13:59:58"_s)});
        clock.addMark({420, at(u"14:00:02"_s), at(u"14:59:57"_s)});
        QCOMPARE(read(u"revision 57"_s), u"57 ");
        QCOMPARE(read(u"soon"_s), u"0 ");
        QCOMPARE(read(u"10 min ago"_s), u"420 At 14:50:00 the cluster was at revision 420.");
        QCOMPARE(read(u"12:05"_s, {.history = false}), u"100 At 12:05:00 the cluster was at index 100.");
        QCOMPARE(read(u"14:00"_s), u"400 At 14:00:00 the cluster was between revision 400 and revision 420. "
                                   "The earlier one is used.");
        QCOMPARE(read(u"12:30"_s),
                 u"0 This tab did not follow the cluster from 12:10:00 to 13:05:00, when it "
                 "went from revision 100 to revision 400. Enter a number.");
        QCOMPARE(read(u"11:00"_s), u"0 etcd stores no timestamps, and this tab has recorded them only since "
                                   u"12:00:00, not for 11:00:00.");
        for (const QString &text : {u"12:30"_s, u"yesterday"_s})
            QCOMPARE(readRevision(text, clock, {}, now).nearest, 100);
        QCOMPARE(read(u"1 s ago"_s), u"0 This tab has timestamps only until 14:59:57, not for 14:59:59.");
        QCOMPARE(read(u"today 16:00"_s), u"0 16:00:00 is in the future.");
    }
};

ETCDSCOPE_TEST_MAIN(TestTypedRevision, QCoreApplication)
#include "tst_typedrevision.moc"
