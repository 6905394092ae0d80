// SPDX-License-Identifier: Apache-2.0
#include "ui/keyhistory/historymodel.h"

#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/linecache.h"
#include "ui/values/linetext.h"
#include "ui/widgets/listhabits.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"

#include <QDateTime>
#include <QGuiApplication>

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

namespace {

using Source = KeyVersion::Source;
using enum PastValue::State;

QString leaseChangeText(const PastValue &before, const PastValue &after)
{
    if (!before.lease.isKnown() || !after.lease.isKnown() || before.lease == after.lease)
        return {};
    if (!before.bytes)
        return HistoryModel::tr("with a lease");
    if (before.lease == 0)
        return HistoryModel::tr("lease added");
    return after.lease == 0 ? HistoryModel::tr("lease removed") : HistoryModel::tr("another lease");
}

QString originText(const KeyVersion &version)
{
    if (version.isOwn)
        return HistoryModel::tr("by you");
    if (version.source == Source::Log)
        return HistoryModel::tr("in the WAL");
    return version.source == Source::Journal ? HistoryModel::tr("local copy") : QString();
}

} // namespace

HistoryModel::HistoryModel(KeySpace &keys, Scope scope, QObject *parent)
    : QAbstractTableModel(parent)
    , m_keys(keys)
    , m_scope(scope)
    , m_values(new PastValues(keys.store(), this))
    , m_lines(new LineCache(this))
{
    connect(m_values, &PastValues::valuesRead, this, &HistoryModel::valuesRead);
    connect(&keys.deletions(), &DeletionCauses::causeFound, this, &HistoryModel::valuesRead);
    connect(this, &HistoryModel::valuesRead, this, &HistoryModel::updateCells);
    connect(m_lines, &LineCache::lineDecoded, this, &HistoryModel::updateCells);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        if (m_keys.feed().state() != LiveFeed::State::Live)
            return;
        m_values->clear(); // what has failed while the cluster was away is read again
        emit valuesRead();
    });
}

void HistoryModel::reset(const QByteArray &folder, LogReader readLog)
{
    m_folder = folder;
    m_readLog = std::move(readLog);
    m_values->clear();
    setVersions({});
}

std::deque<KeyVersion> HistoryModel::withHeadings(const VersionRefs &versions) const
{
    std::deque<KeyVersion> rows;
    qint64 count = 0;
    for (size_t i = 0; i < versions.size(); ++i) {
        const KeyVersion &version = versions[i];
        const bool isLast = i + 1 == versions.size() || versions[i + 1].get().revision != version.revision;
        rows.push_back(version);
        if (++count > 1 && isLast && m_scope == Scope::Folder)
            rows.push_back({.revision = version.revision, .version = count, .time = version.time});
        count = isLast ? 0 : count;
    }
    return rows;
}

void HistoryModel::setVersions(const VersionRefs &versions)
{
    beginResetModel();
    m_rows.clear(); // the new rows can then reuse the memory, which is faster than fresh pages
    m_rows = withHeadings(versions);
    m_logged.clear();
    m_lines->clear();
    endResetModel();
}

void HistoryModel::addNewer(const VersionRefs &versions)
{
    std::deque<KeyVersion> rows = withHeadings(versions);
    if (rows.empty())
        return;
    beginInsertRows({}, 0, int(rows.size()) - 1);
    std::ranges::move(rows, std::back_inserter(m_rows));
    endInsertRows();
}

void HistoryModel::updateCells()
{
    if (!m_rows.empty())
        emit dataChanged(index(0, TimeColumn), index(rowCount() - 1, ChangeColumn), {Qt::DisplayRole});
}

int HistoryModel::rowOf(const KeyVersion &version) const
{
    const auto found = std::find_if(m_rows.rbegin(), m_rows.rend(), [&version](const KeyVersion &one) {
        return one.revision == version.revision && one.key == version.key &&
               (one.revision > 0 || one.logStep == version.logStep);
    });
    return found == m_rows.rend() ? -1 : int(found - m_rows.rbegin());
}

int HistoryModel::rowBefore(int row) const
{
    constexpr int maxDistance = 5'000; // it is searched for each row that is painted
    const KeyVersion &version = versionAt(row);
    for (int older = row + 1; older < std::min(rowCount(), row + maxDistance); ++older) {
        const KeyVersion &one = versionAt(older);
        const bool leavesValue = one.source == Source::Log &&
                                 (one.isVoid || one.keepsValue || (one.isDeletion && version.isDeletion));
        if (one.key == version.key && !leavesValue)
            return older;
    }
    return -1;
}

