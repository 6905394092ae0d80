// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/databasehistory.h"

#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Limits how many versions of one revision are compared with a request. One range delete can create millions
/// of versions, and many requests may be compared with that revision.
constexpr VersionNumber maxCheckedVersions = 256;

} // namespace

DatabaseHistory::DatabaseHistory(const SnapshotContents &contents)
    : m_contents(contents)
    , m_compacted(std::max<qint64>(contents.facts.compacted.value, 1))
    , m_newest(contents.facts.position.value)
{
    if (const std::optional<DatabaseLoss> &loss = contents.facts.loss) {
        m_isGarbled = loss->isGarbled;
        const bool isComplete = loss->gaps.empty() && loss->uncertainUpTo == 0 && !loss->isEndLost;
        const bool isCertain =
            loss->doubted.empty() && !m_isGarbled && loss->shown != RecoveryChoice::Keys::Uncertain;
        // Without an intact bucket "meta", the compaction revision is unknown.
        m_isIntact = isComplete && isCertain && !loss->damagedBuckets.contains("meta");
    }
}

bool DatabaseHistory::hasAllVersionsOf(qint64 revision) const
{
    return m_isIntact && revision > m_compacted && revision <= m_newest;
}

std::pair<VersionNumber, VersionNumber> DatabaseHistory::versionsOf(qint64 revision) const
{
    if (m_isGarbled)
        return {};
    const VersionLog &log = m_contents.log;
    const auto isFirst = [&](VersionNumber one) {
        return one < log.size() && log.at(one).modRevision >= revision &&
               (one == 0 || log.at(one - 1).modRevision < revision);
    };
    const VersionNumber first = isFirst(m_lastFound)       ? m_lastFound
                                : isFirst(m_lastFound - 1) ? m_lastFound - 1
                                : isFirst(m_lastFound + 1) ? m_lastFound + 1
                                                           : log.countUpTo(revision - 1);
    m_lastFound = first;
    const auto isOfIt = [&](VersionNumber one) {
        return one < log.size() && log.at(one).modRevision == revision;
    };
    return {first, !isOfIt(first) ? first : !isOfIt(first + 1) ? first + 1 : log.countUpTo(revision)};
}

std::optional<StoredVersion> DatabaseHistory::newest(const QByteArray &key, qint64 revision) const
{
    const auto lives = m_contents.order.within(KeyRange::single(key));
    const auto later = std::ranges::partition_point(lives, [&](const KeyOrder::Life &life) {
        return m_contents.log.at(life.number).modRevision <= revision;
    });
    return later == lives.begin() ? std::nullopt : std::optional(m_contents.log.at(std::prev(later)->number));
}

DatabaseHistory::State DatabaseHistory::stateOf(const QByteArray &key, const RevisionBounds &at) const
{
    if (m_isGarbled || at.high > m_newest)
        return {};
    // A compaction keeps only the version that was current at the compaction revision. So that version also
    // gives the key's state at older revisions, back to its own modRevision.
    const std::optional<StoredVersion> version = newest(key, std::max(at.high, m_compacted));
    if (!version)
        return {.isKnown = m_isIntact && at.low >= m_compacted};
    const std::optional<DatabaseLoss> &loss = m_contents.facts.loss;
    const bool isCertain = m_isIntact || (!loss->isEndLost && loss->isCertain(version->modRevision) &&
                                          !loss->damagedBuckets.contains("meta"));
    if (version->modRevision > at.low || !isCertain)
        return {};
    return {true, version->isDelete() ? std::nullopt : version};
}

std::optional<QByteArray> DatabaseHistory::valueOf(const StoredVersion &version) const
{
    QByteArray value(version.valueSize, Qt::Uninitialized);
    if (!m_contents.file.read(version.valueOffset, value.data(), value.size()) ||
        m_contents.file.hasChanged())
        return std::nullopt;
    return value;
}

bool DatabaseHistory::mayHaveWritten(const RequestWrites::Write &write, const StoredVersion &version) const
{
    if (write.isDelete() || version.isDelete())
        return write.isDelete() && version.isDelete() && write.range().contains(version.key);
    const LoggedRequest::Step &put = *write.step;
    if (QByteArrayView(put.key) != version.key || (!put.keepsLease && put.lease != version.lease))
        return false;
    // A stored value with a zeroed sector may differ from the put's value, so it is not compared.
    const std::optional<DatabaseLoss> &loss = m_contents.facts.loss;
    const bool mayBeZeroed = loss && loss->zeroedValues > 0 && !loss->isCertain(version.modRevision);
    return put.keepsValue || mayBeZeroed ||
           (put.value.size() == version.valueSize && valueOf(version).value_or(put.value) == put.value);
}

