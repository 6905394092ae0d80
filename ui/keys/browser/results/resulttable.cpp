// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resulttable.h"

#include "ui/keys/browser/results/resultdelegate.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"

#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>

#include <algorithm>

namespace etcdscope {

ResultTable::ResultTable(ResultModel &model, int indent, QWidget *parent)
    : RowTable(model, {}, parent)
    , m_model(model)
{
    setAccessibleName(tr("Results"));
    setItemDelegate(new ResultDelegate(indent, *this));
    setVerticalScrollMode(ScrollPerItem);
    setHorizontalScrollMode(ScrollPerPixel);
    connect(&model, &ResultModel::modelReset, ColumnPolicy::of(*this), &ColumnPolicy::forgetWidths);
    connect(&model, &ResultModel::changed, this, &ResultTable::updateColumnRules);
    QHeaderView *const head = horizontalHeader();
    head->setSectionsClickable(true);
    head->setHighlightSections(false);
    // Disconnect Qt's handlers: a click on the header would select the column, and so every row.
    disconnect(head, &QHeaderView::sectionPressed, this, nullptr);
    disconnect(head, &QHeaderView::sectionEntered, this, nullptr);
    connect(head, &QHeaderView::sectionClicked, this, [this](int column) {
        scrollToTop();
        m_model.sortBy(column);
    });
    connect(&model, &ResultModel::aboutToChange, this, &ResultTable::rememberSelection);
    connect(&model, &ResultModel::changed, this, &ResultTable::restoreSelection);
    connect(&model, &ResultModel::searchRestarted, this, [this] {
        m_place.reset();
        selectionModel()->clear();
        scrollToTop();
    });
    connect(this, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (QGuiApplication::keyboardModifiers() == Qt::NoModifier)
            m_model.setFolded(index.row(), !m_model.isFolded(index.row()));
    });
    connect(this, &QAbstractItemView::doubleClicked, this, &ResultTable::chooseCurrent);

    m_afterPaint.setSingleShot(true);
    connect(&m_afterPaint, &QTimer::timeout, this, &ResultTable::reportVisibleRows);
    connect(&model, &ResultModel::modelReset, this, [this] { m_reportedRows.reset(); });
}

void ResultTable::paintEvent(QPaintEvent *event)
{
    m_afterPaint.start(0);
    RowTable::paintEvent(event);
}

/// Tells the model which rows are on screen, so that only their cells are read.
void ResultTable::reportVisibleRows()
{
    const int bottom = rowAt(viewport()->height() - 1);
    const std::pair rows(rowAt(0), bottom < 0 ? m_model.rowCount() - 1 : bottom);
    if (rows.first >= 0 && std::exchange(m_reportedRows, rows) != rows)
        m_model.setVisibleRows(rows.first, rows.second);
}

void ResultTable::setCompact(bool isCompact)
{
    horizontalHeader()->setHidden(isCompact);
    updateColumnRules();
}

bool ResultTable::hasTwoLines() const
{
    return horizontalHeader()->isHidden() && m_model.showsValues();
}

void ResultTable::updateColumnRules()
{
    ColumnPolicy &columns = *ColumnPolicy::of(*this);
    if (horizontalHeader()->isHidden())
        columns.setRules({{.max = ColumnRule::unlimited}, {.isWanted = false}});
    else
        m_model.setColumnRules(columns, columns.digitsIn(maximumViewportSize().width()));
    const int height = (hasTwoLines() ? 2 : 1) * listRowHeight(fontMetrics());
    if (height != verticalHeader()->defaultSectionSize()) // setting it touches every row
        verticalHeader()->setDefaultSectionSize(height);
}

void ResultTable::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    updateColumnRules();
}

void ResultTable::refresh()
{
    m_reportedRows.reset();
    viewport()->update();
}

QByteArray ResultTable::currentKey() const
{
    return m_model.keyAt(currentIndex().row());
}

QByteArray ResultTable::highlightedKey() const
{
    return selectionModel()->isSelected(currentIndex()) ? currentKey() : selectedKeys(1).value(0);
}

bool ResultTable::hasDeliberateSelection() const
{
    const QItemSelection selection = selectionModel()->selection();
    return std::ranges::any_of(selection, [current = currentIndex().row()](const QItemSelectionRange &range) {
        return range.top() != current || range.bottom() != current;
    });
}

