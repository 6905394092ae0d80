// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/clusterstate.h"
#include "core/cluster/quorum.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <array>
#include <bit>
#include <unordered_map>
#include <vector>

using namespace etcdscope;

namespace {

constexpr int noLeader = -1;

/// A cluster as it really is. Member i has the ID i + 1, and bit i in each set.
struct TrueCluster
{
    int size = 0;
    unsigned alive = 0;
    std::array<unsigned, 5> linked = {}; // only between members that are alive
    int leader = noLeader;

    [[nodiscard]] bool isAlive(int one) const { return (alive >> one & 1U) != 0; }
    [[nodiscard]] bool areLinked(int one, int other) const { return (linked.at(one) >> other & 1U) != 0; }

    /// Holds an election by the rules of Raft. The leader has written an entry that only its neighbors have.
    [[nodiscard]] bool writesWork(const Scenario &scenario) const
    {
        using enum Scenario::Kind;
        if (leader == noLeader)
            return false;
        const int subject = int(scenario.memberId) - 1;
        const int absent = scenario.kind == Stop || scenario.kind == Remove ? subject : -1;
        const int voters = size + (scenario.kind == AddVoter ? 1 : 0) - (scenario.kind == Remove ? 1 : 0);
        const auto logLength = [this](int one) { return one == leader || areLinked(one, leader) ? 2 : 1; };
        for (int candidate = 0; candidate < size; ++candidate) {
            if (candidate == absent || !isAlive(candidate) ||
                (scenario.kind == MoveLeader && candidate != subject))
                continue;
            int votes = 1;
            for (int voter = 0; voter < size; ++voter) {
                if (voter != absent && areLinked(candidate, voter) &&
                    logLength(candidate) >= logLength(voter))
                    ++votes;
            }
            if (2 * votes > voters)
                return true;
        }
        return false;
    }
};

/// Every set of dead members and cut links, with each leader that it allows, and with none.
std::vector<TrueCluster> allClusters(int size)
{
    std::vector<TrueCluster> all;
    for (unsigned alive = 0; alive < 1U << size; ++alive) {
        std::vector<std::pair<int, int>> pairs;
        for (int one = 0; one < size; ++one) {
            for (int other = 0; other < one; ++other) {
                if ((alive >> one & alive >> other & 1U) != 0)
                    pairs.emplace_back(one, other);
            }
        }
        for (unsigned working = 0; working < 1U << pairs.size(); ++working) {
            TrueCluster cluster{size, alive};
            for (size_t i = 0; i < pairs.size(); ++i) {
                const unsigned isUp = working >> i & 1U;
                cluster.linked.at(pairs[i].first) |= isUp << pairs[i].second;
                cluster.linked.at(pairs[i].second) |= isUp << pairs[i].first;
            }
            for (; cluster.leader < size; ++cluster.leader) {
                if (cluster.leader == noLeader ||
                    2 * (std::popcount(cluster.linked.at(cluster.leader)) + 1) > size)
                    all.push_back(cluster);
            }
        }
    }
    return all;
}

/// What the members in view tell.
enum class Access { StatusAndMetrics, OnlyStatus, OnlyMetrics };

/// The leader's ID as this member knows it; 0 = it has none.
quint64 leaderSeenBy(const TrueCluster &cluster, int one)
{
    const bool hasLeader =
        cluster.leader != noLeader && (one == cluster.leader || cluster.areLinked(one, cluster.leader));
    return hasLeader ? quint64(cluster.leader + 1) : 0;
}

/// Equal for two clusters exactly if the members in view answer the same.
quint64 appearanceOf(const TrueCluster &cluster, unsigned inView, Access access)
{
    quint64 appearance = 0;
    for (int one = 0; one < cluster.size; ++one) {
        appearance <<= 10;
        if ((inView >> one & 1U) == 0)
            continue;
        quint64 leader = leaderSeenBy(cluster, one);
        if (access == Access::OnlyMetrics && leader != 0)
            leader = one == cluster.leader ? 1 : 2;
        appearance |= (cluster.isAlive(one) ? 0x300U : 0x200U) | leader << 5 |
                      (access == Access::OnlyStatus ? 0 : cluster.linked.at(one));
    }
    return appearance;
}

ClusterState stateSeenIn(const TrueCluster &cluster, unsigned inView, Access access)
{
    using enum MemberState::Reach;
    constexpr qint64 now = 100'000;
    ClusterState state;
    state.isListed = true;
    state.members.resize(size_t(cluster.size));
    for (int i = 0; i < cluster.size; ++i) {
        MemberState &one = state.members[size_t(i)];
        one.member.id = quint64(i) + 1;
        one.reach = (inView >> i & 1U) == 0         ? Unknown
                    : !cluster.isAlive(i)           ? Down
                    : access == Access::OnlyMetrics ? Refuses
                                                    : Answers;
        if (!one.isKnownToRun())
            continue;
        one.answeredAt = now;
        const quint64 leaderId = leaderSeenBy(cluster, i);
        if (one.answers()) {
            one.status.emplace().leaderId = leaderId;
            one.evidence.otherLeader.isConfirmed = leaderId == 0;
            state.leaderId = std::max(state.leaderId, leaderId);
        }
        if (access == Access::OnlyStatus)
            continue;
        Metrics &metrics = one.metrics.emplace_back(now, Metrics()).second;
        metrics.memberId = one.member.id;
        metrics.hasLeader = leaderId != 0 ? 1 : 0;
        metrics.isLeader = i == cluster.leader ? 1 : 0;
        for (int peer = 0; peer < cluster.size; ++peer) {
            if (cluster.areLinked(i, peer))
                metrics.peers[quint64(peer) + 1].active = 1;
        }
    }
    return state;
}

std::vector<Scenario> allScenarios(int size)
{
    using enum Scenario::Kind;
    std::vector<Scenario> scenarios{{Now}, {AddVoter}};
    for (quint64 id = 1; id <= quint64(size); ++id)
        scenarios.insert(scenarios.end(), {{Stop, id}, {Remove, id}, {MoveLeader, id}});
    return scenarios;
}

ClusterGraph graphWith(const std::vector<ClusterGraph::Node> &nodes,
                       const std::vector<ClusterGraph::Ends> &links)
{
    std::vector<Observation> seen;
    for (const ClusterGraph::Node &one : nodes) {
        seen.push_back({Observation::Kind::Answers, 0, one.id, 1});
        for (const ClusterGraph::Node &other : nodes) {
            const bool isUp =
                std::ranges::count(links, ClusterGraph::Ends(std::minmax(one.id, other.id))) > 0;
            seen.push_back(
                {isUp ? Observation::Kind::Connected : Observation::Kind::Disconnected, one.id, other.id, 1});
        }
    }
    return {nodes, seen, 1};
}

} // namespace

