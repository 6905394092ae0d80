// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/results/columnfitter.h"

#include "ui/keylist/results/resultdelegate.h"
#include "ui/keylist/results/resultmodel.h"
#include "ui/keylist/search/conditionsearch.h"
#include "ui/keylist/search/resultcolumns.h"

#include <QEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QTableView>

#include <algorithm>
#include <numeric>

namespace etcdscope {

ColumnFitter::ColumnFitter(QTableView &table, const ResultModel &model, const ConditionSearch &search)
    : QObject(&table)
    , m_table(table)
    , m_model(model)
    , m_search(search)
{
    table.viewport()->installEventFilter(this);
    connect(&model, &QAbstractItemModel::modelReset, this, [this] {
        m_wanted.clear();
        m_isDragged = false;
    });
    connect(&model, &ResultModel::changed, this, [this] {
        measure();
        fit();
    });
    connect(table.horizontalHeader(), &QHeaderView::sectionResized, this, [this] {
        const QHeaderView *const head = m_table.horizontalHeader();
        if (head->testAttribute(Qt::WA_SetCursor) && head->cursor().shape() == Qt::SplitHCursor &&
            QGuiApplication::mouseButtons() == Qt::LeftButton)
            m_isDragged = true;
    });
}

bool ColumnFitter::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        fit();
    return false;
}

void ColumnFitter::measure()
{
    constexpr int padding = 20;
    constexpr int sortArrow = 14;
    constexpr int maxRows = 40;
    const int digit = m_table.fontMetrics().horizontalAdvance(u'0');
    const int first = std::max(m_table.rowAt(0), 0);
    const int end = std::min(first + maxRows, m_model.rowCount());
    m_wanted.resize(m_model.columnCount());
    for (int column = 0; column < m_wanted.size(); ++column) {
        const QString title = m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        int widest = m_table.fontMetrics().horizontalAdvance(title) + sortArrow;
        for (int row = first; row < end; ++row) {
            const QModelIndex cell = m_model.index(row, column);
            if (!m_model.isHead(row))
                widest = std::max(widest, QFontMetrics(cell.data(Qt::FontRole).value<QFont>())
                                              .horizontalAdvance(cell.data().toString().left(100)));
        }
        widest = column == 0 ? std::min(widest, 70 * digit) + ResultDelegate::indent
                             : std::min(widest, 36 * digit);
        m_wanted[column] = std::max(m_wanted[column], widest + padding);
    }
}

void ColumnFitter::fit()
{
    if (m_isDragged || m_wanted.size() != m_model.columnCount())
        return;
    const int digit = m_table.fontMetrics().horizontalAdvance(u'0');
    const int room = m_table.viewport()->width();
    const auto sumOf = [](const QList<int> &widths, qsizetype count) {
        return std::accumulate(widths.begin(), widths.begin() + count, 0);
    };
    QList<int> least = m_wanted;
    for (int column = 0; column < least.size(); ++column) {
        if (!isNumericFact(m_model.subjectAt(column)))
            least[column] = std::min(least[column], (column == 0 ? 40 : 17) * digit);
    }
    qsizetype shown = least.size();
    while (shown > 2 && sumOf(least, shown) > room && !m_search.hasChosenColumns())
        --shown;
    const int wanted = sumOf(m_wanted, shown);
    const int needed = sumOf(least, shown);
    int rest = room;
    for (int column = int(least.size()) - 1; column >= 0; --column) {
        m_table.setColumnHidden(column, column >= shown);
        if (column >= shown)
            continue;
        int width = least[column];
        if (wanted <= room)
            width = m_wanted[column] + (room - wanted) / int(shown);
        else if (needed < room)
            width += (m_wanted[column] - least[column]) * (room - needed) / (wanted - needed);
        m_table.setColumnWidth(column, column == 0 ? std::max(width, rest) : width);
        rest -= width;
    }
}

} // namespace etcdscope
