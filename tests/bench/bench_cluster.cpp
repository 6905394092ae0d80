// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "core/client/net/networkaccess.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/members/quorum.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/playground/playground.h"
#include "core/playground/playgroundmember.h"
#include "tests/bench/workspacebench.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/tcprelay.h"
#include "tests/support/tlscertificates.h"
#include "ui/cluster/page/charts/chartgrid.h"
#include "ui/cluster/page/clusterworkspace.h"

#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QElapsedTimer>
#include <QImage>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTimer>

#include <algorithm>
#include <array>
#include <cmath>
#include <ctime>
#include <utility>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// An open board on the leader of a cluster. All but `answering` members are stopped first.
struct Board
{
    Board(EtcdCluster &cluster, int answering)
        : bench({cluster.at(cluster.leader()).url().toString()})
        , workspace(bench.openTabs, bench.session, bench.observers, bench.actions)
    {
        workspace.resize(1'220, 720);
        for (int i = 0, frozen = 0, leader = cluster.leader(); frozen < cluster.size() - answering; ++i) {
            if (i != leader) {
                cluster.at(i).freeze();
                ++frozen;
            }
        }
        bench.live(100);
        bench.begin();
        QTimer::singleShot(0, &workspace, &QWidget::show);
        firstFigures = untilAnswering(answering);
    }
    double untilAnswering(int count)
    {
        return bench.waitFor(
            [&] { return std::ranges::count_if(workspace.state().members, &MemberState::answers) == count; });
    }

    WorkspaceBench bench;
    ClusterWorkspace workspace;
    double firstFigures = 0;
};

void measureThree(QJsonObject &figures)
{
    EtcdCluster cluster;
    if (!cluster.start())
        qFatal("etcd did not start");
    Board board(cluster, 3);
    figures[u"first_figures_ms"] = board.firstFigures;
    board.bench.live(60'000);
    figures[u"longest_gap_ms"] = board.bench.longestGap();

    board.bench.endHeartbeat(); // which takes more time than the board
    const std::clock_t before = std::clock();
    QElapsedTimer clock;
    clock.start();
    board.bench.live(15'000);
    figures[u"processor_percent"] =
        double(std::clock() - before) * 1e5 / CLOCKS_PER_SEC / double(clock.elapsed());

    const int leader = cluster.leader();
    board.bench.begin();
    cluster.at((leader + 1) % 3).freeze();
    figures[u"stopped_noticed_ms"] = board.untilAnswering(2);
    board.bench.begin();
    cluster.killMember((leader + 2) % 3);
    figures[u"killed_noticed_ms"] = board.untilAnswering(1);
}

void measureFive(QJsonObject &figures)
{
    EtcdCluster cluster({}, 5);
    if (!cluster.start())
        qFatal("etcd did not start");
    figures[u"five_ms"] = Board(cluster, 5).firstFigures;
    figures[u"four_of_five_ms"] = Board(cluster, 4).firstFigures;
}

/// A hidden page whose traffic to all members, with TLS, is counted, in both directions.
void measureHidden(QJsonObject &figures)
{
    std::array wires{TcpRelay(0), TcpRelay(0), TcpRelay(0)};
    const auto urlOf = [&wires](int i) { return u"https://127.0.0.1:%1"_s.arg(wires[size_t(i)].port()); };
    const TlsCertificates certificates;
    EtcdCluster cluster({.tls = &certificates});
    for (int i = 0; i < 3; ++i)
        cluster.addArguments(i, {u"--advertise-client-urls="_s + urlOf(i)});
    if (!cluster.start())
        qFatal("etcd did not start");
    for (int i = 0; i < 3; ++i)
        wires[size_t(i)].setTargets({cluster.at(i).port()});
    const int leader = cluster.leader();
    TlsSettings tls;
    tls.authorityFile = certificates.caFile();
    WorkspaceBench bench({urlOf(leader)}, {}, tls);
    const ClusterWorkspace workspace(bench.openTabs, bench.session, bench.observers, bench.actions);
    const auto bytes = [&wires] {
        qint64 sum = 0;
        for (const TcpRelay &wire : wires)
            sum += wire.bytesToClient() + wire.bytesToServer();
        return double(sum);
    };
    // A first answer includes the TLS handshake. If that makes it late, the first minute is not idle.
    bench.live(65'000);
    const double before = bytes();
    const qint64 index = workspace.state().members.at(0).appliedIndex();
    const QSignalSpy metricsReads(bench.session.monitor(), &ClusterMonitor::metricsRead);
    const QSignalSpy requests(&bench.session.network(), &NetworkAccess::operationStarted);
    bench.live(60'000);
    figures[u"hidden_kb"] = (bytes() - before) / 1'000;
    figures[u"hidden_requests"] = requests.size();
    // A member that answers late, as on a busy machine, makes the tab read all metrics four times as often.
    figures[u"hidden_metrics_reads"] = metricsReads.size();
    figures[u"hidden_late_members"] = qint64(std::ranges::count_if(
        workspace.state().members, [](const MemberState &one) { return one.lateAt != 0; }));
    figures[u"hidden_entries"] = workspace.state().members.at(0).appliedIndex() - index;
    bench.begin();
    cluster.at((leader + 1) % 3).freeze();
    figures[u"hidden_noticed_ms"] = bench.waitFor([&] { return !workspace.state().missingVoters().empty(); });
}

/// The Traffic view while bench_churn makes 5,000 changes a second, for a little over the minute of its
/// rates. `endpoint` has the 100,000 keys of bench_fill.
void measureTraffic(QJsonObject &figures, const QString &endpoint)
{
    WorkspaceBench bench({endpoint});
    ClusterWorkspace workspace(bench.openTabs, bench.session, bench.observers, bench.actions);
    workspace.resize(1'220, 720);
    workspace.show();
    workspace.findChild<QAction *>(u"cluster.showTraffic"_s)->trigger();
    bench.live(3'000);

    // On a busy machine a stall includes the time of other processes. The thread's own time does not.
    const auto threadMilliseconds = [] {
        timespec time{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
        return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
    };
    double longestWork = 0;
    double lastBeat = threadMilliseconds();
    QTimer beat;
    beat.setTimerType(Qt::PreciseTimer);
    QObject::connect(&beat, &QTimer::timeout, &beat, [&] {
        const double before = std::exchange(lastBeat, threadMilliseconds());
        longestWork = std::max(longestWork, lastBeat - before);
    });
    QProcess writer;
    writer.start(QCoreApplication::applicationDirPath() + u"/bench_churn"_s,
                 {u"--endpoint"_s, endpoint, u"--rate=5000"_s, u"--keys=100000"_s, u"--seconds=62"_s});
    bench.begin();
    lastBeat = threadMilliseconds();
    beat.start(1);
    bench.waitFor([&writer] { return writer.state() == QProcess::NotRunning; });
    figures[u"longest_gap_ms"] = bench.longestGap();
    figures[u"longest_work_ms"] = longestWork;

    const double written =
        QJsonDocument::fromJson(writer.readAllStandardOutput())[u"changes_per_second"].toDouble();
    if (written == 0)
        qFatal("bench_churn has failed");
    const QAbstractItemModel &rows = *workspace.findChild<QAbstractItemView *>(u"trafficKeys"_s)->model();
    double shown = 0;
    for (int row = 0; row < rows.rowCount(); ++row)
        shown += rows.index(row, 1).data().toString().remove(u',').toDouble();
    figures[u"written_per_second"] = written;
    figures[u"shown_per_second"] = shown;
    figures[u"error_percent"] = 100 * std::abs(shown - written) / written;
}

/// The link between the followers is cut just after their metrics were read, which is the worst moment.
double measureCutLink(bool isShown)
{
    Playground playground;
    QSignalSpy started(&playground, &Playground::started);
    playground.start(3);
    if (!started.wait(60'000) || playground.members().size() != 3)
        qFatal("etcd did not start");
    QList<const PlaygroundMember *> followers = playground.members();
    WorkspaceBench bench({followers.first()->endpoint().toString()});
    ClusterWorkspace workspace(bench.openTabs, bench.session, bench.observers, bench.actions);
    workspace.setVisible(isShown);
    bench.live(20'000);
    const ClusterState &state = workspace.state();
    followers.removeIf([&state](const PlaygroundMember *one) {
        return one->name() == state.find(state.leaderId)->member.name;
    });
    const auto lastRead = [&state] { return state.members.front().metrics.back().first; };
    bench.waitFor([&, before = lastRead()] { return lastRead() != before; });
    bench.live(200);
    bench.begin();
    playground.cutLink(*followers.first(), *followers.last());
    return bench.waitFor([&state] {
        return std::ranges::count(findingsOf(state, {}), ClusterFinding::Kind::LinkDown,
                                  &ClusterFinding::kind) > 0;
    });
}

/// Only the leader is in view, without its metrics. That leaves the most cases to try.
void measureGraph(QJsonObject &figures)
{
    using enum Scenario::Kind;
    ClusterState state;
    state.isListed = true;
    state.leaderId = 1;
    for (quint64 id = 1; id <= 7; ++id) {
        MemberState &one = state.members.emplace_back();
        one.member.id = id;
        one.reach = id == 1 ? MemberState::Reach::Answers : MemberState::Reach::Unknown;
        one.status.emplace().leaderId = 1;
    }
    constexpr int rounds = 200;
    QElapsedTimer clock;
    clock.start();
    for (int round = 0; round < rounds; ++round) {
        const ClusterGraph graph = state.graph();
        if (predictWrites(graph) != Prediction::Yes ||
            predictWrites(graph, {AddVoter}) != Prediction::Unknown)
            qFatal("the prediction is wrong");
        for (quint64 id = 1; id <= 7; ++id) {
            for (const Scenario::Kind kind : {Stop, Remove, MovePeerUrl, MoveLeader})
                std::ignore = predictWrites(graph, {kind, id});
        }
    }
    figures[u"graph_ms"] = double(clock.nsecsElapsed()) / 1e6 / rounds;
}

void measurePainting(QJsonObject &figures)
{
    ClusterState state;
    for (quint64 id = 1; id <= 3; ++id) {
        MemberState &one = state.members.emplace_back();
        one.member.id = id;
        for (int second = -3'600; second < 0; ++second) {
            Reading &reading = one.history.emplace_back();
            reading.time = steadyNow() + second * 1'000;
            for (double &value : reading.values)
                value = 10 + 5 * std::sin(second / 100.0) + QRandomGenerator::global()->bounded(5.0);
        }
    }
    ChartGrid charts(state, nullptr);
    charts.resize(1'220, 480);
    charts.setSpan(3'600'000);
    charts.setSelected(1);
    charts.advance();
    QImage image(charts.size(), QImage::Format_RGB32);
    std::vector<double> times;
    for (int i = 0; i < 51; ++i) {
        QElapsedTimer clock;
        clock.start();
        charts.render(&image);
        times.push_back(double(clock.nsecsElapsed()) / 1e6);
    }
    std::ranges::sort(times);
    figures[u"charts_ms"] = times[times.size() / 2];
}

} // namespace

/// Measures the Cluster workspace. Starts clusters of its own. With an endpoint, it measures only the Traffic
/// view there, and an idle tab.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QString endpoint = QCoreApplication::arguments().value(1);
    QJsonObject figures{{u"bench"_s, endpoint.isEmpty() ? u"cluster"_s : u"traffic"_s}};
    if (!endpoint.isEmpty()) {
        measureTraffic(figures, endpoint);
        measureHidden(figures);
        WorkspaceBench::report(figures);
        return 0;
    }
    measureThree(figures);
    measureFive(figures);
    measureHidden(figures);
    figures[u"link_noticed_ms"] = measureCutLink(true);
    figures[u"hidden_link_noticed_ms"] = measureCutLink(false);
    measureGraph(figures);
    measurePainting(figures);
    WorkspaceBench::report(figures);
}
