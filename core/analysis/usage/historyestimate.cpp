// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/historyestimate.h"

#include "core/analysis/usage/usagereport.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/keyrange.h"

#include <QByteArray>
#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

// A record's bytes besides key and value: bbolt's element header (16), the revision (17), etcd's metadata.
constexpr double assumedRecordBytes = 47;
constexpr double assumedPageBytes = 4'096;
constexpr double emptyFileBytes = 4 * assumedPageBytes;
constexpr size_t maxHotKeys = 8;
constexpr qint64 hotRevisions = 2;

/// Estimates a record's bytes besides its value, in pages with records of the same size. etcd makes bbolt
/// fill a page to 90 %, with at least two records. Branch pages add 1 %.
double assumedOverhead(double nameSize, double valueSize)
{
    const double record = assumedRecordBytes + nameSize + valueSize;
    const double together = std::max(2.0, std::floor((0.9 * assumedPageBytes - 16) / record));
    const double pages = std::ceil((16 + together * record) / assumedPageBytes);
    return (pages * assumedPageBytes + 37) / together - valueSize;
}

double assumedSizeOfOne(const DeletedFolder &folder)
{
    return folder.puts * (folder.valueSize + assumedOverhead(folder.nameSize, folder.valueSize)) +
           assumedOverhead(folder.nameSize, 0);
}

double assumedSizeOfAll(const std::vector<DeletedFolder> &folders)
{
    double sum = 0;
    for (const DeletedFolder &folder : folders)
        sum += folder.keys * assumedSizeOfOne(folder);
    return sum;
}

/// Returns the key's oldest version that is not compacted. `read` is its version at `oldest`, if known.
PastVersion firstKeptVersion(const EntryBatch::Item &key, const PastVersion &read, qint64 oldest)
{
    if (key.createRevision > oldest)
        return {key.createRevision, 1};
    if (read.version > 0)
        return read;
    return {oldest, key.modRevision > oldest ? key.version - 1 : key.version};
}

struct Shrinking
{
    double history = 1;
    double overhead = 1;

    void apply(UsageFigures &figures) const
    {
        figures.oldBytes = qint64(double(figures.oldBytes) * history);
        figures.deletedBytes = qint64(double(figures.deletedBytes) * history);
        figures.overheadBytes = qint64(double(figures.overheadBytes) * overhead);
    }

    void apply(UsageRow &row) const
    {
        if (row.children.empty()) {
            apply(row.figures);
            return;
        }
        row.figures = {};
        for (UsageRow &child : row.children) {
            apply(child);
            row.figures += child.figures;
        }
        std::ranges::stable_sort(row.children, {}, [](const UsageRow &child) {
            return child.kind >= UsageRow::Kind::MoreFolders ? 1 : -child.figures.storedBytes();
        });
    }
};

} // namespace

HistoryEstimate::HistoryEstimate(const EstimateChoice &choice, HistorySpan span, char separator,
                                 StopToken stop)
    : m_span(span)
    , m_ranges(choice.ranges)
    , m_isPartial(!choice.ranges.covers(KeyRange::all()))
    , m_member(choice.member.value_or(MemberStatus()))
    , m_usedBytes(m_member.databaseInUse > 0 ? std::min(m_member.databaseInUse, m_member.databaseSize)
                                             : m_member.databaseSize)
    , m_stop(std::move(stop))
    , m_collector(choice.request, separator, choice.rules, m_stop)
    , m_survivors(span)
{
    for (const WriteRates::Deleted &seen : choice.deleted) {
        if (seen.keys <= 0 || seen.puts <= 0)
            continue;
        m_watched.push_back(
            {.prefix = seen.name.first(isInSlot(seen.name, separator) ? slotLabelSize
                                                                      : directorySize(seen.name, separator)),
             .keys = double(seen.keys),
             .puts = double(seen.puts) / double(seen.keys),
             .nameSize = double(seen.name.size()),
             .valueSize = double(seen.bytes) / double(seen.puts),
             .from = span.oldest,
             .to = span.newest});
    }
}

