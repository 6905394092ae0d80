// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/hittable.h"

#include "core/keys/query/findings.h"
#include "core/keys/query/querysearch.h"
#include "core/text/naturalorder.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <new>
#include <numeric>
#include <tuple>
#include <utility>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace etcdscope {

namespace {

using Hits = std::vector<const Hit *>;

constexpr size_t firstHitBlock = 512; // the size of the first memory block for hits, in words of 8 bytes
constexpr size_t largestHitBlock = 128 * 1024;
// Once the long sort keys take this much extra memory, further sort keys are cut to shortOrderSize bytes.
constexpr qint64 maxLongOrderBytes = 16 * 1024 * 1024;
constexpr qsizetype shortOrderSize = 32;

size_t wordsOf(const Hit &hit)
{
    return (sizeof(Hit) + hit.keySize + hit.orderSize + sizeof(qint64) - 1) / sizeof(qint64);
}

bool isNamedBefore(const Hit *left, const Hit *right)
{
    return left->key().compare(right->key()) < 0;
}

/// std::partition_point() for a point that is likely to be near `first`.
template<class IsBefore>
Hits::const_iterator nearPartitionPoint(Hits::const_iterator first, Hits::const_iterator last,
                                        IsBefore isBefore)
{
    qsizetype step = 1;
    for (; step <= last - first && isBefore(first[step - 1]); step *= 2)
        first += step;
    return std::partition_point(first, first + std::min<qsizetype>(step - 1, last - first), isBefore);
}

/// Merges two sorted lists. It compares as few old hits as possible, because each access is a cache miss.
template<class Less> Hits mergedHits(const Hits &old, bool hasRemoved, const Hits &added, const Less &less)
{
    Hits all;
    all.reserve(old.size() + added.size());
    auto next = old.begin();
    const auto copyUpTo = [&](Hits::const_iterator end) {
        if (hasRemoved)
            std::copy_if(next, end, std::back_inserter(all), [](const Hit *hit) { return hit->pass != 0; });
        else
            all.insert(all.end(), next, end);
        next = end;
    };
    for (const Hit *const hit : added) {
        copyUpTo(nearPartitionPoint(next, old.end(), [&](const Hit *other) { return less(other, hit); }));
        all.push_back(hit);
    }
    copyUpTo(old.end());
    return all;
}

} // namespace

bool HitOrder::operator()(const Hit *left, const Hit *right) const
{
    if (left->group != right->group)
        return ranks[left->group] < ranks[right->group];
    const auto compareNames = [&] {
        return isNatural ? compareNaturally(left->key(), right->key()) : left->key().compare(right->key());
    };
    int order = 0;
    if (sortedBy == QuerySubject::Kind::Key)
        order = compareNames();
    else if (sortedBy == QuerySubject::Kind::Modified)
        order = int(left->modRevision > right->modRevision) - int(left->modRevision < right->modRevision);
    else if ((left->orderSize == 0) != (right->orderSize == 0))
        return right->orderSize == 0; // keys that lack the field are last in both directions
    else
        order = left->sortKey().compare(right->sortKey());
    return order == 0 ? compareNames() < 0 : (order < 0) != isDescending;
}

HitTable::~HitTable()
{
#ifdef __GLIBC__ // free memory now: glibc keeps it per thread, and another one may build the next table
    if (!isLarge())
        return;
    blocks.clear();
    byName = Hits();
    sorted = Hits();
    malloc_trim(0);
#endif
}

qint64 HitTable::rowOf(QByteArrayView key) const
{
    const auto hit =
        std::ranges::partition_point(byName, [key](const Hit *one) { return one->key().compare(key) < 0; });
    if (hit == byName.end() || (*hit)->key() != key)
        return -1;
    if (order.isByName())
        return hit - byName.begin();
    return std::lower_bound(sorted.begin(), sorted.end(), *hit, std::cref(order)) - sorted.begin();
}

