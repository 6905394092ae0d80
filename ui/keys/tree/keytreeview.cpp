// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keytreeview.h"

#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keyselection.h"
#include "ui/keys/tree/keytreeaccessible.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/widgets/accessibility/altgr.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <utility>

namespace etcdscope {

namespace {
constexpr int mostRowsExpanded = 5'000;
} // namespace

KeyTreeView::KeyTreeView(KeyTreeModel &model, QWidget *parent)
    : KeyRowsView(model, parent)
{
    installKeyTreeAccessibility();
    setObjectName(QStringLiteral("keyTree"));
    setAccessibleName(tr("Keys"));
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    viewport()->setAttribute(Qt::WA_Hover);
    setFont(monospaceFont());
    setItemDelegate(new KeyTreeDelegate(this));
    attachModel();
}

// --- opening and closing ---

/// Lets the user open a selected folder and take a key out of it. A folder that is selected alone is only
/// being browsed.
void KeyTreeView::selectRevealedRows(const QModelIndexList &opened)
{
    if (selectedKeys().rowCount() < 2)
        return;
    std::vector<ExpandedRows::Span> spans;
    for (const QModelIndex &folder : opened) {
        if (!selectedKeys().holds(keys().rowAt(folder)))
            continue;
        for (const DirectoryId directory : expandedRows().openBelow(keys().directoryAt(folder))) {
            if (expandedRows().lineOf({directory, 0}) >= 0)
                spans.push_back({directory, 0,
                                 keys().rowCount(keys().indexOfRow(expandedRows().placeOf(directory))) - 1});
        }
    }
    if (!spans.empty())
        selectedKeys().select(spans, QItemSelectionModel::Select);
}

/// A single row stays selected, because the panel beside the tree shows it.
void KeyTreeView::deselectHiddenRows()
{
    if (selectedKeys().rowCount() < 2)
        return;
    const QModelIndex before = targetIndex();
    selectedKeys().deselectHidden(expandedRows());
    if (targetIndex() != before)
        emit targetChanged(currentTarget());
}

bool KeyTreeView::expandAllBelow()
{
    const QModelIndex top = currentIndex().siblingAtColumn(0);
    std::deque<QModelIndex> waiting{top};
    QModelIndexList opened;
    int rows = 0;
    while (!waiting.empty() && rows < mostRowsExpanded) {
        const QModelIndex index = waiting.front();
        waiting.pop_front();
        if (setOpen(index, true))
            opened += index;
        const int count = keys().rowCount(index);
        rows += count;
        for (int row = 0; row < std::min(count, mostRowsExpanded); ++row) {
            const QModelIndex child = keys().index(row, 0, index);
            if (keys().hasChildren(child))
                waiting.push_back(child);
        }
    }
    selectRevealedRows(opened);
    return waiting.empty();
}

void KeyTreeView::collapseAll(const QModelIndex &top)
{
    const std::vector<DirectoryId> open =
        expandedRows().openBelow(top.isValid() ? keys().directoryAt(top) : rootDirectory);
    for (auto directory = open.crbegin(); directory != open.crend(); ++directory) {
        if (*directory != rootDirectory)
            setOpen(keys().indexOfRow(expandedRows().placeOf(*directory)), false);
    }
    deselectHiddenRows();
}

QByteArrayList KeyTreeView::openDirectories(qsizetype most) const
{
    QByteArrayList prefixes;
    for (const DirectoryId directory : expandedRows().openBelow(rootDirectory)) {
        if (prefixes.size() == most)
            break;
        if (directory != rootDirectory)
            prefixes += keys()
                            .indexOfRow(expandedRows().placeOf(directory))
                            .data(KeyTreeModel::KeyBytesRole)
                            .toByteArray();
    }
    return prefixes;
}

// --- rows and keys ---

/// The line of a row or, when it is in a collapsed directory, of what is shown of that.
int KeyTreeView::nearestLine(QModelIndex index) const
{
    int line = -1;
    for (; index.isValid() && line < 0; index = index.parent())
        line = lineOf(index);
    return line;
}

KeyTarget KeyTreeView::targetAt(const QModelIndex &index) const
{
    KeyTarget target;
    if (!index.isValid())
        return target;
    target.kind = index.data(KeyTreeModel::IsDirectoryRole).toBool() ? KeyTarget::Kind::Directory
                                                                     : KeyTarget::Kind::Key;
    target.bytes = index.data(KeyTreeModel::KeyBytesRole).toByteArray();
    target.isGoing = index.data(KeyTreeModel::GoingRole).toBool();
    target.isExplicit = index.data(KeyTreeModel::IsExplicitRole).toBool();
    target.isStaged = index.data(KeyTreeModel::StagedRole).toInt() == KeyTreeModel::StagedCreation;
    return target;
}

QModelIndex KeyTreeView::targetIndex() const
{
    if (!selectedKeys().hasSelection())
        return {};
    if (selectedKeys().holds(keys().rowAt(currentIndex())))
        return currentIndex();
    const int line = nearestLine(currentIndex());
    const auto distanceTo = [this, line](RowRef row) { return std::abs(expandedRows().lineOf(row) - line); };
    std::optional<RowRef> nearest;
    for (const ExpandedRows::Span &span : selectedKeys().spans()) {
        for (const RowRef end : {RowRef{span.directory, span.first}, RowRef{span.directory, span.last}}) {
            if (!nearest || distanceTo(end) < distanceTo(*nearest))
                nearest = end;
        }
    }
    return nearest ? innermostOnLine(keys().indexOfRow(*nearest)) : QModelIndex();
}

KeyTarget KeyTreeView::currentTarget() const
{
    return targetAt(targetIndex());
}

// --- going to a row ---

bool KeyTreeView::reveal(const QByteArray &key, bool names)
{
    QModelIndex index = names ? keys().indexOfDirectory(key) : keys().indexOf(key);
    if (!index.isValid())
        index = names ? keys().indexOf(key) : keys().indexOfDirectory(key);
    const bool isNameOnly = !names && index.isValid() && index.data(KeyTreeModel::IsDirectoryRole).toBool() &&
                            !index.data(KeyTreeModel::IsExplicitRole).toBool();
    if (!index.isValid() || isNameOnly)
        return false;
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        setExpanded(above, true);
    unjoin(index); // else the innermost directory of its line would be chosen
    const bool onScreen = viewport()->rect().contains(visualRect(index));
    goTo(index, Reach::Only);
    scrollTo(index, onScreen ? EnsureVisible : PositionAtCenter);
    return true;
}

void KeyTreeView::goTo(const QModelIndex &row, Reach reach)
{
    using Model = QItemSelectionModel;
    const QModelIndex index = innermostOnLine(row);
    if (!index.isValid())
        return;
    const bool wasCurrent = index == currentIndex();
    const QModelIndex formerTarget = targetIndex();
    if (reach == Reach::Toggle || reach == Reach::ExtendMore)
        selectedKeys().deselectHidden(expandedRows());
    const QScopedValueRollback guard(m_extending, reach == Reach::Extend || reach == Reach::ExtendMore);
    switch (reach) {
    case Reach::Only:
        selectedKeys().setCurrentIndex(index, Model::ClearAndSelect | Model::Rows);
        break;
    case Reach::Move:
        selectedKeys().setCurrentIndex(index, Model::NoUpdate);
        break;
    case Reach::Toggle:
        if (selectedKeys().holds(keys().rowAt(index)))
            selectedKeys().deselect(index);
        else
            selectedKeys().select(index, Model::Select | Model::Rows);
        selectedKeys().setCurrentIndex(index, Model::NoUpdate);
        break;
    case Reach::Extend:
    case Reach::ExtendMore:
        if (!m_anchor.isValid())
            m_anchor = currentIndex();
        selectLines(nearestLine(m_anchor), nearestLine(index),
                    reach == Reach::Extend ? Model::ClearAndSelect : Model::Select);
        selectedKeys().setCurrentIndex(index, Model::NoUpdate);
        break;
    }
    if (!m_extending)
        m_anchor = index;
    if (wasCurrent && targetIndex() != formerTarget) // otherwise currentChanged() has emitted it
        emit targetChanged(currentTarget());
}

void KeyTreeView::selectRows(const QList<KeyTarget> &rows)
{
    std::vector<ExpandedRows::Span> spans;
    for (const KeyTarget &row : rows) {
        const QModelIndex index =
            row.isDirectory() ? keys().indexOfDirectory(row.bytes) : keys().indexOf(row.bytes);
        for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
            setExpanded(above, true);
        if (index.isValid())
            spans.push_back({keys().rowAt(index).directory, index.row(), index.row()});
    }
    if (!spans.empty())
        selectedKeys().select(spans, QItemSelectionModel::ClearAndSelect);
}

void KeyTreeView::selectNeighbour()
{
    const auto isGoing = [](const QModelIndex &row) { return row.data(KeyTreeModel::GoingRole).toBool(); };
    // If the deleted row has been removed already, a row beside it has become the current one.
    if (!selectedKeys().hasSelection() && !isGoing(currentIndex()))
        return goTo(currentIndex(), Reach::Only);
    for (QModelIndex gone = currentIndex(); gone.isValid(); gone = gone.parent()) {
        for (const int step : {1, -1}) {
            QModelIndex row = gone.siblingAtRow(gone.row() + step);
            while (isGoing(row))
                row = row.siblingAtRow(row.row() + step);
            if (row.isValid())
                return goTo(row, Reach::Only);
        }
        if (gone.parent().data(KeyTreeModel::IsExplicitRole).toBool()) // a v2 directory outlasts its keys
            return goTo(gone.parent(), Reach::Only);
    }
}

void KeyTreeView::selectLines(int from, int to, QItemSelectionModel::SelectionFlags command)
{
    const auto [first, last] = std::minmax(from < 0 ? to : from, to);
    selectedKeys().select(expandedRows().spans(first, last), command);
}

void KeyTreeView::selectAll()
{
    selectLines(0, lineCount() - 1, QItemSelectionModel::ClearAndSelect);
}

void KeyTreeView::setSelection(const QRect &rect, QItemSelectionModel::SelectionFlags command)
{
    const QRect area = rect.normalized();
    selectLines(std::max(lineAt(area.top()), 0), lineAt(area.bottom()), command);
}

QItemSelectionModel::SelectionFlags KeyTreeView::selectionCommand(const QModelIndex &index,
                                                                  const QEvent *) const
{
    // Only asked for by setCurrentIndex(). Which keys happen to be down, Ctrl of a shortcut, does not matter.
    return index.isValid() ? QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows
                           : QItemSelectionModel::SelectionFlags(QItemSelectionModel::NoUpdate);
}

KeyTreeView::Reach KeyTreeView::reachOf(Qt::KeyboardModifiers modifiers)
{
    const bool shift = modifiers & Qt::ShiftModifier;
    const bool control = modifiers & Qt::ControlModifier;
    if (shift)
        return control ? Reach::ExtendMore : Reach::Extend;
    return control ? Reach::Toggle : Reach::Only;
}

void KeyTreeView::activate(const QModelIndex &index)
{
    const KeyTarget target = targetAt(index);
    if (target.isDirectory())
        setExpanded(index, !isExpanded(index));
    else if (target.isKey())
        emit keyActivated(target.bytes);
}

// --- keyboard ---

QModelIndex KeyTreeView::moveCursor(CursorAction action, Qt::KeyboardModifiers)
{
    const int last = lineCount() - 1;
    const int current = nearestLine(currentIndex());
    if (current < 0)
        return indexOnLine(action == MoveEnd ? last : 0);
    // One line of what was seen stays on screen.
    const int page = std::max(viewport()->height() / rowHeight() - 1, 1);
    int line = current;
    switch (action) {
    case MoveUp:
    case MovePrevious:
        line = current - 1;
        break;
    case MoveDown:
    case MoveNext:
        line = current + 1;
        break;
    case MovePageUp:
        line = current - page;
        break;
    case MovePageDown:
        line = current + page;
        break;
    case MoveHome:
        line = 0;
        break;
    case MoveEnd:
        line = last;
        break;
    case MoveLeft:
    case MoveRight:
        break;
    }
    return indexOnLine(std::clamp(line, 0, last));
}

std::optional<QAbstractItemView::CursorAction> KeyTreeView::moveOf(const QKeyEvent &event) const
{
    switch (event.key()) {
    case Qt::Key_Up:
        return MoveUp;
    case Qt::Key_Down:
        return MoveDown;
    case Qt::Key_PageUp:
        return MovePageUp;
    case Qt::Key_PageDown:
        return MovePageDown;
    case Qt::Key_Home:
        return MoveHome;
    case Qt::Key_End:
        return MoveEnd;
    default:
        return std::nullopt;
    }
}

void KeyTreeView::keyPressEvent(QKeyEvent *event)
{
    const QScopedValueRollback stepping(m_isStepping, true);
    if (typesWithAltGr(*event)) {
        keyboardSearch(event->text());
        return;
    }
    if (event->modifiers() & (Qt::AltModifier | Qt::MetaModifier)) {
        event->ignore();
        return;
    }
    if (const std::optional<CursorAction> action = moveOf(*event)) {
        const Reach reach = reachOf(event->modifiers());
        goTo(moveCursor(*action, event->modifiers()), reach == Reach::Toggle ? Reach::Move : reach);
        return;
    }
    // Amid a word that is being typed signs and spaces belong to it.
    const bool isTyping = m_sinceTyped.isValid() && !event->text().isEmpty() &&
                          event->text().front().isPrint() &&
                          m_sinceTyped.elapsed() <= QApplication::keyboardInputInterval() &&
                          !(event->modifiers() & Qt::ControlModifier);
    if (isTyping)
        keyboardSearch(event->text());
    else if (!currentIndex().isValid() || !handleTreeKey(*event))
        QAbstractItemView::keyPressEvent(event); // searching by typing, among others
}

bool KeyTreeView::handleTreeKey(const QKeyEvent &event)
{
    const QModelIndex current = currentIndex();
    const Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
    const auto goSideways = [this](const QModelIndex &row, int scroll) {
        if (row.isValid())
            goTo(row, Reach::Only);
        else
            horizontalScrollBar()->setValue(horizontalScrollBar()->value() + scroll);
    };
    int key = event.key();
    if (isRightToLeft() && (key == Qt::Key_Left || key == Qt::Key_Right))
        key = key == Qt::Key_Left ? Qt::Key_Right : Qt::Key_Left;
    switch (key) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (modifiers != Qt::NoModifier)
            return false;
        if (current != targetIndex())
            goTo(current, Reach::Only);
        activate(current);
        return true;
    case Qt::Key_Left:
        if (isExpanded(current))
            collapse(current);
        else
            goSideways(outermostOnLine(current).parent(), -indentation);
        return true;
    case Qt::Key_Right:
        if (isExpanded(current))
            goTo(keys().index(0, 0, current), Reach::Only);
        else if (keys().hasChildren(current))
            expand(current);
        else
            goSideways({}, indentation);
        return true;
    case Qt::Key_Plus:
        expand(current);
        return true;
    case Qt::Key_Minus:
        collapse(current);
        return true;
    case Qt::Key_Asterisk:
        expandAllBelow();
        return true;
    case Qt::Key_Space:
        goTo(indexOnLine(nearestLine(current)), reachOf(modifiers));
        return true;
    default:
        return false;
    }
}

