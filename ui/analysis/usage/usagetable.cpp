// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagetable.h"

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "ui/analysis/usage/usagecells.h"
#include "ui/analysis/usage/usagemodel.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/style/palette.h"

#include <QEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace etcdscope {

namespace {

struct UsageColumnSpec
{
    UsageColumn column;
    int digits;
    const char *storedName; ///< the name of an optional column in the saved state; null = shown by default
};

/// All columns except Name, the most important first.
constexpr std::array<UsageColumnSpec, usageColumnCount - 1> usageColumnSpecs{{
    {UsageColumn::Total, 11, nullptr},
    {UsageColumn::Keys, 9, nullptr},
    {UsageColumn::Old, 11, nullptr},
    {UsageColumn::Current, 11, nullptr},
    {UsageColumn::Overhead, 10, nullptr}, // without it, the parts of a row do not add up to its total
    {UsageColumn::Bytes, 12, nullptr},
    {UsageColumn::Deleted, 10, nullptr},
    {UsageColumn::Writes, 10, "writes"},
    {UsageColumn::Deletes, 10, "deletes"},
    {UsageColumn::Trend, 11, "trend"},
    {UsageColumn::Revisions, 11, "revisions"},
}};

class UsageCellDelegate final : public NameDelegate
{
public:
    UsageCellDelegate(UsageModel &model, QObject *parent)
        : NameDelegate(int(UsageColumn::Name), parent)
        , m_model(model)
    {
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int width = QStyledItemDelegate::sizeHint(option, index).width();
        return {width, listRowHeight(option.fontMetrics)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        NameDelegate::paint(painter, option, index);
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
        const bool hasNoName = node.isRemainderRow() || node.row->kind == UsageRow::Kind::Ungrouped;
        if (isName && !hasNoName) {
            option->font = m_keyFont;
            option->font.setBold(option->state.testFlag(QStyle::State_Selected));
            option->font.setStrikeOut(node.isKey() && !node.unlisted && node.row->figures.keys == 0);
            option->fontMetrics = QFontMetrics(option->font);
        }
        if (node.isRemainderRow() || (isName && hasNoName)) {
            const QColor muted = option->palette.color(QPalette::PlaceholderText);
            option->palette.setColor(QPalette::Text, muted);
            option->palette.setColor(QPalette::HighlightedText, muted);
        }
    }

private:
    /// Paints a sparkline with the newest minute at the right. Minutes that were not watched are gaps.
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
    setAccessibleName(tr("Size and write rate"));
    setModel(&model);
    setItemDelegate(new UsageCellDelegate(model, this));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setIndentation(16);
    header()->setSectionsMovable(false);
    header()->setSectionsClickable(true);
    header()->setSortIndicator(-1, Qt::DescendingOrder);
    header()->viewport()->installEventFilter(this);
    new ColumnPolicy(*this, *header(), {});
    chooseColumns();

    connect(header(), &QHeaderView::sortIndicatorChanged, this, [this](int column, Qt::SortOrder order) {
        m_model.sort(column, order);
        chooseColumns();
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
        restoreExpandedRows(m_model.nodeAt({}));
        chooseColumns();
        doItemsLayout();
        verticalScrollBar()->setValue(m_scrolledTo);
    });
}

void UsageTable::restoreExpandedRows(UsageNode &parent)
{
    const auto &children = m_model.childrenOf(parent);
    for (const auto &child : children) {
        if (m_open.contains(child->id()) || (children.size() == 1 && !parent.parent)) {
            expand(m_model.indexOf(*child));
            restoreExpandedRows(*child);
        }
    }
}

void UsageTable::updateVisibleWriteRates()
{
    QModelIndexList onScreen;
    for (QModelIndex row = indexAt({1, 1}); row.isValid() && visualRect(row).top() < viewport()->height();
         row = indexBelow(row))
        onScreen += row;
    m_model.updateWriteRates(onScreen, currentIndex());
    viewport()->update();
}

void UsageTable::showRow(const UsageNode &node)
{
    for (const UsageNode *above = node.parent; above && above->parent; above = above->parent)
        expand(m_model.indexOf(*above));
    setCurrentIndex(m_model.indexOf(node));
    scrollTo(currentIndex());
}

bool UsageTable::hasFigures(UsageColumn column) const
{
    if (column == UsageColumn::Deleted)
        return m_model.report().root.figures.deletedKeys > 0;
    return column < UsageColumn::Writes ||
           (m_model.hasRates() && m_model.report().request.grouping.kind == UsageGrouping::Kind::Folder);
}

void UsageTable::chooseColumns()
{
    QList<ColumnRule> rules(usageColumnCount, {.min = 20, .max = ColumnRule::unlimited});
    int priority = usageColumnCount;
    for (const auto &[column, digits, name] : usageColumnSpecs) {
        const bool sorts = int(column) == m_model.sortColumn();
        const bool isAdded = name && m_added.contains(QLatin1String(name));
        --priority;
        // Total, Keys and the sort column are never hidden. Columns that the user added are hidden last.
        const bool stays = sorts || column == UsageColumn::Total || column == UsageColumn::Keys;
        rules[int(column)] = {.min = digits,
                              .max = digits + 4,
                              .priority =
                                  stays ? ColumnRule::essential : priority + (isAdded ? usageColumnCount : 0),
                              .isWanted = sorts || (hasFigures(column) && (!name || isAdded))};
    }
    ColumnPolicy::of(*this)->setRules(rules);
}

void UsageTable::setAddedColumns(const QStringList &names)
{
    m_added = names;
    chooseColumns();
}

void UsageTable::addMenus(QMenu &menu)
{
    const auto title = [this](UsageColumn column) {
        return UsageCells::title(column, m_model.report().request.grouping);
    };
    QMenu &sorts = *menu.addMenu(tr("&Sort By"));
    const int columns = m_model.hasRates() ? usageColumnCount : int(UsageColumn::Writes);
    const int sorted = m_model.sortColumn() < 0 ? int(UsageColumn::Total) : m_model.sortColumn();
    for (int column = 0; column < columns; ++column) {
        const bool ascends = column == sorted ? header()->sortIndicatorOrder() == Qt::DescendingOrder
                                              : column == int(UsageColumn::Name);
        addChoice(sorts, title(UsageColumn(column)), column == sorted, [this, column, ascends] {
            header()->setSortIndicator(column, ascends ? Qt::AscendingOrder : Qt::DescendingOrder);
        })->setObjectName(QStringLiteral("usageSort%1").arg(column));
    }
    QMenu &more = *menu.addMenu(tr("&Columns"));
    for (const UsageColumnSpec &spec : usageColumnSpecs) {
        if (!spec.storedName)
            continue;
        const QString name = QLatin1String(spec.storedName);
        QAction *const choice = addChoice(more, title(spec.column), m_added.contains(name), [this, name] {
            if (!m_added.removeOne(name))
                m_added += name;
            chooseColumns();
        });
        choice->setObjectName(QLatin1String("usageColumn.") + name);
        choice->setEnabled(hasFigures(spec.column));
    }
}

bool UsageTable::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPress =
        event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick;
    if (!isPress || watched != header()->viewport() || header()->cursor().shape() == Qt::SplitHCursor)
        return QTreeView::eventFilter(watched, event);
    const auto *const mouse = static_cast<QMouseEvent *>(event);
    if (mouse->button() != Qt::LeftButton || header()->logicalIndexAt(mouse->pos()) != int(UsageColumn::Name))
        return false;
    emit menuRequested(header()->mapToGlobal(isRightToLeft() ? header()->rect().bottomRight()
                                                             : header()->rect().bottomLeft()));
    return true;
}

bool UsageTable::viewportEvent(QEvent *event)
{
    const bool isHandled = QTreeView::viewportEvent(event);
    if (event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        m_model.holdOrder(event->type() == QEvent::Enter);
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
    // On a small screen the whole page scrolls, so scroll it too to keep the current row visible.
    const QRect row = visualRect(currentIndex());
    for (QWidget *above = parentWidget(); above && event->isAccepted(); above = above->parentWidget()) {
        if (auto *const page = qobject_cast<QScrollArea *>(above))
            page->ensureVisible(0, viewport()->mapTo(page->widget(), row.center()).y(), 0, row.height());
    }
}

} // namespace etcdscope
