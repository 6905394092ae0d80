// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/restoremodel.h"

#include "core/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/linecache.h"
#include "ui/values/linetext.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"

#include <QGuiApplication>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

bool isTickable(const PastChange &change)
{
    return change.rollback && change.kind != PastChange::Kind::MaybeCreated;
}

std::optional<QByteArray> valueOfSide(const std::optional<Entry> &entry)
{
    return entry ? std::optional(entry->value) : std::nullopt;
}

} // namespace

RestoreModel::RestoreModel(const Preferences &preferences, const RevisionClock &clock, QObject *parent)
    : QAbstractTableModel(parent)
    , m_preferences(preferences)
    , m_clock(clock)
    , m_lines(new LineCache(this))
{
    connect(m_lines, &LineCache::lineDecoded, this, [this] {
        emit dataChanged(index(0, ThenColumn), index(rowCount() - 1, NowColumn), {Qt::DisplayRole});
    });
}

Encoding RestoreModel::encodingOf(const QByteArray &key) const
{
    return m_preferences.rules().ruleOf(key).encoding;
}

void RestoreModel::setChanges(const QList<PastChange> &changes)
{
    m_lines->clear();
    m_all = changes;
    m_ticked.clear();
    for (const PastChange &change : changes) {
        if (change.rollback && change.then && m_byHand.value(change.key, m_ticksAll))
            m_ticked.insert(change.key);
    }
    showRows();
}

void RestoreModel::setFilter(const TextFilter &filter, bool showsLeased)
{
    m_filter = filter;
    m_showsLeased = showsLeased;
    showRows();
}

void RestoreModel::showRows()
{
    beginResetModel();
    m_changes = m_all;
    m_changes.removeIf([this](const PastChange &change) {
        return (change.isLeased && !m_showsLeased) || !m_filter.matches(change.key);
    });
    endResetModel();
}

qsizetype RestoreModel::tickableCount() const
{
    return std::ranges::count_if(m_changes, isTickable);
}

StagedChanges RestoreModel::ticked() const
{
    StagedChanges chosen;
    for (const PastChange &change : m_changes) {
        if (m_ticked.contains(change.key))
            chosen += change.rollback;
    }
    return chosen;
}

void RestoreModel::tickAll(bool isOn)
{
    m_ticksAll = isOn;
    m_byHand.clear();
    m_ticked.clear();
    for (const PastChange &change : std::as_const(m_changes)) {
        if (isTickable(change) && isOn)
            m_ticked.insert(change.key);
    }
    if (!m_changes.isEmpty())
        emit dataChanged(index(0, KeyColumn), index(rowCount() - 1, KeyColumn), {Qt::CheckStateRole});
}

QString RestoreModel::markOf(const PastChange &change)
{
    switch (change.kind) {
    case PastChange::Kind::Created:
        return tr("+ created");
    case PastChange::Kind::Changed:
        return change.then ? tr("~ changed") : tr("~ written, old value unknown");
    case PastChange::Kind::Deleted:
        return change.then ? tr("− deleted") : tr("− deleted, old value unknown");
    case PastChange::Kind::MaybeCreated:
        return tr("? may have existed before");
    }
    return {};
}

Qt::ItemFlags RestoreModel::flags(const QModelIndex &index) const
{
    return QAbstractTableModel::flags(index).setFlag(
        Qt::ItemIsUserCheckable, index.column() == KeyColumn && m_changes[index.row()].rollback);
}

QString RestoreModel::valueText(const PastChange &change, bool isThen) const
{
    const std::optional<Entry> &side = isThen ? change.then : change.now;
    if (!side)
        return isThen && !change.isOldValueKnown() ? tr("(unknown)") : QStringLiteral("–");
    const ChangeLine line = m_lines->line({.id = change.key,
                                           .before = valueOfSide(change.now),
                                           .after = valueOfSide(change.then),
                                           .encoding = encodingOf(change.key)});
    const QString value = isThen ? LineText::after(line) : LineText::before(line);
    if (!change.then || change.then->lease == (change.now ? change.now->lease : KeyLease()))
        return value;
    const qint64 lease = side->lease.stored();
    return tr("%1 · %2", "a lease, a value")
        .arg(lease != 0 ? tr("lease …%1").arg(leaseText(lease).right(5)) : tr("no lease"), value);
}

QString RestoreModel::cellText(const PastChange &change, int column) const
{
    if (column != WrittenColumn)
        return valueText(change, column == ThenColumn);
    return change.now
               ? withRevisionTime(formatNumber(change.now->modRevision), &m_clock, change.now->modRevision)
               : QStringLiteral("–");
}

QVariant RestoreModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const PastChange &change = m_changes[index.row()];
    if (role == Qt::FontRole)
        return index.column() == WrittenColumn ? QVariant() : monospaceFont();
    if (index.column() != KeyColumn) {
        if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole)
            return {};
        const QString text = cellText(change, index.column());
        return role == Qt::ToolTipRole ? plainToolTip(text) : text;
    }
    const QString mark = markOf(change);
    const bool isCreated = change.kind == PastChange::Kind::Created;
    switch (role) {
    case Qt::DisplayRole:
        return QString(mark.first(2) + shortName(change.key));
    case Qt::ToolTipRole:
        return plainToolTip(data(index, Qt::AccessibleTextRole).toString());
    case Qt::AccessibleTextRole:
        return tr("%1 %2", "a key, what has happened to it").arg(shortName(change.key), mark);
    case Qt::ForegroundRole:
        if (!isCreated && change.kind != PastChange::Kind::Deleted)
            return {};
        return toneText(QGuiApplication::palette(), isCreated ? Tone::Added : Tone::Removed);
    case Qt::CheckStateRole:
        if (!change.rollback)
            return {};
        return m_ticked.contains(change.key) ? Qt::Checked : Qt::Unchecked;
    default:
        return {};
    }
}

bool RestoreModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    const QByteArray &key = m_changes.at(index.row()).key;
    m_byHand[key] = value.toInt() == Qt::Checked;
    if (m_byHand[key])
        m_ticked.insert(key);
    else
        m_ticked.remove(key);
    emit dataChanged(index, index, {role});
    return true;
}

QVariant RestoreModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
               ? QStringList{tr("Key"), tr("Then"), tr("Now"), tr("Last Write")}.value(section)
               : QVariant();
}

} // namespace etcdscope