void KeyTreeView::keyboardSearch(const QString &text)
{
    if (text.isEmpty())
        return;
    if (!m_sinceTyped.isValid() || m_sinceTyped.elapsed() > QApplication::keyboardInputInterval())
        m_typed.clear();
    m_sinceTyped.start();
    m_typed += text;
    const bool repeated = m_typed == QString(m_typed.size(), m_typed.front());
    QModelIndex start = outermostOnLine(currentIndex().siblingAtColumn(KeyTreeModel::NameColumn));
    if (const QModelIndex next = start.siblingAtRow(start.row() + 1); repeated && next.isValid())
        start = next; // the same letter again goes on to the next row with it
    const QModelIndex found =
        keys().findByLabelPrefix(start, (repeated ? m_typed.first(1) : m_typed).toUtf8());
    if (found.isValid())
        goTo(found, Reach::Only);
}

// --- mouse ---

void KeyTreeView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::MiddleButton) {
        const KeyTarget target =
            targetAt(indexAt(event->position().toPoint()).siblingAtColumn(KeyTreeModel::NameColumn));
        if (target.isKey())
            emit tabRequested(target.bytes);
    }
    if (event->button() != Qt::LeftButton)
        return; // the menu chooses its row by itself
    executeDelayedItemsLayout();
    const QPoint place = event->position().toPoint();
    const QModelIndex row = indexAt(place).siblingAtColumn(KeyTreeModel::NameColumn);
    m_press.reset();
    if (row.isValid() && branchRect(row).contains(place)) {
        setExpanded(row, !isExpanded(row));
    } else if (row.isValid()) {
        m_press = Press{.place = place, .reach = reachOf(event->modifiers())};
        if (selectedKeys().holds(keys().rowAt(row))) // the user may want to drag the whole selection
            m_press->waitingRow = row;
        else
            goTo(row, m_press->reach);
    } else {
        goTo(targetIndex(), Reach::Only);
    }
}

