// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/clustermap.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <array>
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

constexpr double mapMargin = 10;
constexpr double mapPadding = 9; // between a text and the sides of its box
constexpr size_t maxNodesWithLabels = 4;

QRectF rectAround(QPointF centre, QSizeF size)
{
    return {QPointF(std::round(centre.x() - size.width() / 2), std::round(centre.y() - size.height() / 2)),
            size};
}

/// Where the line from the centre of `box` to `target` leaves the box.
QPointF edgeTowards(const QRectF &box, QPointF target)
{
    const QPointF way = target - box.center();
    const double boxes =
        std::max({2 * std::abs(way.x()) / box.width(), 2 * std::abs(way.y()) / box.height(), 1.0});
    return box.center() + way / boxes;
}

/// Shortens a name to the width `room`. Names mostly differ at their end, or just before a shared domain. So
/// the shared domain is removed first, and then characters from the start.
QString nameThatFits(const ClusterMap &map, QString name, double room, const ClusterMap::Font &font)
{
    if (font.widthOf(name) <= room)
        return name;
    for (qsizetype dot = name.indexOf(u'.', 1); dot > 0; dot = name.indexOf(u'.', dot + 1)) {
        const QString domain = name.mid(dot);
        if (std::ranges::all_of(map.nodes, [&](const auto &node) { return node.name.endsWith(domain); }))
            name.truncate(dot);
    }
    QString shown = name;
    while (font.widthOf(shown) > room && name.size() > 2) {
        name.remove(0, name.front().isHighSurrogate() ? 2 : 1);
        shown = u'…' + name;
    }
    return shown;
}

/// The first node is at the left. Each of the others has a row of its own, on an arc that bulges to the
/// right. So no boxes overlap, however many there are.
void placeMapNodes(ClusterMap &map, double left, const ClusterMap::Font &font)
{
    const double right = map.size.width() - mapMargin;
    const double tallBox = 2 * font.height + 6;
    const size_t rows = map.nodes.size() - 1;
    const double span =
        rows == 0 ? 0 : std::max(3.2 * tallBox, double(rows - 1) * (tallBox + (rows > 4 ? 4 : 12)));
    map.size.setHeight(std::ceil(span + tallBox + 2 * mapMargin));
    for (size_t i = 0; i < map.nodes.size(); ++i) {
        ClusterMap::Node &node = map.nodes[i];
        node.shownName = nameThatFits(map, node.name, map.size.width() * 0.31 - 2 * mapPadding, font);
        const double text = std::max(font.widthOf(node.shownName), font.widthOf(node.caption));
        const QSizeF size(std::ceil(text + 2 * mapPadding),
                          node.caption.isEmpty() ? font.height + 10 : tallBox);
        QPointF centre(left + size.width() / 2, map.size.height() / 2);
        if (i > 0) {
            const double row = rows == 1 ? -1 : 2 * double(i - 1) / double(rows - 1) - 1; // -1 = top
            const double inset = rows > 2 ? 0.42 * (right - left) * row * row : 0;
            const double half = std::max(size.width(), 5.5 * font.height) / 2;
            centre = {right - half - inset, centre.y() + row * span / 2};
        }
        node.box = rectAround(centre, size);
    }
}

/// Finds places for labels within a map, where they cover no box and no earlier label.
class MapLabelPlacer
{
public:
    explicit MapLabelPlacer(const ClusterMap &map)
        : m_bounds(QRectF(QPointF(), map.size).adjusted(6, 0, -6, 0))
    {
        for (const ClusterMap::Node &node : map.nodes)
            m_taken.push_back(node.box);
    }

    void reserveArea(const QRectF &place) { m_taken.push_back(place); }

    /// Returns false, and leaves the label without a place, if `place` is not free.
    bool tryPlace(ClusterMap::Label &label, const QRectF &place)
    {
        const bool isFree =
            m_bounds.contains(place) &&
            std::ranges::none_of(m_taken, [&place](const QRectF &taken) { return taken.intersects(place); });
        label.place = isFree ? m_taken.emplace_back(place) : QRectF();
        return isFree;
    }

