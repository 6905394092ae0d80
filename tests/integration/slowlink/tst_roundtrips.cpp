// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseboard.h"
#include "core/edit/writes/bulk/bulktargets.h"
#include "core/history/revisions/keyhistory.h"
#include "core/store/access.h"
#include "tests/integration/slowlink/remotecluster.h"

#include <QElapsedTimer>
#include <QSignalSpy>

namespace etcdscope {

/// Counts the round trips of everyday reads, as waves of requests. Times are only printed.
class TestRoundTrips final : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup() { m_cluster.reset(); }

    void firstPageFollowsTheProbe();
    void versionsOfAKey();
    void oldestRevisionIsFoundAndRemembered();
    void usersAndRoles();
    void targetsOfARename();
    void timesOfManyLeases();

private:
    [[nodiscard]] bool connectOnA(bool loadsKeys) { return m_cluster->connectRemote(150, 20, loadsKeys); }
    [[nodiscard]] bool put(int count, const std::function<QByteArray(int)> &keyOf);

    std::unique_ptr<RemoteCluster> m_cluster;
};

void TestRoundTrips::init()
{
    m_cluster = std::make_unique<RemoteCluster>();
    QVERIFY(m_cluster->start());
}

/// Each put has a revision of its own.
bool TestRoundTrips::put(int count, const std::function<QByteArray(int)> &keyOf)
{
    return m_cluster->inParallel(count, [&](int i) {
        return withoutValue(m_cluster->local().keys().store().commit(
            {.conditions = {},
             .success = {PutStep{.key = keyOf(i), .lease = LeaseChoice::detach()}},
             .failure = {}}));
    });
}

