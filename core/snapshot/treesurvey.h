// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/boltsalvager.h"
#include "core/snapshot/snapshotcontents.h"

#include <limits>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// What can be read of the database that one meta page names, and what is wrong with it.
class TreeSurvey final
{
    Q_DISABLE_COPY_MOVE(TreeSurvey)

public:
    using Place = std::pair<qint64, qint64>; ///< main and sub revision
    static constexpr Place noEnd{std::numeric_limits<qint64>::max(), 0};

    /// Where items of the bucket "key" may be missing.
    struct Hole
    {
        Place begin;
        Place end = noEnd;      ///< of the next item that was read
        VersionNumber next = 0; ///< the place of that item in the log

        [[nodiscard]] qint64 lastRevision() const { return end.second > 0 ? end.first : end.first - 1; }
    };

    struct Findings
    {
        bool hasLost = false;
        bool hasMisplaced = false;
        bool hasChanged = false;
        /// A rule of bbolt is broken. A matching checksum does not excuse that, because etcd copies a damaged
        /// database into a snapshot as it is.
        bool hasBadStructure = false;
        qint64 badPages = 0;
        QString detail = {};
        QByteArrayList damagedBuckets = {};
        std::vector<Hole> holes = {};
        std::vector<qint64> zeroed = {}; ///< for each value that reaches into a sector of zeros, its revision
        bool hasAlignedZeros = false;    ///< in one of those values
        qint64 looseVersions = 0;
        /// Up to here the database has only the last version of each key, and no deleted key. 0 = not known.
        qint64 finishedCompaction = 0;

        void note(const BoltSalvager::Damage &damage);
        [[nodiscard]] bool hasDamage() const { return hasLost || hasMisplaced || hasChanged; }
        [[nodiscard]] bool isEndLost() const { return !holes.empty() && holes.back().end == noEnd; }
        [[nodiscard]] bool isMetaDamaged() const { return damagedBuckets.contains("meta"); }
        /// The last revision of the holes that can hide a change of a key that was read; 0 = none can.
        [[nodiscard]] qint64 uncertainUpTo() const;
    };

    /// `file` and `progress` are borrowed. A `meta` that is not intact gives only the size of the pages.
    TreeSurvey(const RawFile &file, const bolt::Meta &meta, SnapshotProgress &progress);

    /// Reads all buckets. Call it first, and once.
    [[nodiscard]] std::optional<SnapshotFault> read();
    /// Looks for the versions of the holes on pages that nothing points to. False if it was cancelled.
    [[nodiscard]] bool readLoosePages();
    /// Gives `contents` all that was read, with the versions that were found for the holes. Builds no order.
    void moveTo(SnapshotContents &contents);

    Findings findings;

private:
    /// A version from a damaged or a loose leaf.
    struct Spare
    {
        Place place;
        bool isZeroed = false;
        bool isLoose = false;
        VersionNumber number = 0; // in m_spareLog
    };
    using Buckets = std::map<QByteArray, BoltReader::Bucket>;

    [[nodiscard]] bool readRoot(Buckets &buckets);
    [[nodiscard]] bool readRecords(const QByteArray &name, const BoltReader::Bucket &bucket);
    void checkStructure(const BoltSalvager::Leaf &leaf, QByteArray &lastKey);
    void noteDamagedBucket(const QByteArray &name);
    void takeKeys(const BoltSalvager::Leaf &leaf);
    [[nodiscard]] std::optional<BoltSalvager::Damage> decodeKeys(const BoltSalvager::Leaf &leaf);
    void checkSequence(Place place, qint64 offset);
    void openHole(QByteArrayView firstKey = {});
    void keepSpares(const BoltSalvager::Leaf &leaf, bool isLoose);
    [[nodiscard]] const Hole *holeAt(Place place) const;

    struct Decoded
    {
        Place place;
        std::optional<StoredVersion> version; // empty = a mark without a key
    };

    const bolt::Meta m_meta;
    BoltSalvager m_salvager;
    SnapshotContents m_read;        // without a file
    std::vector<Decoded> m_decoded; // of the leaf at hand
    Place m_last{1, 0};
    bool m_isMetaDamaged = false;
    VersionLog m_spareLog; // in no order
    std::vector<Spare> m_spares;
};

} // namespace etcdscope
