// SPDX-License-Identifier: Apache-2.0
//
// What a person writes to the v2 API of a real server: times to live, directories, keys in order, many at
// once.
#include "core/client/net/networkaccess.h"
#include "core/client/v2/serverapi.h"
#include "core/client/v2/v2keystore.h"
#include "core/edit/writes/bulk/bulkrunner.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/renewal.h"
#include "tests/integration/written.h"
#include "tests/support/etcdserver.h"
#include "tests/support/journalentries.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QProcess>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using Kind = WriteOutcome::Kind;

namespace {
constexpr int writePatience = 30'000;
} // namespace

class TestV2Writing : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanupTestCase();
    void anotherValueAtTheSameIndexIsAConflict();
    void aSaveKeepsTheTimeToLive();
    void aQuietRenewalIsNoConflict();
    void aTimeToLiveChangesWithoutTheValue();
    void aRefreshIsToldToNobody();
    void aRenewedKeyLivesOn();
    void aRenewalOutlivesARestartOfTheServer();
    void directoriesComeAndLive();
    void keysInOrderAscend();
    void aDirectoryIsDeletedKeyByKey();
    void aDirectoryGoesInOneStep();
    void aDirectoryThatWasChosenInPartKeepsTheRest();

private:
    template<class T> [[nodiscard]] std::optional<T> wait(Call<T> call)
    {
        std::optional<Result<T>> answer;
        QObject context;
        call.then(&context, [&](Result<T> result) { answer = std::move(result); });
        if (!QTest::qWaitFor([&] { return answer.has_value(); }, writePatience) || !*answer)
            return std::nullopt;
        return std::move(*answer).value();
    }
    [[nodiscard]] std::optional<Entry> read(const QByteArray &key)
    {
        const auto result = wait(m_store->get(key, {}));
        return result ? result->entry : std::nullopt;
    }
    [[nodiscard]] Entry make(const QByteArray &key, const QByteArray &value,
                             TimeToLive timeToLive = TimeToLive::none())
    {
        const auto outcome =
            wait(written(*m_writer, Write::create(key, value, LeaseChoice::detach(), timeToLive)));
        return outcome && outcome->kind == Kind::Done ? read(key).value_or(Entry()) : Entry();
    }

    EtcdServer m_server{v2Options()};
    std::unique_ptr<NetworkAccess> m_network;
    std::unique_ptr<NetworkAccess> m_polls;
    std::shared_ptr<v2::Client> m_client;
    std::unique_ptr<V2KeyStore> m_store;
    std::unique_ptr<Journal> m_journal;
    WriteGuard m_guard;
    std::unique_ptr<KeyWriter> m_writer;
};

