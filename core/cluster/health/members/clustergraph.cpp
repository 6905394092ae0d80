// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/members/clustergraph.h"

#include "core/cluster/health/evidence.h"

#include <algorithm>

namespace etcdscope {

ClusterGraph::ClusterGraph(std::vector<Node> nodes, const std::vector<Observation> &observations,
                           quint64 leaderId, bool isComplete)
    : m_nodes(std::move(nodes))
    , m_leaderId(leaderId)
    , m_isComplete(isComplete && m_nodes.size() <= maxNodes)
{
    using enum Observation::Kind;
    m_nodes.resize(std::min(m_nodes.size(), maxNodes));
    if (!indexOf(m_leaderId))
        m_leaderId = 0;
    std::vector<Contact> contacts(m_nodes.size());
    qint64 lastRead = 0;
    qint64 lastSilence = 0;
    for (const Observation &seen : observations) {
        const std::optional<size_t> index = indexOf(seen.witness != 0 ? seen.witness : seen.subject);
        if (!index)
            continue;
        if (seen.kind == ServesRead) {
            lastRead = std::max(lastRead, m_nodes[*index].votes ? seen.time : 0);
        } else if (seen.kind == Follows || seen.kind == Leaderless) {
            m_nodes[*index].hasLeader = seen.kind == Follows;
        } else if (seen.witness == 0) {
            Contact &contact = contacts[*index];
            contact.kind = seen.kind;
            contact.silentSince = contact.isSilent() ? seen.time : 0;
            lastSilence = std::max(lastSilence, contact.silentSince);
        }
    }
    deriveLinks(observations, contacts);
    deriveNodes(contacts);
    deriveVotes(observations, contacts);
    m_isLeaderInDoubt = lastRead == 0;

    // The leader seems to lack a quorum, yet it has not stepped down. So the members that seem down may only
    // be unreachable from this computer, and become Unknown.
    if (m_leaderId != 0 && stateOf(m_leaderId) != State::Down && !canLeaderHaveQuorum()) {
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            Node &node = m_nodes[i];
            if (node.state == State::Down && contacts[i].kind != LogHangs &&
                link(node.id, m_leaderId).state != State::Down)
                node.state = State::Unknown;
        }
        m_isLeaderInDoubt = lastRead <= lastSilence + Symptom::patience;
    }
    markLinksOfDownNodes();
}

std::optional<size_t> ClusterGraph::indexOf(quint64 id) const
{
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        if (m_nodes[i].id == id)
            return i;
    }
    return std::nullopt;
}

ClusterGraph::State ClusterGraph::stateOf(quint64 id) const
{
    const std::optional<size_t> index = indexOf(id);
    return index ? m_nodes[*index].state : State::Unknown;
}

size_t ClusterGraph::linkIndex(size_t one, size_t other) const
{
    const size_t high = std::max(one, other);
    return high * (high - 1) / 2 + std::min(one, other);
}

ClusterGraph::Link ClusterGraph::link(quint64 one, quint64 other) const
{
    const std::optional<size_t> first = indexOf(one);
    const std::optional<size_t> second = indexOf(other);
    return first && second && first != second ? m_links[linkIndex(*first, *second)] : Link();
}

bool ClusterGraph::isConnected(quint64 id) const
{
    return std::ranges::any_of(m_links, [id](const Link &link) {
        return (link.state == State::Up && link.touches(id)) || link.unreachable == id;
    });
}

std::vector<quint64> ClusterGraph::witnessesOfLoss(quint64 id) const
{
    std::vector<quint64> witnesses;
    for (const Link &link : m_links) {
        if (link.touches(id) && link.lostBy != 0 && link.lostBy != id)
            witnesses.push_back(link.lostBy);
    }
    return witnesses;
}

