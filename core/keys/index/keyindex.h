// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyTree;

/// Identifies a directory of a KeyIndex as long as that directory exists. The ids of removed directories are
/// reused.
using DirectoryId = quint32;

/// The directory that contains everything.
inline constexpr DirectoryId rootDirectory = 0;
inline constexpr DirectoryId noDirectory = 0xffffffff;

/// A row of a directory. Rows are in byte order of their labels. A key and a directory never share a row.
struct RowRef
{
    DirectoryId directory = noDirectory;
    int row = -1;

    friend bool operator==(const RowRef &, const RowRef &) = default;
};

/// Is notified of every change of rows, like the views of a QAbstractItemModel: before and after the change,
/// in ranges. During a notification the index may be read but not changed. The key counts of directories are
/// updated last, before the function that makes the changes returns; they are reported as changes of the
/// directory rows.
class KeyIndexObserver
{
public:
    virtual ~KeyIndexObserver() = default;

    /// Returns false if nobody has asked for the rows of this directory. Then the index changes them without
    /// notifications.
    [[nodiscard]] virtual bool observes(DirectoryId directory) const = 0;

    virtual void rowsAboutToBeInserted(DirectoryId directory, int first, int last) = 0;
    virtual void rowsInserted(DirectoryId directory, int first, int last) = 0;
    virtual void rowsAboutToBeRemoved(DirectoryId directory, int first, int last) = 0;
    virtual void rowsRemoved(DirectoryId directory, int first, int last) = 0;
    /// The revision, version, lease or mark of these rows has changed, or the key count of a directory row.
    virtual void rowsChanged(DirectoryId directory, int first, int last) = 0;

    /// The changes [first, last) of a watch are in the index now. They have the beginnings of their values,
    /// which the index does not keep.
    virtual void changesApplied(const EntryBatch &changes, qsizetype first, qsizetype last)
    {
        Q_UNUSED(changes)
        Q_UNUSED(first)
        Q_UNUSED(last)
    }

    /// Asked before the row of a deleted key is removed. If true, the row stays, marked as going, until
    /// purge().
    [[nodiscard]] virtual bool keepsDeleted(RowRef row) const = 0;

    /// A directory was removed, and its id may be reused. Comes after the removal of its row.
    virtual void directoryRemoved(DirectoryId directory) = 0;

    virtual void aboutToBeReset() = 0;
    virtual void reset() = 0;
};

/// Is notified of every key that enters a KeyIndex, changes or leaves it, by a listing or by a watch. This
/// happens a million times in a load, so a listener has to be quick. It must not use the index during a
/// notification.
class KeyListener
{
public:
    struct Change
    {
        QByteArrayView key;
        qint64 revision = 0;
        qint64 leaseBefore = 0; ///< 0 = the key had none that was known, or was not in the index
        KeyLease lease = {};    ///< if it is not known, the same revision may be reported again with a lease
        bool isGone = false;    ///< also reported for a key that was never loaded
    };

    virtual ~KeyListener() = default;
    virtual void keyChanged(const Change &change) = 0;
    /// A directory (v2) is gone, also with keys that the index did not have and so cannot name.
    virtual void directoryDeleted(qint64 revision) { Q_UNUSED(revision) }
    /// The index was emptied. That says nothing about the keys in the store.
    virtual void keysForgotten() = 0;
    /// After KeyIndex::setContents(), a listener hears only of the keys with a lease, and of the keys that
    /// lie directly in a directory for which this is true.
    [[nodiscard]] virtual bool awaitsKeysIn(QByteArrayView /*directory*/) const { return false; }
};

/// Maximum size of a directory's full name, in bytes from the start of the key. Without this limit, a key of
/// a million separators would make a million directories. An explicit directory (v2) with a longer name does
/// not become a directory here.
inline constexpr qsizetype longestPrefix = 2'048;

/// In bytes. The keys of a typed table begin with the number of its slot, see core/apps/tables/slots.h.
inline constexpr qsizetype slotLabelSize = 2;

/// Whether a KeyIndex files `key` under a slot: it begins with a control character. Not with the separator,
/// and not with a tab or a line break, which are more likely a slip in a name.
[[nodiscard]] inline bool isInSlot(QByteArrayView key, char separator)
{
    return key.size() >= slotLabelSize && uchar(key[0]) < ' ' && key[0] != separator && key[0] != '\t' &&
           key[0] != '\n' && key[0] != '\r';
}

/// Whether `prefix` is that of a slot's own directory.
[[nodiscard]] inline bool isSlotPrefix(QByteArrayView prefix, char separator)
{
    return prefix.size() == slotLabelSize && isInSlot(prefix, separator);
}

/// Returns the prefix of the directory with this name, which may lack the separator at its end.
[[nodiscard]] QByteArray directoryNamed(const QByteArray &name, char separator);

/// Returns the size of `key` up to its last separator, which names a directory unless the key is in a slot.
/// 0 = the root.
[[nodiscard]] qsizetype directorySize(QByteArrayView key, char separator);

