// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/replayedkeys.h"

#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <limits>
#include <span>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

bool isBeforeByKey(const StoredVersion &one, const StoredVersion &other)
{
    return one.key < other.key;
}

} // namespace

ReplayedKeys::ReplayedKeys(const SnapshotContents &database)
    : m_database(database)
    , m_storedEnd(database.file.endAt(std::numeric_limits<qint64>::max()))
    , m_revision(std::max<qint64>(1, database.facts.position.value))
{
    const std::optional<DatabaseLoss> &loss = database.facts.loss;
    m_hasGaps = loss && (loss->uncertainUpTo > 0 || !loss->gaps.empty());
    m_hasDoubts = m_hasGaps || (loss && !loss->doubted.empty());
    m_count = std::ranges::count_if(database.order.within(KeyRange::all()), [&](const KeyOrder::Life &life) {
        return life.isCurrentAt(database.log.size());
    });
}

std::optional<StoredVersion> ReplayedKeys::storedVersion(const QByteArray &key) const
{
    const std::span<const KeyOrder::Life> lives = m_database.order.within(KeyRange::single(key));
    return lives.empty() ? std::nullopt : std::optional(m_database.log.at(lives.back().number));
}

bool ReplayedKeys::isRangeFreeOfDataLoss(const KeyRange &range) const
{
    if (!m_hasDoubts || range.isEmpty())
        return true;
    if (range.extent != KeyRange::Extent::Single)
        return false;
    // The replay changes only keys that are certain, so it is enough to check the stored version.
    const std::optional<StoredVersion> stored = storedVersion(range.begin);
    return stored ? m_database.facts.loss->isCertain(stored->modRevision) : !m_hasGaps;
}

std::optional<StoredVersion> ReplayedKeys::find(const QByteArray &key) const
{
    const auto changed = m_newest.find(QByteArrayView(key));
    const std::optional<StoredVersion> newest =
        changed != m_newest.end() ? std::optional(m_changes.at(changed->number)) : storedVersion(key);
    return newest && !newest->isDelete() ? newest : std::nullopt;
}

std::vector<StoredVersion> ReplayedKeys::within(const KeyRange &range) const
{
    std::vector<StoredVersion> found;
    if (range.extent == KeyRange::Extent::Single) {
        if (const std::optional<StoredVersion> one = find(range.begin))
            found.push_back(*one);
        return found;
    }
    const VersionLog &stored = m_database.log;
    for (const KeyOrder::Life &life : m_database.order.within(range)) {
        if (life.isCurrentAt(stored.size()) && !m_newest.contains(stored.key(life.number)))
            found.push_back(stored.at(life.number));
    }
    const auto unchanged = qsizetype(found.size());
    for (auto one = m_newest.lower_bound(QByteArrayView(range.begin));
         one != m_newest.end() && range.contains(m_changes.key(one->number)); ++one) {
        if (!m_changes.isDelete(one->number))
            found.push_back(m_changes.at(one->number));
    }
    std::inplace_merge(found.begin(), found.begin() + unchanged, found.end(), isBeforeByKey);
    return found;
}

std::optional<std::vector<StoredVersion>> ReplayedKeys::keysOfLease(qint64 lease) const
{
    std::vector<StoredVersion> found;
    if (const auto stored = m_database.leases.find(lease); stored != m_database.leases.end()) {
        if (m_hasDoubts)
            return std::nullopt;
        for (const VersionNumber number : stored->second.versions) {
            if (m_database.order.isNewest(number) && !m_newest.contains(m_database.log.key(number)))
                found.push_back(m_database.log.at(number));
        }
    }
    if (const auto changes = m_changesByLease.find(lease); changes != m_changesByLease.end()) {
        for (const VersionNumber number : changes->second) {
            const auto newest = m_newest.find(m_changes.key(number));
            if (newest != m_newest.end() && newest->number == number)
                found.push_back(m_changes.at(number));
        }
    }
    std::ranges::sort(found, isBeforeByKey);
    return found;
}

std::optional<QByteArray> ReplayedKeys::valueOf(const StoredVersion &version, qint64 maxBytes) const
{
    const RawFile &stored = m_database.file;
    const bool isStored = version.valueOffset <= m_storedEnd;
    const RawFile &file = isStored ? stored : m_values;
    QByteArray value(std::min(version.valueSize, maxBytes), Qt::Uninitialized);
    if (!file.read(version.valueOffset - (isStored ? 0 : m_storedEnd), value.data(), value.size()) ||
        (isStored && stored.hasChanged()))
        return std::nullopt;
    return value;
}

qint64 ReplayedKeys::valueOffsetOf(const std::shared_ptr<const RawFile> &segment, qint64 offset)
{
    if (m_segments.empty() || m_segments.back() != segment) {
        m_segments.push_back(segment);
        m_lastSegmentBegin = m_values.attach(segment);
    }
    return m_storedEnd + m_lastSegmentBegin + offset;
}

void ReplayedKeys::append(const StoredVersion &version)
{
    const VersionNumber number = m_changes.size();
    m_changes.append(version);
    m_newest.insert({number}).first->number = number;
    if (version.lease != 0)
        m_changesByLease[version.lease].push_back(number);
}

void ReplayedKeys::put(StoredVersion version)
{
    const std::optional<StoredVersion> former = find(version.key.toByteArray());
    version.modRevision = m_revision + 1;
    version.createRevision = former ? former->createRevision : version.modRevision;
    version.version = former ? former->version + 1 : 1;
    m_count += former ? 0 : 1;
    append(version);
}

void ReplayedKeys::remove(QByteArrayView key)
{
    --m_count;
    append({.key = key, .modRevision = m_revision + 1});
    // Forget a deleted key that the database lacks. Otherwise every range delete would iterate over all keys
    // that the range ever had.
    if (!storedVersion(key.toByteArray()))
        m_newest.erase(m_newest.find(key));
}

bool ReplayedKeys::finishRequest()
{
    const bool hasChanged = std::exchange(m_finishedChanges, m_changes.size()) != m_changes.size();
    m_revision += hasChanged ? 1 : 0;
    return hasChanged;
}

void ReplayedKeys::moveInto(SnapshotContents &database, VersionNumber count)
{
    m_newest.clear();
    m_changesByLease.clear();
    for (const std::shared_ptr<const RawFile> &segment : m_segments)
        std::ignore = database.file.attach(segment);
    // The replayed versions are on no page of the file, so assign them to a dummy leaf page of size 0.
    database.pages.leaves.push_back({.first = database.log.size(), .bytes = 0});
    for (VersionNumber number = 0; number < count; ++number)
        database.append(m_changes.at(number));
    m_changes = VersionLog();
}

} // namespace etcdscope
