// SPDX-License-Identifier: Apache-2.0
#include "core/logs/requestranking.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr qsizetype maxCountedGroups = 50'000;
constexpr size_t maxListedGroups = 1'000;

void addRequests(SlowRequestGroup &sum, const SlowRequestGroup &part)
{
    sum.count += part.count;
    sum.seconds += part.seconds;
    sum.slowestSeconds = std::max(sum.slowestSeconds, part.slowestSeconds);
    if (qint64 bytes = 0; !qAddOverflow(sum.bytes, part.bytes, &bytes))
        sum.bytes = bytes;
}

} // namespace

void RequestRanking::add(const SlowRequestGroup &request)
{
    m_key.resize(0);
    m_key.append(request.client).append('\0').append(request.call).append('\0').append(request.folder);
    if (const auto found = m_counters.find(m_key); found != m_counters.end())
        return addRequests(found->group, request);
    if (m_counters.size() >= maxCountedGroups)
        dropLighterHalf();
    m_counters.insert(QByteArray(m_key.constData(), m_key.size()), {request, m_credit});
}

void RequestRanking::dropLighterHalf()
{
    std::vector<std::pair<double, QByteArray>> weights;
    weights.reserve(size_t(m_counters.size()));
    for (auto counter = m_counters.cbegin(); counter != m_counters.cend(); ++counter)
        weights.emplace_back(counter->group.seconds + counter->credit, counter.key());
    const auto middle = weights.begin() + m_counters.size() / 2;
    std::nth_element(weights.begin(), middle, weights.end());
    for (auto weight = weights.begin(); weight != middle; ++weight) {
        m_credit = std::max(m_credit, weight->first);
        addRequests(m_others, m_counters.take(weight->second).group);
    }
}

void RequestRanking::finish(LogDigest &digest) const
{
    std::vector<SlowRequestGroup> groups;
    groups.reserve(size_t(m_counters.size()));
    for (const Counter &counter : m_counters)
        groups.push_back(counter.group);
    std::ranges::sort(groups, [](const SlowRequestGroup &one, const SlowRequestGroup &other) {
        return std::tie(other.seconds, one.client, one.call, one.folder) <
               std::tie(one.seconds, other.client, other.call, other.folder);
    });
    digest.otherRequests = m_others;
    for (; groups.size() > maxListedGroups; groups.pop_back())
        addRequests(digest.otherRequests, groups.back());
    groups.shrink_to_fit();
    digest.slowRequests = std::move(groups);
}

} // namespace etcdscope
