// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/fileusage.h"

#include "core/analysis/usage/usagecollector.h"
#include "core/analysis/usage/usagereport.h"
#include "core/client/snapshot/footprints.h"
#include "core/client/snapshot/keyorder.h"
#include "core/client/snapshot/pageuse.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/storedversion.h"
#include "core/client/snapshot/versionlog.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/keyrange.h"
#include "core/store/snapshotstream.h"

#include <QByteArrayView>
#include <QString>
#include <QVersionNumber>

#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Measures a database file in two passes over its versions: in key order for the sizes of the rows, then in
/// revision order for the space that a compaction frees.
class FileMeasuring final
{
public:
    explicit FileMeasuring(const SnapshotContents &contents)
        : m_contents(contents)
        , m_log(contents.log)
        , m_window(contents.file)
        , m_footprints(footprintsOf(contents))
        , m_replacedBytes(m_log.size())
        , m_isCurrent(m_log.size())
    {
    }

    [[nodiscard]] std::optional<SnapshotFault> addKeys(UsageCollector &collector, SnapshotProgress &progress)
    {
        const std::span<const KeyOrder::Life> lives = m_contents.order.within(KeyRange::all());
        UsageFigures figures;
        StoredVersion newestPut;
        for (size_t i = 0; i < lives.size(); ++i) {
            if (i % 1'024 == 0)
                progress.done = qint64(i);
            prefetchVersions(lives, i);
            const auto [number, end] = lives[i];
            const StoredVersion version = m_log.at(number);
            figures.overheadBytes += m_footprints[number] - version.valueSize;
            if (version.isDelete()) {
                if (i + 1 < lives.size() && m_log.key(lives[i + 1].number) == version.key)
                    continue;
                figures.deletedBytes = std::exchange(figures.oldBytes, 0);
                figures.deletedKeys = 1;
                figures.deletedRevisions = figures.oldRevisions;
            } else if (end < m_log.size()) {
                m_replacedBytes[end] = m_footprints[number];
                figures.oldBytes += version.valueSize;
                ++figures.oldRevisions;
                newestPut = version;
                continue;
            } else {
                m_isCurrent[number] = true;
                figures.currentBytes = version.valueSize;
                figures.keys = 1;
            }
            if (progress.stop.isStopped())
                return SnapshotFault{SnapshotFault::Kind::Cancelled};
            const bool showsFormerPut = version.isDelete() && figures.oldRevisions > 0;
            if (!add(collector, showsFormerPut ? newestPut : version, std::exchange(figures, {})))
                return SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
        }
        return std::nullopt;
    }

    /// Call it after addKeys().
    void predictReclaimableSpace(UsageReport &report) const
    {
        // Since 3.4.34 and 3.5.16, a compaction keeps the tombstones of the compaction revision itself. A
        // file records only the minor version, so assume this from 3.5 on.
        const bool keepsDeletions =
            QVersionNumber::fromString(QString::fromLatin1(m_contents.facts.clusterVersion)) >=
            QVersionNumber(3, 5);
        DefragmentedTree whole(m_contents.pages.pageSize);
        DefragmentedTree compacted(m_contents.pages.pageSize);
        UsageReport::Gain gain{.revision = report.oldest.value};
        qint64 keptBytes = 0; // bytes of the tombstones at gain.revision; only a later compaction frees them
        for (VersionNumber number = 0; number < m_log.size(); ++number) {
            const StoredVersion version = m_log.at(number);
            if (version.modRevision > gain.revision) {
                appendGainSample(report.gains, gain);
                gain.bytes += std::exchange(keptBytes, 0);
                if (version.modRevision > gain.revision + 1)
                    appendGainSample(report.gains, {gain.revision + 1, gain.bytes});
                gain.revision = version.modRevision;
            }
            gain.bytes += m_replacedBytes[number];
            if (version.isDelete())
                (keepsDeletions ? keptBytes : gain.bytes) += m_footprints[number];

            const qint64 record = recordBytesOf(version);
            whole.add(record);
            if (m_isCurrent[number] ||
                (keepsDeletions && version.isDelete() && version.modRevision == report.at.value))
                compacted.add(record);
        }
        if (gain.revision < report.at.value) {
            appendGainSample(report.gains, gain);
            gain = {report.at.value, gain.bytes + keptBytes};
        }
        appendGainSample(report.gains, gain, true);
        report.defragmentedBytes = fileBytesWith(whole, report.fileBytes) - report.reclaimableLeaseBytes();
        report.compactedBytes =
            std::min(fileBytesWith(compacted, report.fileBytes) - report.reclaimableLeaseBytes(),
                     report.defragmentedBytes);
    }

private:
    /// Prefetches upcoming versions into the CPU cache, because in key order they are scattered in memory.
    void prefetchVersions(std::span<const KeyOrder::Life> lives, size_t i) const
    {
        constexpr size_t ahead = 16;
        if (i + 2 * ahead >= lives.size())
            return;
        m_log.expectAddress(lives[i + 2 * ahead].number);
        m_log.expectKey(lives[i + ahead].number);
        __builtin_prefetch(&m_footprints[lives[i + ahead].number]);
        __builtin_prefetch(&m_replacedBytes[lives[i + ahead].number]);
    }

    [[nodiscard]] bool add(UsageCollector &collector, const StoredVersion &version,
                           const UsageFigures &figures)
    {
        QueriedKey key{
            .key = version.key, .modified = version.modRevision, .isValueLost = version.isDelete()};
        if (!version.isDelete()) {
            key.version = version.version;
            key.created = version.createRevision;
            key.lease = version.lease;
            if (version.lease == 0)
                key.secondsLeft = QueriedKey::never;
            else if (const auto lease = m_contents.leases.find(version.lease);
                     lease != m_contents.leases.end())
                key.secondsLeft = lease->second.granted;
            if (collector.wantsValueOf(version.key)) {
                key.value = m_window.bytes(version.valueOffset, version.valueSize);
                if (!key.value)
                    return false;
            }
        }
        collector.add(key, figures);
        return true;
    }

    /// Appends `gain` only if it frees over 1 % more than the last sample, so a few thousand samples cover
    /// all revisions. A sample for the revision before it is added too, so that interpolation keeps the jump.
    static void appendGainSample(std::vector<UsageReport::Gain> &gains, UsageReport::Gain gain,
                                 bool isLast = false)
    {
        const UsageReport::Gain last = gains.empty() ? gain : gains.back();
        if (!isLast && !gains.empty() && gain.bytes <= last.bytes + last.bytes / 100)
            return;
        if (last.revision < gain.revision - 1)
            gains.push_back({gain.revision - 1, last.bytes});
        gains.push_back(gain);
    }

    /// Predicts the file size if the key bucket were `tree`. The other bbolt buckets keep their size.
    [[nodiscard]] qint64 fileBytesWith(const DefragmentedTree &tree, qint64 limit) const
    {
        // A new bbolt file starts with two pages that it later frees, so a defragmented file has them too.
        constexpr qint64 leftFreePages = 2;
        const PageUse &pages = m_contents.pages;
        const qint64 others = pages.usedBytes - pages.keyBytes + m_contents.facts.fileSize - pages.allBytes;
        return std::min(tree.bytes() + others + leftFreePages * pages.pageSize, limit);
    }

    const SnapshotContents &m_contents;
    const VersionLog &m_log;
    FileWindow m_window;
    // Indexed by version number. A footprint is the bytes that a version takes in the file.
    const std::vector<quint32> m_footprints;
    std::vector<quint32> m_replacedBytes; // the footprint of the put that this version replaced or deleted
    std::vector<bool> m_isCurrent;
};

} // namespace

