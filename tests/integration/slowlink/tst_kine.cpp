// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/networkaccess.h"
#include "core/client/rpc/channelprobe.h"
#include "core/client/v3/kineservices.h"
#include "core/client/v3/kv.h"
#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/diagnosis/healthcheck.h"
#include "core/connections/session/session.h"
#include "core/history/revisions/keyhistory.h"
#include "core/store/listedpage.h"
#include "core/store/readsteps.h"
#include "tests/integration/slowlink/fakekine.h"
#include "tests/support/otherclient.h"

#include <QEventLoop>
#include <QSignalSpy>

#include <map>

using namespace etcdscope;

/// Reads three generations of kine. With ETCDSCOPE_KINE, it uses the real kine at that URL in place of the
/// fakes, which has to be empty, and to run with `--compact-interval 0 --compact-min-retain 10`.
class TestKine final : public QObject
{
    Q_OBJECT

private:
    struct Server
    {
        std::unique_ptr<FakeKine> fake;
        QUrl url;
        std::shared_ptr<Channel> channel;
        Services services;
        std::map<QByteArray, qint64> keys{{"/registry/health", 0}}; // with their revisions
    };

    /// As awaited(), without its polling, which would add up over the many small calls here.
    template<class T> static Result<T> answerOf(Call<T> call)
    {
        QEventLoop loop;
        Result<T> answer = Error::local(QStringLiteral("no answer"));
        call.then(&loop, [&](Result<T> result) {
            answer = std::move(result);
            loop.quit();
        });
        QTimer::singleShot(60'000, &loop, &QEventLoop::quit);
        loop.exec();
        return answer;
    }

    /// Writes as an API server does, and returns the revision. Without a value, it deletes the key.
    qint64 write(const QByteArray &key, const std::optional<QByteArray> &value)
    {
        const qint64 before = m_server->keys[key];
        Transaction change{
            .conditions = {Condition::unchangedSince(key, before)}, .success = {}, .failure = {}};
        if (value)
            change.success.emplace_back(PutStep{.key = key, .value = *value, .lease = LeaseChoice::detach()});
        else
            change.success.emplace_back(RemoveStep{.range = KeyRange::single(key)});
        if (before != 0)
            change.failure.emplace_back(ReadStep{.range = KeyRange::single(key)});
        const auto written = answerOf(v3::Kv(*m_server->channel).commit(change));
        if (!written || !(*written)->succeeded())
            qFatal("kine has not taken the write of %s", key.constData());
        m_server->keys[key] = (*written)->header().revision();
        if (!value)
            m_server->keys.erase(key);
        return (*written)->header().revision();
    }
    [[nodiscard]] KeyStore &store() const { return *m_server->services.keys; }
    [[nodiscard]] SessionSettings settings() const
    {
        SessionSettings settings;
        settings.endpoints.add(m_server->url);
        return settings;
    }
    static QByteArrayList linesOf(const EntryBatch &batch)
    {
        QByteArrayList lines;
        for (qsizetype i = 0; i < batch.size(); ++i)
            lines += batch.key(i).toByteArray() + (batch.at(i).isDelete ? " gone" : "=") +
                     batch.value(i).toByteArray();
        return lines;
    }

    NetworkAccess m_network;
    std::map<int, Server> m_servers; // by release
    Server *m_server = nullptr;

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<int>("release");
        if (qEnvironmentVariableIsSet("ETCDSCOPE_KINE")) {
            QTest::newRow("real") << 0;
            return;
        }
        for (const int release : {13, 15, 17})
            QTest::addRow("0.%d", release) << release;
    }