/// Dragging selects nothing, because rows come and go under the pointer.
void KeyTreeView::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_press || !event->buttons().testFlag(Qt::LeftButton) ||
        (event->position().toPoint() - m_press->place).manhattanLength() < QApplication::startDragDistance())
        return;
    m_press.reset();
    emit dragRequested();
}

void KeyTreeView::mouseReleaseEvent(QMouseEvent *)
{
    const std::optional<Press> press = std::exchange(m_press, std::nullopt);
    if (!press)
        return;
    if (const QModelIndex row = press->waitingRow; row.isValid())
        goTo(row, press->reach);
    emit clicked(currentIndex());
}

void KeyTreeView::mouseDoubleClickEvent(QMouseEvent *event)
{
    const QPoint place = event->position().toPoint();
    const QModelIndex row = indexAt(place).siblingAtColumn(KeyTreeModel::NameColumn);
    const bool isPlain = event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier;
    if (isPlain && row.isValid() && row == currentIndex() && !branchRect(row).contains(place))
        activate(row);
    else
        mousePressEvent(event); // the second of two quick clicks
}

void KeyTreeView::contextMenuEvent(QContextMenuEvent *event)
{
    QPoint place = event->globalPos();
    if (event->reason() == QContextMenuEvent::Keyboard) {
        const QModelIndex current = currentIndex();
        if (current.isValid())
            scrollTo(current);
        const QRect row = visualRect(current);
        place = viewport()->mapToGlobal(row.isValid() ? row.bottomLeft() : QPoint(8, 8));
    } else if (const QModelIndex under = indexAt(event->pos()).siblingAtColumn(KeyTreeModel::NameColumn);
               under.isValid()) {
        goTo(under, selectedKeys().holds(keys().rowAt(under)) ? Reach::Move : Reach::Only);
    } else {
        return emit emptySpaceMenuRequested(place);
    }
    emit menuRequested(place);
}

// --- the model changes ---

void KeyTreeView::reset()
{
    m_anchor = QPersistentModelIndex();
    KeyRowsView::reset();
}

void KeyTreeView::rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last)
{
    const QScopedValueRollback guard(m_removing, true);
    KeyRowsView::rowsAboutToBeRemoved(parent, first, last);
}

void KeyTreeView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    viewport()->update();
    if (m_removing)
        return; // nobody went there
    if (!m_extending)
        m_anchor = current;
    QAbstractItemView::currentChanged(current, previous);
    announceKeyRowFocus(*this, current);
    emit targetChanged(currentTarget());
}

} // namespace etcdscope
