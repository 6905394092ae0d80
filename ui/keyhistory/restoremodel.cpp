// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/restoremodel.h"

#include "core/preferences/preferences.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/linecache.h"
#include "ui/values/linetext.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QGuiApplication>
#include <QStringList>

namespace etcdscope {

RestoreModel::RestoreModel(const Preferences &preferences, QObject *parent)
    : QAbstractTableModel(parent)
    , m_preferences(preferences)
    , m_lines(new LineCache(this))
{
    connect(m_lines, &LineCache::decoded, this, [this] {
        emit dataChanged(index(0, ThenColumn), index(rowCount() - 1, NowColumn), {Qt::DisplayRole});
    });
}

Encoding RestoreModel::encodingOf(const QByteArray &key) const
{
    return m_preferences.rules().ruleOf(key).encoding;
}

void RestoreModel::setChanges(const StagedChanges &changes)
{
    beginResetModel();
    m_lines->clear();
    m_changes = changes;
    m_ticks.clear();
    for (const SharedChange &change : changes)
        m_ticks += change->write.wanted != Write::Wanted::Gone &&
                   m_byHand.value(change->write.key, m_rule(change->write));
    endResetModel();
}

StagedChanges RestoreModel::ticked() const
{
    StagedChanges chosen;
    for (qsizetype i = 0; i < m_changes.size(); ++i) {
        if (m_ticks[i])
            chosen += m_changes[i];
    }
    return chosen;
}

void RestoreModel::tickIf(const std::function<bool(const Write &)> &test)
{
    m_rule = test;
    m_byHand.clear();
    for (qsizetype i = 0; i < m_changes.size(); ++i)
        m_ticks[i] = test(m_changes.at(i)->write);
    if (!m_changes.isEmpty())
        emit dataChanged(index(0, KeyColumn), index(rowCount() - 1, KeyColumn), {Qt::CheckStateRole});
}

QString RestoreModel::markOf(const Write &write)
{
    if (write.wanted == Write::Wanted::Gone)
        return tr("− would be deleted");
    if (!write.expected)
        return tr("+ would be restored");
    return write.leaseAfter() == write.expected->lease ? tr("~ would change")
           : write.leaseAfter() == 0                   ? tr("~ would lose its lease")
                                                       : tr("~ would get its previous lease");
}

QString RestoreModel::markOf(const QByteArray &key, bool isFolder) const
{
    if (!isFolder) {
        const SharedChange change = changeOf(m_changes, key);
        return change ? markOf(change->write) : QString();
    }
    const QByteArray end = prefixSuccessor(key);
    const qsizetype count =
        (end.isEmpty() ? m_changes.size() : placeOf(m_changes, end)) - placeOf(m_changes, key);
    return count == 0 ? QString() : tr("%Ln difference(s)", nullptr, int(count));
}

Qt::ItemFlags RestoreModel::flags(const QModelIndex &index) const
{
    return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, index.column() == KeyColumn);
}

QString RestoreModel::valueText(const Write &write, bool isThen) const
{
    const bool isGone = write.wanted == Write::Wanted::Gone;
    if (isThen ? isGone : !write.expected)
        return QStringLiteral("–");
    const ChangeLine line =
        m_lines->line({.id = write.key,
                       .before = write.expected ? std::optional(write.expected->value) : std::nullopt,
                       .after = write.valueAfter(),
                       .encoding = encodingOf(write.key)});
    const QString value = isThen ? LineText::after(line) : LineText::before(line);
    const qint64 leaseNow = write.expected ? write.expected->lease.stored() : 0;
    if (isGone || write.leaseAfter() == leaseNow)
        return value;
    const qint64 lease = isThen ? write.leaseAfter() : leaseNow;
    return tr("%1 · %2", "a lease, a value")
        .arg(lease != 0 ? tr("lease …%1").arg(leaseText(lease).right(5)) : tr("no lease"), value);
}

QVariant RestoreModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Write &write = m_changes[index.row()]->write;
    const bool isGone = write.wanted == Write::Wanted::Gone;
    if (role == Qt::FontRole)
        return monospaceFont();
    if (index.column() != KeyColumn) {
        if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole)
            return {};
        const QString text = valueText(write, index.column() == ThenColumn);
        return role == Qt::ToolTipRole ? plainToolTip(text) : text;
    }
    switch (role) {
    case Qt::DisplayRole:
        return (isGone           ? QStringLiteral("− ")
                : write.expected ? QStringLiteral("~ ")
                                 : QStringLiteral("+ ")) +
               shortName(write.key);
    case Qt::ToolTipRole:
        return plainToolTip(data(index, Qt::AccessibleTextRole).toString());
    case Qt::AccessibleTextRole:
        return tr("%1 %2", "a key, what restoring does to it").arg(shortName(write.key), markOf(write));
    case Qt::ForegroundRole:
        return isGone || !write.expected
                   ? toneText(QGuiApplication::palette(), isGone ? Tone::Removed : Tone::Added)
                   : QVariant();
    case Qt::CheckStateRole:
        return m_ticks[index.row()] ? Qt::Checked : Qt::Unchecked;
    default:
        return {};
    }
}

bool RestoreModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || index.column() != KeyColumn)
        return false;
    m_ticks[index.row()] = value.toInt() == Qt::Checked;
    m_byHand[m_changes.at(index.row())->write.key] = m_ticks[index.row()];
    emit dataChanged(index, index, {role});
    return true;
}

QVariant RestoreModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
               ? QStringList{tr("Key"), tr("Then"), tr("Now")}.value(section)
               : QVariant();
}

} // namespace etcdscope
