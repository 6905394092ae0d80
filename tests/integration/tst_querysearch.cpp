// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/history/revisions/paststore.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/batchmatcher.h"
#include "core/keys/query/querysearch.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/storefixture.h"
#include "tests/integration/v2fixture.h"

#include <QCoreApplication>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Passes everything on, and counts the values that come back.
class ValueCountingStore final : public KeyStore
{
public:
    explicit ValueCountingStore(KeyStore &store)
        : m_store(store)
    {
    }

    [[nodiscard]] Api api() const override { return m_store.api(); }
    [[nodiscard]] StoreFeatures features() const override { return m_store.features(); }
    [[nodiscard]] int pageLimit() const override { return m_store.pageLimit(); }
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override
    {
        return m_store.get(key, options);
    }
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override
    {
        return m_store.watch(query);
    }
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override
    {
        std::unique_ptr<Listing> listing = m_store.list(query);
        if (!query.keysOnly) {
            connect(listing.get(), &Listing::finished, this,
                    [this, one = listing.get(), limit = query.limit] {
                        values += limit > 0 ? std::min(one->total(), limit) : one->total();
                    });
        }
        return listing;
    }
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override
    {
        values += qint64(transaction.success.size());
        return m_store.commit(transaction);
    }

    qint64 values = 0;

private:
    KeyStore &m_store;
};

/// A search with its own index.
struct SearchedKeys
{
    SearchedKeys(KeyStore &real, Leases *leases)
        : store(real)
        , feed(real, index)
        , search(store, index, feed, leases)
    {
    }

    [[nodiscard]] bool load(const KeyRanges &ranges = KeyRange::all(), LoadMode mode = LoadMode::Everything)
    {
        feed.start(ranges, mode);
        return QTest::qWaitFor([this] { return feed.state() == LiveFeed::State::Live && !feed.isReading(); },
                               30'000);
    }
    void start(const QString &text, const QueryLayout &layout = {})
    {
        search.start(Query({.pattern = {text}, .inValues = true}), {}, layout);
    }
    [[nodiscard]] bool completes()
    {
        return QTest::qWaitFor([this] { return search.state() == QuerySearch::State::Complete; }, 60'000);
    }
    [[nodiscard]] QByteArrayList keys() const
    {
        QByteArrayList all;
        for (qint64 row = 0; row < search.rowCount(); ++row)
            all += search.row(row).key;
        return all;
    }
    [[nodiscard]] QByteArray text() const { return keys().join(' '); }
    [[nodiscard]] QByteArray find(const QString &query, const QueryLayout &layout = {})
    {
        start(query, layout);
        return completes() ? text() : "it has not completed";
    }
    /// "name:first+count=bytes" for each.
    [[nodiscard]] QByteArray groups() const
    {
        QByteArrayList all;
        for (const QueryGroup &group : search.groups()) {
            all += group.name.text.value_or(group.isRest ? "rest" : "none") + ':' +
                   QByteArray::number(group.first) + '+' + QByteArray::number(group.count) + '=' +
                   QByteArray::number(group.bytes.value_or(-1));
        }
        return all.join(' ');
    }
    [[nodiscard]] QByteArray cells(qint64 row) const
    {
        QByteArrayList all;
        for (const QueryCell &cell : search.row(row).cells.value_or(std::vector<QueryCell>()))
            all += cell.text.value_or("none");
        return all.join(' ');
    }

    ValueCountingStore store;
    KeyIndex index;
    LiveFeed feed;
    QuerySearch search;
};

} // namespace

class TestQuerySearch : public QObject
{
    Q_OBJECT

    using State = QuerySearch::State;
    static constexpr int many = 12'000;

    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    StoreFixture m_link;
    std::unique_ptr<SearchedKeys> m_keys;

