// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/members/clustermapview.h"

#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/palette.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

double distanceToLine(QPointF point, const QLineF &line)
{
    const QPointF way = line.p2() - line.p1();
    const double share =
        QPointF::dotProduct(point - line.p1(), way) / std::max(QPointF::dotProduct(way, way), 1.0);
    return QLineF(point, line.pointAt(std::clamp(share, 0.0, 1.0))).length();
}

} // namespace

ClusterMapView::ClusterMapView(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("clusterMap"));
    setAccessibleRole(*this, QAccessible::Graphic);
    setFocusPolicy(Qt::StrongFocus);
    setSelected(0);
}

void ClusterMapView::setMap(ClusterMap map)
{
    m_map = std::move(map);
    if (accessibleDescription() != m_map.description)
        setAccessibleDescription(m_map.description);
    updateMapGeometry();
    setSelected(m_selected);
}

void ClusterMapView::setSelected(quint64 member)
{
    m_selected = member;
    const auto node = std::ranges::find(m_map.nodes, member, &ClusterMap::Node::id);
    const QString name =
        node == m_map.nodes.end() ? tr("Cluster map") : tr("Cluster map, %1 selected").arg(node->name);
    if (accessibleName() != name) // set it only if it differs: screen readers announce each call
        setAccessibleName(name);
    update();
}

void ClusterMapView::updateMapGeometry()
{
    const QFontMetricsF metrics(font());
    m_map.computeGeometry(width(), {double(fontMetrics().height()), [&metrics](const QString &text) {
                                        return metrics.horizontalAdvance(text);
                                    }});
    setFixedHeight(int(m_map.size.height()));
}

const ClusterMap::Node *ClusterMapView::nodeAt(QPointF point) const
{
    const auto found = std::ranges::find_if(
        m_map.nodes, [point](const ClusterMap::Node &node) { return node.box.contains(point); });
    return found == m_map.nodes.end() ? nullptr : &*found;
}

QString ClusterMapView::toolTipAt(QPointF point) const
{
    if (const ClusterMap::Node *const node = nodeAt(point))
        return node->toolTip;
    const auto distanceTo = [point](const ClusterMap::Link &link) {
        return link.roundTrip.place.contains(point) ? 0 : distanceToLine(point, link.line);
    };
    const auto nearest = std::ranges::min_element(m_map.links, {}, distanceTo);
    constexpr double maxDistance = 9;
    return nearest != m_map.links.end() && distanceTo(*nearest) <= maxDistance ? nearest->toolTip : QString();
}

bool ClusterMapView::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        updateMapGeometry();
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *const help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), plainToolTip(toolTipAt(help->pos())), this);
    return true;
}

void ClusterMapView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool isNext = key == Qt::Key_Down || key == Qt::Key_Right;
    const bool isArrow = isNext || key == Qt::Key_Up || key == Qt::Key_Left;
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const bool hasModifier = event->modifiers() & ~Qt::KeyboardModifiers(Qt::KeypadModifier);
    if (m_map.nodes.empty() || hasModifier || !(isArrow || isEnter))
        return QWidget::keyPressEvent(event);
    if (isEnter)
        return emit selectedMemberActivated();
    const auto node = std::ranges::find(m_map.nodes, m_selected, &ClusterMap::Node::id);
    const qsizetype index = node == m_map.nodes.end() ? 0 : node - m_map.nodes.begin() + (isNext ? 1 : -1);
    emit memberChosen(m_map.nodes[size_t(std::clamp<qsizetype>(index, 0, std::ssize(m_map.nodes) - 1))].id);
}

void ClusterMapView::mousePressEvent(QMouseEvent *event)
{
    if (const ClusterMap::Node *const node = nodeAt(event->position()))
        emit memberChosen(node->id);
}

void ClusterMapView::mouseDoubleClickEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && nodeAt(event->position()))
        emit selectedMemberActivated();
}

void ClusterMapView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(0.5, 0.5); // so that a thin line covers one row of pixels
    for (const ClusterMap::Link &link : m_map.links)
        paintLine(painter, link);
    if (m_map.entrance)
        paintEntrance(painter, *m_map.entrance);
    for (const ClusterMap::Node &node : m_map.nodes)
        paintNode(painter, node);
    for (const ClusterMap::Link &link : m_map.links)
        paintLabels(painter, link);
}

