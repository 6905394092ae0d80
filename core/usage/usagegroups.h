// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querymatcher.h"
#include "core/usage/usageranking.h"
#include "core/usage/usagereport.h"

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
/// Among too many groups the small ones are given up, and count in the rest from then on. A Bloom filter
/// remembers their names. So a group that is listed has all its keys, and a large one may still come late.
class UsageGroups final
{
public:
    static constexpr size_t maxListed = 2'000;
    static constexpr size_t maxCounted = 20'000;

    /// The text of `group` is its name.
    void add(const QueryCell &group, QByteArrayView key, const UsageFigures &figures);
    void addUnnamed(const QueryCell &group, const UsageFigures &figures);
    /// Returns the root. Call it once.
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

    Group &count(const QueryCell &group, const UsageFigures &figures);
    [[nodiscard]] Group &groupNamed(const QByteArray &name);
    void keepLargest(size_t kept);
    [[nodiscard]] static UsageRow rowOf(UsageRow row, Group &group,
                                        std::map<qint64, std::vector<UsageRow>> &leaders);

    std::unordered_map<QByteArray, Group, NameHash> m_named;
    std::map<std::optional<QueryVerdict>, Group> m_ungrouped; // by obstacle
    Group m_rest;
    std::vector<bool> m_givenUp; // the Bloom filter; empty until it is needed
    qint64 m_lastId = 0;
    size_t m_keysOfGroup = maxKeysOfGroup;
    UsageRanking m_largestKeys{UsageReport::mostLeaders}; // tagged with the ids of their groups
};

} // namespace etcdscope
