// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/list/profiletree.h"

#include "ui/connections/list/profiledelegate.h"
#include "ui/connections/list/profiletreemodel.h"
#include "ui/text/connections/profiletext.h"

#include <QKeyEvent>
#include <QMouseEvent>

#include <utility>

namespace etcdscope {

ProfileTree::ProfileTree(ProfileTreeModel &model, QWidget *parent)
    : QTreeView(parent)
    , m_tree(model)
    , m_delegate(new ProfileDelegate(model, this))
{
    setObjectName(QStringLiteral("connections.list"));
    setAccessibleName(tr("Connections"));
    setItemDelegate(m_delegate);
    setIndentation(0); // the delegate paints the arrows
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    buildHeader();
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers); // Rename is an action
    setDragDropMode(InternalMove);
    setDefaultDropAction(Qt::MoveAction);
    setAutoExpandDelay(600);
    setExpandsOnDoubleClick(true);
    setTabKeyNavigation(false);
    // Before the view connects its own: what is open must be known before it forgets.
    connect(&model, &QAbstractItemModel::modelAboutToBeReset, this, &ProfileTree::remember);
    setModel(&model);
    connect(&model, &QAbstractItemModel::modelReset, this, &ProfileTree::restore);
    connect(&model, &QAbstractItemModel::dataChanged, this, [this] { scheduleDelayedItemsLayout(); });
    connect(this, &QTreeView::doubleClicked, this, &ProfileTree::openSelected);
    connect(this, &QTreeView::collapsed, this, [this](const QModelIndex &index) { noteClosed(index, true); });
    connect(this, &QTreeView::expanded, this, [this](const QModelIndex &index) { noteClosed(index, false); });
    restore();
}

QList<QUuid> ProfileTree::selectedProfiles() const
{
    QList<QUuid> found;
    const auto indexes = selectionModel()->selectedRows();
    for (const QModelIndex &index : indexes) {
        if (const Profile *profile = m_tree.profileAt(index))
            found += profile->id;
    }
    return found;
}

QList<QStringList> ProfileTree::selectedFolders() const
{
    QList<QStringList> found;
    const auto indexes = selectionModel()->selectedRows();
    for (const QModelIndex &index : indexes) {
        if (const auto folder = m_tree.folderAt(index))
            found += *folder;
    }
    return found;
}

QStringList ProfileTree::selectedRecent() const
{
    QStringList found;
    const auto indexes = selectionModel()->selectedRows();
    for (const QModelIndex &index : indexes) {
        if (const RecentItem *item = m_tree.recentAt(index))
            found += item->id;
    }
    return found;
}

void ProfileTree::select(const QUuid &id)
{
    if (const QModelIndex index = m_tree.indexOf(id); index.isValid())
        select(index);
}

void ProfileTree::select(const QModelIndex &index)
{
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        expand(above);
    // setCurrentIndex() would extend the selection while the Ctrl of a shortcut is held down.
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    scrollTo(index);
}

void ProfileTree::editFolder(const QStringList &folder)
{
    const QModelIndex index = m_tree.indexOfFolder(folder);
    if (!index.isValid())
        return;
    select(index);
    edit(index);
}

void ProfileTree::noteClosed(const QModelIndex &index, bool closed)
{
    const auto folder = m_tree.folderAt(index);
    if (!folder || m_tree.isFiltered() || m_closed.contains(*folder) == closed)
        return;
    if (closed)
        m_closed.insert(*folder);
    else
        m_closed.remove(*folder);
    emit closedFoldersChanged();
}

QStringList ProfileTree::closedFolders() const
{
    QStringList texts;
    for (const QStringList &folder : m_closed)
        texts += folderText(folder);
    texts.sort();
    return texts;
}

void ProfileTree::setClosedFolders(const QStringList &folders)
{
    m_closed.clear();
    for (const QString &text : folders)
        m_closed.insert(folderFromText(text));
    restore();
}

void ProfileTree::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!enter || state() == EditingState) {
        QTreeView::keyPressEvent(event);
        return;
    }
    if (const QModelIndex row = currentIndex().siblingAtColumn(0); m_tree.isHeading(row))
        setExpanded(row, !isExpanded(row));
    else
        openSelected();
}

