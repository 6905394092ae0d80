// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/compactionlog.h"
#include "core/analysis/timeline/foldertally.h"
#include "core/analysis/timeline/ownwrites.h"
#include "core/analysis/timeline/rangedeletions.h"
#include "core/analysis/timeline/revisionchanges.h"
#include "core/analysis/timeline/surgedetector.h"
#include "core/analysis/timeline/timeline.h"
#include "core/edit/writes/journal.h"
#include "core/keys/index/keyindex.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

#include <map>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What makes events of changes, with a clock that the test moves.
class TestWriteEvents final : public QObject
{
    Q_OBJECT

    void write(const QByteArray &folder, qint64 count, qint64 bytes = 10, qint64 lateBy = 0)
    {
        for (qint64 i = 0; i < count; ++i) {
            m_detector->add({.revision = ++m_revision,
                             .folder = folder,
                             .isLate = lateBy > 0,
                             .times = {m_now - lateBy, m_now}},
                            {1, bytes});
        }
    }

    /// `usual` writes a second go to /usual/, and `more` to /app/jobs/.
    void run(int seconds, qint64 usual, qint64 more = 0, bool isWatched = true)
    {
        for (int i = 0; i < seconds; ++i) {
            write("/usual/", usual);
            write("/app/jobs/", more);
            m_detector->tick(m_now += 1'000, isWatched);
        }
    }

    [[nodiscard]] const Surge &surge() const { return m_surges.rbegin()->second; }

    void flush(OwnWrites &own)
    {
        own.flush(m_now, [this](TimelineEvent &event) {
            event.id = event.id == 0 ? m_events.size() + 1 : event.id;
            m_events[event.id] = event;
        });
    }

    void edit(OwnWrites &own, const QByteArray &key)
    {
        JournalRun run;
        run.tag.id = quint64(++m_revision);
        run.append({.key = key, .after = "value", .position = {m_revision}});
        own.markRunGrown(run, m_now += 2'000);
        flush(own);
    }

private slots:
    void init()
    {
        m_surges.clear();
        m_events.clear();
        m_now = 1'700'000'000'000;
        m_revision = 1;
        m_detector.emplace(
            ChangeAmount{100, 1'000'000}, '/',
            [this](const Surge &one) { m_surges.insert_or_assign(one.number, one); },
            ChangeAmount{20, 200'000});
    }

    void aBusyClusterIsNoBurst()
    {
        QRandomGenerator random(testSeed(39));
        for (int second = 0; second < 600; ++second)
            run(1, random.bounded(100, 900));
        QVERIFY(m_surges.empty());
    }

    void aBurstIsOneEventThatGrows()
    {
        run(60, 20);
        const qint64 begin = m_now;
        run(30, 20, 300);
        run(4, 20); // a short pause
        run(30, 20, 300);
        QVERIFY(m_surges.size() == 1 && surge().isOngoing);
        const qint64 end = m_now - 1'000;
        run(60, 20);
        QVERIFY(m_surges.size() == 1 && !surge().isOngoing);
        QCOMPARE(surge().changes.begin.latest, begin);
        QCOMPARE(surge().changes.end, end);
        const FolderTally::Share share = surge().changes.folders.dominantFolder(&ChangeAmount::count);
        QCOMPARE(share.folder, "/app/jobs/");
        QCOMPARE(share.amount.count, 18'000);

        run(2, 20, 300); // the first has not become the usual rate
        QCOMPARE(m_surges.size(), 2U);
    }

    void largeValuesAreABurstToo()
    {
        run(60, 20);
        for (int second = 0; second < 10; ++second) {
            write("/large/", 2, 200'000);
            run(1, 20);
        }
        QVERIFY(m_surges.size() == 1 && !surge().isHighCount);
        QCOMPARE(surge().changes.folders.dominantFolder(&ChangeAmount::weight).folder, "/large/");
    }

    void aLastingRiseIsABurst()
    {
        const auto runAway = [this](int seconds) {
            for (int second = 0; second < seconds; ++second) {
                write("/runaway/", 4, 24'000);
                run(1, 1);
            }
        };
        run(30, 1);
        const qint64 begin = m_now;
        runAway(14);
        QVERIFY(m_surges.empty());
        runAway(106);
        QVERIFY(m_surges.size() == 1 && surge().isOngoing);
        run(30, 1);
        QVERIFY(m_surges.size() == 1 && !surge().isOngoing);
        QCOMPARE(surge().changes.begin.latest, begin);
        QCOMPARE(surge().changes.end, begin + 119'000);
        const FolderTally::Share share = surge().changes.folders.dominantFolder(&ChangeAmount::weight);
        QCOMPARE(share.folder, "/runaway/");
        QCOMPARE(share.amount.count, 480);
    }

    void aSmallOrShortRiseIsNoBurst()
    {
        run(60, 0);
        run(60, 3); // below the floor
        run(900, 0);
        run(12, 8); // too short
        run(60, 0);
        QRandomGenerator random(testSeed(39));
        for (int second = 0; second < 3'000; ++second)
            run(1, random.bounded(0, 3 + second / 300));
        QVERIFY(m_surges.empty());
    }

    void aLastingRateBecomesUsual()
    {
        run(20, 0);
        run(4'000, 0, 30);
        QVERIFY(m_surges.size() == 1 && surge().hasBecomeUsual && !surge().isOngoing);
    }

    void catchingUpIsNoBurst()
    {
        run(60, 100);
        run(120, 0, 0, false);
        write("/usual/", 12'000, 10, 120'000);
        run(60, 100);
        QVERIFY(m_surges.empty());
    }

    void aLaggingWatchKeepsTheUsualRate()
    {
        run(20, 100);
        for (int second = 0; second < 600; ++second) {
            write("/usual/", 100, 10, 1'000);
            run(1, 0);
        }
        run(60, 100);
        QVERIFY(m_surges.empty());
    }

    void aBurstDuringAnOutageHasItsBounds()
    {
        run(60, 1);
        const qint64 lost = m_now;
        run(30, 0, 0, false);
        write("/app/", 5'000, 10, 30'000);
        run(1, 0);
        write("/app/", 7, 10, 31'000);
        run(30, 1);
        QVERIFY(m_surges.size() == 1 && !surge().isOngoing);
        QCOMPARE(surge().changes.begin.earliest, lost);
        QCOMPARE(surge().changes.begin.latest, lost + 30'000);
        QCOMPARE(surge().changes.folders.total().count, 5'007);
    }

    void theClockTellsWhatIsLate()
    {
        RevisionClock clock;
        clock.addMark({10, m_now, m_now});
        clock.addMark({20, m_now + 1'000, m_now + 1'000});
        clock.addMark({30, m_now + 60'000, m_now + 60'000});
        const auto isLate = [&](qint64 revision, qint64 after) {
            RevisionChanges changes{.revision = revision, .arrived = m_now + after};
            changes.setTimesFrom(clock);
            return changes.isLate;
        };
        QVERIFY(!isLate(15, 1'000) && isLate(15, 9'000) && isLate(25, 60'000));

        RevisionChanges cached{.revision = 5, .arrived = m_now, .isLate = true};
        cached.setTimesFrom(clock);
        QCOMPARE(cached.times.latest, 0);
    }

    void manyFoldersCountForTheirParent()
    {
        FolderTally tally('/');
        for (int i = 0; i < 5'000; ++i) {
            tally.add("/a/b/" + QByteArray::number(i) + "/x/", {1, 0});
            if (i % 10 == 0)
                tally.add("/other" + QByteArray::number(i) + '/', {1, 0});
        }
        const FolderTally::Share share = tally.dominantFolder(&ChangeAmount::count);
        QCOMPARE(share.folder, "/a/b/");
        QCOMPARE(share.amount.count, 5'000);
        QCOMPARE(tally.total().count, 5'500);
    }

    void aRevisionKnowsTheLeaseOfItsKeys()
    {
        KeyIndex index;
        RevisionQueue queue(index);
        EntryBatch batch;
        const auto take = [&] {
            index.applyChanges(batch, 0, batch.size());
            queue.add({.batch = &batch, .end = batch.size(), .caughtUpTo = {2}}, m_now, false);
            batch.clear();
        };
        for (const char *key : {"/a/b/1", "/a/c/2", "/a/d/3"})
            batch.append(key, "12345", {.modRevision = 2, .version = 1, .lease = 7});
        batch.append("/a/d/4", "", {.modRevision = 2, .version = 1});
        take();
        for (const char *key : {"/a/b/1", "/a/c/2"})
            batch.append(key, {}, {.isDelete = true, .modRevision = 3});
        for (const char *key : {"/a/d/3", "/a/d/4"})
            batch.append(key, {}, {.isDelete = true, .modRevision = 4});
        take();
        const auto &sums = queue.pending();
        QCOMPARE(sums.size(), 3U);
        QVERIFY(sums[0].puts == 4 && sums[0].bytes == 15 && sums[0].isLate);
        QVERIFY(sums[1].deletes == 2 && sums[1].lease == 7 && sums[1].folder == "/a/" && !sums[1].isLate);
        QVERIFY(sums[2].deletes == 2 && sums[2].lease == 0 && sums[2].folder == "/a/d/");
    }

    void routineDeletionsAreOneEvent()
    {
        RangeDeletions deletions('/');
        const auto remove = [&](const QByteArray &folder, qint64 lease, qint64 after) {
            m_now += after;
            TimelineEvent &event = deletions.add({.revision = ++m_revision,
                                                  .folder = folder,
                                                  .deletes = 200,
                                                  .lease = lease,
                                                  .times = {m_now, m_now}});
            event.id = event.id == 0 ? m_events.size() + 1 : event.id;
            m_events[event.id] = event;
        };
        for (int minute = 0; minute < 100; ++minute)
            remove(minute % 2 == 0 ? "/events/a/" : "/events/", minute + 1, 60'000);
        remove("/events/a/", 0, 1'000);
        remove("/pods/", 0, 1'000);
        remove("/pods/", 0, 600'000);
        QCOMPARE(m_events.size(), 4U);
        QVERIFY(m_events[1].count == 20'000 && m_events[1].key == "/events/");
        QVERIFY(m_events[2].count == 200 && m_events[2].end == 0);
    }

    void quickEditsAreOneEvent()
    {
        OwnWrites own('/');
        edit(own, "/app/a");
        edit(own, "/app/a");
        QVERIFY(m_events[1].count == 1 && m_events[1].key == "/app/a" && !m_events[1].isFolder);
        edit(own, "/app/b");
        QVERIFY(m_events[1].count == 2 && m_events[1].key == "/app/" && m_events[1].isFolder);
        edit(own, "/other/a");
        m_now += 60'000;
        edit(own, "/other/a");
        QCOMPARE(m_events.size(), 3U);
    }

    void eachRevokedLeaseIsAnEvent()
    {
        OwnWrites own('/');
        for (const char *key : {"/app/a", "/app/b"}) {
            JournalRun run;
            run.tag = {.id = quint64(++m_revision), .kind = RunTag::Kind::Revocation};
            run.append({.key = key, .position = {m_revision}});
            own.markRunGrown(run, m_now += 1'000);
            flush(own);
        }
        QCOMPARE(m_events.size(), 2U);
        QCOMPARE(m_events[2].formerWords, u"revocation"_s);
    }

    void aRunTellsOnlyWhatIsNew()
    {
        OwnWrites own('/');
        JournalRun run;
        run.tag.id = 1;
        run.append({.key = "/app/earlier", .after = "value"});
        own.skipEarlierRun(run);
        for (const char *key : {"/app/a", "/app/b", "/app/c"}) {
            run.append({.key = key, .after = "value", .position = {++m_revision}});
            own.markRunGrown(run, m_now += 1'000);
            flush(own);
        }
        QCOMPARE(m_events.size(), 1U);
        QVERIFY(m_events[1].count == 3 && m_events[1].words == u"put" && m_events[1].key == "/app/");
        QVERIFY(m_events[1].firstRevision == 2 && m_events[1].lastRevision == 4);

        run.append({.key = "/app/d", .after = "value", .outcome = JournalEntry::Outcome::Unknown});
        own.markRunGrown(run, m_now);
        flush(own);
        QCOMPARE(m_events[1].formerWords, u"unknown"_s);
    }

    void theWatchNamesKeysThatTheJournalLacks()
    {
        OwnWrites own('/');
        JournalRun run;
        run.tag.id = 1;
        run.missing = 500;
        own.markRunGrown(run, m_now);
        flush(own);
        QVERIFY(m_events[1].words == u"mixed" && m_events[1].key.isEmpty());
        own.addWatchedRevision({.revision = 9, .folder = "/big/", .deletes = 500});
        flush(own);
        QVERIFY(m_events[1].words == u"delete" && m_events[1].key == "/big/" &&
                m_events[1].lastRevision == 9);
    }

    void routineCompactionsAreFolded()
    {
        Timeline timeline;
        CompactionLog log(timeline);
        const auto read = [&](qint64 oldest) {
            m_now += 300'000;
            log.addReading({oldest, oldest + 50, m_now, m_now + 5});
        };
        read(100);
        read(100);
        QVERIFY(timeline.events().empty());
        log.markOwnCompaction(m_now + 1'000);
        read(200);
        for (qint64 oldest = 201; oldest <= 2'200; ++oldest)
            read(oldest);
        const std::vector<TimelineEvent> &events = timeline.events();
        QCOMPARE(events.size(), 26U);
        QVERIFY(events[0].source == TimelineEvent::Source::You && events[0].count == 200);
        QVERIFY(events[1].words == u"repeated" && events[1].count == 2'176);
        QVERIFY(events.back().source == TimelineEvent::Source::Cluster && events.back().count == 2'200);
        QCOMPARE(events.back().earliest, m_now - 300'000);

        log.clear();
        read(9'000);
        QCOMPARE(timeline.events().back().count, 2'200);
    }

private:
    std::optional<SurgeDetector> m_detector;
    std::map<quint64, Surge> m_surges;
    std::map<quint64, TimelineEvent> m_events;
    qint64 m_now = 0;
    qint64 m_revision = 0;
};

ETCDSCOPE_TEST_MAIN(TestWriteEvents, QCoreApplication)
#include "tst_writeevents.moc"
