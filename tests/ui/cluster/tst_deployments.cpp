// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/health.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QTest>

#include <array>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the window offers behind a port-forward or a balancer, and when a cluster changes under it.
/// tests/faults judges the verdict in these layouts.
class TestDeployments : public QObject, ClusterFixture
{
    Q_OBJECT

    static bool install(const QString &from, const QString &to)
    {
        QFile::remove(to);
        return QFile::copy(from, to);
    }

private slots:
    void cleanup() { w.reset(); }

    void theCommandsForNoSpaceCoverHiddenMembers_data()
    {
        QTest::addColumn<bool>("isHistory");
        QTest::newRow("history fills it") << true;
        QTest::newRow("keys fill it") << false;
    }
    void theCommandsForNoSpaceCoverHiddenMembers()
    {
        QFETCH(const bool, isHistory);
        std::array advertised{TcpRelay(0), TcpRelay(0), TcpRelay(0)};
        EtcdCluster cluster({.arguments = {u"--quota-backend-bytes=3000000"_s}});
        for (int i = 0; i < 3; ++i)
            cluster.addArguments(
                i, {u"--advertise-client-urls=http://127.0.0.1:%1"_s.arg(advertised.at(i).port())});
        QVERIFY(cluster.start());
        for (int i = 0; i < 3; ++i) {
            advertised.at(i).setTargets({cluster.at(i).port()});
            advertised.at(i).setListening(false);
        }
        bool fits = true;
        // Two values fill over 90 % of the quota. With small ones, free pages could raise the alarm much
        // earlier.
        for (int i = 0; i < 200 && fits; ++i)
            cluster.at(0).etcdctl({"put", "/k" + QByteArray::number(isHistory ? 0 : i)},
                                  QByteArray(1'400'000, 'x'), &fits);
        open(settingsAt(cluster.at(0).port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(!state().alarms.empty() && state().members[2].reach == MemberState::Reach::Hidden &&
                       state().members[0].now[Figure::Quota] > 0);
        QVERIFY(w->trigger("maintenance.recover"));
        ETCDSCOPE_SOON(w->says("planProblem", "Unreachable from here: m2, m3."));
        QVERIFY(w->click("planCopy"));
        const QString commands = QGuiApplication::clipboard()->text();
        w.reset();

        for (TcpRelay &address : advertised) // as on a node
            address.setListening(true);
        OtherClient shell(u"sh"_s, {u"-c"_s, commands + u"\necho status $?"_s});
        QVERIFY(shell.says(isHistory ? "status 0" : "status 3"));
        for (int i = 0; i < 3; ++i)
            QCOMPARE(cluster.at(i).log().count("starting defragment"), 2);
        QCOMPARE(cluster.at(0).etcdctl({"alarm", "list"}).contains("NOSPACE"), !isHistory);
        QCOMPARE(commands.count(u"endpoint status"), 6);
    }

    void behindABalancerMaintenanceUsesTheOwnAddresses()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        TcpRelay balancer(cluster.at(0).port());
        balancer.setTargets({cluster.at(0).port(), cluster.at(1).port(), cluster.at(2).port()});
        open(settingsAt(balancer.port(), Transport::Gateway)); // which cannot keep to one connection
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(std::ranges::none_of(state().members, [&balancer](const MemberState &one) {
            return !one.answers() || one.directEndpoint().port() == balancer.port();
        }));
        QVERIFY(w->trigger("maintenance.defragment") && w->confirm("plan"));
        for (int i = 0; i < 3; ++i)
            ETCDSCOPE_SOON(cluster.at(i).log().count("starting defragment") == 1);
        w.reset();
    }

    void anotherClusterIdIsAReplacement()
    {
        EtcdServer server;
        QVERIFY(server.start() && server.saveBackup());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && server.restoreBackup({u"--initial-cluster-token=other"_s}));
        ETCDSCOPE_SOON(w->says("findings", "restored or replaced") && tabWord() == u"Replaced");
        QVERIFY(w->click("findingStep"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy"));
        QVERIFY(w->view->session().isReadOnly());
    }

    void aNewLoginRequirementOffersSignIn()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy"));
        enableAuthentication(server);
        ETCDSCOPE_SOON(w->says("findings", "now requires a login") && w->says("findingStep", "Sign In"));
    }

    void reloadSeesWhatANewClientSees()
    {
        TlsCertificates certificates;
        const QString misnamed = certificates.issueServer(u"misnamed"_s, {u"other.test"_s}, 100);
        const QString renewed = certificates.issueServer(u"renewed"_s, {u"127.0.0.1"_s}, 100);
        EtcdServer server({.tls = &certificates});
        QVERIFY(server.start());
        SessionSettings settings = sessionOn(server.url().toString())->settings();
        settings.tls.authorityFile = certificates.caFile();
        open(settings);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(!state().members[0].certificates.empty());
        const QDateTime firstEnd = state().members[0].certificates[0].end;
        for (const QString &next : {misnamed, renewed}) {
            QVERIFY(install(next + u".pem"_s, certificates.serverFile()) &&
                    install(next + u".key"_s, certificates.serverKeyFile()));
            w->view->session().refresh();
            ETCDSCOPE_SOON(w->says("findings", "for a different name") == (next == misnamed));
        }
        QVERIFY(state().members[0].certificates.at(0).end > firstEnd.addDays(90));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDeployments, QApplication)
#include "tst_deployments.moc"
