// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/revisionclock.h"
#include "tests/support/testclass.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <vector>

using namespace etcdscope;

class TestRevisionClock : public QObject
{
    Q_OBJECT

    using Mark = RevisionClock::Mark;
    static constexpr qint64 start = 1'800'000'000'000;

    /// When each revision was really made.
    struct Truth
    {
        std::vector<qint64> made{0, start - 1}; // by revision

        [[nodiscard]] qint64 newest() const { return qint64(made.size()) - 1; }
        [[nodiscard]] qint64 at(qint64 time) const
        {
            return std::ranges::upper_bound(made, time) - made.begin() - 1;
        }
    };

    static QString timeOf(const RevisionClock &clock, qint64 revision)
    {
        const auto times = clock.timeOf(revision);
        return times ? QStringLiteral("%1-%2").arg(times->earliest).arg(times->latest) : QStringLiteral("?");
    }
    static QString revisionAt(const RevisionClock &clock, qint64 time)
    {
        const auto found = clock.revisionAt(time);
        return found ? QStringLiteral("%1-%2").arg(found->lowest).arg(found->highest) : QStringLiteral("?");
    }
    static bool isOrdered(const RevisionClock &clock)
    {
        return std::ranges::adjacent_find(clock.marks(), [](const Mark &one, const Mark &next) {
                   return one.revision >= next.revision || one.seenBy > next.seenBy ||
                          one.notBeyondAt > next.notBeyondAt;
               }) == clock.marks().end();
    }

private slots:
    void saysOnlyWhatItsMarksProve()
    {
        RevisionClock clock;
        QCOMPARE(timeOf(clock, 5), u"?");
        clock.addMark({8, 500});
        clock.addMark({10, 1'010, 1'000});
        clock.addMark({10, 5'010, 5'000});
        clock.addMark({12, 7'000});
        clock.addMark({9, 7'500}); // a member that lags
        QCOMPARE(timeOf(clock, 8), u"?");
        QCOMPARE(timeOf(clock, 10), u"?");
        QCOMPARE(timeOf(clock, 11), u"5000-7000");
        QCOMPARE(timeOf(clock, 13), u"?");
        QCOMPARE(revisionAt(clock, 499), u"?");
        QCOMPARE(revisionAt(clock, 3'000), u"10-10");
        QCOMPARE(revisionAt(clock, 6'000), u"?");
        clock.addMark({15, 9'020});
        clock.addMark({14, 9'030, 9'000}); // the watch was quicker than the answer
        QCOMPARE(revisionAt(clock, 6'000), u"10-14");
        QCOMPARE(timeOf(clock, 14), u"5000-9020");
        QCOMPARE(timeOf(clock, 15), u"9000-9020");
        clock.addMark({11, 20'010, 20'000}); // cannot be true
        QCOMPARE(timeOf(clock, 15), u"9000-9020");
        clock.clear();
        QCOMPARE(timeOf(clock, 15), u"?");
    }

    void theTruthLiesWithinTheBounds()
    {
        for (quint32 seed = 1; seed <= 40; ++seed) {
            QRandomGenerator random(testSeed(seed));
            Truth truth;
            for (qint64 time = start; truth.newest() < 2'000;) {
                time += random.bounded(50) == 0 ? random.bounded(60'000) : random.bounded(300);
                truth.made.push_back(time);
            }
            const qint64 end = truth.made.back();
            std::vector<Mark> marks;
            for (qint64 time = start; time < end;) {
                const qint64 delay = random.bounded(10) == 0 ? random.bounded(20'000) : random.bounded(20);
                if (random.bounded(5) == 0) // a read, which sees the store at some moment of its way
                    marks.push_back({truth.at(time + random.bounded(delay + 1)), time + delay, time});
                else
                    marks.push_back({truth.at(time), time + delay});
                time += random.bounded(200) == 0 ? 30'000 : random.bounded(500); // or an outage
            }
            if (seed % 2 == 0)
                std::ranges::stable_sort(marks, {}, &Mark::seenBy);
            else
                std::shuffle(marks.begin(), marks.end(), random);
            RevisionClock earlier;
            RevisionClock clock;
            for (size_t i = 0; i < marks.size(); ++i)
                (i < marks.size() / 2 ? earlier : clock).addMark(marks[i]);
            clock.addEarlierMarks(earlier.marks());
            QVERIFY(isOrdered(clock));

            int known = 0;
            for (qint64 revision = 1; revision <= truth.newest(); ++revision) {
                const auto times = clock.timeOf(revision);
                const qint64 made = truth.made[size_t(revision)];
                QVERIFY(!times || (times->earliest <= made && made <= times->latest));
                const qint64 time = start + random.bounded(end - start);
                const auto found = clock.revisionAt(time);
                QVERIFY(!found || (found->lowest <= truth.at(time) && truth.at(time) <= found->highest));
                known += times && found && times->latest - times->earliest < 10'000;
            }
            QVERIFY2(known > 500, QByteArray::number(known).constData());
        }
    }

    void aBusyWeekIsBoundedAndStaysTrue()
    {
        constexpr qint64 week = 7 * 24 * 3'600'000;
        constexpr qint64 pace = 10; // milliseconds for a revision
        RevisionClock clock;
        const auto noteUntil = [&clock](qint64 from, qint64 until) {
            for (qint64 passed = from; passed < until; passed += 500)
                clock.addMark(
                    {1 + passed / pace, start + passed + 3, passed % 4'000 == 0 ? start + passed : 0});
        };
        noteUntil(0, week);
        QVERIFY(clock.marks().capacity() * sizeof(Mark) <= 1 << 20);
        QVERIFY(isOrdered(clock));
        for (qint64 passed = pace; passed < week - 1'000; passed += 999 * pace) {
            const auto times = clock.timeOf(1 + passed / pace);
            QVERIFY(times && times->earliest <= start + passed && start + passed <= times->latest);
            QVERIFY(times->latest - times->earliest <= (passed > week - 3'600'000 ? 5'000 : 70'000));
        }
    }

    void theOldestTimesLeaveWhenNothingCanBeMerged()
    {
        RevisionClock clock;
        for (qint64 i = 1; i <= 40'000; ++i)
            clock.addMark({i, start + i * 600'000, start + i * 600'000});
        QVERIFY(clock.marks().size() <= RevisionClock::maxMarks);
        QVERIFY(!clock.timeOf(2) && clock.timeOf(20'000));
    }

    void aClockThatIsSetBackWidensTheBounds()
    {
        RevisionClock clock;
        clock.addMark({10, 100'000, 100'000});
        clock.addMark({20, 104'000, 104'000});
        clock.applyClockSetback(30'000);
        clock.addMark({30, 78'000, 78'000});
        QCOMPARE(timeOf(clock, 15), u"70000-78000");
        QCOMPARE(timeOf(clock, 25), u"74000-78000");

        // Between two sessions, nobody knows by how much.
        RevisionClock next;
        next.addMark({40, 50'000, 50'000});
        next.addMark({50, 54'000, 54'000});
        next.addEarlierMarks(clock.marks());
        QCOMPARE(timeOf(next, 25), u"?");
        QCOMPARE(timeOf(next, 45), u"50000-54000");
    }

    void aClockThatIsLeftAloneLosesNothing()
    {
        RevisionClock clock;
        clock.addMark({10, 1'000, 1'000});
        const qint64 before = QDateTime::currentMSecsSinceEpoch();
        while (clock.now() < before + 50) {
        }
        QCOMPARE(clock.marks().front().notBeyondAt, 1'000);
    }
};

ETCDSCOPE_TEST_MAIN(TestRevisionClock, QCoreApplication)
#include "tst_revisionclock.moc"
