// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"

#include "core/base/bytes.h"
#include "core/base/printable.h"
#include "core/edit/writes/stage/stage.h"
#include "core/keys/feed/rowdetails.h"
#include "core/keys/feed/valuepreviews.h"
#include "core/models/stagedlines.h"
#include "core/values/content/valueline.h"
#include "core/values/preferences/preferences.h"
#include "core/values/validation/validator.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

// Qt hashes an index by adding its row, column and ID. With consecutive IDs, the persistent indexes of a
// selection in many folders form one run in that hash table, and removing each of them walks the whole run.
constexpr DirectoryId idScatter = 0x9e37'79b1;
constexpr DirectoryId idScatterInverse = 0x0e8b'2f51;
static_assert(DirectoryId(idScatter * idScatterInverse) == 1);

QString shownName(QByteArrayView label, bool isDirectory)
{
    const QString text = printable(label);
    // The label of a directory with an empty name is its separator alone.
    return label.size() == (isDirectory ? 1 : 0) ? QStringLiteral("\"\"") + text : text;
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

KeyTreeModel::KeyTreeModel(KeyIndex &index, QObject *parent)
    : QAbstractItemModel(parent)
    , m_index(index)
    , m_exposed(1, true)
    , m_staged(index, *this)
    , m_stagedLines(new StagedLines(this))
{
    m_index.setObserver(this);
    connect(m_stagedLines, &StagedLines::lineArrived, this, [this](const QByteArray &key) {
        if (const QModelIndex row = indexOfStaged(key, false); row.isValid())
            emit dataChanged(row, row.siblingAtColumn(ValueColumn), {Qt::DisplayRole, ValueRole});
    });
}

KeyTreeModel::~KeyTreeModel()
{
    m_index.setObserver(nullptr);
}

// --- places ---

RowRef KeyTreeModel::rowAt(const QModelIndex &index) const
{
    Q_ASSERT(!index.isValid() || index.model() == this);
    return index.isValid() ? RowRef{DirectoryId(index.internalId()) * idScatterInverse, index.row()}
                           : RowRef{rootDirectory, -1};
}

DirectoryId KeyTreeModel::directoryAt(const QModelIndex &index) const
{
    if (!index.isValid())
        return rootDirectory;
    const RowRef row = rowAt(index);
    if (row != m_lastParent) {
        const StagedRows::Row *const staged = m_staged.rowAt(row);
        m_lastDirectory = staged ? staged->directory : m_index.row(row).directory;
        m_lastParent = row;
    }
    return m_lastDirectory;
}

bool KeyTreeModel::holdsOneDirectory(const QModelIndex &index) const
{
    const DirectoryId directory = index.isValid() ? directoryAt(index) : noDirectory;
    if (directory == noDirectory || m_staged.allRows(directory) != 1)
        return false;
    if (const StagedRows::Row *const only = m_staged.rowAt({directory, 0}))
        return StagedRows::isStaged(directory) && only->isDirectory;
    return !m_index.isPartial(directory) && m_index.row(directory, 0).isDirectory() &&
           !m_index.row(rowAt(index)).isExplicit;
}

QModelIndex KeyTreeModel::indexOfRow(RowRef row, int column) const
{
    return createIndex(row.row, column, quintptr(row.directory * idScatter));
}

QModelIndex KeyTreeModel::indexOfDirectory(DirectoryId directory) const
{
    if (StagedRows::isStaged(directory))
        return indexOfRow(m_staged.rowOf(directory));
    return directory == rootDirectory ? QModelIndex() : indexOfRow(m_index.rowOf(directory));
}

QModelIndex KeyTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    if (row < 0 || column < 0 || column >= ColumnCount || parent.column() > 0)
        return {};
    const DirectoryId directory = directoryAt(parent);
    if (directory == noDirectory || !isExposed(directory) || row >= m_staged.allRows(directory))
        return {};
    return indexOfRow({directory, row}, column);
}

QModelIndex KeyTreeModel::parent(const QModelIndex &child) const
{
    return child.isValid() ? indexOfDirectory(rowAt(child).directory) : QModelIndex();
}

QModelIndex KeyTreeModel::sibling(int row, int column, const QModelIndex &index) const
{
    if (!index.isValid() || row < 0 || column < 0 || column >= ColumnCount)
        return {};
    const DirectoryId directory = rowAt(index).directory;
    return row < m_staged.allRows(directory) ? indexOfRow({directory, row}, column) : QModelIndex();
}

