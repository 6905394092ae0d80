// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"
#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/keys/feed/revisionclock.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>
#include <set>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestTimelineExcerpt final : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;
    using Logged = LogEvent::Kind;

    static constexpr qint64 at(qint64 second) { return 1'700'000'000'000 + second * 1'000; }

private slots:
    void nothingIsKnown()
    {
        QCOMPARE(wholeSpanOf({}).end, 0);
        const TimelineExcerpt excerpt = excerptOf({}, {at(0), at(10)}, 100);
        QVERIFY(excerpt.events.empty() && excerpt.charts.empty());
        QCOMPARE(excerpt.unseen.size(), 1U);
    }

    void whatBothKnowIsToldOnce()
    {
        Timeline timeline;
        timeline.add({.kind = Kind::LeaderChanged,
                      .earliest = at(100),
                      .latest = at(105),
                      .member = u"b"_s,
                      .term = 3});
        timeline.add(
            {.kind = Kind::MemberRestarted, .earliest = at(110), .latest = at(115), .member = u"a"_s});
        timeline.add({.kind = Kind::Compacted, .earliest = at(120), .latest = at(125), .count = 50});
        LogDigest logs;
        logs.events = {
            {.kind = Logged::Panic, .member = u"a"_s},
            {.kind = Logged::LeaderElected, .begin = at(10), .member = u"b"_s, .term = 3}, // before a restore
            {.kind = Logged::Started, .begin = at(95), .member = u"a"_s},
            {.kind = Logged::LeaderElected, .begin = at(102), .member = u"8e9e"_s, .term = 3},
            {.kind = Logged::Started, .begin = at(111), .member = u"c"_s},
            {.kind = Logged::Started, .begin = at(116), .member = u"a"_s},
            {.kind = Logged::Compacted, .begin = at(121), .revision = 50}};
        const TimelineExcerpt excerpt = excerptOf({&timeline, &logs}, {at(0), at(200)}, 100);
        std::vector<Kind> kinds;
        std::set<quint64> ids;
        for (const TimelineEvent &event : excerpt.events) {
            kinds.push_back(event.kind);
            ids.insert(event.id);
        }
        QVERIFY(kinds == std::vector({Kind::Panic, Kind::LeaderChanged, Kind::Started, Kind::LeaderChanged,
                                      Kind::Started, Kind::MemberRestarted, Kind::Compacted}));
        QCOMPARE(ids.size(), kinds.size());
        QCOMPARE(std::ranges::count(excerpt.events, 0, &TimelineEvent::latest), 1);
        QVERIFY(excerpt.events[3].member == u"b" && excerpt.events[3].earliest == at(102));
        QCOMPARE(excerpt.events[5].latest, at(115));

        // The twin of an event outside of the span stays hidden.
        QCOMPARE(excerptOf({&timeline, &logs}, {at(116), at(117)}, 100).events.size(), 1U);
    }

    void aQuickElectionIsOneEvent()
    {
        const auto logged = [](Logged kind, qint64 time, const char *member, qint64 term) {
            return LogEvent{
                .kind = kind, .begin = time, .member = QString::fromLatin1(member), .term = term, .count = 1};
        };
        LogDigest logs;
        logs.events = {
            logged(Logged::LeaderLost, at(10), "a", 4),        logged(Logged::Election, at(11), "c", 5),
            logged(Logged::LeaderElected, at(11) + 2, "c", 5), logged(Logged::LeaderLost, at(11) + 4, "a", 5),
            logged(Logged::LeaderLost, at(12), "c", 5), // the new leader, and it lasts
            logged(Logged::Election, at(29), "b", 6),   // fails
            logged(Logged::Election, at(30), "a", 7),          logged(Logged::LeaderElected, at(30), "a", 7)};
        const std::vector<TimelineEvent> events = excerptOf({.logs = &logs}, {at(0), at(40)}, 10).events;
        std::vector<Kind> kinds(events.size());
        std::ranges::transform(events, kinds.begin(), &TimelineEvent::kind);
        QVERIFY(kinds ==
                std::vector({Kind::LeaderChanged, Kind::LeaderLost, Kind::Election, Kind::LeaderChanged}));
        QVERIFY(events[0].words == u"a" && events[1].member == u"c" && events[2].term == 6);

        Timeline timeline;
        timeline.add({.earliest = at(8), .latest = at(13), .member = u"c"_s, .term = 5, .words = u"a"_s});
        QCOMPARE(excerptOf({&timeline, &logs}, {at(0), at(40)}, 10).events.size(), 4U);
    }

    void idsInLogsGetTheirNames()
    {
        const KnownCluster cluster{.members = {{.id = 0xa1, .name = u"one"_s}, {.id = 0xa2}}};
        Timeline timeline;
        timeline.add({.kind = Kind::Defragmented, .earliest = at(1), .latest = at(5), .member = u"one"_s});
        LogDigest logs;
        logs.events = {{.kind = Logged::Defragmented, .begin = at(2), .member = u"a1"_s},
                       {.kind = Logged::LeaderElected, .begin = at(10), .member = u"a1"_s},
                       {.kind = Logged::LeaderLost, .begin = at(11), .member = u"a2"_s, .term = 1},
                       {.kind = Logged::Started, .begin = at(12), .member = u"a3"_s}};
        logs.slowest = {{u"a1"_s, {{at(1), at(1), 2, 2}}}};
        const TimelineExcerpt excerpt = excerptOf({&timeline, &logs, nullptr, &cluster}, {at(0), at(20)}, 10);
        QStringList members;
        for (const TimelineEvent &event : excerpt.events)
            members += event.member;
        QCOMPARE(members.join(u' '), u"one one a2 a3"_s);
        QCOMPARE(excerpt.charts.at(0).lines.at(0).member, u"one"_s);
    }

    void aForeignLogStaysApart()
    {
        KnownCluster cluster{.members = {{.id = 0xa1}}, .listAt = at(1)};
        Timeline timeline;
        timeline.add({.earliest = at(1), .latest = at(5), .member = u"a"_s, .term = 3});
        RevisionClock clock;
        clock.addMark({7, at(0), at(20)});
        LogDigest logs;
        logs.files = {{.path = u"own"_s, .memberIds = {0xb1, 0xa1}},
                      {.path = u"other"_s, .begin = at(0), .end = at(20), .memberIds = {0xb1}},
                      {.path = u"no ids"_s}};
        logs.events = {{.kind = Logged::LeaderElected, .begin = at(4), .term = 3, .fileIndex = 1},
                       {.kind = Logged::Started, .begin = at(9)}};
        const TimelineSources sources{&timeline, &logs, &clock, &cluster};
        const TimelineExcerpt excerpt = excerptOf(sources, {at(0), at(20)}, 10);
        QCOMPARE(excerpt.foreignLogs, QStringList{u"other"_s});
        QCOMPARE(excerpt.events.size(), 3U);
        QVERIFY(excerpt.events[1].isForeign && excerpt.events[1].firstRevision == 0);
        QCOMPARE(excerpt.events[2].firstRevision, 7);
        QCOMPARE(excerpt.unseen.size(), 1U);

        cluster.listAt = 0; // there may be other members
        QCOMPARE(excerptOf(sources, {at(0), at(20)}, 10).events.size(), 2U);
    }

    void onlyTheTabKnowsThatAnAlarmIsOn()
    {
        Timeline timeline;
        LogDigest logs;
        logs.events = {
            {.kind = Logged::AlarmRaised, .begin = at(2), .member = u"b"_s, .words = u"NOSPACE"_s}};
        QVERIFY(!excerptOf({&timeline, &logs}, {at(0), at(20)}, 10).events.at(0).isOngoing);
        timeline.add({.kind = Kind::AlarmRaised,
                      .earliest = at(1),
                      .latest = at(5),
                      .isOngoing = true,
                      .member = u"a"_s,
                      .words = u"NOSPACE"_s});
        const TimelineExcerpt excerpt = excerptOf({&timeline, &logs}, {at(0), at(20)}, 10);
        QCOMPARE(excerpt.events.size(), 1U);
        QVERIFY(excerpt.events[0].isOngoing);
    }

    void lastingEventsTouchLaterSpans()
    {
        Timeline timeline;
        timeline.add({.kind = Kind::AlarmRaised, .latest = at(10), .end = at(20), .isOngoing = true});
        timeline.add({.kind = Kind::Burst, .earliest = at(11), .latest = at(12), .end = at(30)});
        QCOMPARE(wholeSpanOf({&timeline}).begin, at(10));
        QCOMPARE(excerptOf({&timeline}, {at(0), at(5)}, 10).events.size(), 0U);
        QCOMPARE(excerptOf({&timeline}, {at(25), at(26)}, 10).events.size(), 2U);
        QCOMPARE(excerptOf({&timeline}, {at(40), at(50)}, 10).events.size(), 1U);
    }

    void logsFillUnseenTimes()
    {
        Timeline timeline;
        timeline.addObservedSpan({at(100), at(200)});
        timeline.addObservedSpan({at(400), at(497)});
        LogDigest logs;
        logs.files = {{.begin = at(150), .end = at(300)}, {}};
        const std::vector<TimeSpan> unseen = excerptOf({&timeline, &logs}, {at(0), at(500)}, 10).unseen;
        QCOMPARE(unseen.size(), 2U);
        QVERIFY(unseen[0].begin == at(0) && unseen[0].end == at(100));
        QVERIFY(unseen[1].begin == at(300) && unseen[1].end == at(400));

        const TimelineExcerpt both = excerptOf({&timeline, &logs}, {at(0), at(500)}, 10);
        QCOMPARE(both.recordedSince, at(100));
        QCOMPARE(both.onlyLogged.size(), 1U);
        QVERIFY(both.onlyLogged[0].begin == at(200) && both.onlyLogged[0].end == at(300));
        QVERIFY(excerptOf({.logs = &logs}, {at(0), at(500)}, 10).onlyLogged.empty());
    }

    void slowRequestsKeepTheirPeak()
    {
        LogDigest logs;
        logs.events = {{.kind = Logged::SlowRequests, .begin = at(5), .end = at(15)}};
        logs.slowest = {{.member = u"a"_s}};
        for (qint64 second = 0; second < 1'000; ++second)
            logs.slowest[0].points.push_back({at(second), at(second), second == 500 ? 4.8 : 0.2});
        RevisionClock clock;
        clock.addMark({7, at(0), at(6)});
        clock.addMark({9, at(10), at(20)});
        const TimelineExcerpt excerpt = excerptOf({nullptr, &logs, &clock}, {at(0), at(1'000)}, 50);
        QCOMPARE(excerpt.charts.size(), 1U);
        const std::vector<TimelineChart::Point> &points = excerpt.charts[0].lines.at(0).points;
        QVERIFY(points.size() <= 51);
        QCOMPARE(std::ranges::max(points, {}, &TimelineChart::Point::value).value, 4.8);
        QVERIFY(excerpt.events.at(0).firstRevision == 7 && excerpt.events.at(0).lastRevision == 9);
    }
};

ETCDSCOPE_TEST_MAIN(TestTimelineExcerpt, QCoreApplication)
#include "tst_timelineexcerpt.moc"
