// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/logreplay.h"
#include "core/analysis/datadir/replay/storedmessage.h"
#include "tests/support/madelog.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"
#include "tests/unit/analysis/datadir/madereplay.h"
#include "tests/unit/analysis/datadir/replayedtext.h"

#include <QTest>

#include <array>

namespace etcdscope::testing::replayed {

/// What real members do is in tst_killedmembers. Here are the logs that they do not write on demand.
class TestLogReplay : public QObject
{
    Q_OBJECT

    using Apply = RecoveryChoice::Apply;
    using Stop = LogReplay::Stop;

    /// A letter for each entry from this index on: Changed, No change, Refused.
    static QByteArray effectsOf(const Replay &run, qint64 index)
    {
        QByteArray letters;
        for (; const auto outcome = run.replay->outcomeOf(index); ++index)
            letters += std::array{'?', 'C', 'N', 'R'}[size_t(outcome->effect)];
        return letters;
    }

    /// Has applied index 10. "old" is from before a gap, and "new" from after it.
    static Replay damagedDatabase()
    {
        Replay run;
        run.contents->append({.key = "old", .modRevision = 2, .createRevision = 2, .version = 1});
        run.contents->append({.key = "new", .modRevision = 5, .createRevision = 3, .version = 2});
        run.contents->facts.appliedIndex = 10;
        run.contents->facts.loss = DatabaseLoss{.uncertainUpTo = 4, .gaps = {{3, 4}}};
        return run;
    }

private slots:
    void requests_data()
    {
        using made::put;
        using made::request;
        QTest::addColumn<QByteArrayList>("before");
        QTest::addColumn<QByteArrayList>("entries");
        QTest::addColumn<QByteArray>("effects");
        QTest::addColumn<QByteArray>("keys");
        QTest::addColumn<int>("stop");
        const auto row = [](const char *name, const QByteArrayList &before, const QByteArrayList &entries,
                            const QByteArray &effects, const QByteArray &keys, Stop stop = Stop::None) {
            QTest::newRow(name) << before << entries << effects << keys << int(stop);
        };
        const QByteArray putA = then(2, putBody("a", "1"));

        row("a key begins anew", {},
            {put("a", "1"), put("a", "2"), made::deletion("a"), made::deletion("a"), put("a", "")}, "CCCNC",
            "a= c5 m5 v1");
        row("value and lease are kept", {grant(7)},
            {request(4, bytes(1, "a") + number(5, 1)), request(4, putBody("a", "1", 8)),
             request(4, putBody("a", "1", 7)), request(4, bytes(1, "a") + number(5, 1) + number(6, 1))},
            "RRCC", "a=1 c2 m3 v2 l7");
        row("a lease takes its current keys",
            {grant(7), request(4, putBody("a", "1", 7)), request(4, putBody("b", "1", 7))},
            {grant(7), put("b", "2"), revoke(7), revoke(7)}, "RCCR", "b=2 c3 m4 v2");
        row("a nested comparison sees the former keys", {},
            {request(6, putA + then(4, ifValue("a", "1") + then(2, putBody("b", "yes")) +
                                           otherwise(2, putBody("b", "no"))))},
            "C", "a=1 c2 m2 v1, b=no c2 m2 v1");
        row("one bad step refuses all", {}, {request(6, putA + then(2, putBody("b", "1", 9)))}, "R", "");
        row("no space", {put("a", "1"), alarm(1, true)},
            {put("b", "1"), grant(1), request(6, otherwise(2, putBody("b", "1"))), made::deletion("a"),
             alarm(1, false), put("b", "2")},
            "RRRCNC", "b=2 c4 m4 v1");
        row("corrupt", {put("a", "1"), alarm(2, true)}, {made::deletion("a"), request(7, number(1, 2))}, "RR",
            "a=1 c2 m2 v1");
        row("compactions", {put("a", "1")},
            {request(7, number(1, 3)), request(7, number(1, 2)), request(7, number(1, 2))}, "RNR",
            "a=1 c2 m2 v1");
        row("permissions", accounts(),
            {from("alice", 7, 4, putBody("b", "1")), from("root", 6, 4, putBody("b", "1")), put("b", "1"),
             from("alice", 7, 5, bytes(1, "a") + bytes(2, "c")), from("alice", 7, 1011, {}),
             from("alice", 7, 4, putBody("a", "1"))},
            "RRRRRC", "a=1 c2 m2 v1");

        row("unknown request", {}, {put("a", "1"), request(77, {}), put("b", "1")}, "C", "a=1 c2 m2 v1",
            Stop::UnknownRequest);
        const QByteArray futureRange = request(6, putA + then(1, bytes(1, "a") + number(4, 99)));
        const QByteArray nestedDenied = from("alice", 7, 6, then(4, then(2, putBody("b", "1"))));
        row("a bad range in 3.6", {version("3.6.0")}, {futureRange, put("b", "1")}, "", "",
            Stop::DependsOnServer);
        row("a bad range in 3.7", {version("3.7.0")}, {futureRange}, "R", "");
        row("a bad range where nothing changes", {}, {request(6, then(1, bytes(1, "a") + number(4, 99)))},
            "N", "");
        row("nested denial in 3.5", accounts() << version("3.5.0"), {nestedDenied}, "", "",
            Stop::DependsOnServer);
        row("nested denial in 3.7", accounts() << version("3.7.0"), {nestedDenied}, "R", "");
        row("nested put without space", {alarm(1, true)}, {request(6, then(4, putA))}, "", "",
            Stop::DependsOnServer);
        row("denial during an alarm in 3.5",
            QByteArrayList{put("b", "1"), version("3.5.0"), alarm(1, true)} + accounts(),
            {from("alice", 7, 5, bytes(1, "b"))}, "", "b=1 c2 m2 v1", Stop::DependsOnServer);
    }
    void requests()
    {
        QFETCH(QByteArrayList, before);
        QFETCH(QByteArrayList, entries);
        const Replay run = Replay().run(logOf(before + entries));
        QTEST(effectsOf(run, before.size() + 1), "effects");
        QTEST(keyLines(*run.contents).join(", "), "keys");
        QTEST(int(run.all().stop), "stop");
        QCOMPARE(run.all().isCutShort, run.all().stop != Stop::None);
        QCOMPARE(run.all().keys, keyLines(*run.contents).size());
        QCOMPARE(run.all().revision, run.contents->facts.position.value);
    }

