// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/sessionusage.h"
#include "core/client/net/networkaccess.h"
#include "core/client/rpc/channel.h"
#include "core/client/rpc/channelprobe.h"
#include "core/client/v3/olderservers.h"
#include "core/client/v3/v3services.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/keywriter.h"
#include "core/history/revisions/keyhistory.h"
#include "core/playground/loopbackports.h"
#include "tests/support/otherclient.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Works with a real etcd 3.1, which silently ignores newer request fields. Its etcdctl is the judge.
class TestOlderServers : public QObject
{
    Q_OBJECT

    static constexpr qint64 lease = 77;

    const QString m_programs = qEnvironmentVariable("ETCDSCOPE_ETCD31");
    QTemporaryDir m_data;
    std::optional<OtherClient> m_etcd;
    QString m_url;
    NetworkAccess m_network;
    Services m_services;

    QByteArray ctl(const QByteArray &words) const
    {
        QProcess etcdctl;
        etcdctl.setEnvironment({u"ETCDCTL_API=3"_s});
        etcdctl.start(m_programs + u"/etcdctl"_s,
                      QStringList{u"--endpoints"_s, m_url} + QString::fromUtf8(words).split(u' '));
        etcdctl.waitForFinished();
        return etcdctl.readAllStandardOutput();
    }
    QByteArray valueAndLease(const QByteArray &key = "/k") const
    {
        const QJsonValue entry = QJsonDocument::fromJson(ctl("get -w json " + key))[u"kvs"][0];
        return QByteArray::fromBase64(entry[u"value"].toString().toLatin1()) + ' ' +
               QByteArray::number(entry[u"lease"].toInteger());
    }
    Entry present() const { return *awaited(m_services.keys->get("/k", {}))->entry; }
    void write(const Write &change) const
    {
        Journal journal;
        WriteGuard guard;
        KeyWriter writer(*m_services.keys, journal, guard);
        writer.useLeases(m_services.leases.get());
        QVERIFY(awaited(writer.outcomeOf(writer.start(change))));
    }
    void open(const QUrl &url)
    {
        QFETCH_GLOBAL(const bool, isVersionHidden);
        const auto channel = awaited(openChannel(m_network, url, Transport::Grpc));
        QVERIFY(channel);
        if (isVersionHidden)
            (*channel)->setProbedVersion({});
        m_services = v3Services(*channel);
    }
    template<class T> static bool isRefused(Call<T> call)
    {
        const Result<T> result = awaited(std::move(call));
        return !result && result.error().kind == ErrorKind::Unsupported && !result.error().mayHaveHappened();
    }

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isVersionHidden");
        QTest::newRow("known version") << false;
        QTest::newRow("hidden version") << true;
    }
    void initTestCase()
    {
        if (m_programs.isEmpty())
            QSKIP("needs etcd 3.1");
        const std::vector<quint16> ports = freeLoopbackPorts(2);
        m_url = u"http://127.0.0.1:%1"_s.arg(ports.at(0));
        const QString peer = u"http://127.0.0.1:%1"_s.arg(ports.at(1));
        m_etcd.emplace(m_programs + u"/etcd"_s,
                       QStringList{u"--data-dir"_s, m_data.path(), u"--listen-client-urls"_s, m_url,
                                   u"--advertise-client-urls"_s, m_url, u"--listen-peer-urls"_s, peer,
                                   u"--initial-advertise-peer-urls"_s, peer,
                                   u"--initial-cluster=default="_s + peer});
        QTRY_VERIFY_WITH_TIMEOUT(ctl("put /k ready").startsWith("OK"), 60'000);
    }
    void init()
    {
        open(QUrl(m_url));
        (void)awaited(m_services.leases->grant(3'600, lease));
        ctl("put /k value --lease=" + QByteArray::number(lease, 16));
        QCOMPARE(valueAndLease(), "value 77");
    }

    void changingTheTtlKeepsTheValue()
    {
        write(Write::setTimeToLive(present(), TimeToLive::none()));
        QCOMPARE(valueAndLease(), "value 0");
        write(Write::setTimeToLive(present(), TimeToLive::of(600)));
        QVERIFY(valueAndLease().startsWith("value ") && present().lease != 0);
        write(Write::setLease(present(), LeaseChoice::attach(lease)));
        QCOMPARE(valueAndLease(), "value 77");
    }

    void savingKeepsTheLeaseAndSeesConflicts()
    {
        const Entry base = present();
        write(Write::save(base, "edited"));
        QCOMPARE(valueAndLease(), "edited 77");
        write(Write::save(base, "stale"));
        QCOMPARE(valueAndLease(), "edited 77");
    }

    void aChangeAfterTheReadIsNotOverwritten()
    {
        int requests = 0;
        const auto send = [&](const Transaction &transaction) {
            if (++requests == 2)
                ctl("put /k theirs");
            return m_services.keys->commit(transaction);
        };
        const Transaction attach{
            .conditions = {},
            .success = {PutStep{.key = "/k", .lease = LeaseChoice::attach(lease), .keepValue = true}},
            .failure = {RemoveStep{.range = KeyRange::single("/k")}}};
        QVERIFY(awaited(v3::commitOnOlderServer(attach, QVersionNumber(3, 1), send, this)));
        QCOMPARE(valueAndLease(), "theirs 77");
    }

    void whatCannotBeEmulatedIsNotSent()
    {
        const RemoveStep removal{.range = KeyRange::single("/k")};
        const std::vector<Transaction> transactions{
            {{{.key = "/k", .target = Condition::Target::Lease, .number = 1}}, {removal}, {}},
            {{{.key = "/", .rangeEnd = "0"}}, {removal}, {}},
            {{}, {NestedStep{std::make_shared<Transaction>()}, removal}, {}},
            {{Condition::absent("/k")}, {}, {PutStep{.key = "/k", .keepValue = true}}}};
        for (const Transaction &transaction : transactions)
            QVERIFY(isRefused(m_services.keys->commit(transaction)));
        QCOMPARE(valueAndLease(), "value 77");
        QVERIFY(!m_services.keys->features().rangeConditions);

        QVERIFY(isRefused(m_services.members->change({.peerUrls = {m_url}}, {})));
        QCOMPARE(ctl("member list").count('\n'), 1);
        QVERIFY(isRefused(m_services.access->change({.user = "nopassword"})));
        QCOMPARE(ctl("user list"), "");
    }

    void aWaiterThatGivesUpLeavesTheLockAlone()
    {
        const auto holder = m_services.leaseLocks->acquire(LockRecipe::SingleKey, "job", {});
        QTRY_COMPARE(holder->state(), LockClaim::State::Held);
        const auto waiter = m_services.leaseLocks->acquire(LockRecipe::SingleKey, "job", {});
        QTRY_COMPARE(waiter->ahead(), 1);
        const QByteArray key = holder->key();
        waiter->release();
        QTRY_COMPARE(waiter->state(), LockClaim::State::Released);
        QVERIFY(!ctl("get " + key).isEmpty());
        holder->release();
        QTRY_COMPARE(holder->state(), LockClaim::State::Released);
        QCOMPARE(ctl("get " + key), "");
    }

    void proclaimingKeepsTheLease()
    {
        const auto leader = m_services.leaseLocks->acquire(LockRecipe::Etcd, "election", {});
        QTRY_COMPARE(leader->state(), LockClaim::State::Held);
        QVERIFY(awaited(leader->proclaim("me")));
        QVERIFY(valueAndLease(leader->key()).startsWith("me ") && valueAndLease(leader->key()) != "me 0");
        leader->release();
        QTRY_COMPARE(leader->state(), LockClaim::State::Released);
    }

    void aSessionFollowsKeysAndMeasuresTheDatabase()
    {
        SessionSettings settings;
        settings.endpoints.add(QUrl(m_url));
        settings.api = Profile::ApiChoice::V3;
        Session session(settings);
        session.open();
        ETCDSCOPE_SOON(session.firstLink() &&
                       session.firstLink()->keys().feed().state() == LiveFeed::State::Live);
        KeySpace &keys = session.firstLink()->keys();
        const qint64 count = keys.index().keyCount();
        const QByteArray key = "/history/" + QByteArray::number(count);
        for (const char *value : {" one", " two", " three"})
            ctl("put " + key + value);
        ETCDSCOPE_SOON(keys.index().keyCount() == count + 1);

        KeyHistory history(keys.store(), key);
        history.start();
        ETCDSCOPE_SOON(!history.isActive());
        QCOMPARE(history.versions().size(), 3U);

        SessionUsage usage(session);
        usage.measureUsageFromSnapshot();
        ETCDSCOPE_SOON(usage.hasExactClusterReport());
        QCOMPARE(usage.unfilteredReport()->total.keys, count + 1);
        const ClusterState &state = session.monitor()->state();
        ETCDSCOPE_SOON(state.members.size() == 1 && state.members.front().answers() && state.leaderId != 0);
    }

    void aCompactedWatchEnds()
    {
        ctl("put /k later");
        QVERIFY(awaited(m_services.maintenance->compact({present().modRevision}, false)));
        const auto stream = m_services.keys->watch({.since = {1}});
        std::optional<Error> end;
        connect(stream.get(), &ChangeStream::finished, this,
                [&](const std::optional<Error> &error) { end = error; });
        ETCDSCOPE_SOON(end.has_value());
        QCOMPARE(end->kind, ErrorKind::Compacted);
    }

    void anEndedLeaseIsNoError()
    {
        QVERIFY(awaited(m_services.leases->revoke(lease)));
        const auto state = awaited(m_services.leases->state(lease, false));
        QVERIFY(state && !state->exists());
    }

    void accessTellsWhetherAuthenticationIsOn()
    {
        const auto before = awaited(m_services.access->read({}));
        QVERIFY(before && !before->isEnabled);

        using enum AccountChange::Kind;
        for (const auto kind : {AddUser, GrantRole, Enable})
            QVERIFY(awaited(m_services.access->change(
                {.kind = kind, .user = "root", .role = "root", .password = u"secret"_s})));
        const auto turnOff = qScopeGuard([this] {
            ctl("--user root:secret auth disable");
            ctl("user delete root");
        });
        SessionSettings settings;
        settings.endpoints.add(QUrl(m_url));
        settings.api = Profile::ApiChoice::V3;
        settings.login.user = u"root"_s;
        settings.login.password = u"secret"_s;
        Session session(settings);
        session.open();
        ETCDSCOPE_SOON(session.firstLink() &&
                       session.firstLink()->keys().feed().state() == LiveFeed::State::Live);
        const auto after = awaited(session.firstLink()->access()->read("root"));
        QVERIFY(after && after->isEnabled && after->users.contains("root"));
    }

    void aNewerServerLosesNoFeature()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(server.url());
        QVERIFY(awaited(m_services.keys->commit({{}, {NestedStep{std::make_shared<Transaction>()}}, {}})));
        QVERIFY(awaited(m_services.access->change({.user = "nopassword"})));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestOlderServers, QCoreApplication)
#include "tst_olderservers.moc"