bool ResultTable::isAllSelected() const
{
    qint64 rows = 0;
    const QItemSelection selection = selectionModel()->selection();
    for (const QItemSelectionRange &range : selection)
        rows += range.height();
    return rows > 1 && rows == m_model.rowCount();
}

qint64 ResultTable::selectedCount() const
{
    qint64 count = 0;
    const QItemSelection selection = selectionModel()->selection();
    for (const QItemSelectionRange &range : selection)
        count += range.height() - m_model.countGroupHeaders(range.top(), range.bottom());
    return count;
}

QByteArrayList ResultTable::selectedKeys(qsizetype limit) const
{
    QItemSelection selection = selectionModel()->selection();
    std::sort(selection.begin(), selection.end(),
              [](const auto &one, const auto &other) { return one.top() < other.top(); });
    QByteArrayList keys;
    for (const QItemSelectionRange &range : std::as_const(selection)) {
        for (int row = range.top(); row <= range.bottom() && keys.size() < limit; ++row) {
            if (const QByteArray key = m_model.keyAt(row); !key.isEmpty())
                keys.append(key);
        }
    }
    return keys;
}

void ResultTable::selectAdjacentKey(bool forward, const QByteArray &from)
{
    const int rows = m_model.rowCount();
    int row = currentIndex().isValid() ? currentIndex().row() : m_model.rowOf({from});
    if (row < 0 && !forward)
        row = rows;
    else if (currentIndex().isValid() && !selectionModel()->hasSelection())
        row += forward ? -1 : 1; // step onto the current row itself, since it is not selected yet
    const bool hasKeys = m_model.countGroupHeaders(0, rows - 1) < rows;
    for (int tried = 0; tried < rows; ++tried) {
        row = (row + (forward ? 1 : -1) + rows) % rows;
        if (!hasKeys || !m_model.isGroupHeader(row))
            break;
    }
    selectionModel()->setCurrentIndex(m_model.index(row, 0),
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void ResultTable::selectNeighbour()
{
    selectAdjacentKey(!selectionModel()->isSelected(m_model.index(m_model.rowCount() - 1, 0)));
}

bool ResultTable::selectKeys(const QByteArrayList &keys)
{
    m_place = Place{.current = {keys.value(0)}};
    for (const QByteArray &key : keys)
        m_place->selected.emplace_back(ResultModel::Mark{key}, ResultModel::Mark());
    restoreSelection();
    return selectedCount() == keys.size();
}

void ResultTable::ensureRowSelected()
{
    if (!selectionModel()->hasSelection())
        selectAdjacentKey(true);
}

void ResultTable::chooseCurrent()
{
    if (!currentIndex().isValid())
        selectAdjacentKey(true);
    const QByteArray key = currentKey();
    if (key.isEmpty())
        return;
    selectionModel()->select(currentIndex(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    emit chosen(key);
}

void ResultTable::rememberSelection()
{
    m_reportedRows.reset();
    if (m_place)
        return;
    const int top = verticalScrollBar()->value();
    const bool isEach = selectedCount() <= maxSelected;
    const bool isAll = isAllSelected();
    const bool mayBeCutOff = selectedCount() >= maxSelected; // then all rows also mean the unlisted results
    Place place{.current = m_model.rowIdentityAt(currentIndex().row()),
                .currentRow = currentIndex().row(),
                .top = top > 0 ? m_model.rowIdentityAt(top) : ResultModel::Mark(),
                .isAll = isAll && mayBeCutOff};
    const QItemSelection selection = place.isAll ? QItemSelection() : selectionModel()->selection();
    for (const QItemSelectionRange &range : selection) {
        if (!isEach)
            place.selected.emplace_back(m_model.rowIdentityAt(range.top()),
                                        m_model.rowIdentityAt(range.bottom()));
        for (int row = range.top(); isEach && row <= range.bottom(); ++row) {
            if (!m_model.isGroupHeader(row) || row == place.currentRow || isAll)
                place.selected.emplace_back(m_model.rowIdentityAt(row), ResultModel::Mark());
        }
    }
    m_place = std::move(place);
}

QItemSelection ResultTable::selectionAt(const Place &place) const
{
    std::vector<std::pair<int, int>> spans;
    if (place.isAll && m_model.rowCount() > 0)
        spans.emplace_back(0, m_model.rowCount() - 1);
    for (const auto &[firstMark, lastMark] : place.selected) {
        const int first = m_model.rowOf(firstMark);
        const int last = lastMark.id.isEmpty() ? first : m_model.rowOf(lastMark);
        if (first >= 0 && last >= 0)
            spans.emplace_back(std::min(first, last), std::max(first, last));
    }
    std::ranges::sort(spans);
    QItemSelection selection;
    for (size_t i = 0; i < spans.size();) {
        auto [first, last] = spans[i];
        for (++i; i < spans.size() && spans[i].first <= last + 1; ++i)
            last = std::max(last, spans[i].second);
        selection.select(m_model.index(first, 0), m_model.index(last, m_model.columnCount() - 1));
    }
    return selection;
}

void ResultTable::restoreSelection()
{
    horizontalHeader()->viewport()->update(); // the sort arrow may have changed
    if (m_place) {
        const Place &place = *m_place;
        int current = m_model.rowOf(place.current);
        if (current < 0) // the current key is gone, so the row now at its position becomes current
            current = std::min(place.currentRow, m_model.rowCount() - 1);
        setAutoScroll(false);
        if (current != currentIndex().row())
            selectionModel()->setCurrentIndex(m_model.index(current, 0), QItemSelectionModel::NoUpdate);
        if (const QItemSelection selection = selectionAt(place); selection != selectionModel()->selection()) {
            // Clear first for speed: replacing a selection compares each old range with each new one.
            selectionModel()->clearSelection();
            selectionModel()->select(selection, QItemSelectionModel::Select);
        }
        setAutoScroll(true);
        if (const int top = m_model.rowOf(place.top); top >= 0 && top != verticalScrollBar()->value()) {
            updateGeometries();
            verticalScrollBar()->setValue(top);
        }
        m_place.reset();
    }
    emit selectionOrRowsChanged();
}

void ResultTable::reportSelectionMove()
{
    if (m_place)
        return;
    emit selectionMovedByUser();
    emit selectionOrRowsChanged();
}

void ResultTable::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    RowTable::currentChanged(current, previous);
    // On a mouse press, Qt makes a row current before selecting it. Leave the report to selectionChanged().
    if (QGuiApplication::mouseButtons() == Qt::NoButton || selectionModel()->isSelected(current))
        reportSelectionMove();
}

void ResultTable::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    // Skip the base class for large changes, as it would report every selected cell to screen readers.
    const auto isLong = [](const QItemSelectionRange &range) { return range.height() > maxSelected; };
    if (m_place || std::ranges::any_of(selected, isLong) || std::ranges::any_of(deselected, isLong))
        viewport()->update();
    else
        RowTable::selectionChanged(selected, deselected);
    reportSelectionMove();
}

void ResultTable::keyPressEvent(QKeyEvent *event)
{
    const int row = currentIndex().row();
    const int key = event->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (m_model.isGroupHeader(row) && (isEnter || key == Qt::Key_Space))
        m_model.setFolded(row, !m_model.isFolded(row));
    else if (m_model.isGroupHeader(row) && (key == Qt::Key_Left || key == Qt::Key_Right))
        m_model.setFolded(row, (key == Qt::Key_Left) != isRightToLeft());
    else if (isEnter)
        chooseCurrent();
    else if (key == Qt::Key_Down && event->modifiers() == Qt::NoModifier && !selectionModel()->hasSelection())
        ensureRowSelected();
    else if (key == Qt::Key_Escape)
        emit escapePressed();
    else if (key == Qt::Key_Up && row <= 0 && !(event->modifiers() & Qt::ShiftModifier))
        emit upPressedOnFirstRow();
    else
        RowTable::keyPressEvent(event);
}

/// Disables Qt's type-ahead search, which would scan up to a million rows for each letter.
void ResultTable::keyboardSearch(const QString &) {}

void ResultTable::mouseReleaseEvent(QMouseEvent *event)
{
    RowTable::mouseReleaseEvent(event);
    if (event->button() == Qt::MiddleButton && indexAt(event->position().toPoint()).isValid())
        chooseCurrent();
}

void ResultTable::contextMenuEvent(QContextMenuEvent *event)
{
    if (event->reason() != QContextMenuEvent::Keyboard)
        return emit menuRequested(event->globalPos());
    ensureRowSelected();
    scrollTo(currentIndex());
    emit menuRequested(viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft()));
}

} // namespace etcdscope