PastValue HistoryModel::valueAfter(int row) const
{
    const KeyVersion &version = versionAt(row);
    if (version.value || version.isDeletion)
        return {Known, version.value, version.isDeletion ? KeyLease() : version.lease};
    if (version.source == Source::Log && !version.keepsValue)
        return loggedValue(version);
    if (version.source == Source::Store && !isHeading(row) && m_keys.store().features().history)
        return m_values->find(version.key, version.revision);
    return {Unknown};
}

PastValue HistoryModel::valueBefore(int row) const
{
    const KeyVersion &version = versionAt(row);
    if (version.version == 1 && !version.isDeletion)
        return {Known};
    const bool isStored = version.source == Source::Store && m_keys.store().features().history;
    // A folder's list may have gaps. That of one key has none, and may have values that the store has lost.
    if (const int older = isStored && m_scope == Scope::Folder ? -1 : rowBefore(row); older >= 0)
        return valueAfter(older);
    return isStored ? m_values->find(version.key, version.revision - 1) : PastValue{Unknown};
}

PastValue HistoryModel::loggedValue(const KeyVersion &version) const
{
    constexpr size_t maxLogged = 200;
    if (const auto found = m_logged.find(version.logStep); found != m_logged.end())
        return found->second.value;
    if (m_logged.size() >= maxLogged)
        m_logged.clear();
    LoggedValue &logged = m_logged[version.logStep];
    logged.reading = m_readLog(version);
    // PastValues is the context and the messenger, because a const function cannot emit.
    logged.reading.then(m_values, [this, &logged, lease = version.lease](const auto &read) {
        logged.value = read && *read ? PastValue{Known, *read, lease} : PastValue{Unknown};
        emit m_values->valuesRead();
    });
    return {};
}

Encoding HistoryModel::encodingOf(const QByteArray &key) const
{
    return m_keys.preferences().rules().ruleOf(key).encoding;
}

DeletionCause HistoryModel::causeOf(int row) const
{
    constexpr qint64 justNow = 1'000; // milliseconds
    const KeyVersion &version = versionAt(row);
    if (version.isExpiry || version.isOwn)
        return version.isExpiry ? DeletionCause::Expired : DeletionCause::Deleted;
    const qint64 lease = valueBefore(row).lease.idIfKnown();
    if (m_scope == Scope::Folder && QDateTime::currentMSecsSinceEpoch() - version.time < justNow)
        m_keys.deletions().addDeletion(lease, version.revision);
    return m_keys.deletions().causeOf(lease, version.revision);
}

QString HistoryModel::causeText(int row) const
{
    if (!versionAt(row).isDeletion || versionAt(row).source == Source::Log)
        return {};
    const qint64 lease = valueBefore(row).lease.idIfKnown();
    if (lease == 0)
        return {};
    switch (causeOf(row)) {
    case DeletionCause::Unknown:
        return tr("It had the lease %1. etcd does not record whether a client deleted the key, or the lease "
                  "ended.")
            .arg(leaseText(lease));
    case DeletionCause::Deleted:
        return versionAt(row).isOwn
                   ? QString()
                   : tr("A client deleted the key. Its lease %1 lived on.").arg(leaseText(lease));
    case DeletionCause::LeaseEnded:
        return tr("Its lease %1 has expired, or was revoked.").arg(leaseText(lease));
    case DeletionCause::Expired:
        return tr("Its lease %1 was not renewed, and has expired.").arg(leaseText(lease));
    }
    return {};
}

QString HistoryModel::eventText(int row) const
{
    const KeyVersion &version = versionAt(row);
    if (version.source == Source::Gone)
        return tr("Compacted");
    if (version.isVoid)
        return tr("No effect");
    if (version.isInDoubt)
        return version.isDeletion ? tr("− Deleted?") : tr("~ Written?");
    if (version.isDeletion) {
        const DeletionCause cause = causeOf(row);
        if (cause == DeletionCause::Expired)
            return tr("− Expired");
        return cause == DeletionCause::LeaseEnded ? tr("− Lease ended") : tr("− Deleted");
    }
    const PastValue before = valueBefore(row);
    const PastValue after = valueAfter(row);
    if (before.isKnown() && !before.bytes)
        return tr("+ Created");
    if (!before.isKnown() || !after.isKnown())
        return tr("~ Written");
    return before.bytes == after.bytes && leaseChangeText(before, after).isEmpty() ? tr("= Written again")
                                                                                   : tr("~ Changed");
}