void HistoryEstimate::add(const VersionedBatch &batch)
{
    const EntryBatch &entries = batch.entries;
    m_survivors.add(entries);
    for (qsizetype i = 0; i < entries.size() && !m_stop.isStopped(); ++i) {
        const EntryBatch::Item &item = entries.at(i);
        const PastVersion past = firstKeptVersion(
            item, batch.oldest.empty() ? PastVersion() : batch.oldest[size_t(i)], m_span.oldest);
        const bool isSameTransaction = i > 0 && entries.at(i - 1).modRevision == item.modRevision;
        if (!isSameTransaction)
            m_revisionsExplained +=
                double(item.version - past.version + (item.createRevision > m_span.oldest));
        if (!deferIfHotKey(entries, i, past))
            addKey(QueriedKey::of(entries, i), {&past, 1});
    }
    m_collector.endRunOfSortedKeys();
}

bool HistoryEstimate::deferIfHotKey(const EntryBatch &batch, qsizetype i, const PastVersion &past)
{
    const qint64 revisions = batch.at(i).version - past.version;
    if (revisions < hotRevisions)
        return false;
    // Rank keys by estimated history size. Add a page per version, as a small value may once have been large.
    const double weight = double(revisions) * (double(batch.at(i).valueSize) + assumedPageBytes);
    const bool isFull = m_hot.size() == maxHotKeys;
    // Replace the last hot key only with one that weighs 25 % more, because each endRunOfSortedKeys() costs
    // memory.
    if (isFull && weight < 1.25 * m_hot.back().weight)
        return false;
    m_collector.endRunOfSortedKeys();
    if (isFull) {
        addKey(QueriedKey::of(m_hot.back().entry), m_hot.back().past);
        m_collector.endRunOfSortedKeys();
        m_hot.pop_back();
    }
    m_hot.push_back({batch.entry(i), {past}, weight});
    std::ranges::sort(m_hot, std::greater(), &HotKey::weight);
    return true;
}

void HistoryEstimate::addHotKeys()
{
    for (const HotKey &key : std::exchange(m_hot, {})) {
        addKey(QueriedKey::of(key.entry), key.past);
        m_collector.endRunOfSortedKeys();
    }
    m_survivors.finish();
}

void HistoryEstimate::addLeases(qint64 count)
{
    m_leases = count;
    m_leaseBytes = std::clamp(unexplainedBytes(), 0.0, double(count * UsageReport::bytesPerLease));
}

void HistoryEstimate::addKey(const QueriedKey &key, std::span<const PastVersion> past)
{
    const auto nameSize = double(key.key.size());
    const PastVersion now{key.modified.value_or(0), key.version.value_or(1),
                          key.value ? key.value->size() : 0};
    const auto sizeOf = [&now](const PastVersion &one) {
        return double(one.valueSize < 0 ? now.valueSize : one.valueSize);
    };
    UsageFigures figures{.currentBytes = now.valueSize, .keys = 1};
    double overhead = assumedOverhead(nameSize, sizeOf(now));
    m_current += sizeOf(now) + overhead;
    m_leastOverhead += assumedRecordBytes + nameSize;
    for (size_t i = 0; i < past.size(); ++i) {
        const PastVersion &next = i + 1 < past.size() ? past[i + 1] : now;
        const qint64 count = next.version - past[i].version;
        if (count <= 0)
            continue;
        // Of these `count` versions, only the first was sampled. The others get the geometric mean of this
        // sample and the next, so that one sudden jump in size does not inflate them all.
        const double between = std::sqrt((sizeOf(past[i]) + 1) * (sizeOf(next) + 1)) - 1;
        m_unreadRevisions += past[i].valueSize < 0 ? count : count - 1;
        const double size = (sizeOf(past[i]) + between * double(count - 1)) / double(count);
        overhead += addHistory(double(count - 1), nameSize, size, past[i].revision, next.revision);
        overhead += addHistory(1, nameSize, size, next.revision, next.revision);
        figures.oldBytes += qRound64(size * double(count));
        figures.oldRevisions += count;
    }
    figures.overheadBytes = qRound64(overhead);
    m_collector.add(key, figures);
}

qint64 HistoryEstimate::revisionOfStep(size_t step) const
{
    return m_span.newest - (m_span.newest - m_span.oldest) * qint64(gainSteps - 1 - step) / qint64(gainSteps);
}