    void init()
    {
        QFETCH_GLOBAL(const int, release);
        m_server = &m_servers[release];
        if (m_server->channel)
            return;
        if (release != 0)
            m_server->fake = std::make_unique<FakeKine>(release);
        m_server->url = release != 0 ? m_server->fake->url() : QUrl(qEnvironmentVariable("ETCDSCOPE_KINE"));
        const auto channel = answerOf(openChannel(m_network, m_server->url, Transport::Grpc));
        QVERIFY(channel);
        m_server->channel = *channel;
        m_server->services = kineServices(*channel);
        for (int i = 100; i < 330; ++i)
            write("/registry/pods/" + QByteArray(i < 250 ? "a/" : "b/") + QByteArray::number(i), "pod");
        for (const char *key : {"/bootstrap/1", "/registry/a_b/k", "/registry/axb/k", "/registry/pods",
                                "/registry/pods/é", "/z"})
            write(key, "pod");
    }

    void aSessionListsFollowsAndNeverWrites()
    {
        Session session(settings());
        session.open();
        ETCDSCOPE_SOON(session.firstLink() &&
                       session.firstLink()->keys().feed().state() == LiveFeed::State::Live);
        Link &link = *session.firstLink();
        const LiveFeed &feed = link.keys().feed();
        QSignalSpy replaced(&feed, &LiveFeed::historyReplaced);
        const auto count = qint64(m_server->keys.size());
        QCOMPARE(link.keys().index().keyCount(), count);
        write("/live", "1");
        ETCDSCOPE_SOON(link.keys().index().keyCount() == count + 1);
        const qint64 newest = write("/live", std::nullopt);
        ETCDSCOPE_SOON(link.keys().index().keyCount() == count && feed.position().value == newest);
        ETCDSCOPE_SOON(link.pulse().status() && link.pulse().status()->position.value == newest);

        session.renewConnections();
        ETCDSCOPE_SOON(feed.state() == LiveFeed::State::Live);
        QCOMPARE(replaced.size(), 0);
        QVERIFY(!link.isLeaderless() && !session.monitor() && !link.leases() && !link.access());

        session.setReadOnly(false);
        QVERIFY(session.isReadOnly());
        const auto put = answerOf(link.keys().store().commit({{}, {PutStep{.key = "/live"}}, {}}));
        QVERIFY(!put && put.error().kind == ErrorKind::ReadOnly && !put.error().mayHaveHappened());
    }

    void anyRangeIsListedAsEtcdWould()
    {
        const QByteArray pods = "/registry/pods/";
        const std::vector<KeyRange> ranges{
            KeyRange::all(),
            KeyRange::prefix(pods),
            KeyRange::prefix(pods + "a/1"),
            KeyRange::prefix("/registry/a_b/"),
            KeyRange::prefix("/registry/pod"),
            KeyRange::prefix("/nothing/"),
            KeyRange::prefix("compact"),
            KeyRange::single(pods),
            KeyRange::single(pods + "a/100"),
            KeyRange::span(pods + "a/120", pods + "b/300"),
            KeyRange::span(successorOf(pods + "a/120"), successorOf(pods + "a/130")),
            KeyRange::span(pods + "é", "/s"),
            KeyRange::from(successorOf(pods + "b/329")),
            KeyRange::from(successorOf("/z"))};
        for (const KeyRange &range : ranges) {
            QByteArrayList all;
            for (const auto &[key, revision] : m_server->keys) {
                if (range.contains(key))
                    all += key + '=';
            }
            for (const qint64 limit : {0, 1, 10, 100}) {
                const auto page = answerOf(listPage(
                    store(), {.range = range, .limit = limit, .serializable = true, .keysOnly = true}, this));
                QVERIFY2(page, range.begin.constData());
                QCOMPARE(linesOf(page->entries), limit == 0 ? all : all.mid(0, limit));
                QCOMPARE(page->total, all.size());
                QCOMPARE(page->more, limit > 0 && all.size() > limit);
            }
            const auto counted = answerOf(listPage(store(), {.range = range, .countOnly = true}, this));
            QVERIFY(counted && counted->entries.isEmpty());
            QCOMPARE(counted->total, all.size());
        }
        QVERIFY(!answerOf(store().get(pods))->entry);
    }

