// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/boltsalvager.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <limits>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// Reads the tree of one meta page as far as possible, and collects the damage that it finds.
class TreeSurvey final
{
    Q_DISABLE_COPY_MOVE(TreeSurvey)

public:
    using Place = std::pair<qint64, qint64>; ///< main and sub revision
    static constexpr Place noEnd{std::numeric_limits<qint64>::max(), 0};

    /// A range of revisions in which items of the bucket "key" may be missing.
    struct Hole
    {
        Place begin;
        Place end = noEnd;      ///< the revision of the first item that was read after the hole
        VersionNumber next = 0; ///< that item's position in the VersionLog

        [[nodiscard]] qint64 lastRevision() const { return end.second > 0 ? end.first : end.first - 1; }
    };

    struct Findings
    {
        bool hasLost = false;
        bool hasMisplaced = false;
        bool hasChanged = false;
        /// The pages break an invariant of bbolt. That is damage even if the snapshot's checksum matches,
        /// because etcd copies a damaged database into a snapshot as it is.
        bool hasBadStructure = false;
        qint64 badPages = 0;
        QString detail = {};
        QByteArrayList damagedBuckets = {};
        std::vector<Hole> holes = {};
        std::vector<qint64> zeroed = {}; ///< the revision of each value that overlaps a zeroed sector
        /// One of the `zeroed` values has sector-aligned zeros, a sign of damage.
        bool hasAlignedZeros = false;
        qint64 looseVersions = 0;
        /// The revision of the last finished compaction; 0 = not known. Up to it, the database has only the
        /// last version of each key, and no deleted keys.
        qint64 finishedCompaction = 0;

        void addDamage(const BoltSalvager::Damage &damage);
        [[nodiscard]] bool hasDamage() const { return hasLost || hasMisplaced || hasChanged; }
        [[nodiscard]] bool areNewestRevisionsLost() const
        {
            return !holes.empty() && holes.back().end == noEnd;
        }
        [[nodiscard]] bool isMetaDamaged() const { return damagedBuckets.contains("meta"); }
        /// The last revision that may be missing; older keys are uncertain. 0 if only compacted history is
        /// missing, because that cannot hide a change to a key that was read.
        [[nodiscard]] qint64 lastUncertainRevision() const;
    };

    /// If `meta` is not intact, readAllBuckets() finds nothing, and only readLoosePages() can find versions.
    TreeSurvey(const RawFile &file, const bolt::Meta &meta, SnapshotProgress &progress);

    /// Reads all buckets. Call it first, and once.
    [[nodiscard]] std::optional<SnapshotFault> readAllBuckets();
    /// Searches unreferenced ("loose") pages for versions of the missing revisions. False if cancelled.
    [[nodiscard]] bool readLoosePages();
    /// Moves all that was read into `contents`, including recovered versions. Does not build its KeyOrder.
    void moveTo(SnapshotContents &contents);

    Findings findings;

private:
    /// A version from a damaged or unreferenced leaf, which may be one of those that the tree lacks.
    struct Spare
    {
        Place place;
        bool isZeroed = false;
        bool isLoose = false;
        VersionNumber number = 0; // the position in m_spareLog
    };
    using Buckets = std::map<QByteArray, BoltReader::Bucket>;

    [[nodiscard]] bool readRoot(Buckets &buckets);
    [[nodiscard]] bool readRecords(const QByteArray &name, const BoltReader::Bucket &bucket);
    void checkStructure(const BoltSalvager::Leaf &leaf, QByteArray &lastKey);
    void markBucketDamaged(const QByteArray &name);
    void addKeyLeaf(const BoltSalvager::Leaf &leaf);
    [[nodiscard]] std::optional<BoltSalvager::Damage> decodeKeys(const BoltSalvager::Leaf &leaf);
    void checkRevisionSequence(Place place, qint64 offset);
    void beginRevisionHole(QByteArrayView firstKey = {});
    void collectSpareVersions(const BoltSalvager::Leaf &leaf, bool isLoose);
    [[nodiscard]] const Hole *holeAt(Place place) const;

    struct Decoded
    {
        Place place;
        std::optional<StoredVersion> version; // empty = an item without a value, from --bump-revision
    };

    const bolt::Meta m_meta;
    BoltSalvager m_salvager;
    SnapshotContents m_read;        // what was read so far; its `file` is not open
    std::vector<Decoded> m_decoded; // the items of the current leaf
    Place m_last{1, 0};
    bool m_isMetaDamaged = false;
    VersionLog m_spareLog; // the versions of m_spares, unsorted
    std::vector<Spare> m_spares;
};

} // namespace etcdscope
