// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/feed/watchlag.h"
#include "core/keys/index/keyindex.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/testclass.h"

#include <QSignalSpy>
#include <QTest>
#include <QTimer>

using namespace etcdscope;

namespace {

constexpr int lagPatience = 60'000;

/// A feed on a scripted store, which reports its revision as a session would.
struct ReportedFeed
{
    ScriptedKeyStore store;
    KeyIndex index;
    LiveFeed feed{store, index};
    QTimer reports;
    qint64 revision = 10;

    [[nodiscard]] bool goLive(const KeyRange &range)
    {
        QObject::connect(&reports, &QTimer::timeout, &feed, [this] { feed.noteStorePosition({revision}); });
        reports.start(100);
        feed.start(range);
        if (!answerListing() || !store.changes())
            return false;
        store.changes()->open(revision);
        return feed.isCurrent();
    }

    /// Waits for a listing, and answers with one key that was written at `keyRevision`.
    [[nodiscard]] bool answerListing(qint64 keyRevision = 2)
    {
        if (!QTest::qWaitFor([this] { return feed.isReading() && store.listing(); }, lagPatience))
            return false;
        store.listing()->at = {revision};
        store.listing()->give({{"/a/1", keyRevision}});
        store.listing()->end(1);
        return QTest::qWaitFor([this] { return feed.position().value == revision; }, lagPatience);
    }

    /// The store makes 1,000 revisions, and the response with them does not come to its end.
    void beginLongResponse()
    {
        store.changes()->underWay = {{revision + 1}, {revision + 1}};
        revision += 1'000;
    }
};

} // namespace

