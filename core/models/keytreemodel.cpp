// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"

#include "core/base/bytes.h"
#include "core/keys/feed/rowdetails.h"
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

} // namespace

KeyTreeModel::KeyTreeModel(KeyIndex &index, QObject *parent)
    : QAbstractItemModel(parent)
    , m_index(index)
    , m_exposed(1, true)
{
    m_index.setObserver(this);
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
        const StagedRow *const staged = stagedRow(row);
        m_lastDirectory = staged ? staged->directory : m_index.row(row).directory;
        m_lastParent = row;
    }
    return m_lastDirectory;
}

bool KeyTreeModel::holdsOneDirectory(const QModelIndex &index) const
{
    const DirectoryId directory = index.isValid() ? directoryAt(index) : noDirectory;
    if (directory == noDirectory || allRows(directory) != 1)
        return false;
    if (const StagedRow *const only = stagedRow({directory, 0}))
        return isStaged(directory) && only->isDirectory;
    return !m_index.isPartial(directory) && m_index.row(directory, 0).isDirectory() &&
           !m_index.row(rowAt(index)).isExplicit;
}

QModelIndex KeyTreeModel::indexOfRow(RowRef row, int column) const
{
    return createIndex(row.row, column, quintptr(row.directory * idScatter));
}

QModelIndex KeyTreeModel::indexOfDirectory(DirectoryId directory) const
{
    if (isStaged(directory)) {
        const StagedDirectory &staged = m_stagedDirectories.at(directory);
        return indexOfRow(findStaged(staged.parent, staged.prefix).value_or(RowRef()));
    }
    return directory == rootDirectory ? QModelIndex() : indexOfRow(m_index.rowOf(directory));
}

QModelIndex KeyTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    if (row < 0 || column < 0 || column >= ColumnCount || parent.column() > 0)
        return {};
    const DirectoryId directory = directoryAt(parent);
    if (directory == noDirectory || !isExposed(directory) || row >= allRows(directory))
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
    return row < allRows(directory) ? indexOfRow({directory, row}, column) : QModelIndex();
}

int KeyTreeModel::rowCount(const QModelIndex &parent) const
{
    if (parent.column() > 0)
        return 0;
    const DirectoryId directory = directoryAt(parent);
    return directory != noDirectory && isExposed(directory) ? allRows(directory) : 0;
}

int KeyTreeModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

bool KeyTreeModel::hasChildren(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return allRows(rootDirectory) > 0;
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
    const StagedRow *const staged = stagedRow(at);
    const QByteArray key = staged ? staged->key : m_index.key(at);
    return isInSlot(key, m_index.separator()) ? m_slotNames(key, at.directory == rootDirectory) : QString();
}

// --- exposing ---

bool KeyTreeModel::isExposed(DirectoryId directory) const
{
    if (const auto staged = m_stagedDirectories.find(directory); staged != m_stagedDirectories.end())
        directory = staged->second.stored;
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
    const int rows = allRows(directory);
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

QModelIndex KeyTreeModel::findByLabelPrefix(const QModelIndex &start, QByteArrayView labelPrefix) const
{
    const RowRef from = rowAt(start);
    if (isStaged(from.directory))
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

// --- what is on screen ---

void KeyTreeModel::setVisibleRows(std::optional<std::vector<VisibleRange>> ranges)
{
    m_visible = std::move(ranges);
    if (m_visible && !m_stagedRows.empty()) { // whoever reads these ranges asks the index
        for (VisibleRange &range : *m_visible)
            range.last = std::min(range.last, storedRows(range.directory) - 1);
        std::erase_if(*m_visible, [](const VisibleRange &range) { return range.first > range.last; });
    }
    if (m_details)
        m_details->look();
}

std::span<KeyTreeModel::VisibleRange> KeyTreeModel::visibleRanges()
{
    return m_visible ? std::span(*m_visible) : std::span<VisibleRange>();
}

void KeyTreeModel::tellChanged(DirectoryId directory, int first, int last, const QList<int> &roles)
{
    const auto tell = [&](int from, int to) {
        if (from <= to)
            emit dataChanged(indexOfRow({directory, from}), indexOfRow({directory, to}, ColumnCount - 1),
                             roles);
    };
    if (!m_visible) {
        tell(first, last);
        return;
    }
    // By number: a slot may set other ranges.
    for (size_t i = 0; m_visible && i < m_visible->size(); ++i) {
        const VisibleRange range = (*m_visible)[i];
        if (range.directory == directory)
            tell(std::max(first, range.first), std::min(last, range.last));
    }
}

void KeyTreeModel::readDetails(KeyStore &store, Leases *leases, const Preferences *preferences)
{
    Q_ASSERT(!m_details);
    m_details = new RowDetails(
        store, leases && leases->countsDown() ? leases : nullptr, m_index,
        [this] { return m_visible.value_or(std::vector<VisibleRange>()); }, this);
    connect(m_details, &RowDetails::valuesArrived, this, &KeyTreeModel::tellKeysChanged);
    connect(m_details, &RowDetails::leaseChanged, this, &KeyTreeModel::tellLeaseChanged);
    m_preferences = preferences;
    const auto useRules = [this](const FormatRules &rules) {
        m_stagedLines = std::make_shared<QHash<QByteArray, QVariant>>();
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
    const std::vector<VisibleRange> ranges = m_visible.value_or(std::vector<VisibleRange>());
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
    if (m_visible) {
        for (const VisibleRange &range : std::vector(*m_visible))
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
    const int count = last - first + 1;
    for (VisibleRange &range : visibleRanges()) {
        if (range.directory != directory || first > range.last)
            continue;
        if (first <= range.first)
            range.first += count;
        range.last += count;
    }
    endInsertRows();
}

void KeyTreeModel::rowsAboutToBeRemoved(DirectoryId directory, int first, int last)
{
    beginRemoveRows(indexOfDirectory(directory), first, last);
}

void KeyTreeModel::rowsRemoved(DirectoryId directory, int first, int last)
{
    m_lastParent = {};
    const auto moved = [&](int row) { return row > last ? row - (last - first + 1) : std::min(row, first); };
    for (VisibleRange &range : visibleRanges()) {
        if (range.directory != directory)
            continue;
        const int end = moved(range.last + 1);
        range.first = moved(range.first);
        range.last = end - 1;
    }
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
    return m_visible && std::any_of(m_visible->begin(), m_visible->end(), [row](const VisibleRange &range) {
               return range.directory == row.directory && row.row >= range.first && row.row <= range.last;
           });
}

void KeyTreeModel::directoryRemoved(DirectoryId directory)
{
    m_lastParent = {};
    if (directory < m_exposed.size())
        m_exposed[directory] = false;
    forgetStagedIn(directory);
    if (m_visible)
        std::erase_if(*m_visible,
                      [directory](const VisibleRange &range) { return range.directory == directory; });
}

void KeyTreeModel::aboutToBeReset()
{
    beginResetModel();
}

void KeyTreeModel::reset()
{
    m_lastParent = {};
    m_exposed.assign(1, true);
    m_stagedRows.clear();
    m_stagedDirectories.clear();
    m_stagedFor.reset();
    if (m_visible)
        m_visible->clear();
    if (m_details)
        m_details->forget();
    endResetModel();
}

} // namespace etcdscope
