// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/rowmodel.h"

#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

#include <set>

namespace etcdscope {

RowModel::RowModel(KeySpace &keys, QObject *parent)
    : QAbstractTableModel(parent)
    , m_keys(keys)
    , m_leases(keys.leases() && keys.leases()->countsDown() ? std::make_unique<LeaseTimes>(*keys.leases())
                                                            : nullptr)
{
    if (m_leases)
        connect(m_leases.get(), &LeaseTimes::changed, this, [this] {
            if (m_rows > 0)
                emit dataChanged(index(0, 0), index(m_rows - 1, columnCount() - 1));
        });
}

void RowModel::resetRows(int count, const std::function<void()> &take)
{
    beginResetModel();
    take();
    m_rows = count;
    endResetModel();
}

void RowModel::updateRows(int count, bool keepsPlaces, const std::function<void()> &take)
{
    if (count > m_rows) {
        beginInsertRows({}, m_rows, count - 1);
        m_rows = count;
        endInsertRows();
    }
    if (keepsPlaces) {
        take();
    } else {
        emit rowsAboutToMove();
        emit layoutAboutToBeChanged({}, VerticalSortHint);
        const QModelIndexList from = persistentIndexList();
        QByteArrayList keys;
        for (const QModelIndex &old : from)
            keys += keyAt(old.row());
        take();
        QModelIndexList to;
        for (qsizetype i = 0; i < from.size(); ++i)
            to += index(rowOfKey(keys[i]), from[i].column());
        changePersistentIndexList(from, to);
        emit layoutChanged({}, VerticalSortHint);
    }
    if (count < m_rows) {
        beginRemoveRows({}, count, m_rows - 1);
        m_rows = count;
        endRemoveRows();
    }
    if (count > 0)
        emit dataChanged(index(0, 0), index(count - 1, columnCount() - 1));
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

void RowModel::requestLeaseTimes(int first, int last)
{
    std::set<qint64> leases;
    for (int i = first; i <= last; ++i) {
        if (const Entry *const entry = entryAt(i); entry && entry->lease != 0)
            leases.insert(entry->lease.idIfKnown());
    }
    if (m_leases)
        m_leases->follow(leases);
}

QString RowModel::timeLeft(const Entry &entry) const
{
    if (entry.lease != 0 && (!m_keys.store().features().changes || !m_keys.leases()))
        return tr("not known", "the time left of a key in a snapshot");
    if (entry.lease != 0) {
        const LeaseCountdown *const time = m_leases ? m_leases->find(entry.lease.idIfKnown()) : nullptr;
        return time ? timeLeftText(time->ends - steadyNow()) : QStringLiteral("…");
    }
    const auto place = m_keys.index().find(entry.key);
    const qint64 expires = place ? m_keys.index().row(*place).expires : 0;
    return expires != 0 ? timeLeftText(expires - steadyNow()) : QString();
}

bool RowModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::EditRole || !flags(index).testFlag(Qt::ItemIsEditable))
        return false;
    emit cellEdited(index, value.toString());
    return true;
}

} // namespace etcdscope