class TestWatchLag : public QObject
{
    Q_OBJECT

private slots:
    void agesCountFromTheFirstReport()
    {
        PositionAges ages;
        ages.addReport({10}, 1'000);
        ages.addReport({10}, 3'000);
        ages.addReport({20}, 5'000);
        QCOMPARE(ages.ageOf({7}, 6'000), 5'000);
        QCOMPARE(ages.ageOf({10}, 6'000), 5'000);
        QCOMPARE(ages.ageOf({11}, 6'000), 1'000);
        QCOMPARE(ages.ageOf({21}, 6'000), 0);
        ages.addReport({15}, 7'000); // of a restored backup
        QCOMPARE(ages.ageOf({20}, 8'000), 0);
    }

    void oneStallIsNoLag()
    {
        WatchLag lag;
        for (qint64 i = 0; i < 100; ++i)
            lag.addChangeAge(30'000, {i}, 50'000 + i);
        lag.addChangeAge(10, {100}, 51'500);
        QCOMPARE(lag.milliseconds(), 0);
        lag.clearIfExpired(52'500, false);
        lag.addChangeAge(30'000, {101}, 90'000);
        QCOMPARE(lag.milliseconds(), 0);
    }

    void lateChangesAreALagUntilTheyEnd()
    {
        WatchLag lag;
        lag.addChangeAge(4'500, {100}, 10'000);
        lag.addChangeAge(5'000, {105}, 11'000);
        QCOMPARE(lag.milliseconds(), 5'000);
        QCOMPARE(lag.revisionsPerSecond(), 5.0);
        QCOMPARE(lag.timeToReach({155}), 10'000);
        lag.addChangeAge(3'000, {106}, 12'000);
        lag.addChangeAge(0, {155}, 12'100); // of another range
        lag.clearIfExpired(13'000, false);
        QCOMPARE(lag.milliseconds(), 3'000);
        lag.clearIfExpired(18'000, true);
        QCOMPARE(lag.milliseconds(), 3'000);
        lag.clearIfExpired(18'000, false);
        QCOMPARE(lag.milliseconds(), 0);
    }

    void onlyAWatchThatMissesChangesIsBehind()
    {
        ReportedFeed quiet;
        ReportedFeed inNamespace;
        ReportedFeed stalled;
        ReportedFeed flooded;
        QVERIFY(quiet.goLive(KeyRange::prefix("/a/")) && inNamespace.goLive(KeyRange::all()));
        QVERIFY(stalled.goLive(KeyRange::all()) && flooded.goLive(KeyRange::prefix("/a/")));
        quiet.revision = inNamespace.revision = stalled.revision = 500;
        flooded.beginLongResponse();

        QTRY_COMPARE_WITH_TIMEOUT(inNamespace.store.watches.size(), size_t(2), lagPatience);
        inNamespace.store.changes()->open(500);
        QTRY_COMPARE_WITH_TIMEOUT(stalled.store.watches.size(), size_t(2), lagPatience);
        stalled.store.changes()->open(500);
        stalled.store.changes()->give({{"/a/2", 11}});

        QTRY_VERIFY_WITH_TIMEOUT(flooded.feed.lag().isBehind() && !stalled.feed.isCurrent(), lagPatience);
        QCOMPARE(flooded.feed.state(), LiveFeed::State::Live); // only a remote link is polled
        QVERIFY(!flooded.feed.isCurrent());
        QVERIFY(!quiet.feed.lag().isBehind());
        QCOMPARE(quiet.store.watches.size(), size_t(1));

        flooded.store.changes()->underWay = {};
        flooded.store.changes()->give({{"/a/2", 11}});
        QTRY_VERIFY_WITH_TIMEOUT(flooded.feed.isCurrent(), lagPatience);

        QTRY_COMPARE_WITH_TIMEOUT(stalled.feed.state(), LiveFeed::State::Reconnecting, lagPatience);
        QVERIFY(stalled.feed.staleFor() > 10'000);
        QTRY_VERIFY_WITH_TIMEOUT(inNamespace.feed.isCurrent(), lagPatience);
        QCOMPARE(inNamespace.store.watches.size(), size_t(2));
    }

    void aRemoteBacklogIsPolledUntilTheWritesEnd()
    {
        ReportedFeed one;
        one.store.link = {.roundTrip = 300, .bytesPerSecond = 250'000, .isRemote = true};
        QVERIFY(one.goLive(KeyRange::all()));
        const QSignalSpy compacted(&one.feed, &LiveFeed::gapBridged);
        one.beginLongResponse();
        QTRY_VERIFY_WITH_TIMEOUT(one.feed.isOverloaded(), lagPatience);
        QVERIFY(one.store.listing()->query.keysOnly && !one.store.changes());

        for (int poll = 0; poll < 2; ++poll) {
            one.revision += 1'000;
            QVERIFY(one.answerListing(one.revision));
            QVERIFY(one.feed.isOverloaded() && !one.feed.isCurrent() && !one.store.changes());
        }
        QVERIFY(one.answerListing(one.revision));
        QTRY_VERIFY_WITH_TIMEOUT(one.store.changes(), lagPatience);
        QCOMPARE(one.store.changes()->query.since.value, one.revision);
        one.store.changes()->open(one.revision);
        QVERIFY(one.feed.isCurrent() && !one.feed.isPolling());
        QVERIFY(compacted.isEmpty());
    }

    void aBacklogOfALongListingIsNotCurrent()
    {
        ReportedFeed one;
        one.feed.start(KeyRange::all());
        QTRY_VERIFY_WITH_TIMEOUT(one.feed.staleFor() > 4'000, lagPatience);
        QVERIFY(one.answerListing());
        one.feed.noteStorePosition({12});
        one.store.changes()->open(12);
        QVERIFY(one.feed.lag().isCatchingUp() && !one.feed.isCurrent());
        one.store.changes()->give({{"/a/2", 11}, {"/a/2", 12}});
        QTRY_VERIFY_WITH_TIMEOUT(one.feed.isCurrent(), lagPatience);
    }
};

ETCDSCOPE_TEST_MAIN(TestWatchLag, QCoreApplication)
#include "tst_watchlag.moc"