    void onlyTheChosenRequestsAreApplied()
    {
        const made::Log log =
            logOf({made::put("a", "1"), grant(7), made::put("b", "2"), revoke(7), alarm(1, true)}, 1, 2);
        const Replay none = Replay().run(log, Apply::None);
        QCOMPARE(none.contents->log.size(), 0);
        QVERIFY(none.contents->records.empty());
        QCOMPARE(none.replay->resultOfApplying(Apply::Agreed).requests, 2);
        QCOMPARE(none.all().keys, 2);
        QCOMPARE(none.replay->outcomeOf(3)->revision, 3);

        const Replay agreed = Replay().run(log, Apply::Agreed);
        QCOMPARE(keyLines(*agreed.contents), QByteArrayList{"a=1 c2 m2 v1"});
        QCOMPARE(agreed.contents->leases.at(7).granted, 60);
        QCOMPARE(agreed.contents->facts.appliedIndex, 2);
        QCOMPARE(agreed.contents->facts.appliedRequests, 2);
        QVERIFY(agreed.contents->facts.alarms.empty());
        QCOMPARE(agreed.contents->file.size(), 0);

        const Replay all = Replay().run(log);
        QVERIFY(all.contents->leases.empty());
        QCOMPARE(all.contents->facts.alarms.size(), 1);
    }

    void valuesAreReadFromSeveralSegments()
    {
        made::Log log = logOf({made::put("a", "first")});
        log.cut();
        log.entry(2, 2, made::request(6, ifValue("a", "first") + then(2, putBody("b", "second"))));
        QCOMPARE(keyLines(*Replay().run(log).contents),
                 (QByteArrayList{"a=first c2 m2 v1", "b=second c3 m3 v1"}));
    }

    void agreedIndex_data()
    {
        QTest::addColumn<QByteArrayList>("entries");
        QTest::addColumn<int>("commit");
        QTest::addColumn<int>("agreed");
        const QByteArray first = memberChange(0, self);
        const QByteArray put = made::put("a", "1");
        QTest::newRow("one voter") << QByteArrayList{first, put, put} << 1 << 3;
        QTest::newRow("two voters") << QByteArrayList{first, memberChange(0, 2), put} << 2 << 2;
        QTest::newRow("a voter joins") << QByteArrayList{first, put, memberChange(0, 2), put} << 1 << 3;
        QTest::newRow("a learner is promoted")
            << QByteArrayList{first, memberChange(3, 2), put, memberChange(0, 2, true), put} << 1 << 4;
        QTest::newRow("the other has left")
            << QByteArrayList{first, memberChange(0, 2), memberChange(1, 2), put} << 3 << 4;
        QTest::newRow("the other may have left")
            << QByteArrayList{first, memberChange(0, 2), memberChange(1, 2), put} << 2 << 2;
        QTest::newRow("it is the learner")
            << QByteArrayList{memberChange(0, 2), memberChange(3, self), put} << 2 << 2;
    }
    void agreedIndex()
    {
        QFETCH(QByteArrayList, entries);
        QFETCH(int, commit);
        QFETCH(int, agreed);
        const Replay run = Replay().run(logOf(entries, 1, commit), Apply::Agreed);
        QCOMPARE(run.replay->committedIndex(), agreed);
        QCOMPARE(run.contents->facts.appliedIndex, agreed);
        QVERIFY(!run.replay->resultOfApplying(Apply::Agreed).isCutShort);
    }

