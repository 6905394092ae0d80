// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "tests/bench/workspacebench.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/tcprelay.h"
#include "tests/support/tlscertificates.h"
#include "ui/cluster/chartgrid.h"
#include "ui/cluster/clusterworkspace.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QImage>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTimer>

#include <algorithm>
#include <array>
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
    bench.live(20'000);
    const double before = bytes();
    const qint64 index = workspace.state().members.at(0).appliedIndex();
    bench.live(60'000);
    figures[u"hidden_kb"] = (bytes() - before) / 1'000;
    figures[u"hidden_entries"] = workspace.state().members.at(0).appliedIndex() - index;
    bench.begin();
    cluster.at((leader + 1) % 3).freeze();
    figures[u"hidden_noticed_ms"] = bench.waitFor([&] { return !workspace.state().missingVoters().empty(); });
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

/// Measures the Cluster workspace. Starts clusters of its own.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    QJsonObject figures{{u"bench"_s, u"cluster"_s}};
    measureThree(figures);
    measureFive(figures);
    measureHidden(figures);
    measurePainting(figures);
    WorkspaceBench::report(figures);
}
