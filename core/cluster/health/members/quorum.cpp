// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/members/quorum.h"

#include <algorithm>
#include <array>
#include <bit>

namespace etcdscope {

namespace {

/// A set of nodes, with one bit for each index in ClusterGraph::nodes().
using NodeSet = quint64;

constexpr NodeSet nodeBit(size_t index)
{
    return NodeSet(1) << index;
}

/// One possible state of the links between the members, each up or down. More links can only help a quorum.
class LinkMatrix
{
public:
    explicit LinkMatrix(size_t size)
        : m_size(size)
    {
    }

    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] NodeSet neighborsOf(size_t node) const { return m_neighbors.at(node); }
    [[nodiscard]] int votesFor(size_t node, NodeSet voters) const
    {
        return std::popcount((neighborsOf(node) | nodeBit(node)) & voters);
    }
    void setLinks(size_t node, NodeSet others, bool isUp)
    {
        for (; others != 0; others &= others - 1) {
            const auto other = size_t(std::countr_zero(others));
            for (const auto &[from, to] : {std::pair(node, other), std::pair(other, node)})
                m_neighbors.at(from) =
                    isUp ? m_neighbors.at(from) | nodeBit(to) : m_neighbors.at(from) & ~nodeBit(to);
        }
    }

private:
    std::array<NodeSet, ClusterGraph::maxNodes> m_neighbors{};
    size_t m_size;
};

/// The voters of the cluster after a scenario.
struct Electorate
{
    NodeSet voters = 0;     ///< the voters, without a member that the scenario stops or removes
    NodeSet candidates = 0; ///< the voters that may become leader
    int count = 0;          ///< the number of configured voters, including stopped ones

    [[nodiscard]] int votesNeeded() const { return count / 2 + 1; }
    /// The same election, in which only these members take part.
    [[nodiscard]] Electorate among(NodeSet members) const
    {
        return {voters & members, candidates & members, count};
    }
};

template<class Predicate> NodeSet nodesWhere(const ClusterGraph &graph, Predicate holds)
{
    NodeSet set = 0;
    for (size_t i = 0; i < graph.nodes().size(); ++i)
        set |= holds(graph.nodes()[i]) ? nodeBit(i) : 0;
    return set;
}

bool hasProvenVote(const ClusterGraph::Node &node)
{
    return node.vote != ClusterGraph::Vote::Unproven;
}

Electorate electorateOf(const ClusterGraph &graph, const Scenario &scenario)
{
    using enum Scenario::Kind;
    const std::optional<size_t> index = graph.indexOf(scenario.memberId);
    const NodeSet member = index ? nodeBit(*index) : 0;
    NodeSet voters = nodesWhere(graph, [](const ClusterGraph::Node &node) { return node.votes; });
    if (scenario.kind == Promote)
        voters |= member;
    if (scenario.kind == Remove)
        voters &= ~member;
    const int count = std::popcount(voters) + (scenario.kind == AddVoter ? 1 : 0);
    if (scenario.kind == Stop || (scenario.kind == MovePeerUrl && count > 1))
        voters &= ~member;
    return {voters, scenario.kind == MoveLeader ? voters & member : voters, count};
}

/// Whether `leader`, or a member that is linked to it and so has its newest entries, can win an election.
bool canElect(const LinkMatrix &links, size_t leader, const Electorate &electorate)
{
    NodeSet upToDate = (links.neighborsOf(leader) | nodeBit(leader)) & electorate.candidates;
    for (; upToDate != 0; upToDate &= upToDate - 1) {
        if (links.votesFor(size_t(std::countr_zero(upToDate)), electorate.voters) >= electorate.votesNeeded())
            return true;
    }
    return false;
}

/// Whether the election after the scenario can fail. Only the `proven` members surely vote. `possible` are
/// the leader's links that may work. It has a quorum now, so enough of them must lead to members that vote,
/// and each smallest such set is tried.
bool canFail(const LinkMatrix &certain, NodeSet proven, NodeSet possible, size_t leader,
             const Electorate &now, const Electorate &after)
{
    constexpr int maxUnknownLinks = 10; // with more, trying each set is too slow, so assume all are down
    proven |= nodeBit(leader);
    const auto failsWith = [&](NodeSet chosen) {
        LinkMatrix links = certain;
        links.setLinks(leader, chosen, true);
        return !canElect(links, leader, after.among(proven | chosen));
    };
    const NodeSet unknown = possible & now.voters & ~(certain.neighborsOf(leader) & proven);
    const int missing = now.votesNeeded() - certain.votesFor(leader, now.voters & proven);
    if (missing <= 0 || std::popcount(unknown) > maxUnknownLinks)
        return failsWith(0);
    for (NodeSet chosen = unknown; chosen != 0; chosen = (chosen - 1) & unknown) {
        if (std::popcount(chosen) == missing && failsWith(chosen))
            return true;
    }
    return false;
}

/// The members that vote now, but may not after the scenario.
NodeSet unreliableIn(const ClusterGraph &graph, const Scenario &scenario)
{
    using enum ClusterGraph::Vote;
    const bool isNow = scenario.kind == Scenario::Kind::Now;
    const bool keepsLeader = scenario.kind == Scenario::Kind::Stop && scenario.memberId != graph.leaderId();
    // A member stops voting until it has applied a change of members.
    const bool changesMembers =
        scenario.kind != Scenario::Kind::Stop && scenario.kind != Scenario::Kind::MoveLeader;
    return nodesWhere(graph, [&](const ClusterGraph::Node &node) {
        return !isNow && (node.vote == MayEnd || (node.vote == OnlyForPresentLeader && !keepsLeader) ||
                          (node.isOutOfReach && changesMembers));
    });
}

/// The links that are known to work, or with `includesUnknown` those that may work.
LinkMatrix linksOf(const ClusterGraph &graph, bool includesUnknown)
{
    using enum ClusterGraph::State;
    const std::vector<ClusterGraph::Node> &nodes = graph.nodes();
    LinkMatrix links(nodes.size());
    for (size_t one = 1; one < nodes.size(); ++one) {
        for (size_t other = 0; other < one; ++other) {
            const ClusterGraph::State state = graph.link(nodes[one].id, nodes[other].id).state;
            const bool isCertain = state == Up && nodes[one].state == Up && nodes[other].state == Up;
            if (includesUnknown ? state != Down : isCertain)
                links.setLinks(one, nodeBit(other), true);
        }
    }
    return links;
}

} // namespace

