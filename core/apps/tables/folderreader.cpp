// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/folderreader.h"

#include "core/apps/tables/subfolderrows.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int followPause = 100; // milliseconds; changes are gathered for so long
constexpr int passPause = 1'000; // before everything is read again
constexpr size_t mostChanged = 2'000;
constexpr size_t mostSingleKeys = 128; // in one part
constexpr size_t mostRereadKeys = 24;  // at a time, because their sizes are unknown
constexpr qint64 mostPartRows = 1'000;

/// On a slow link, a part takes about three seconds.
qint64 partBytesOf(const KeyStore &store)
{
    constexpr qint64 usual = qint64(1024) * 1024;
    const LinkSpeed link = store.linkSpeed();
    return link.isSlow() ? std::min(usual, 3 * link.expectedRate()) : usual;
}

} // namespace

QByteArrayView TableScope::rowOf(QByteArrayView key, char separator) const
{
    return isBelow(key, separator) ? key.first(key.indexOf(separator, prefix.size()) + 1) : key;
}

FolderReader::FolderReader(KeySpace &keys, TableScope scope)
    : m_keys(keys)
    , m_scope(std::move(scope))
    , m_next(m_scope.prefix)
{
    keys.index().addListener(*this);
    m_step.setSingleShot(true);
    connect(&m_step, &QTimer::timeout, this, &FolderReader::step);
    if (keys.store().features().explicitDirectories) {
        connect(&keys.feed(), &LiveFeed::applied, this, [this] {
            if (!m_step.isActive())
                m_step.start(followPause);
        });
    }
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        if (m_keys.feed().state() == LiveFeed::State::Live)
            m_error.reset();
        m_step.start(0);
    });
}

FolderReader::~FolderReader()
{
    m_keys.index().removeListener(*this);
}

void FolderReader::readUpTo(const Limit &limit)
{
    constexpr int restTime = 50; // who walks through the tree with a key held down reads nothing
    m_limit = {std::max(limit.rows, m_read.rows), std::max(limit.bytes, m_read.bytes)};
    m_error.reset();
    m_isInPass = true;
    m_hasRested = false;
    m_step.start(restTime);
    emit stateChanged();
}

void FolderReader::setPaused(bool paused)
{
    if (std::exchange(m_isPaused, paused) && !paused && !m_step.isActive())
        m_step.start(0);
}

void FolderReader::keyChanged(const Change &change)
{
    const bool isReading = m_isBusy && m_isInPass;
    if (m_needsPass || (m_next == m_scope.prefix && !isReading)) // all rows are still to be read
        return;
    // A load tells of a million keys in order, and most of them lie in the subfolder of the one before.
    const char separator = m_keys.index().separator();
    const QByteArrayView last = m_changed.empty() ? QByteArrayView() : *m_changed.rbegin();
    const bool isSubfolder =
        !m_scope.isDeep && last.size() > m_scope.prefix.size() && last.back() == separator;
    if ((isSubfolder && change.key.startsWith(last)) || !change.key.startsWith(m_scope.prefix))
        return;
    const QByteArrayView row = m_scope.rowOf(change.key, separator);
    if (m_next && row >= QByteArrayView(*m_next) && !isReading)
        return;
    m_changed.insert(row.toByteArray());
    m_needsPass = m_changed.size() > mostChanged;
    if (!m_step.isActive())
        m_step.start(followPause);
}

void FolderReader::keysForgotten()
{
    m_needsPass = true;
    m_step.start(followPause);
}

