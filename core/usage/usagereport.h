// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytally.h"
#include "core/query/querytext.h"
#include "core/query/querytree.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

/// What some keys take of a database file. Sizes are bytes of values, as the window shows them elsewhere.
struct UsageFigures
{
    qint64 currentBytes = 0;
    qint64 oldBytes = 0;      ///< former values of keys that exist
    qint64 deletedBytes = 0;  ///< all values of keys that no longer exist
    qint64 overheadBytes = 0; ///< names, the records around the values, and their share of unfilled pages
    qint64 keys = 0;          ///< that exist
    qint64 deletedKeys = 0;
    qint64 oldRevisions = 0;     ///< the number of values in oldBytes and deletedBytes
    qint64 deletedRevisions = 0; ///< those of them in deletedBytes

    [[nodiscard]] qint64 historyBytes() const { return oldBytes + deletedBytes; }
    [[nodiscard]] qint64 valueBytes() const { return currentBytes + historyBytes(); }
    [[nodiscard]] qint64 storedBytes() const { return valueBytes() + overheadBytes; }
    [[nodiscard]] qint64 versions() const { return keys + oldRevisions; }

    UsageFigures &operator+=(const UsageFigures &other);
    UsageFigures &operator-=(const UsageFigures &other);
    friend bool operator==(const UsageFigures &, const UsageFigures &) = default;
};

/// A row of the table and a tile of the treemap. Its children add up to it, if it has any.
struct UsageRow
{
    enum class Kind {
        Root,
        Folder,
        Key,
        Group,     ///< its children are its largest keys
        Ungrouped, ///< the group of the keys that lack the level or the field
        // The rest of a parent, which is not listed one by one. These have no name.
        MoreFolders,
        MoreKeys,
        MoreGroups,
    };

    Kind kind = Kind::Root;
    QByteArray name = {}; ///< a whole key, a whole prefix, or what the keys of a group have in common
    UsageFigures figures = {};
    qint64 count = 0; ///< of what a rest stands for; 0 = not known
    /// The most storedBytes() first, the rests last.
    std::vector<UsageRow> children = {};
    /// Of Ungrouped: why the group of its keys is not known. std::nullopt = they are known to have none.
    std::optional<QueryVerdict> obstacle = {};
};

/// What makes the rows.
struct UsageGrouping
{
    enum class Kind {
        Folder,
        Level,   ///< a segment of the name
        Subject, ///< a field or a fact of the newest value, also of a deleted key if a file has it
        // Only for Kubernetes. Kind and namespace come from the name, so encrypted objects have them too.
        ObjectKind,
        Namespace,
        Writer, ///< the newest manager in `managedFields`
    };

    Kind kind = Kind::Folder;
    int level = 1; ///< 1 = "a" in "/a/b" and in "a/b"
    QuerySubject subject = {};

    friend bool operator==(const UsageGrouping &, const UsageGrouping &) = default;
};

struct UsageRequest
{
    QueryText filter = {}; ///< only keys that match make rows
    UsageGrouping grouping = {};

    [[nodiscard]] bool isPlain() const { return *this == UsageRequest(); }
    friend bool operator==(const UsageRequest &, const UsageRequest &) = default;
};

/// What fills one database file. It never changes once it is made, so threads may share it.
struct UsageReport
{
    static constexpr size_t mostLeaders = 100;
    /// What a lease takes of the file. Its record has 38 bytes. etcd leaves the pages of leases half full,
    /// and a defragmentation fills them to 90 %.
    static constexpr qint64 bytesPerLease = 78;
    static constexpr qint64 bytesPerPackedLease = 43;

    /// A compaction to `revision` frees `bytes` inside the file, with their overhead.
    struct Gain
    {
        qint64 revision = 0;
        qint64 bytes = 0;
    };

    bool isExact = false;
    bool isPartial = false;    ///< only `ranges` are counted: the user's rights, or the connection's prefixes
    bool isNamespaced = false; ///< isPartial, because a gRPC proxy may show only one namespace of the file
    bool isDamaged = false;    ///< of a salvaged database, in which keys are missing or uncertain
    KeyRanges ranges = {};
    Position at = {};
    Position oldest = {}; ///< that can be read; 1 = never compacted
    qint64 time = 0;      ///< milliseconds since 1970
    quint64 memberId = 0; ///< whose file it is; 0 = a snapshot, or not known
    char separator = '/';

    // The whole file, whatever the request: fileBytes = total.valueBytes() + freeBytes + overheadBytes().
    qint64 fileBytes = 0;                 ///< 0 = the member does not say
    std::optional<qint64> freeBytes = {}; ///< etcd before 3.4 does not say
    /// The part of freeBytes behind the last page of a member's own file. bbolt grows its file 16 MiB ahead,
    /// also after a defragmentation, and the quota does not count that.
    qint64 reservedBytes = 0;
    /// The size of the file after a defragmentation alone, and with a compaction to `at` before it; 0 = not
    /// known.
    qint64 defragmentedBytes = 0;
    qint64 compactedBytes = 0;
    std::optional<qint64> leases = {}; ///< their number; std::nullopt = the member does not list them
    qint64 leaseBytes = 0;             ///< the part of overheadBytes() that they take
    UsageFigures total = {};
    std::vector<Gain> gains = {}; ///< by revision; the last is for `at`
    // The most valueBytes() first, without children. Folders are of any depth.
    std::vector<UsageRow> largestKeys = {};
    std::vector<UsageRow> largestFolders = {};
    std::vector<UsageRow> largestValues = {}; ///< the ten with the most currentBytes
    bool isKubernetes = false;
    /// Of API servers: the usual ones, and those that an object has shown. The longest come first.
    QByteArrayList apiServerPrefixes = {};
    bool hasManagers = false; ///< some object has `managedFields`

    UsageRequest request = {};
    UsageRow root = {};    ///< of the keys that match the request
    QueryTally tally = {}; ///< of its filter

    /// All of the file that is neither a value nor free. In an estimate that includes unseen deleted keys,
    /// and with isPartial the keys that are not counted.
    [[nodiscard]] qint64 overheadBytes() const;
    /// The part of overheadBytes() that belongs neither to a counted key nor to a lease.
    [[nodiscard]] qint64 unexplainedBytes() const
    {
        return overheadBytes() - total.overheadBytes - leaseBytes;
    }
    /// What a defragmentation frees of leaseBytes.
    [[nodiscard]] qint64 spareLeaseBytes() const;
    /// What a compaction to `revision` frees inside the file.
    [[nodiscard]] qint64 compactionGain(qint64 revision) const;
    /// The size of the file after a defragmentation; std::nullopt = not known. With a revision above 0, a
    /// compaction to it comes first.
    [[nodiscard]] std::optional<qint64> sizeAfterDefragmenting(qint64 revision = 0) const;
};

} // namespace etcdscope