Scenario Scenario::of(const MemberChange &change)
{
    switch (change.kind) {
    case MemberChange::Kind::AddLearner:
        break;
    case MemberChange::Kind::AddVoter:
        return {Kind::AddVoter};
    case MemberChange::Kind::Promote:
        return {Kind::Promote, change.id};
    case MemberChange::Kind::Update:
        return {Kind::MovePeerUrl, change.id};
    case MemberChange::Kind::Remove:
        return {Kind::Remove, change.id};
    case MemberChange::Kind::MoveLeader:
        return {Kind::MoveLeader, change.id};
    }
    return {};
}

Prediction predictWrites(const ClusterGraph &graph, const Scenario &scenario)
{
    using Node = ClusterGraph::Node;
    using State = ClusterGraph::State;
    const NodeSet followers = nodesWhere(graph, [](const Node &node) { return node.hasLeader == true; });
    const NodeSet leaderless = nodesWhere(graph, [](const Node &node) { return node.hasLeader == false; });
    const bool hasLeader = graph.leaderId() != 0 || followers != 0;
    if (!graph.hasAllMembers()) {
        const bool works = hasLeader && !graph.isLeaderInDoubt() && scenario.kind == Scenario::Kind::Now;
        return works ? Prediction::Yes : Prediction::Unknown;
    }

    const Electorate now = electorateOf(graph, {});
    const Electorate after = electorateOf(graph, scenario);
    const Electorate reliable = after.among(~unreliableIn(graph, scenario));
    const NodeSet proven = nodesWhere(graph, hasProvenVote);
    const LinkMatrix allPossible = linksOf(graph, true);
    const LinkMatrix allCertain = linksOf(graph, false);
    bool isAnyLeaderPossible = false;
    bool mayWork = false;
    bool mayFail = !hasLeader || graph.isLeaderInDoubt();
    for (size_t leader = 0; leader < graph.nodes().size(); ++leader) {
        const Node &node = graph.nodes()[leader];
        if (!node.votes || node.state == State::Down ||
            (graph.leaderId() != 0 && node.id != graph.leaderId()))
            continue;
        LinkMatrix possible = allPossible;
        LinkMatrix certain = allCertain;
        if (graph.leaderId() == 0) {
            // No leader is known, so suppose this member leads. Its links then go to exactly the followers.
            const NodeSet others = followers & ~nodeBit(leader);
            const bool isContradicted = (others & ~possible.neighborsOf(leader)) != 0 ||
                                        (leaderless & certain.neighborsOf(leader)) != 0;
            // Skip a member that has reported whether it has a leader: if it led, the leader would be known.
            if (node.hasLeader.has_value() || isContradicted)
                continue;
            possible.setLinks(leader, leaderless, false);
            certain.setLinks(leader, others, true);
        } else if (node.state != State::Up) {
            mayFail = true;
        }
        if (possible.votesFor(leader, now.voters) < now.votesNeeded())
            continue;
        isAnyLeaderPossible = true;
        mayWork |= canElect(possible, leader, after);
        mayFail |= canFail(certain, proven, possible.neighborsOf(leader), leader, now, reliable);
    }
    // Members name a leader that has just died or lost its quorum. The election has not begun yet.
    if (hasLeader && !isAnyLeaderPossible) {
        mayFail = true;
        for (size_t candidate = 0; candidate < allPossible.size(); ++candidate)
            mayWork |=
                graph.nodes()[candidate].state != State::Down && canElect(allPossible, candidate, after);
    }
    return !mayWork ? Prediction::No : mayFail ? Prediction::Unknown : Prediction::Yes;
}

