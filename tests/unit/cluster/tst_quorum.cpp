// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/members/quorum.h"
#include "core/cluster/health/progress.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <array>
#include <bit>
#include <string>
#include <unordered_map>
#include <vector>

using namespace etcdscope;

namespace {

constexpr int nobody = -1;
constexpr int noLeader = nobody;

/// A cluster as it really is. Member i has the ID i + 1, and bit i in each set.
struct TrueCluster
{
    int size = 0;
    unsigned alive = 0;
    std::array<unsigned, 5> linked = {}; // only between members that are alive
    int leader = noLeader;
    /// A member whose WAL hangs is alive and has its links, but handles no raft message. It goes on reporting
    /// `lastLeader`.
    int hanging = nobody;
    int lastLeader = noLeader;

    [[nodiscard]] bool isAlive(int one) const { return (alive >> one & 1U) != 0; }
    [[nodiscard]] bool areLinked(int one, int other) const { return (linked.at(one) >> other & 1U) != 0; }
    [[nodiscard]] QByteArray toString() const
    {
        return QString::asprintf("alive %x, links %x %x %x %x %x, leader %d, hanging %d with leader %d",
                                 alive, linked[0], linked[1], linked[2], linked[3], linked[4], leader + 1,
                                 hanging + 1, lastLeader + 1)
            .toLatin1();
    }
    [[nodiscard]] bool canTalk(int one, int other) const
    {
        return areLinked(one, other) && one != hanging && other != hanging;
    }
    [[nodiscard]] bool canLead(int one) const
    {
        int votes = 1;
        for (int other = 0; other < size; ++other)
            votes += canTalk(one, other) ? 1 : 0;
        return isAlive(one) && one != hanging && 2 * votes > size;
    }

    /// Holds an election by the rules of Raft. The leader has written an entry that only its neighbors have.
    [[nodiscard]] bool writesWork(const Scenario &scenario) const
    {
        using enum Scenario::Kind;
        if (leader == noLeader)
            return false;
        const int subject = int(scenario.memberId) - 1;
        const int absent = scenario.kind == Stop || scenario.kind == Remove ? subject : -1;
        const int voters = size + (scenario.kind == AddVoter ? 1 : 0) - (scenario.kind == Remove ? 1 : 0);
        const auto logLength = [this](int one) { return one == leader || canTalk(one, leader) ? 2 : 1; };
        for (int candidate = 0; candidate < size; ++candidate) {
            if (candidate == absent || !isAlive(candidate) || candidate == hanging ||
                (scenario.kind == MoveLeader && candidate != subject))
                continue;
            int votes = 1;
            for (int voter = 0; voter < size; ++voter) {
                if (voter != absent && canTalk(candidate, voter) && logLength(candidate) >= logLength(voter))
                    ++votes;
            }
            if (2 * votes > voters)
                return true;
        }
        return false;
    }

    /// A member whose database file hangs looks sound to its peers, but stops voting at a change of members.
    [[nodiscard]] bool mayBeStoppedByUnseenDisk(const Scenario &scenario, unsigned inView) const
    {
        if (scenario.kind != Scenario::Kind::Remove && scenario.kind != Scenario::Kind::AddVoter)
            return false;
        TrueCluster stuck = *this;
        for (stuck.hanging = 0; stuck.hanging < size; ++stuck.hanging) {
            if ((inView >> stuck.hanging & 1U) == 0 && isAlive(stuck.hanging) && !stuck.writesWork(scenario))
                return true;
        }
        return false;
    }
};

void addWithEachLeader(std::vector<TrueCluster> &all, TrueCluster cluster)
{
    const bool hangs = cluster.hanging != nobody;
    // With five members, the names of the members make most cases equal, and all would take minutes.
    if (hangs && (!cluster.isAlive(cluster.hanging) || (cluster.size == 5 && cluster.hanging > 0)))
        return;
    for (cluster.leader = noLeader; cluster.leader < cluster.size; ++cluster.leader) {
        if (cluster.leader != noLeader && !cluster.canLead(cluster.leader))
            continue;
        const int lastLeaders = !hangs ? 0 : cluster.size == 5 ? 2 : cluster.size;
        for (cluster.lastLeader = noLeader; cluster.lastLeader < lastLeaders; ++cluster.lastLeader)
            all.push_back(cluster);
    }
}

/// Every set of dead members and cut links, with one hanging member or none, and with each leader that this
/// allows or none.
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
            for (; cluster.hanging < size; ++cluster.hanging)
                addWithEachLeader(all, cluster);
        }
    }
    return all;
}

