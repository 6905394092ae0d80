// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/client/snapshot/keyorder.h"
#include "core/client/snapshot/pageuse.h"
#include "core/client/snapshot/rawfile.h"
#include "core/store/accounts.h"
#include "core/store/members.h"
#include "core/store/snapshotinfo.h"

#include <atomic>
#include <map>
#include <memory>

namespace etcdscope {

/// Lets another thread follow and cancel SnapshotContents::read().
struct SnapshotProgress
{
    std::atomic<qint64> done = 0;          ///< bytes; free pages are not read, so it may end below `total`
    std::atomic<qint64> total = 0;         ///< bytes; 0 = not known yet
    std::atomic<bool> isUnpacking = false; ///< the numbers are of the packed file, and start again after it
    StopToken stop = {}; ///< assign it before the work begins; only the work may use it afterwards
};

/// Everything that a snapshot file has, except the values, which stay in the file. After read() it never
/// changes, so threads may share it.
struct SnapshotContents final
{
    struct Lease
    {
        qint64 granted = 0;                       ///< seconds
        std::vector<VersionNumber> versions = {}; ///< written with this lease; not all are the newest
    };

    /// Empty contents that a worker frees, because that takes long for millions of versions.
    [[nodiscard]] static std::shared_ptr<SnapshotContents> create();

    /// Opens the file, unpacks it if need be, and reads it from end to end. This takes long, so call it on a
    /// worker, and only once. After a fault the object is of no use. Set `facts.choice` before.
    [[nodiscard]] std::optional<SnapshotFault> read(const QString &path, SnapshotProgress &progress);
    /// The same for a `file` that is open, and not packed.
    [[nodiscard]] std::optional<SnapshotFault> readOpenFile(SnapshotProgress &progress);
    /// Instead of reading: the contents of a cluster in which nothing was written. Also serves after a fault.
    /// Keeps `file`, `facts.loss`, and the facts that are not from the database.
    void makeEmpty();

    /// Adds a version after the last one, and raises `facts.position` to it. Its value is anywhere in `file`.
    /// `order` lacks it until `order.build()` is called again.
    void append(const StoredVersion &version);
    /// Empties the log and what points into it, except `order`, so that a part can be appended again.
    [[nodiscard]] VersionLog takeLog();
    /// Keeps an item of a bucket other than "key" in `records`, and adds what it says to `facts`, `leases`,
    /// `accounts` or `members`. False, and not kept, if etcd cannot have written it.
    [[nodiscard]] bool addRecord(const QByteArray &bucket, QByteArrayView key, QByteArrayView value);
    /// After `records` were changed: makes `accounts`, `members`, `leases`, and the alarms, the cluster's
    /// version in `facts` fit them again. The applied index and the compaction change if `records` has them.
    void decodeRecords();

    /// Leaves the kind of keys that `facts.choice` asks for, and counts both kinds in `facts.loss`. Call it
    /// once, after any requests were applied and `order` was built. Does nothing to an intact database. False
    /// if it was cancelled.
    ///
    /// Certain keys lose their history up to their last uncertain version, and `facts.compacted` rises to the
    /// end of the last gap. Uncertain keys keep all of theirs.
    [[nodiscard]] bool keepChosenKeys(SnapshotProgress &progress);
    /// Whether a SHA-256 follows the database.
    [[nodiscard]] bool hasChecksum() const { return checksumOffset > 0; }
    /// Reads the whole database. Also false if the file cannot be read, or the work is cancelled.
    [[nodiscard]] bool matchesChecksum(SnapshotProgress &progress) const;

    RawFile file;
    SnapshotFacts facts;
    qint64 checksumOffset = 0;       ///< of the SHA-256 in `file`; 0 = there is none
    bool isChecksumVerified = false; ///< reading has already found that it matches
    /// All revisions that salvage found missing or doubtful, sorted. A lost end has no upper limit.
    std::vector<DatabaseLoss::Gap> lostRevisions;
    PageUse pages;
    VersionLog log;
    KeyOrder order{log};
    std::map<qint64, Lease> leases; ///< by id
    Accounts accounts;
    std::vector<Member> members;
    /// The items of all buckets but "key", by bucket and key, as they are stored. They have the hashes of
    /// passwords, so they serve only to apply requests and to write a new snapshot.
    std::map<QByteArray, std::map<QByteArray, QByteArray>> records;
    /// False if a bucket is damaged, has buckets inside, or exceeds `maxRecordBytes` with the others.
    bool areRecordsComplete = true;
    qint64 recordBytes = 0; ///< of memory, roughly
    static constexpr qint64 maxRecordBytes = qint64(512) * 1024 * 1024;
};

/// What SnapshotContents::readOpenFile() does unless it salvages: the first damage is a fault.
[[nodiscard]] std::optional<SnapshotFault> readIntactDatabase(SnapshotContents &contents,
                                                              SnapshotProgress &progress);

} // namespace etcdscope
