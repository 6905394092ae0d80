// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/groupedlist.h"

#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/textdirection.h"

#include <QAction>
#include <QColor>
#include <QContextMenuEvent>
#include <QFont>
#include <QFontMetrics>
#include <QFrame>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPalette>
#include <QRect>
#include <QScrollBar>
#include <QSet>
#include <QSignalBlocker>
#include <QSize>
#include <QStringList>
#include <QStyle>
#include <QStyledItemDelegate>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr auto onlyThisRow = QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows;

class ListCellDelegate final : public QStyledItemDelegate
{
public:
    ListCellDelegate(GroupedListModel &model, GroupedList::Lines lines)
        : QStyledItemDelegate(&model)
        , m_model(model)
        , m_lines(lines)
    {
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QFontMetrics &font = option.fontMetrics;
        if (m_model.headAt(index.row()))
            return {0, FrameRow::heightOf(FrameRow::Kind::Section, font)};
        const int line = listRowHeight(font);
        return {0, m_lines == GroupedList::Lines::Two ? 2 * line - 8 : line};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        QStyleOptionViewItem aligned = option;
        aligned.displayAlignment =
            Qt::Alignment(m_model.headerData(index.column(), Qt::Horizontal, Qt::TextAlignmentRole).toInt());
        const ListCell cell = m_model.cell(index);
        aligned.index = cell.isFixed || index.column() == 0 ? index : QModelIndex();
        paintListCell(*painter, aligned, cell);
    }

private:
    const GroupedListModel &m_model;
    const GroupedList::Lines m_lines;
};

/// The width at which paintListCell() cuts neither line.
int uncutWidth(const ListCell &cell, const QFont &listFont)
{
    constexpr int padding = 18;
    constexpr int glyphWidth = 25;
    QFont first = cell.isFixed ? monospaceFont() : listFont;
    first.setBold(cell.isBold);
    QFont second = listFont;
    second.setPointSizeF(second.pointSizeF() * 8 / 9);
    return padding + (cell.glyph ? glyphWidth : 0) +
           std::max(QFontMetrics(first).horizontalAdvance(cell.text),
                    QFontMetrics(second).horizontalAdvance(cell.second));
}

} // namespace

GroupedList::GroupedList(const QList<Column> &columns, Lines lines, GroupedListModel::Cells cells,
                         QWidget *parent)
    : QTreeView(parent)
    , m_columns(columns)
    , m_lines(lines)
    , m_cells(std::move(cells))
{
    QStringList titles;
    QList<ColumnRule> rules;
    for (const Column &column : columns) {
        titles += column.title;
        rules += ColumnRule{.min = column.digits == 0 ? 26 : column.digits,
                            .max = column.digits == 0 ? ColumnRule::unlimited : 0,
                            .priority = column.mayFold ? 0 : ColumnRule::essential};
    }
    m_model = new GroupedListModel(titles, std::bind_front(&GroupedList::cellOf, this), this);
    setModel(m_model);
    connect(m_model, &GroupedListModel::aboutToRefill, this, &GroupedList::saveSelection);
    connect(m_model, &GroupedListModel::refilled, this, &GroupedList::restoreSelection);
    setItemDelegate(new ListCellDelegate(*m_model, lines));
    setRootIsDecorated(false);
    setAllColumnsShowFocus(true);
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollMode(ScrollPerItem); // scrolling by pixels would measure every row
    header()->setSectionsMovable(false);
    for (int i = 0; i < columns.size(); ++i) {
        if (columns[i].isNumber)
            m_model->alignRight(i);
    }
    new ColumnPolicy(*this, *header(), rules);
    m_sort = new HeaderSort(*this, *header());
    // The delegate gives no widths, because Qt would then read cells whenever it lays out rows.
    disconnect(header(), &QHeaderView::sectionHandleDoubleClicked, this, nullptr);
    connect(header(), &QHeaderView::sectionHandleDoubleClicked, this, [this](int column) {
        int width = header()->sectionSizeHint(column);
        for (const QByteArray &id : onScreen())
            width = std::max(width, uncutWidth(cellOf(id, column), font()));
        header()->resizeSection(column, width);
    });
}

void GroupedList::setFixedOrder(const QString &reason)
{
    delete std::exchange(m_sort, nullptr);
    explainFixedOrder(*header(), reason);
}

