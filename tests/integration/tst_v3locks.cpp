// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/lockobserver.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QList>
#include <QSignalSpy>
#include <QTest>
#include <QUrl>

#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Locks and elections of v3, with etcdctl and python-etcd3 as the other parties.
class TestV3Locks : public QObject
{
    Q_OBJECT

    using enum LockClaim::State;

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("throughGateway");
        QTest::newRow("gRPC") << false;
        QTest::newRow("gateway") << true;
    }
    void initTestCase() { QVERIFY(m_server.start()); }
    void init()
    {
        m_server.etcdctl({"del", "--prefix", ""});
        open(settingsFor({m_server.url()}));
    }
    void cleanup() { m_session.reset(); }

    void etcdctlWaitsForUsAndWeForIt()
    {
        const auto ours = acquire("/job");
        ETCDSCOPE_SOON(ours->state() == Held);
        OtherClient theirs(m_server, "lock /job");
        ETCDSCOPE_SOON(queue("/job").size() == 2);
        QCOMPARE(queue("/job")[0].key, ours->key());
        QVERIFY(!find("/job")->isElection);
        const auto third = acquire("/job");
        ETCDSCOPE_SOON(third->ahead() == 2);
        QCOMPARE(theirs.output(), "");

        const Contender first = queue("/job")[0];
        const QByteArray theirKey = queue("/job")[1].key;
        ours->release();
        QVERIFY(theirs.says(theirKey));
        ETCDSCOPE_SOON(ours->state() == Released && third->ahead() == 1);
        QVERIFY(leaseReport(m_server, first.lease).contains("expired"));
        QCOMPARE(third->state(), Waiting);
        theirs.send(SIGINT);
        ETCDSCOPE_SOON(third->state() == Held);
    }

    void releasingDeletesNoOtherKey()
    {
        const auto ours = acquire("/job");
        ETCDSCOPE_SOON(ours->state() == Held);
        m_server.etcdctl({"put", "--lease=" + ours->key().split('/').last(), "/precious", "v"});
        ours->release();
        ETCDSCOPE_SOON(ours->state() == Released);
        QCOMPARE(m_server.etcdctl({"get", "--prefix", "--keys-only", "/"}).trimmed(), "/precious");
    }

    void waitingEndsByTimeOrByHand()
    {
        OtherClient theirs(m_server, "lock /job");
        QVERIFY(theirs.says("/job/"));
        const auto impatient = acquire("/job", {.patience = 300});
        const auto cancelled = acquire("/job");
        const auto hasty = acquire("/job");
        hasty->release();
        ETCDSCOPE_SOON(impatient->state() == Released && hasty->state() == Released &&
                       cancelled->ahead() == 1);
        QCOMPARE(impatient->error()->kind, ErrorKind::Timeout);
        cancelled->release();
        ETCDSCOPE_SOON(cancelled->state() == Released);
        QCOMPARE(m_server.etcdctl({"get", "--prefix", "--keys-only", "/job/"}).trimmed(),
                 theirs.output().trimmed());
    }

    void electionsGoBothWays()
    {
        OtherClient listener(m_server, "elect --listen /boss");
        OtherClient ada(m_server, "elect /boss ada");
        ETCDSCOPE_SOON(queue("/boss").size() == 1);
        QVERIFY(find("/boss")->isElection);
        const auto ours = acquire("/boss", {.token = "bruno"});
        ETCDSCOPE_SOON(ours->ahead() == 1);
        QCOMPARE(awaited(ours->proclaim("early")).error().kind, ErrorKind::Conflict);
        QVERIFY(ada.says("ada"));
        ada.send(SIGINT);
        QVERIFY(listener.says("bruno"));
        ETCDSCOPE_SOON(ours->state() == Held && queue("/boss").size() == 1);
        QVERIFY(awaited(ours->proclaim("bruno:8443")));
        QVERIFY(listener.says("bruno:8443"));
        ETCDSCOPE_SOON(queue("/boss")[0].token == "bruno:8443");
        ours->release();
        ETCDSCOPE_SOON(queue("/boss").empty());
        QByteArrayList leaders;
        for (const LockTurn &turn : find("/boss")->former)
            leaders += turn.contender.token;
        QCOMPARE(leaders.join(' '), "ada bruno bruno:8443");
    }

    void pythonEtcd3GoesBothWays()
    {
        if (!OtherClient::hasPythonModule("etcd3"))
            QSKIP("python3-etcd3 is not installed");
        // With newer versions of tenacity, python-etcd3 raises a TypeError where it wants to wait.
        auto python = OtherClient::python(m_server, R"(
import etcd3
lock = etcd3.client('127.0.0.1', port).lock('job', ttl=60)
for step in ('first', 'second', 'third'):
    try: lock.acquire(timeout=0)
    except TypeError: pass
    print(step, lock.is_acquired(), lock.uuid.hex())
    input()
    lock.release()
)");
        QVERIFY(python.says("first True"));
        ETCDSCOPE_SOON(queue("job", LockRecipe::SingleKey).size() == 1);
        QVERIFY(python.says(queue("job", LockRecipe::SingleKey)[0].token.toHex()));
        const auto waiting = board(LockRecipe::SingleKey).locks().acquire("job", {});
        ETCDSCOPE_SOON(waiting->ahead() == 1);
        QVERIFY(awaited(board(LockRecipe::SingleKey).remove(queue("job", LockRecipe::SingleKey)[0])));
        ETCDSCOPE_SOON(waiting->state() == Held);
        python.pressEnter();
        QVERIFY(python.says("second False"));
        waiting->release();
        ETCDSCOPE_SOON(waiting->state() == Released);
        python.pressEnter();
        QVERIFY(python.says("third True"));
    }

    void otherKeysAreNoLocksButCanBlockOne()
    {
        leaseWithKeys(m_server, 600, {"/locks/plain", "/job/config", "/other/ff"});
        m_server.etcdctl({"put", "/registry/leases/a/b", "k8s:enc:aescbc:v1"});
        const auto ours = acquire("/job");
        ETCDSCOPE_SOON(ours->ahead() == 1 && queue("/job").size() == 2);
        QVERIFY(queue("/job")[0].isForeign);
        QCOMPARE(observer().locks().size(), size_t(1));
        m_server.etcdctl({"del", "/job/config"});
        ETCDSCOPE_SOON(ours->state() == Held && queue("/job").size() == 1);
    }

    void breakingComparesAndLeavesTheLease()
    {
        OtherClient theirs(m_server, "lock /job");
        ETCDSCOPE_SOON(queue("/job").size() == 1);
        const Contender holder = queue("/job")[0];
        Contender earlier = holder;
        --earlier.modRevision;
        QCOMPARE(awaited(board().remove(earlier)).error().kind, ErrorKind::Conflict);
        QVERIFY(awaited(board().remove(holder)));
        QCOMPARE(awaited(board().remove(holder)).error().kind, ErrorKind::NotFound);
        QVERIFY(leaseReport(m_server, holder.lease).contains("remaining"));
    }

    void aWaiterWhoseKeyIsGoneNeverHolds()
    {
        const auto first = acquire("/job");
        ETCDSCOPE_SOON(first->state() == Held);
        const auto second = acquire("/job");
        ETCDSCOPE_SOON(second->ahead() == 1);
        connect(second.get(), &LockClaim::changed, this, [&second] { QVERIFY(second->state() != Held); });
        m_server.etcdctl({"del", "--prefix", "/job/"});
        ETCDSCOPE_SOON(first->state() == Lost && second->state() == Lost);
    }

    void aStoppedHolderExpiresAndOursIsLost()
    {
        OtherClient theirs(m_server, "lock --ttl=3 /job");
        ETCDSCOPE_SOON(queue("/job").size() == 1);
        link().leaseBoard()->follow(*this, {queue("/job")[0].lease});
        const auto ours = acquire("/job", {.timeToLive = 3});
        ETCDSCOPE_SOON(ours->ahead() == 1);
        theirs.send(SIGSTOP);
        ETCDSCOPE_SOON(ours->state() == Held && !find("/job")->former.empty());
        QVERIFY(find("/job")->former.back().hasExpired);

        m_server.freeze(); // so the server cannot have said it
        const auto thaw = qScopeGuard([this] { m_server.thaw(); });
        ETCDSCOPE_SOON(ours->state() == Lost);
        QVERIFY(ours->error());
    }

    void aLostAnswerIsSettledByReading()
    {
        TcpRelay wire(m_server.port());
        open(settingsFor({QUrl(u"http://127.0.0.1:%1"_s.arg(wire.port()))}));
        int cuts = 0;
        connect(&m_session->network(), &NetworkAccess::operationFinished, m_session.get(),
                [&](const Operation &call) {
                    cuts += call.mutates && call.method.endsWith("/Txn") && call.error;
                });
        wire.loseAnswersTo(m_session->settings().transport == Transport::Gateway ? "/kv/txn" : "/job/");
        bool wasUnsure = false;
        const auto ours = acquire("/job", {.renewing = false});
        connect(ours.get(), &LockClaim::changed, this, [&] {
            wasUnsure |= ours->error() && ours->error()->mayHaveHappened();
            if (wasUnsure)
                wire.loseAnswersTo({});
        });
        ETCDSCOPE_SOON(ours->state() == Held);
        QVERIFY(wasUnsure);
        QCOMPARE(cuts, 1);
        QCOMPARE(m_server.etcdctl({"get", "--prefix", "--keys-only", "/job/"}).trimmed(), ours->key());
        QCOMPARE(fieldOfKey(m_server, ours->key(), "Version"), 1);
    }

    void aReadOnlySessionKeepsAndGivesBack()
    {
        QFETCH_GLOBAL(const bool, throughGateway);
        int streams = 0;
        connect(&m_session->network(), &NetworkAccess::operationStarted, m_session.get(),
                [&streams](const Operation &call) { streams += call.method.endsWith("KeepAlive"); });
        const auto ours = acquire("/job", {.timeToLive = 3, .token = "ada"});
        ETCDSCOPE_SOON(ours->state() == Held && queue("/job").size() == 1);
        const Contender holder = queue("/job")[0];
        m_session->setReadOnly(true);
        QSignalSpy renewals(link().leases(), &Leases::renewed);
        ETCDSCOPE_SOON(renewals.size() >= 4);
        QCOMPARE(ours->state(), Held);
        QVERIFY(throughGateway || streams == 1);

        const auto refused = acquire("/other");
        ETCDSCOPE_SOON(refused->state() == Failed);
        for (const Error &error :
             {*refused->error(), awaited(ours->proclaim("x")).error(),
              awaited(board().remove(holder)).error(), awaited(link().leases()->revoke(holder.lease)).error(),
              awaited(link().leases()->renew(holder.lease)).error()})
            QVERIFY(error.kind == ErrorKind::ReadOnly && error.fate == RequestFate::NotSent);
        ours->release();
        ETCDSCOPE_SOON(ours->state() == Released);
        QCOMPARE(fieldOfKey(m_server, holder.key, "Lease"), -1);
        QVERIFY(leaseReport(m_server, holder.lease).contains("expired"));
    }

    void locksThatAreNotLoadedNeedAPrefix()
    {
        OtherClient theirs(m_server, "lock /far/away/job");
        QVERIFY(theirs.says("/job/"));
        SessionSettings settings = settingsFor({m_server.url()});
        settings.prefixes = {"/app/"};
        open(settings);
        QVERIFY(observer().locks().empty());
        observer().setPrefixes({"/far/"});
        ETCDSCOPE_SOON(queue("/far/away/job").size() == 1);
        observer().setPrefixes({});
        ETCDSCOPE_SOON(observer().locks().empty());

        settings.prefixes.clear();
        settings.loadMode = LoadMode::OnDemand;
        open(settings);
        observer().setPrefixes({"/far/"});
        ETCDSCOPE_SOON(queue("/far/away/job").size() == 1);
        theirs.send(SIGINT);
        ETCDSCOPE_SOON(queue("/far/away/job").empty());
    }

    void aCampaignOfThreeSurvivesTheClustersLeader()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const int leader = cluster.leader();
        QVERIFY(leader >= 0);
        QList<QUrl> urls = cluster.urls();
        urls.move(leader, 0);
        open(settingsFor(urls));
        const auto first = acquire("/boss", {.timeToLive = 15, .token = "ada"});
        ETCDSCOPE_SOON(first->state() == Held);
        OtherClient second(cluster.at((leader + 1) % 3), "elect /boss bruno");
        ETCDSCOPE_SOON(queue("/boss").size() == 2);
        const auto third = acquire("/boss", {.timeToLive = 15, .token = "chiyo"});
        ETCDSCOPE_SOON(third->ahead() == 2);

        cluster.killMember(leader);
        QSignalSpy renewals(link().leases(), &Leases::renewed);
        ETCDSCOPE_SOON(renewals.size() >= 2);
        QCOMPARE(first->state(), Held);
        QCOMPARE(second.output(), "");
        first->release();
        QVERIFY(second.says("bruno"));
        QCOMPARE(third->state(), Waiting);
        second.send(SIGINT);
        ETCDSCOPE_SOON(third->state() == Held && queue("/boss").size() == 1);
    }

