// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/survivorcomparison.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

/// The first index at which the logs have different entries. Empty if none is known.
std::optional<qint64> forkOfLogs(const Survivor &one, const Survivor &other, const StopToken &stop)
{
    if (!one.log || !other.log || one.log == other.log)
        return std::nullopt;
    std::optional<qint64> fork;
    for (qsizetype row = one.log->size() - 1; row >= 0 && !stop.isStopped(); --row) {
        const RaftLog::Entry entry = one.log->at(row);
        const std::optional<qsizetype> otherRow = other.log->rowOf(entry.index);
        if (entry.isOverwritten || !otherRow)
            continue;
        // Compare the data too. Index and term identify an entry within one cluster, but two halves that were
        // forced into separate clusters use the same terms.
        const std::optional<QByteArray> data = one.log->dataOf(row);
        const std::optional<QByteArray> otherData = other.log->dataOf(*otherRow);
        if (entry.term != other.log->at(*otherRow).term || (data && otherData && data != otherData))
            fork = entry.index;
        else if (data && otherData && !data->isEmpty())
            break; // requests have unique IDs, so the earlier entries match too
    }
    return fork;
}

/// Collects the keys that WAL requests ask to write, and counts those requests, for a SurvivorLoss.
class RequestedKeys
{
public:
    void add(const LoggedRequest &request, std::optional<size_t> foundOn)
    {
        using enum LoggedRequest::Kind;
        const LoggedRequest::Kind kind = request.kind;
        if (kind == Put || kind == Delete || kind == Txn) {
            m_requests += add(request.step, foundOn);
        } else if (kind == RevokeLease || kind == Unknown || kind == V2) {
            ++m_requests;
            m_mayLackKeys = true;
        } else if (kind == GrantLease || kind == Access) {
            ++m_requests;
        }
    }

    void copyInto(SurvivorLoss &loss, bool hasAllEntries) const
    {
        if (hasAllEntries)
            loss.requests = m_requests;
        loss.mayLackKeys = m_mayLackKeys || !hasAllEntries;
        for (const auto &[range, key] : m_keys)
            loss.keys.push_back(key);
    }

private:
    /// Returns whether the step is or contains a put or a delete.
    bool add(const LoggedRequest::Step &step, std::optional<size_t> foundOn)
    {
        using enum LoggedRequest::Kind;
        bool writes = step.kind == Put || step.kind == Delete;
        if (writes && m_keys.size() < LostKey::maxKeys && m_bytes < maxBytes) {
            const LostKey key{.key = step.key,
                              .rangeEnd = step.rangeEnd,
                              .isDelete = step.kind == Delete,
                              .isOnlyRequested = true,
                              .foundOn = foundOn};
            if (m_keys.insert_or_assign({step.key, step.rangeEnd}, key).second)
                m_bytes += step.key.size() + step.rangeEnd.size();
        } else if (writes) {
            m_mayLackKeys = true;
        }
        for (const auto *branch : {&step.failure, &step.success}) {
            for (const LoggedRequest::Step &inner : *branch)
                writes = add(inner, foundOn) || writes;
        }
        return writes;
    }

    static constexpr qsizetype maxBytes = 16 * 1024 * 1024;

    std::map<std::pair<QByteArray, QByteArray>, LostKey> m_keys;
    qsizetype m_bytes = 0;
    qint64 m_requests = 0;
    bool m_mayLackKeys = false;
};

using SurvivorForks = std::vector<std::vector<std::optional<qint64>>>;

/// A cursor over the entries in one member's WAL that a recovery would lose. It steps by row, not by raft
/// index, because a damaged file can contain any index.
struct LostEntries
{
    /// Advances `row` to the next entry with an index above `after` and up to `last`. Returns that index.
    std::optional<qint64> advancePast(qint64 after)
    {
        for (; row < survivor->log->size(); ++row) {
            const RaftLog::Entry entry = survivor->log->at(row);
            if (!entry.isOverwritten && entry.index > after && entry.index <= last)
                return entry.index;
        }
        return std::nullopt;
    }

    /// Whether the entry at `row` is known to be committed.
    [[nodiscard]] bool isCurrentEntryCommitted() const
    {
        const RaftLog::Entry entry = survivor->log->at(row);
        return !entry.mayBeOverwritten && entry.index <= std::max(survivor->keptIndex, survivor->commit);
    }

    const Survivor *survivor = nullptr;
    std::optional<size_t> foundOn = {}; ///< the survivor's index; empty if it is SurvivorLoss::source
    qint64 last = 0;
    qsizetype row = 0;
};

