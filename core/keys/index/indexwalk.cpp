// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/indexwalk.h"

#include <algorithm>
#include <cstdlib>

namespace etcdscope {

void IndexData::dropUnlisted(DirectoryId id)
{
    unread.erase(id);
    const auto keys = unlisted.find(id);
    if (keys == unlisted.end())
        return;
    unlistedCount -= keys->second.count;
    unlisted.erase(keys);
}

void IndexData::setTerm(KeyRecord &record, QByteArrayView key, const EntryBatch::Item &item)
{
    dropTerm(record, key);
    record.isTimed = item.expires != 0;
    record.lease = item.expires != 0 ? item.expires : item.lease.idIfKnown();
    if (record.isTimed)
        expiries.emplace(item.expires, key.toByteArray());
    if (item.lease.isKnown())
        return;
    leasesLeftOutUpTo = std::max(leasesLeftOutUpTo, item.modRevision);
    if (const auto found = leasesOfUnlisted.find(key); found != leasesOfUnlisted.end()) {
        if (item.modRevision <= found->second.revision)
            record.lease = found->second.lease;
        leasesOfUnlisted.erase(found);
    }
}

void IndexData::dropTerm(KeyRecord &record, QByteArrayView key)
{
    if (record.isTimed)
        expiries.erase({record.lease, key.toByteArray()});
    record.isTimed = 0;
    record.lease = 0;
}

IndexWalk::IndexWalk(IndexData &data)
    : m_data(data)
    , m_tree(data.tree)
{
    OpenDirectory root;
    if (data.unlisted.contains(rootDirectory))
        root.unlistedIn = 0;
    m_open.push_back(root);
}

void IndexWalk::enter(DirectoryId id, qsizetype prefixSize)
{
    const bool isUnlisted = !m_data.unlisted.empty() && m_data.unlisted.contains(id);
    m_open.push_back({.id = id,
                      .prefixSize = prefixSize,
                      .at = {},
                      .countChange = 0,
                      .rowChanged = false,
                      .unlistedIn = isUnlisted ? int(m_open.size()) : top().unlistedIn,
                      .firstChanged = m_changed.size(),
                      .firstDoomed = m_doomed.size()});
}

void IndexWalk::leaveTo(qsizetype common)
{
    while (top().prefixSize > common) {
        leave();
        m_open.pop_back();
    }
}

void IndexWalk::leaveAll()
{
    while (!m_open.empty()) {
        leave();
        m_open.pop_back();
    }
}

void IndexWalk::noteChanged(OpenDirectory &open)
{
    if (observes(open.id))
        m_changed.push_back(m_tree.rowNumber(open.id, open.at));
}

UnlistedKeys *IndexWalk::unlisted()
{
    return top().unlistedIn < 0 ? nullptr : &m_data.unlisted.at(m_open[size_t(top().unlistedIn)].id);
}

void IndexWalk::addUnlisted(qint64 change)
{
    unlisted()->count += change;
    m_data.unlistedCount += change;
    m_open[size_t(top().unlistedIn)].countChange += change;
}

void IndexWalk::endUnlisted()
{
    if (top().unlistedIn != int(m_open.size()) - 1 || unlisted()->count > 0)
        return;
    m_data.dropUnlisted(top().id);
    top().unlistedIn = -1;
}

void IndexWalk::settle()
{
    endUnlisted();
    const OpenDirectory open = top();
    const auto first = m_changed.begin() + qptrdiff(open.firstChanged);
    if (first != m_changed.end() && observes(open.id)) {
        for (auto row = first; row != m_changed.end();) {
            auto after = row + 1;
            while (after != m_changed.end() && *after == *(after - 1) + 1)
                ++after;
            m_data.observer->rowsChanged(open.id, *row, *(after - 1));
            row = after;
        }
    }
    m_changed.erase(first, m_changed.end());

    KeyTree::Directory &directory = m_tree.directory(open.id);
    directory.keyCount = quint32(directory.keyCount + open.countChange);
    if (m_open.size() > 1 && (open.countChange != 0 || open.rowChanged)) {
        parentOfTop().countChange += open.countChange;
        noteChanged(parentOfTop());
    }
}

// --- putting ---

void InsertWalk::run(std::span<const Change> changes)
{
    for (size_t i = 0; i < changes.size();) {
        leaveTo(changes[i].common);
        i = put(changes, i);
    }
    leaveAll();
}

namespace {

/// Times to live are whole seconds, read at different moments.
bool isSameTerm(const KeyRecord &record, const EntryBatch::Item &item)
{
    constexpr qint64 rounding = 1'500;
    if (item.expires != 0)
        return record.isTimed && std::abs(record.expires() - item.expires) < rounding;
    return !record.isTimed && (!item.lease.isKnown() || record.lease == item.lease);
}

} // namespace

size_t InsertWalk::put(std::span<const Change> changes, size_t i)
{
    const Change &change = changes[i];
    implyDirectories(change);
    for (;;) {
        const DirectoryId id = top().id;
        if (change.isDirectory() && top().prefixSize == change.key.size()) {
            makeExplicit(change);
            return i + 1;
        }
        const KeyPiece piece = keyPiece(change.key, top().prefixSize, m_data.separator);
        const RowPlace place = m_tree.lowerBound(id, piece.label, top().at);
        const bool isNew = place == m_tree.endOf(id) || m_tree.label(id, place) != piece.label;
        size_t next = i + 1;
        if (isNew)
            next = insertNeighbours(changes, i, place);
        else
            top().at = place;

        if (piece.isDirectory) {
            enter(m_tree.record(id, top().at).directory(), piece.end);
            if (change.item->impliesDirectories)
                implyDirectory(change, m_open.size() - 1);
        } else {
            if (!isNew)
                update(change);
            return next;
        }
    }
}

size_t InsertWalk::insertNeighbours(std::span<const Change> changes, size_t i, RowPlace place)
{
    OpenDirectory &open = top();
    std::optional<QByteArrayView> before;
    if (place != m_tree.endOf(open.id))
        before = m_tree.label(open.id, place);

    m_rows.clear();
    int keys = 0;
    size_t keysEnd = i;
    size_t next = i;
    while (next < changes.size() && (next == i || changes[next].common >= open.prefixSize)) {
        const Change &change = changes[next];
        if (change.isDirectory() && change.key.size() == open.prefixSize)
            break;
        const KeyPiece piece = keyPiece(change.key, open.prefixSize, m_data.separator);
        if (before && piece.label.compare(*before) >= 0)
            break;
        KeyRecord record;
        if (piece.isDirectory) {
            record.isDirectory = 1;
            record.version = m_tree.createDirectory(open.id);
        } else {
            record.modRevision = change.item->modRevision;
            record.version = change.item->version;
            m_data.setTerm(record, change.key, *change.item);
            m_data.tell({.key = change.key, .revision = record.modRevision, .lease = m_data.leaseOf(record)});
            record.isSeen = m_data.isComparing;
            if (next != i)
                implyDirectories(change);
            ++keys;
            takeFromUnlisted(*change.item);
        }
        m_rows.push_back({piece.label, record});
        ++next;
        if (piece.isDirectory) {
            while (next < changes.size() && changes[next].common >= piece.end)
                ++next;
        } else if (keysEnd + 1 == next) {
            keysEnd = next;
        }
    }

    const int first = m_tree.rowNumber(open.id, place);
    const int last = first + int(m_rows.size()) - 1;
    const bool observed = observes(open.id);
    if (observed)
        m_data.observer->rowsAboutToBeInserted(open.id, first, last);
    open.at = m_tree.insertRows(open.id, place, m_rows);
    open.countChange += keys;
    if (observed)
        m_data.observer->rowsInserted(open.id, first, last);
    // Keys up to the first directory are done with. Those behind it are found again, unchanged.
    return std::max(keysEnd, i + 1);
}

void InsertWalk::update(const Change &change)
{
    OpenDirectory &open = top();
    const EntryBatch::Item &item = *change.item;
    if (m_data.isComparing)
        m_tree.markSeen(open.id, open.at);
    KeyRecord &record = m_tree.record(open.id, open.at);
    if (m_kind == Kind::Listed && m_data.isComparing && item.modRevision < record.modRevision)
        m_data.isContradicted = true;
    const qint64 leaseBefore = record.isGoing || record.isTimed ? 0 : record.lease;
    if (record.isGoing) {
        if (item.modRevision <= record.modRevision)
            return;
        record.isGoing = 0;
        --m_data.goingCount;
        ++m_data.goingChanges;
        ++open.countChange;
    } else if (item.modRevision < record.modRevision ||
               (item.modRevision == record.modRevision && item.version == record.version &&
                isSameTerm(record, item))) {
        return;
    }
    record.modRevision = item.modRevision;
    record.version = item.version;
    if (!item.lease.isKnown()) {
        m_data.leasesLostFrom = std::min(m_data.leasesLostFrom.value_or(item.modRevision), item.modRevision);
        m_data.leasesKnownUpTo = std::min(m_data.leasesKnownUpTo, item.modRevision - 1);
    }
    m_data.setTerm(record, change.key, item);
    m_data.tell({.key = change.key,
                 .revision = item.modRevision,
                 .leaseBefore = leaseBefore,
                 .lease = m_data.leaseOf(record)});
    noteChanged(open);
}

void InsertWalk::makeExplicit(const Change &change)
{
    OpenDirectory &parent = parentOfTop();
    if (m_data.isComparing)
        m_tree.markSeen(parent.id, parent.at);
    KeyRecord &record = m_tree.record(parent.id, parent.at);
    // A new time to live does not move the revision of a directory, though the change has one.
    const EntryBatch::Item &item = *change.item;
    const qint64 revision = item.createRevision != 0 ? item.createRevision : item.modRevision;
    if (revision < record.modRevision ||
        (record.isExplicit && revision == record.modRevision && isSameTerm(record, item)))
        return;
    record.isExplicit = 1;
    record.modRevision = revision;
    m_data.setTerm(record, change.key, item);
    top().rowChanged = true;
}

void InsertWalk::implyDirectories(const Change &change)
{
    for (size_t level = 1; change.item->impliesDirectories && level < m_open.size(); ++level)
        implyDirectory(change, level);
}

void InsertWalk::implyDirectory(const Change &change, size_t level)
{
    OpenDirectory &open = m_open[level];
    OpenDirectory &parent = m_open[level - 1];
    if (open.prefixSize == change.key.size())
        return; // it is the directory that was put
    if (m_data.isComparing)
        m_tree.markSeen(parent.id, parent.at);
    KeyRecord &record = m_tree.record(parent.id, parent.at);
    const qint64 revision = change.item->modRevision;
    if (record.isExplicit ? revision >= record.modRevision : revision < record.modRevision)
        return;
    record.isExplicit = 1;
    record.modRevision = revision;
    open.rowChanged = true;
}

/// A key that is new here was among the unlisted ones, unless it has been created since they were counted.
void InsertWalk::takeFromUnlisted(const EntryBatch::Item &item)
{
    const UnlistedKeys *const keys = unlisted();
    if (!keys || keys->count == 0)
        return;
    const bool isOlder = item.version > 1 || (item.version == 0 && item.createRevision > 0 &&
                                              item.createRevision <= keys->revision);
    if (m_kind == Kind::Listed || isOlder || item.modRevision <= keys->revision)
        addUnlisted(-1);
}

void InsertWalk::leave()
{
    settle();
}

// --- removing ---

void RemoveWalk::run(std::span<const Change> changes)
{
    for (const Change &change : changes) {
        leaveTo(change.common);
        remove(change);
    }
    leaveAll();
}

void RemoveWalk::remove(const Change &change)
{
    for (;;) {
        const DirectoryId id = top().id;
        if (change.isDirectory() && top().prefixSize == change.key.size()) {
            KeyRecord &record = m_tree.record(parentOfTop().id, parentOfTop().at);
            if (record.isExplicit && record.modRevision <= change.item->modRevision) {
                m_data.dropTerm(record, change.key);
                record.isExplicit = 0;
                record.modRevision = change.item->modRevision;
                top().rowChanged = true;
            }
            return;
        }
        const KeyPiece piece = keyPiece(change.key, top().prefixSize, m_data.separator);
        const RowPlace place = m_tree.lowerBound(id, piece.label, top().at);
        if (place == m_tree.endOf(id) || m_tree.label(id, place) != piece.label) {
            removeUnlisted(change);
            return;
        }
        top().at = place;
        if (!piece.isDirectory) {
            removeKey(change);
            return;
        }
        enter(m_tree.record(id, place).directory(), piece.end);
    }
}

void RemoveWalk::removeKey(const Change &change)
{
    OpenDirectory &open = top();
    KeyRecord &record = m_tree.record(open.id, open.at);
    if (m_kind == Kind::Purged) {
        if (!record.isGoing)
            return;
        --m_data.goingCount;
        ++m_removedKeys;
        m_doomed.push_back(m_tree.rowNumber(open.id, open.at));
        return;
    }

    if (change.item->modRevision < record.modRevision)
        return;
    if (change.item->isExpired)
        m_data.expired.insert(change.key.toByteArray(), new qint64(change.item->modRevision));
    if (record.isGoing) {
        record.modRevision = change.item->modRevision;
        noteChanged(open);
        return;
    }
    if (record.isTimed)
        m_data.dropTerm(record, change.key);
    m_data.tell({.key = change.key,
                 .revision = change.item->modRevision,
                 .leaseBefore = record.lease,
                 .isGone = true});
    --open.countChange;
    if (const UnlistedKeys *const keys = unlisted(); keys && change.item->modRevision <= keys->revision)
        addUnlisted(
            1); // it was taken from them when it came, but did not exist any more when they were counted
    const int row = m_tree.rowNumber(open.id, open.at);
    if (observes(open.id) && m_data.observer->keepsDeleted({open.id, row})) {
        record.isGoing = 1;
        record.modRevision = change.item->modRevision;
        ++m_data.goingCount;
        ++m_data.goingChanges;
        m_data.goingKeys.push_back(change.key.toByteArray());
        noteChanged(open);
        return;
    }
    ++m_removedKeys;
    m_doomed.push_back(row);
}

/// A key that is not here is gone: one of the unlisted, if it was there when they were counted.
void RemoveWalk::removeUnlisted(const Change &change)
{
    if (m_kind == Kind::Deleted && !change.isDirectory())
        m_data.tell({.key = change.key, .revision = change.item->modRevision, .isGone = true});
    const UnlistedKeys *const keys = unlisted();
    if (m_kind == Kind::Deleted && keys && keys->count > 0 && !change.isDirectory() &&
        change.item->modRevision > keys->revision)
        addUnlisted(-1);
}

void RemoveWalk::leave()
{
    endUnlisted();
    const OpenDirectory open = top();
    const size_t doomed = m_doomed.size() - open.firstDoomed;
    const bool isRoot = m_open.size() == 1;
    if (!isRoot && int(doomed) == m_tree.directory(open.id).rowCount && !m_data.unlisted.contains(open.id) &&
        !m_tree.record(parentOfTop().id, parentOfTop().at).isExplicit) {
        // Goes whole, with its row in the parent: nobody needs to hear of its own rows.
        Q_ASSERT(m_changed.size() == open.firstChanged);
        m_doomed.resize(open.firstDoomed);
        parentOfTop().countChange += open.countChange;
        m_doomed.push_back(m_tree.rowNumber(parentOfTop().id, parentOfTop().at));
        return;
    }

    settle();
    // From the end, so that the numbers before stay right.
    while (m_doomed.size() > open.firstDoomed) {
        const int last = m_doomed.back();
        int first = last;
        m_doomed.pop_back();
        while (m_doomed.size() > open.firstDoomed && m_doomed.back() == first - 1) {
            --first;
            m_doomed.pop_back();
        }
        removeRows(open.id, first, last);
    }
}

void RemoveWalk::removeRows(DirectoryId id, int first, int last)
{
    const bool observed = observes(id);
    if (observed)
        m_data.observer->rowsAboutToBeRemoved(id, first, last);
    const std::vector<DirectoryId> gone = m_tree.below(id, first, last);
    m_tree.removeRows(id, first, last);
    if (observed)
        m_data.observer->rowsRemoved(id, first, last);
    for (const DirectoryId one : gone) {
        if (m_data.observer)
            m_data.observer->directoryRemoved(one);
        m_data.dropUnlisted(one);
        m_tree.release(one);
    }
}

} // namespace etcdscope