void TestV2Writing::initTestCase()
{
    if (!EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    QVERIFY(m_server.start());
    m_network = std::make_unique<NetworkAccess>();
    m_polls = std::make_unique<NetworkAccess>();
    m_client = std::make_shared<v2::Client>(*m_network, *m_polls,
                                            *EndpointSet::parse({QString::fromLatin1(m_server.endpoint())}));
    m_store = std::make_unique<V2KeyStore>(m_client);
    m_journal = std::make_unique<Journal>();
    m_writer = std::make_unique<KeyWriter>(*m_store, *m_journal, m_guard);
}

void TestV2Writing::cleanupTestCase()
{
    m_writer.reset();
    m_store.reset();
    m_client.reset();
}

/// As a service does that renews its key every few seconds.
void TestV2Writing::aQuietRenewalIsNoConflict()
{
    const auto renewedBehind = [this](const char *key) {
        const Entry base = make(key, "old", TimeToLive::of(600));
        const auto renewed = wait(written(*m_writer, Write::setTimeToLive(base, TimeToLive::of(500), true)));
        return renewed && renewed->kind == Kind::Done && read(key)->modRevision > base.modRevision ? base
                                                                                                   : Entry();
    };
    const Entry saved = renewedBehind("/renewed/save");
    QVERIFY(!saved.key.isEmpty());
    QCOMPARE(wait(written(*m_writer, Write::save(saved, "new")))->kind, Kind::Done);
    QCOMPARE(read("/renewed/save")->value, QByteArray("new"));
    const Entry removed = renewedBehind("/renewed/remove");
    QCOMPARE(wait(written(*m_writer, Write::remove(removed)))->kind, Kind::Done);
    QVERIFY(!read("/renewed/remove"));
    // Many services write the whole key anew, which to the server is another one.
    const Entry former = renewedBehind("/renewed/again");
    const auto registerAgain = [&](const char *value) {
        QCOMPARE(wait(written(*m_writer, Write::remove(*read("/renewed/again"))))->kind, Kind::Done);
        QVERIFY(!make("/renewed/again", value, TimeToLive::of(600)).key.isEmpty());
    };
    registerAgain("old");
    QCOMPARE(wait(written(*m_writer, Write::save(former, "new")))->kind, Kind::Done);
    registerAgain("theirs");
    QCOMPARE(wait(written(*m_writer, Write::save(former, "newer")))->kind, Kind::Conflict);
    QCOMPARE(read("/renewed/again")->value, QByteArray("theirs"));
}

void TestV2Writing::anotherValueAtTheSameIndexIsAConflict()
{
    Entry seen = make("/history/key", "theirs");
    seen.value = "from before the backup was restored";
    QCOMPARE(wait(written(*m_writer, Write::save(seen, "mine")))->kind, Kind::Conflict);
    QCOMPARE(read("/history/key")->value, QByteArray("theirs"));
    for (const QByteArray value : {"", "a+b &c=%20;\r\n"}) {
        const Entry base = make("/history/" + QByteArray::number(value.size()), value);
        QCOMPARE(wait(written(*m_writer, Write::save(base, "mine")))->kind, Kind::Done);
    }
}

void TestV2Writing::aSaveKeepsTheTimeToLive()
{
    const Entry base = make("/save/key", "old", TimeToLive::of(600));
    QVERIFY(base.timeToLive);
    const auto outcome = wait(written(*m_writer, Write::save(base, "new")));
    QVERIFY(outcome);
    QCOMPARE(outcome->kind, Kind::Done);
    const auto now = read("/save/key");
    QCOMPARE(now->value, QByteArray("new"));
    QVERIFY(now->timeToLive && *now->timeToLive > 300);
    QCOMPARE(now->createRevision, base.createRevision);
    const auto again = wait(written(*m_writer, Write::save(base, "older")));
    QVERIFY(again);
    QCOMPARE(again->kind, Kind::Conflict);
    QCOMPARE(again->theirs->value, QByteArray("new"));
}

void TestV2Writing::aTimeToLiveChangesWithoutTheValue()
{
    Entry base = make("/ttl/key", "value");
    QVERIFY(!base.timeToLive);
    QCOMPARE(wait(written(*m_writer, Write::setTimeToLive(base, TimeToLive::of(600))))->kind, Kind::Done);
    const auto set = read("/ttl/key");
    QCOMPARE(set->value, QByteArray("value"));
    QVERIFY(set->timeToLive);
    // What was seen is not what is there any more.
    QCOMPARE(wait(written(*m_writer, Write::setTimeToLive(base, TimeToLive::of(5))))->kind, Kind::Conflict);
    QCOMPARE(wait(written(*m_writer, Write::setTimeToLive(*set, TimeToLive::none())))->kind, Kind::Done);
    const auto removed = read("/ttl/key");
    QCOMPARE(removed->value, QByteArray("value"));
    QVERIFY(!removed->timeToLive);
}

void TestV2Writing::aRefreshIsToldToNobody()
{
    const Entry base = make("/quiet/key", "value", TimeToLive::of(600));
    WatchQuery query;
    query.range = KeyRange::prefix("/quiet/");
    query.since = {base.modRevision};
    const auto stream = m_store->watch(query);
    QSignalSpy opened(stream.get(), &ChangeStream::opened);
    QTRY_VERIFY_WITH_TIMEOUT(!opened.isEmpty(), writePatience);
    const auto outcome = wait(written(*m_writer, Write::setTimeToLive(base, TimeToLive::of(6'000), true)));
    QVERIFY(outcome);
    QCOMPARE(outcome->kind, Kind::Done);
    const auto now = read("/quiet/key");
    QCOMPARE(now->value, QByteArray("value"));
    QVERIFY(*now->timeToLive > 600);
    // The change after it is the first that is told.
    QCOMPARE(wait(written(*m_writer, Write::save(*now, "next")))->kind, Kind::Done);
    QTRY_VERIFY_WITH_TIMEOUT(!stream->pending().isEmpty(), writePatience);
    QCOMPARE(stream->pending().size(), 1);
    QCOMPARE(stream->pending().value(0).toByteArray(), QByteArray("next"));
}

void TestV2Writing::aRenewedKeyLivesOn()
{
    const Entry base = make("/renewed/key", "value", TimeToLive::of(6));
    Renewal renewal(*m_store, *m_writer);
    QSignalSpy renewed(&renewal, &Renewal::renewed);
    QSignalSpy ended(&renewal, &Renewal::ended);
    renewal.start(base, 6);
    QTRY_VERIFY_WITH_TIMEOUT(renewed.size() >= 5 || !ended.isEmpty(), writePatience); // beyond six seconds
    QVERIFY(ended.isEmpty());
    QCOMPARE(read("/renewed/key")->value, QByteArray("value"));
    // Others may change the value, but when they take the key over, its life is theirs.
    QCOMPARE(wait(written(*m_writer, Write::save(*read("/renewed/key"), "theirs")))->kind, Kind::Done);
    const qsizetype before = renewed.size();
    QTRY_VERIFY_WITH_TIMEOUT(renewed.size() > before, writePatience);
    QCOMPARE(wait(written(*m_writer, Write::remove(*read("/renewed/key"))))->kind, Kind::Done);
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), writePatience);
    QCOMPARE(ended.first().first().value<Renewal::End>(), Renewal::End::Gone);
}

void TestV2Writing::aRenewalOutlivesARestartOfTheServer()
{
    const Entry base = make("/renewed/long", "value", TimeToLive::of(12));
    Renewal renewal(*m_store, *m_writer);
    QSignalSpy renewed(&renewal, &Renewal::renewed);
    QSignalSpy ended(&renewal, &Renewal::ended);
    renewal.start(base, 12);
    QTRY_VERIFY_WITH_TIMEOUT(!renewed.isEmpty(), writePatience);
    m_server.kill();
    QVERIFY(!m_server.isRunning());
    // Its turn comes while nobody answers: there is nothing to be written, and it goes on.
    QSignalSpy writes(m_writer.get(), &KeyWriter::started);
    const qsizetype before = renewed.size();
    QVERIFY(!QTest::qWaitFor([&] { return !writes.isEmpty() || !ended.isEmpty(); }, 5'000));
    QVERIFY(m_server.restart());
    QTRY_VERIFY_WITH_TIMEOUT(renewed.size() > before || !ended.isEmpty(), writePatience);
    QVERIFY(ended.isEmpty());
    QVERIFY(read("/renewed/long"));
}

void TestV2Writing::directoriesComeAndLive()
{
    QCOMPARE(wait(written(*m_writer, Write::makeDirectory("/dir/", TimeToLive::of(600))))->kind, Kind::Done);
    const auto made = read("/dir/");
    QVERIFY(made);
    QCOMPARE(made->kind, Entry::Kind::Directory);
    QVERIFY(made->timeToLive);
    QCOMPARE(wait(written(*m_writer, Write::makeDirectory("/dir/")))->kind, Kind::Conflict);
    const auto timed = wait(written(*m_writer, Write::setTimeToLive(*made, TimeToLive::none())));
    const auto version = wait(v2::askVersion(*m_client));
    QVERIFY(timed && version);
    const bool isRefused = version->isAtLeast(3, 5);
    QCOMPARE(timed->kind, isRefused ? Kind::Failed : Kind::Done);
    QCOMPARE(read("/dir/")->timeToLive.has_value(), isRefused);
    QVERIFY(!make("/dir/key", "value").key.isEmpty());
    QVERIFY(read("/dir/key"));
}

void TestV2Writing::keysInOrderAscend()
{
    QByteArray last;
    for (int i = 0; i < 3; ++i) {
        const auto outcome =
            wait(m_writer->outcomeOf(m_writer->createInOrder("/queue/", "job", TimeToLive::of(600))));
        QVERIFY(outcome);
        QCOMPARE(outcome->kind, Kind::Done);
        QVERIFY(outcome->key.startsWith("/queue/"));
        QVERIFY(outcome->key > last);
        last = outcome->key;
    }
    QVERIFY(read(last)->timeToLive);
    QCOMPARE(entriesOf(*m_journal).back().key, last);
}

void TestV2Writing::aDirectoryIsDeletedKeyByKey()
{
    for (const char *key : {"/bulk/a", "/bulk/b", "/bulk/in/c", "/bulk/kept/_hidden"})
        QVERIFY(!make(key, "value").key.isEmpty());
    BulkRunner runner(*m_store, *m_journal, m_guard);
    const auto preview = runner.preview(BulkScope({BulkPart::directory("/bulk/", '/')}), BulkKind::Delete);
    QSignalSpy finished(preview.get(), &BulkPreview::finished);
    preview->start();
    QTRY_VERIFY_WITH_TIMEOUT(!finished.isEmpty(), writePatience);
    QCOMPARE(preview->state(), BulkPreview::State::Ready);
    QCOMPARE(preview->plan()->size() - preview->plan()->directories(), quint32(3));
    QCOMPARE(wait(written(*m_writer, Write::save(*read("/bulk/b"), "newer")))->kind, Kind::Done);
    const BulkRun *run = runner.remove(preview->plan());
    QTRY_VERIFY_WITH_TIMEOUT(!run->isActive(), writePatience);
    QCOMPARE(run->state(), BulkRun::State::Finished);
    QVERIFY(!read("/bulk/a"));
    QVERIFY(!read("/bulk/in/"));
    QCOMPARE(read("/bulk/b")->value, QByteArray("newer"));
    QVERIFY(read("/bulk/kept/_hidden"));
    QVERIFY(read("/bulk/"));
    QCOMPARE(run->count(BulkRun::Outcome::Changed), 1);
}

void TestV2Writing::aDirectoryGoesInOneStep()
{
    for (const char *key : {"/whole/a", "/whole/in/b", "/whole/kept/_hidden", "/whole-2/c"})
        QVERIFY(!make(key, "value").key.isEmpty());
    BulkRunner runner(*m_store, *m_journal, m_guard);
    const auto preview = runner.preview(BulkScope({BulkPart::directory("/whole/", '/')}), BulkKind::Delete);
    QSignalSpy finished(preview.get(), &BulkPreview::finished);
    preview->start();
    QTRY_VERIFY_WITH_TIMEOUT(!finished.isEmpty(), writePatience);
    const qint64 before = read("/whole-2/c")->modRevision;
    const BulkRun *run = runner.remove(preview->plan(), true);
    QTRY_VERIFY_WITH_TIMEOUT(!run->isActive(), writePatience);
    QCOMPARE(run->count(BulkRun::Outcome::Done), run->total());
    QVERIFY(!read("/whole/"));
    QVERIFY(!read("/whole/kept/_hidden"));
    QVERIFY(read("/whole-2/c"));
    // One change for five keys and directories; a time to live of before may run out meanwhile.
    QVERIFY(run->position().value <= before + 2);
}

/// The selection reaches from the directory itself to some of its keys.
void TestV2Writing::aDirectoryThatWasChosenInPartKeepsTheRest()
{
    for (const char *key : {"/part/a", "/part/b/in", "/part/c", "/part/d/in"})
        QVERIFY(!make(key, "value").key.isEmpty());
    BulkRunner runner(*m_store, *m_journal, m_guard);
    const BulkPart chosen{KeyRange::span("/part/", "/part/c"), "/part/"};
    const auto preview = runner.preview(BulkScope({chosen}), BulkKind::Delete);
    QSignalSpy finished(preview.get(), &BulkPreview::finished);
    preview->start();
    QTRY_VERIFY_WITH_TIMEOUT(!finished.isEmpty(), writePatience);
    QVERIFY(preview->plan()->isDirectory(0));
    QCOMPARE(preview->plan()->key(0), "/part/");
    const BulkRun *run = runner.remove(preview->plan(), true);
    QTRY_VERIFY_WITH_TIMEOUT(!run->isActive(), writePatience);
    QVERIFY(!read("/part/a"));
    QVERIFY(!read("/part/b/"));
    QVERIFY(read("/part/c"));
    QVERIFY(read("/part/d/in"));
}

ETCDSCOPE_TEST_MAIN(TestV2Writing, QCoreApplication)
#include "tst_v2writing.moc"
