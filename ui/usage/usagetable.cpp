// SPDX-License-Identifier: Apache-2.0
#include "ui/usage/usagetable.h"

#include "core/usage/usagereport.h"
#include "core/usage/writerates.h"
#include "ui/text/format.h"
#include "ui/usage/usagecells.h"
#include "ui/usage/usagemodel.h"
#include "ui/usage/usagenode.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/palette.h"

#include <QEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QPainterPath>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

class UsageCellDelegate final : public QStyledItemDelegate
{
public:
    UsageCellDelegate(UsageModel &model, QObject *parent)
        : QStyledItemDelegate(parent)
        , m_model(model)
    {
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {0, listRowHeight(option.fontMetrics)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::paint(painter, option, index);
        if (UsageColumn(index.column()) != UsageColumn::Trend)
            return;
        const std::optional<WriteRate> &rate = m_model.rateOf(m_model.nodeAt(index));
        if (rate && rate->hour.bytes > 0)
            paintTrend(*painter, option, *rate);
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        const UsageNode &node = m_model.nodeAt(index);
        const bool isName = UsageColumn(index.column()) == UsageColumn::Name;
        const bool hasNoName = node.isRest() || node.row->kind == UsageRow::Kind::Ungrouped;
        if (isName && !hasNoName) {
            option->font = m_keyFont;
            option->font.setBold(option->state.testFlag(QStyle::State_Selected));
            option->font.setStrikeOut(node.isKey() && !node.unlisted && node.row->figures.keys == 0);
            option->fontMetrics = QFontMetrics(option->font);
        }
        if (node.isRest() || (isName && hasNoName)) {
            const QColor muted = option->palette.color(QPalette::PlaceholderText);
            option->palette.setColor(QPalette::Text, muted);
            option->palette.setColor(QPalette::HighlightedText, muted);
        }
    }

private:
    /// The newest minute is at the right. Minutes that were not watched stay empty.
    void paintTrend(QPainter &painter, const QStyleOptionViewItem &option, const WriteRate &rate) const
    {
        const QRectF place = QRectF(option.rect).adjusted(8, 5, -6, -5);
        float highest = 0;
        for (const float bytes : rate.history)
            highest = std::isnan(bytes) ? highest : std::max(highest, bytes);
        if (highest <= 0)
            return;
        const double step = place.width() / WriteRate::minutes;
        double x = place.right() - step * double(rate.history.size());
        QPainterPath line;
        bool isJoined = false;
        for (const float bytes : rate.history) {
            x += step;
            if (std::isnan(bytes) || x < place.left()) {
                isJoined = false;
                continue;
            }
            const double y = place.bottom() - place.height() * std::max(bytes, 0.F) / highest;
            if (!isJoined)
                line.moveTo(x - step, y);
            line.lineTo(x, y);
            isJoined = true;
        }
        const bool leads = rate.now.bytes > 0 && rate.now.bytes * 4 >= m_model.totalRate().now.bytes;
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.strokePath(
            line,
            QPen(option.palette.color(leads ? QPalette::Link : QPalette::PlaceholderText), leads ? 1.6 : 1));
        painter.restore();
    }

    UsageModel &m_model;
    const QFont m_keyFont = monospaceFont();
};

} // namespace

UsageTable::UsageTable(UsageModel &model, QWidget *parent)
    : QTreeView(parent)
    , m_model(model)
{
    setObjectName(QStringLiteral("usageTable"));
    setAccessibleName(tr("Space and writes"));
    setModel(&model);
    setItemDelegate(new UsageCellDelegate(model, this));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setIndentation(16);
    setTextElideMode(Qt::ElideMiddle);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setSectionsClickable(true);
    header()->setSortIndicator(-1, Qt::DescendingOrder);

    connect(header(), &QHeaderView::sortIndicatorChanged, this, [this](int column, Qt::SortOrder order) {
        m_model.sort(column, order);
        fitColumns();
    });
    connect(this, &QTreeView::expanded, this,
            [this](const QModelIndex &index) { m_open.insert(m_model.nodeAt(index).id()); });
    connect(this, &QTreeView::collapsed, this,
            [this](const QModelIndex &index) { m_open.remove(m_model.nodeAt(index).id()); });
    connect(this, &QTreeView::doubleClicked, this, [this](const QModelIndex &index) {
        if (!m_model.hasChildren(index.siblingAtColumn(0)))
            emit openRequested();
    });
    connect(&model, &UsageModel::modelAboutToBeReset, this,
            [this] { m_scrolledTo = verticalScrollBar()->value(); });
    connect(&model, &UsageModel::modelReset, this, [this] {
        reopen(m_model.nodeAt({}));
        fitColumns();
        doItemsLayout();
        verticalScrollBar()->setValue(m_scrolledTo);
    });
}

void UsageTable::reopen(UsageNode &parent)
{
    const auto &children = m_model.childrenOf(parent);
    for (const auto &child : children) {
        if (m_open.contains(child->id()) || (children.size() == 1 && !parent.parent)) {
            expand(m_model.indexOf(*child));
            reopen(*child);
        }
    }
}

void UsageTable::tick()
{
    QModelIndexList onScreen;
    for (QModelIndex row = indexAt({1, 1}); row.isValid() && visualRect(row).top() < viewport()->height();
         row = indexBelow(row))
        onScreen += row;
    m_model.tick(onScreen, currentIndex());
    fitColumns();
    viewport()->update();
}

