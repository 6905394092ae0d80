// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/historymodel.h"

#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/linecache.h"
#include "ui/edit/values/linetext.h"
#include "ui/keys/history/loghistory.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QDateTime>
#include <QGuiApplication>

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

HistoryModel::HistoryModel(KeySpace &keys, QObject *parent)
    : QAbstractTableModel(parent)
    , m_keys(keys)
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

void HistoryModel::setSource(const ChangeSource *source)
{
    m_source = source;
    m_values->clear();
    m_questions.clear();
    m_outlived.clear();
    setChanges({});
}

std::vector<HistoryModel::Row> HistoryModel::withHeadings(const std::vector<Change> &changes) const
{
    std::vector<Row> rows;
    rows.reserve(changes.size());
    const auto revisionOf = [&](size_t i) { return m_source->changes()[changes[i].place].revision; };
    int count = 0;
    for (size_t i = 0; i < changes.size(); ++i) {
        const bool isLast = i + 1 == changes.size() || revisionOf(i + 1) != revisionOf(i);
        rows.push_back({changes[i]});
        if (++count > 1 && isLast && !isOfOneKey())
            rows.push_back({changes[i], count});
        count = isLast ? 0 : count;
    }
    return rows;
}

void HistoryModel::setChanges(const std::vector<Change> &changes)
{
    beginResetModel();
    m_rows = withHeadings(changes);
    m_logged.clear();
    m_lines->clear();
    endResetModel();
}

void HistoryModel::addNewer(const std::vector<Change> &changes)
{
    const std::vector<Row> rows = withHeadings(changes);
    if (rows.empty())
        return;
    beginInsertRows({}, 0, int(rows.size()) - 1);
    m_rows.insert(m_rows.end(), rows.begin(), rows.end());
    endInsertRows();
}

void HistoryModel::updateCells()
{
    if (!m_rows.empty())
        emit dataChanged(index(0, TimeColumn), index(rowCount() - 1, ChangeColumn), {Qt::DisplayRole});
}

HistoryModel::RowId HistoryModel::idOf(int row) const
{
    const KeyVersion &version = versionAt(row);
    // A request in a WAL may have no revision.
    return {version.revision > 0 ? version.revision : -1 - version.logStep,
            isHeading(row) ? QByteArray() : version.key};
}

PastValue HistoryModel::valueOf(const KeyVersion &version) const
{
    const PastValue known = m_source->stateAfter(version);
    if (known.state == Unknown && version.source == Source::Log && !version.keepsValue)
        return loggedValue(version);
    return known.state == Loading ? m_values->find(version.key, version.revision) : known;
}

PastValue HistoryModel::valueBefore(int row) const
{
    const KeyChange change = m_source->changeAt(placeOf(row));
    if (change.before.isKnown())
        return change.before;
    if (const KeyVersion *const older = m_source->versionBefore(placeOf(row)))
        return valueOf(*older);
    return change.before.state == Loading ? m_values->find(change.key, change.revision - 1) : change.before;
}

PastValue HistoryModel::loggedValue(const KeyVersion &version) const
{
    constexpr size_t maxLogged = 200;
    if (const auto found = m_logged.find(version.logStep); found != m_logged.end())
        return found->second.value;
    if (m_logged.size() >= maxLogged)
        m_logged.clear();
    LoggedValue &logged = m_logged[version.logStep];
    logged.reading = m_source->log()->readValue(version);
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
    if (m_outlived.contains({version.revision, lease}))
        return DeletionCause::Deleted;
    if (!isOfOneKey() && QDateTime::currentMSecsSinceEpoch() - version.time < justNow)
        m_keys.deletions().addDeletion(lease, version.revision);
    return m_keys.deletions().causeOf(lease, version.revision);
}

void HistoryModel::askForCause(int row)
{
    const KeyVersion &version = versionAt(row);
    if (!version.isDeletion || version.source != Source::Store || !m_keys.store().features().changes ||
        causeOf(row) != DeletionCause::Unknown)
        return;
    const std::pair deletion(version.revision, valueBefore(row).lease.idIfKnown());
    if (!m_keys.leases() || m_questions.contains(deletion))
        return;
    // A lease that is gone by now says nothing, because it may have ended later.
    m_questions[deletion] = m_keys.deletions().askForCause(deletion.second);
    m_questions[deletion].then(this, [this, deletion](const Result<DeletionCause> &cause) {
        if (cause && *cause == DeletionCause::Deleted) {
            m_outlived.insert(deletion);
            emit valuesRead();
        }
    });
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
        const QString text =
            LineText::changeWithFieldNames(m_lines->line({.id = QByteArray::number(placeOf(row)),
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
    const Change &change = rowAt(row).change;
    QStringList notes{change.beginsMatch ? tr("match added")
                      : change.endsMatch ? tr("match removed")
                                         : QString(),
                      before.isKnown() && after.bytes ? leaseChangeText(before, after) : QString(),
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
    return !isOfOneKey() && row > 0 && versionAt(row - 1).revision == versionAt(row).revision;
}

QString HistoryModel::cellText(int row, int column) const
{
    const KeyVersion &version = versionAt(row);
    const QByteArray &folder = m_source->scope().name;
    switch (column) {
    case RevisionColumn:
        return version.revision > 0 ? formatNumber(version.revision) : QStringLiteral("–");
    case TimeColumn:
        return timeText(version);
    case KeyColumn:
        if (isHeading(row))
            return tr("%Ln key(s) at once", nullptr, headedRows(row));
        return listedName(version.key == folder ? version.key : version.key.sliced(folder.size()));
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
