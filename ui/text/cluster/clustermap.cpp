// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/clustermap.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// The round trip in seconds from `witness` to the peer: the last minute's 99th percentile. NaN = unknown.
double roundTripToPeer(const MemberState &witness, quint64 peerId)
{
    if (witness.metrics.empty())
        return qQNaN();
    const auto histogramOf = [peerId](const Metrics &metrics) {
        const auto found = metrics.roundTripTo.find(peerId);
        return found == metrics.roundTripTo.end() ? Histogram() : found->second;
    };
    return percentile99(histogramOf(witness.metrics.front().second),
                        histogramOf(witness.metrics.back().second));
}

bool areMetricsOutOfReach(const MemberState &one)
{
    return one.metrics.empty() && one.reach != MemberState::Reach::Asking &&
           (one.lacksMetrics || !one.isKnownToRun());
}

/// The ID of the member at this endpoint; 0 if the endpoint leads to no member, or to several.
quint64 memberAtEndpoint(const ClusterState &state, const QUrl &endpoint)
{
    const auto found = std::ranges::find_if(state.members, [&endpoint](const MemberState &one) {
        return one.endpoint == endpoint && one.isKnownToRun() && !one.isBalanced;
    });
    return found == state.members.end() ? 0 : found->member.id;
}

ClusterMap::Node mapNodeOf(const ClusterState &state, const ClusterGraph &graph, const MemberState &one)
{
    using enum ClusterMap::Node::State;
    const quint64 id = one.member.id;
    ClusterMap::Node node{.id = id, .name = MemberText::name(state, id)};
    if (graph.stateOf(id) == ClusterGraph::State::Down) {
        node.state = Down;
        if (one.hang == MemberState::Hang::Unexplained) {
            node.caption = ClusterMap::tr("Stalled");
            node.toolTip = ClusterMap::tr("%1 stores no new entries.");
        } else if (one.hangs()) {
            node.caption = ClusterMap::tr("Disk hangs");
            node.toolTip = ClusterMap::tr("The disk of %1 seems to hang.");
        } else if (one.reach == MemberState::Reach::NeverStarted) {
            node.caption = ClusterMap::tr("Not joined");
            node.toolTip = ClusterMap::tr("%1 was added but has not joined.");
        } else {
            node.caption = ClusterMap::tr("Unreachable");
            node.toolTip = ClusterMap::tr("%1 is unreachable.");
        }
    } else if (graph.stateOf(id) == ClusterGraph::State::Up) {
        node.state = Up;
    } else if (one.isUnreachable()) {
        node.state = Unreachable;
        node.caption = ClusterMap::tr("Unreachable");
        node.toolTip = ClusterMap::tr("%1 is unreachable.");
    } else {
        node.caption = ClusterMap::tr("Unknown", "whether a member runs");
        node.toolTip = ClusterMap::tr("The state of %1 is unknown.");
    }
    node.isLeader = id == graph.leaderId() && node.state != Down;
    if (node.state != Up) {
        node.toolTip = node.toolTip.arg(node.name);
        return node;
    }
    node.caption = node.isLeader          ? ClusterMap::tr("Leader")
                   : one.member.isLearner ? ClusterMap::tr("Learner")
                                          : QString();
    node.toolTip = node.name;
    return node;
}

void addMapLink(ClusterMap &map, const ClusterState &state, const ClusterGraph &graph, size_t from, size_t to)
{
    using enum ClusterMap::Link::State;
    const ClusterGraph::Link known = graph.link(map.nodes[from].id, map.nodes[to].id);
    if (known.unreachable == map.nodes[to].id)
        std::swap(from, to);
    const MemberState &one = *state.find(map.nodes[from].id);
    const MemberState &other = *state.find(map.nodes[to].id);
    const QString &name = map.nodes[from].name;
    const QString &otherName = map.nodes[to].name;
    ClusterMap::Link &link = map.links.emplace_back(ClusterMap::Link{.from = from, .to = to});
    if (known.unreachable != 0) {
        link.state = OneWay;
        link.sign.text = u"!"_s;
        link.toolTip = ClusterMap::tr("%1 can connect to %2, but not the other way.").arg(name, otherName);
    } else if (known.state == ClusterGraph::State::Down) {
        link.state = Down;
        link.sign.text = u"×"_s;
        link.toolTip = QuorumText::linkDown(state, known.ends);
    } else if (known.state == ClusterGraph::State::Unknown) {
        link.sign.text = u"?"_s;
        link.toolTip = ClusterMap::tr("Whether %1 is connected to %2 is unknown.").arg(name, otherName);
        map.needsMetrics = map.needsMetrics || (areMetricsOutOfReach(one) && areMetricsOutOfReach(other));
    } else {
        link.state = Up;
        link.toolTip = ClusterMap::tr("%1 is connected to %2.").arg(name, otherName);
        const double seconds =
            std::fmax(roundTripToPeer(one, other.member.id), roundTripToPeer(other, one.member.id));
        if (qIsNaN(seconds))
            return;
        link.roundTrip.text = MemberText::figure(Figure::PeerRoundTrip, seconds);
        link.toolTip += u'\n' + ClusterMap::tr("%1: %2").arg(MemberText::title(Figure::PeerRoundTrip),
                                                             link.roundTrip.text);
    }
}