private:
    void open(SessionSettings settings)
    {
        QFETCH_GLOBAL(const bool, throughGateway);
        settings.transport = throughGateway ? Transport::Gateway : Transport::Grpc;
        m_session = std::make_unique<Session>(settings);
        m_session->open();
        ETCDSCOPE_SOON(isLive(*m_session));
        observer().start();
        ETCDSCOPE_SOON(observer().isRead());
    }
    [[nodiscard]] Link &link() const { return *m_session->firstLink(); }
    [[nodiscard]] LockObserver &observer() const { return *link().lockObserver(); }
    [[nodiscard]] LockBoard &board(LockRecipe recipe = LockRecipe::Etcd) const
    {
        return *observer().boards()[size_t(recipe)];
    }
    [[nodiscard]] std::unique_ptr<LockClaim> acquire(const QByteArray &name,
                                                     const LockOptions &options = {}) const
    {
        return board().locks().acquire(name, options);
    }
    [[nodiscard]] const ObservedLock *find(const QByteArray &name) const
    {
        return &observer().locks().at(LockObserver::idOf(board().locks(), name));
    }
    [[nodiscard]] std::vector<Contender> queue(const QByteArray &name,
                                               LockRecipe recipe = LockRecipe::Etcd) const
    {
        const std::vector<LockQueue> &queues = board(recipe).queues();
        const auto at = std::ranges::find(queues, name, &LockQueue::name);
        const LockQueue *const found = at == queues.end() ? nullptr : &*at;
        return found ? found->contenders : std::vector<Contender>();
    }

    EtcdServer m_server;
    std::unique_ptr<Session> m_session;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestV3Locks, QCoreApplication)
#include "tst_v3locks.moc"
