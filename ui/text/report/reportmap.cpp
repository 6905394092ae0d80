// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportmap.h"

#include "ui/text/cluster/clustermap.h"
#include "ui/text/textcolumns.h"

#include <array>
#include <utility>

namespace etcdscope {

namespace {

class MapShapeWriter
{
public:
    static constexpr double lineHeight = 16;

    explicit MapShapeWriter(ReportDocument::Drawing &drawing)
        : m_shapes(drawing.shapes)
    {
    }

    void addLine(const ClusterMap::Link &link)
    {
        const auto [kind, ink] = lineStyleOf(link);
        m_shapes.push_back({kind, ink, {link.line.p1(), link.line.p2()}, link.toolTip});
        if (link.state == ClusterMap::Link::State::OneWay)
            m_shapes.push_back({Kind::Line, ink, ClusterMap::arrowhead(link.line)});
    }

    void addLabels(const ClusterMap::Link &link)
    {
        addLabel(link.roundTrip, Ink::Muted);
        addBox(link.sign.place, Kind::Line, lineStyleOf(link).second, link.toolTip);
        addLabel(link.sign, lineStyleOf(link).second);
    }

    void addNode(const ClusterMap::Node &node)
    {
        using enum ClusterMap::Node::State;
        const bool isMissing = node.state == Down || node.state == Unreachable;
        const Ink ink = isMissing ? Ink::Critical : Ink::Muted;
        addBox(node.box, node.state == Up || node.state == Down ? Kind::Line : Kind::DashedLine,
               node.isLeader && !isMissing ? Ink::Text : ink, node.toolTip);
        const double shift = node.caption.isEmpty() ? 0 : lineHeight / 2;
        addLabel({node.shownName, node.box.translated(0, -shift)}, Ink::Text);
        addLabel({node.caption, node.box.translated(0, shift)}, ink);
    }

    void addClientConnection(const ClusterMap::Entrance &entrance)
    {
        addBox(entrance.you.place, Kind::Line, Ink::Grid, {});
        addLabel(entrance.you, Ink::Text);
        addLabel(entrance.way, Ink::Muted);
        m_shapes.push_back({Kind::Line, Ink::Muted, {entrance.line.p1(), entrance.line.p2()}});
        m_shapes.push_back({Kind::Line, Ink::Muted, ClusterMap::arrowhead(entrance.line)});
    }

private:
    using Kind = ReportDocument::Shape::Kind;
    using Ink = ReportDocument::Ink;

    static std::pair<Kind, Ink> lineStyleOf(const ClusterMap::Link &link)
    {
        // Indexed by ClusterMap::Link::State.
        constexpr std::array looks{std::pair{Kind::Line, Ink::Muted}, std::pair{Kind::DottedLine, Ink::Muted},
                                   std::pair{Kind::DashedLine, Ink::Warning},
                                   std::pair{Kind::DashedLine, Ink::Critical}};
        return looks.at(size_t(link.state));
    }

    void addBox(const QRectF &box, Kind edge, Ink ink, const QString &toolTip)
    {
        if (box.isNull())
            return;
        const QList<QPointF> corners{box.topLeft(), box.topRight(), box.bottomRight(), box.bottomLeft(),
                                     box.topLeft()};
        m_shapes.push_back({Kind::Area, Ink::Ground, corners, toolTip});
        m_shapes.push_back({edge, ink, corners});
    }

    void addLabel(const ClusterMap::Label &label, Ink ink)
    {
        const QPointF toBaseline(0, ReportDocument::Drawing::textSize / 3.0);
        if (!label.text.isEmpty() && !label.place.isNull())
            m_shapes.push_back({Kind::CentredText, ink, {label.place.center() + toBaseline}, label.text});
    }

    std::vector<ReportDocument::Shape> &m_shapes;
};

} // namespace

ReportDocument::Drawing mapDrawing(ClusterMap map)
{
    constexpr double width = 520;
    constexpr double columnWidth = 7.2; // pixels per character; generous, as the reader's font is unknown
    map.computeGeometry(width, {MapShapeWriter::lineHeight,
                                [](const QString &text) { return double(columnsOf(text)) * columnWidth; }});
    ReportDocument::Drawing drawing{
        .size = map.size.toSize(), .description = map.description, .keepsSize = true};
    MapShapeWriter writer(drawing);
    for (const ClusterMap::Link &link : map.links)
        writer.addLine(link);
    if (map.entrance)
        writer.addClientConnection(*map.entrance);
    for (const ClusterMap::Node &node : map.nodes)
        writer.addNode(node);
    for (const ClusterMap::Link &link : map.links)
        writer.addLabels(link);
    return drawing;
}

} // namespace etcdscope