Quorum quorumOf(const ClusterGraph &graph, const Scenario &scenario)
{
    using Node = ClusterGraph::Node;
    using State = ClusterGraph::State;
    const Electorate electorate = electorateOf(graph, scenario);
    const NodeSet up =
        electorate.voters & nodesWhere(graph, [](const Node &node) { return node.state == State::Up; });
    const NodeSet unknown =
        electorate.voters & nodesWhere(graph, [](const Node &node) { return node.state == State::Unknown; });
    Quorum quorum{.voters = electorate.count,
                  .up = std::popcount(up),
                  .unknown = std::popcount(unknown),
                  .writes = predictWrites(graph, scenario)};
    if (quorum.writes != Prediction::Yes || !graph.hasAllMembers())
        return quorum;
    // Set `spare` only if it does not matter which voters fail: all running ones are linked, or it is 0.
    const LinkMatrix links = linksOf(graph, false);
    const NodeSet reliable =
        nodesWhere(graph, [](const Node &node) { return node.vote == ClusterGraph::Vote::Proven; });
    bool areAllLinked = unknown == 0 && (up & ~reliable) == 0;
    for (NodeSet rest = up; rest != 0; rest &= rest - 1)
        areAllLinked &= links.votesFor(size_t(std::countr_zero(rest)), up) == quorum.up;
    if (areAllLinked || quorum.up + quorum.unknown == quorum.votesNeeded())
        quorum.spare = quorum.up + quorum.unknown - quorum.votesNeeded();
    return quorum;
}

std::vector<quint64> votersWhoseStopGives(const ClusterGraph &graph, Prediction prediction)
{
    std::vector<quint64> ids;
    for (const ClusterGraph::Node &node : graph.nodes()) {
        if (node.votes && node.state != ClusterGraph::State::Down &&
            predictWrites(graph, {Scenario::Kind::Stop, node.id}) == prediction)
            ids.push_back(node.id);
    }
    return ids;
}

std::vector<quint64> votersWithUnknownLinks(const ClusterGraph &graph)
{
    using enum ClusterGraph::State;
    std::vector<quint64> ids;
    for (const ClusterGraph::Node &node : graph.nodes()) {
        const auto isUnknownLink = [&](const ClusterGraph::Node &other) {
            const ClusterGraph::State state = graph.link(node.id, other.id).state;
            const bool hasUnknownEnd = node.state == Unknown || other.state == Unknown;
            const bool isUncertain = state == Unknown || (state == Up && hasUnknownEnd);
            return other.votes && other.id != node.id && isUncertain;
        };
        if (node.votes && std::ranges::any_of(graph.nodes(), isUnknownLink))
            ids.push_back(node.id);
    }
    return ids;
}

} // namespace etcdscope