std::shared_ptr<const HitTable> HitSorter::apply(const Changes &changes)
{
    const HitTable &old = *m_table;
    m_hasRemoved = false;
    applyFindings(changes);
    if (changes.oldestPass != 0) {
        for (const Hit *const hit : old.byName) {
            if (hit->pass != 0 && hit->pass < changes.oldestPass)
                remove(*hit);
        }
    }
    const auto table = std::make_shared<HitTable>();
    table->order = {.sortedBy = changes.layout.sortedBy.kind,
                    .isDescending = changes.layout.isDescending,
                    .isNatural = changes.layout.isNatural};
    bool sortsAll = table->order.sortedBy != old.order.sortedBy ||
                    table->order.isDescending != old.order.isDescending ||
                    table->order.isNatural != old.order.isNatural;
    if (!sortsAll && !m_hasRemoved && m_added.empty())
        return m_table;

    Hits added = std::exchange(m_added, {});
    table->byName = mergedHits(old.byName, m_hasRemoved, added, isNamedBefore);
    if (m_deadBytes > std::max<qint64>(m_liveBytes / 2, 1024 * 1024)) {
        compact(table->byName);
        sortsAll = true;
    }
    if (changes.layout.groupedBy)
        rankGroups(*table, changes.layout);
    if (!table->order.isByName()) {
        if (sortsAll)
            added = table->byName;
        if (!std::is_sorted(added.begin(), added.end(), std::cref(table->order)))
            std::sort(added.begin(), added.end(), std::cref(table->order));
        table->sorted =
            sortsAll ? std::move(added) : mergedHits(old.sorted, m_hasRemoved, added, table->order);
    }
    table->blocks = m_blocks;
    m_table = table;
    return table;
}

/// Stores the new and changed hits in m_added, and marks their old versions and non-matches as removed.
void HitSorter::applyFindings(const Changes &changes)
{
    struct Finding
    {
        const Changes::Part *part;
        const Findings::Item *item;

        [[nodiscard]] QByteArrayView key() const { return part->findings->key(*item); }
        bool operator<(const Finding &other) const { return key().compare(other.key()) < 0; }
    };
    std::vector<Finding> all;
    for (const Changes::Part &part : changes.parts) {
        for (const Findings::Item &item : part.findings->items())
            all.push_back({&part, &item});
    }
    if (!std::is_sorted(all.begin(), all.end()))
        std::stable_sort(all.begin(), all.end());

    const Hits &old = m_table->byName;
    auto place = old.begin();
    for (size_t i = 0; i < all.size(); ++i) {
        const QByteArrayView key = all[i].key();
        if (i + 1 < all.size() && all[i + 1].key() == key)
            continue;
        const Findings &findings = *all[i].part->findings;
        const Findings::Item &item = *all[i].item;
        place = nearPartitionPoint(place, old.end(),
                                   [key](const Hit *hit) { return hit->key().compare(key) < 0; });
        const Hit *const before = place != old.end() && (*place)->key() == key ? *place : nullptr;
        const quint16 group = item.hasGroup ? findOrAddGroup(findings.group(item), item.isGroupNumber)
                                            : unnamedGroupFor(item.groupObstacle);
        QByteArrayView order = findings.sortKey(item);
        if (m_longOrderBytes > maxLongOrderBytes)
            order.truncate(std::min(order.size(), shortOrderSize));
        const bool isSameMatch = before && item.isMatch && before->modRevision == item.modRevision;
        if (isSameMatch && before->group == group && before->sortKey() == order) {
            before->pass = all[i].part->pass;
            continue;
        }
        if (item.isMatch) {
            m_added.push_back(storeHit({.modRevision = item.modRevision,
                                        .valueSize = item.valueSize,
                                        .pass = all[i].part->pass,
                                        .group = group},
                                       key, order));
            updateTotals(*m_added.back(), 1);
        }
        if (before)
            remove(*before);
    }
}

quint16 HitSorter::unnamedGroupFor(std::optional<QueryVerdict> obstacle)
{
    if (!obstacle)
        return lackingGroup;
    const quint16 number = obstacle == QueryVerdict::Encrypted     ? encryptedGroup
                           : obstacle == QueryVerdict::Undecodable ? undecodableGroup
                                                                   : unknownGroup;
    m_groups[number].name.obstacle = obstacle;
    return number;
}

