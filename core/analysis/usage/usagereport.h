// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/querytally.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

/// The space that a set of keys takes in a database file. Except overheadBytes, sizes count only values.
struct UsageFigures
{
    qint64 currentBytes = 0;
    qint64 oldBytes = 0;      ///< previous values of keys that still exist
    qint64 deletedBytes = 0;  ///< all values of keys that no longer exist
    qint64 overheadBytes = 0; ///< names, the records around the values, and their share of unfilled pages
    qint64 keys = 0;          ///< the number of keys that still exist
    qint64 deletedKeys = 0;
    qint64 oldRevisions = 0;     ///< the number of values in oldBytes and deletedBytes
    qint64 deletedRevisions = 0; ///< the number of values in deletedBytes

    [[nodiscard]] qint64 historyBytes() const { return oldBytes + deletedBytes; }
    [[nodiscard]] qint64 valueBytes() const { return currentBytes + historyBytes(); }
    [[nodiscard]] qint64 storedBytes() const { return valueBytes() + overheadBytes; }
    [[nodiscard]] qint64 versions() const { return keys + oldRevisions; }

    UsageFigures &operator+=(const UsageFigures &other);
    UsageFigures &operator-=(const UsageFigures &other);
    friend bool operator==(const UsageFigures &, const UsageFigures &) = default;
};

/// A node of a report, shown as a table row and a treemap tile. Its children's figures add up to its own.
struct UsageRow
{
    enum class Kind {
        Root,
        Folder,
        Key,
        Group,     ///< keys grouped by UsageGrouping; the children are the largest of them
        Ungrouped, ///< the group of the keys that lack the level or the field
        // Remainder rows, which sum up the children that are not listed. They have no name.
        MoreFolders,
        MoreKeys,
        MoreGroups,
    };

    Kind kind = Kind::Root;
    QByteArray name = {}; ///< a whole key, a whole prefix, or what the keys of a group have in common
    UsageFigures figures = {};
    qint64 count = 0; ///< how many keys, folders or groups a remainder row sums up; 0 = not known
    /// Sorted by storedBytes(), the largest first. Remainder rows come last.
    std::vector<UsageRow> children = {};
    /// For Ungrouped: why the keys' group is unknown. std::nullopt = they simply lack the level or field.
    std::optional<QueryVerdict> obstacle = {};
};

struct UsageGrouping
{
    enum class Kind {
        Folder,
        Level,   ///< by one segment of the key name
        Subject, ///< by a field or key metadata; in a snapshot, a deleted key uses its last value
        // Kubernetes only. Kind and namespace come from the key name, so encrypted objects have them too.
        ObjectKind,
        Namespace,
        Writer, ///< the newest manager in `managedFields`
    };

    Kind kind = Kind::Folder;
    int level = 1; ///< the segment for Kind::Level; 1 is "a" in both "/a/b" and "a/b"
    QuerySubject subject = {};

    friend bool operator==(const UsageGrouping &, const UsageGrouping &) = default;
};

struct UsageRequest
{
    QueryText filter = {}; ///< only the keys that match appear in the rows
    UsageGrouping grouping = {};

    [[nodiscard]] bool hasNoFilterOrGrouping() const { return *this == UsageRequest(); }
    friend bool operator==(const UsageRequest &, const UsageRequest &) = default;
};

/// What fills one database file. It never changes once it is made, so threads may share it.
struct UsageReport
{
    static constexpr size_t mostLeaders = 100;
    /// The bytes that one lease takes in the file, before and after a defragmentation. Its record has 38
    /// bytes. etcd leaves lease pages half full, and a defragmentation fills them to 90 %.
    static constexpr qint64 bytesPerLease = 78;
    static constexpr qint64 bytesPerPackedLease = 43;

    /// A compaction to `revision` frees `bytes` inside the file, with their overhead.
    struct Gain
    {
        qint64 revision = 0;
        qint64 bytes = 0;
    };

    bool isExact = false;
    bool isPartial = false;    ///< only `ranges` were read, due to permissions or configured prefixes
    bool isNamespaced = false; ///< partial, because a gRPC proxy may hide other namespaces
    bool isDamaged = false;    ///< the database was salvaged, so keys are missing or uncertain
    KeyRanges ranges = {};
    Position at = {};
    Position oldest = {}; ///< the oldest revision that can be read; 1 = never compacted
    qint64 time = 0;      ///< when the data was read, in milliseconds since 1970
    quint64 memberId = 0; ///< the member that owns the file; 0 = a snapshot, or not known
    char separator = '/';

    // These figures ignore the filter. fileBytes = total.valueBytes() + freeBytes + overheadBytes().
    qint64 fileBytes = 0;                 ///< the DB size; 0 = the member does not report it
    std::optional<qint64> freeBytes = {}; ///< free pages; unset before etcd 3.4
    /// The part of freeBytes that is preallocated after the last page of a member's file. bbolt grows the
    /// file up to 16 MiB ahead, also after a defragmentation. The quota does not count that space.
    qint64 reservedBytes = 0;
    /// The predicted file size after a defragmentation, and after a compaction to `at` plus a
    /// defragmentation; 0 = not known.
    qint64 defragmentedBytes = 0;
    qint64 compactedBytes = 0;
    std::optional<qint64> leases = {}; ///< the number of leases; std::nullopt = not known
    qint64 leaseBytes = 0;             ///< the part of overheadBytes() that leases take
    UsageFigures total = {};
    std::vector<Gain> gains = {}; ///< in ascending order of revision; the last is for `at`
    // Flat lists, sorted by valueBytes(), the largest first. The folders can be at any depth.
    std::vector<UsageRow> largestKeys = {};
    std::vector<UsageRow> largestFolders = {};
    std::vector<UsageRow> largestValues = {}; ///< the ten keys with the largest current values
    bool isKubernetes = false;
    /// The key prefixes of Kubernetes API servers, both standard and detected. The longest come first.
    QByteArrayList apiServerPrefixes = {};
    bool hasManagers = false; ///< some object has `managedFields`

    UsageRequest request = {};
    UsageRow root = {};    ///< the tree of the keys that match the request's filter
    QueryTally tally = {}; ///< statistics from evaluating the filter

    /// The bytes of the file that are neither values nor free pages. In an estimate, this includes deleted
    /// keys that were not found, and with isPartial the keys that were not read.
    [[nodiscard]] qint64 overheadBytes() const;
    /// The part of overheadBytes() that belongs neither to a counted key nor to a lease.
    [[nodiscard]] qint64 unexplainedBytes() const
    {
        return overheadBytes() - total.overheadBytes - leaseBytes;
    }
    /// The part of leaseBytes that a defragmentation would free.
    [[nodiscard]] qint64 reclaimableLeaseBytes() const;
    [[nodiscard]] qint64 compactionGain(qint64 revision) const;
    /// The size of the file after a defragmentation; std::nullopt = not known. With a revision above 0, a
    /// compaction to it comes first.
    [[nodiscard]] std::optional<qint64> sizeAfterDefragmenting(qint64 revision = 0) const;
};

} // namespace etcdscope
