// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/sessionusage.h"
#include "core/apps/tables/foldertable.h"
#include "core/edit/writes/bulk/bulktargets.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/uploadwindow.h"
#include "core/keys/feed/rangescan.h"
#include "core/keys/feed/readretry.h"
#include "tests/integration/slowlink/remotecluster.h"
#include "tests/support/putonstage.h"
#include "tests/support/scriptedkeystore.h"

#include <QElapsedTimer>
#include <QSet>
#include <QSignalSpy>

namespace etcdscope {

namespace {

/// With ETCDSCOPE_SLOW_TESTS, the tests that print ratios use link B and more data.
bool isFullSize()
{
    return qEnvironmentVariableIsSet("ETCDSCOPE_SLOW_TESTS");
}

/// Lets a full window of transactions cross a link again and again, and returns how long the last one took.
qint64 settledTime(UploadWindow &window, qint64 baseTime, qint64 bytesPerSecond)
{
    qint64 time = 0;
    for (int round = 0; round < 30; ++round) {
        time = std::max(baseTime, window.maxBytesInFlight() * 1'000 / bytesPerSecond);
        window.recordResponseTime(window.maxBytesInFlight(), time);
    }
    return time;
}

} // namespace

/// Writes and reads of many keys over a slow link. Times are only printed.
class TestSlowBulk final : public QObject
{
    Q_OBJECT

private slots:
    void init() { m_cluster = std::make_unique<RemoteCluster>(); }
    void cleanup() { m_cluster.reset(); }

    void uploadWindowFollowsTheLink();
    void onlyRemoteReadsWithProgressAreRetried();
    void renameTakesSmallTransactions();
    void whatFitsStaysOneTransaction();
    void longReadsGoOnAfterABrokenConnection();
    void aScanAsksForLessWhenItsPartsQueue();
    void valuesAreNotScannedUnasked();

private:
    [[nodiscard]] std::shared_ptr<const BulkPlan> planOf(const QByteArray &folder) const;

