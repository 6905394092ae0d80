// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagegroups.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

// The size of the Bloom filter m_givenUp: 8 MiB, with 5 % false positives after 10,000,000 names.
constexpr size_t givenUpBits = size_t(1) << 26;
constexpr size_t keysOfAllGroups = 8'000;
constexpr size_t leastKeysOfGroup = 3;

std::array<size_t, 3> givenUpBitsOf(const QByteArray &name)
{
    // Derive all three bits from one mixed hash. qHash may have only 32 bits, and different seeds need not
    // give independent results.
    const quint64 hash = quint64(qHash(name)) * 0x9e37'79b9'7f4a'7c15U;
    const quint64 first = hash >> 38;
    const quint64 step = (hash >> 12) | 1;
    return {size_t(first), size_t((first + step) % givenUpBits), size_t((first + 2 * step) % givenUpBits)};
}

} // namespace

UsageGroups::Group &UsageGroups::addToGroup(const QueryCell &group, const UsageFigures &figures)
{
    Group &sums = group.text ? groupNamed(*group.text) : m_ungrouped[group.obstacle];
    if (sums.id == 0)
        sums.id = ++m_lastId;
    sums.figures += figures;
    sums.keys += keysCountedIn(figures);
    return sums;
}

void UsageGroups::addKeysOfUnknownName(const QueryCell &group, const UsageFigures &figures)
{
    addToGroup(group, figures);
}

void UsageGroups::add(const QueryCell &group, QByteArrayView key, const UsageFigures &figures)
{
    Group &sums = addToGroup(group, figures);
    sums.largest.addIfHighEnough(figures.storedBytes(), key, figures);
    m_largestKeys.addIfHighEnough(figures.valueBytes(), key, figures, sums.id);
}

UsageGroups::Group &UsageGroups::groupNamed(const QByteArray &name)
{
    if (const auto found = m_named.find(name); found != m_named.end())
        return found->second;
    const auto isSet = [this](size_t bit) -> bool { return m_givenUp[bit]; };
    if (!m_givenUp.empty() && std::ranges::all_of(givenUpBitsOf(name), isSet))
        return m_rest;
    if (m_named.size() == maxCounted) {
        m_givenUp.resize(givenUpBits);
        mergeSmallGroupsIntoRest(maxCounted / 2);
    }
    if (m_keysOfGroup > leastKeysOfGroup && m_named.size() * m_keysOfGroup > keysOfAllGroups) {
        m_keysOfGroup /= 2;
        for (auto &named : m_named)
            named.second.largest.shrink(m_keysOfGroup);
    }
    return m_named.emplace(name, Group{.largest = UsageRanking(m_keysOfGroup)}).first->second;
}

void UsageGroups::mergeSmallGroupsIntoRest(size_t kept)
{
    if (m_named.size() <= kept)
        return;
    std::vector<std::pair<qint64, QByteArray>> order;
    order.reserve(m_named.size());
    for (const auto &[name, group] : m_named)
        order.emplace_back(-group.figures.storedBytes(), name);
    std::nth_element(order.begin(), order.begin() + qsizetype(kept), order.end());
    for (size_t i = kept; i < order.size(); ++i) {
        const auto small = m_named.find(order[i].second);
        m_rest.figures += small->second.figures;
        m_rest.keys += small->second.keys;
        for (const UsageRanking::Item &key : small->second.largest.sorted())
            m_rest.largest.addIfHighEnough(key.score, key.name, key.figures);
        if (!m_givenUp.empty()) {
            for (const size_t bit : givenUpBitsOf(small->first))
                m_givenUp[bit] = true;
        }
        m_named.erase(small);
    }
}

/// Builds the row of `group`. Moves its keys out of `leaders`, the report's largest keys by group id.
UsageRow UsageGroups::rowOf(UsageRow row, Group &group, std::map<qint64, std::vector<UsageRow>> &leaders)
{
    row.figures = group.figures;
    row.children = group.largest.rows(UsageRow::Kind::Key);
    for (UsageRow &key : leaders[group.id])
        addUsageRowOnce(row.children, std::move(key));
    leaders.erase(group.id);
    sortUsageRows(row.children);
    if (auto rest = restOfUsageRows(UsageRow::Kind::MoreKeys, group.figures, group.keys, row.children))
        row.children.push_back(std::move(*rest));
    return row;
}

UsageRow UsageGroups::finish()
{
    const qint64 unlisted = m_givenUp.empty() ? qint64(m_named.size()) - qint64(maxListed) : 0;
    mergeSmallGroupsIntoRest(maxListed);
    std::map<qint64, std::vector<UsageRow>> leaders;
    for (const UsageRanking::Item &key : m_largestKeys.sorted())
        leaders[key.tag].push_back(key.row(UsageRow::Kind::Key));

    UsageRow root;
    for (auto &[name, group] : m_named)
        root.children.push_back(rowOf({.kind = UsageRow::Kind::Group, .name = name}, group, leaders));
    for (auto &[obstacle, group] : m_ungrouped)
        root.children.push_back(
            rowOf({.kind = UsageRow::Kind::Ungrouped, .obstacle = obstacle}, group, leaders));
    sortUsageRows(root.children);
    if (m_rest.keys > 0) {
        std::vector<UsageRow> others;
        for (const auto &ofGroup : leaders)
            others.insert(others.end(), ofGroup.second.begin(), ofGroup.second.end());
        leaders[m_rest.id] = std::move(others);
        root.children.push_back(
            rowOf({.kind = UsageRow::Kind::MoreGroups, .count = unlisted}, m_rest, leaders));
    }
    for (const UsageRow &group : root.children)
        root.figures += group.figures;
    return root;
}

} // namespace etcdscope