/// Whether writes work, against an election in every possible cluster.
class TestQuorum : public QObject
{
    Q_OBJECT

private slots:
    void eachAnswerIsWhatTheViewAllows_data()
    {
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("access");
        for (const int size : {1, 2, 3, 4, 5}) {
            QTest::addRow("%d, status and metrics", size) << size << int(Access::StatusAndMetrics);
            QTest::addRow("%d, only status", size) << size << int(Access::OnlyStatus);
            if (size < 5) // that would double the time of this test
                QTest::addRow("%d, only metrics", size) << size << int(Access::OnlyMetrics);
        }
    }

    void eachAnswerIsWhatTheViewAllows()
    {
        QFETCH(int, size);
        QFETCH(int, access);
        struct Outcomes
        {
            const TrueCluster *example = nullptr;
            unsigned inView = 0;
            unsigned works = 0; // one bit for each scenario
            unsigned fails = 0;
        };
        const std::vector<Scenario> scenarios = allScenarios(size);
        const std::vector<TrueCluster> clusters = allClusters(size);
        std::unordered_map<quint64, Outcomes> byAppearance;
        for (const TrueCluster &cluster : clusters) {
            unsigned works = 0;
            for (size_t i = 0; i < scenarios.size(); ++i)
                works |= cluster.writesWork(scenarios[i]) ? 1U << i : 0;
            for (unsigned inView = 0; inView < 1U << size; ++inView) {
                Outcomes &outcomes = byAppearance[appearanceOf(cluster, inView, Access(access))];
                outcomes = {&cluster, inView, outcomes.works | works, outcomes.fails | ~works};
            }
        }
        for (const auto &[appearance, outcomes] : byAppearance) {
            const ClusterGraph graph =
                stateSeenIn(*outcomes.example, outcomes.inView, Access(access)).graph();
            for (size_t i = 0; i < scenarios.size(); ++i) {
                const Prediction truth = (outcomes.works >> i & 1U) == 0   ? Prediction::No
                                         : (outcomes.fails >> i & 1U) == 0 ? Prediction::Yes
                                                                           : Prediction::Unknown;
                if (const Prediction answer = predictWrites(graph, scenarios[i]); answer != truth)
                    QFAIL(qPrintable(QString::asprintf("view %llx, scenario %d of %llu: %d instead of %d",
                                                       appearance, int(scenarios[i].kind),
                                                       scenarios[i].memberId, int(answer), int(truth))));
            }
        }
        qInfo("%zu clusters, %zu views", clusters.size(), byAppearance.size());
    }

    void aPromotedLearnerCountsWithItsLinks()
    {
        const std::vector<ClusterGraph::Node> nodes{{1}, {2, false}};
        const Scenario promote{Scenario::Kind::Promote, 2};
        QCOMPARE(predictWrites(graphWith(nodes, {{1, 2}}), promote), Prediction::Yes);
        QCOMPARE(predictWrites(graphWith(nodes, {}), promote), Prediction::No);
        QCOMPARE(predictWrites(graphWith(nodes, {}), {Scenario::Kind::Stop, 2}), Prediction::Yes);
    }

    void aNewPeerUrlMayCutItsMemberOff()
    {
        const Scenario move{Scenario::Kind::MovePeerUrl, 1};
        QCOMPARE(predictWrites(graphWith({{1}}, {}), move), Prediction::Yes);
        QCOMPARE(predictWrites(graphWith({{1}, {2}}, {{1, 2}}), move), Prediction::No);
        QCOMPARE(predictWrites(graphWith({{1}, {2}, {3}}, {{1, 2}, {1, 3}, {2, 3}}), move), Prediction::Yes);
    }

    void membersAreCountedOnlyIfAllAreLinked()
    {
        const std::vector<ClusterGraph::Node> nodes{{1}, {2}, {3}};
        const ClusterGraph whole = graphWith(nodes, {{1, 2}, {1, 3}, {2, 3}});
        QCOMPARE(quorumOf(whole).spare, 1);
        QCOMPARE(quorumOf(whole, {Scenario::Kind::Remove, 3}).spare, 0);
        const ClusterGraph star = graphWith(nodes, {{1, 2}, {1, 3}});
        QCOMPARE(quorumOf(star).spare, std::nullopt);
        QCOMPARE(votersWhoseStopGives(star, Prediction::No), std::vector<quint64>{1});
    }
};

ETCDSCOPE_TEST_MAIN(TestQuorum, QCoreApplication)
#include "tst_quorum.moc"
