// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagetreemap.h"

#include "core/analysis/usage/usagereport.h"
#include "ui/analysis/usage/treemaplayout.h"
#include "ui/analysis/usage/usagebar.h"
#include "ui/analysis/usage/usagecells.h"
#include "ui/analysis/usage/usagemodel.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QAccessible>
#include <QFontMetrics>
#include <QHelpEvent>
#include <QItemSelectionModel>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <climits>
#include <cstdlib>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

bool isAtOrBelow(const UsageNode &node, const UsageNode &folder)
{
    return &node == &folder || (node.parent && isAtOrBelow(*node.parent, folder));
}

} // namespace

UsageTreemap::UsageTreemap(UsageModel &model, QItemSelectionModel &selection, QWidget *parent)
    : QWidget(parent)
    , m_model(model)
    , m_selection(selection)
{
    setObjectName(QStringLiteral("usageTreemap"));
    setAccessibleRole(*this, QAccessible::Chart);
    setAccessibleName(tr("Treemap"));
    setFocusPolicy(Qt::StrongFocus);
    connect(&model, &UsageModel::modelAboutToBeReset, this, [this] { m_tiles.clear(); });
    connect(&model, &UsageModel::modelReset, this, [this] {
        while (canGoBack() && m_model.nodeAtPath(m_trail.last()).id() != m_trail.last().last())
            m_trail.removeLast();
        layOut();
    });
    connect(&selection, &QItemSelectionModel::currentChanged, this, &UsageTreemap::showSelectedRow);
}

QColor UsageTreemap::colourOf(UsagePart part, const QPalette &palette)
{
    return blended(palette.color(QPalette::Base), UsageBar::colourOf(part), 0.4);
}

UsageNode &UsageTreemap::folder() const
{
    UsageNode *node = &m_model.nodeAtPath(m_trail.value(m_trail.size() - 1));
    while (node->row->children.size() == 1 && !node->row->children.front().children.empty()) {
        const UsageRow *const only = &node->row->children.front();
        node = std::ranges::find_if(m_model.childrenOf(*node), [only](const auto &child) {
                   return child->row == only;
               })->get();
    }
    return *node;
}

void UsageTreemap::layOut()
{
    m_tiles.clear();
    if (isVisible())
        layOutChildren(folder(), QRectF(rect()).adjusted(7, 7, -7, -7));
    update();
    emit folderChanged();
}

void UsageTreemap::layOutChildren(UsageNode &parent, const QRectF &place)
{
    std::vector<UsageNode *> nodes;
    for (const auto &child : m_model.childrenOf(parent)) {
        if (child->row->figures.storedBytes() > 0)
            nodes.push_back(child.get());
    }
    // Lay the tiles out in the report's order, which is by size, no matter how the table is sorted.
    std::ranges::sort(nodes, {}, &UsageNode::row);
    std::vector<double> sizes(nodes.size());
    std::ranges::transform(nodes, sizes.begin(),
                           [](const UsageNode *node) { return double(node->row->figures.storedBytes()); });
    const std::vector<QRectF> places = squarified(sizes, place);
    for (size_t i = 0; i < nodes.size(); ++i) {
        const QRectF &its = places[i];
        const bool isDivided =
            !nodes[i]->row->children.empty() && its.width() * its.height() * 3 > width() * height();
        const QRect pixels(its.topLeft().toPoint(), its.bottomRight().toPoint() - QPoint(1, 1));
        if (!pixels.isEmpty())
            m_tiles.push_back({nodes[i], pixels, isDivided});
        if (isDivided)
            layOutChildren(*nodes[i], its);
    }
}

QRect UsageTreemap::placeOf(const UsageNode &node) const
{
    const auto tile = std::ranges::find(m_tiles, &node, &Tile::node);
    return tile == m_tiles.end() ? QRect() : tile->place;
}

const UsageTreemap::Tile *UsageTreemap::tileAt(const QPoint &point) const
{
    const auto tile = std::ranges::find_if(
        m_tiles, [&point](const Tile &one) { return !one.isDivided && one.place.contains(point); });
    return tile == m_tiles.end() ? nullptr : &*tile;
}

