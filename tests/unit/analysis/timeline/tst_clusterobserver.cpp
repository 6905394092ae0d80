// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/savedtimeline.h"
#include "tests/support/eventlines.h"
#include "tests/support/simulatedcluster.h"
#include "tests/support/testclass.h"

#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestClusterObserver : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;

    [[nodiscard]] QString told() const { return clusterEventsOf(*c->timeline); }
    [[nodiscard]] const TimelineEvent &noted(size_t index) const { return c->timeline->events().at(index); }
    [[nodiscard]] bool brackets(size_t index, qint64 time) const
    {
        return noted(index).earliest <= time && time <= noted(index).latest &&
               noted(index).latest - noted(index).earliest < 20'000;
    }
    void setAnswering(bool answers)
    {
        for (SimulatedCluster::Server &server : c->servers)
            server.answers = answers;
    }
    /// Ends the program and starts it again, by way of the file.
    void reopenAfter(qint64 milliseconds)
    {
        Result<SavedTimeline> saved = SavedTimeline::fromBytes(
            SavedTimeline{.contents = c->timeline->contents(), .cluster = c->observer->known()}.toBytes());
        QVERIFY(saved);
        c->pass(milliseconds);
        c->state = {};
        c->timeline = std::make_unique<Timeline>();
        c->observer = std::make_unique<ClusterObserver>(*c->timeline);
        c->observer->continueEarlierSession(saved->cluster, saved->contents);
    }

    std::unique_ptr<SimulatedCluster> c;

