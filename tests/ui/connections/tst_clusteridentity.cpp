// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/clusteridentity.h"
#include "core/cluster/health/health.h"
#include "tests/support/otherclient.h"
#include "tests/support/requestbalancer.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A tab stays with its cluster, and an action reaches the member that it is meant for.
class TestClusterIdentity : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void anotherClusterAtTheAddressGetsNoWrite_data()
    {
        QTest::addColumn<Transport>("transport");
        QTest::addColumn<bool>("isV2");
        QTest::newRow("gRPC") << Transport::Grpc << false;
        QTest::newRow("gateway") << Transport::Gateway << false;
        if (EtcdServer::hasV2())
            QTest::newRow("v2") << Transport::Auto << true;
    }
    void anotherClusterAtTheAddressGetsNoWrite()
    {
        QFETCH(const Transport, transport);
        QFETCH(const bool, isV2);
        EtcdServer own(isV2 ? v2Options() : EtcdOptions());
        EtcdServer other(own.options());
        QVERIFY(own.start() && other.start());
        TcpRelay wire(own.port());
        SessionSettings settings = settingsAt(wire.port(), transport);
        settings.api = isV2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace()}, settings);
        QVERIFY(put("/before"));
        ETCDSCOPE_SOON(link().keys().index().find("/before") &&
                       Health::of(state()).verdict == Health::Verdict::Healthy);

        wire.setTargets({other.port()});
        wire.dropConnections();
        QVERIFY(!put("/lost"));
        ETCDSCOPE_SOON(w->says("session.messages", "A different cluster answers"));
        const Result<TransactionResult> refused = put("/lost");
        QVERIFY(!refused && ClusterIdentity::isMismatch(refused.error()) &&
                !refused.error().mayHaveHappened());
        QVERIFY(link().keys().index().find("/before") &&
                w->view->summary().level != SessionSummary::Level::Live);

        QVERIFY(w->click("session.switchCluster") && w->view->session().isReadOnly());
        w->view->session().setReadOnly(false);
        QVERIFY(put("/after"));
        ETCDSCOPE_SOON(link().keys().index().find("/after") && !link().keys().index().find("/before"));
        QVERIFY(!link().keys().index().find("/lost") && w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy") && w->says("clusterRecent", "cluster ID change"));
        QVERIFY(!w->says("clusterRecent", "restore"));
        w.reset();
    }

    void aWriteThatReachedAnotherClusterIsNamed()
    {
        EtcdServer own;
        EtcdServer other;
        QVERIFY(own.start() && other.start());
        RequestBalancer balancer(own.port());
        balancer.setRouter([&](const RequestBalancer::Request &request) {
            return RequestBalancer::Route{.port = request.isWrite() ? other.port() : own.port()};
        });
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace()},
                                           settingsAt(balancer.port(), Transport::Gateway));
        QVERIFY(!put("/stray") && w->view->session().isReadOnly());
        QVERIFY(!put("/next"));
        QCOMPARE(other.etcdctl({"get", "--prefix", "/"}), "/stray\n1\n");
        ETCDSCOPE_SOON(w->says("session.messages", "this tab became read-only") &&
                       w->says("session.messages", "may have been changed in that cluster: /stray"));
        QVERIFY(w->click("session.copyStrayKeys"));
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/stray\n"_s);
        w.reset();
    }

    void failoverSkipsAMemberThatHasSplitOff_data()
    {
        QTest::addColumn<bool>("keepsClusterId");
        QTest::newRow("started alone") << false;
        QTest::newRow("--force-new-cluster") << true;
    }
    void failoverSkipsAMemberThatHasSplitOff()
    {
        QFETCH(const bool, keepsClusterId);
        const QTemporaryDir empty;
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        TcpRelay wire(cluster.at(0).port());
        SessionSettings settings = settingsAt(wire.port());
        settings.endpoints.add(cluster.at(1).url());
        settings.endpoints.add(cluster.at(2).url());
        open(settings);
        EtcdServer &lone = cluster.at(1);
        lone.stop();
        // At its former peer port, it would tell the others that they were removed, and they would exit.
        lone.addArguments({u"--listen-peer-urls=http://127.0.0.1:0"_s});
        lone.addArguments(
            keepsClusterId ? QStringList{u"--force-new-cluster"_s}
                           : QStringList{u"--data-dir="_s + empty.path(),
                                         u"--initial-cluster=m2=http://127.0.0.1:%1"_s.arg(lone.peerPort())});
        QVERIFY(lone.restart());
        ETCDSCOPE_SOON(tabWord() == u"Split brain" && state().leaderId != 0 &&
                       state().leaderId != state().members[1].member.id);
        QVERIFY(w->trigger("view.cluster") && w->says("clusterVerdict", "Unhealthy"));
        ETCDSCOPE_SOON(w->says("findings", "m2 belongs to a different cluster. One more failure"));
        QVERIFY(w->click("checksToggle") && w->click("check.oneCluster") &&
                w->says("checkEvidence", "m2: failed") && w->says("checkEvidence", "m3: passed"));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());
        ETCDSCOPE_SOON(w->says("clusterRecent", "failed check"));

        wire.setListening(false);
        wire.dropConnections();
        ETCDSCOPE_SOON(put("/key"));
        QCOMPARE(cluster.at(2).etcdctl({"get", "/key"}), "/key\n1\n");

        cluster.killMember(2);
        ETCDSCOPE_SOON(w->says("session.messages", "A different cluster answers"));
        QVERIFY(!put("/key"));
        QCOMPARE(lone.etcdctl({"get", "/key"}), "");
        w.reset();
    }

    void serversWithTheSameFlagsAreToldApart()
    {
        const QString address = u"http://"_s + deafAddress();
        const EtcdOptions same{.arguments = {u"--initial-cluster=test="_s + address,
                                             u"--initial-advertise-peer-urls="_s + address,
                                             u"--advertise-client-urls="_s + address}};
        EtcdServer own(same);
        EtcdServer second(same);
        EtcdServer third(same);
        QVERIFY(own.start() && second.start() && third.start());
        for (const EtcdServer *server : {&second, &third, &third})
            server->etcdctl({"put", "/a", "1"});
        SessionSettings settings = settingsAt(own.port());
        settings.endpoints.add(second.url());
        settings.endpoints.add(third.url());
        open(settings);
        ETCDSCOPE_SOON(state().strays.size() == 2 && tabWord() == u"Split brain");
        own.kill();
        ETCDSCOPE_SOON(w->says("session.messages", "A different cluster answers") &&
                       !state().members[0].answers());
        QVERIFY(!put("/key"));
        QVERIFY(second.etcdctl({"get", "/key"}).isEmpty() && third.etcdctl({"get", "/key"}).isEmpty());
    }

    void behindABalancerEachMemberIsDefragmentedOnce_data() { bothTransports(); }
    void behindABalancerEachMemberIsDefragmentedOnce()
    {
        QFETCH(const Transport, transport);
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        TcpRelay balancer(cluster.at(0).port());
        balancer.setTargets({cluster.at(0).port(), cluster.at(1).port(), cluster.at(2).port()});
        open(settingsAt(balancer.port(), transport));
        // The gateway spreads its requests over several connections, so it has to refuse.
        const bool canPin = transport == Transport::Grpc;
        ETCDSCOPE_SOON(!canPin || Health::of(state()).verdict == Health::Verdict::Healthy);
        for (int i = 2; i >= 0; --i) {
            const Result<void> done = awaited(
                link().maintenance()->defragment({link().endpoint(), state().members[size_t(i)].member.id}));
            QVERIFY(canPin ? bool(done) : !done && MemberAddress::isOtherMember(done.error()));
            for (int other = 0; other < 3; ++other)
                QCOMPARE(cluster.at(other).log().count("starting defragment"), canPin && other >= i ? 1 : 0);
        }
        const Result<void> unknown = awaited(link().maintenance()->defragment({link().endpoint(), 7}));
        QVERIFY(!unknown && MemberAddress::isOtherMember(unknown.error()));
        w.reset();
    }

private:
    [[nodiscard]] Result<TransactionResult> put(const QByteArray &key) const
    {
        Transaction write;
        write.success.emplace_back(PutStep{.key = key, .value = "1", .lease = LeaseChoice::detach()});
        return awaited(link().keys().store().commit(write));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestClusterIdentity, QApplication)
#include "tst_clusteridentity.moc"
