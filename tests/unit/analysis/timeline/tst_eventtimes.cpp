// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/keys/feed/revisionclock.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The order, the ends and the revisions of the events in an excerpt.
class TestEventTimes final : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;
    using Source = TimelineEvent::Source;

    static constexpr qint64 at(qint64 second) { return 1'700'000'000'000 + second * 1'000; }
    static std::vector<TimelineEvent> eventsOf(const TimelineSources &sources)
    {
        return excerptOf(sources, {at(0), at(200)}, 10).events;
    }
    /// One revision a second.
    static RevisionClock clockUntil(qint64 last)
    {
        RevisionClock clock;
        for (qint64 second = 1; second <= last; ++second)
            clock.addMark({second, at(second), at(second)});
        return clock;
    }

private slots:
    void aSpanStandsAtItsMiddle()
    {
        Timeline timeline;
        timeline.add({.kind = Kind::Burst, .source = Source::Watch, .earliest = at(12), .latest = at(12)});
        timeline.add({.kind = Kind::MemberRemoved, .earliest = at(4), .latest = at(14)});
        timeline.add({.kind = Kind::MemberJoined, .earliest = at(1), .latest = at(100)});
        const auto events = eventsOf({&timeline});
        QVERIFY(events.at(0).kind == Kind::MemberRemoved);
        QCOMPARE(events.at(0).time(), at(9));
        QCOMPARE(events.at(2).time(), at(100));
    }

    void aStopStandsBeforeItsElectionWhereThatIsPossible()
    {
        for (const qint64 earliest : {at(17), at(20)}) {
            Timeline timeline;
            timeline.add(
                {.kind = Kind::MemberStopped, .earliest = earliest, .latest = at(23), .member = u"a"_s});
            timeline.add({.kind = Kind::LeaderChanged,
                          .earliest = at(17),
                          .latest = at(24),
                          .member = u"b"_s,
                          .term = 3,
                          .words = u"a"_s});
            LogDigest logs;
            logs.events = {
                {.kind = LogEvent::Kind::LeaderElected, .begin = at(19), .member = u"b"_s, .term = 3}};
            const auto events = eventsOf({&timeline, &logs});
            QCOMPARE(events.at(0).kind == Kind::MemberStopped, earliest < at(19));
            QVERIFY(std::ranges::is_sorted(events, {}, &TimelineEvent::time));
            for (const TimelineEvent &event : events)
                QVERIFY(event.earliest <= event.time() && event.time() <= event.latest);
        }
    }

    void aLogDatesTheEndOfAnOutage()
    {
        Timeline timeline;
        timeline.add({.kind = Kind::LeaderLost,
                      .earliest = at(36),
                      .latest = at(38),
                      .end = at(53),
                      .formerWords = u"over"_s});
        timeline.add({.kind = Kind::LeaderChanged, .earliest = at(46), .latest = at(53), .term = 3});
        QCOMPARE(eventsOf({&timeline}).at(0).end, at(53));
        QVERIFY(eventsOf({&timeline}).at(0).endTimeCertainty() == TimelineEvent::Ending::AtTheLatest);
        LogDigest logs;
        logs.events = {
            {.kind = LogEvent::Kind::LeaderElected, .begin = at(51), .file = u"a.log"_s, .term = 3}};
        const RevisionClock clock = clockUntil(60);
        const TimelineEvent lost = eventsOf({&timeline, &logs, &clock}).at(0);
        QCOMPARE(lost.end, at(51));
        QVERIFY(lost.endTimeCertainty() == TimelineEvent::Ending::Exact);
        QCOMPARE(lost.firstRevision, 37);
        QCOMPARE(lost.lastRevision, 51);
    }

    void revisionsAreThoseOfTheTimesShown()
    {
        Timeline timeline;
        const auto add = [&timeline](Kind kind, Source source, qint64 second) {
            timeline.add({.kind = kind,
                          .source = source,
                          .earliest = at(second),
                          .latest = at(second),
                          .firstRevision = 99,
                          .lastRevision = 99});
        };
        add(Kind::Compacted, Source::You, 20);
        add(Kind::OwnWrites, Source::You, 21);
        add(Kind::Burst, Source::Watch, 22);
        RevisionClock clock = clockUntil(30);
        const auto events = eventsOf({&timeline, nullptr, &clock});
        QVERIFY(events.at(0).firstRevision == 20 && events.at(0).lastRevision == 20);
        QVERIFY(events.at(1).firstRevision == 99 && events.at(2).firstRevision == 99);

        // The clock still has the former history.
        add(Kind::Restored, Source::Cluster, 40);
        add(Kind::LeaderChanged, Source::Cluster, 50);
        QCOMPARE(eventsOf({&timeline, nullptr, &clock}).at(0).firstRevision, 0);
        QCOMPARE(eventsOf({&timeline, nullptr, &clock}).at(4).firstRevision, 0);
        clock.clear();
        clock.addMark({5, at(41), at(60)});
        QCOMPARE(eventsOf({&timeline, nullptr, &clock}).at(4).firstRevision, 5);
    }
};

ETCDSCOPE_TEST_MAIN(TestEventTimes, QCoreApplication)
#include "tst_eventtimes.moc"
