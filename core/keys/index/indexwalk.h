// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keychanges.h"
#include "core/keys/index/keytree.h"

#include <QCache>

#include <map>
#include <set>
#include <span>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace etcdscope {

/// Keys of a directory that exist but are not in the index.
struct UnlistedKeys
{
    qint64 count = 0;
    qint64 revision = 0; ///< the revision at which they were counted
};

/// The data of a KeyIndex, shared by its walks.
struct IndexData
{
    /// Forgets the unlisted keys of a directory that was removed or has been read.
    void dropUnlisted(DirectoryId id);
    /// Sets the lease or time to live of `record` from `item`. `key` is the key of the record, which has the
    /// revision of `item` already.
    void setTerm(KeyRecord &record, QByteArrayView key, const EntryBatch::Item &item);
    [[nodiscard]] KeyLease leaseOf(const KeyRecord &record) const
    {
        if (record.isTimed)
            return 0;
        const bool isUnknown = record.lease == 0 && record.modRevision > leasesKnownUpTo &&
                               record.modRevision <= leasesLeftOutUpTo;
        return isUnknown ? KeyLease::unknown() : record.lease;
    }
    void dropTerm(KeyRecord &record, QByteArrayView key);
    void tell(KeyListener::Change change) const
    {
        if (untoldFrom && change.key >= *untoldFrom) {
            if (!change.isGone && change.lease.idIfKnown() != 0)
                return;
            change.leaseBefore = 0;
        }
        for (KeyListener *listener : listeners)
            listener->keyChanged(change);
    }

    KeyTree tree;
    char separator = '/';
    KeyIndexObserver *observer = nullptr;
    std::vector<KeyListener *> listeners;
    std::optional<QByteArray> untoldFrom; ///< see KeyIndex::tellSome()
    bool isComparing = false;
    bool isContradicted = false; ///< see KeyIndex::isContradicted()
    int goingCount = 0;
    quint64 goingChanges = 0;                               ///< how often a row began to go, or came back
    std::vector<QByteArray> goingKeys;                      ///< all that are going, and some that came back
    std::unordered_map<DirectoryId, UnlistedKeys> unlisted; ///< part of their directories' key counts
    qint64 unlistedCount = 0;                               ///< in all directories
    std::unordered_set<DirectoryId> unread;                 ///< see KeyIndex::setUnread()
    std::set<std::pair<qint64, QByteArray>> expiries;       ///< of all rows with a time to live
    QCache<QByteArray, qint64> expired{1'000};              ///< the revisions at which keys expired
    // A record without a lease may have one if its revision lies between these two. So a million leases
    // become known in one step.
    qint64 leasesKnownUpTo = 0;
    qint64 leasesLeftOutUpTo = 0;
    /// The least revision of a listed key that has replaced a stale record since setLeasesKnown(). What
    /// setLease() had said of that key is lost, so leases from there on have to be found again.
    std::optional<qint64> leasesLostFrom;
    struct LeaseAt
    {
        qint64 lease = 0;
        qint64 revision = 0;
    };
    std::map<QByteArray, LeaseAt, std::less<>> leasesOfUnlisted; ///< see KeyIndex::setLease()
};

/// Goes through the tree once, along sorted changes. The directories from the root to the last change are
/// open. When the walk leaves a directory, it updates the key count and notifies the observer of changed
/// rows. Nothing here is recursive, because a key can have as many levels as bytes.
class IndexWalk
{
    Q_DISABLE_COPY_MOVE(IndexWalk)

protected:
    using Change = KeyChanges::Change;

    struct OpenDirectory
    {
        DirectoryId id = rootDirectory;
        qsizetype prefixSize = 0;
        RowPlace at; ///< the last row found; the next change is not before it
        qint64 countChange = 0;
        bool rowChanged = false; ///< its row in the parent has changed, apart from the key count
        int unlistedIn = -1;     ///< index of the nearest open directory with unlisted keys; -1 = none
        size_t firstChanged = 0;
        size_t firstDoomed = 0;
    };

    explicit IndexWalk(IndexData &data);
    virtual ~IndexWalk() = default;

    [[nodiscard]] OpenDirectory &top() { return m_open.back(); }
    [[nodiscard]] OpenDirectory &parentOfTop() { return m_open[m_open.size() - 2]; }
    [[nodiscard]] bool observes(DirectoryId id) const
    {
        return m_data.observer && m_data.observer->observes(id);
    }
    void enter(DirectoryId id, qsizetype prefixSize);
    /// Leaves the open directories that do not contain the next key. `common` is how many bytes the next key
    /// shares with the last one.
    void leaveTo(qsizetype common);
    void leaveAll();
    virtual void leave() = 0;
    /// Finishes the innermost open directory: adds its key count to its parent, marks its row as changed, and
    /// notifies the observer of its own changed rows.
    void settle();
    /// Returns the unlisted keys to which those of the innermost open directory belong; null when there are
    /// none.
    [[nodiscard]] UnlistedKeys *unlisted();
    void addUnlisted(qint64 change);
    /// Ends the special treatment of a directory that has no unlisted keys left.
    void endUnlisted();
    /// Notes that the row last found in `open` has changed.
    void noteChanged(OpenDirectory &open);

    IndexData &m_data;
    KeyTree &m_tree;
    std::vector<OpenDirectory> m_open;
    std::vector<int> m_changed; ///< row numbers; those of the innermost open directory are last
    std::vector<int> m_doomed;
};

/// Inserts and updates keys.
class InsertWalk final : public IndexWalk
{
public:
    enum class Kind {
        Listed,  ///< from a listing
        Changed, ///< from a watch
    };

    InsertWalk(IndexData &data, Kind kind)
        : IndexWalk(data)
        , m_kind(kind)
    {
    }
    void run(std::span<const Change> changes);

private:
    [[nodiscard]] size_t put(std::span<const Change> changes, size_t i);
    /// Inserts the row of changes[i] before `place`, together with the rows of the following changes that
    /// belong next to it. Returns the index of the first change that is still to be handled.
    size_t insertNeighbours(std::span<const Change> changes, size_t i, RowPlace place);
    void update(const Change &change);
    void makeExplicit(const Change &change);
    /// Notes that the directory open at `level` existed at the latest when this change happened. Needed
    /// because changes are sorted by name, not by age.
    void implyDirectory(const Change &change, size_t level);
    void implyDirectories(const Change &change);
    void takeFromUnlisted(const EntryBatch::Item &item);
    void leave() override;

    Kind m_kind;
    std::vector<NewKeyRow> m_rows;
};

/// Removes keys, explicit directories, and directories that become empty.
class RemoveWalk final : public IndexWalk
{
public:
    enum class Kind {
        Deleted, ///< was deleted in the store; the row may stay as going
        Purged,  ///< was going, and is removed now
    };

    RemoveWalk(IndexData &data, Kind kind)
        : IndexWalk(data)
        , m_kind(kind)
    {
    }
    void run(std::span<const Change> changes);
    [[nodiscard]] int removedKeys() const { return m_removedKeys; }

private:
    void remove(const Change &change);
    void removeKey(const Change &change);
    void removeUnlisted(const Change &change);
    void leave() override;
    void removeRows(DirectoryId id, int first, int last);

    Kind m_kind;
    int m_removedKeys = 0;
};

} // namespace etcdscope