private slots:
    void init()
    {
        c = std::make_unique<SimulatedCluster>();
        c->run(20);
    }

    void aQuietClusterHasNoEventsAndNoFurtherQuestions()
    {
        QCOMPARE(told(), u""_s);
        QCOMPARE(c->questions, 20);
        QCOMPARE(c->timeline->observedSpans().size(), 1);
    }

    void theFirstLookTellsOnlyOfAlarms()
    {
        c = std::make_unique<SimulatedCluster>();
        c->servers[2].answers = false;
        c->servers[0].size = 900'000;
        c->alarms = {{1, "NOSPACE"}, {2, "NOSPACE"}};
        c->run(5);
        QCOMPARE(told(), u"alarm m1…"_s);
        QCOMPARE(noted(0).earliest, 0);
        c->servers[2].answers = true;
        c->alarms.clear();
        c->run();
        QCOMPARE(told(), u"alarm m1, returned m3, cleared"_s);
        QCOMPARE(noted(1).seconds, 0);
        QCOMPARE(noted(0).end, noted(2).latest);
        QVERIFY(noted(0).endTimeCertainty() == TimelineEvent::Ending::AtTheLatest);
    }

    void aKilledLeader()
    {
        const qint64 killedAt = c->now.wall;
        c->servers[0].answers = false;
        c->elect(2);
        c->run();
        QCOMPARE(told(), u"stopped m1…, leader m2"_s);
        QVERIFY(brackets(0, killedAt) && brackets(1, killedAt));
        QVERIFY(noted(1).words == u"m1" && noted(1).term == 3 && noted(1).firstRevision == 100);
        c->run(11);
        const qint64 startedAt = c->now.wall;
        c->restart(c->servers[0]);
        c->run(5);
        QCOMPARE(told(), u"stopped m1, leader m2, restarted m1"_s);
        QVERIFY(brackets(2, startedAt));
        QCOMPARE(qRound(noted(2).seconds), 60);
        QCOMPARE(noted(0).end, noted(2).latest);
    }

    void aFrozenMemberHasNotRestarted()
    {
        c->servers[1].answers = false;
        c->run(3);
        c->servers[1].answers = true;
        c->run(3);
        QCOMPARE(told(), u"stopped m2, returned m2"_s);
    }

    void withoutMetricsNoRestartIsClaimedUntilTheyCome()
    {
        c->servers[1].answers = c->servers[1].hasMetrics = false;
        c->run(2);
        c->restart(c->servers[1]);
        c->servers[1].size /= 2;
        c->run(3);
        QCOMPARE(told(), u"stopped m2, returned m2"_s);
        c->servers[1].hasMetrics = true;
        c->run();
        QCOMPARE(told(), u"stopped m2, restarted m2"_s);
    }

    void anUpgradeBetweenTwoRounds()
    {
        const qint64 startedAt = c->now.wall;
        c->restart(c->servers[2]);
        c->servers[2].version = "3.6.6";
        c->run(3);
        QCOMPARE(told(), u"restarted m3, version m3"_s);
        QVERIFY(brackets(0, startedAt));
        QVERIFY(noted(1).formerWords == u"3.5.21" && noted(1).words == u"3.6.6");
    }

    void settingTheClockOfAServerIsNoRestart()
    {
        c->servers[0].startTime += 3'600;
        c->servers[1].startTime -= 30;
        c->run(3);
        QCOMPARE(told(), u""_s);
    }

    void oneLostAnswerAndAShortElectionAreNoOutage()
    {
        c->servers[1].answers = false;
        c->leaderId = 0;
        c->ask(true);
        QVERIFY(c->observer->needsConfirmingPoll());
        c->servers[1].answers = true;
        c->elect(1);
        c->run(3);
        QCOMPARE(told(), u"leader m1"_s);
    }

    void aNewLeaderCountsWithItsTerm()
    {
        c->leaderId = 3;
        c->run();
        ++c->term;
        c->run(2);
        QCOMPARE(told(), u"leader m3"_s);
    }

    void membersThatTellNoTerm()
    {
        c = std::make_unique<SimulatedCluster>();
        c->term = 0;
        c->run(2);
        c->leaderId = 2;
        c->run(2);
        QCOMPARE(told(), u"leader m2"_s);
    }

    void aLostQuorum()
    {
        c->servers[0].answers = c->servers[1].answers = false;
        c->leaderId = 0;
        c->run(4);
        QCOMPARE(told(), u"stopped m1…, stopped m2…, leaderless m1…"_s);
        c->restart(c->servers[1]);
        c->elect(3);
        c->run(2);
        QCOMPARE(told(), u"stopped m1…, stopped m2, leaderless m1, restarted m2, leader m3"_s);
    }

    void aLostConnectionSaysNothingOfMembers()
    {
        c->servers[0].answers = false; // the cut comes in the middle of a round
        c->ask(true);
        setAnswering(false);
        c->run(20);
        QCOMPARE(told(), u"lost…"_s);
        QVERIFY(c->questions < 50);
        c->servers[0].answers = c->servers[1].answers = true;
        c->ask(true);
        c->ask(false); // the third connection takes a moment longer
        setAnswering(true);
        c->run(3);
        QCOMPARE(told(), u"lost"_s);
        QCOMPARE(c->timeline->observedSpans().size(), 2);
        QVERIFY(c->timeline->observedSpans()[1].begin - c->timeline->observedSpans()[0].end > 95'000);
    }

    void aFullRemoteLinkIsNoLostConnection()
    {
        c->state.link = {.isRemote = true, .isBusy = true};
        setAnswering(false);
        c->run(5);
        QCOMPARE(told(), u""_s);
        c->state.link.isBusy = false;
        c->run(2);
        QCOMPARE(told(), u"lost…"_s);
    }

    void membersJoinArePromotedAndLeave()
    {
        SimulatedCluster::Server &added = c->add();
        added.member.isLearner = true;
        added.member.name.clear();
        added.answers = false;
        c->run(3);
        QCOMPARE(told(), u"joined 4"_s);
        QCOMPARE(noted(0).words, u"learner"_s);
        added.member.name = u"m4"_s;
        c->run(2);
        added.answers = true;
        c->run(2);
        added.member.isLearner = false;
        c->run(2);
        const SimulatedCluster::Server removed = c->servers.front();
        c->servers.pop_front();
        c->run(2);
        c->servers.push_front(removed); // in the list of a member that lags
        c->run(2);
        QCOMPARE(told(), u"joined m4, promoted m4, removed m1"_s);
    }

    void theQuotaIsPassedOnceForAllMembers()
    {
        const auto runWith = [this](qint64 first, qint64 others) {
            c->servers[0].size = first;
            c->servers[1].size = c->servers[2].size = others;
            c->run();
            return std::ranges::count(c->timeline->events(), Kind::QuotaPassed, &TimelineEvent::kind);
        };
        c->quota = 1'000'000;
        QCOMPARE(runWith(100'000, 100'000), 0);
        QCOMPARE(runWith(850'000, 850'000), 1);
        QCOMPARE(noted(0).member, u"m1"_s);
        QCOMPARE(runWith(100'000, 770'000), 1);
        QCOMPARE(runWith(850'000, 850'000), 1);
        QCOMPARE(runWith(100'000, 700'000), 1);
        QCOMPARE(runWith(100'000, 850'000), 2);
    }

    void theQuotaDoesNotFlap()
    {
        for (const qint64 quota : {124'000, 126'000, 124'000, 200'000, 124'000}) {
            c->quota = quota;
            c->servers[1].size = c->servers[2].size = 0;
            c->run();
        }
        QCOMPARE(told(), u"quota m1, quota m1"_s);
        QVERIFY(noted(0).count == 80 && noted(0).bytes == 100'000);
    }

    void ownChangesAreToldOnce()
    {
        c->alarms = {{2, "NOSPACE"}};
        c->servers[0].size = 40'000;
        c->run();
        QCOMPARE(noted(0).bytes, 60'000);
        c->observer->beginDefragmentation(2, c->now);
        c->servers[1].size = 30'000;
        c->run();
        c->observer->endDefragmentation(2, 70'000, c->now);
        c->observer->expectOwnChange(
            {.kind = Kind::AlarmCleared, .alarm = u"NOSPACE"_s, .sentAt = c->now.wall});
        c->observer->expectOwnChange({.kind = Kind::LeaderChanged, .memberId = 3, .sentAt = c->now.wall});
        c->observer->expectOwnChange(
            {.kind = Kind::MemberJoined, .peerUrls = {u"http://m4"_s}, .sentAt = c->now.wall});
        c->observer->expectOwnChange({.kind = Kind::MemberRemoved, .memberId = 1, .sentAt = c->now.wall});
        c->observer->dropLastExpectedChange();
        c->alarms.clear();
        c->elect(3);
        c->add();
        c->servers.pop_front();
        c->run(2);
        c->elect(3);
        c->run();
        QCOMPARE(told(), u"defragmented m1, alarm m2, defragmented m2 (you), removed m1, joined m4 (you), "
                         "leader m3 (you), cleared (you), leader m3"_s);
    }

    void aRestoreIsToldOnce_data()
    {
        QTest::addColumn<bool>("areKeysFirst");
        QTest::addColumn<bool>("isOtherCluster");
        QTest::newRow("members first") << false << false;
        QTest::newRow("keys first") << true << false;
        QTest::newRow("another cluster, members first") << false << true;
        QTest::newRow("another cluster, keys first") << true << true;
    }
    void aRestoreIsToldOnce()
    {
        QFETCH(bool, areKeysFirst);
        QFETCH(bool, isOtherCluster);
        c->elect(2);
        c->run();
        const qint64 seenAt = c->now.wall;
        setAnswering(false);
        c->run(3);
        if (isOtherCluster) {
            c->clusterId = 0xc2;
            c->servers.clear();
            c->add();
        }
        for (SimulatedCluster::Server &server : c->servers) {
            c->restart(server);
            server.size /= 2;
        }
        c->leaderId = c->servers[0].member.id;
        c->term = 2;
        c->revision = c->raftIndex = 10;
        c->run(areKeysFirst ? 0 : 1);
        c->observer->recordRestore(100, seenAt, c->now);
        c->run(4);
        QCOMPARE(told(), u"leader m2, lost, restored"_s +
                             (isOtherCluster ? u""_s : u", restarted m1, restarted m2, restarted m3"_s));
        QVERIFY(noted(0).firstRevision == 0 && noted(2).count == 100 && noted(2).earliest <= seenAt);
        QCOMPARE(noted(2).words, u"10"_s);
        c->elect(c->leaderId);
        c->run();
        QVERIFY(c->timeline->events().back().kind == Kind::LeaderChanged);
        QCOMPARE(c->timeline->events().back().firstRevision, 10);
    }

    void whatChangedUnseenHasAWideSpan_data()
    {
        QTest::addColumn<bool>("isClosed");
        QTest::newRow("asleep") << false;
        QTest::newRow("closed") << true;
    }
    void whatChangedUnseenHasAWideSpan()
    {
        QFETCH(bool, isClosed);
        c->alarms = {{1, "NOSPACE"}};
        c->servers[2].answers = false;
        c->run(2);
        const qint64 leftAt = c->now.wall;
        if (isClosed) {
            reopenAfter(3'600'000);
        } else {
            c->pass(3'600'000);
            c->observer->addState(c->state, c->now, {}); // with the answers of an hour ago
        }
        c->restart(c->servers[0]);
        c->servers[1].size /= 2;
        c->elect(2);
        c->alarms.clear();
        c->add();
        c->run(4);
        QCOMPARE(told(),
                 u"stopped m3…, alarm m1, restarted m1, joined m4, defragmented m2, leader m2, cleared"_s);
        for (size_t i = 2; i < 7; ++i)
            QVERIFY(noted(i).earliest <= leftAt && noted(i).latest >= leftAt + 3'600'000);
        QVERIFY(noted(1).end <= leftAt && noted(5).firstRevision == 0);
        QVERIFY(noted(1).endTimeCertainty() == TimelineEvent::Ending::OrLater);
        QCOMPARE(c->timeline->observedSpans().size(), 2);
    }

    void theClockIsSet_data()
    {
        QTest::addColumn<qint64>("leap");
        QTest::newRow("forward") << qint64(3'600'000);
        QTest::newRow("back") << qint64(-3'600'000);
    }
    void theClockIsSet()
    {
        QFETCH(qint64, leap);
        c->now.wall += leap;
        const qint64 electedAt = c->now.wall;
        c->elect(2);
        c->run(4);
        QCOMPARE(told(), u"leader m2"_s);
        QVERIFY(noted(0).earliest > 0 && noted(0).earliest <= electedAt && electedAt <= noted(0).latest);
        QCOMPARE(c->timeline->observedSpans().size(), 2);
        QVERIFY(SavedTimeline::fromBytes(SavedTimeline{.contents = c->timeline->contents()}.toBytes()));
    }

    void figuresHaveGapsWhereNothingIsKnown()
    {
        c->revision += 500;
        c->run();
        c->servers[1].answers = false;
        c->run(3);
        c->servers[1].answers = true;
        c->run(2);
        const std::vector<TimelineChart> charts =
            c->timeline->charts({c->now.wall - 60'000, c->now.wall}, 100);
        QCOMPARE(charts.size(), 7);
        QVERIFY(charts[0].kind == TimelineChart::Kind::DatabaseSize && charts[0].limit == 1'000'000);
        const auto gapsIn = [](const TimelineChart::Line &line) {
            int gaps = 0;
            for (size_t i = 1; i < line.points.size(); ++i)
                gaps += line.points[i - 1].span.end != line.points[i].span.begin ? 1 : 0;
            return gaps;
        };
        QVERIFY(gapsIn(charts[0].lines.at(0)) == 0 && gapsIn(charts[0].lines.at(1)) == 1);
        QVERIFY(charts[1].kind == TimelineChart::Kind::Writes);
        QCOMPARE(std::ranges::max(charts[1].lines.at(0).points, {}, &TimelineChart::Point::value).value, 100);
    }

    void aWeekIsKeptWithItsPeaks()
    {
        const qint64 begin = c->timeline->observedSpans().front().begin;
        c->revision += 5'000;
        c->run(8 * 17'280);
        size_t points = 0;
        for (const TimelineContents::Series &series : c->timeline->contents().series)
            points += series.line.points.capacity();
        QVERIFY(points * sizeof(TimelineChart::Point) < 3'000'000);

        QElapsedTimer clock;
        clock.start();
        const std::vector<TimelineChart> charts = c->timeline->charts({begin, c->now.wall}, 500);
        qInfo("the charts of eight days took %lld µs", clock.nsecsElapsed() / 1'000);
        const std::vector<TimelineChart::Point> &writes = charts.at(1).lines.at(0).points;
        QVERIFY(writes.size() > 400 && writes.size() <= 502);
        QVERIFY(writes.front().span.begin <= begin + 5'000 && writes.front().value == 1'000);
        QCOMPARE(
            c->timeline->charts({c->now.wall - 3'600'000, c->now.wall}, 2'000).at(1).lines[0].points.size(),
            720);
        QCOMPARE(told(), u""_s);
    }

    void theOldestEventsLeaveButNotThoseThatGoOn()
    {
        Timeline &timeline = *c->timeline;
        const quint64 ongoing = timeline.add({.latest = 1, .isOngoing = true});
        for (qint64 time = 2; time < qint64(Timeline::maxEvents) + 6; ++time)
            timeline.add({.latest = time});
        QVERIFY(timeline.events().size() == Timeline::maxEvents && timeline.droppedEvents() == 5);
        QVERIFY(noted(0).id == ongoing && noted(1).latest == 7);
        timeline.update({.id = ongoing, .latest = 8});
        QVERIFY(noted(2).id == ongoing);
        timeline.remove(ongoing);
        QVERIFY(!timeline.find(ongoing));
    }

    void burstsDoNotPushOutTheEventsOfTheCluster()
    {
        c->elect(2);
        c->run();
        for (size_t i = 0; i < Timeline::maxEvents + 5; ++i)
            c->timeline->add(
                {.kind = Kind::Burst, .source = TimelineEvent::Source::Watch, .latest = c->now.wall});
        QCOMPARE(told(), u"leader m2"_s);
        QCOMPARE(c->timeline->droppedEvents(), 6);
    }
};

ETCDSCOPE_TEST_MAIN(TestClusterObserver, QCoreApplication)
#include "tst_clusterobserver.moc"