int KeyTreeModel::rowCount(const QModelIndex &parent) const
{
    if (parent.column() > 0)
        return 0;
    const DirectoryId directory = directoryAt(parent);
    return directory != noDirectory && isExposed(directory) ? m_staged.allRows(directory) : 0;
}

int KeyTreeModel::storedRowCount(const QModelIndex &parent) const
{
    return m_staged.storedRows(directoryAt(parent));
}

int KeyTreeModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

bool KeyTreeModel::hasChildren(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return m_staged.allRows(rootDirectory) > 0;
    return parent.column() == NameColumn && directoryAt(parent) != noDirectory;
}

Qt::ItemFlags KeyTreeModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::NoItemFlags;
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    flags.setFlag(Qt::ItemNeverHasChildren, directoryAt(index) == noDirectory);
    return flags;
}

QString KeyTreeModel::typedName(RowRef at) const
{
    if (!m_slotNames)
        return {};
    const StagedRows::Row *const staged = m_staged.rowAt(at);
    const QByteArray key = staged ? staged->key : m_index.key(at);
    return isInSlot(key, m_index.separator()) ? m_slotNames(key, at.directory == rootDirectory) : QString();
}

// --- exposing ---

bool KeyTreeModel::isExposed(DirectoryId directory) const
{
    directory = m_staged.nearestStored(directory);
    return directory < m_exposed.size() && m_exposed[directory];
}

bool KeyTreeModel::canFetchMore(const QModelIndex &parent) const
{
    const DirectoryId directory = directoryAt(parent);
    return parent.column() <= 0 && directory != noDirectory && !isExposed(directory);
}

void KeyTreeModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        expose(directoryAt(parent));
}

void KeyTreeModel::expose(DirectoryId directory)
{
    if (isExposed(directory))
        return;
    const int rows = m_staged.allRows(directory);
    if (rows > 0)
        beginInsertRows(indexOfDirectory(directory), 0, rows - 1);
    m_exposed.resize(std::max(m_exposed.size(), size_t(directory) + 1));
    m_exposed[directory] = true;
    if (rows > 0)
        endInsertRows();
}

void KeyTreeModel::exposeUpTo(DirectoryId directory)
{
    std::vector<DirectoryId> above;
    for (; !isExposed(directory); directory = m_index.rowOf(directory).directory)
        above.push_back(directory);
    std::for_each(above.crbegin(), above.crend(), [this](DirectoryId one) { expose(one); });
}

QModelIndex KeyTreeModel::indexOf(QByteArrayView key)
{
    const std::optional<RowRef> row = m_index.find(key);
    if (!row)
        return indexOfStaged(key, false);
    exposeUpTo(row->directory);
    return indexOfRow(*row);
}

QModelIndex KeyTreeModel::indexOfDirectory(QByteArrayView prefix)
{
    const std::optional<DirectoryId> directory = m_index.findDirectory(prefix);
    if (!directory)
        return indexOfStaged(prefix, true);
    if (*directory == rootDirectory)
        return {};
    exposeUpTo(m_index.rowOf(*directory).directory);
    return indexOfDirectory(*directory);
}

QModelIndex KeyTreeModel::indexOfStaged(QByteArrayView key, bool isDirectory)
{
    const std::optional<RowRef> row = m_staged.find(key, isDirectory);
    if (!row)
        return {};
    exposeUpTo(m_staged.nearestStored(row->directory));
    return indexOfRow(*row);
}

QModelIndex KeyTreeModel::findByLabelPrefix(const QModelIndex &start, QByteArrayView labelPrefix) const
{
    const RowRef from = rowAt(start);
    if (StagedRows::isStaged(from.directory))
        return {};
    const auto search = [&](QByteArrayView prefix) -> QModelIndex {
        const auto matches = [&](int row) {
            return row >= 0 && row < m_index.rowCount(from.directory) &&
                   m_index.row(from.directory, row).label.startsWith(prefix);
        };
        if (matches(from.row))
            return indexOfRow(from);
        const int first = m_index.lowerBound(from.directory, prefix);
        return matches(first) ? indexOfRow({from.directory, first}) : QModelIndex();
    };
    QModelIndex found = search(labelPrefix);
    if (!found.isValid() && from.directory == rootDirectory)
        found = search(QByteArray(1, m_index.separator()).append(labelPrefix));
    return found;
}

// --- what the cells say ---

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
        return shownName(row.label, row.isDirectory());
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
    if (const StagedRows::Row *const staged = m_staged.rowAt(at))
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