    /// Places the label on the line, as near to its middle as possible.
    bool tryPlaceOnLine(ClusterMap::Label &label, QSizeF size, const QLineF &line)
    {
        return std::ranges::any_of(
            shares, [&](double share) { return tryPlace(label, rectAround(line.pointAt(share), size)); });
    }

    /// Places the label beside the line, if possible on the side away from the map's vertical centre.
    bool tryPlaceBesideLine(ClusterMap::Label &label, QSizeF size, const QLineF &line)
    {
        const QLineF normal = line.normalVector().unitVector();
        const double distance =
            (std::abs(normal.dx()) * size.width() + std::abs(normal.dy()) * size.height()) / 2 + 3;
        const bool pointsInwards = normal.dy() * (line.center().y() - m_bounds.center().y()) < 0;
        const QPointF outwards = QPointF(normal.dx(), normal.dy()) * (pointsInwards ? -distance : distance);
        return std::ranges::any_of(shares, [&](double share) {
            return tryPlace(label, rectAround(line.pointAt(share) + outwards, size)) ||
                   tryPlace(label, rectAround(line.pointAt(share) - outwards, size));
        });
    }

private:
    static constexpr std::array shares{0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8};

    QRectF m_bounds;
    std::vector<QRectF> m_taken;
};

void placeMapLinks(ClusterMap &map, MapLabelPlacer &placer, const ClusterMap::Font &font)
{
    const bool hasLabels = map.nodes.size() <= maxNodesWithLabels;
    const QSizeF signSize(font.height + 2, font.height + 2);
    for (ClusterMap::Link &link : map.links) {
        const QRectF &from = map.nodes[link.from].box;
        const QRectF &to = map.nodes[link.to].box;
        link.line = {edgeTowards(from, to.center()), edgeTowards(to, from.center())};
        if (link.state == ClusterMap::Link::State::Unknown && hasLabels) {
            placer.tryPlaceOnLine(link.sign, signSize, link.line);
        } else if (link.state == ClusterMap::Link::State::Down ||
                   link.state == ClusterMap::Link::State::OneWay) {
            // A broken link always shows its "×" or "!", even if there is no free place for it.
            if (!placer.tryPlaceOnLine(link.sign, signSize, link.line))
                link.sign.place = rectAround(link.line.center(), signSize);
        }
    }
    for (ClusterMap::Link &link : map.links) {
        if (hasLabels && !link.roundTrip.text.isEmpty())
            placer.tryPlaceBesideLine(link.roundTrip, {font.widthOf(link.roundTrip.text), font.height},
                                      link.line);
    }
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

void ClusterMap::computeGeometry(double width, const Font &font)
{
    size = {width, 0};
    if (nodes.empty())
        return;
    placeMapNodes(*this, width * (nodes.size() <= 3 ? 0.38 : 0.24), font);
    MapLabelPlacer placer(*this);
    if (entrance) {
        const QRectF &target = nodes[entrance->node].box;
        const double y = target.center().y();
        const QRectF you(mapMargin, y - font.height / 2 - 3, font.widthOf(entrance->you.text) + 12,
                         font.height + 6);
        placer.tryPlace(entrance->you, you);
        entrance->line = {you.right(), y, target.left(), y};
        const QSizeF way(font.widthOf(entrance->way.text), font.height);
        const QRectF above = rectAround(entrance->line.center() - QPointF(0, font.height / 2 + 2), way);
        if (!entrance->way.text.isEmpty() && !placer.tryPlace(entrance->way, above))
            placer.tryPlace(entrance->way, QRectF(QPointF(mapMargin, target.bottom() + 1), way));
        // Keep round trip labels away from the arrow from "You", because they would seem to belong to it.
        placer.reserveArea(rectAround(entrance->line.center(), {entrance->line.length(), 2 * font.height}));
    }
    placeMapLinks(*this, placer, font);
}

QList<QPointF> ClusterMap::arrowhead(const QLineF &line)
{
    const auto wing = [&line](double angle) {
        return line.p2() + QLineF::fromPolar(7, line.angle() + angle).p2();
    };
    return {wing(150), line.p2(), wing(-150)};
}

} // namespace etcdscope