/// Names the members whose link from node `from` has this `state`, each with its round trip time if known.
QString peersInWords(const ClusterMap &map, size_t from, ClusterMap::Link::State state)
{
    QStringList peers;
    bool hasRoundTrips = false;
    for (const ClusterMap::Link &link : map.links) {
        if (link.from != from || link.state != state)
            continue;
        const QString &name = map.nodes[link.to].name;
        const QString &time = link.roundTrip.text;
        peers += time.isEmpty() ? name : ClusterMap::tr("%1, %2", "a member, 2.4 ms").arg(name, time);
        hasRoundTrips = hasRoundTrips || !time.isEmpty();
    }
    if (!hasRoundTrips || peers.size() == 1)
        return QLocale().createSeparatedList(peers);
    const QString last = peers.takeLast();
    return ClusterMap::tr("%1, and %2").arg(peers.join(ClusterMap::tr(", ")), last);
}

/// The first sentences of the map's description: where this computer is connected, and which member leads.
/// The leader is named last, because the next sentence calls it "It".
QStringList mapIntroduction(const ClusterMap &map, TunnelSettings::Kind tunnel)
{
    using enum TunnelSettings::Kind;
    const ClusterMap::Node &first = map.nodes.front();
    if (first.isLeader && map.entrance && map.entrance->node == 0) {
        return {(tunnel == Kubectl ? ClusterMap::tr("%1 is the leader, reached through a port-forward.")
                 : tunnel == Ssh   ? ClusterMap::tr("%1 is the leader, reached through a tunnel.")
                                   : ClusterMap::tr("%1 is the leader, reached from here."))
                    .arg(first.name)};
    }
    QStringList sentences;
    if (map.entrance) {
        sentences += (tunnel == Kubectl ? ClusterMap::tr("%1 is reached through a port-forward.")
                      : tunnel == Ssh   ? ClusterMap::tr("%1 is reached through a tunnel.")
                                        : ClusterMap::tr("%1 is reached from here."))
                         .arg(map.nodes[map.entrance->node].name);
    }
    return sentences << (first.isLeader ? ClusterMap::tr("%1 is the leader.").arg(first.name)
                                        : ClusterMap::tr("No leader is known."));
}

QString mapInWords(const ClusterMap &map, const ClusterState &state, TunnelSettings::Kind tunnel)
{
    using enum ClusterMap::Link::State;
    QStringList sentences = mapIntroduction(map, tunnel);
    for (size_t i = 0; i < map.nodes.size(); ++i) {
        const ClusterMap::Node &node = map.nodes[i];
        if (const QString peers = peersInWords(map, i, Up); !peers.isEmpty())
            sentences += node.isLeader ? ClusterMap::tr("It is connected to %1.").arg(peers)
                                       : ClusterMap::tr("%1 is connected to %2.").arg(node.name, peers);
        if (const QString peers = peersInWords(map, i, Unknown); !peers.isEmpty())
            sentences += ClusterMap::tr("Whether %1 is connected to %2 is unknown.").arg(node.name, peers);
        if (state.find(node.id)->member.isLearner)
            sentences += ClusterMap::tr("%1 is a learner.").arg(node.name);
        if (node.state != ClusterMap::Node::State::Up)
            sentences += node.toolTip;
    }
    for (const ClusterMap::Link &link : map.links) {
        if (link.state == Down || link.state == OneWay)
            sentences += link.toolTip;
    }
    return sentences.join(u' ');
}

} // namespace

ClusterMap ClusterMap::of(const ClusterState &state, const QUrl &inUse, TunnelSettings::Kind tunnel)
{
    ClusterMap map;
    const ClusterGraph graph = state.graph();
    if (!graph.hasAllMembers() || state.members.empty())
        return map;
    for (const MemberState &one : state.members)
        map.nodes.push_back(mapNodeOf(state, graph, one));

    // Put the leader first (drawn at the left) and the connected member next (at the top), so that no other
    // box is in the way of the arrow from "You".
    const quint64 entranceId = memberAtEndpoint(state, inUse);
    std::ranges::stable_sort(map.nodes, {}, [entranceId](const Node &node) {
        return std::pair(!node.isLeader, node.id != entranceId);
    });
    if (entranceId != 0) {
        using enum TunnelSettings::Kind;
        map.entrance = Entrance{.node = map.nodes.front().id == entranceId ? size_t(0) : size_t(1),
                                .you = {tr("You")},
                                .way = {tunnel == Kubectl ? tr("port-forward")
                                        : tunnel == Ssh   ? tr("tunnel")
                                                          : QString()}};
    }
    for (size_t from = 0; from < map.nodes.size(); ++from) {
        for (size_t to = from + 1; to < map.nodes.size(); ++to) {
            if (map.nodes[from].state != Node::State::Down && map.nodes[to].state != Node::State::Down)
                addMapLink(map, state, graph, from, to);
        }
    }
    map.description = mapInWords(map, state, tunnel);
    return map;
}

} // namespace etcdscope
