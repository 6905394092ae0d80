// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/livefeed.h"
#include "tests/integration/storefixture.h"

#include <QCoreApplication>

using namespace etcdscope;

namespace {

/// A real store whose first listing is as slow as the test wants. It adds up what the server has counted.
class SlowCountStore final : public KeyStore
{
public:
    class Held final : public Listing
    {
    public:
        Held(KeyStore &store, const ListQuery &query)
            : m_store(store)
            , m_query(query)
        {
        }

        /// Lets the server read the page.
        [[nodiscard]] bool ask()
        {
            m_real = m_store.list(m_query);
            return QSignalSpy(m_real.get(), &Listing::finished).wait(15'000);
        }
        void answer()
        {
            m_pending.swap(m_real->pending());
            emit received();
            emit finished(std::nullopt);
        }

        Position position() const override { return m_real ? m_real->position() : Position(); }
        qint64 total() const override { return m_real->total(); }
        bool more() const override { return m_real->more(); }
        void setPaused(bool) override {}

    private:
        KeyStore &m_store;
        const ListQuery m_query;
        std::unique_ptr<Listing> m_real;
    };

    SlowCountStore(KeyStore &store, bool holds)
        : m_store(store)
        , m_holds(holds)
    {
    }

    Api api() const override { return m_store.api(); }
    StoreFeatures features() const override
    {
        StoreFeatures features = m_store.features();
        features.streams = false; // a stream is not counted
        return features;
    }
    int pageLimit() const override { return m_store.pageLimit(); }
    Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
    {
        return m_store.get(key, options);
    }
    std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override { return m_store.watch(query); }
    Call<TransactionResult> commit(const Transaction &steps) override { return m_store.commit(steps); }
    std::unique_ptr<Listing> list(const ListQuery &query) override
    {
        if (std::exchange(m_holds, false))
            return std::unique_ptr<Listing>(first = new Held(m_store, query));
        std::unique_ptr<Listing> listing = m_store.list(query);
        connect(listing.get(), &Listing::finished, this,
                [this, raw = listing.get()] { counted += raw->total(); });
        return listing;
    }

    Held *first = nullptr;
    qint64 counted = 0;

private:
    KeyStore &m_store;
    bool m_holds;
};

} // namespace

/// Rows do not wait for the server to count a large range.
class TestFirstRows : public QObject
{
    Q_OBJECT

    [[nodiscard]] bool fill(int directories, int keys)
    {
        std::vector<std::pair<QByteArray, QByteArray>> entries;
        for (int i = 0; i < directories * keys; ++i)
            entries.emplace_back("/large/svc" + QByteArray::number(1'000 + i / keys).mid(1) + '/' +
                                     QByteArray::number(i),
                                 "v");
        return m_real.put(entries);
    }

    EtcdServer m_server;
    StoreFixture m_real;

private slots:
    void initTestCase() { QVERIFY(m_server.start() && m_real.open(m_server.url())); }

    void theTopLevelIsFoundMeanwhile_data()
    {
        QTest::addColumn<bool>("isPageOlder");
        QTest::newRow("the page is older than the scout") << true;
        QTest::newRow("the page is newer") << false;
    }

    void theTopLevelIsFoundMeanwhile()
    {
        QFETCH(bool, isPageOlder);
        for (const char *key : {"/apps/a", "/zoo/b", "plain"})
            m_server.etcdctl({"put", key, "1"});
        QVERIFY(fill(4, 500));
        SlowCountStore store(m_real.store(), true);
        KeyIndex index;
        LiveFeed feed(store, index);
        feed.useScout();
        const QSignalSpy firstRows(&feed, &LiveFeed::firstRows);
        feed.start(KeyRange::all());
        if (isPageOlder) {
            QVERIFY(store.first->ask());
            m_server.etcdctl({"put", "/zoo/b", "2"});
        }
        QTRY_COMPARE_WITH_TIMEOUT(index.rowCount(rootDirectory), 4, 15'000);
        QCOMPARE(firstRows.size(), 1);
        QVERIFY(store.counted <= 2'003);
        m_server.etcdctl({"del", "/apps/a"});
        QVERIFY(isPageOlder || store.first->ask());
        store.first->answer();
        QTRY_COMPARE_WITH_TIMEOUT(feed.state(), LiveFeed::State::Live, 15'000);
        const QByteArray listed = textOf(m_server);
        QTRY_COMPARE(textOf(index), listed);
        QCOMPARE(firstRows.size(), 1);
    }

    void aLargeStoreIsNotCountedBeforeItIsListed_data()
    {
        QTest::addColumn<QByteArray>("writtenLast");
        QTest::addColumn<int>("maxWalks"); // of the server through all keys;
        QTest::newRow("among the many") << QByteArray("/large/svc019/last") << 1;
        QTest::newRow("before them") << QByteArray("/apps/last") << 2;
        QTest::newRow("after them") << QByteArray("\xff\xff") << 2;
        QTest::newRow("no last write") << QByteArray() << 2;
    }

    void aLargeStoreIsNotCountedBeforeItIsListed()
    {
        QFETCH(QByteArray, writtenLast);
        QFETCH(int, maxWalks);
        if (writtenLast.startsWith("/large/"))
            QVERIFY(fill(20, 3'000));
        QVERIFY(m_real.put(
            {{"/gone/1", ""}, {"/gone/2", ""}, {"/gone/3", ""}, {"/gone/4", ""}, {"/gone/5", ""}}));
        for (const char *key : {"/gone/1", "/gone/2", "/gone/3", "/gone/4", "/gone/5"})
            m_server.etcdctl({"del", key});
        QVERIFY(writtenLast.isEmpty() || m_real.put({{writtenLast, "v"}}));
        SlowCountStore store(m_real.store(), false);
        KeyIndex index;
        LiveFeed feed(store, index);
        feed.useScout(true);
        const QSignalSpy firstRows(&feed, &LiveFeed::firstRows);
        feed.start(KeyRange::all());
        QTRY_COMPARE_WITH_TIMEOUT(feed.state(), LiveFeed::State::Live, 60'000);
        QCOMPARE(textOf(index), textOf(m_server));
        QCOMPARE(feed.loader().total(), index.keyCount());
        QCOMPARE(firstRows.size(), 1);
        QVERIFY2(store.counted <= maxWalks * index.keyCount() + 100,
                 QByteArray::number(store.counted).constData());
    }

    void aLargeDirectoryIsNotCountedForEachPage()
    {
        constexpr int directories = 90;
        constexpr int keys = 1'300;
        m_server.etcdctl({"del", "", "--prefix"});
        QVERIFY(fill(directories, keys));
        SlowCountStore store(m_real.store(), false);
        KeyIndex index;
        LiveFeed feed(store, index);
        feed.start(KeyRange::prefix("/large/"), LoadMode::OnDemand);
        QTRY_COMPARE_WITH_TIMEOUT(feed.state(), LiveFeed::State::Live, 60'000);
        const DirectoryId large = *index.findDirectory("/large/");
        QCOMPARE(index.rowCount(large), directories);
        for (int row = 0; row < directories; ++row)
            QCOMPARE(index.keyCount(index.row(large, row).directory), keys);
        QCOMPARE(index.keyCount(), directories * keys);
        // Pages that reach to the end would count each key 45 times.
        QVERIFY2(store.counted < 6 * directories * keys, QByteArray::number(store.counted).constData());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFirstRows, QCoreApplication)
#include "tst_firstrows.moc"