/// Fills `loss` from the requests of the entries after index `after`. Each entry is read from the first of
/// `logs` that has it. A copy that is known to be committed is preferred.
void fillLossFromLogs(SurvivorLoss &loss, std::vector<LostEntries> logs, qint64 after, const StopToken &stop)
{
    RequestedKeys requested;
    qint64 certain = 0;
    while (!stop.isStopped()) {
        LostEntries *best = nullptr;
        // The best log so far: its next index, and whether that entry may be uncommitted. The lowest wins.
        std::pair<qint64, bool> rank{std::numeric_limits<qint64>::max(), true};
        for (LostEntries &log : logs) {
            const std::optional<qint64> index = log.advancePast(after);
            if (!index)
                continue;
            if (const std::pair own(*index, (loss.isAgreed || log.foundOn) && !log.isCurrentEntryCommitted());
                !best || own < rank) {
                best = &log;
                rank = own;
            }
        }
        if (!best)
            break;
        const RaftLog &log = *best->survivor->log;
        const qsizetype row = best->row++;
        if (const std::optional<QByteArray> data = log.dataOf(row)) {
            requested.add(decodeRequest(*data, log.at(row).isConfChange), best->foundOn);
            certain += !rank.second;
            after = rank.first;
        }
    }
    requested.copyInto(loss, certain == loss.entries);
}

/// Adds the keys that changed after `revision` in the source's database. They replace keys from the WAL,
/// because the database shows what happened, and the WAL only what was requested.
void fillLossFromHistory(SurvivorLoss &loss, const Survivor &source, qint64 revision)
{
    if (revision <= 0 || source.revision < revision)
        return;
    loss.revisions = source.revision - revision;
    const bool isWhole = loss.revisions == 0 || (source.changes && source.changesSince <= revision);
    if (isWhole) {
        loss.keys.clear();
        loss.mayLackKeys = false;
    }
    if (!source.changes)
        return;
    std::map<std::pair<QByteArray, QByteArray>, LostKey> keys;
    for (const LostKey &key : loss.keys)
        keys[{key.key, key.rangeEnd}] = key;
    for (const LostKey &key : *source.changes) {
        if (key.revision > revision)
            keys[{key.key, {}}] = key;
    }
    loss.keys.clear();
    for (const auto &[range, key] : keys)
        loss.keys.push_back(key);
}

/// `order` has the indexes of this cluster's survivors, sorted by keptIndex, highest first.
std::vector<SurvivorLoss> lossesOfChoosing(size_t chosen, const std::vector<Survivor> &survivors,
                                           const std::vector<size_t> &order, const SurvivorForks &forks,
                                           const StopToken &stop)
{
    std::vector<SurvivorLoss> losses;
    // For each survivor, the index up to which its entries are already kept or counted as lost.
    std::map<size_t, qint64> covered{{chosen, survivors[chosen].keptIndex}};
    enum class Part { Kept, BehindDamage, End };
    for (const Part part : {Part::Kept, Part::BehindDamage, Part::End}) {
        for (const size_t from : order) {
            const Survivor &source = survivors[from];
            qint64 after = 0;
            qint64 revision = 0; // the store's revision at index `after`; 0 = not known
            for (const auto &[other, index] : covered) {
                const qint64 shared = std::min(index, forks[from][other].value_or(index + 1) - 1);
                if (shared > after || (shared == after && revision == 0)) {
                    after = shared;
                    revision = shared == survivors[other].keptIndex ? survivors[other].revision : 0;
                }
            }
            const qint64 last = part == Part::Kept  ? source.keptIndex
                                : part == Part::End ? source.lastIndex
                                                    : std::min(source.commit, source.lastIndex);
            covered[from] = std::max(covered[from], last);
            if (last <= after)
                continue;
            SurvivorLoss loss{.source = from,
                              .isAgreed = part != Part::End,
                              .isSplit = forks[from][chosen].value_or(last + 1) <= last,
                              .isBehindDamage = part == Part::BehindDamage,
                              .entries = last - after};
            std::vector<LostEntries> logs;
            if (source.log)
                logs.push_back({.survivor = &source, .last = last});
            // Other members' WALs have the same committed entries until the logs diverge, so read them too.
            // That also covers a running source, which has no WAL here and reports only committed entries.
            const Survivor *history = &source;
            for (const size_t other : order) {
                const Survivor &witness = survivors[other];
                if (other == from || (!loss.isAgreed && source.log))
                    continue;
                const qint64 shared = std::min(last, forks[from][other].value_or(last + 1) - 1);
                if (witness.log)
                    logs.push_back({.survivor = &witness, .foundOn = other, .last = shared});
                const bool endsAtLast = shared == last && witness.keptIndex == last;
                if (!history->changes && witness.changes && endsAtLast && witness.revision == source.revision)
                    history = &witness;
            }
            fillLossFromLogs(loss, std::move(logs), after, stop);
            if (part == Part::Kept)
                fillLossFromHistory(loss, *history, revision);
            if (loss.requests != 0 || loss.revisions > 0)
                losses.push_back(std::move(loss));
        }
    }
    return losses;
}

