// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/memberdiff.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QRandomGenerator>
#include <QTest>
#include <QTimer>

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <set>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

struct PlayedMember
{
    quint64 id = 0;
    std::map<QByteArray, Entry> keys = {};
    qint64 revision = 100;
    qint64 compacted = 0;
    std::optional<Error> error = {};
};

/// Hands out one entry in each turn of the event loop if it is large, as a real listing would.
class PlayedListing final : public Listing
{
public:
    PlayedListing(const PlayedMember &member, const ListQuery &query, qsizetype &largest)
        : m_id(member.id)
        , m_position{member.revision}
        , m_error(member.error)
    {
        if (query.at.isValid() && query.at.value < member.compacted)
            m_error = Error{.kind = ErrorKind::Compacted};
        for (auto one = member.keys.lower_bound(query.range.begin);
             !m_error && !query.countOnly && one != member.keys.end() && query.range.contains(one->first);
             ++one) {
            m_more = query.limit > 0 && qint64(m_entries.size()) == query.limit;
            if (m_more)
                break;
            m_entries.push_back(one->second);
        }
        m_timer.callOnTimeout(this, [this, &largest] {
            for (qsizetype bytes = 0; m_sent < m_entries.size() && bytes < 256 * 1024; ++m_sent) {
                const Entry &entry = m_entries[m_sent];
                m_pending.append(entry.key, entry.value,
                                 {.createRevision = entry.createRevision,
                                  .modRevision = entry.modRevision,
                                  .version = entry.version,
                                  .lease = entry.lease});
                bytes += entry.value.size();
            }
            largest = std::max(largest, m_pending.byteSize());
            emit received();
            if (m_sent == m_entries.size()) {
                m_timer.stop();
                emit finished(m_error);
            }
        });
        m_timer.start(0);
    }

    [[nodiscard]] Position position() const override { return m_position; }
    [[nodiscard]] qint64 total() const override { return 0; }
    [[nodiscard]] bool more() const override { return m_more; }
    [[nodiscard]] quint64 memberId() const override { return m_id; }
    void setPaused(bool) override {}

private:
    const quint64 m_id;
    const Position m_position;
    std::optional<Error> m_error;
    std::vector<Entry> m_entries;
    size_t m_sent = 0;
    bool m_more = false;
    QTimer m_timer;
};

