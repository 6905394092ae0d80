// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/savedtimeline.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "tests/bench/workspacebench.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/simulatedcluster.h"
#include "ui/cluster/page/clusterworkspace.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QJsonObject>

#include <ctime>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Three members with the monitor's own history, the clock of revisions, and a burst each minute.
void measureWeek(QJsonObject &figures)
{
    SimulatedCluster cluster;
    RevisionClock revisions;
    cluster.run(2);
    const qint64 begin = cluster.now.wall;
    const double before = WorkspaceBench::peakMebibytes();
    for (int round = 0; round < 7 * 17'280; ++round) {
        cluster.revision += 50;
        if (round % 720 == 0)
            cluster.elect(cluster.leaderId % 3 + 1);
        cluster.run();
        const qint64 now = cluster.now.wall;
        revisions.addMark({.revision = cluster.revision, .seenBy = now, .notBeyondAt = now});
        cluster.timeline->addChartPoint(TimelineChart::Kind::WrittenBytes, {}, {now - 5'000, now},
                                        round % 1'000);
        if (round % 12 == 0) {
            cluster.timeline->add({.kind = TimelineEvent::Kind::Burst,
                                   .latest = now,
                                   .key = "/registry/events/team-" + QByteArray::number(round)});
        }
    }
    figures[u"week_mib"] = WorkspaceBench::peakMebibytes() - before;

    QElapsedTimer clock;
    clock.start();
    figures[u"charts"] = qint64(cluster.timeline->charts({begin, cluster.now.wall}, 1'000).size());
    figures[u"charts_ms"] = double(clock.nsecsElapsed()) / 1e6;
    clock.start();
    const SavedTimeline saved{.contents = cluster.timeline->contents(), .marks = revisions.marks()};
    figures[u"copy_ms"] = double(clock.nsecsElapsed()) / 1e6;
    figures[u"file_bytes"] = saved.toBytes().size();
}

/// The session of an idle cluster of three, with a Cluster workspace that is not shown.
void measureBackground(QJsonObject &figures)
{
    EtcdCluster cluster;
    if (!cluster.start())
        qFatal("etcd did not start");
    WorkspaceBench bench(QUrl::toStringList(cluster.urls()));
    const ClusterWorkspace workspace(bench.openTabs, bench.session, bench.observers, bench.actions);
    auto *const recorder = bench.observers.recorder();
    bench.live(5'000);
    const std::clock_t before = std::clock();
    QElapsedTimer clock;
    clock.start();
    bench.live(30'000);
    figures[u"processor_percent"] =
        double(std::clock() - before) * 1e5 / CLOCKS_PER_SEC / double(clock.elapsed());
    if (recorder->timeline().observedSpans().empty())
        qFatal("nothing was recorded");
}

} // namespace

/// Measures what the timeline costs while nobody looks. Starts a cluster of its own.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    QJsonObject figures{{u"bench"_s, u"timeline"_s}};
    measureWeek(figures); // first, because the peak of memory never falls
    measureBackground(figures);
    WorkspaceBench::report(figures);
}