const UsageTreemap::Tile *UsageTreemap::selectedTile() const
{
    for (const UsageNode *node = &m_model.nodeAt(m_selection.currentIndex()); node; node = node->parent) {
        if (const auto tile = std::ranges::find(m_tiles, node, &Tile::node); tile != m_tiles.end())
            return &*tile;
    }
    return nullptr;
}

void UsageTreemap::showSelectedRow()
{
    const UsageNode &node = m_model.nodeAt(m_selection.currentIndex());
    if (!node.parent)
        return;
    const qsizetype depth = m_trail.size();
    while (canGoBack() && !isAtOrBelow(node, m_model.nodeAtPath(m_trail.last())))
        m_trail.removeLast();
    if (m_trail.size() != depth)
        layOut();
    setAccessibleDescription(UsageCells::details(node, {}, UsageColumn::Name, m_model.report().isExact));
    if (hasFocus())
        announce(*this, accessibleDescription());
    update();
}

void UsageTreemap::goInto(UsageNode &node)
{
    // A tile without children zooms to its parent. If the map already shows that, the row is opened instead.
    UsageNode *const target = node.row->children.empty() ? node.parent : &node;
    if (!target || target->unlisted || isAtOrBelow(folder(), *target)) {
        emit openRequested();
        return;
    }
    m_trail += UsageModel::pathOf(*target);
    layOut();
}

void UsageTreemap::goBack()
{
    if (!canGoBack())
        return;
    const UsageNode &left = m_model.nodeAtPath(m_trail.takeLast());
    layOut();
    if (placeOf(m_model.nodeAt(m_selection.currentIndex())).isEmpty())
        emit tileChosen(left);
}

void UsageTreemap::selectAdjacentTile(const QPoint &direction)
{
    const Tile *const from = selectedTile();
    const Tile *best = nullptr;
    int bestDistance = INT_MAX;
    for (const Tile &tile : m_tiles) {
        if (tile.isDivided || &tile == from)
            continue;
        if (!from || (from->isDivided && isAtOrBelow(*tile.node, *from->node))) {
            best = &tile;
            break;
        }
        const QRect &a = from->place;
        const QRect &b = tile.place;
        const int gap = direction.x() > 0   ? b.left() - a.right()
                        : direction.x() < 0 ? a.left() - b.right()
                        : direction.y() > 0 ? b.top() - a.bottom()
                                            : a.top() - b.bottom();
        const bool isAcross = direction.x() != 0;
        const int aside = isAcross ? std::max({0, b.top() - a.bottom(), a.top() - b.bottom()})
                                   : std::max({0, b.left() - a.right(), a.left() - b.right()});
        const int offset = std::abs(isAcross ? b.top() - a.top() : b.left() - a.left());
        if (const int distance = 1'000 * (gap + 4 * aside) + offset; gap > 0 && distance < bestDistance) {
            best = &tile;
            bestDistance = distance;
        }
    }
    if (best)
        emit tileChosen(*best->node);
}

bool UsageTreemap::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show) {
        layOut();
    } else if (event->type() == QEvent::ShortcutOverride) {
        if (static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape && canGoBack())
            event->accept();
    } else if (event->type() == QEvent::ToolTip) {
        const auto &help = *static_cast<QHelpEvent *>(event);
        if (const Tile *const tile = tileAt(help.pos())) {
            const QString text = UsageCells::details(*tile->node, m_model.rateOf(*tile->node),
                                                     UsageColumn::Name, m_model.report().isExact);
            QToolTip::showText(help.globalPos(), plainToolTip(text), this, tile->place);
        }
        return true;
    }
    return QWidget::event(event);
}

void UsageTreemap::mousePressEvent(QMouseEvent *event)
{
    if (const Tile *const tile = tileAt(event->position().toPoint()))
        emit tileChosen(*tile->node);
}