/// How much of a batch of changes has been applied.
struct ChangesPlace
{
    qsizetype next = 0;     ///< the first change that was not applied, or only in part
    QByteArray within = {}; ///< if `next` deletes a directory: its contents before this key are gone
};

/// All keys of one key space as a tree of directories. For each key, the index has the label, modification
/// revision, version and lease, but not the value. The data lies in sequential memory.
///
/// A key is split after each separator: `a/b/c` is the row `c` in `b/` in `a/`.
/// - A separator at the very start belongs to the first label: `/app/x` is the row `x` in `/app/`. So
///   absolute keys need no extra row for the root, and `app/` and `/app/` are different directories.
/// - An empty segment is a row with the label `/`.
/// - All labels from the root to a row, joined together, are the key. Nothing is normalised.
/// - After longestPrefix bytes, a key is not split any further.
/// - The key of a typed table is split once, after its slot: see isInSlot(). The rest is binary, so a
///   separator in it is a byte like any other.
///
/// Complexity: counts O(1); row to data O(log n), or O(1) for neighbours of the last row read; key to row
/// O(depth * log n). Insertion and removal move at most one block of some hundred rows.
class KeyIndex final
{
    Q_DISABLE_COPY_MOVE(KeyIndex)

public:
    struct Row
    {
        QByteArrayView label; ///< a directory's ends with the separator, or is a slot; valid until a change
        DirectoryId directory = noDirectory; ///< the directory of this row; noDirectory for a key
        qint64 modRevision = 0;              ///< only for keys
        qint64 version = 0;
        KeyLease lease = {};
        qint64 expires = 0;      ///< as EntryBatch::Item::expires
        bool isExplicit = false; ///< an explicit directory (v2), which can be empty
        bool isGoing = false;    ///< deleted, but shown until purge()

        [[nodiscard]] bool isDirectory() const { return directory != noDirectory; }
    };

    explicit KeyIndex(char separator = '/');
    ~KeyIndex();

    [[nodiscard]] char separator() const;

    /// The observer is borrowed; null = none.
    void setObserver(KeyIndexObserver *observer);
    /// Listeners are borrowed. They do not hear of keys that the index has already.
    void addListener(KeyListener &listener);
    void removeListener(KeyListener &listener);

    // --- reading ---
    [[nodiscard]] qint64 keyCount() const; ///< with unlisted keys, without rows that are going
    [[nodiscard]] qint64 keyCount(DirectoryId directory) const; ///< keys at any depth below `directory`; O(1)
    [[nodiscard]] int rowCount(DirectoryId directory) const;
    [[nodiscard]] Row row(DirectoryId directory, int row) const;
    [[nodiscard]] Row row(RowRef ref) const { return row(ref.directory, ref.row); }
    /// Returns the row of `directory` in its parent; {noDirectory, -1} for the root.
    [[nodiscard]] RowRef rowOf(DirectoryId directory) const;
    /// Returns the full key. For the row of a directory, its prefix, which ends with the separator.
    [[nodiscard]] QByteArray key(RowRef ref) const;
    [[nodiscard]] QByteArray prefix(DirectoryId directory) const;
    /// Returns the row of a key. Also finds rows that are going; check isGoing.
    [[nodiscard]] std::optional<RowRef> find(QByteArrayView key) const;
    /// Returns the directory with exactly this prefix; empty = the root.
    [[nodiscard]] std::optional<DirectoryId> findDirectory(QByteArrayView prefix) const;
    /// Returns the first row in `directory` whose label is not less than `label`.
    [[nodiscard]] int lowerBound(DirectoryId directory, QByteArrayView label) const;
    /// Calls `visit` for each key in byte order, starting with the first that is not less than `from`, until
    /// `visit` returns false. Skips rows that are going. For comparing, exporting and searching.
    void visit(QByteArrayView from,
               const std::function<bool(QByteArrayView key, const Row &row)> &visit) const;
    /// A number that grows whenever keys are added or removed. While it stays the same, visit() finds the
    /// same keys.
    [[nodiscard]] quint64 keySet() const;
    [[nodiscard]] qsizetype memoryUsage() const; ///< in bytes; for benchmarks

    /// The number of keys of `directory` that exist but are not in the index, without those of directories in
    /// it. See setUnlisted().
    [[nodiscard]] qint64 unlistedCount(DirectoryId directory) const;
    [[nodiscard]] qint64 unlistedCount() const; ///< in all directories
    /// Whether keys of this directory are missing in the index: some are unlisted, or the directory was not
    /// read at all, see setUnread().
    [[nodiscard]] bool isPartial(DirectoryId directory) const;
    /// The number of unread directories. While there are any, the counts of the directories above them are
    /// minimum values.
    [[nodiscard]] qint64 unreadCount() const;