void ProfileTree::keyboardSearch(const QString &text)
{
    if (!text.isEmpty() && text.front().isPrint() && !text.front().isSpace())
        emit typed(text);
}

void ProfileTree::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::MiddleButton) {
        m_pressed = indexAt(event->position().toPoint());
        return;
    }
    const QPoint place = event->position().toPoint();
    const QModelIndex row = indexAt(place).siblingAtColumn(0);
    const int fromEdge = isRightToLeft() ? viewport()->width() - place.x() : place.x();
    if (event->button() == Qt::LeftButton && m_tree.isHeading(row) &&
        fromEdge < m_delegate->indentOf(row) + ProfileDelegate::padding) {
        setExpanded(row, !isExpanded(row));
        return;
    }
    if (event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier && isOnWork(place)) {
        setCurrentIndex(row);
        m_pressed = indexAt(place);
        return;
    }
    QTreeView::mousePressEvent(event);
}

void ProfileTree::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(isOnWork(event->position().toPoint()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (!m_pressed.isValid())
        QTreeView::mouseMoveEvent(event);
}

void ProfileTree::mouseReleaseEvent(QMouseEvent *event)
{
    const QModelIndex pressed = std::exchange(m_pressed, QModelIndex());
    if (!pressed.isValid())
        return QTreeView::mouseReleaseEvent(event);
    if (indexAt(event->position().toPoint()) != pressed)
        return;
    if (event->button() == Qt::MiddleButton)
        openAt(pressed);
    else
        emit workOpened(m_tree.idAt(pressed));
}

void ProfileTree::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    placeButtons();
    if (!m_restoring)
        emit selectionMoved();
}

void ProfileTree::openSelected()
{
    const QList<QUuid> ids = selectedProfiles();
    const QStringList recent = selectedRecent();
    for (const QUuid &id : ids)
        emit opened(id);
    for (const QString &id : recent)
        emit recentOpened(id);
}

void ProfileTree::openAt(const QModelIndex &index)
{
    if (const Profile *profile = m_tree.profileAt(index))
        emit opened(QUuid(profile->id));
    else if (m_tree.recentAt(index))
        emit recentOpened(m_tree.idAt(index));
}

void ProfileTree::remember()
{
    if (!selectionModel())
        return;
    m_restoring = true;
    m_pressed = QModelIndex();
    m_kept = selectedProfiles();
    m_keptFolders = selectedFolders();
    m_keptRecent = selectedRecent();
    const Profile *current = m_tree.profileAt(currentIndex());
    m_keptCurrent = current ? current->id : QUuid();
}

void ProfileTree::restore()
{
    openUnder({});
    const QModelIndex current =
        m_keptCurrent.isNull() ? m_tree.indexOfRecent(m_keptRecent.value(0)) : m_tree.indexOf(m_keptCurrent);
    if (current.isValid()) {
        setAutoScroll(false); // scrolling there would open the folders around it
        selectionModel()->setCurrentIndex(current, QItemSelectionModel::NoUpdate);
        setAutoScroll(true);
    }
    const auto keep = [this](const QModelIndex &index) {
        if (index.isValid())
            selectionModel()->select(index, QItemSelectionModel::Select | QItemSelectionModel::Rows);
    };
    for (const QUuid &id : std::as_const(m_kept))
        keep(m_tree.indexOf(id));
    for (const QStringList &folder : std::as_const(m_keptFolders))
        keep(m_tree.indexOfFolder(folder));
    for (const QString &id : std::as_const(m_keptRecent))
        keep(m_tree.indexOfRecent(id));
    m_restoring = false;
    emit selectionMoved();
}

void ProfileTree::openUnder(const QModelIndex &parent)
{
    for (int row = 0; row < m_tree.rowCount(parent); ++row) {
        const QModelIndex index = m_tree.index(row, 0, parent);
        if (!m_tree.isHeading(index))
            continue;
        setFirstColumnSpanned(row, parent, true);
        setExpanded(index, m_tree.isFiltered() ||
                               !m_closed.contains(m_tree.folderAt(index).value_or(QStringList())));
        openUnder(index);
    }
}

} // namespace etcdscope