QColor ClusterMapView::colourOf(const ClusterMap::Link &link) const
{
    using enum ClusterMap::Link::State;
    return toneText(palette(), link.state == Down     ? Tone::Error
                               : link.state == OneWay ? Tone::Warning
                                                      : Tone::Muted);
}

void ClusterMapView::paintLine(QPainter &painter, const ClusterMap::Link &link) const
{
    using enum ClusterMap::Link::State;
    if (link.state == Up) {
        const double strength = m_map.nodes[link.from].isLeader ? 0.85 : 0.6;
        painter.setPen(blended(palette().color(QPalette::Base), colourOf(link), strength));
    } else {
        QPen pen(colourOf(link), link.state == Unknown ? 1.2 : 2, Qt::SolidLine, Qt::FlatCap);
        pen.setDashPattern(link.state == Unknown ? QList<qreal>{1, 3} : QList<qreal>{2.5, 2});
        painter.setPen(pen);
    }
    painter.drawLine(link.line);
    if (link.state == OneWay) {
        painter.setPen(QPen(colourOf(link), 2));
        painter.drawPolyline(ClusterMap::arrowhead(link.line));
    }
}

void ClusterMapView::paintLabels(QPainter &painter, const ClusterMap::Link &link) const
{
    paintLabel(painter, link.roundTrip, colourOf(link));
    if (link.sign.place.isNull())
        return;
    const bool isFilled = link.state != ClusterMap::Link::State::Unknown;
    const QColor ground = palette().color(QPalette::Base);
    painter.setPen(colourOf(link));
    painter.setBrush(isFilled ? colourOf(link) : ground);
    painter.drawEllipse(link.sign.place);
    paintLabel(painter, link.sign, isFilled ? ground : colourOf(link), true);
}

void ClusterMapView::paintEntrance(QPainter &painter, const ClusterMap::Entrance &entrance) const
{
    const QColor muted = toneText(palette(), Tone::Muted);
    painter.setPen(muted);
    painter.drawLine(entrance.line);
    painter.drawPolyline(ClusterMap::arrowhead(entrance.line));
    painter.setPen(palette().color(QPalette::Midlight));
    painter.setBrush(palette().window());
    const double radius = entrance.you.place.height() / 2;
    painter.drawRoundedRect(entrance.you.place, radius, radius);
    paintLabel(painter, entrance.you, palette().color(QPalette::WindowText));
    paintLabel(painter, entrance.way, muted);
}

void ClusterMapView::paintNode(QPainter &painter, const ClusterMap::Node &node) const
{
    using enum ClusterMap::Node::State;
    const bool isSelected = node.id == m_selected;
    const bool isMissing = node.state == Down || node.state == Unreachable;
    const QColor text = palette().color(QPalette::Text);
    const QColor ground = isSelected           ? toneBackground(palette(), Tone::Information)
                          : node.state == Down ? toneBackground(palette(), Tone::Error)
                                               : palette().color(QPalette::Base);
    const QColor caption = readable(toneText(palette(), isMissing ? Tone::Error : Tone::Muted), ground);
    const QColor edge = isMissing ? caption : node.isLeader ? text : blended(ground, caption, 0.6);
    painter.setPen(QPen(edge, 1, node.state == Up || node.state == Down ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(ground);
    painter.drawRoundedRect(node.box, 3, 3);
    if (isSelected && hasFocus()) {
        painter.setPen(QPen(flat::focusColour(palette()), 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(node.box.adjusted(-2.5, -2.5, 2.5, 2.5), 5, 5);
    }
    const double shift = node.caption.isEmpty() ? 0 : fontMetrics().height() / 2.0;
    paintLabel(painter, {node.shownName, node.box.translated(0, -shift)}, text, node.isLeader);
    paintLabel(painter, {node.caption, node.box.translated(0, shift)}, caption, node.state == Down);
}

void ClusterMapView::paintLabel(QPainter &painter, const ClusterMap::Label &label, const QColor &colour,
                                bool isBold) const
{
    if (label.place.isNull())
        return;
    QFont weighted = font();
    weighted.setBold(isBold);
    painter.setFont(weighted);
    painter.setPen(colour);
    painter.drawText(label.place, Qt::AlignCenter | Qt::TextDontClip, label.text);
}

} // namespace etcdscope