void TestRoundTrips::firstPageFollowsTheProbe()
{
    QVERIFY(m_cluster->fill("/app/", 3'000, 10));
    QVERIFY(m_cluster->prepareRemote(300, 2, true));
    Session &session = *m_cluster->session;
    QByteArrayList answered;
    std::optional<QByteArrayList> beforePage;
    const QObject context;
    connect(&session.network(), &NetworkAccess::operationFinished, &context,
            [&](const Operation &request) { answered += request.method; });
    connect(&session.network(), &NetworkAccess::operationStarted, &context, [&](const Operation &request) {
        if (request.method.endsWith("Range") && !request.isAutomatic && !beforePage)
            beforePage = answered;
    });
    QElapsedTimer clock;
    clock.start();
    session.open();
    ETCDSCOPE_SOON(session.firstLink() && m_cluster->keys().index().keyCount() > 0);
    qInfo("first rows on B: %.1f round trips by the clock", double(clock.elapsed()) / 300);
    QVERIFY(beforePage);
    QVERIFY2(beforePage->size() == 1 && beforePage->first().endsWith("Status"),
             beforePage->join(' ').constData());
    ETCDSCOPE_SOON(m_cluster->keys().feed().state() == LiveFeed::State::Live);
    QCOMPARE(m_cluster->keys().index().keyCount(), 3'000);
}

void TestRoundTrips::versionsOfAKey()
{
    // 200 versions at uneven distances, among 2,000 revisions.
    std::vector<int> isOfKey(2'000);
    std::fill_n(isOfKey.begin(), 200, 1);
    std::ranges::shuffle(isOfKey, QRandomGenerator(7));
    QVERIFY(put(2'000, [&](int i) { return QByteArray(isOfKey[size_t(i)] ? "/key" : "/other"); }));
    QVERIFY(connectOnA(false));

    KeyHistory history(m_cluster->store(), "/key");
    const RequestWaves requests(*m_cluster->session, {"Range", "Txn"});
    QElapsedTimer clock;
    clock.start();
    history.start();
    ETCDSCOPE_SOON(!history.isActive());
    qInfo("200 versions on A: %d round trips, %lld ms", requests.waves, clock.elapsed());
    const std::vector<Entry> versions = history.versions();
    QCOMPARE(std::ssize(versions), 200);
    for (size_t i = 0; i < versions.size(); ++i)
        QCOMPARE(versions[i].version, qint64(i + 1));
    QVERIFY(requests.waves <= 4);
}

void TestRoundTrips::oldestRevisionIsFoundAndRemembered()
{
    QVERIFY(put(900, [](int) { return QByteArray("/key"); }));
    QVERIFY(connectOnA(false));
    const auto oldestAndWaves = [this](qint64 guess = 1) {
        const RequestWaves requests(*m_cluster->session, {"Range"});
        const auto span = awaited(readHistorySpan(m_cluster->store(), KeyRange::single("/key"), guess));
        return std::pair(span ? int(span->oldest) : -1, requests.waves);
    };
    QCOMPARE(oldestAndWaves(), std::pair(1, 1));
    m_cluster->server.etcdctl({"compact", "617"});
    QCOMPARE(oldestAndWaves(), std::pair(617, 3));
    QCOMPARE(oldestAndWaves(), std::pair(617, 1));
    QCOMPARE(oldestAndWaves(700), std::pair(700, 1));
    QCOMPARE(oldestAndWaves(5'000), std::pair(617, 1)); // a revision that does not exist yet
    m_cluster->server.etcdctl({"compact", "901"});
    QCOMPARE(oldestAndWaves(617).first, 901);
}

void TestRoundTrips::usersAndRoles()
{
    using enum AccountChange::Kind;
    for (const AccountChange::Kind kind : {AddRole, AddUser, GrantRole}) {
        QVERIFY(m_cluster->inParallel(60, [&](int i) {
            AccountChange change{};
            change.kind = kind;
            change.user = RemoteCluster::name("user", i);
            change.role = RemoteCluster::name("role", i);
            return m_cluster->local().access()->change(change);
        }));
    }
    QVERIFY(connectOnA(false));

    const RequestWaves requests(*m_cluster->session,
                                {"UserList", "RoleList", "UserGet", "RoleGet", "AuthStatus", "Authenticate"});
    const Result<Accounts> accounts = awaited(m_cluster->remote().access()->read({}));
    qInfo("Access with 60 users and 60 roles: %d round trips", requests.waves);
    QVERIFY(accounts.ok());
    QCOMPARE(std::ssize(accounts->users), 60);
    QCOMPARE(accounts->rolesOf("user000041"), QByteArrayList{"role000041"});
    QVERIFY(*accounts == *awaited(m_cluster->local().access()->read({})));
    QVERIFY(requests.waves <= 3);
}

void TestRoundTrips::targetsOfARename()
{
    QVERIFY(m_cluster->fill("/old/", 10'000, 1));
    QVERIFY(m_cluster->fill("/few/", 300, 1));
    QVERIFY(m_cluster->fill("/full/000100/", 1'500, 1));
    const QByteArrayList taken{"/new/000000", "/new/004711", "/new/009999", "/new/004711x", "/full/000299"};
    QVERIFY(put(int(taken.size()), [&](int i) { return taken[i]; }));
    QVERIFY(connectOnA(false));

    const auto check = [this](const QByteArray &from, const QByteArray &to,
                              const std::vector<quint32> &occupied) {
        const auto preview = m_cluster->local().keys().bulk().preview(
            BulkScope({BulkPart::directory(from, '/')}), BulkKind::Rename);
        preview->start();
        ETCDSCOPE_SOON(preview->state() == BulkPreview::State::Ready);
        BulkTargets targets(m_cluster->store(), preview->plan(), BulkMapping::renamed(from, to));
        const QSignalSpy finished(&targets, &BulkTargets::finished);
        const RequestWaves requests(*m_cluster->session, {"Range", "Txn"});
        targets.start();
        ETCDSCOPE_SOON(!finished.isEmpty());
        qInfo("target check of %u keys: %d round trips", preview->plan()->size(), requests.waves);
        QVERIFY(!targets.error());
        QCOMPARE(targets.occupied(), occupied);
        QCOMPARE(targets.checked(), preview->plan()->size());
        QCOMPARE(targets.steps(), int(preview->plan()->size() + 63) / 64);
        QVERIFY(requests.waves <= 2);
    };
    check("/old/", "/new/", {0, 4'711, 9'999});
    check("/few/", "/full/", {299}); // too many other keys lie between the new names for one listing
}

void TestRoundTrips::timesOfManyLeases()
{
    QVERIFY(m_cluster->inParallel(
        1'000, [this](int) { return withoutValue(m_cluster->local().leases()->grant(3'600)); }));
    QVERIFY(connectOnA(true));

    LeaseBoard &board = *m_cluster->remote().leaseBoard();
    const RequestWaves requests(*m_cluster->session, {"LeaseTimeToLive"});
    QElapsedTimer clock;
    clock.start();
    board.setListing(true);
    const auto isTimed = [](const auto &lease) { return lease.second.clock.granted() == 3'600'000; };
    ETCDSCOPE_SOON(std::ranges::count_if(board.all(), isTimed) == 1'000);
    qInfo("1,000 leases with their TTLs on A: %lld ms, %d requests", clock.elapsed(), requests.sent);
    QVERIFY(requests.maxOpen >= 150 && requests.maxOpen <= 200);
    QVERIFY(requests.sent < 1'200);
}

} // namespace etcdscope

using etcdscope::TestRoundTrips;
ETCDSCOPE_ETCD_TEST_MAIN(TestRoundTrips, QCoreApplication)
#include "tst_roundtrips.moc"
