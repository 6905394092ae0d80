// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/rangescan.h"

#include "core/keys/index/keyindex.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <algorithm>

using namespace etcdscope;

namespace {

/// Scans at one position, without an index, a store that has streams.
struct StreamedScan
{
    ScriptedKeyStore store;
    KeyIndex index;
    RangeScan scan{store, index, RangeScan::Consistency::OnePosition};
    QByteArrayList received;
    bool hasSucceeded = false;

    explicit StreamedScan(const LinkSpeed &link = {})
    {
        store.can.streams = true;
        store.link = link;
        QObject::connect(&scan, &RangeScan::received, &scan, [this](const EntryBatch &batch) {
            for (qsizetype i = 0; i < batch.size(); ++i)
                received += batch.key(i).toByteArray();
        });
        QObject::connect(&scan, &RangeScan::finished, &scan,
                         [this](const std::optional<Error> &error) { hasSucceeded = !error; });
        scan.start(KeyRange::all(), {10});
    }

    /// Answers all requests, in their order, as a server with these keys would.
    void serve(const QByteArrayList &keys, const QByteArray &value)
    {
        for (size_t i = 0; i < store.listings.size(); ++i) { // the list grows
            ScriptedListing &listing = *store.listings[i];
            qint64 total = 0;
            const qint64 limit = listing.query.limit > 0 ? listing.query.limit : keys.size();
            for (const QByteArray &key : keys) {
                if (listing.query.range.contains(key) && ++total <= limit)
                    listing.giveEntry({.key = key, .value = value});
            }
            listing.end(total, total > limit);
        }
    }
};

QByteArrayList numberedKeys(int count)
{
    QByteArrayList keys;
    for (int i = 0; i < count; ++i)
        keys += "/a/" + QByteArray::number(i).rightJustified(5, '0');
    return keys << "/b"
                << "z\xff";
}

} // namespace

class TestRangeScan : public QObject
{
    Q_OBJECT

private slots:
    void aLongStreamIsCutAndEveryKeyComesOnce_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("valueSize");
        QTest::addColumn<bool>("goesOnWithStreams");
        QTest::newRow("small values") << 12'000 << 500 << true;
        QTest::newRow("large values") << 120 << 50'000 << false;
    }

    void aLongStreamIsCutAndEveryKeyComesOnce()
    {
        QFETCH(int, count);
        QFETCH(int, valueSize);
        QFETCH(bool, goesOnWithStreams);
        StreamedScan one;
        QVERIFY(one.store.listing()->query.isStreamed);
        QCOMPARE(one.store.listing()->query.limit, 0);
        const QByteArrayList keys = numberedKeys(count);
        one.serve(keys, QByteArray(valueSize, 'v'));
        QVERIFY(one.hasSucceeded);
        QVERIFY(one.store.listings.size() > 4);
        QCOMPARE(one.store.listing()->query.isStreamed, goesOnWithStreams);
        QCOMPARE(one.store.listing()->query.at, Position{10});
        std::ranges::sort(one.received);
        QCOMPARE(one.received, keys);
    }

    void aSmallStoreTakesOneRequest()
    {
        StreamedScan one;
        one.serve(numberedKeys(1'000), "v");
        QVERIFY(one.hasSucceeded);
        QCOMPARE(one.store.listings.size(), size_t(1));
        QCOMPARE(one.received, numberedKeys(1'000));
    }

    void aPauseLetsTheStreamEndButStartsNoOther()
    {
        StreamedScan one;
        one.scan.setPaused(true);
        QVERIFY(!one.store.listing()->paused);
        one.serve(numberedKeys(100), QByteArray(50'000, 'v'));
        QCOMPARE(one.store.listings.size(), size_t(1));
        QVERIFY(one.received.size() < 50);
        one.scan.setPaused(false);
        QVERIFY(one.store.listings.size() > 1);
    }

    void withoutStreamsAfterAllItReadsPages()
    {
        StreamedScan one;
        one.store.can.streams = false;
        one.store.listing()->fail(ErrorKind::Unsupported);
        QCOMPARE(one.store.listings.size(), size_t(2));
        QVERIFY(!one.store.listing()->query.isStreamed);
        one.serve(numberedKeys(10), "v");
        QVERIFY(one.hasSucceeded);
        QCOMPARE(one.received, numberedKeys(10));
    }

    void inOrderTheRangesAreReadOneByOne()
    {
        ScriptedKeyStore store;
        store.can.streams = true;
        RangeScan scan(store);
        QByteArrayList received;
        bool hasSucceeded = false;
        connect(&scan, &RangeScan::received, this, [&](const EntryBatch &batch) {
            for (qsizetype i = 0; i < batch.size(); ++i)
                received += batch.key(i).toByteArray();
        });
        connect(&scan, &RangeScan::finished, this,
                [&](const std::optional<Error> &error) { hasSucceeded = !error; });
        scan.startEach({KeyRange::span("/a", "/b"), KeyRange::span("/b", "/b"), KeyRange::from("/b")}, {10});
        const auto answer = [&store](const QByteArray &begin, const QByteArray &key, qint64 total) {
            QTRY_VERIFY(!store.listings.empty() && store.listing()->query.range.begin == begin);
            QVERIFY(!store.listing()->query.isStreamed);
            store.listing()->giveEntry({.key = key, .value = "v"});
            store.listing()->end(total, total > 1);
        };
        answer("/a", "/a1", 2);
        QCOMPARE(scan.total(), 2);
        answer(successorOf("/a1"), "/a2", 1);
        answer("/b", "/b", 1);
        scan.setPaused(true);
        QCoreApplication::processEvents();
        QVERIFY(!hasSucceeded);
        scan.setPaused(false);
        QTRY_VERIFY(hasSucceeded);
        QCOMPARE(received, QByteArrayList({"/a1", "/a2", "/b"}));
        QCOMPARE(scan.total(), 3);
    }

    void aRemoteLinkCarriesNoChunksInVain()
    {
        const StreamedScan one({.isRemote = true});
        QVERIFY(!one.store.listing()->query.isStreamed);
    }
};

ETCDSCOPE_TEST_MAIN(TestRangeScan, QCoreApplication)
#include "tst_rangescan.moc"