    /// When the next key expires, as steadyNow(); std::nullopt when none does.
    [[nodiscard]] std::optional<qint64> nextExpiry() const;
    /// Returns keys and explicit directories (with the separator) that should have expired at `now` but are
    /// still in the index. The earliest come first; at most `limit`.
    [[nodiscard]] std::vector<QByteArray> overdue(qint64 now, size_t limit) const;

    /// The newest change of a key that the index knows, from a listing or from a watch. A store with another
    /// history does not have this change. modRevision 0 = no change is known yet.
    struct NewestChange
    {
        QByteArray key;
        qint64 modRevision = 0;
        qint64 version = 0;
        bool isDelete = false;
    };
    [[nodiscard]] const NewestChange &newestChange() const;
    /// Whether, since beginComparison(), a listing had a key with an older revision than the index. This is
    /// impossible within one history, so the store's history is another one.
    [[nodiscard]] bool isContradicted() const;

    // --- changing ---
    /// Inserts or updates keys from the entries [first, last) of a listing, which must be in ascending byte
    /// order. An entry with an older modRevision than the index has is ignored. The observer is notified of
    /// neighbouring rows as one range.
    void insertListing(const EntryBatch &batch, qsizetype first, qsizetype last);
    /// Applies the changes [first, last) of a watch.
    /// - Only the last change of each key counts. A change with an older modRevision than the index has is
    ///   ignored.
    /// - Deleting a directory deletes everything in it that is not newer.
    /// - The observer is notified of neighbouring rows as ranges, and of a directory that is removed with its
    ///   contents as one row.
    /// - The index does not remember deleted keys. So first insert the listing, then apply the changes that
    ///   came after it.
    void applyChanges(const EntryBatch &batch, qsizetype first, qsizetype last);
    /// Like applyChanges(), but in slices, so that no call takes long. Continues at `place` and moves it.
    /// Each call applies up to `limit` changes and removes up to `limit` rows of a directory that is deleted.
    /// Changes of other keys may be applied between two slices.
    void applySome(const EntryBatch &batch, ChangesPlace &place, qsizetype limit);
    /// Says that, at `revision`, the directory had `count` more keys than the index has. 0 = the directory
    /// was read completely. These unlisted keys are part of the directory's key count. Listings and changes
    /// of such keys reduce their number, so that the key count stays exact. An empty directory is removed
    /// when it has no unlisted keys.
    void setUnlisted(DirectoryId directory, qint64 count, qint64 revision);
    /// Sets the unlisted keys of every directory directly in `parent` to zero, because `parent` will be read
    /// again.
    void forgetUnlistedIn(DirectoryId parent);
    /// Says that the contents of the directory were neither read nor counted. This ends with setUnlisted(),
    /// or when the directory is removed.
    void setUnread(DirectoryId directory);
    /// Returns the position at which the key expired. 0 if that is unknown; only the last 1,000 expired keys
    /// are remembered.
    [[nodiscard]] qint64 expiredAt(const QByteArray &key) const;
    /// Removes the rows that are going, and returns how many there were.
    int purge();
    [[nodiscard]] int goingCount() const;
    void clear();

    /// For comparing the index with a new listing of all keys. After beginComparison(), listed and changed
    /// keys are marked as seen. When the listing is complete, call sweepUnseen() in slices. Each call removes
    /// up to `limit` keys that were not seen and whose modRevision is not above `revision`. It returns false
    /// when there are none left.
    void beginComparison();
    [[nodiscard]] bool sweepUnseen(qint64 revision, int limit);

    // --- leases that listings have left out ---
    /// Whether the lease of any key may be KeyLease::unknown().
    [[nodiscard]] bool hasUnknownLeases() const;
    /// Says that the key has this lease, if it was last written at or before `revision`. That also holds for
    /// a key that is listed later.
    void setLease(QByteArrayView key, qint64 lease, qint64 revision);
    /// Says that setLease() was called for all keys with a lease that were last written at or before
    /// `revision`, so the others have none. The observer is not notified. If a listing has changed keys since
    /// the last call, hasUnknownLeases() stays true, and the leases have to be set once more.
    void setLeasesKnown(qint64 revision);

    // --- all keys at once, for IndexCache ---
    /// The keys of an index without the index, so that a worker can own them.
    struct Contents
    {
        std::shared_ptr<KeyTree> tree = {};
        NewestChange newest = {};
        bool hasUnknownLeases = false; ///< keys without a lease in `tree` may have one
    };
    /// Like clear(), but returns the keys. O(1).
    [[nodiscard]] Contents takeContents();
    /// Replaces all keys, in O(1). The listeners hear of the new keys only through tellSome(). Until then,
    /// they do not hear that such a key has a lease.
    void setContents(Contents contents);
    /// Tells the listeners of further keys from setContents(), see KeyListener::awaitsKeysIn(). It looks at
    /// some `limit` rows. False when none is left.
    [[nodiscard]] bool tellSome(int limit);
    /// Frees the memory, on a worker if that takes long.
    static void dispose(Contents contents);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