    void databaseNamesTheVotersOfAShortLog()
    {
        for (const bool isAlone : {true, false}) {
            Replay run;
            run.contents->facts.appliedIndex = 10;
            QVERIFY(run.contents->addRecord("members", QByteArray::number(self, 16), "{}"));
            QVERIFY(run.contents->addRecord("members", "2", isAlone ? R"({"isLearner":true})" : "{}"));
            run.run(logOf({made::put("a", "1"), made::put("a", "2")}, 10, 10));
            QCOMPARE(run.replay->committedIndex(), isAlone ? 11 : 10);
        }
    }

    void overwrittenEntryNeverHappened()
    {
        made::Log log = logOf({made::put("a", "1"), made::put("lost", "1")}, 1, 1);
        log.entry(2, 3, made::put("b", "1"));
        QCOMPARE(keyLines(*Replay().run(log).contents), (QByteArrayList{"a=1 c2 m2 v1", "b=1 c3 m3 v1"}));
    }

    void stopsWhereTheLogDoes()
    {
        const Replay late = Replay().run(logOf({made::put("a", "1")}, 5));
        QCOMPARE(late.replay->resultOfApplying(Apply::Agreed).requests, 0);
        QCOMPARE(int(late.replay->resultOfApplying(Apply::Agreed).stop), int(Stop::MissingEntries));

        made::Log log = logOf({made::put("a", "1"), made::put("b", "flipped"), made::put("c", "1")});
        log.segments.last().replace("flipped", "flapped");
        const Replay damaged = Replay().run(log);
        QCOMPARE(keyLines(*damaged.contents), QByteArrayList{"a=1 c2 m2 v1"});
        QCOMPARE(int(damaged.all().stop), int(Stop::DamagedLog));
    }

    void damagedDatabaseGivesOnlyWhatIsCertain()
    {
        const QByteArrayList unknowable{made::put("old", "1"), made::put("absent", "1"),
                                        made::deletion("old"), made::deletion("new", "nex"),
                                        made::request(6, ifValue("absent", ""))};
        for (const QByteArray &entry : unknowable) {
            const Replay run = damagedDatabase().run(logOf({made::put("new", "1"), entry}, 11));
            QCOMPARE(changeLines(*run.contents, 5), QByteArrayList{"new=1 c3 m6 v3"});
            QCOMPARE(int(run.all().stop), int(Stop::DamagedDatabase));
        }
        Replay withoutEnd = damagedDatabase();
        withoutEnd.contents->facts.loss->isEndLost = true;
        QCOMPARE(withoutEnd.run(logOf({made::put("new", "1")}, 11)).all().requests, 0);
        Replay withoutIndex = damagedDatabase();
        withoutIndex.contents->facts.appliedIndex = 0;
        QCOMPARE(int(withoutIndex.run(logOf({made::put("new", "1")})).all().stop), int(Stop::UnknownStart));
    }

    void clearPasswordIsNotKept()
    {
        const Replay run = Replay().run(logOf(accounts()));
        QVERIFY(run.contents->accounts.isEnabled);
        QCOMPARE(run.contents->accounts.rolesOf("alice"), QByteArrayList{"app"});
        QCOMPARE(run.replay->usersWithoutPassword(), QByteArrayList{"alice"});
        const auto &users = run.contents->records.at("authUsers");
        QCOMPARE(StoredMessage::read(users.at("root"))->bytes(2), "hash");
        QVERIFY(!users.at("alice").contains("secret"));
    }

    void checkpointIsStored()
    {
        const Replay run =
            Replay().run(logOf({grant(7), made::request(11, bytes(1, number(1, 7) + number(2, 12)))}));
        QCOMPARE(run.contents->records.at("lease").at(storedNumber(7)),
                 number(1, 7) + number(2, 60) + number(3, 12));
    }

    void canBeCancelled()
    {
        SnapshotProgress progress;
        progress.stop = stoppedToken();
        QVERIFY(
            !LogReplay::run(*logOf({made::put("a", "1")}).read(), *Replay().contents, Apply::All, progress));
    }
};

} // namespace etcdscope::testing::replayed

using etcdscope::testing::replayed::TestLogReplay;
ETCDSCOPE_TEST_MAIN(TestLogReplay, QCoreApplication)
#include "tst_logreplay.moc"