QVariant KeyTreeModel::stagedData(const QModelIndex &index, const StagedRows::Row &row, int role) const
{
    const auto value = [&](int fact) -> QVariant {
        const SharedChange change = m_stage && !row.isDirectory ? m_stage->find(row.key) : nullptr;
        if (!change || change->write.wanted != Write::Wanted::Value)
            return {};
        const QByteArray &bytes = change->write.value;
        if (fact == Qt::DisplayRole)
            return m_stagedLines->line(row.key, bytes);
        return fact == SizeRole ? QVariant(qlonglong(bytes.size()))
                                : QVariant(bytes.left(ValuePreviews::keptBytes));
    };
    const auto label = [&]() -> QString {
        if (QString typed = typedName(rowAt(index)); !typed.isEmpty())
            return typed;
        const QByteArray own = row.key.mid(index.parent().data(KeyBytesRole).toByteArray().size());
        return shownName(own, row.isDirectory);
    };
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        if (index.column() == NameColumn)
            return label();
        if (index.column() == ValueColumn)
            return value(Qt::DisplayRole);
        return index.column() == SizeColumn ? value(SizeRole) : QVariant();
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case KeyBytesRole:
        return row.key;
    case IsDirectoryRole:
        return row.isDirectory;
    case StagedRole:
        return int(StagedCreation);
    case DraftRole:
        return row.isDirectory ? m_hasDraftBelow && m_hasDraftBelow(row.key)
                               : m_hasDraft && m_hasDraft(row.key);
    case ValueRole:
    case SizeRole:
        return value(role);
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

void KeyTreeModel::readStage()
{
    m_stagedLines->clear();
    m_staged.read(*m_stage);
}

// --- what is on screen ---

void KeyTreeModel::setVisibleRows(std::optional<std::vector<VisibleRange>> ranges)
{
    if (ranges && !m_staged.isEmpty()) { // whoever reads these ranges asks the index
        for (VisibleRange &range : *ranges)
            range.last = std::min(range.last, m_staged.storedRows(range.directory) - 1);
        std::erase_if(*ranges, [](const VisibleRange &range) { return range.first > range.last; });
    }
    m_visible.setRanges(std::move(ranges));
    if (m_details)
        m_details->look();
}

void KeyTreeModel::tellChanged(DirectoryId directory, int first, int last, const QList<int> &roles)
{
    const auto tell = [&](int from, int to) {
        if (from <= to)
            emit dataChanged(indexOfRow({directory, from}), indexOfRow({directory, to}, ColumnCount - 1),
                             roles);
    };
    const VisibleRows::Ranges &ranges = m_visible.ranges();
    if (!ranges) {
        tell(first, last);
        return;
    }
    // By number: a slot may set other ranges.
    for (size_t i = 0; ranges && i < ranges->size(); ++i) {
        const VisibleRange range = (*ranges)[i];
        if (range.directory == directory)
            tell(std::max(first, range.first), std::min(last, range.last));
    }
}

void KeyTreeModel::readDetails(KeyStore &store, Leases *leases, const Preferences *preferences)
{
    Q_ASSERT(!m_details);
    m_details = new RowDetails(
        store, leases && leases->countsDown() ? leases : nullptr, m_index,
        [this] { return m_visible.toList(); }, this);
    connect(m_details, &RowDetails::valuesArrived, this, &KeyTreeModel::tellKeysChanged);
    connect(m_details, &RowDetails::leaseChanged, this, &KeyTreeModel::tellLeaseChanged);
    m_stagedLines->setPreferences(preferences);
    const auto useRules = [this](const FormatRules &rules) {
        m_stagedLines->clear();
        m_details->setLineMaker(
            [rules](const QByteArray &key, const QByteArray &begin, qint64 size, bool mustBeQuick) {
                const Encoding encoding = rules.ruleOf(key).encoding;
                constexpr qint64 maxCheckedAtOnce = 2'048;
                const bool isWhole = begin.size() == size;
                if (mustBeQuick && isWhole && size > maxCheckedAtOnce)
                    return QVariant();
                auto line = mustBeQuick ? quickValueLine(begin, size, encoding) : valueLine(begin, encoding);
                if (line && isWhole)
                    line->hasSyntaxError = hasSyntaxError(begin, encoding);
                return line ? QVariant::fromValue(*line) : QVariant();
            });
    };
    useRules(preferences ? preferences->rules() : FormatRules());
    if (preferences)
        connect(preferences, &Preferences::changed, this,
                [preferences, useRules, used = preferences->rules()]() mutable {
                    if (std::exchange(used, preferences->rules()) != preferences->rules())
                        useRules(used);
                });
}

void KeyTreeModel::tellKeysChanged(const QByteArrayList &keys)
{
    for (const QByteArray &key : keys) {
        const std::optional<RowRef> row = m_index.find(key);
        if (row && isExposed(row->directory))
            tellChanged(row->directory, row->row, row->row, {Qt::DisplayRole, ValueRole, SizeRole});
    }
}

void KeyTreeModel::tellLeaseChanged(qint64 lease)
{
    const std::vector<VisibleRange> ranges = m_visible.toList();
    for (const VisibleRange &range : ranges) {
        for (int row = range.first; row <= std::min(range.last, m_index.rowCount(range.directory) - 1);
             ++row) {
            if (this->lease({range.directory, row}) == lease)
                tellChanged(range.directory, row, row, {Qt::DisplayRole, ExpiresRole, LifetimeRole});
        }
    }
}

void KeyTreeModel::setRecentSince(qint64 revision)
{
    const qint64 before = std::exchange(m_recentSince, revision);
    const auto [low, high] = std::minmax(before, revision);
    const auto tellCrossed = [&, low = low, high = high](DirectoryId directory, int first, int last) {
        for (int row = first; row <= std::min(last, m_index.rowCount(directory) - 1); ++row) {
            const qint64 changed = m_index.row(directory, row).modRevision;
            if (changed > low && changed <= high)
                tellChanged(directory, row, row, {RecentRole});
        }
    };
    if (m_visible.ranges()) {
        for (const VisibleRange &range : m_visible.toList())
            tellCrossed(range.directory, range.first, range.last);
        return;
    }
    for (DirectoryId directory = 0; directory < m_exposed.size(); ++directory) {
        if (m_exposed[directory])
            tellCrossed(directory, 0, m_index.rowCount(directory) - 1);
    }
}

void KeyTreeModel::setDraftTest(std::function<bool(const QByteArray &)> hasDraft)
{
    m_hasDraft = std::move(hasDraft);
}

void KeyTreeModel::setDraftTestBelow(std::function<bool(const QByteArray &)> hasDraftBelow)
{
    m_hasDraftBelow = std::move(hasDraftBelow);
}

void KeyTreeModel::noteDraft(QByteArrayView key)
{
    std::optional<RowRef> row = m_index.find(key);
    // The draft may be of a new key, which has no row yet. Then the directories above it count.
    for (qsizetype end = key.size(); !row && end > 0;
         end = lastIndexOf(key.first(end - 1), m_index.separator()) + 1) {
        if (const auto directory = m_index.findDirectory(key.first(end)))
            row = m_index.rowOf(*directory);
    }
    for (; row && row->directory != noDirectory; row = m_index.rowOf(row->directory)) {
        if (isExposed(row->directory))
            tellChanged(row->directory, row->row, row->row, {DraftRole});
        if (!m_hasDraftBelow)
            return;
    }
}

// --- the index changes ---

void KeyTreeModel::rowsAboutToBeInserted(DirectoryId directory, int first, int last)
{
    beginInsertRows(indexOfDirectory(directory), first, last);
}

void KeyTreeModel::rowsInserted(DirectoryId directory, int first, int last)
{
    m_lastParent = {};
    m_visible.insertRows(directory, first, last);
    endInsertRows();
}

void KeyTreeModel::rowsAboutToBeRemoved(DirectoryId directory, int first, int last)
{
    beginRemoveRows(indexOfDirectory(directory), first, last);
}

void KeyTreeModel::rowsRemoved(DirectoryId directory, int first, int last)
{
    m_lastParent = {};
    m_visible.removeRows(directory, first, last);
    endRemoveRows();
}

void KeyTreeModel::rowsChanged(DirectoryId directory, int first, int last)
{
    tellChanged(directory, first, last);
    if (m_details)
        m_details->look();
}

void KeyTreeModel::changesApplied(const EntryBatch &changes, qsizetype first, qsizetype last)
{
    if (m_details)
        m_details->take(changes, first, last);
}

bool KeyTreeModel::keepsDeleted(RowRef row) const
{
    return m_visible.contains(row);
}

void KeyTreeModel::directoryRemoved(DirectoryId directory)
{
    m_lastParent = {};
    if (directory < m_exposed.size())
        m_exposed[directory] = false;
    m_staged.forgetBelow(directory);
    m_visible.removeDirectory(directory);
}

void KeyTreeModel::aboutToBeReset()
{
    beginResetModel();
}

void KeyTreeModel::reset()
{
    m_lastParent = {};
    m_exposed.assign(1, true);
    m_staged.forgetAll();
    m_visible.removeAll();
    if (m_details)
        m_details->forget();
    endResetModel();
}

} // namespace etcdscope