ListCell GroupedList::cellOf(const QByteArray &id, int column) const
{
    ListCell cell = m_cells(id, column);
    const auto wide = std::ranges::find(m_columns, 0, &Column::digits);
    const bool takesFolded = column == (wide == m_columns.end() ? 0 : wide - m_columns.begin());
    for (int other = 1; takesFolded && other < m_columns.size(); ++other) {
        const QString folded = isColumnHidden(other) ? m_cells(id, other).text : QString();
        if (std::ranges::any_of(folded, [](QChar c) { return c.isLetterOrNumber(); }))
            cell.second = tr("%1 · %2").arg(folded, cell.second);
    }
    return cell;
}

void GroupedList::setGroups(std::vector<ListGroup> groups)
{
    const int top = verticalScrollBar()->value();
    const QByteArray first = top > 0 ? m_model->idAt(top) : QByteArray();
    m_model->setGroups(std::move(groups));
    if (const int row = m_model->rowOf(first);
        row >= 0 && std::abs(row - top) <= verticalScrollBar()->pageStep())
        verticalScrollBar()->setValue(row); // a row that has moved further has left its neighbours
    refresh();
}

void GroupedList::setNumberedRows(size_t count)
{
    std::vector<QByteArray> ids;
    while (ids.size() < count)
        ids.push_back(QByteArray::number(ids.size()));
    setRows(std::move(ids));
}

void GroupedList::setNote(size_t group, const QString &note)
{
    m_model->setNote(group, note);
    refresh();
}

void GroupedList::refresh()
{
    viewport()->update();
}

void GroupedList::fitToRows()
{
    constexpr int maxRows = 8;
    const QScrollBar *const bar = horizontalScrollBar();
    connect(bar, &QScrollBar::rangeChanged, this, &GroupedList::fitToRows, Qt::UniqueConnection);
    setFixedHeight(fullHeight() - std::max(m_model->rowCount() - maxRows, 0) * sizeHintForRow(0) +
                   (bar->maximum() > 0 ? bar->sizeHint().height() : 0));
}

int GroupedList::fullHeight() const
{
    return header()->sizeHint().height() + m_model->rowCount() * sizeHintForRow(0);
}

QByteArray GroupedList::current() const
{
    return m_model->idAt(currentIndex().row());
}

bool GroupedList::select(const QByteArray &id)
{
    const int row = m_model->rowOf(id);
    if (row < 0)
        return false;
    setCurrentIndex(m_model->index(row, 0));
    // With Ctrl or Shift held down, setCurrentIndex() has only extended the selection.
    selectionModel()->select(currentIndex(), onlyThisRow);
    return true;
}

QByteArrayList GroupedList::selectedIds() const
{
    QByteArrayList ids;
    for (const int row : selectedRowsOf(*this)) {
        if (const QByteArray id = m_model->idAt(row); !id.isEmpty())
            ids += id;
    }
    return ids;
}

/// Qt would keep the selection by a persistent index for each cell, which is too slow for thousands of rows.
void GroupedList::saveSelection()
{
    m_savedSelection = selectedIds();
    const QSignalBlocker silent(selectionModel());
    selectionModel()->clearSelection();
}

void GroupedList::restoreSelection()
{
    const QSet<QByteArray> saved(m_savedSelection.cbegin(), m_savedSelection.cend());
    m_savedSelection.clear();
    QItemSelection ranges;
    qsizetype found = 0;
    for (int row = 0; found < saved.size() && row < m_model->rowCount(); ++row) {
        const int top = row;
        while (saved.contains(m_model->idAt(row)))
            ++row;
        if (row > top)
            ranges.select(m_model->index(top, 0), m_model->index(row - 1, m_model->columnCount() - 1));
        found += row - top;
    }
    QSignalBlocker silent(selectionModel());
    selectionModel()->select(ranges, QItemSelectionModel::Select);
    if (found > 0 && !currentIndex().isValid())
        selectionModel()->setCurrentIndex(ranges.constFirst().topLeft(), QItemSelectionModel::NoUpdate);
    silent.unblock();
    if (found < saved.size())
        emit selectedIdsChanged();
}

std::vector<QByteArray> GroupedList::onScreen() const
{
    std::vector<QByteArray> ids;
    if (!isVisible())
        return ids;
    const int last = indexAt({0, viewport()->height() - 1}).row();
    for (int row = verticalScrollBar()->value(); row <= (last < 0 ? m_model->rowCount() - 1 : last); ++row) {
        if (!m_model->headAt(row))
            ids.push_back(m_model->idAt(row));
    }
    return ids;
}