void UsageTable::showRow(const UsageNode &node)
{
    for (const UsageNode *above = node.parent; above && above->parent; above = above->parent)
        expand(m_model.indexOf(*above));
    setCurrentIndex(m_model.indexOf(node));
    scrollTo(currentIndex());
}

// --- columns ---

void UsageTable::setNarrow(bool isNarrow)
{
    m_isNarrow = isNarrow;
    fitColumns();
}

bool UsageTable::saysSomething(UsageColumn column) const
{
    const UsageRow &root = m_model.report().root;
    if (column >= UsageColumn::Writes && !m_model.hasRates())
        return false;
    if (int(column) == m_model.sortColumn())
        return true;
    if (column >= UsageColumn::Writes &&
        m_model.report().request.grouping.kind != UsageGrouping::Kind::Folder)
        return false;
    switch (column) {
    case UsageColumn::Deleted:
        return root.figures.deletedKeys > 0;
    case UsageColumn::Overhead: {
        const auto dominates = [&root](const UsageRow &row) {
            return row.figures.overheadBytes > row.figures.valueBytes() &&
                   row.figures.overheadBytes * 10 > root.figures.storedBytes();
        };
        return dominates(root) || std::ranges::any_of(root.children, dominates) ||
               std::ranges::any_of(m_model.report().largestFolders, dominates);
    }
    case UsageColumn::Deletes:
        return !m_isNarrow && m_model.totalRate().hour.deletes > 0;
    case UsageColumn::Keys:
    case UsageColumn::Writes:
        return !m_isNarrow;
    default:
        return true;
    }
}

/// Has room for the longest number that the column can get, so that no width changes with the rates.
int UsageTable::widthOf(UsageColumn column) const
{
    constexpr int padding = 19;
    const UsageFigures &all = m_model.report().root.figures;
    QString longest = formatSize(qint64(888) << 20) + u' ';
    if (column == UsageColumn::Revisions || column == UsageColumn::Keys)
        longest = formatNumber(column == UsageColumn::Keys ? all.keys : all.oldRevisions);
    else if (column == UsageColumn::Writes || column == UsageColumn::Deletes)
        longest = formatNumber(88'888);
    const QString title = m_model.headerData(int(column), Qt::Horizontal, Qt::DisplayRole).toString();
    return padding + std::max(fontMetrics().horizontalAdvance(longest),
                              header()->fontMetrics().horizontalAdvance(title));
}

void UsageTable::fitColumns()
{
    using enum UsageColumn;
    const int minName = 26 * fontMetrics().horizontalAdvance(u'0');
    std::array<int, usageColumnCount> widths{};
    int left = viewport()->width();
    // The most important first. The column that sorts needs no place of its own here.
    for (const UsageColumn column : {UsageColumn(std::max(m_model.sortColumn(), int(Current))), Current, Old,
                                     Deleted, Overhead, Bytes, Writes, Revisions, Deletes, Trend, Keys}) {
        int &width = widths[size_t(column)];
        if (width > 0 || !saysSomething(column))
            continue;
        const bool isNeeded = column == Current || column == Old || int(column) == m_model.sortColumn();
        if (const int wanted = widthOf(column); isNeeded || left - wanted >= minName)
            width = wanted;
        left -= width;
    }
    widths[size_t(Name)] = std::max(left, minName / 2);
    for (int column = 0; column < usageColumnCount; ++column) {
        const int width = widths[size_t(column)];
        if (isColumnHidden(column) != (width == 0))
            setColumnHidden(column, width == 0);
        if (width > 0)
            setColumnWidth(column, width);
    }
}

void UsageTable::addSortMenu(QMenu &menu)
{
    QMenu &sorts = *menu.addMenu(tr("&Sort By"));
    const int columns = m_model.hasRates() ? usageColumnCount : int(UsageColumn::Writes);
    for (int column = -1; column < columns; ++column) {
        const bool isSorted = column == m_model.sortColumn();
        const bool ascends = isSorted ? header()->sortIndicatorOrder() == Qt::DescendingOrder
                                      : column == int(UsageColumn::Name);
        addChoice(sorts,
                  column < 0 ? tr("Total size")
                             : UsageCells::title(UsageColumn(column), m_model.report().request.grouping),
                  isSorted, [this, column, ascends] {
                      header()->setSortIndicator(column, ascends ? Qt::AscendingOrder : Qt::DescendingOrder);
                  });
    }
}

// --- events ---

bool UsageTable::viewportEvent(QEvent *event)
{
    const bool isHandled = QTreeView::viewportEvent(event);
    if (event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        m_model.holdOrder(event->type() == QEvent::Enter);
    else if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        fitColumns();
    return isHandled;
}

void UsageTable::hideEvent(QHideEvent *event)
{
    m_model.holdOrder(false);
    QTreeView::hideEvent(event);
}

void UsageTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        emit openRequested();
    else
        QTreeView::keyPressEvent(event);
    // On a small screen the page scrolls, and the table may lie below its edge.
    const QRect row = visualRect(currentIndex());
    for (QWidget *above = parentWidget(); above && event->isAccepted(); above = above->parentWidget()) {
        if (auto *const page = qobject_cast<QScrollArea *>(above))
            page->ensureVisible(0, viewport()->mapTo(page->widget(), row.center()).y(), 0, row.height());
    }
}

} // namespace etcdscope
