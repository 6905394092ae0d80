// SPDX-License-Identifier: Apache-2.0
#include "core/models/valuematches.h"

#include "core/base/printable.h"
#include "core/models/keytreemodel.h"
#include "core/models/markedtext.h"
#include "core/models/searchresults.h"

#include <algorithm>

namespace etcdscope {

ValueMatches::ValueMatches(QuerySearch &search, QObject *parent)
    : QAbstractTableModel(parent)
    , m_search(search)
{
    connect(&search, &QuerySearch::progressed, this, &ValueMatches::follow);
}

void ValueMatches::start(QueryText text, const FormatRules &rules)
{
    if (text.isEmpty() && m_search.state() == QuerySearch::State::Idle)
        return;
    text.inValues = true;
    text.isLiteral = true;
    if (text.pattern.kind == KeyPattern::Kind::Fuzzy)
        text.pattern.kind = KeyPattern::Kind::Substring; // in a long text nearly everything would match
    beginResetModel();
    m_keys.clear();
    endResetModel();
    m_search.start(Query(text), rules, {.columns = {{QuerySubject::Kind::Size}}});
}

/// A reset costs a view its layout, so rows that come at the end are inserted.
void ValueMatches::follow()
{
    QByteArrayList keys;
    for (qint64 row = 0; row < std::min<qint64>(m_search.rowCount(), maxRows); ++row)
        keys.append(m_search.row(row).key);
    if (keys.size() < m_keys.size() || keys.first(m_keys.size()) != m_keys) {
        beginResetModel();
        m_keys = keys;
        endResetModel();
        return;
    }
    if (keys.size() > m_keys.size()) {
        beginInsertRows({}, int(m_keys.size()), int(keys.size()) - 1);
        m_keys = keys;
        endInsertRows();
    }
    if (!m_keys.isEmpty())
        emit dataChanged(index(0, ValueColumn), index(rowCount() - 1, SizeColumn));
}

int ValueMatches::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_keys.size());
}

int ValueMatches::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ValueMatches::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const QByteArray &key = m_keys[index.row()];
    const bool isText = role == Qt::DisplayRole || role == Qt::AccessibleTextRole;
    if (role == Qt::TextAlignmentRole)
        return int((index.column() == SizeColumn ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    if (role == KeyTreeModel::KeyBytesRole)
        return key;
    if (index.column() == KeyColumn)
        return isText ? QVariant(printable(key)) : QVariant();
    if ((!isText && role != SearchResults::MarksRole) || index.row() >= m_search.rowCount())
        return {};
    const QueryRow row = m_search.row(index.row());
    if (row.key != key || !row.cells || row.cells->empty())
        return {};
    if (index.column() == SizeColumn)
        return isText && row.cells->front().text ? QVariant(row.cells->front().text->toLongLong())
                                                 : QVariant();
    const MarkedText excerpt = markedValue(row.excerpt.text, row.excerpt.marks);
    return isText ? QVariant(excerpt.text) : QVariant::fromValue(excerpt.marks);
}

} // namespace etcdscope
