// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keyrowsview.h"

#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keyrowpainting.h"
#include "ui/keys/tree/keyselection.h"
#include "ui/keys/tree/keytreeaccessible.h"
#include "ui/keys/tree/keytreehead.h"

#include <QHeaderView>
#include <QHoverEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyleOptionViewItem>

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

namespace etcdscope {

KeyRowsView::KeyRowsView(KeyTreeModel &model, QWidget *parent)
    : QAbstractItemView(parent)
    , m_model(model)
    , m_header(new KeyTreeHead(edge + indentation, this))
    , m_selection(new KeySelection(model, this))
{
}

void KeyRowsView::attachModel()
{
    setModel(&m_model);
    const QItemSelectionModel *const stock = selectionModel();
    setSelectionModel(m_selection);
    delete stock;
    connectHeader();
    m_settle.setSingleShot(true);
    connect(&m_settle, &QTimer::timeout, this, &KeyRowsView::settle);
    m_tick.setInterval(1'000);
    connect(&m_tick, &QTimer::timeout, this, &KeyRowsView::tick);
    connect(&m_model, &QAbstractItemModel::rowsRemoved, this, &KeyRowsView::rowsRemoved);
}

KeyRowsView::~KeyRowsView()
{
    // A view that is a window is closed by ~QWidget, and its header tells of that when this is a view no
    // more.
    m_header->disconnect(this);
}

void KeyRowsView::connectHeader()
{
    m_header->setObjectName(QStringLiteral("keyTreeColumns")); // under which its state is remembered
    m_header->setModel(&m_model);
    m_header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    const auto layOut = [this] {
        updateGeometries();
        viewport()->update();
    };
    connect(m_header, &QHeaderView::sectionResized, this, layOut);
    connect(m_header, &QHeaderView::geometriesChanged, this, layOut);
    connect(m_header, &QHeaderView::sectionHandleDoubleClicked, this,
            [this](int column) { m_header->resizeSection(column, widthOnScreen(column, true)); });
}

int KeyRowsView::widthOnScreen(int column, bool withFolders) const
{
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    int width = std::max(m_header->sectionSizeHint(column), m_header->minimumSectionSize());
    for (int line = lineAt(0); line <= lastLineOnScreen(); ++line) {
        const QModelIndex index = indexOnLine(line, column);
        if (withFolders || !index.data(KeyTreeModel::IsDirectoryRole).toBool())
            width = std::max(width, itemDelegate()->sizeHint(option, index).width() + indentationOf(index));
    }
    return width;
}

// --- what is open ---

bool KeyRowsView::isExpanded(const QModelIndex &index) const
{
    const DirectoryId directory = index.isValid() ? m_model.directoryAt(index) : noDirectory;
    return directory != noDirectory && m_rows.isOpen(directory);
}

/// Lets m_rows know of a directory and of what it is in. False for a key.
bool KeyRowsView::makeKnown(const QModelIndex &directory)
{
    if (m_model.directoryAt(directory) == noDirectory)
        return false;
    std::vector<QModelIndex> unknown;
    for (QModelIndex index = directory; index.isValid() && !m_rows.isKnown(m_model.directoryAt(index));
         index = index.parent())
        unknown.push_back(index);
    for (auto one = unknown.crbegin(); one != unknown.crend(); ++one)
        m_rows.add(m_model.directoryAt(*one), m_model.rowAt(*one), m_model.rowCount(*one));
    return true;
}

void KeyRowsView::setExpanded(const QModelIndex &index, bool expanded)
{
    if (!setOpen(index, expanded))
        return;
    if (expanded)
        selectRevealedRows({index});
    else
        deselectHiddenRows();
}

bool KeyRowsView::setOpen(const QModelIndex &index, bool expanded)
{
    if (!index.isValid() || expanded == isExpanded(index))
        return false;
    const QModelIndex row = index.siblingAtColumn(0);
    if (expanded && m_model.canFetchMore(row))
        m_model.fetchMore(row);
    if (!makeKnown(row))
        return false;
    const DirectoryId directory = m_model.directoryAt(row);
    m_rows.setOpen(directory, expanded);
    if (expanded && mayJoin(row)) {
        m_rows.setJoined(directory, true);
        viewport()->update();
        return true;
    }
    scheduleDelayedItemsLayout();
    if (expanded)
        emit this->expanded(row);
    else
        emit collapsed(row);
    announceKeyRowExpansion(*this, row);
    return true;
}

// --- directories that share a line ---

void KeyRowsView::setJoinsDirectories(bool joins)
{
    if (std::exchange(m_joins, joins) == joins || !joins)
        return;
    const QModelIndex top = indexOnLine(lineAt(0));
    const int hidden = m_offset % m_rowHeight;
    for (const DirectoryId directory : m_rows.openBelow(rootDirectory)) {
        if (directory != rootDirectory && mayJoin(m_model.indexOfRow(m_rows.placeOf(directory))))
            m_rows.setJoined(directory, true);
    }
    if (top.isValid())
        setOffset(lineOf(top) * m_rowHeight + hidden);
    scheduleDelayedItemsLayout();
}

/// The row that the user stands on does not go by itself.
bool KeyRowsView::mayJoin(const QModelIndex &index) const
{
    return m_joins && m_model.holdsOneDirectory(index) && !isChosen(index);
}

bool KeyRowsView::isChosen(const QModelIndex &index) const
{
    return index == currentIndex() || m_selection->holds(m_model.rowAt(index));
}

/// Joins closed directories. This moves no line: the inner directory takes the place of the outer one.
void KeyRowsView::joinOnScreen()
{
    for (int line = lineAt(0); m_joins && line <= lastLineOnScreen(); ++line) {
        for (QModelIndex index = indexOnLine(line); !isExpanded(index) && mayJoin(index);
             index = indexOnLine(line))
            setExpanded(index, true);
    }
}

/// Call this when rows came beside the one that shared the line of `directory`. The directory closes, so that
/// it still takes one line, unless the user has opened or chosen what is in it.
void KeyRowsView::separate(const QModelIndex &directory, int formerRow)
{
    const QModelIndex former = innermostOnLine(m_model.index(formerRow, 0, directory));
    if (!isExpanded(former) && !isChosen(former))
        setExpanded(directory, false);
    else if (const int line = lineOf(directory); line >= 0 && line < lineAt(0))
        setOffset(m_offset + m_rowHeight);
}

void KeyRowsView::unjoin(const QModelIndex &index)
{
    if (!sharesLineWithChild(index))
        return;
    m_rows.setJoined(m_model.directoryAt(index), false);
    scheduleDelayedItemsLayout();
}

bool KeyRowsView::sharesLineWithChild(const QModelIndex &index) const
{
    return index.isValid() && m_rows.isJoined(m_model.directoryAt(index));
}

QModelIndex KeyRowsView::outermostOnLine(QModelIndex index) const
{
    for (QModelIndex above = index.parent(); sharesLineWithChild(above); above = above.parent())
        index = above;
    return index;
}

QModelIndex KeyRowsView::innermostOnLine(QModelIndex index) const
{
    while (sharesLineWithChild(index))
        index = m_model.index(0, 0, index);
    return index;
}

QString KeyRowsView::namesBefore(const QModelIndex &index) const
{
    QString names;
    for (QModelIndex above = index.parent(); sharesLineWithChild(above); above = above.parent())
        names.prepend(above.data().toString());
    return names;
}

// --- lines and pixels ---

int KeyRowsView::lineOf(const QModelIndex &index) const
{
    return index.isValid() ? m_rows.lineOf(m_model.rowAt(index)) : -1;
}

QModelIndex KeyRowsView::indexOnLine(int line, int column) const
{
    const RowRef row = m_rows.rowAt(line);
    return row.directory != noDirectory ? m_model.indexOfRow(row, column) : QModelIndex();
}

int KeyRowsView::levelOf(const QModelIndex &index) const
{
    int level = 0;
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        level += m_rows.isJoined(m_model.directoryAt(above)) ? 0 : 1;
    return level;
}

int KeyRowsView::lineAt(int y) const
{
    return (y + m_offset) / m_rowHeight;
}

int KeyRowsView::lastLineOnScreen() const
{
    return std::min(lineAt(viewport()->height() - 1), lineCount() - 1);
}

int KeyRowsView::greatestOffset() const
{
    const qint64 height = qint64(lineCount()) * m_rowHeight - viewport()->height();
    return int(std::clamp<qint64>(height, 0, std::numeric_limits<int>::max()));
}

int KeyRowsView::horizontalOffset() const
{
    return m_header->offset();
}

/// What lies between the edge of the column and what the delegate paints.
int KeyRowsView::indentationOf(const QModelIndex &index) const
{
    return index.column() == KeyTreeModel::NameColumn ? edge + (levelOf(index) + 1) * indentation : 0;
}

bool KeyRowsView::isCompact() const
{
    return m_header->isHidden() && width() < minColumnsWidth;
}

QRect KeyRowsView::sectionRect(int column, int top) const
{
    if (isCompact())
        return {0, top, column == KeyTreeModel::NameColumn ? viewport()->width() : 0, m_rowHeight};
    return {m_header->sectionViewportPosition(column), top, m_header->sectionSize(column), m_rowHeight};
}

QRect KeyRowsView::visualRect(const QModelIndex &index) const
{
    const int line = lineOf(index);
    if (line < 0)
        return {};
    const int indent = indentationOf(index);
    const QRect cell = sectionRect(index.column(), topOfLine(line));
    return isRightToLeft() ? cell.adjusted(0, 0, -indent, 0) : cell.adjusted(indent, 0, 0, 0);
}

QRect KeyRowsView::branchRect(const QModelIndex &index) const
{
    if (!m_model.hasChildren(index.siblingAtColumn(KeyTreeModel::NameColumn)))
        return {};
    const QRect name = visualRect(index.siblingAtColumn(KeyTreeModel::NameColumn));
    return isRightToLeft() ? QRect(name.right() + 1, name.top(), indentation, name.height())
                           : QRect(name.left() - indentation, name.top(), indentation, name.height());
}

QModelIndex KeyRowsView::indexAt(const QPoint &place) const
{
    const int column = isCompact() ? int(KeyTreeModel::NameColumn) : m_header->logicalIndexAt(place.x());
    return place.y() >= -m_offset && column >= 0 ? indexOnLine(lineAt(place.y()), column) : QModelIndex();
}

QRegion KeyRowsView::visualRegionForSelection(const QItemSelection &selection) const
{
    QRegion region;
    for (int line = lineAt(0); line <= lastLineOnScreen(); ++line) {
        if (selection.contains(indexOnLine(line)))
            region += QRect(0, topOfLine(line), viewport()->width(), m_rowHeight);
    }
    return region;
}

// --- scrolling ---

void KeyRowsView::setOffset(int offset)
{
    // Bounded by the layout that comes: of many changes each is told by itself.
    m_offset = std::max(offset, 0);
}

void KeyRowsView::scrollTo(const QModelIndex &index, ScrollHint hint)
{
    if (!index.isValid())
        return;
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        setExpanded(above, true);
    if (m_settle.isActive())
        settle();
    executeDelayedItemsLayout();
    const int top = lineOf(index) * m_rowHeight;
    const int spare = viewport()->height() - m_rowHeight;
    int offset = m_offset;
    switch (hint) {
    case EnsureVisible:
        offset = std::max(std::min(offset, top), std::min(top - spare, top));
        break;
    case PositionAtTop:
        offset = top;
        break;
    case PositionAtBottom:
        offset = top - spare;
        break;
    case PositionAtCenter:
        offset = top - spare / 2;
        break;
    }
    verticalScrollBar()->setValue(offset);
}

void KeyRowsView::scrollContentsBy(int dx, int dy)
{
    if (m_settingBars)
        return;
    if (dx != 0)
        m_header->setOffset(horizontalScrollBar()->value());
    // By difference: changes that wait for their layout have moved the rows on already.
    m_offset = std::clamp(m_offset - dy, 0, greatestOffset());
    if (dy != 0 && m_offset != verticalScrollBar()->value())
        scheduleDelayedItemsLayout();
    viewport()->update();
    noteVisible();
    if (dy != 0 && m_model.details())
        m_model.details()->scrolled();
}

void KeyRowsView::doItemsLayout()
{
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    const int height = std::max(itemDelegate()->sizeHint(option, indexOnLine(0)).height(), 1);
    m_offset = m_offset / m_rowHeight * height + m_offset % m_rowHeight;
    m_rowHeight = height;
    QAbstractItemView::doItemsLayout(); // calls updateGeometries() and has everything painted
    noteVisible();
}

void KeyRowsView::updateGeometries()
{
    if (m_settingBars)
        return;
    const QScopedValueRollback guard(m_settingBars, true);
    const int height = m_header->isHidden() ? 0 : m_header->sizeHint().height();
    setViewportMargins(0, height, 0, 0);
    const QRect area = viewport()->geometry();
    m_header->setGeometry(area.left(), area.top() - height, area.width(), height);
    if (m_header->isHidden() && m_header->viewport()->width() != area.width()) { // it gets no resize event
        m_header->viewport()->resize(area.width(), 0);
        QMetaObject::invokeMethod(m_header, "resizeSections");
    }

    QScrollBar *const vertical = verticalScrollBar();
    m_offset = std::min(m_offset, greatestOffset());
    vertical->setSingleStep(m_rowHeight);
    vertical->setPageStep(viewport()->height());
    vertical->setRange(0, greatestOffset());
    vertical->setValue(m_offset);
    QScrollBar *const horizontal = horizontalScrollBar();
    horizontal->setSingleStep(indentation);
    horizontal->setPageStep(viewport()->width());
    horizontal->setRange(0, isCompact() ? 0 : std::max(m_header->length() - viewport()->width(), 0));
    m_header->setOffset(horizontal->value());
    QAbstractItemView::updateGeometries();
}

void KeyRowsView::resizeEvent(QResizeEvent *event)
{
    QAbstractItemView::resizeEvent(event);
    noteVisible();
}

void KeyRowsView::showEvent(QShowEvent *event)
{
    QAbstractItemView::showEvent(event);
    noteVisible();
}

void KeyRowsView::hideEvent(QHideEvent *event)
{
    QAbstractItemView::hideEvent(event);
    noteVisible();
}

void KeyRowsView::noteVisible()
{
    joinOnScreen();
    if (m_model.details())
        m_model.details()->setVisible(isVisible());
    m_model.setVisibleRows(m_rows.spans(lineAt(0), lastLineOnScreen()));
}

// --- painting ---

const QStringList &KeyRowsView::namesOnScreen() const
{
    const int last = m_namesOnScreen.isEmpty() ? lastLineOnScreen() : -1;
    for (int line = lineAt(0); line <= last; ++line)
        m_namesOnScreen += namesBefore(indexOnLine(line)) + indexOnLine(line).data().toString();
    return m_namesOnScreen;
}

void KeyRowsView::paintEvent(QPaintEvent *event)
{
    m_namesOnScreen.clear();
    QPainter painter(viewport());
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    const int last = std::min(lineAt(event->rect().bottom()), lineCount() - 1);
    const int hovered = m_hover ? lineAt(m_hover->y()) : -1;
    for (int line = lineAt(event->rect().top()); line <= last; ++line) {
        const QModelIndex index = indexOnLine(line);
        if (!m_tick.isActive() && index.data(KeyTreeModel::ExpiresRole).toLongLong() != 0)
            m_tick.start();
        paintKeyRow(painter, *this, option,
                    {.index = index,
                     .level = levelOf(index),
                     .top = topOfLine(line),
                     .isSelected = m_selection->holds(m_model.rowAt(index)),
                     .isHovered = line == hovered,
                     .isSignHovered = m_hover && branchRect(index).contains(*m_hover)});
    }
}

/// Has the cells painted that run down, and nothing else; rests while none is on screen.
void KeyRowsView::tick()
{
    bool any = false;
    for (int line = lineAt(0); isVisible() && line <= lastLineOnScreen(); ++line) {
        const QModelIndex cell = indexOnLine(line, KeyTreeModel::ExpiresColumn);
        if (cell.data(KeyTreeModel::ExpiresRole).toLongLong() == 0)
            continue;
        any = true;
        viewport()->update(visualRect(cell));
    }
    if (!any)
        m_tick.stop();
}

void KeyRowsView::hover(std::optional<QPoint> place)
{
    const auto updateLine = [this] {
        if (m_hover)
            viewport()->update(0, topOfLine(lineAt(m_hover->y())), viewport()->width(), m_rowHeight);
    };
    updateLine();
    m_hover = place;
    updateLine();
}

bool KeyRowsView::viewportEvent(QEvent *event)
{
    switch (event->type()) {
    case QEvent::HoverEnter:
    case QEvent::HoverMove:
        hover(static_cast<QHoverEvent *>(event)->position().toPoint());
        return true;
    case QEvent::HoverLeave:
    case QEvent::Leave:
        hover(std::nullopt);
        return true;
    default:
        return QAbstractItemView::viewportEvent(event);
    }
}

// --- the model changes ---

void KeyRowsView::reset()
{
    m_rows.reset(m_model.rowCount());
    m_offset = 0;
    m_joins = false;
    QAbstractItemView::reset();
    scheduleDelayedItemsLayout();
}

void KeyRowsView::rowsInserted(const QModelIndex &parent, int first, int last)
{
    const DirectoryId directory = m_model.directoryAt(parent);
    const bool wasJoined = m_rows.isJoined(directory);
    m_selection->rowsInserted(parent, first, last);
    m_rows.insertRows(directory, first, last);
    if (wasJoined)
        separate(parent, first == 0 ? last + 1 : 0);
    // At the very top new rows are welcome to push the others down.
    const int line = m_rows.lineOf({directory, first});
    if (line >= 0 && m_offset > 0 && line <= m_offset / m_rowHeight)
        setOffset(m_offset + (last - first + 1) * m_rowHeight);
    if (maySettle())
        scheduleDelayedItemsLayout();
}

void KeyRowsView::rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last)
{
    m_selection->rowsAboutToBeRemoved(parent, first, last);
    QAbstractItemView::rowsAboutToBeRemoved(parent, first, last);
}

void KeyRowsView::rowsRemoved(const QModelIndex &parent, int first, int last)
{
    const DirectoryId directory = m_model.directoryAt(parent);
    const int before = m_rows.lineCount();
    const int line = m_rows.lineOf({directory, first});
    m_selection->rowsRemoved(parent, first, last);
    m_rows.removeRows(directory, first, last);
    const int gone = before - m_rows.lineCount();
    if (m_offset > 0 && gone > 0 && line <= m_offset / m_rowHeight) {
        // The first row on screen that is left keeps its place; when none is, what came next is shown.
        const int below = (line + gone) * m_rowHeight - m_offset;
        setOffset(below < viewport()->height() ? m_offset - gone * m_rowHeight : line * m_rowHeight);
    }
    if (maySettle())
        scheduleDelayedItemsLayout();
}

void KeyRowsView::dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight,
                              const QList<int> &roles)
{
    // Other rows than these may be between the two lines; painting them does no harm.
    const int first = lineOf(topLeft);
    const int last = lineOf(bottomRight);
    // Values that were read for the rows on screen are few, and the user waits for them.
    const bool isAwaited = roles.contains(KeyTreeModel::ValueRole);
    if (first >= 0 && first <= lastLineOnScreen() && last >= lineAt(0) && (isAwaited || maySettle()))
        viewport()->update(0, std::max(topOfLine(first), 0), viewport()->width(),
                           std::min(topOfLine(last + 1), viewport()->height()) -
                               std::max(topOfLine(first), 0));
}

/// Whether a change of the model may be shown at once. When many come it is shown a little later with all
/// others: painting costs many times what the changes do.
bool KeyRowsView::maySettle()
{
    if (m_settle.isActive())
        return false;
    // Directories are joined once all keys are there. Until then, painting delays the rest of them.
    const int interval = m_joins ? settleInterval : 3 * settleInterval;
    if (!m_sinceSettled.isValid() || m_sinceSettled.elapsed() >= interval) {
        m_sinceSettled.start();
        return true;
    }
    m_settle.start(int(interval - m_sinceSettled.elapsed()));
    return false;
}

void KeyRowsView::settle()
{
    m_settle.stop();
    m_sinceSettled.start();
    scheduleDelayedItemsLayout();
}

void KeyRowsView::selectionChanged(const QItemSelection &, const QItemSelection &)
{
    viewport()->update();
}

} // namespace etcdscope
