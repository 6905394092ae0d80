// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/list/profiletree.h"

#include "ui/connections/list/profiledelegate.h"
#include "ui/connections/list/profiletreemodel.h"
#include "ui/connections/list/rowstatus.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/lists/headersort.h"

#include <QFontMetrics>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLayout>
#include <QMouseEvent>
#include <QPainter>
#include <QStyle>
#include <QStyleOptionHeader>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int narrowList = 960; // pixels; a narrower list hides the Seen column and the Open button
constexpr int buttonMargin = 8;

/// Indents each column title to line up with the text in its cells, and not with their status icons.
class IndentedHeader final : public QHeaderView
{
public:
    explicit IndentedHeader(QWidget *parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        QStyleOptionHeader option;
        initStyleOption(&option);
        option.rect = rect;
        option.text = model()->headerData(section, Qt::Horizontal).toString();
        option.textAlignment = Qt::AlignLeading | Qt::AlignVCenter;
        style()->drawControl(QStyle::CE_HeaderSection, &option, painter, this);
        const int indent = section == ProfileTreeModel::NameColumn     ? ProfileDelegate::padding
                           : section == ProfileTreeModel::HealthColumn ? ProfileDelegate::markWidth + 4
                                                                       : 4;
        option.rect = QStyle::visualRect(layoutDirection(), rect, rect.adjusted(indent, 0, 0, 0));
        style()->drawControl(QStyle::CE_HeaderLabel, &option, painter, this);
    }
};

struct TextWidths
{
    int seen = 0;
    int work = 0;
};

void measureRows(const ProfileTreeModel &model, const QModelIndex &parent, const QFontMetrics &metrics,
                 TextWidths &widths)
{
    for (int row = 0; row < model.rowCount(parent); ++row) {
        const QModelIndex index = model.index(row, 0, parent);
        const RowStatus status = model.statusAt(index);
        widths.seen = std::max(widths.seen, metrics.horizontalAdvance(status.seen));
        for (const QString &line : status.work)
            widths.work = std::max(widths.work, metrics.horizontalAdvance(line));
        measureRows(model, index, metrics, widths);
    }
}

} // namespace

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

void ProfileTree::buildHeader()
{
    setHeader(new IndentedHeader(this));
    header()->setSectionResizeMode(QHeaderView::Fixed);
    explainFixedOrder(*header(), tr("Connections stay in your own order. Drag one to move it."));
}

void ProfileTree::setRowButtons(QWidget *buttons)
{
    m_buttons = buttons;
    buttons->setParent(viewport());
    buttons->setCursor(Qt::ArrowCursor);
    placeButtons();
}

void ProfileTree::updateGeometries()
{
    QTreeView::updateGeometries();
    fitColumns();
    placeButtons();
}

void ProfileTree::scrollContentsBy(int dx, int dy)
{
    QTreeView::scrollContentsBy(dx, dy);
    placeButtons();
}

/// The last-seen and unsaved-work columns get the width that they need. Name and Health share the rest.
void ProfileTree::fitColumns()
{
    if (header()->count() != ProfileTreeModel::ColumnCount)
        return;
    const bool isNarrow = width() < narrowList;
    m_delegate->setSeenInHealth(isNarrow);
    setColumnHidden(ProfileTreeModel::SeenColumn, isNarrow);
    if (m_buttons)
        m_buttons->layout()->itemAt(0)->widget()->setVisible(!isNarrow);
    TextWidths widths;
    measureRows(m_tree, {}, fontMetrics(), widths);
    const int seen = isNarrow ? 0
                              : std::max(widths.seen + 2 * ProfileDelegate::padding,
                                         header()->sectionSizeHint(ProfileTreeModel::SeenColumn));
    const int buttons = m_buttons ? m_buttons->sizeHint().width() + buttonMargin : 0;
    const int work = std::max(widths.work + ProfileDelegate::markWidth + buttonMargin + buttons,
                              header()->sectionSizeHint(ProfileTreeModel::WorkColumn));
    const int rest = std::max(viewport()->width() - seen - work, 0);
    const int name = isNarrow ? rest / 2 : rest * 2 / 5;
    setColumnWidth(ProfileTreeModel::NameColumn, name);
    setColumnWidth(ProfileTreeModel::HealthColumn, rest - name);
    if (!isNarrow)
        setColumnWidth(ProfileTreeModel::SeenColumn, seen);
    setColumnWidth(ProfileTreeModel::WorkColumn, work);
}

void ProfileTree::placeButtons()
{
    if (!m_buttons)
        return;
    const QModelIndexList rows = m_restoring ? QModelIndexList() : selectionModel()->selectedRows();
    const QRect row =
        rows.size() == 1 && !m_tree.isHeading(rows.first()) ? visualRect(rows.first()) : QRect();
    m_buttons->setVisible(row.isValid());
    const QRect line(0, row.top(), viewport()->width(), row.height());
    m_buttons->setGeometry(QStyle::alignedRect(layoutDirection(), Qt::AlignRight | Qt::AlignVCenter,
                                               m_buttons->sizeHint(),
                                               line.adjusted(buttonMargin, 0, -buttonMargin, 0)));
}

bool ProfileTree::isOnWork(const QPoint &place) const
{
    const QModelIndex index = indexAt(place);
    return index.column() == ProfileTreeModel::WorkColumn && !m_tree.statusAt(index).work.isEmpty();
}

void ProfileTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    const bool isSelected = selectionModel()->isSelected(index);
    if (isSelected || m_tree.isHeading(index))
        painter->fillRect(row, palette().color(isSelected ? QPalette::Highlight : QPalette::AlternateBase));
    QTreeView::drawRow(painter, option, index);
    painter->fillRect(row.adjusted(0, row.height() - 1, 0, 0), palette().color(QPalette::Midlight));
}

} // namespace etcdscope