double HistoryEstimate::addHistory(double records, double nameSize, double valueSize, qint64 from, qint64 to)
{
    if (records <= 0)
        return 0;
    const double overhead = records * assumedOverhead(nameSize, valueSize);
    const double bytes = records * valueSize + overhead;
    m_history += bytes;
    m_leastOverhead += records * (assumedRecordBytes + nameSize);
    to = std::min(to, m_span.newest);
    for (size_t step = gainSteps; step-- > 0;) {
        const qint64 revision = revisionOfStep(step);
        if (revision < to && revision <= from)
            break;
        m_gains[step] += revision >= to ? bytes : bytes * double(revision - from) / double(to - from);
    }
    return overhead;
}

void HistoryEstimate::addDeleted(const DeletedFolder &folder)
{
    const double puts = folder.keys * folder.puts;
    const double overhead = addHistory(puts, folder.nameSize, folder.valueSize, folder.from, folder.to) +
                            addHistory(folder.keys, folder.nameSize, 0, folder.from, folder.to);
    m_collector.addKeysOfUnknownName(folder.prefix, {.deletedBytes = qRound64(puts * folder.valueSize),
                                                     .overheadBytes = qRound64(overhead),
                                                     .deletedKeys = qRound64(folder.keys),
                                                     .oldRevisions = qRound64(puts),
                                                     .deletedRevisions = qRound64(puts)});
}

double HistoryEstimate::unexplainedBytes() const
{
    return double(m_usedBytes) - emptyFileBytes - m_current - m_history - m_leaseBytes;
}

double HistoryEstimate::unexplainedRevisions() const
{
    return double(m_span.newest - m_span.oldest) - m_revisionsExplained;
}

/// Returns the unexplained bytes if they exceed 5 % and cannot be history, as every retained version was
/// read; else 0. They are unfilled pages, or pages that etcd counts as used until its next write.
double HistoryEstimate::slackBytes() const
{
    const bool isAllRead = !m_isPartial && m_unreadRevisions == 0 && unexplainedRevisions() <= 0;
    return isAllRead && m_usedBytes > 0 && unexplainedBytes() > m_current / 20 ? unexplainedBytes() : 0;
}

bool HistoryEstimate::hasMuchUnexplainedSpace() const
{
    return !m_isPartial && m_span.oldest < m_span.newest &&
           unexplainedBytes() - assumedSizeOfAll(m_watched) > double(m_usedBytes) / 5;
}

/// Scales up the key counts in `found`, because they come from a single revision. The factor is limited by
/// the revisions and bytes not yet accounted for, and by how many key lifetimes fit into the history.
void HistoryEstimate::extrapolateDeletedKeys(std::vector<DeletedFolder> &found) const
{
    std::ranges::stable_sort(found, std::greater(), &DeletedFolder::lifetime);
    double foundRevisions = 0;
    for (const DeletedFolder &folder : found)
        foundRevisions += folder.keys * folder.revisions;
    double foundBytes = assumedSizeOfAll(found);
    double revisions = unexplainedRevisions();
    double bytes = unexplainedBytes() - assumedSizeOfAll(m_watched);
    for (DeletedFolder &folder : found) {
        const double generations = std::floor(double(m_span.newest - m_span.oldest) / folder.lifetime);
        const double factor =
            std::max(1.0, std::min({revisions / foundRevisions, bytes / foundBytes, generations}));
        foundRevisions -= folder.keys * folder.revisions;
        foundBytes -= folder.keys * assumedSizeOfOne(folder);
        folder.keys *= factor;
        revisions -= folder.keys * folder.revisions;
        bytes -= folder.keys * assumedSizeOfOne(folder);
        if (factor > 2) {
            folder.from = m_span.oldest;
            folder.to = m_span.newest;
        }
    }
}

