// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/requestranking.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr qsizetype maxCountedGroups = 50'000;
constexpr size_t maxListedGroups = 1'000;

} // namespace

void addRequests(SlowRequestGroup &sum, const SlowRequestGroup &part)
{
    sum.count += part.count;
    sum.seconds += part.seconds;
    sum.slowestSeconds = std::max(sum.slowestSeconds, part.slowestSeconds);
    if (qint64 bytes = 0; !qAddOverflow(sum.bytes, part.bytes, &bytes))
        sum.bytes = bytes;
}

RequestGroupKey::RequestGroupKey(const SlowRequestGroup &group)
    : bytes(group.client.size() + group.call.size() + group.folder.size() + 2, Qt::Uninitialized)
{
    char *at = std::copy_n(group.client.constData(), group.client.size(), bytes.data());
    *at++ = 0;
    at = std::copy_n(group.call.constData(), group.call.size(), at);
    *at++ = 0;
    std::copy_n(group.folder.constData(), group.folder.size(), at);
    hash = qHash(bytes, QHashSeed::globalSeed());
}

void RequestRanking::add(const RequestGroupKey &key, const SlowRequestGroup &request)
{
    if (const auto found = m_counters.find(key); found != m_counters.end())
        return addRequests(found->group, request);
    if (m_counters.size() >= maxCountedGroups)
        dropLighterHalf();
    m_counters.emplace(key, Counter{request, m_credit});
}

void RequestRanking::dropLighterHalf()
{
    std::vector<std::pair<double, RequestGroupKey>> weights;
    weights.reserve(size_t(m_counters.size()));
    for (auto counter = m_counters.cbegin(); counter != m_counters.cend(); ++counter)
        weights.emplace_back(counter->group.seconds + counter->credit, counter.key());
    const auto middle = weights.begin() + m_counters.size() / 2;
    std::nth_element(weights.begin(), middle, weights.end(), [](const auto &one, const auto &other) {
        return std::tie(one.first, one.second.bytes) < std::tie(other.first, other.second.bytes);
    });
    for (auto weight = weights.begin(); weight != middle; ++weight) {
        m_credit = std::max(m_credit, weight->first);
        addRequests(m_others, m_counters.take(weight->second).group);
    }
}

SlowRequestRanking RequestRanking::finish() const
{
    std::vector<SlowRequestGroup> groups;
    groups.reserve(size_t(m_counters.size()));
    for (const Counter &counter : m_counters)
        groups.push_back(counter.group);
    std::ranges::sort(groups, [](const SlowRequestGroup &one, const SlowRequestGroup &other) {
        return std::tie(other.seconds, one.client, one.call, one.folder) <
               std::tie(one.seconds, other.client, other.call, other.folder);
    });
    SlowRequestGroup others = m_others;
    for (; groups.size() > maxListedGroups; groups.pop_back())
        addRequests(others, groups.back());
    groups.shrink_to_fit();
    return {.groups = std::move(groups), .others = others};
}

} // namespace etcdscope