quint16 HitSorter::findOrAddGroup(QByteArrayView name, bool isNumber)
{
    const auto known = m_groupNumbers.constFind(QByteArray::fromRawData(name.data(), name.size()));
    if (known != m_groupNumbers.constEnd())
        return *known;
    // No new group while the overflow group has keys, because some of them may already have this name.
    if (m_groupNumbers.size() >= QuerySearch::maxGroups || m_groups[restGroup].count > 0)
        return restGroup;
    if (m_freeGroups.empty()) {
        m_freeGroups.push_back(quint16(m_groups.size()));
        m_groups.emplace_back();
    }
    const quint16 number = m_freeGroups.back();
    m_freeGroups.pop_back();
    const QueryCell cell{.text = name.toByteArray(), .isNumber = isNumber};
    // The group of the string "30" is named with quotes, and sorts right after that of the number 30.
    const bool isQuoted = isNumber && name.size() > 2 && name.startsWith('"');
    const QueryCell digits{.text = name.toByteArray().replace('"', ""), .isNumber = true};
    m_groups[number] = {.name = cell,
                        .order = isQuoted ? QByteArray(sortKeyOf(digits) + '"') : sortKeyOf(cell)};
    m_groupNumbers.insert(*cell.text, number);
    return number;
}

const Hit *HitSorter::storeHit(Hit hit, QByteArrayView key, QByteArrayView order)
{
    hit.keySize = quint32(key.size());
    hit.orderSize = quint16(order.size());
    const size_t words = wordsOf(hit);
    if (m_blocks.empty() || m_used + words > m_blocks.back()->size()) {
        const size_t usual =
            m_blocks.empty() ? firstHitBlock : std::min(2 * m_blocks.back()->size(), largestHitBlock);
        m_blocks.push_back(std::make_shared<std::vector<qint64>>(std::max(words, usual)));
        m_used = 0;
    }
    Hit *const stored = new (m_blocks.back()->data() + m_used) Hit(hit);
    m_used += words;
    std::copy(order.begin(), order.end(),
              std::copy(key.begin(), key.end(), reinterpret_cast<char *>(stored + 1)));
    return stored;
}

void HitSorter::updateTotals(const Hit &hit, qint64 sign)
{
    m_liveBytes += sign * qint64(wordsOf(hit) * sizeof(qint64));
    m_longOrderBytes += sign * std::max<qint64>(hit.orderSize - shortOrderSize, 0);
    m_groups[hit.group].count += sign;
    m_groups[hit.group].bytes += sign * hit.valueSize;
}

void HitSorter::remove(const Hit &hit)
{
    updateTotals(hit, -1);
    hit.pass = 0;
    m_deadBytes += qint64(wordsOf(hit) * sizeof(qint64));
    m_hasRemoved = true;
}

/// Copies the live hits to new blocks. The old blocks are freed with the last table that uses them.
void HitSorter::compact(std::vector<const Hit *> &hits)
{
    const auto oldBlocks = std::exchange(m_blocks, {});
    for (const Hit *&hit : hits)
        hit = storeHit(*hit, hit->key(), hit->sortKey());
    m_deadBytes = 0;
}

/// Sorts the groups. A newly emptied group still gets a rank, because mergedHits() compares its old hits.
void HitSorter::rankGroups(HitTable &table, const QueryLayout &layout)
{
    const bool isReversed = layout.isDescending && layout.sortedBy == layout.groupedBy;
    std::vector<quint16> numbers(m_groups.size());
    std::iota(numbers.rbegin(), numbers.rend(), quint16(0)); // in reverse, so the special groups come last
    std::sort(numbers.begin(), numbers.end() - unnamedGroups, [&](quint16 left, quint16 right) {
        const Group &one = m_groups[isReversed ? right : left];
        const Group &other = m_groups[isReversed ? left : right];
        const int order = one.order.compare(other.order);
        return order != 0 ? order < 0 : one.name.text < other.name.text;
    });
    table.order.ranks.resize(numbers.size());
    qint64 first = 0;
    for (size_t rank = 0; rank < numbers.size(); ++rank) {
        const quint16 number = numbers[rank];
        Group &group = m_groups[number];
        table.order.ranks[number] = quint16(rank);
        if (group.count > 0) {
            table.groups.push_back({.name = group.name,
                                    .first = first,
                                    .count = group.count,
                                    .bytes = group.bytes,
                                    .isRest = number == restGroup});
            first += group.count;
        } else if (group.name.text) {
            m_groupNumbers.remove(*group.name.text);
            m_freeGroups.push_back(number);
            group = {};
        }
    }
}

} // namespace etcdscope