std::optional<SnapshotFault> measureFile(const SnapshotContents &contents, UsageCollector &collector,
                                         UsageReport &report, SnapshotProgress &progress)
{
    const SnapshotFacts &facts = contents.facts;
    report.isExact = true;
    report.ranges = KeyRange::all();
    report.at = facts.position;
    report.oldest = facts.compacted.isValid() ? facts.compacted : Position{1};
    report.time = facts.modified;
    report.fileBytes = facts.fileSize;
    report.leases = std::ssize(contents.leases);
    report.leaseBytes = contents.pages.leaseBytes;
    const qint64 behindPages = facts.fileSize - contents.pages.allBytes;
    report.reservedBytes = behindPages - (contents.hasChecksum() ? SnapshotStream::checksumSize : 0);
    report.freeBytes = contents.pages.allBytes - contents.pages.usedBytes + report.reservedBytes;

    progress.total = contents.log.size();
    FileMeasuring measuring(contents);
    std::optional<SnapshotFault> fault = measuring.addKeys(collector, progress);
    if (contents.file.hasChanged()) // checked first, because a changed file also makes reads fail
        return SnapshotFault{SnapshotFault::Kind::Changed};
    if (fault)
        return fault;
    measuring.predictReclaimableSpace(report);
    collector.finish(report);
    return std::nullopt;
}

} // namespace etcdscope