UsageReport HistoryEstimate::finish(std::vector<DeletedFolder> found)
{
    // If deleted keys of a folder were both seen by the watch and found by findDeletedKeys(), drop the
    // watch's figures: they cover only part of the history.
    std::erase_if(m_watched, [&found](const DeletedFolder &seen) {
        return std::ranges::any_of(found, [&seen](const DeletedFolder &one) {
            if (one.prefix.isEmpty() || seen.prefix.isEmpty())
                return one.prefix == seen.prefix;
            return one.prefix.startsWith(seen.prefix) || seen.prefix.startsWith(one.prefix);
        });
    });
    extrapolateDeletedKeys(found);
    found.insert(found.end(), m_watched.begin(), m_watched.end());
    for (const DeletedFolder &folder : found)
        addDeleted(folder);

    UsageReport report{.isPartial = m_isPartial,
                       .isNamespaced = m_isNamespaced,
                       .ranges = m_ranges,
                       .at = {m_span.newest},
                       .oldest = {m_span.oldest},
                       .time = QDateTime::currentMSecsSinceEpoch(),
                       .memberId = m_member.memberId,
                       .fileBytes = m_member.databaseSize};
    m_collector.finish(report);
    if (m_usedBytes > 0) {
        shrinkToUsedSize(report);
        // The counted bytes can exceed the reported DB size, as a member writes a put to its file only later.
        const qint64 used = std::max(m_usedBytes, report.total.storedBytes());
        report.fileBytes = std::max(report.fileBytes, used);
        if (m_member.databaseInUse > 0)
            report.freeBytes = report.fileBytes - used;
    }
    report.leases = m_leases;
    report.leaseBytes = std::clamp<qint64>(report.unexplainedBytes(), 0, qint64(m_leaseBytes));
    report.gains = compactionGains(report);
    if (slackBytes() > 0 && report.freeBytes) {
        report.defragmentedBytes = m_usedBytes - qint64(slackBytes()) - report.reclaimableLeaseBytes();
        report.compactedBytes = report.defragmentedBytes - report.gains.back().bytes;
    }
    return report;
}

/// Scales the estimate down if it exceeds the DB size in use. The least certain parts shrink first: unfilled
/// page space, then history, then record overhead.
void HistoryEstimate::shrinkToUsedSize(UsageReport &report) const
{
    const UsageFigures &total = report.total;
    if (total.storedBytes() <= m_usedBytes)
        return;
    const auto room = double(std::max<qint64>(m_usedBytes - total.currentBytes, 0));
    const auto history = double(total.historyBytes());
    const double keptHistory = std::clamp(room - m_leastOverhead, 0.0, history);
    const Shrinking shrinking{
        history > 0 ? keptHistory / history : 1,
        std::min(1.0, (room - keptHistory) / std::max(1.0, double(total.overheadBytes)))};
    const bool isRootAll = report.root.figures == total;
    shrinking.apply(report.root);
    shrinking.apply(report.total);
    if (isRootAll)
        report.total = report.root.figures;
    for (auto *const leaders : {&report.largestKeys, &report.largestFolders, &report.largestValues}) {
        for (UsageRow &row : *leaders)
            shrinking.apply(row.figures);
        if (leaders != &report.largestValues)
            std::ranges::stable_sort(*leaders, {},
                                     [](const UsageRow &row) { return -row.figures.valueBytes(); });
    }
}

std::vector<UsageReport::Gain> HistoryEstimate::compactionGains(const UsageReport &report) const
{
    std::vector<UsageReport::Gain> all{{m_span.oldest, 0}};
    double known = m_history;
    double unknown = 0;
    if (m_usedBytes > 0 && unexplainedBytes() < 0) {
        // The estimate exceeds the DB size in use. Reduce what a compaction frees by the excess, but not
        // below the history that the report shows.
        known = std::max(m_history + unexplainedBytes(), double(report.total.historyBytes()));
    } else if (!m_isPartial && unexplainedBytes() > m_current / 20) { // under 5 % is just estimation error
        unknown = unexplainedBytes() - slackBytes();
    }
    for (size_t step = 0; step < gainSteps; ++step) {
        const qint64 revision = revisionOfStep(step);
        if (revision > all.back().revision) {
            all.push_back({revision, qint64((m_history > 0 ? m_gains[step] * known / m_history : 0) +
                                            unknown * double(revision - m_span.oldest) /
                                                double(m_span.newest - m_span.oldest))});
        }
    }
    return all;
}

} // namespace etcdscope