/// Three members. The port of an address is the index of its member.
class PlayedCluster final : public KeyStore
{
public:
    [[nodiscard]] Api api() const override { return Api::V3; }
    [[nodiscard]] StoreFeatures features() const override { return {}; }
    [[nodiscard]] Call<ReadResult> get(const QByteArray &, const ReadOptions &) override { return {}; }
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &) override { return nullptr; }
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &) override { return {}; }
    [[nodiscard]] int pageLimit() const override { return keysInPage; }
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override
    {
        queries.push_back(query);
        if (beforeAnswer)
            beforeAnswer(query);
        return std::make_unique<PlayedListing>(members[size_t(query.member.port())], query, largestPage);
    }

    void put(const QByteArray &key, const QByteArray &value = "v")
    {
        for (PlayedMember &member : members)
            member.keys[key] = {
                .key = key, .value = value, .createRevision = 2, .modRevision = 3, .version = 2};
    }
    void fill(int count)
    {
        for (int i = 0; i < count; ++i)
            put("/k" + QByteArray::number(100'000 + i));
    }
    [[nodiscard]] static MemberDiff::Plan plan()
    {
        MemberDiff::Plan plan;
        for (int i = 0; i < 3; ++i)
            plan.members.push_back({.id = quint64(i + 1), .address = QUrl(u"http://member:%1"_s.arg(i))});
        return plan;
    }
    [[nodiscard]] DifferingKeys compare(const MemberDiff::Plan &asked = plan())
    {
        const MemberDiff job(*this, asked);
        return QTest::qWaitFor([&job] { return !job.isActive(); }, 30'000) ? job.result() : DifferingKeys();
    }

    std::array<PlayedMember, 3> members{{{.id = 1}, {.id = 2}, {.id = 3}}};
    std::vector<ListQuery> queries;
    std::function<void(const ListQuery &)> beforeAnswer;
    qsizetype largestPage = 0;
    int keysInPage = 50;
};

/// "/a:2 /b:" says that the third member is the odd one in /a, and that /b has no majority.
QByteArray differingKeysText(const DifferingKeys &result)
{
    QByteArrayList words;
    for (const DifferingKey &key : result.keys) {
        words += key.key + ':';
        for (size_t i = 0; i < key.members.size(); ++i)
            words.back() += key.isOutlier(i) ? QByteArray::number(i) : QByteArray();
    }
    return words.join(' ');
}

} // namespace

class TestMemberDiff : public QObject
{
    Q_OBJECT

private slots:
    void everyFieldCounts()
    {
        PlayedCluster cluster;
        for (const char *key :
             {"/create", "/lease", "/missing", "/mod", "/same", "/three", "/value", "/version"})
            cluster.put(key);
        cluster.put("/empty", "");
        auto &[first, second, third] = cluster.members;
        first.keys["/create"].createRevision = 1;
        second.keys.erase("/empty");
        third.keys["/extra"] = {.key = "/extra"};
        second.keys["/lease"].lease = 7;
        first.keys.erase("/missing");
        third.keys["/mod"].modRevision = 4;
        first.keys["/three"].value = "1";
        second.keys["/three"].value = "2";
        second.keys["/value"].value = "w";
        third.keys["/version"].version = 1;
        const DifferingKeys result = cluster.compare();
        QCOMPARE(differingKeysText(result),
                 "/create:0 /empty:1 /extra:2 /lease:1 /missing:0 /mod:2 /three: /value:1 /version:2");
        QVERIFY(result.isComplete());
        QCOMPARE(result.compared, 10);
        QCOMPARE(result.members[1].oddKeys, 3);
        for (const ListQuery &query : cluster.queries)
            QVERIFY(query.serializable && (query.countOnly || (query.at.value == 100 && query.limit > 0)));
    }

    void pagesOfAnyLengthGiveExactlyTheDamagedKeys()
    {
        QRandomGenerator random(testSeed(39));
        for (int round = 0; round < 20; ++round) {
            PlayedCluster cluster;
            cluster.keysInPage = random.bounded(3, 40);
            std::set<QByteArray> all;
            while (all.size() < 150) {
                QByteArray key(random.bounded(1, 7), 0);
                for (char &byte : key)
                    byte = "\0a\xff"[random.bounded(3)];
                all.insert(key);
            }
            QByteArrayList damaged;
            for (const QByteArray &key : all) {
                cluster.put(key);
                if (random.bounded(20) > round)
                    continue;
                const size_t odd = random.bounded(3U);
                const int how = random.bounded(3);
                if (how == 0)
                    cluster.members[odd].keys[key].value = "w";
                for (size_t i = 0; i < 3 && how > 0; ++i) {
                    if ((i == odd) == (how == 1))
                        cluster.members[i].keys.erase(key);
                }
                damaged += key + ':' + QByteArray::number(odd);
            }
            const DifferingKeys result = cluster.compare();
            QCOMPARE(differingKeysText(result), damaged.join(' '));
            QCOMPARE(result.compared, 150);
        }
    }

    void memoryIsBounded()
    {
        PlayedCluster cluster;
        cluster.keysInPage = 5'000;
        cluster.fill(12'000);
        cluster.members[2].keys.clear();
        const QByteArray large(1024 * 1024, 'x');
        for (int i = 0; i < 30; ++i)
            cluster.put("/large" + QByteArray::number(i), large);
        const DifferingKeys result = cluster.compare();
        QCOMPARE(result.compared, 12'030);
        QCOMPARE(result.count, 12'000);
        QCOMPARE(result.keys.size(), DifferingKeys::maxKeys);
        QVERIFY(cluster.queries.size() < 100);
        QVERIFY(cluster.largestPage < MemberDiff::maxPageBytes + 2 * large.size());
    }

    void aMemberThatCatchesUpIsAwaited()
    {
        PlayedCluster cluster;
        cluster.fill(3);
        cluster.members[1].revision = 90;
        cluster.beforeAnswer = [&](const ListQuery &) {
            if (cluster.queries.size() == 4)
                cluster.members[1].revision = 105;
        };
        const DifferingKeys result = cluster.compare();
        QCOMPARE(result.at.value, 100);
        QVERIFY(result.isComplete());
    }

    void aMemberThatStaysBehindIsAGap()
    {
        PlayedCluster cluster;
        cluster.fill(3);
        cluster.members[1].revision = 90;
        DifferingKeys result = cluster.compare();
        QCOMPARE(result.at.value, 90);
        QVERIFY(result.isFinished && result.members[1].isBehind && !result.isComplete());

        cluster.members[0].compacted = 95;
        cluster.members[1].keys.erase("/k100001");
        MemberDiff::Plan plan = PlayedCluster::plan();
        plan.usesOwnRevisions = true;
        result = cluster.compare(plan);
        QCOMPARE(differingKeysText(result), "/k100001:1");
        QCOMPARE(result.keys[0].members[0].at.value, 100);
        QCOMPARE(result.keys[0].members[1].at.value, 90);
    }

    void aCompactionMovesTheRevision()
    {
        PlayedCluster cluster;
        cluster.fill(200);
        cluster.members[0].keys["/k100001"].value = cluster.members[2].keys["/k100199"].value = "w";
        cluster.beforeAnswer = [&](const ListQuery &) {
            for (PlayedMember &member : cluster.members) {
                if (cluster.queries.size() == 11)
                    member.revision = member.compacted = 120;
            }
        };
        MemberDiff job(cluster, PlayedCluster::plan());
        QTRY_COMPARE(job.state(), Job::State::Finished);
        QCOMPARE(differingKeysText(job.result()), "/k100001:0 /k100199:2");
        QCOMPARE(job.result().compared, 200);
        QVERIFY(job.result().at.value == 100 && job.result().lastAt.value == 120);

        std::optional<Result<std::optional<QByteArray>>> value;
        const auto read = [&] {
            value.reset();
            const auto call =
                job.valueOf(job.result().keys[0], 0).then(this, [&](const auto &got) { value = got; });
            return QTest::qWaitFor([&] { return value.has_value(); });
        };
        QVERIFY(read() && *value && **value == "w");
        cluster.members[0].keys["/k100001"].modRevision = 110;
        QVERIFY(read() && !*value && value->error().kind == ErrorKind::Compacted);
    }

    void endlessCompactionsFail()
    {
        PlayedCluster cluster;
        cluster.fill(3);
        cluster.members[0].compacted = 101;
        const DifferingKeys result = cluster.compare();
        QVERIFY(!result.isFinished && result.error && result.error->kind == ErrorKind::Compacted);
    }

    void aMemberThatFailsIsLeftOut()
    {
        PlayedCluster cluster;
        cluster.fill(200);
        cluster.members[0].keys["/k100001"].value = cluster.members[0].keys["/k100199"].value = "w";
        cluster.beforeAnswer = [&](const ListQuery &) {
            if (cluster.queries.size() == 10)
                cluster.members[2].error = Error{.kind = ErrorKind::Timeout};
        };
        DifferingKeys result = cluster.compare();
        QCOMPARE(differingKeysText(result), "/k100001:0 /k100199:");
        QCOMPARE(result.keys[1].members[2].state, KeyOnMember::State::Unknown);
        QVERIFY(result.isFinished && !result.isComplete());

        cluster.members[1].id = 1; // its address leads to the first member
        result = cluster.compare();
        QVERIFY(!result.isFinished && result.members[1].error);
        QCOMPARE(result.compared, 0);
    }

    void onlyReadableKeysAreAskedFor()
    {
        PlayedCluster cluster;
        for (const char *key : {"/a/1", "/b/1", "/c", "/d"}) {
            cluster.put(key);
            cluster.members[2].keys[key].value = "w";
        }
        MemberDiff::Plan plan = PlayedCluster::plan();
        plan.readable = KeyRanges({KeyRange::prefix("/a/"), KeyRange::single("/c")});
        const DifferingKeys result = cluster.compare(plan);
        QCOMPARE(differingKeysText(result), "/a/1:2 /c:2");
        QVERIFY(result.isFinished && !result.isComplete());
        for (const ListQuery &query : cluster.queries)
            QVERIFY(plan.readable.covers(query.range));

        plan.readable = {};
        QVERIFY(cluster.compare(plan).error);
    }

    void stopIsImmediate()
    {
        PlayedCluster cluster;
        cluster.fill(5'000);
        MemberDiff job(cluster, PlayedCluster::plan());
        cluster.beforeAnswer = [&](const ListQuery &) {
            if (cluster.queries.size() == 9)
                QTimer::singleShot(0, &job, &Job::stop);
        };
        QTRY_COMPARE(job.state(), Job::State::Stopped);
        QTRY_VERIFY(job.findChildren<Listing *>().isEmpty());
        QCOMPARE(cluster.queries.size(), 9);
        QVERIFY(job.progress() > 0 && !job.result().isComplete());
    }
};

ETCDSCOPE_TEST_MAIN(TestMemberDiff, QCoreApplication)
#include "tst_memberdiff.moc"
