// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/treesurvey.h"

#include "core/client/snapshot/storedrecords.h"

#include <algorithm>
#include <tuple>

namespace etcdscope {

namespace {

using DamageKind = BoltSalvager::Damage::Kind;

constexpr qsizetype maxDamagedBuckets = 20;

/// One view of the item's key and value, which are adjacent in the page.
QByteArrayView wholeOf(const BoltReader::Item &item)
{
    return {item.key.data(), item.key.size() + item.value.size()};
}

BoltSalvager::Damage malformedItem(const BoltSalvager::Leaf &leaf, const BoltReader::Item &item)
{
    return {leaf.zeroedBytesOf(wholeOf(item)) > 0 ? DamageKind::Lost : DamageKind::Changed,
            "an item is malformed", item.valueOffset};
}

QByteArrayView valueIn(const BoltSalvager::Leaf &leaf, const StoredVersion &version)
{
    return version.valueSize == 0 ? QByteArrayView()
                                  : leaf.bytes.sliced(version.valueOffset - leaf.offset, version.valueSize);
}

/// Whether a zeroed sector has corrupted the key or the last number of a record that still decodes. Zeros in
/// other fields break the decoding, except in the value, which is checked separately.
bool hasZeroedFields(const BoltSalvager::Leaf &leaf, const BoltReader::Item &item,
                     const StoredVersion &version)
{
    const bool endsWithNumber = !version.isDelete() && version.valueOffset + version.valueSize !=
                                                           item.valueOffset + item.value.size();
    const bool isNumberZeroed =
        endsWithNumber && item.value.back() == '\0' && leaf.zeroedBytesOf(item.value.last(1)) > 0;
    return isNumberZeroed || (version.key.size() > 8 && leaf.zeroedBytesOf(version.key) > 8);
}

} // namespace

void TreeSurvey::Findings::addDamage(const BoltSalvager::Damage &damage)
{
    (damage.kind == DamageKind::Lost      ? hasLost
     : damage.kind == DamageKind::Changed ? hasChanged
                                          : hasMisplaced) = true;
    ++badPages;
    if (detail.isEmpty())
        detail = QStringLiteral("%1, at byte %2").arg(QLatin1String(damage.what)).arg(damage.offset);
}

qint64 TreeSurvey::Findings::lastUncertainRevision() const
{
    const qint64 last = holes.empty() ? 0 : holes.back().lastRevision();
    return last > finishedCompaction ? last : 0;
}

TreeSurvey::TreeSurvey(const RawFile &file, const bolt::Meta &meta, SnapshotProgress &progress)
    : m_meta(meta)
    , m_salvager(file, meta, [&progress](qint64 bytes) {
        progress.done.store(bytes, std::memory_order_relaxed);
        return !progress.stop.isStopped();
    })
{
    m_read.makeEmpty();
}

std::optional<SnapshotFault> TreeSurvey::readAllBuckets()
{
    Buckets buckets;
    if (m_meta.isIntact && !readRoot(buckets))
        return SnapshotFault{SnapshotFault::Kind::Cancelled};
    if (m_meta.isIntact && !findings.hasDamage() && !(buckets.contains("meta") && buckets.contains("key"))) {
        const auto isThere = [&buckets](const char *name) { return buckets.contains(name); };
        if (std::ranges::count_if(stored::knownBuckets, isThere) < 4)
            return SnapshotFault{SnapshotFault::Kind::NotOfEtcd};
        findings.addDamage(
            {DamageKind::Changed, "a bucket is missing", qint64(m_meta.rootPage) * m_meta.pageSize});
    }
    const bool isRootDamaged = !m_meta.isIntact || findings.hasDamage();

    for (const char *const known : stored::knownBuckets) {
        const auto found = buckets.extract(known);
        const bool hasKeys = qstrcmp(known, "key") == 0;
        const qint64 readBefore = m_salvager.bytesRead();
        bool goesFurther = true;
        if (found && hasKeys)
            goesFurther = m_salvager.walk(found.mapped(), [this](const auto &leaf) { addKeyLeaf(leaf); });
        else if (found)
            goesFurther = readRecords(found.key(), found.mapped());
        else if (hasKeys)
            beginRevisionHole();
        else if (isRootDamaged)
            markBucketDamaged(known);
        if (!goesFurther)
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        if (hasKeys)
            m_read.pages.keyBytes = m_salvager.bytesRead() - readBefore;
        else if (found && found.key() == "lease")
            m_read.pages.leaseBytes = m_salvager.bytesRead() - readBefore;
    }
    for (const auto &[name, bucket] : buckets) {
        if (!readRecords(name, bucket))
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
    }
    if (!findings.hasDamage() && m_meta.freeListPage != bolt::noFreeList &&
        !m_salvager.isFreeListValid(m_meta.freeListPage)) {
        findings.hasBadStructure = true;
        findings.detail = QStringLiteral("the free list is invalid");
        ++findings.badPages;
    }
    m_read.pages.usedBytes = 2 * m_meta.pageSize + m_salvager.bytesRead();
    if (!m_isMetaDamaged) {
        const std::map<QByteArray, QByteArray> &meta = m_read.records["meta"];
        if (const auto mark = meta.find("finishedCompactRev"); mark != meta.end())
            findings.finishedCompaction = stored::revision(mark->second).value_or(stored::Revision()).main;
    }
    return std::nullopt;
}

/// Checks the key order in a bucket other than "key". `lastKey` carries over from one leaf to the next.
void TreeSurvey::checkStructure(const BoltSalvager::Leaf &leaf, QByteArray &lastKey)
{
    if (leaf.damage) {
        findings.hasBadStructure = true;
        return;
    }
    for (const BoltReader::Item &item : leaf.items) {
        if (leaf.zeroedBytesOf(item.key) > 0)
            continue;
        if (item.key <= QByteArrayView(std::exchange(lastKey, item.key.toByteArray()))) {
            findings.hasBadStructure = true;
            findings.addDamage({DamageKind::Changed, "the items of a bucket are out of order", leaf.offset});
            return;
        }
    }
}

bool TreeSurvey::readRoot(Buckets &buckets)
{
    if (m_meta.rootPage == 0) { // 0 would mean an inline bucket, which the root cannot be
        findings.addDamage({DamageKind::Changed, "a pointer leads to no page"});
        return true;
    }
    QByteArray lastKey;
    return m_salvager.walk({.rootPage = m_meta.rootPage}, [&](const BoltSalvager::Leaf &leaf) {
        checkStructure(leaf, lastKey);
        std::optional<BoltSalvager::Damage> damage = leaf.damage;
        for (const BoltReader::Item &item : leaf.items) {
            // Check the bucket's name and page pointer for zeroed sectors. Skip the last item's pointer: its
            // high bytes are zeros, and may begin a sector that is rightly all zeros.
            const qint64 pointerSize = &item == &leaf.items.back() ? 0 : 8;
            if (!item.bucket)
                damage = damage.value_or(
                    BoltSalvager::Damage{DamageKind::Misplaced, "the root has no buckets", leaf.offset});
            else if (leaf.zeroedBytesOf(wholeOf(item).first(item.key.size() + pointerSize)) > 0)
                damage = damage.value_or(malformedItem(leaf, item));
            else
                buckets[item.key.toByteArray()] = *item.bucket;
        }
        if (damage)
            findings.addDamage(*damage);
    });
}

bool TreeSurvey::readRecords(const QByteArray &name, const BoltReader::Bucket &bucket)
{
    m_read.records.try_emplace(name);
    bool isDamaged = false;
    bool isInner = false; // in a nested bucket, which is read only so that its pages count as used
    const auto take = [&](const BoltSalvager::Leaf &leaf, std::vector<BoltReader::Bucket> &waiting) {
        std::optional<BoltSalvager::Damage> damage = leaf.damage;
        const bool isOfOtherBucket = damage && damage->kind == DamageKind::Misplaced;
        for (const BoltReader::Item &item : leaf.items) {
            if (item.bucket && item.bucket->rootPage != 0)
                waiting.push_back(*item.bucket);
            if (item.bucket || isInner || isOfOtherBucket)
                m_read.areRecordsComplete = false;
            // More than 8 bytes in zeroed sectors are damage. Up to 8 may be the end of a number or revision.
            else if (leaf.zeroedBytesOf(wholeOf(item)) > 8 || !m_read.addRecord(name, item.key, item.value))
                damage = damage.value_or(malformedItem(leaf, item));
        }
        if (damage)
            findings.addDamage(*damage);
        isDamaged = isDamaged || (damage && damage->hidesItems);
    };
    for (std::vector<BoltReader::Bucket> waiting{bucket}; !waiting.empty(); isInner = true) {
        const BoltReader::Bucket next = waiting.back();
        waiting.pop_back();
        QByteArray lastKey;
        const auto visit = [&](const BoltSalvager::Leaf &leaf) {
            checkStructure(leaf, lastKey);
            take(leaf, waiting);
        };
        if (!m_salvager.walk(next, visit))
            return false;
    }
    if (isDamaged)
        markBucketDamaged(name);
    return true;
}

void TreeSurvey::markBucketDamaged(const QByteArray &name)
{
    m_read.areRecordsComplete = false;
    m_isMetaDamaged = m_isMetaDamaged || name == "meta";
    if (findings.damagedBuckets.size() < maxDamagedBuckets)
        findings.damagedBuckets += name;
}

/// Decodes the leaf's well-formed items into m_decoded. Returns the first damage found.
std::optional<BoltSalvager::Damage> TreeSurvey::decodeKeys(const BoltSalvager::Leaf &leaf)
{
    std::optional<BoltSalvager::Damage> damage = leaf.damage;
    m_decoded.clear();
    Place former = m_last;
    for (const BoltReader::Item &item : leaf.items) {
        const std::optional<stored::Revision> at = item.bucket ? std::nullopt : stored::revision(item.key);
        const auto version = at ? stored::keyVersion(*at, item.value, item.valueOffset) : std::nullopt;
        const bool hasValidKey = at && at->sub >= 0 && at->sub < VersionLog::mostVersions;
        // An item without a value is valid: `etcdutl snapshot restore --bump-revision` writes one.
        const bool hasValidValue = version ? !hasZeroedFields(leaf, item, *version) : item.value.isEmpty();
        if (!hasValidKey || !hasValidValue) {
            damage = damage.value_or(malformedItem(leaf, item));
            continue;
        }
        const Place place{at->main, at->sub};
        if (std::exchange(former, place) >= place && !damage)
            damage = {m_decoded.empty() ? DamageKind::Misplaced : DamageKind::Changed,
                      "the revisions are out of order", item.valueOffset};
        m_decoded.push_back({place, version});
    }
    return damage;
}

void TreeSurvey::addKeyLeaf(const BoltSalvager::Leaf &leaf)
{
    std::optional<BoltSalvager::Damage> damage = decodeKeys(leaf);
    if (!damage && m_decoded.size() + m_spares.size() + m_read.log.size() >= VersionLog::mostVersions)
        damage = {DamageKind::Changed, "there are too many versions", leaf.offset};
    if (damage) {
        findings.addDamage(*damage);
        findings.hasBadStructure = true;
        if (damage->hidesItems)
            beginRevisionHole(damage->kind == DamageKind::Lost ? leaf.firstKey : QByteArrayView());
        collectSpareVersions(leaf, false);
        return;
    }
    bool isFirst = true;
    for (const auto &[place, version] : m_decoded) {
        if (version)
            checkRevisionSequence(place, leaf.offset);
        if (findings.areNewestRevisionsLost()) {
            Hole &hole = findings.holes.back();
            hole.end = place;
            hole.begin = std::min(hole.begin, place);
        }
        m_last = place;
        m_read.facts.position.value = std::max(m_read.facts.position.value, place.first);
        if (!version)
            continue;
        if (std::exchange(isFirst, false))
            m_read.pages.leaves.push_back({m_read.log.size(), quint32(leaf.bytes.size())});
        m_read.append(*version);
        if (const QByteArrayView value = valueIn(leaf, *version); leaf.zeroedBytesOf(value) > 0) {
            findings.zeroed.push_back(place.first);
            findings.hasAlignedZeros = findings.hasAlignedZeros || leaf.hasAlignedZeros(value);
        }
    }
}

/// Records damage if versions are missing just before `place`. Above the compaction revision, every revision
/// exists, and its sub revisions count up from 0.
void TreeSurvey::checkRevisionSequence(Place place, qint64 offset)
{
    const qint64 compacted = std::max<qint64>(m_read.facts.compacted.value, 1);
    if (findings.areNewestRevisionsLost() || place.first <= compacted ||
        place == Place(m_last.first, m_last.second + 1) ||
        place == Place(std::max(m_last.first, compacted) + 1, 0))
        return;
    if (m_isMetaDamaged) { // assume a compaction whose revision was lost with the bucket "meta"
        m_read.facts.compacted = {place.first};
        return;
    }
    findings.addDamage({DamageKind::Misplaced, "revisions are missing", offset});
    beginRevisionHole();
}

void TreeSurvey::beginRevisionHole(QByteArrayView firstKey)
{
    if (findings.areNewestRevisionsLost())
        return;
    Place begin = std::max(Place(m_last.first, m_last.second + 1), Place(2, 0));
    if (const std::optional<stored::Revision> first = stored::revision(firstKey))
        begin = std::max(begin, Place(first->main, first->sub));
    findings.holes.push_back({.begin = begin, .next = m_read.log.size()});
}

const TreeSurvey::Hole *TreeSurvey::holeAt(Place place) const
{
    const auto hole = std::ranges::upper_bound(findings.holes, place, {}, &Hole::end);
    return hole != findings.holes.end() && hole->begin <= place ? &*hole : nullptr;
}

void TreeSurvey::collectSpareVersions(const BoltSalvager::Leaf &leaf, bool isLoose)
{
    for (const auto &[place, version] : m_decoded) {
        if (!version || !holeAt(place) || m_spares.size() + m_read.log.size() >= VersionLog::mostVersions)
            continue;
        m_spares.push_back(
            {place, leaf.zeroedBytesOf(valueIn(leaf, *version)) > 0, isLoose, m_spareLog.size()});
        m_spareLog.append(*version);
    }
}

bool TreeSurvey::readLoosePages()
{
    return m_salvager.walkUnreferencedLeaves([this](const BoltSalvager::Leaf &leaf) {
        (void)decodeKeys(leaf);
        collectSpareVersions(leaf, true);
    });
}

void TreeSurvey::moveTo(SnapshotContents &contents)
{
    // Drop duplicate versions from stale pages. Keep a copy without zeroed sectors, then one from the tree.
    std::ranges::sort(m_spares, {},
                      [](const Spare &one) { return std::tie(one.place, one.isZeroed, one.isLoose); });
    const auto isSame = [](const Spare &a, const Spare &b) { return a.place == b.place; };
    m_spares.erase(std::unique(m_spares.begin(), m_spares.end(), isSame), m_spares.end());
    if (!m_spares.empty()) {
        const VersionLog sound = m_read.takeLog();
        VersionNumber next = 0;
        for (const Spare &spare : m_spares) {
            const Hole *const hole = holeAt(spare.place);
            if (!hole)
                continue;
            while (next < hole->next)
                m_read.append(sound.at(next++));
            m_read.append(m_spareLog.at(spare.number));
            findings.looseVersions += spare.isLoose ? 1 : 0;
            if (spare.isZeroed)
                findings.zeroed.push_back(spare.place.first);
        }
        while (next < sound.size())
            m_read.append(sound.at(next++));
    }
    m_spareLog = VersionLog();
    m_spares = std::vector<Spare>();

    contents.makeEmpty();
    contents.log = std::move(m_read.log);
    contents.leases = std::move(m_read.leases);
    contents.accounts = std::move(m_read.accounts);
    contents.members = std::move(m_read.members);
    contents.records = std::move(m_read.records);
    contents.areRecordsComplete = m_read.areRecordsComplete;
    contents.recordBytes = m_read.recordBytes;
    PageUse &pages = contents.pages = std::move(m_read.pages);
    pages.pageSize = m_meta.pageSize;
    pages.allBytes = std::min(qint64(m_meta.pages) * m_meta.pageSize, contents.file.size());
    pages.usedBytes = std::min(pages.usedBytes, pages.allBytes);
    SnapshotFacts &facts = contents.facts;
    facts.position = m_read.facts.position;
    facts.compacted = m_read.facts.compacted;
    facts.versions = m_read.facts.versions;
    facts.clusterVersion = m_read.facts.clusterVersion;
    facts.appliedIndex = m_read.facts.appliedIndex;
    facts.alarms = std::move(m_read.facts.alarms);
}

} // namespace etcdscope