    static QuerySubject subject(const QString &text) { return QuerySubject::read(text).value(); }
    static QByteArray manyKey(int i) { return "/many/" + QByteArray::number(100'000 + i); }

    bool putMany(int count, const QByteArray &state = "old")
    {
        std::vector<std::pair<QByteArray, QByteArray>> entries;
        entries.reserve(size_t(count));
        for (int i = 0; i < count; ++i)
            entries.emplace_back(manyKey(i),
                                 "{\"n\":" + QByteArray::number(i) + ",\"state\":\"" + state + "\"}");
        return m_link.put(entries);
    }
    /// Returns the revision. The event loop does not run meanwhile.
    qint64 put(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        const QByteArray answer =
            m_server.etcdctl({"put", key, value, "--lease=" + QByteArray::number(lease, 16), "-w", "json"});
        return QJsonDocument::fromJson(answer)[u"header"][u"revision"].toInteger();
    }
    qint64 grant(qint64 seconds)
    {
        const auto lease = m_link.wait(m_link.leases().grant(seconds));
        return lease && lease->ok() ? (*lease)->id : 0;
    }
    bool putTeams()
    {
        return m_link.put({{"/t/a", R"({"team":"red","n":10})"},
                           {"/t/b", R"({"team":"blue","n":9})"},
                           {"/t/c", R"({"team":"red","n":-2})"},
                           {"/t/d", R"({"n":9007199254740993})"},
                           {"/t/e", R"({"n":9007199254740992})"},
                           {"/t/f", R"({"team":"blue"})"}});
    }

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        QVERIFY(m_link.open(m_server.url()));
    }
    void init() { m_keys = std::make_unique<SearchedKeys>(m_link.store(), &m_link.leases()); }
    void cleanup()
    {
        m_keys.reset();
        m_server.etcdctl({"del", "", "--prefix"});
    }

    void resultsFollowChanges_data()
    {
        QTest::addColumn<bool>("isOnDemand");
        QTest::addColumn<bool>("isLoaded");
        QTest::newRow("loaded") << false << true;
        QTest::newRow("still loading") << false << false;
        QTest::newRow("on demand") << true << true;
    }
    void resultsFollowChanges()
    {
        QFETCH(const bool, isOnDemand);
        QFETCH(const bool, isLoaded);
        QVERIFY(putMany(many));
        if (isLoaded)
            QVERIFY(m_keys->load(KeyRange::all(), isOnDemand ? LoadMode::OnDemand : LoadMode::Everything));
        else
            m_keys->feed.start(KeyRange::all());
        QuerySearch &search = m_keys->search;
        m_keys->start(u"n < 3"_s);
        // Keys change that the scan has passed, and others that it has not reached.
        while (search.tally().searched == 0 && search.state() == State::Reading)
            QCoreApplication::processEvents();
        QCOMPARE(search.state(), State::Reading);
        put(manyKey(0), R"({"n":7})");
        m_server.etcdctl({"del", manyKey(1)});
        put(manyKey(5), R"({"n":1})");
        put(manyKey(many - 1), R"({"n":1})");
        QTRY_COMPARE(m_keys->keys(), (QByteArrayList{manyKey(2), manyKey(5), manyKey(many - 1)}));
        QTRY_VERIFY(search.isLive() && search.state() == State::Complete);

        m_server.etcdctl({"del", manyKey(2)});
        put(manyKey(5), "text");
        const qint64 last = put("/new/key", "n: 0\nm: 1\n");
        QTRY_COMPARE(search.position().value, last);
        QCOMPARE(m_keys->keys(), (QByteArrayList{manyKey(many - 1), "/new/key"}));
        QCOMPARE(search.tally().matches, 2);
        QCOMPARE(search.rowOf("/new/key"), 1);
        QCOMPARE(search.rowOf(manyKey(2)), -1);
    }

    void factsReadNoValue()
    {
        QVERIFY(putMany(1'000));
        const qint64 revision = put(manyKey(7), R"({"n":7})");
        QVERIFY(m_keys->load());
        QVERIFY(!m_keys->search.wouldRead(Query({.pattern = {u"@version > 1"_s}})));
        QVERIFY(m_keys->search.wouldRead(Query({.pattern = {u"@size > 1"_s}})));
        QCOMPARE(m_keys->find(u"@modified = %1"_s.arg(revision)), manyKey(7));
        QCOMPARE(m_keys->find(u"@version > 1 and @key ~ many"_s, {.columns = {subject(u"@version"_s)}}),
                 manyKey(7));
        QCOMPARE(m_keys->search.tally().searched, 1'000);
        put(manyKey(7), R"({"n":7})");
        put(manyKey(900), R"({"n":900})");
        m_keys->search.showRows({0, 1, 2, 3, 4, 5});
        QTRY_COMPARE(m_keys->cells(0) + m_keys->cells(1), "32"_ba);
        QCOMPARE(m_keys->find(u"@created = %1"_s.arg(revision)), QByteArray());
        QCOMPARE(m_keys->search.tally().skipped(), 0);
        m_keys->search.showRows({});
        QCOMPARE(m_keys->store.values, 0);

        QCOMPARE(m_keys->find(u"@version > 1 and n > 7"_s), manyKey(900));
        QCOMPARE(m_keys->store.values, 2);
        QCOMPARE(m_keys->search.tally().searched, 1'000);

        SearchedKeys onDemand(m_link.store(), nullptr);
        QVERIFY(onDemand.load(KeyRange::all(), LoadMode::OnDemand));
        QCOMPARE(onDemand.find(u"@version = 2"_s), manyKey(900));
        QCOMPARE(onDemand.store.values, 0);
    }

    void leasesAreAskedOnceAndTheirTimeRuns()
    {
        const qint64 lease = grant(600);
        QVERIFY(m_link.put({{"/l/none", "x"}}));
        put("/l/one", "x", lease);
        put("/l/two", "x", lease);
        QVERIFY(m_keys->load());
        const QSignalSpy asked(&m_link.leases(), &Leases::observed);
        QCOMPARE(m_keys->find(u"@lease = %1"_s.arg(lease, 16, 16, QChar(u'0'))), "/l/one /l/two"_ba);
        QCOMPARE(m_keys->find(u"@ttl > 5 min"_s), "/l/one /l/two"_ba);
        QCOMPARE(m_keys->find(u"not has @ttl"_s), "/l/none"_ba);
        QCOMPARE(asked.size(), 1);
        if (m_link.store().features().leasesWithoutValues)
            QCOMPARE(m_keys->store.values, 0);

        m_keys->start(u"@ttl < 98"_s);
        put("/l/short", "x", grant(100));
        QTRY_COMPARE_WITH_TIMEOUT(m_keys->text(), "/l/short"_ba, 20'000);

        const auto batch = std::make_shared<EntryBatch>();
        batch->append("/a", "x", {.modRevision = 1, .lease = lease});
        batch->append("/b", "x", {.modRevision = 1});
        batch->append("/c", {}, {.isDelete = true, .modRevision = 1, .lease = lease});
        BatchMatcher matcher(Query({.pattern = {u"@ttl > 5 min"_s}}), {}, &m_link.leases());
        const auto matched = m_link.wait(matcher.match(batch));
        QVERIFY2(matched && matched->ok(), failureOf(matched).constData());
        QCOMPARE((*matched)->verdicts, (std::vector{QueryVerdict::Yes, QueryVerdict::No, QueryVerdict::No}));
        QCOMPARE((*matched)->tally.searched, 2);
    }

    void rowsAreGroupedAndSorted()
    {
        QVERIFY(putTeams());
        QVERIFY(m_keys->load());
        QuerySearch &search = m_keys->search;
        QueryLayout layout{.columns = {subject(u"team"_s), subject(u"n"_s)}, .sortedBy = subject(u"n"_s)};
        QCOMPARE(m_keys->find(u"@key ~ /t/"_s, layout), "/t/c /t/b /t/a /t/e /t/d /t/f"_ba);
        m_keys->store.values = 0;
        layout.isDescending = true;
        search.setLayout(layout);
        QTRY_COMPARE(m_keys->text(), "/t/d /t/e /t/a /t/b /t/c /t/f"_ba);
        QCOMPARE(m_keys->store.values, 0);

        layout.groupedBy = subject(u"team"_s);
        search.setLayout(layout);
        QVERIFY(m_keys->completes());
        QCOMPARE(m_keys->text(), "/t/b /t/f /t/a /t/c /t/d /t/e"_ba);
        QCOMPARE(m_keys->groups(), "blue:0+2=36 red:2+2=42 none:4+2=44"_ba);
        QVERIFY(!search.row(0).cells);
        search.showRows({0, 1});
        QTRY_COMPARE(m_keys->cells(1), "blue none"_ba);
        QVERIFY(!search.row(2).cells);

        put("/t/b", R"({"team":"amber","n":1})");
        put("/t/f", R"({"team":"red","n":11})");
        QTRY_COMPARE(m_keys->groups(), "amber:0+1=22 red:1+3=63 none:4+2=44"_ba);
        QCOMPARE(m_keys->text(), "/t/b /t/f /t/a /t/c /t/d /t/e"_ba);
        QTRY_COMPARE(m_keys->cells(0) + m_keys->cells(1), "amber 1red 11"_ba);
        for (qint64 row = 0; row < search.rowCount(); ++row)
            QCOMPARE(search.rowOf(search.row(row).key), row);
    }

    void groupsBeyondTheLimitShareOne()
    {
        QVERIFY(putMany(many));
        QVERIFY(m_keys->load());
        m_keys->start(u"has n"_s, {.groupedBy = subject(u"n"_s)});
        QVERIFY(m_keys->completes());
        const std::vector<QueryGroup> &groups = m_keys->search.groups();
        QCOMPARE(m_keys->search.rowCount(), many);
        QCOMPARE(qsizetype(groups.size()), QuerySearch::maxGroups + 1);
        QVERIFY(groups.back().isRest);
        QCOMPARE(groups.back().count, many - QuerySearch::maxGroups);
        QCOMPARE(groups[10].name.text, std::optional("10"_ba));
    }

    void afterAFloodAllKeysAreJudgedAgain()
    {
        constexpr int flood = 50'000;
        QVERIFY(putMany(flood));
        QVERIFY(putTeams());
        QVERIFY(m_keys->load());
        QuerySearch &search = m_keys->search;
        m_keys->start(u"state = old or team = red"_s, {.sortedBy = subject(u"n"_s), .isDescending = true});
        QVERIFY(m_keys->completes());
        QCOMPARE(search.rowCount(), flood + 2);
        QCOMPARE(search.rowOf(manyKey(flood - 1)), 0);
        bool wasBehind = false;
        QObject context;
        connect(&search, &QuerySearch::resultsOrStateChanged, &context,
                [&] { wasBehind = wasBehind || !search.isLive(); });
        m_server.etcdctl({"del", "--prefix", "/many/"});
        put("/t/b", R"({"team":"red","n":9})");
        QTRY_COMPARE_WITH_TIMEOUT(search.rowCount(), 3, 70'000);
        QCOMPARE(m_keys->text(), "/t/a /t/b /t/c"_ba);
        QTRY_VERIFY(search.isLive());
        QVERIFY(wasBehind);
        QCOMPARE(search.tally().searched, 6);
    }

    void plainTextIsSearchedInValuesOnly()
    {
        QVERIFY(m_link.put({{"/needle", "hay"}, {"/hay", "a NEEDLE in it"}}));
        QVERIFY(m_keys->load());
        QCOMPARE(m_keys->find(u"needle"_s), "/hay"_ba);
        m_keys->search.showRows({0});
        QTRY_COMPARE(m_keys->search.row(0).excerpt.text, "a NEEDLE in it"_ba);
        m_keys->start({});
        QCOMPARE(m_keys->search.state(), State::Idle);
        QCOMPARE(m_keys->search.rowCount(), 0);
    }

    void aStoppedSearchGoesOnWithEachKeyOnce()
    {
        QVERIFY(putMany(many));
        QVERIFY(m_keys->load());
        QuerySearch &search = m_keys->search;
        m_keys->start(u"n >= 11,000"_s);
        while (search.tally().searched == 0 && search.state() == State::Reading)
            QCoreApplication::processEvents();
        search.stop();
        QCOMPARE(search.state(), State::Stopped);
        QVERIFY(!search.error() && !search.isLive());
        QVERIFY(search.tally().searched < many);
        QCOMPARE(search.expectedKeyCount(), many);
        search.resume();
        QVERIFY(m_keys->completes());
        QCOMPARE(search.tally().searched, many);
        QCOMPARE(search.rowCount(), 1'000);

        m_keys->start(u"has n"_s);
        QTRY_VERIFY(search.rowCount() > 0);
        m_keys.reset(); // while it may still read
        QCoreApplication::processEvents();
    }

    void anErrorIsSaidAndAnotherHistoryStartsAnew()
    {
        QVERIFY(putTeams());
        QVERIFY(m_server.saveBackup());
        put("/t/later", R"({"team":"red"})");
        QVERIFY(m_keys->load());
        QuerySearch &search = m_keys->search;
        m_server.kill();
        m_keys->start(u"team = red"_s);
        QTRY_COMPARE_WITH_TIMEOUT(search.state(), State::Stopped, 30'000);
        QVERIFY(search.error());
        QVERIFY(m_server.restart());
        QTRY_COMPARE_WITH_TIMEOUT(m_keys->feed.state(), LiveFeed::State::Live, 30'000);
        search.resume();
        QVERIFY(m_keys->completes());
        QCOMPARE(m_keys->text(), "/t/a /t/c /t/later"_ba);

        QVERIFY(m_server.restoreBackup());
        QTRY_COMPARE_WITH_TIMEOUT(m_keys->text(), "/t/a /t/c"_ba, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(search.isLive(), 30'000);
    }

    void thePastAndASnapshotAgreeWithTheCluster()
    {
        QVERIFY(putTeams());
        const qint64 then = put("/t/g", R"({"team":"red"})", grant(600));
        const QStringList queries{
            u"team = red"_s, u"n > 9 or @size < 16"_s,     u"has @lease"_s,
            u"blue"_s,       u"@created = %1"_s.arg(then), u"@modified < %1 and not has team"_s.arg(then)};
        QVERIFY(m_keys->load());
        QByteArrayList expected;
        for (const QString &query : queries)
            expected += m_keys->find(query);
        QCOMPARE(expected, (QByteArrayList{"/t/a /t/c /t/g", "/t/a /t/d /t/e /t/f /t/g", "/t/g", "/t/b /t/f",
                                           "/t/g", "/t/d /t/e"}));
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"snapshot.db"_s);
        m_server.etcdctl({"snapshot", "save", QFile::encodeName(path)});
        m_server.etcdctl({"del", "--prefix", "/t/"});
        SnapshotOpening opening(path);
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000) && !opening.fault());
        const Services services = opening.services();
        PastStore pastStore(m_link.store(), {then});
        SearchedKeys file(*services.keys, services.leases.get());
        SearchedKeys past(pastStore, nullptr);
        for (SearchedKeys *const keys : {&file, &past}) {
            QVERIFY(keys->load());
            for (qsizetype i = 0; i < queries.size(); ++i)
                QCOMPARE(keys->find(queries[i]), expected[i]);
            QCOMPARE(keys->search.position().value, then);
        }
        QCOMPARE(file.find(u"@ttl = 600"_s), "/t/g"_ba);
        QCOMPARE(past.find(u"@ttl > 0"_s), QByteArray());
        QCOMPARE(past.search.tally().lackingFacts, 1);
    }

    void refusedRangesAreNamed()
    {
        EtcdServer server;
        QVERIFY(server.start());
        for (const char *key : {"/a/1", "/b/1", "/c/1"})
            server.etcdctl({"put", key, R"({"n":1})"});
        EtcdAccounts accounts(server);
        QVERIFY(accounts.addRole("some", "/a/") && accounts.add("ann", "pw", "some"));
        QVERIFY(accounts.run({"role", "grant-permission", "some", "--prefix=true", "read", "/c/"}));
        QVERIFY(accounts.enable());
        SessionSettings settings = settingsFor({server.url()});
        settings.login = {u"ann"_s, u"pw"_s};
        Session session(settings);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 30'000);
        SearchedKeys keys(session.firstLink()->keys().store(), nullptr);
        QVERIFY(keys.load(KeyRanges::prefixes({"/a/", "/b/", "/c/"})));
        QCOMPARE(keys.find(u"n = 1"_s), "/a/1 /c/1"_ba);
        QCOMPARE(keys.search.deniedRanges(), KeyRanges::prefixes({"/b/"}));

        // A watch that stands does not notice this.
        QVERIFY(accounts.run({"role", "revoke-permission", "some", "--prefix=true", "/c/"}, true));
        QCOMPARE(keys.find(u"n = 1"_s), "/a/1"_ba);
        QCOMPARE(keys.search.deniedRanges(), KeyRanges::prefixes({"/b/", "/c/"}));
    }

    void v2HasNoVersionsAndItsDirectoriesAreNoResults()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        V2Fixture link;
        link.open({m_server.url()});
        link.put("/q/deep/er/a", R"({"n":1})");
        link.put("/q/b", R"({"n":2})");
        link.raw("PUT", "/q/timed", "value=x&ttl=600");
        link.raw("PUT", "/q/empty?dir=true");
        SearchedKeys keys(link.store(), nullptr);
        SearchedKeys onDemand(link.store(), nullptr);
        QVERIFY(keys.load() && onDemand.load(KeyRange::all(), LoadMode::OnDemand));
        for (SearchedKeys *const one : {&keys, &onDemand}) {
            QCOMPARE(one->find(u"@key ~ q"_s), "/q/b /q/deep/er/a /q/timed"_ba);
            QCOMPARE(one->find(u"@ttl > 5 min"_s), "/q/timed"_ba);
            QCOMPARE(one->find(u"@version > 0"_s), QByteArray());
            QCOMPARE(one->search.tally().lackingFacts, 3);
            QCOMPARE(one->find(u"has n"_s), "/q/b /q/deep/er/a"_ba);
        }
        link.raw("DELETE", "/q/deep?recursive=true");
        link.put("/q/other/c", R"({"n":3})");
        QTRY_COMPARE_WITH_TIMEOUT(keys.text(), "/q/b /q/other/c"_ba, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(onDemand.text(), "/q/b /q/other/c"_ba, 30'000);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQuerySearch, QCoreApplication)
#include "tst_querysearch.moc"
