// SPDX-License-Identifier: Apache-2.0
//
// What the cells and heads of KeyTreeModel say. Its rows and their changes are in keytreemodel.cpp.
#include "core/base/printable.h"
#include "core/edit/writes/stage/stage.h"
#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"

namespace etcdscope {

namespace {

bool isEmptyName(const KeyIndex::Row &row)
{
    // The label of a directory with an empty name is its separator alone.
    return row.label.size() == (row.isDirectory() ? 1 : 0);
}

QString name(const KeyIndex::Row &row)
{
    const QString text = printable(row.label);
    return isEmptyName(row) ? QStringLiteral("\"\"") + text : text;
}

Qt::Alignment alignmentOf(int column)
{
    const bool isText = column == KeyTreeModel::NameColumn || column == KeyTreeModel::ValueColumn;
    return (isText ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter;
}

QVariant unlessZero(qint64 number)
{
    return number != 0 ? QVariant(qlonglong(number)) : QVariant();
}

} // namespace

/// None while directories are unread, of which nobody has said how much they hold.
QVariant KeyTreeModel::count(DirectoryId directory) const
{
    return m_index.unreadCount() > 0 ? QVariant() : QVariant(qlonglong(m_index.keyCount(directory)));
}

KeyLease KeyTreeModel::lease(RowRef at) const
{
    return m_details ? m_details->lease(at) : m_index.row(at).lease;
}

qint64 KeyTreeModel::expires(RowRef at) const
{
    const auto *const time = m_details ? m_details->leaseTime(lease(at).idIfKnown()) : nullptr;
    return time ? time->ends : m_index.row(at).expires;
}

QVariant KeyTreeModel::valueFact(RowRef at, int role) const
{
    const auto *const value = m_details ? m_details->value(m_index.key(at)) : nullptr;
    if (!value)
        return {};
    if (role == Qt::DisplayRole)
        return value->line;
    return role == SizeRole ? QVariant(qlonglong(value->size)) : QVariant(value->begin);
}

QVariant KeyTreeModel::cell(RowRef at, const KeyIndex::Row &row, int column) const
{
    switch (column) {
    case NameColumn:
        if (const QString typed = typedName(at); !typed.isEmpty())
            return typed;
        return name(row);
    case ValueColumn:
        return row.isDirectory() ? QVariant() : valueFact(at, Qt::DisplayRole);
    case SizeColumn:
        return row.isDirectory() ? QVariant() : valueFact(at, SizeRole);
    case ExpiresColumn:
        return unlessZero(expires(at));
    case VersionColumn:
        return unlessZero(row.version);
    case RevisionColumn:
        return unlessZero(row.modRevision);
    case LeaseColumn:
        return unlessZero(lease(at).stored());
    default:
        return {};
    }
}

QVariant KeyTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const RowRef at = rowAt(index);
    if (const StagedRow *const staged = stagedRow(at))
        return stagedData(index, *staged, role);
    const KeyIndex::Row row = m_index.row(at);
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return cell(at, row, index.column());
    case Qt::TextAlignmentRole:
        return int(alignmentOf(index.column()));
    case KeyBytesRole:
        return m_index.key(at);
    case IsDirectoryRole:
        return row.isDirectory();
    case IsExplicitRole:
        return row.isExplicit;
    case CountRole:
        return row.isDirectory() ? count(row.directory) : QVariant();
    case VersionRole:
        return qlonglong(row.version);
    case LeaseRole:
        return qlonglong(lease(at).stored());
    case ExpiresRole:
        return qlonglong(expires(at));
    case RecentRole:
        return row.modRevision > m_recentSince;
    case GoingRole:
        return row.isGoing;
    case StagedRole:
        return int(m_stage && !m_stage->changes().isEmpty()
                       ? stagedIn(*m_stage, m_index.key(at), row.isDirectory())
                       : NotStaged);
    case MarkRole: {
        QStringList marks{m_appNames && row.isDirectory() ? m_appNames(index) : QString(),
                          m_marks ? m_marks(m_index.key(at), row.isDirectory()) : QString()};
        marks.removeAll(QString());
        return marks.join(QStringLiteral(" · "));
    }
    case DraftRole:
        if (row.isDirectory())
            return m_hasDraftBelow && m_hasDraftBelow(m_index.key(at));
        return m_hasDraft && m_hasDraft(m_index.key(at));
    case ValueRole:
    case SizeRole:
        return row.isDirectory() ? QVariant() : valueFact(at, role);
    case LifetimeRole: {
        const auto *const time = m_details ? m_details->leaseTime(lease(at).idIfKnown()) : nullptr;
        return qlonglong(time ? time->granted : 0);
    }
    default:
        return {};
    }
}

QVariant KeyTreeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount)
        return {};
    if (role == Qt::DisplayRole)
        return m_headers[size_t(section)];
    if (role == Qt::TextAlignmentRole)
        return int(alignmentOf(section));
    return {};
}

bool KeyTreeModel::setHeaderData(int section, Qt::Orientation orientation, const QVariant &value, int role)
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount ||
        (role != Qt::DisplayRole && role != Qt::EditRole))
        return false;
    m_headers[size_t(section)] = value;
    emit headerDataChanged(orientation, section, section);
    return true;
}

KeyTreeModel::Staged KeyTreeModel::stagedIn(const Stage &stage, const QByteArray &key, bool isDirectory)
{
    if (isDirectory)
        return stage.hasBelow(key) ? StagedWrite : NotStaged;
    const SharedChange change = stage.find(key);
    return !change ? NotStaged : change->write.wanted == Write::Wanted::Gone ? StagedDeletion : StagedWrite;
}

} // namespace etcdscope