void ClusterGraph::deriveLinks(const std::vector<Observation> &observations,
                               const std::vector<Contact> &contacts)
{
    using enum Observation::Kind;
    for (size_t high = 1; high < m_nodes.size(); ++high) {
        for (size_t low = 0; low < high; ++low)
            m_links.push_back({.ends = std::minmax(m_nodes[low].id, m_nodes[high].id)});
    }
    struct Reports
    {
        std::vector<quint64> connected;
        std::vector<quint64> disconnected; // witnesses whose metrics show the link as lost
    };
    std::vector<Reports> reports(m_links.size());
    for (const Observation &seen : observations) {
        const std::optional<size_t> witness = indexOf(seen.witness);
        const std::optional<size_t> subject = indexOf(seen.subject);
        if (!witness || !subject || witness == subject || seen.kind == Hears)
            continue;
        // Ignore reports from before the subject stopped answering. If it was the leader, ignore them for a
        // while longer: a follower names a dead leader until its election timeout.
        const bool isSilentLeader = seen.kind == Follows && contacts[*subject].isSilent();
        if (seen.time < contacts[*subject].silentSince + (isSilentLeader ? Symptom::patience : 0))
            continue;
        const size_t index = linkIndex(*witness, *subject);
        Link &link = m_links[index];
        link.time = link.time == 0 ? seen.time : std::min(link.time, seen.time);
        if (seen.kind == Connected || seen.kind == Follows)
            reports[index].connected.push_back(seen.witness);
        else
            link.lostBy = seen.witness;
        if (seen.kind == Disconnected)
            reports[index].disconnected.push_back(seen.witness);
    }
    for (size_t index = 0; index < m_links.size(); ++index) {
        Link &link = m_links[index];
        const auto &[connected, disconnected] = reports[index];
        if (connected.empty() == (link.lostBy != 0))
            link.state = connected.empty() ? State::Down : State::Up;
        // A link counts as one-way only if exactly one end reports it as lost, and that end still has a
        // leader. An end without a leader is more likely at fault itself.
        if (disconnected.size() != 1 || m_nodes[indexOf(disconnected.front()).value_or(0)].hasLeader == false)
            continue;
        const quint64 other = link.ends.first == disconnected.front() ? link.ends.second : link.ends.first;
        if (std::ranges::count(connected, other) > 0)
            link.unreachable = other;
    }
}

void ClusterGraph::deriveNodes(const std::vector<Contact> &contacts)
{
    using enum Observation::Kind;
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        Node &node = m_nodes[i];
        const std::optional<Observation::Kind> contact = contacts[i].kind;
        const bool isSeenByPeer = isConnected(node.id);
        if (contact == Answers || contact == DatabaseHangs)
            node.state = State::Up;
        else if (contact == LogHangs || (contacts[i].isSilent() && !isSeenByPeer))
            node.state = State::Down;
        else if (contact == Hangs || contact == TimesOut) // connected peers do not prove it is not frozen
            node.state = State::Unknown;
        else
            node.state = isSeenByPeer ? State::Up : State::Unknown;
    }
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        const quint64 id = m_nodes[i].id;
        const bool isLostByAll = std::ranges::all_of(m_nodes, [&](const Node &other) {
            return other.id == id || other.state == State::Down || link(id, other.id).state == State::Down;
        });
        if (!contacts[i].kind && isLostByAll && !witnessesOfLoss(id).empty())
            m_nodes[i].state = State::Down;
    }
}

void ClusterGraph::deriveVotes(const std::vector<Observation> &observations,
                               const std::vector<Contact> &contacts)
{
    using enum Observation::Kind;
    constexpr qint64 longestShutdown = 10'000; // a leader goes on for 7 s after it has closed its client port
    const auto prove = [this](quint64 id) {
        if (const std::optional<size_t> index = indexOf(id))
            m_nodes[*index].vote = Vote::Proven;
    };
    qint64 now = 0;
    for (const Observation &seen : observations) {
        now = std::max(now, seen.time);
        if (seen.kind == Follows)
            prove(seen.witness);
        if (seen.kind == Follows || seen.kind == Hears)
            prove(seen.subject);
    }
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        Node &node = m_nodes[i];
        node.isOutOfReach = node.state != State::Down && (!contacts[i].kind || contacts[i].isSilent());
        if (node.state != State::Up)
            node.vote = Vote::Unproven;
        else if (contacts[i].kind == DatabaseHangs)
            node.vote = Vote::OnlyForPresentLeader;
        if (contacts[i].kind == Refuses && now - contacts[i].silentSince < longestShutdown)
            node.vote = Vote::MayEnd;
    }
}

bool ClusterGraph::canLeaderHaveQuorum() const
{
    const auto possible = std::ranges::count_if(m_nodes, [this](const Node &node) {
        return node.votes && node.state != State::Down && link(node.id, m_leaderId).state != State::Down;
    });
    return possible > std::ranges::count(m_nodes, true, &Node::votes) / 2;
}

void ClusterGraph::markLinksOfDownNodes()
{
    for (Link &link : m_links) {
        if (stateOf(link.ends.first) == State::Down || stateOf(link.ends.second) == State::Down)
            link.state = State::Down;
    }
}

} // namespace etcdscope
