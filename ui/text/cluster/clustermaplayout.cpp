// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/clustermap.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdscope {

namespace {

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