    std::unique_ptr<RemoteCluster> m_cluster;
};

/// Null if the keys could not be read.
std::shared_ptr<const BulkPlan> TestSlowBulk::planOf(const QByteArray &folder) const
{
    const auto preview =
        m_cluster->keys().bulk().preview(BulkScope({BulkPart::directory(folder, '/')}), BulkKind::Rename);
    preview->start();
    const bool hasEnded =
        QTest::qWaitFor([&] { return preview->state() != BulkPreview::State::Reading; }, 120'000);
    return hasEnded && preview->state() == BulkPreview::State::Ready ? preview->plan() : nullptr;
}

void TestSlowBulk::uploadWindowFollowsTheLink()
{
    UploadWindow window({.roundTrip = 300, .bytesPerSecond = 5'000'000, .isRemote = true});
    QCOMPARE(window.maxBytesInFlight(), 150'000); // fast downloads promise nothing
    QCOMPARE(settledTime(window, 300, 2'500'000), 600);
    QCOMPARE(window.maxBytesInFlight(), 1'500'000);
    QCOMPARE(settledTime(window, 300, 100'000), 600);
    QCOMPARE(window.maxBytesInFlight(), 60'000);
    window.recordResponseTime(100, 300);
    QCOMPARE(window.maxBytesInFlight(), 60'000);

    UploadWindow slowDisk({.roundTrip = 20, .isRemote = true});
    QVERIFY(settledTime(slowDisk, 400, 1'000'000) >= 499);
    QVERIFY(slowDisk.maxBytesInFlight() >= 499'000);
}

void TestSlowBulk::onlyRemoteReadsWithProgressAreRetried()
{
    const Error broken{.kind = ErrorKind::Network};
    ReadRetry retry;
    QVERIFY(!retry.pauseAfter(broken));
    retry.recordReceivedKeys({});
    QVERIFY(!retry.pauseAfter(broken));
    for (int progress = 0; progress < 2; ++progress) {
        retry.recordReceivedKeys({.roundTrip = 100, .isRemote = true});
        QVERIFY(!retry.pauseAfter({.kind = ErrorKind::Compacted}));
        QVERIFY(!retry.pauseAfter({.kind = ErrorKind::Protocol, .fate = RequestFate::MaybeSent}));
        for (int attempt = 0; attempt < 6; ++attempt)
            QVERIFY(retry.pauseAfter(broken));
        QVERIFY(!retry.pauseAfter(broken));
    }
}

void TestSlowBulk::renameTakesSmallTransactions()
{
    const int count = isFullSize() ? 600 : 200;
    const int roundTrip = isFullSize() ? 300 : 100;
    const int megabits = isFullSize() ? 2 : 8;
    QVERIFY(m_cluster->start());
    QVERIFY(m_cluster->fill("/old/", count, 8'192));
    QVERIFY(m_cluster->fill("/small/", 1, 1)); // a new watch repeats the newest revision
    QVERIFY(m_cluster->connectRemote(roundTrip, megabits));

    QElapsedTimer clock;
    clock.start();
    const auto plan = planOf("/old/");
    QVERIFY(plan);
    const BulkMapping mapping = BulkMapping::renamed("/old/", "/new/");
    BulkTargets targets(m_cluster->store(), plan, mapping);
    const QSignalSpy checked(&targets, &BulkTargets::finished);
    targets.start();
    ETCDSCOPE_SOON(!checked.isEmpty());
    const qint64 previewTime = clock.elapsed();

    const RequestWaves requests(*m_cluster->session, {"Txn"});
    const BulkRun &run = *m_cluster->keys().bulk().copy(plan, mapping, BulkKind::Rename, {}, false);
    qint64 longestClick = 0;
    while (run.isActive() && !clock.hasExpired(200'000)) {
        const qint64 began = clock.elapsed();
        QVERIFY(awaited(m_cluster->store().get("/click", {.deadline = 60'000})).ok());
        longestClick = std::max(longestClick, clock.elapsed() - began);
    }
    const double crossing = count * 8'192.0 * 8 / megabits / 1'000;
    qInfo("rename of %d keys: %.2f crossings, %.2f of them for the preview; %d transactions; the longest "
          "click took %.1f round trips",
          count, double(clock.elapsed()) / crossing, double(previewTime) / crossing, requests.sent,
          double(longestClick) / roundTrip);
    QCOMPARE(run.count(KeyOutcome::Done), count);
    QCOMPARE(requests.failed, 0);
    QVERIFY(requests.sent > 2 * targets.steps());
    const auto last = awaited(m_cluster->local().keys().store().get(RemoteCluster::name("/new/", count - 1)));
    QVERIFY(last.ok() && last->entry);
    QCOMPARE(last->entry->value, RemoteCluster::noise(8'192, count - 1));
}

void TestSlowBulk::whatFitsStaysOneTransaction()
{
    QVERIFY(m_cluster->start());
    QVERIFY(m_cluster->fill("/old/", 40, 8'192));
    QVERIFY(m_cluster->connectRemote(100, 8));
    KeySpace &keys = m_cluster->keys();
    const auto plan = planOf("/old/");
    QVERIFY(plan);
    const BulkRun &run =
        *keys.bulk().copy(plan, BulkMapping::renamed("/old/", "/new/"), BulkKind::Rename, {}, true);
    ETCDSCOPE_SOON(!run.isActive());
    QCOMPARE(run.count(KeyOutcome::Done), 40);
    QCOMPARE(run.position().value, plan->position().value + 1);

    const auto stage = [&keys](int first, int last) {
        std::vector<Write> writes;
        for (int i = first; i < last; ++i)
            writes.push_back(Write::create(RemoteCluster::name("/staged/", i), QByteArray(100'000, 'x')));
        putOnStage(keys, writes);
    };
    stage(0, 14);
    QCOMPARE(keys.apply().parts(), 1);
    stage(14, 28);
    QVERIFY(keys.apply().parts() > 2); // two would do for the server
}

void TestSlowBulk::longReadsGoOnAfterABrokenConnection()
{
    constexpr int count = 12'000;
    m_cluster->breaksLater = true;
    QVERIFY(m_cluster->start());
    QVERIFY(m_cluster->fill("/data/", count, 100));
    QVERIFY(m_cluster->prepareRemote(60, 20, true));
    TcpRelay &relay = *m_cluster->relay;
    int connections = 0;
    const auto breakAfter = [&](qint64 bytes) {
        connections = relay.acceptedConnections();
        relay.dropAfterBytesToClient(bytes);
    };

    breakAfter(25'000);
    m_cluster->session->open();
    ETCDSCOPE_SOON(m_cluster->session->firstLink() &&
                   m_cluster->keys().feed().state() == LiveFeed::State::Live);
    QCOMPARE(m_cluster->keys().index().keyCount(), count);
    QVERIFY(relay.acceptedConnections() > connections + 1);

    RangeScan scan(m_cluster->store(), m_cluster->keys().index(), RangeScan::Consistency::OnePosition);
    QByteArrayList names;
    std::optional<Error> failure;
    connect(&scan, &RangeScan::received, this, [&names](const EntryBatch &batch) {
        for (qsizetype i = 0; i < batch.size(); ++i)
            names += batch.key(i).toByteArray();
    });
    connect(&scan, &RangeScan::finished, this,
            [&failure](const std::optional<Error> &error) { failure = error; });
    breakAfter(900'000);
    scan.start(KeyRange::all());
    ETCDSCOPE_SOON(!scan.isActive());
    QVERIFY2(!failure, qPrintable(failure.value_or(Error()).toString()));
    QVERIFY(relay.acceptedConnections() > connections);
    QCOMPARE(names.size(), count);
    QCOMPARE(QSet(names.cbegin(), names.cend()).size(), count);

    breakAfter(900'000);
    const auto plan = planOf("/data/");
    QVERIFY(plan);
    QVERIFY(relay.acceptedConnections() > connections);
    QCOMPARE(plan->size(), quint32(count));
    for (int i = 0; i < count; ++i)
        QCOMPARE(plan->key(quint32(i)).toByteArray(), RemoteCluster::name("/data/", i));
}

void TestSlowBulk::aScanAsksForLessWhenItsPartsQueue()
{
    constexpr int count = 1'000;
    QVERIFY(m_cluster->start());
    QVERIFY(m_cluster->fill("/data/", count, 1));
    QVERIFY(m_cluster->connectRemote(10, 20));
    const KeyIndex &index = m_cluster->keys().index();
    ETCDSCOPE_SOON(index.keyCount() == count);

    // Returns the keys of the part that is requested after the first, of 100 keys, has arrived late.
    const auto nextPartSize = [&index](const LinkSpeed &link) {
        ScriptedKeyStore store;
        store.can.pages = true;
        store.link = link;
        RangeScan scan(store, index, RangeScan::Consistency::Newest);
        scan.start(KeyRange::all());
        const size_t next = store.listings.size();
        QTest::qWait(500);
        for (int i = 0; i < 100; ++i) {
            Entry entry;
            entry.key = RemoteCluster::name("/data/", i);
            entry.value = QByteArray(1'000, 'v');
            store.listings.front()->giveEntry(entry);
        }
        store.listings.front()->end(100);
        int keys = 0;
        for (int i = 0; i < count; ++i)
            keys += store.listings.at(next)->query.range.contains(RemoteCluster::name("/data/", i)) ? 1 : 0;
        return keys;
    };
    QCOMPARE(nextPartSize({}), 200);
    const int paced = nextPartSize({.roundTrip = 10, .bytesPerSecond = 4'000'000, .isRemote = true});
    QVERIFY2(paced > 0 && paced <= 25, qPrintable(QString::number(paced)));
}

void TestSlowBulk::valuesAreNotScannedUnasked()
{
    QVERIFY(m_cluster->start());
    QVERIFY(m_cluster->fill("/data/", 750, 8'192));
    QVERIFY(m_cluster->fill("/small/", 1, 1)); // a new watch repeats the newest revision
    ETCDSCOPE_SOON(m_cluster->local().pulse().status().value_or(MemberStatus()).databaseInUse > 6'000'000);
    QVERIFY(m_cluster->connectRemote(50, 2));

    SessionUsage usage(*m_cluster->session);
    QVERIFY(usage.estimateDurationIfSlow() > 10'000);
    usage.refreshIfStale();
    usage.refreshIfQuick();
    QVERIFY(!usage.survey());
    usage.refresh();
    QVERIFY(usage.survey() && usage.survey()->isActive());
    usage.survey()->stop();

    FolderTable table(m_cluster->keys());
    QElapsedTimer clock;
    clock.start();
    table.open({.prefix = "/data/"});
    ETCDSCOPE_SOON(!table.isReading());
    qInfo("a table of 6 MB on 2 Mbit/s read %lld rows by itself, in %lld ms",
          qint64(table.contents()->rows.size()), clock.elapsed());
    QVERIFY(!table.error());
    QVERIFY(!table.contents()->rows.empty());
    QVERIFY(table.canReadMore());
}

} // namespace etcdscope

using etcdscope::TestSlowBulk;
ETCDSCOPE_ETCD_TEST_MAIN(TestSlowBulk, QCoreApplication)
#include "tst_slowbulk.moc"
