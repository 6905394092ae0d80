// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resultmodel.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/keybatches.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/menubutton.h"

#include <QMenu>

namespace etcdscope {

ResultModel::ResultModel(KeySpace &keys, QObject *parent)
    : QAbstractTableModel(parent)
    , m_keys(keys)
{
}

int ResultModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_rows;
}

void ResultModel::setRowCount(int rows)
{
    if (rows > m_rows) {
        beginInsertRows({}, m_rows, rows - 1);
        m_rows = rows;
        endInsertRows();
    } else if (rows < m_rows) {
        beginRemoveRows({}, rows, m_rows - 1);
        m_rows = rows;
        endRemoveRows();
    }
}

void ResultModel::emitChanged()
{
    if (m_rows > 0)
        emit dataChanged(index(0, 0), index(m_rows - 1, columnCount() - 1));
    emit changed();
}

QVariant ResultModel::keyData(const QModelIndex &index, int role) const
{
    switch (role) {
    case KeyTreeModel::KeyBytesRole:
        return keyAt(index.row());
    case KeyTreeModel::DraftRole:
        return m_keys.drafts().contains(keyAt(index.row()));
    case KeyTreeModel::StagedRole:
        return int(KeyTreeModel::stagedIn(m_keys.stage(), keyAt(index.row()), false));
    case KeyTreeModel::RecentRole: {
        const Position since = m_keys.feed().recentSince();
        const auto item = since.isValid() ? indexedItem(m_keys.index(), keyAt(index.row())) : std::nullopt;
        return item && item->modRevision > since.value;
    }
    case Qt::AccessibleDescriptionRole:
        return index.column() == 0 ? KeyTreeDelegate::stateText(index) : QString();
    default:
        return {};
    }
}

QString ResultModel::withSortArrow(const QString &title, int column) const
{
    if (column != sortOrder().column)
        return title;
    return title + sortArrow(sortOrder().isDescending ? Qt::DescendingOrder : Qt::AscendingOrder);
}

void ResultModel::addSortMenu(QMenu &menu)
{
    QMenu &choices = *menu.addMenu(tr("Sort By"));
    const Order current = sortOrder();
    for (int column = 0; column < columnCount(); ++column)
        addChoice(choices, headerData(column, Qt::Horizontal, Qt::AccessibleTextRole).toString(),
                  column == current.column, [this, column] { sortBy(column); });
    choices.addSeparator();
    addChoice(choices, tr("Descending"), current.isDescending, [this] {
        if (sortOrder().column < 0)
            sortBy(0);
        sortBy(sortOrder().column);
    });
}

} // namespace etcdscope