/// The index tells its listeners only of keys, and a directory can be empty.
void FolderReader::lookForDirectories()
{
    const KeyIndex &index = m_keys.index();
    const auto folder = index.findDirectory(m_scope.prefix);
    std::vector<QByteArray> now;
    for (int i = 0; folder && i < std::min(index.rowCount(*folder), 20'000); ++i) {
        if (const KeyIndex::Row row = index.row(*folder, i); row.isDirectory() && !row.isGoing)
            now.push_back(index.key({*folder, i}));
    }
    std::ranges::set_symmetric_difference(now, m_directories, std::inserter(m_changed, m_changed.end()));
    m_directories = std::move(now);
}

void FolderReader::step()
{
    if (m_isBusy)
        return;
    m_listing.reset();
    if (m_isPaused || m_error || m_keys.feed().state() == LiveFeed::State::Loading)
        return;
    if (m_keys.store().features().explicitDirectories && !m_scope.isDeep)
        lookForDirectories();
    if (!m_readsSubfolders && !m_scope.isDeep && hasSimilarSubfolders(m_keys.index(), m_scope.prefix)) {
        m_readsSubfolders = true;
        m_needsPass |= m_read.rows > 0;
    }
    if (!m_isInPass && std::exchange(m_needsPass, false)) {
        m_changed.clear();
        m_next = m_scope.prefix;
        m_read = m_added = {};
        m_isInPass = true;
    }
    if (!m_isInPass)
        return readChanged();

    const KeyRanges rest = m_next ? m_keys.feed()
                                        .ranges()
                                        .minus(m_keys.feed().refused())
                                        .within(KeyRange::prefix(m_scope.prefix).startingAt(*m_next))
                                  : KeyRanges();
    if (!rest.isEmpty() && !isFull())
        return readPart(rest.front());
    if (m_next) // an earlier pass may have come further
        emit received({KeyRange::from(*m_next), {}});
    m_isComplete = rest.isEmpty();
    if (m_isComplete)
        m_next.reset();
    m_isInPass = false;
    m_hasRested = true;
    m_step.start(m_needsPass ? passPause : 0);
    emit stateChanged();
}

/// The index says where a part ends, because a server counts the whole range of a listing. Keys between
/// subfolders are read one by one.
void FolderReader::readPart(const KeyRange &rest)
{
    if ((!m_keys.store().features().pages && !m_readsSubfolders) || rest.extent == KeyRange::Extent::Single)
        return list(rest);
    const KeyIndex &index = m_keys.index();
    m_partRows = std::min(m_partRows, m_limit.rows - m_read.rows);
    std::vector<QByteArray> rows;
    QByteArray end = rest.end;
    bool hasFolders = false;
    qint64 count = 0; // of the rows, and of the keys in subfolders that are read with them
    const auto add = [&](QByteArrayView key) {
        if (!rest.end.isEmpty() && key >= rest.end)
            return false;
        const bool isFolder = m_scope.isBelow(key, index.separator());
        if (count >= m_partRows || ((hasFolders || isFolder) && rows.size() >= mostSingleKeys)) {
            end = key.toByteArray();
            return false;
        }
        hasFolders |= isFolder;
        rows.push_back(key.toByteArray());
        count += 1 + (isFolder && m_readsSubfolders ? qint64(keysOfSubfolder(index, rows.back()).size()) : 0);
        return true;
    };
    if (m_scope.isDeep) {
        index.visit(rest.begin, [&add](QByteArrayView key, const KeyIndex::Row &) { return add(key); });
    } else if (const auto folder = index.findDirectory(m_scope.prefix); folder && !index.isPartial(*folder)) {
        int row = index.lowerBound(*folder, m_next->mid(m_scope.prefix.size()));
        while (row < index.rowCount(*folder) && add(index.key({*folder, row})))
            ++row;
    }
    // Without pages, a store cannot list a part of a folder.
    if (!hasFolders && (m_keys.store().features().pages || rows.empty()))
        return list(end == rest.end ? rest : KeyRange::span(rest.begin, end));
    readRows(rows, [this, end](std::vector<Entry> entries) { advance(std::move(entries), end); });
}

void FolderReader::list(const KeyRange &range)
{
    const StoreFeatures features = m_keys.store().features();
    m_isBusy = true;
    m_listing = m_keys.store().list({.range = range,
                                     .limit = features.pages ? m_partRows : 0,
                                     .oneLevel = features.explicitDirectories && !m_scope.isDeep});
    connect(m_listing.get(), &Listing::received, this, [this, pages = features.pages] {
        takeListed();
        if (!pages ? isFull() : m_read.bytes >= m_limit.bytes + partBytesOf(m_keys.store()))
            endRequest({}, 0);
    });
    connect(m_listing.get(), &Listing::finished, this, [this, range](const std::optional<Error> &error) {
        takeListed();
        if (!error && !m_listing->more())
            advance({}, range.extent == KeyRange::Extent::Single ? successorOf(range.begin) : range.end);
        endRequest(error, 0);
    });
}

void FolderReader::takeListed()
{
    EntryBatch &batch = m_listing->pending();
    const char separator = m_keys.index().separator();
    std::vector<Entry> entries;
    QByteArray end = m_next.value_or(QByteArray());
    for (qsizetype i = 0; i < batch.size(); ++i) {
        if (batch.key(i) < end)
            continue;
        if (m_scope.isBelow(batch.key(i), separator)) {
            entries.push_back({.key = m_scope.rowOf(batch.key(i), separator).toByteArray(),
                               .kind = Entry::Kind::Directory});
            end = prefixSuccessor(entries.back().key);
        } else if (batch.at(i).kind == Entry::Kind::Value) {
            entries.push_back(batch.entry(i));
            end = successorOf(entries.back().key);
        }
    }
    batch.clear();
    if (!entries.empty())
        advance(std::move(entries), end);
}

/// `end` is empty after the last possible key.
void FolderReader::advance(std::vector<Entry> entries, const QByteArray &end)
{
    if (!m_next || (!end.isEmpty() && end <= *m_next))
        return;
    qint64 bytes = 1;
    for (const Entry &entry : entries)
        bytes += entry.key.size() + entry.value.size();
    const auto count = qint64(entries.size());
    m_read = {m_read.rows + count, m_read.bytes + bytes};
    const qint64 partBytes = partBytesOf(m_keys.store());
    if (count > 0)
        m_partRows = std::clamp<qint64>(std::min(partBytes * count / bytes, std::max(8 * count, m_partRows)),
                                        2, mostPartRows);
    const QByteArray begin = *std::exchange(m_next, end.isEmpty() ? std::nullopt : std::optional(end));
    emit received({end.isEmpty() ? KeyRange::from(begin) : KeyRange::span(begin, end), std::move(entries)});
}

void FolderReader::readRows(const std::vector<QByteArray> &rows,
                            const std::function<void(std::vector<Entry>)> &then)
{
    const KeyIndex &index = m_keys.index();
    std::vector<QByteArray> keys;
    std::vector<Entry> folders;
    for (const QByteArray &row : rows) {
        if (!m_scope.isBelow(row, index.separator()))
            keys.push_back(row);
        else if (const auto folder = index.findDirectory(row);
                 folder && !index.row(index.rowOf(*folder)).isGoing &&
                 (index.keyCount(*folder) > 0 || index.row(index.rowOf(*folder)).isExplicit))
            folders.push_back({.key = row, .kind = Entry::Kind::Directory});
    }
    for (size_t i = 0; m_readsSubfolders && i < folders.size(); ++i)
        std::ranges::move(keysOfSubfolder(index, folders[i].key), std::back_inserter(keys));
    m_isBusy = true;
    m_reading = readKeys(m_keys.store(), keys);
    m_reading.then(this, [this, folders, then](Result<std::vector<Entry>> entries) {
        if (!entries) {
            m_needsPass |= !m_isInPass;
            m_partRows = 16;
            return endRequest(entries.error(), 0);
        }
        std::erase_if(*entries, [](const Entry &entry) { return entry.kind != Entry::Kind::Value; });
        entries->insert(entries->end(), folders.begin(), folders.end());
        std::ranges::sort(*entries, {}, &Entry::key);
        then(std::move(*entries));
        endRequest({}, m_isInPass || m_changed.size() >= mostRereadKeys ? 0 : followPause);
    });
}

void FolderReader::readChanged()
{
    if (m_next)
        m_changed.erase(m_changed.lower_bound(*m_next), m_changed.end());
    if (m_changed.empty())
        return;
    std::vector<QByteArray> rows;
    while (!m_changed.empty() && rows.size() < mostRereadKeys)
        rows.push_back(m_changed.extract(m_changed.begin()).value());
    readRows(rows, [this, rows](std::vector<Entry> entries) {
        auto next = entries.begin();
        for (const QByteArray &row : rows) {
            RangeContents contents{KeyRange::single(row), {}};
            if (next != entries.end() && next->key == row) {
                m_added = {m_added.rows + (next->kind == Entry::Kind::Value && next->version <= 1),
                           m_added.bytes + next->value.size()};
                contents.entries.push_back(std::move(*next++));
            }
            const bool isFolder = m_scope.isBelow(row, m_keys.index().separator());
            while (isFolder && next != entries.end() && next->key.startsWith(row)) {
                m_added.bytes += next->value.size();
                contents.entries.push_back(std::move(*next++));
            }
            emit received(contents);
        }
        // Only a pass knows how much the table holds.
        m_needsPass |= m_added.rows > m_limit.rows / 4 || m_added.bytes > m_limit.bytes / 4;
    });
}

void FolderReader::endRequest(const std::optional<Error> &error, int pause)
{
    if (m_listing)
        m_listing->disconnect(this);
    m_isBusy = false;
    m_error = error;
    m_step.start(pause);
    if (error)
        emit stateChanged();
}

} // namespace etcdscope