/// Revisions grow with the index. So a higher index with a lower revision proves that the cluster has split.
bool isAheadWithLowerRevision(const Survivor &one, const Survivor &other)
{
    return one.keptIndex > other.keptIndex && one.revision > 0 && one.revision < other.revision;
}

/// Two running members are left to Survivor::hasDiverged, because a status is not read atomically.
bool haveOtherRevisionAtSameIndex(const Survivor &one, const Survivor &other)
{
    const auto isSound = [](const Survivor &which) {
        return which.flaw == Survivor::Flaw::None && which.revision > 0;
    };
    return isSound(one) && isSound(other) && !(one.path.isEmpty() && other.path.isEmpty()) &&
           one.keptIndex == other.keptIndex && one.revision != other.revision;
}

void findMissingMembers(SurvivorComparison &comparison, const std::vector<size_t> &order)
{
    for (const size_t one : order) {
        if (comparison.members.empty())
            comparison.members = comparison.survivors[one].members;
    }
    int voters = 0;
    int usable = 0;
    for (const Member &member : comparison.members) {
        const auto isIt = [&](size_t one) { return comparison.survivors[one].memberId == member.id; };
        if (std::ranges::none_of(order, isIt) && !member.name.isEmpty())
            comparison.missing.push_back(member);
        voters += !member.isLearner;
        usable += std::ranges::any_of(order, [&](size_t one) {
            return isIt(one) && !member.isLearner && comparison.survivors[one].flaw == Survivor::Flaw::None;
        });
    }
    comparison.isMajority = 2 * usable > voters;
}

} // namespace

SurvivorComparison SurvivorComparison::of(std::vector<Survivor> survivors, const StopToken &stop)
{
    SurvivorComparison result{.survivors = std::move(survivors)};
    std::vector<Survivor> &all = result.survivors;
    std::vector<size_t> order;
    quint64 clusterId = 0;
    for (size_t i = 0; i < all.size(); ++i) {
        clusterId = clusterId ? clusterId : all[i].clusterId;
        if (all[i].clusterId != 0 && all[i].clusterId != clusterId)
            all[i].flaw = Survivor::Flaw::OtherCluster;
        else
            order.push_back(i);
    }

    // Compare terms only if all survivors were read from data directories. A running member's term says
    // nothing about its data. Its commit index is enough, as committed entries are the same on all members.
    const bool hasTerms = std::ranges::all_of(order, [&](size_t one) { return !all[one].path.isEmpty(); });
    const auto logOf = [&](size_t one) {
        return std::pair(hasTerms ? all[one].term : 0, all[one].lastIndex);
    };
    std::ranges::stable_sort(order, std::greater(), [&](size_t one) {
        return std::tuple(all[one].keptIndex, logOf(one), all[one].flaw == Survivor::Flaw::None);
    });
    if (!order.empty())
        result.newest = *std::ranges::max_element(order, {}, logOf);

    SurvivorForks forks(all.size(), std::vector<std::optional<qint64>>(all.size()));
    for (const size_t one : order) {
        for (const size_t other : order) {
            if (other >= one)
                continue;
            const std::optional<qint64> fork = forkOfLogs(all[one], all[other], stop);
            forks[one][other] = forks[other][one] = fork;
            result.isSplit |= fork && *fork <= std::min(all[one].keptIndex, all[other].keptIndex);
            result.isSplit |= all[one].hasDiverged || all[other].hasDiverged ||
                              haveOtherRevisionAtSameIndex(all[one], all[other]);
            result.isSplit |= hasTerms && (isAheadWithLowerRevision(all[one], all[other]) ||
                                           isAheadWithLowerRevision(all[other], all[one]));
        }
    }
    result.losses.resize(all.size());
    for (const size_t one : order) {
        result.losses[one] = lossesOfChoosing(one, all, order, forks, stop);
        if (!result.recommended && !result.isSplit && all[one].flaw == Survivor::Flaw::None)
            result.recommended = one;
    }
    findMissingMembers(result, order);
    return result;
}

} // namespace etcdscope
