// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/methods.h"
#include "core/edit/writes/openkey.h"
#include "core/playground/loopbackports.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/keysaccess.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreeview.h"

#include <QAbstractButton>
#include <QApplication>
#include <QByteArrayList>
#include <QClipboard>
#include <QDateTime>
#include <QFile>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHeaderView>
#include <QIODevice>
#include <QImage>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The Cluster workspace on real clusters. etcdctl says what has happened.
class TestClusterWindow : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_cluster.start()); }
    void cleanup() { w.reset(); }

    void aHealthyClusterIsSeenFromAFollower_data() { bothTransports(); }
    void aHealthyClusterIsSeenFromAFollower()
    {
        QFETCH(const Transport, transport);
        const int leader = m_cluster.leader();
        SessionSettings settings = settingsOf(m_cluster.at((leader + 1) % 3).endpoint());
        settings.transport = transport;
        settings.readOnly = true;
        open(settings);
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy") &&
                       rowOf(m_cluster.at(leader)).contains("of 2 GiB"));
        QVERIFY(rowOf(m_cluster.at(leader)).contains("Leader"));
        QVERIFY(rowOf(m_cluster.at((leader + 1) % 3)).contains("connected here"));
        ETCDSCOPE_SOON(w->view->summary().endpoint.endsWith(
            u"leader is "_s + state().find(state().leaderId)->member.name + u")"_s));
        for (const MemberState &one : state().members)
            QVERIFY(listed().contains(QByteArray::number(one.member.id, 16) + ", started, " +
                                      one.member.name.toUtf8()));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());
        w->part("clusterMore")->setFocus();
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Tab);
        for (int i = 0; i < 30 && w->window.focusWidget() != w->part("clusterMore"); ++i)
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Tab);
        QCOMPARE(w->window.focusWidget(), w->part("clusterMore"));
        QVERIFY(w->trigger("cluster.readLocally"));
        ETCDSCOPE_SOON(w->view->summary().state.endsWith(u", may be stale"));
    }

    void chartsAreRecordedPausedAndExported()
    {
        open(settingsOf(m_cluster.at(0).endpoint()));
        QVERIFY(w->trigger("cluster.compareHashes"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "3 of 3 voting members") &&
                       w->says("chartTime", "values at"));
        // A write before the member's first metrics would be in no rate.
        ETCDSCOPE_SOON(!state().members[0].metrics.empty());
        QTest::keyClick(w->part("clusterCharts"), Qt::Key_Space);
        const QByteArray paused = w->part<QLabel>("chartTime")->text().toUtf8();
        m_cluster.at(0).etcdctl({"put", "/key", "1"});
        ETCDSCOPE_SOON(state().members[0].history.back()[Figure::Committed] > 0);
        QVERIFY(state().members[0].now[Figure::LogSync] > 0 && w->says("chartTime", paused));
        QTest::keyClick(w->part("clusterCharts"), Qt::Key_Space);
        QVERIFY(!w->says("chartTime", paused));

        const QTemporaryDir folder;
        for (const char *action : {"cluster.exportCsv", "cluster.exportPng"}) {
            QVERIFY(w->trigger(action));
            emit w->part<QFileDialog>("fileDialog")->fileSelected(folder.filePath(QLatin1String(action)));
            w->part("fileDialog")->close();
            ETCDSCOPE_SOON(QFile::exists(folder.filePath(QLatin1String(action))));
        }
        QCOMPARE(QImage(folder.filePath(u"cluster.exportPng"_s), "PNG").width(),
                 w->part("clusterCharts")->width());
        QFile table(folder.filePath(u"cluster.exportCsv"_s));
        QVERIFY(table.open(QIODevice::ReadOnly));
        QCOMPARE(table.readLine().count(','), table.readLine().count(','));
    }

    void aMemberJoinsLeadsAndLeaves_data() { bothTransports(); }
    void aMemberJoinsLeadsAndLeaves()
    {
        QFETCH(const Transport, transport);
        QByteArrayList urls; // for peers, for clients, and a second one for peers
        for (const quint16 port : freeLoopbackPorts(3))
            urls += "http://127.0.0.1:" + QByteArray::number(port);
        SessionSettings settings = settingsOf(m_cluster.at((m_cluster.leader() + 1) % 3).endpoint());
        settings.transport = transport;
        open(settings);
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", urls[0]) &&
                w->type("memberName", "new one") && w->type("memberClient", urls[1]));
        QVERIFY(confirm() && w->click("memberStartLink"));
        ETCDSCOPE_SOON(listed().contains("unstarted, , " + urls[0] + ", , true"));

        const QTemporaryDir folder;
        OtherClient member(
            u"sh"_s, {u"-c"_s, u"cd %1; exec %2"_s.arg(folder.path(), QGuiApplication::clipboard()->text())});
        QVERIFY(w->trigger("cluster.showBoard") && w->select("clusterMembers", "100 % replicated") &&
                w->trigger("cluster.update"));
        QCOMPARE(w->says("memberProblem", "would promote the learner"), !state().updatesLearnersSafely());
        QVERIFY(w->click("memberCancel") && w->trigger("cluster.promote"));
        QVERIFY(w->says("memberEffect", "Afterwards: 4 voting member") && confirm());
        ETCDSCOPE_SOON(listed().contains("new one, " + urls[0] + ", " + urls[1] + ", false") &&
                       w->hasNote("voting members is even"));

        QVERIFY(w->trigger("cluster.moveLeader") && confirm());
        ETCDSCOPE_SOON(w->lists("clusterMembers", "new one", "Leader"));
        OtherClient judge(u"env"_s, {u"ETCDCTL_API=3"_s, u"etcdctl"_s, u"--endpoints"_s,
                                     QString::fromLatin1(urls[1]), u"endpoint"_s, u"status"_s});
        QVERIFY(judge.says("true, false"));
        QVERIFY(w->trigger("cluster.moveLeader") && confirm());
        QVERIFY(w->trigger("cluster.update") && w->type("memberPeers", urls[0] + ',' + urls[2]) && confirm());
        ETCDSCOPE_SOON(listed().contains(urls[2]));
        QVERIFY(w->trigger("cluster.remove") && confirm());
        ETCDSCOPE_SOON(!listed().contains("new one") && state().members.size() == 3);
    }

    void theStartCommandKeepsItsNameAtAnotherPeerUrl()
    {
        open(settingsOf(m_cluster.at(0).endpoint()));
        const auto ports = freeLoopbackPorts(2);
        const auto command = [this] {
            const QWidget *const view = w->part("memberCommand");
            return view ? view->property("plainText").toByteArray() : QByteArray();
        };
        const QByteArray first = "http://127.0.0.1:" + QByteArray::number(ports[0]);
        const QByteArray second = "http://127.0.0.1:" + QByteArray::number(ports[1]);
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", first) &&
                w->type("memberName", "fourth") && w->click("memberLearner") && confirm());
        ETCDSCOPE_SOON(command().contains("--name=fourth"));
        QVERIFY(w->trigger("cluster.update") && w->type("memberPeers", second) && confirm());
        ETCDSCOPE_SOON(command().contains(second));
        const QByteArray updated = command();
        QVERIFY(w->trigger("cluster.remove") && confirm());
        QVERIFY2(updated.contains("--name=fourth") && updated.contains("fourth=" + second),
                 updated.constData());
    }

    void aLostAnswerIsSettledByTheList()
    {
        TcpRelay wire(m_cluster.at(0).port());
        open(settingsOf("127.0.0.1:" + QByteArray::number(wire.port())));
        ETCDSCOPE_SOON(w->lists("clusterMembers", QByteArray::number(wire.port()),
                                "connected here")); // not the advertised one
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", "http://127.0.0.1:1") && confirm());
        ETCDSCOPE_SOON(w->part("memberCommand"));
        bool wasLost = false;
        connect(&w->view->session().network(), &NetworkAccess::operationFinished, w->view,
                [&](const Operation &call) {
                    if (call.mutates)
                        wasLost = call.error && call.error->mayHaveHappened();
                });
        etcdserverpb::MemberRemoveRequest request;
        request.set_id(state().members.back().member.id);
        wire.loseAnswersTo(QByteArray::fromStdString(request.SerializeAsString()));
        QVERIFY(w->trigger("cluster.remove") && confirm());
        QVERIFY(wasLost);
        QVERIFY(!listed().contains("unstarted"));
        w.reset();
    }

    void v2HasTheSameBoard()
    {
        if (!EtcdServer::hasV2() || !OtherClient::hasPythonModule("etcd"))
            QSKIP("needs etcd with --enable-v2, and python3-etcd");
        auto python = OtherClient::python(
            m_cluster.at(0), "import etcd\nclient = etcd.Client(port=port)\nprint(client.machines, 'leader', "
                             "client.leader['name'])");
        SessionSettings settings = settingsOf(m_cluster.at(0).endpoint());
        settings.api = Profile::ApiChoice::V2;
        open(settings);
        ETCDSCOPE_SOON(state().runningVoters().size() == 3);
        QVERIFY(python.says("leader " + state().find(state().leaderId)->member.name.toUtf8()));
        for (const MemberState &one : state().members)
            QVERIFY(python.says(one.endpoint.toEncoded()));
        QVERIFY(w->select("clusterMembers", "Leader") && w->trigger("cluster.showMember"));
        QVERIFY(w->select("memberFigures", "store.getsSuccess") && w->select("memberFigures", ".latency"));

        ETCDSCOPE_SOON(!state().mayHideLearners());
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", "http://127.0.0.1:2") && confirm());
        ETCDSCOPE_SOON(w->part("memberCommand"));
        QVERIFY(w->trigger("cluster.update") && w->type("memberPeers", "http://127.0.0.1:3"));
        QVERIFY(w->says("memberDanger", "learners as voting members") &&
                w->type("memberTyped", m_cluster.at(0).endpoint()) && confirm());
        QVERIFY(listed().contains("127.0.0.1:3,"));
        QVERIFY(w->trigger("cluster.remove") && w->type("memberTyped", m_cluster.at(0).endpoint()) &&
                confirm());
        QVERIFY(!listed().contains("unstarted"));
    }

    void theLoginGoesOnlyWhereTheUserSendsIt()
    {
        const EtcdServer &server = m_cluster.at(0);
        for (const char *command :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "role add all",
              "role grant-permission all --prefix read /", "user grant-role ada all", "auth enable"})
            server.etcdctl(QByteArray(command).split(' '));
        const auto disable = qScopeGuard([&server] {
            server.etcdctl({"--user=root:pw", "auth", "disable"});
        });
        SessionSettings settings = settingsOf(server.endpoint());
        settings.login = {.user = u"root"_s, .password = u"pw"_s};
        open(settings);
        ETCDSCOPE_SOON(state().runningVoters().size() == 3);
        const auto refusing = [this] {
            return std::ranges::count(state().members, MemberState::Reach::Refuses, &MemberState::reach);
        };
        if (refusing() > 0) { // newer servers want a login for their status too
            ETCDSCOPE_SOON(refusing() == 2 && w->hasNote("requires authentication"));
            QVERIFY(w->click("findingStep"));
            ETCDSCOPE_SOON(refusing() == 1);
        }
        QVERIFY(w->trigger("cluster.compareHashes") && w->click("hashesSignIn"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "3 of 3 voting members"));

        settings.login.user = u"ada"_s;
        open(settings);
        ETCDSCOPE_SOON(w->says("clusterSummary", "root role") && w->view->summary().user == u"ada");
        QVERIFY(w->trigger("cluster.add") && w->type("memberPeers", "http://127.0.0.1:1") &&
                w->click("memberConfirm"));
        ETCDSCOPE_SOON(w->says("clusterMessage", "needs the root role"));
    }

    void anAlarmComesWithCommandsThatEndIt()
    {
        EtcdServer server({.arguments = {u"--quota-backend-bytes=2000000"_s}});
        QVERIFY(server.start());
        bool fits = true;
        for (int i = 0; i < 100 && fits; ++i)
            server.etcdctl({"put", "/large"}, QByteArray(200'000, 'x'), &fits);
        open(settingsOf(server.endpoint()));
        ETCDSCOPE_SOON(w->says("findings", "NOSPACE") && rowOf(server).contains("NOSPACE") &&
                       rowOf(server).contains("of 1.9 MiB"));
        QVERIFY(w->click("findingStep") && w->click("planCopy") && w->click("planCancel"));
        OtherClient shell(u"sh"_s, {u"-c"_s, QGuiApplication::clipboard()->text()});
        ETCDSCOPE_SOON(w->says("clusterVerdict", "Healthy"));
        QCOMPARE(server.etcdctl({"alarm", "list"}), "");
    }

    void certificatesAndMetricsComeOverTls()
    {
        TlsCertificates certificates;
        const QString metrics = u"http://127.0.0.1:%1"_s.arg(freeLoopbackPorts(1).at(0));
        EtcdServer server({.arguments = {u"--listen-metrics-urls="_s + metrics}, .tls = &certificates});
        QVERIFY(server.start());
        SessionSettings settings = settingsOf(server.url().toEncoded());
        settings.tls.authorityFile = certificates.caFile();
        open(settings);
        ETCDSCOPE_SOON(rowOf(server).contains("of 2 GiB"));
        ETCDSCOPE_SOON(w->says("findings", "expires in"));
        QVERIFY(w->trigger("cluster.metrics") &&
                w->type("metricsAddresses", metrics.toLatin1() + ' ' + m_cluster.at(0).endpoint() + '\r'));
        ETCDSCOPE_SOON(w->says("metricsNote", "at " + m_cluster.at(0).endpoint() + '.') &&
                       w->says("metricsNote", "no member of this cluster"));
    }

    void aProxyIsNoCluster()
    {
        const QString address = u"127.0.0.1:%1"_s.arg(freeLoopbackPorts(1).at(0));
        OtherClient proxy(u"etcd"_s,
                          u"grpc-proxy start --listen-addr %1 --advertise-client-url %1 --endpoints %2"_s
                              .arg(address, m_cluster.at(0).url().authority())
                              .split(u' '));
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace()},
                                           settingsOf(address.toLatin1()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(w->says("findings", "gRPC proxy"));
        QVERIFY(!w->view->findChild<QAction *>(u"cluster.add"_s)->isEnabled());
    }

    void aTabGoesOnAtAnotherMember()
    {
        TcpRelay wire(m_cluster.at(0).port());
        open(settingsOf("127.0.0.1:" + QByteArray::number(wire.port())));
        wire.setListening(false);
        wire.dropConnections();
        ETCDSCOPE_SOON(w->says("findings", "All endpoints of this tab") &&
                       w->view->summary().level != SessionSummary::Level::Live);
        QVERIFY(w->click("findingStep"));
        ETCDSCOPE_SOON(w->view->summary().level == SessionSummary::Level::Live &&
                       w->says("clusterVerdict", "Healthy"));
    }

    /// This one is last, because it leaves the cluster without a member.
    void membersFallSilentAndDie()
    {
        EtcdServer &own = m_cluster.at(0);
        own.etcdctl({"put", "/kept", "still here"});
        open(settingsOf(own.endpoint()));
        ETCDSCOPE_SOON(state().runningVoters().size() == 3);
        m_cluster.at(1).freeze();
        ETCDSCOPE_SOON(rowOf(m_cluster.at(1)).contains("Unreachable, for") &&
                       w->says("findings", "One more failure"));
        QVERIFY(rowOf(m_cluster.at(1)).contains("iB")); // its last DB size
        QVERIFY(w->select("clusterMembers", m_cluster.at(2).endpoint()) && w->trigger("cluster.remove"));
        QVERIFY(w->says("memberEffect", "Without quorum") && !w->part("memberConfirm")->isEnabled());
        QVERIFY(w->type("memberTyped", own.endpoint()) && w->part("memberConfirm")->isEnabled() &&
                w->click("memberCancel"));

        m_cluster.killMember(2);
        for (const bool isOpenedAnew : {false, true}) {
            if (isOpenedAnew)
                open(settingsOf(own.endpoint()));
            ETCDSCOPE_SOON(w->says("findings", "has no quorum") &&
                           w->view->summary().state.contains(u"may be stale"));
            auto *const keys = w->view->findChild<KeysWorkspace *>();
            keys->goToKey("/kept");
            ETCDSCOPE_SOON(keys->current().value() == "still here");
        }
        QVERIFY(w->trigger("view.keys"));
        ETCDSCOPE_SOON(w->says("keyStale", "may be stale"));
        QTRY_COMPARE(keyTree(*w->view)->header()->length(), keyTree(*w->view)->viewport()->width());
        QVERIFY(w->trigger("view.cluster"));
        m_cluster.at(1).thaw();
        ETCDSCOPE_SOON(w->view->summary().level == SessionSummary::Level::Live &&
                       !w->says("findings", "has no quorum"));
    }

private:
    static SessionSettings settingsOf(const QByteArray &address)
    {
        SessionSettings settings = sessionOn(QString::fromLatin1(address))->settings();
        settings.api = Profile::ApiChoice::V3;
        return settings;
    }
    void open(const SessionSettings &settings)
    {
        w.reset();
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace()}, settings);
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().isListed && std::ranges::count(state().members, MemberState::Reach::Asking,
                                                              &MemberState::reach) == 0);
    }
    /// Tries until the sheet closes: etcd refuses changes until its members have been connected for five
    /// seconds.
    [[nodiscard]] bool confirm() const
    {
        return QTest::qWaitFor(
            [this] {
                if (auto *button = w->part<QAbstractButton>("memberConfirm"))
                    button->click();
                return !w->part("memberConfirm");
            },
            30'000);
    }
    [[nodiscard]] const ClusterState &state() const
    {
        return w->view->findChild<ClusterWorkspace *>()->state();
    }
    [[nodiscard]] QByteArray rowOf(const EtcdServer &server) const
    {
        return w->row("clusterMembers", server.endpoint());
    }
    [[nodiscard]] QByteArray listed() { return m_cluster.at(0).etcdctl({"member", "list"}); }

    EtcdCluster m_cluster{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestClusterWindow, QApplication)
#include "tst_clusterwindow.moc"