void GroupedList::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTreeView::currentChanged(current, previous);
    const QByteArray id = m_model->idAt(current.row());
    if (id.isEmpty() || current.row() == previous.row())
        return;
    if (selectionMode() != ExtendedSelection)
        selectionModel()->select(current, onlyThisRow);
    emit chosen(id);
}

void GroupedList::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    emit selectedIdsChanged();
}

void GroupedList::focusInEvent(QFocusEvent *event)
{
    const bool hadCurrent = currentIndex().isValid();
    QTreeView::focusInEvent(event);
    // Qt makes the first row the current one without selecting it.
    if (!hadCurrent && currentIndex().isValid())
        selectionModel()->select(currentIndex(), onlyThisRow);
}

void GroupedList::keyPressEvent(QKeyEvent *event)
{
    if (!m_copiedText || !event->matches(QKeySequence::Copy))
        return QTreeView::keyPressEvent(event);
    m_copying.start([this, ids = selectedIds(), lines = QStringList()]() mutable {
        if (ids.isEmpty())
            return false;
        lines += m_copiedText(ids.takeFirst());
        if (ids.isEmpty())
            copyShownText(lines.join(u'\n'));
        return true;
    });
}

void GroupedList::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    if (const ListGroup *head = m_model->headAt(index.row())) {
        painter->save();
        painter->fillRect(row, palette().window());
        QRect rest = row.adjusted(8, 0, -12, -1);
        const auto placed = [&](const QRect &rect) {
            return QStyle::visualRect(layoutDirection(), row, rect);
        };
        const auto write = [&](const QString &text, const QColor &colour, bool isBold, Qt::Alignment side) {
            QFont look = font();
            look.setBold(isBold);
            painter->setFont(look);
            painter->setPen(colour);
            drawInOwnDirection(*painter, placed(rest), int(side | Qt::AlignVCenter), text);
            rest.setLeft(rest.left() + QFontMetrics(look).horizontalAdvance(text) + 8);
        };
        if (head->warns) {
            paintGlyph(*painter, placed({rest.left(), rest.top(), 14, rest.height()}), Glyph::Warning,
                       toneText(palette(), Tone::Warning, QPalette::Window));
            rest.setLeft(rest.left() + 22);
        }
        write(head->title, palette().color(QPalette::WindowText), true, Qt::AlignLeft);
        write(m_model->cell(index).second, toneText(palette(), Tone::Muted, QPalette::Window), false,
              Qt::AlignLeft);
        write(head->link, palette().color(QPalette::Link), false, Qt::AlignRight);
        painter->restore();
    } else {
        QTreeView::drawRow(painter, option, index);
    }
    if (m_lines == Lines::Two)
        painter->fillRect(row.left(), row.bottom(), row.width(), 1, palette().midlight());
}

void GroupedList::mousePressEvent(QMouseEvent *event)
{
    const ListGroup *const head = m_model->headAt(indexAt(event->pos()).row());
    const int toEnd = isRightToLeft() ? event->pos().x() : viewport()->width() - event->pos().x();
    if (!head)
        QTreeView::mousePressEvent(event);
    else if (!head->link.isEmpty() && event->button() == Qt::LeftButton &&
             toEnd < fontMetrics().horizontalAdvance(head->link) + 24)
        emit linkClicked();
}

void GroupedList::contextMenuEvent(QContextMenuEvent *event)
{
    const bool hasRowActions = !m_menuActions.isEmpty() && !current().isEmpty();
    const bool canSort = m_sort && !isHeaderHidden();
    const QModelIndex cell =
        event->reason() == QContextMenuEvent::Keyboard ? currentIndex() : indexAt(event->pos());
    const QString cellText =
        m_model->idAt(cell.row()).isEmpty() ? QString() : cell.data(Qt::AccessibleTextRole).toString();
    if (!hasRowActions && !canSort && cellText.isEmpty())
        return;
    auto *const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (hasRowActions)
        menu->addActions(m_menuActions);
    menu->addSeparator();
    if (!cellText.isEmpty())
        menu->addAction(tr("Copy Cell"), this, [cellText] { copyShownText(cellText); });
    if (ColumnPolicy &columns = *ColumnPolicy::of(*this); columns.hasPriorities() && !isHeaderHidden())
        menu->addMenu(&columns.menu());
    if (canSort)
        menu->addAction(m_sort->menuAction());
    menu->popup(event->globalPos());
}

} // namespace etcdscope