QString HistoryModel::changeText(int row) const
{
    const KeyVersion &version = versionAt(row);
    if (version.source == Source::Gone)
        return tr("%Ln version(s) unavailable", nullptr, int(version.version));
    const PastValue before = valueBefore(row);
    const PastValue after = valueAfter(row);
    if (before.state == Loading || after.state == Loading)
        return QStringLiteral("…");
    QStringList parts;
    if (version.isDeletion && causeOf(row) == DeletionCause::Unknown)
        parts += tr("had a lease");
    if (version.keepsValue || (after.bytes && before.bytes == after.bytes)) {
        parts += tr("same value");
    } else if (!after.isKnown()) {
        parts += tr("value unavailable");
    } else if (before.bytes || after.bytes) {
        const QString text = LineText::changeWithFieldNames(
            m_lines->line({.id = QByteArray::number(m_rows.size() - size_t(row)),
                           .before = before.bytes,
                           .after = after.bytes,
                           .encoding = encodingOf(version.key)}));
        parts += version.isDeletion && !text.isEmpty() ? tr("was %1").arg(text) : text;
    }
    parts += notesText(row);
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString HistoryModel::notesText(int row) const
{
    const PastValue before = valueBefore(row);
    const PastValue after = valueAfter(row);
    QStringList notes{before.isKnown() && after.bytes ? leaseChangeText(before, after) : QString(),
                      originText(versionAt(row))};
    notes.removeAll(QString());
    return notes.join(QStringLiteral(" · "));
}

QString HistoryModel::timeText(const KeyVersion &version, bool isExact) const
{
    // A version that is only kept here may be of a former history.
    const auto times = version.source == Source::Store && !version.isOwn
                           ? m_keys.feed().clock().timeOf(version.revision)
                           : std::nullopt;
    // A change that was seen live has a time of its own. The clock only knows between which probes it came.
    if (times && (isExact || !isNarrowSpan(*times)))
        return shortTimesText(*times);
    if (times && version.time == 0)
        return momentText(times->latest);
    return version.time > 0 ? momentText(version.time) : QStringLiteral("–");
}

bool HistoryModel::isGrouped(int row) const
{
    return m_scope == Scope::Folder && row > 0 && versionAt(row - 1).revision == versionAt(row).revision;
}

QString HistoryModel::cellText(int row, int column) const
{
    const KeyVersion &version = versionAt(row);
    switch (column) {
    case RevisionColumn:
        return version.revision > 0 ? formatNumber(version.revision) : QStringLiteral("–");
    case TimeColumn:
        return timeText(version);
    case KeyColumn:
        if (isHeading(row))
            return tr("%Ln key(s) at once", nullptr, int(version.version));
        return shortName(version.key == m_folder ? version.key : version.key.sliced(m_folder.size()));
    default:
        if (isHeading(row))
            return {};
        return column == EventColumn ? eventText(row) : changeText(row);
    }
}

int HistoryModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int HistoryModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant HistoryModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const int row = index.row();
    const int column = index.column();
    const KeyVersion &version = versionAt(row);
    switch (role) {
    case Qt::DisplayRole:
        if (isGrouped(row) && column <= KeyColumn)
            return column == KeyColumn ? QString(QStringLiteral("  ") + cellText(row, column)) : QString();
        return cellText(row, column);
    case Qt::AccessibleTextRole:
        return cellText(row, column);
    case NotesRole:
        if (column != ChangeColumn || isHeading(row) || version.source == Source::Gone)
            return {};
        if (const QString notes = QStringLiteral(" · ") + notesText(row); changeText(row).endsWith(notes))
            return notes;
        return {};
    case Qt::ToolTipRole:
        if (column == TimeColumn && timeText(version).size() == 1)
            return plainToolTip(tr("etcd stores no times, and Etcdscope did not see this change happen."));
        if (column == TimeColumn)
            return plainToolTip(timeText(version, true));
        return plainToolTip(column == KeyColumn && !isHeading(row) ? shortName(version.key)
                                                                   : cellText(row, column));
    case Qt::TextAlignmentRole:
        return headerData(column, Qt::Horizontal, role);
    case Qt::FontRole:
        return (column == KeyColumn && !isHeading(row)) || column == ChangeColumn ? monospaceFont()
                                                                                  : QVariant();
    case Qt::BackgroundRole:
        return isHeading(row) || isGrouped(row) ? QGuiApplication::palette().window() : QVariant();
    case Qt::ForegroundRole:
        if (column == TimeColumn || version.isVoid || version.source == Source::Gone)
            return toneText(QGuiApplication::palette(), Tone::Muted);
        if (const QString event = column == EventColumn ? cellText(row, column) : QString();
            event.startsWith(u'+') || event.startsWith(u'−'))
            return toneText(QGuiApplication::palette(), version.isDeletion ? Tone::Removed : Tone::Added);
        return {};
    default:
        return {};
    }
}

QVariant HistoryModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == Qt::TextAlignmentRole)
        return section == RevisionColumn ? QVariant(numberAlignment) : QVariant();
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QString position = m_keys.store().features().history ? tr("Revision") : tr("Index");
    return QStringList{position, tr("Time"), tr("Key"), tr("Event"), tr("Change")}.value(section);
}

} // namespace etcdscope