void UsageTreemap::mouseDoubleClickEvent(QMouseEvent *event)
{
    const Tile *const tile = tileAt(event->position().toPoint());
    if (!tile || event->button() != Qt::LeftButton)
        return;
    UsageNode &node = *tile->node;
    emit tileChosen(node);
    goInto(node);
}

void UsageTreemap::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return selectAdjacentTile({-1, 0});
    case Qt::Key_Right:
        return selectAdjacentTile({1, 0});
    case Qt::Key_Up:
        return selectAdjacentTile({0, -1});
    case Qt::Key_Down:
        return selectAdjacentTile({0, 1});
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return goInto(m_model.nodeAt(m_selection.currentIndex()));
    case Qt::Key_Escape:
        if (canGoBack())
            return goBack();
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

void UsageTreemap::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().color(QPalette::Base));
    const UsageNode &top = folder();
    for (const Tile &tile : m_tiles) {
        if (!tile.isDivided)
            paintTile(painter, tile, top.isFolder() ? top.row->name : QByteArray());
    }
    if (const Tile *const tile = selectedTile()) {
        const bool isItself = tile->node == &m_model.nodeAt(m_selection.currentIndex());
        painter.setPen(QPen(palette().color(QPalette::Link), 2, isItself ? Qt::SolidLine : Qt::DotLine,
                            Qt::SquareCap, Qt::MiterJoin));
        painter.drawRect(tile->place.adjusted(1, 1, -1, -1));
    }
    if (hasFocus())
        painter.fillRect(0, 0, 2, height(), palette().color(QPalette::Link));
}

void UsageTreemap::paintTile(QPainter &painter, const Tile &tile, const QByteArray &prefix) const
{
    const UsageFigures &figures = tile.node->row->figures;
    const int gap = std::min(tile.place.width(), tile.place.height()) > 4 ? 1 : 0;
    const QRect place = tile.place.adjusted(gap, gap, -gap, -gap);
    qint64 before = 0;
    for (const auto &[part, bytes] :
         {std::pair{UsagePart::Current, figures.currentBytes}, std::pair{UsagePart::Old, figures.oldBytes},
          std::pair{UsagePart::Deleted, figures.deletedBytes},
          std::pair{UsagePart::Overhead, figures.overheadBytes}}) {
        const auto edge = [&] {
            return qRound(place.width() * double(before) / double(figures.storedBytes()));
        };
        const int from = edge();
        before += bytes;
        painter.fillRect(place.left() + from, place.top(), edge() - from, place.height(),
                         colourOf(part, palette()));
    }

    const int line = fontMetrics().height();
    if (place.width() < 3 * line || place.height() < line + 4)
        return;
    const bool isLarge = place.width() > 12 * line && place.height() > 6 * line;
    const bool hasRoom = place.width() > 6 * line && place.height() > 4 * line;
    const int margin = hasRoom ? 12 : 4;
    QRect room = place.adjusted(margin, margin - 2, -margin, 0);
    const auto write = [&](const QString &whole, const QFont &font, bool mayBeCut) {
        const QString text = withoutFarMiddle(whole);
        const QFontMetrics metrics(font);
        if (metrics.height() > room.height() || (!mayBeCut && metrics.horizontalAdvance(text) > room.width()))
            return;
        painter.setFont(font);
        painter.drawText(room, Qt::TextSingleLine, metrics.elidedText(text, Qt::ElideMiddle, room.width()));
        room.setTop(room.top() + metrics.height() + (isLarge ? 4 : 0));
    };
    QFont sizeFont = font();
    if (isLarge)
        sizeFont.setPointSizeF(font().pointSizeF() * 1.8);
    painter.setPen(palette().color(QPalette::Text));
    write(usageRowName(*tile.node->row, prefix),
          hasRoom && !tile.node->isRemainderRow() ? monospaceFont() : font(), true);
    write(formatSize(figures.storedBytes()), sizeFont, false);
    if (isLarge && !tile.node->isRemainderRow())
        write(UsageCells::largestPartText(figures), font(), false);
}

} // namespace etcdscope