    void historyHasEveryVersion()
    {
        std::vector<qint64> written;
        for (int i = 0; i < 12; ++i) {
            written.push_back(
                write("/history/k", i == 7 ? std::nullopt : std::optional(QByteArray::number(i))));
            write("/history/other", "x");
        }
        KeyHistory history(store(), "/history/k");
        std::optional<bool> hasSucceeded;
        connect(&history, &KeyHistory::finished, this,
                [&](const std::optional<Error> &error) { hasSucceeded = !error; });
        history.start();
        ETCDSCOPE_SOON(hasSucceeded.has_value());
        QVERIFY(*hasSucceeded);
        std::vector<qint64> found;
        for (const Entry &version : history.versions())
            found.push_back(version.modRevision);
        QVERIFY(found == written);
        const auto past = answerOf(readKeys(store(), {"/history/k", "/history/none"}, {written[3]}));
        QVERIFY(past && past->size() == 1);
        QCOMPARE(past->front().value, "3");
    }

    void aWatchHasOnlyWhatWasAskedFor()
    {
        const qint64 before = write("/watch/a1", "old");
        const auto stream = store().watch({.range = KeyRange::prefix("/watch/a"), .wantPrevious = true});
        const auto deletions = store().watch({.since = {before}, .puts = false});
        Position openedAt;
        connect(stream.get(), &ChangeStream::opened, this, [&](Position now) { openedAt = now; });
        ETCDSCOPE_SOON(openedAt.isValid());
        QCOMPARE(openedAt.value, before);
        write("/watch/b", "beside");
        write("/watch/a1", "new");
        const qint64 last = write("/watch/a1", std::nullopt);
        ETCDSCOPE_SOON(stream->resumePosition().value == last && deletions->resumePosition().value == last);
        QCOMPARE(linesOf(stream->pending()),
                 QByteArrayList({"=old", "/watch/a1=new", "=new", "/watch/a1 gone"}));
        QCOMPARE(linesOf(deletions->pending()), QByteArrayList({"/watch/a1 gone"}));
    }

    void aWatchGoesOnFromTheOldestRevision()
    {
        const qint64 compacted = write("/compacted", "1");
        qint64 last = 0;
        for (int i = 0; i < 20; ++i)
            last = write("/compacted", "2");
        QVERIFY(answerOf(v3::Kv(*m_server->channel).compact(compacted)));
        const auto span = answerOf(readHistorySpan(store(), KeyRange::all()));
        QVERIFY(span);
        QCOMPARE(span->oldest, compacted);
        const auto stream = store().watch({.since = {compacted}});
        const auto tooOld = store().watch({.since = {compacted - 1}});
        std::optional<Error> refusal;
        connect(tooOld.get(), &ChangeStream::finished, this,
                [&](const std::optional<Error> &error) { refusal = error; });
        ETCDSCOPE_SOON(stream->resumePosition().value == last && refusal);
        QCOMPARE(stream->pending().size(), 20);
        QCOMPARE(refusal->kind, ErrorKind::Compacted);
    }

    void theChecksRaiseNoAlarm()
    {
        HealthCheck check(settings());
        std::optional<bool> isExamined;
        connect(&check, &HealthCheck::clusterExamined, this, [&] { isExamined = true; });
        connect(&check, &HealthCheck::failed, this, [&] { isExamined = false; });
        check.start();
        ETCDSCOPE_SOON(isExamined.has_value());
        QVERIFY(*isExamined);

        ConnectionTest test(settings());
        QSignalSpy finished(&test, &ConnectionTest::finished);
        test.start();
        ETCDSCOPE_SOON(!finished.isEmpty());
        for (const auto stage : {ConnectionTest::Stage::Read, ConnectionTest::Stage::Watch})
            QCOMPARE(test.results().front().stage(stage).state, ConnectionTest::State::Passed);
    }
};

ETCDSCOPE_TEST_MAIN(TestKine, QCoreApplication)
#include "tst_kine.moc"
