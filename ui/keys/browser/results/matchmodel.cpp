// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/matchmodel.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/edit/values/linetext.h"
#include "ui/keys/browser/search/resultcolumns.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QFont>

#include <algorithm>

namespace etcdscope {

namespace {

QuerySubject::Kind subjectOfMatchColumn(int column)
{
    return column == MatchModel::KeyColumn ? QuerySubject::Kind::Key : QuerySubject::Kind::Value;
}

} // namespace

MatchModel::MatchModel(KeySpace &keys, SearchResults &results, QObject *parent)
    : ResultModel(keys, parent)
    , m_results(results)
{
    connect(&results, &SearchResults::aboutToChangeRows, this, &MatchModel::aboutToChange);
    connect(&results, &SearchResults::rowsChanged, this, &MatchModel::updateRows);
    connect(&results, &SearchResults::searchRestarted, this, [this] {
        m_longestName = 0;
        emit searchRestarted();
    });
}

void MatchModel::updateRows()
{
    constexpr int measuredRows = 50;
    setRowCount(m_results.rowCount());
    for (int row = 0; m_results.hasMatches() && row < std::min(measuredRows, rowCount()); ++row)
        m_longestName = std::max(m_longestName, int(keyAt(row).size()));
    emitChanged();
}

QByteArray MatchModel::keyAt(int row) const
{
    return m_results.keyAt(row);
}

int MatchModel::rowOf(const Mark &mark) const
{
    return m_results.rowOf(mark.id);
}

void MatchModel::setVisibleRows(int first, int last)
{
    m_results.setVisibleRows(first, last);
}

bool MatchModel::showsValues() const
{
    return m_results.showsValues();
}

ResultModel::Order MatchModel::sortOrder() const
{
    const std::optional<QueryLayout> &layout = m_results.order();
    if (!layout)
        return {};
    return {layout->sortedBy.kind == QuerySubject::Kind::Key ? KeyColumn : ValueColumn, layout->isDescending};
}

void MatchModel::sortBy(int column)
{
    m_results.sortBy(subjectOfMatchColumn(column), column == sortOrder().column && !sortOrder().isDescending);
}

/// The key column gets half of the width. Long names get more, but the value column keeps a minimum.
void MatchModel::setColumnRules(ColumnPolicy &columns, int width) const
{
    constexpr int minValueWidth = 12;
    constexpr int namePadding = 5; // for the indent and the dot of an unsaved edit
    if (!m_results.hasMatches() && rowCount() > 0)
        return; // the rows are still from the previous search, so keep the column widths
    const int nameWidth = std::max(width / 2, std::min(m_longestName + namePadding, width - minValueWidth));
    const bool hasValues = m_results.showsValues();
    columns.setRules({{.min = nameWidth, .max = hasValues ? 0 : ColumnRule::unlimited},
                      {.min = minValueWidth - 2, .max = ColumnRule::unlimited, .isWanted = hasValues}});
}

int MatchModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

MarkedText MatchModel::textOf(const QModelIndex &index) const
{
    const QByteArray key = keyAt(index.row());
    if (index.column() == KeyColumn)
        return m_results.markedName(key);
    const QueryRow row = m_results.valueOf(key);
    return row.preview ? MarkedText{LineText::value(*row.preview)}
                       : markedValue(row.excerpt.text, row.excerpt.marks);
}

QVariant MatchModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const QByteArray key = keyAt(index.row());
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return index.column() == KeyColumn ? printable(key) : textOf(index).text;
    case Qt::ToolTipRole: {
        constexpr qsizetype maxLength = 1'000;
        const QString state = keyData(index, Qt::AccessibleDescriptionRole).toString();
        return plainToolTip(QString(textOf(index).text.left(maxLength) + u'\n' + state).trimmed());
    }
    case MarksRole:
        return QVariant::fromValue(textOf(index).marks);
    case MutedLengthRole:
        return int(index.column() == KeyColumn
                       ? printable(key.first(directorySize(key, keys().index().separator()))).size()
                       : textOf(index).text.size());
    case Qt::FontRole: {
        QFont font = monospaceFont();
        font.setItalic(!keys().feed().isComplete() && !keys().index().find(key)); // italic = not loaded
        return font;
    }
    default:
        return keyData(index, role);
    }
}

QVariant MatchModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || (role != Qt::DisplayRole && role != Qt::AccessibleTextRole))
        return {};
    const QString title = subjectTitle({subjectOfMatchColumn(section)});
    return role == Qt::DisplayRole ? withSortArrow(title, section) : title;
}

} // namespace etcdscope
