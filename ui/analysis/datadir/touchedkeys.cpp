// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/touchedkeys.h"

#include "ui/text/keytext.h"
#include "ui/widgets/plaintext.h"

#include <QGuiApplication>

#include <utility>

namespace etcdscope {

TouchedKeys::TouchedKeys(std::shared_ptr<const MemberFiles> files, QObject *parent)
    : QAbstractTableModel(parent)
    , m_files(std::move(files))
{
}

void TouchedKeys::setKeys(qsizetype logRow, std::vector<RowKeys::Key> keys)
{
    beginResetModel();
    m_logRow = logRow;
    m_keys = std::move(keys);
    resetTicks();
    endResetModel();
}

void TouchedKeys::setShowsPreviousValues(bool wantsFormer)
{
    m_wantsFormer = wantsFormer;
    resetTicks();
    emitAllDataChanged();
}

void TouchedKeys::setPreviousValue(int row, const FormerValue &former)
{
    m_keys[size_t(row)].former = former;
    emit dataChanged(index(row, 0), index(row, columnCount() - 1));
}

void TouchedKeys::resetTicks()
{
    m_ticks.resize(m_keys.size());
    for (size_t i = 0; i < m_keys.size(); ++i) {
        const FoundValue found = valueAt(int(i));
        m_ticks[i] = found.value && found.isCertain && m_keys[i].touch.mayHaveTakenEffect();
    }
}

void TouchedKeys::tickAll(bool isTicked)
{
    for (size_t i = 0; i < m_keys.size(); ++i)
        m_ticks[i] = isTicked && m_keys[i].touch.mayHaveTakenEffect() && valueAt(int(i)).value;
    emitAllDataChanged();
}

void TouchedKeys::emitAllDataChanged()
{
    if (!m_keys.empty())
        emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

FoundValue TouchedKeys::valueAt(int row) const
{
    return FoundValue::of(*m_files, m_logRow, m_keys[size_t(row)], m_wantsFormer);
}

QList<RecoveredKey> TouchedKeys::recoveredKeys(bool needsTick) const
{
    QList<RecoveredKey> keys;
    for (size_t i = 0; i < m_keys.size(); ++i) {
        if (const FoundValue found = m_ticks[i] || !needsTick ? valueAt(int(i)) : FoundValue(); found.value)
            keys += RecoveredKey{m_keys[i].touch.key, *found.value, !found.isCertain, found.hasLease};
    }
    return keys;
}

int TouchedKeys::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_keys.size());
}

int TouchedKeys::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : 3;
}

Qt::ItemFlags TouchedKeys::flags(const QModelIndex &index) const
{
    const bool hasTick = index.isValid() && index.column() == 0 && valueAt(index.row()).value;
    return QAbstractTableModel::flags(index) | (hasTick ? Qt::ItemIsUserCheckable : Qt::NoItemFlags);
}

QVariant TouchedKeys::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    if (index.column() == 0 && role == Qt::CheckStateRole)
        return int(m_ticks[size_t(index.row())] ? Qt::Checked : Qt::Unchecked);
    if (index.column() == 0 && role == Qt::FontRole)
        return monospaceFont();
    const RowKeys::Key &key = m_keys[size_t(index.row())];
    const ListCell cell = index.column() == 0   ? ListCell{.text = shortName(key.touch.key)}
                          : index.column() == 1 ? ListCell{.text = RequestPaneText::operationText(key.touch)}
                                                : RequestPaneText::keyStatus(key, valueAt(index.row()));
    if (role == Qt::DisplayRole || role == Qt::AccessibleTextRole)
        return cell.text;
    if (role == Qt::ToolTipRole)
        return plainToolTip(cell.toolTip.isEmpty() ? cell.text : cell.toolTip);
    if (role == Qt::ForegroundRole && cell.tone)
        return toneText(QGuiApplication::palette(), *cell.tone);
    return {};
}

bool TouchedKeys::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !(flags(index) & Qt::ItemIsUserCheckable))
        return false;
    m_ticks[size_t(index.row())] = value.toInt() == Qt::Checked;
    emit dataChanged(index, index);
    return true;
}

QVariant TouchedKeys::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Key"), tr("Operation"), tr("Status")}.value(section);
}

} // namespace etcdscope
