// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usageranking.h"
#include "core/analysis/usage/usagereport.h"
#include "core/keys/query/querymatcher.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QHashFunctions>

#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

namespace etcdscope {

/// Adds up keys by group, in any order and in bounded memory.
///
/// If there are too many groups, the small ones are merged into a remainder. A Bloom filter sends their later
/// keys there too. So a listed group has exact sums, and a large group that first appears late is listed.
class UsageGroups final
{
public:
    static constexpr size_t maxListed = 2'000;
    static constexpr size_t maxCounted = 20'000;

    /// `group.text` is the name of the key's group. Without it, the key counts as ungrouped.
    void add(const QueryCell &group, QByteArrayView key, const UsageFigures &figures);
    void addKeysOfUnknownName(const QueryCell &group, const UsageFigures &figures);
    [[nodiscard]] UsageRow finish();

private:
    static constexpr size_t maxKeysOfGroup = 100;

    struct Group
    {
        qint64 id = 0;
        UsageFigures figures = {};
        qint64 keys = 0;
        UsageRanking largest{maxKeysOfGroup};
    };

    struct NameHash
    {
        size_t operator()(const QByteArray &name) const { return qHash(name); }
    };

    Group &addToGroup(const QueryCell &group, const UsageFigures &figures);
    [[nodiscard]] Group &groupNamed(const QByteArray &name);
    void mergeSmallGroupsIntoRest(size_t kept);
    [[nodiscard]] static UsageRow rowOf(UsageRow row, Group &group,
                                        std::map<qint64, std::vector<UsageRow>> &leaders);

    std::unordered_map<QByteArray, Group, NameHash> m_named;
    std::map<std::optional<QueryVerdict>, Group> m_ungrouped; // by the reason why the group is unknown
    Group m_rest;
    std::vector<bool> m_givenUp; // Bloom filter of the merged groups' names; empty until needed
    qint64 m_lastId = 0;
    size_t m_keysOfGroup = maxKeysOfGroup;
    UsageRanking m_largestKeys{UsageReport::mostLeaders}; // each Item::tag is the id of the key's group
};

} // namespace etcdscope