/// What the members in view tell.
enum class Access { StatusAndMetrics, OnlyStatus, OnlyMetrics };

/// The leader's ID as this member knows it; 0 = it has none.
quint64 leaderSeenBy(const TrueCluster &cluster, int one)
{
    if (one == cluster.hanging)
        return quint64(cluster.lastLeader) + 1;
    const bool hasLeader =
        cluster.leader != noLeader && (one == cluster.leader || cluster.canTalk(one, cluster.leader));
    return hasLeader ? quint64(cluster.leader + 1) : 0;
}

/// A leader and its followers send to each other, and a member without a leader asks all for their votes.
bool sendsRaftMessages(const TrueCluster &cluster, int from, int to)
{
    const quint64 leaderId = leaderSeenBy(cluster, from);
    return cluster.areLinked(from, to) && from != cluster.hanging &&
           (leaderId == 0 || from == cluster.leader || to == cluster.leader);
}

/// A member that hangs without a leader looks like any other without one.
bool looksStale(const TrueCluster &cluster, int one)
{
    return one == cluster.hanging && cluster.lastLeader != noLeader;
}

/// Equal for two clusters exactly if the members in view answer the same.
std::u16string appearanceOf(const TrueCluster &cluster, unsigned inView, Access access, bool withTraffic)
{
    std::u16string appearance(size_t(cluster.size), 0);
    for (int one = 0; one < cluster.size; ++one) {
        quint64 seen = (inView >> one & 1U) == 0 ? 0 : cluster.isAlive(one) ? 3 : 2;
        if (seen == 3) {
            quint64 leader = leaderSeenBy(cluster, one);
            if (access == Access::OnlyMetrics && leader != 0)
                leader = leader == quint64(one) + 1 ? 1 : 2;
            seen |= leader << 2 | (looksStale(cluster, one) ? 0x20U : 0);
            for (int peer = 0; peer < cluster.size && access != Access::OnlyStatus; ++peer)
                seen = seen << 2 | (cluster.areLinked(one, peer) ? 2U : 0) |
                       (withTraffic && sendsRaftMessages(cluster, peer, one) ? 1U : 0);
        }
        appearance[size_t(one)] = char16_t(seen);
    }
    return appearance;
}