std::optional<bool> DatabaseHistory::evaluateComparison(const LoggedRequest::Comparison &comparison,
                                                        const RevisionBounds &at) const
{
    using Target = LoggedRequest::Comparison::Target;
    using Test = LoggedRequest::Comparison::Test;
    if (!comparison.rangeEnd.isEmpty())
        return std::nullopt;
    const bool isOfRevision = comparison.target == Target::Modified || comparison.target == Target::Created;
    if (isOfRevision && comparison.test == Test::Equal && comparison.number > at.high)
        return false;
    const State state = stateOf(comparison.key, at);
    if (!state.isKnown)
        return std::nullopt;
    if (comparison.target != Target::Value)
        return comparison.holdsFor(state.version.value_or(StoredVersion()), {});
    if (!state.version)
        return false; // in etcd, every comparison with the value of a missing key fails
    const std::optional<QByteArray> value = valueOf(*state.version);
    return value ? std::optional(comparison.holdsFor(*state.version, *value)) : std::nullopt;
}

bool DatabaseHistory::mayTakeBranch(const RequestWrites &row, Branch branch,
                                    const RevisionBounds &before) const
{
    bool mayFail = false;
    for (const LoggedRequest::Comparison &comparison : row.request.step.comparisons) {
        const std::optional<bool> result = evaluateComparison(comparison, before);
        if (result && !*result)
            return branch == Branch::Failure;
        mayFail = mayFail || !result;
    }
    return branch == Branch::Success || mayFail;
}

bool DatabaseHistory::mayHaveRevoked(qint64 lease, qint64 revision) const
{
    const auto [first, end] = versionsOf(revision);
    if (first == end)
        return !hasAllVersionsOf(revision);
    if (!m_contents.log.isDelete(first))
        return false;
    const State former =
        stateOf(m_contents.log.key(first).toByteArray(), RevisionBounds::exactly(revision - 1));
    return !former.version || former.version->lease == lease;
}

bool DatabaseHistory::mayHaveCreatedRevision(const RequestWrites &row, Branch branch, qint64 revision) const
{
    if (row.isRevoke())
        return branch == Branch::Success && mayHaveRevoked(row.request.lease, revision);
    const auto anyWrite = [&](const auto &test) {
        return std::ranges::any_of(row.writes, [&](const RequestWrites::Write &write) {
            return write.branch == branch && test(write);
        });
    };
    if (!anyWrite([](const auto &) { return true; }))
        return false;
    const auto [first, end] = versionsOf(revision);
    if (first == end && hasAllVersionsOf(revision))
        return false;
    const QByteArrayView firstKey = first < end ? m_contents.log.key(first) : QByteArrayView();
    for (VersionNumber number = first; number < end && number - first < maxCheckedVersions; ++number) {
        const StoredVersion version = m_contents.log.at(number);
        if (!anyWrite([&](const RequestWrites::Write &write) { return mayHaveWritten(write, version); }))
            return false;
    }
    const auto leftNoTrace = [&](const RequestWrites::Write &write) {
        if (write.isNested || write.isRange() || firstKey == QByteArrayView(write.step->key))
            return false;
        const State after = stateOf(write.step->key, RevisionBounds::exactly(revision));
        const bool isWritten = after.version && after.version->modRevision == revision;
        // A put must leave a version at this revision. A delete must leave no key, unless the same
        // transaction wrote the key again.
        return after.isKnown && !isWritten && (!write.isDelete() || after.version);
    };
    return !anyWrite(leftNoTrace) && mayTakeBranch(row, branch, RevisionBounds::exactly(revision - 1));
}

bool DatabaseHistory::mayHaveCreatedRevision(const RequestWrites &row, qint64 revision) const
{
    const bool mayBeAnyRequest = row.isUnknown() || row.entry.mayBeOverwritten;
    return revision > 1 && (mayBeAnyRequest || mayHaveCreatedRevision(row, Branch::Success, revision) ||
                            mayHaveCreatedRevision(row, Branch::Failure, revision));
}

bool DatabaseHistory::wouldWrite(const RequestWrites &row, Branch branch, const RevisionBounds &before) const
{
    if (row.writes.size() == 1 && !row.writes.front().isDelete())
        return row.writes.front().branch == branch && !row.writes.front().isNested;
    // To see whether a range delete or a lease revocation would delete anything, try one candidate: the first
    // key that the next revision changed. It would be deleted if it existed and the request covers it.
    const auto [first, end] = before.isExact() && hasAllVersionsOf(before.low + 1)
                                  ? versionsOf(before.low + 1)
                                  : std::pair<VersionNumber, VersionNumber>();
    if (row.isRevoke()) {
        const State state = first < end ? stateOf(m_contents.log.key(first).toByteArray(), before) : State();
        return state.version && state.version->lease == row.request.lease && row.request.lease != 0;
    }
    const std::optional<QByteArray> next =
        first < end ? std::optional(m_contents.log.key(first).toByteArray()) : std::nullopt;
    return std::ranges::any_of(row.writes, [&](const RequestWrites::Write &write) {
        if (write.branch != branch || write.isNested)
            return false;
        return !write.isDelete() ||
               (write.isRange() ? next && write.range().contains(*next) && stateOf(*next, before).version
                                : stateOf(write.step->key, before).version.has_value());
    });
}

} // namespace etcdscope