void addMetrics(MemberState &one, const TrueCluster &cluster, qint64 now, qint64 committed)
{
    const int index = int(one.member.id) - 1;
    const quint64 leaderId = leaderSeenBy(cluster, index);
    for (const qint64 time : {now - 2'000, now}) {
        Metrics &metrics = one.metrics.emplace_back(time, Metrics()).second;
        metrics.memberId = one.member.id;
        metrics.hasLeader = leaderId != 0 ? 1 : 0;
        metrics.isLeader = leaderId == one.member.id ? 1 : 0;
        metrics.committed = double(committed);
        for (int peer = 0; peer < cluster.size; ++peer) {
            if (cluster.areLinked(index, peer))
                metrics.peers[quint64(peer) + 1] = {
                    .active = 1, .receivedBytes = sendsRaftMessages(cluster, peer, index) ? double(time) : 0};
        }
    }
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
        const qint64 committed = leaderId == 0 || i == cluster.hanging ? 7 : 8;
        if (looksStale(cluster, i)) {
            one.evidence.failingReads = {.absentAt = 1, .since = now - 20'000, .isConfirmed = true};
            one.evidence.counters = one.answers() ? 2 * committed : committed;
            one.evidence.movedAt = now - 20'000;
        } else if (leaderId != 0) {
            one.evidence.failingReads.absentAt = now;
        }
        if (one.answers()) {
            one.status.emplace().leaderId = leaderId;
            one.status->raftIndex = committed;
            one.evidence.otherLeader.isConfirmed = leaderId == 0;
        }
        if (access != Access::OnlyStatus)
            addMetrics(one, cluster, now, committed);
    }
    checkProgress(state);
    state.leaderId = namedLeaderOf(state);
    return state;
}

/// In which scenarios writes work and fail in a set of clusters, with one bit for each scenario.
struct Outcomes
{
    unsigned works = 0;
    unsigned fails = 0;

    void add(unsigned working)
    {
        works |= working;
        fails |= ~working;
    }
    [[nodiscard]] Prediction of(size_t scenario) const
    {
        if ((works >> scenario & 1U) == 0)
            return Prediction::No;
        return (fails >> scenario & 1U) == 0 ? Prediction::Yes : Prediction::Unknown;
    }
};

/// The clusters that look the same from some of their members.
struct View
{
    const TrueCluster *example = nullptr; ///< one without a hanging member, if there is any
    unsigned inView = 0;
    Outcomes all;
    /// A member that hangs without a leader cannot be told from a sound one, and may cause a needless "no".
    Outcomes withoutHiddenHang;
};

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
        seen.push_back({Observation::Kind::ServesRead, 0, one.id, 1});
        seen.push_back({Observation::Kind::Hears, one.id, one.id, 1});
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
        const std::vector<Scenario> scenarios = allScenarios(size);
        const std::vector<TrueCluster> clusters = allClusters(size);
        std::unordered_map<std::u16string, View> views;
        std::unordered_map<std::u16string, Outcomes> plainViews; // no hang, and nothing is read from traffic
        for (const TrueCluster &cluster : clusters) {
            unsigned works = 0;
            for (size_t i = 0; i < scenarios.size(); ++i)
                works |= cluster.writesWork(scenarios[i]) ? 1U << i : 0;
            for (unsigned inView = 0; inView < 1U << size; ++inView) {
                View &view = views[appearanceOf(cluster, inView, Access(access), true)];
                view.all.add(works);
                if (cluster.hanging == nobody || cluster.lastLeader != noLeader)
                    view.withoutHiddenHang.add(works);
                if (!view.example || cluster.hanging == nobody)
                    view.example = &cluster;
                view.inView = inView;
                if (cluster.hanging == nobody)
                    plainViews[appearanceOf(cluster, inView, Access(access), false)].add(works);
            }
        }
        for (const auto &[appearance, view] : views) {
            const TrueCluster &example = *view.example;
            const ClusterGraph graph = stateSeenIn(example, view.inView, Access(access)).graph();
            const Outcomes plain =
                example.hanging == nobody
                    ? plainViews.at(appearanceOf(example, view.inView, Access(access), false))
                    : Outcomes{~0U, ~0U};
            // From a part of a larger cluster, "yes" may need more reasoning about traffic than is wise.
            const bool mustFindYes = size <= 3 || std::popcount(view.inView) == size;
            for (size_t i = 0; i < scenarios.size(); ++i) {
                const Prediction answer = predictWrites(graph, scenarios[i]);
                const bool mayStop = example.mayBeStoppedByUnseenDisk(scenarios[i], view.inView);
                const bool isKnown = plain.of(i) != Prediction::Unknown && plain.of(i) == view.all.of(i) &&
                                     ((mustFindYes && !mayStop) || plain.of(i) == Prediction::No);
                const bool isRight = answer == Prediction::Yes ? view.all.of(i) == Prediction::Yes && !mayStop
                                     : answer == Prediction::No
                                         ? view.withoutHiddenHang.of(i) == Prediction::No
                                         : !isKnown;
                if (!isRight)
                    QFAIL(qPrintable(QString::asprintf(
                        "%s; in view %x; scenario %d of %llu: answer %d", example.toString().constData(),
                        view.inView, int(scenarios[i].kind), scenarios[i].memberId, int(answer))));
            }
        }
        qInfo("%zu clusters, %zu views", clusters.size(), views.size());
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
