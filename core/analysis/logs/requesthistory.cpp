// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/requesthistory.h"

#include "core/analysis/logs/logwriters.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace etcdscope {

namespace {

constexpr size_t maxRequestPoints = 20'000;
constexpr qint64 maxPointWidth = 86'400'000LL * 365 * 10'000; // the widest chart point: 10,000 years
constexpr size_t maxKeptRequests = 500'000;
constexpr size_t maxKeptGroups = 40'000;

bool lacksRequests(const LogDigest &digest, const LogFilter &filter)
{
    const double cutoff = digest.kept.cutoffSeconds;
    // A request without a time has no chart point that could show whether it was dropped. Assume it was.
    if (cutoff < 0 || (filter.covers(0) && digest.kept.hasRequestsWithoutTime))
        return cutoff >= 0;
    return std::ranges::any_of(digest.slowest, [&](const SlowRequestSeries &series) {
        return (filter.member.isEmpty() || filter.member == series.member) &&
               std::ranges::any_of(series.points, [&](const SlowRequestPoint &point) {
                   return point.fastestSeconds <= cutoff && point.begin <= filter.end &&
                          point.end >= filter.begin;
               });
    });
}

} // namespace

void RequestHistory::add(const RequestGroupKey &key, const SlowRequestGroup &request, qint64 time, int writer)
{
    if (time != 0)
        addPoint({time, time, request.seconds, request.seconds}, writer);
    else
        m_kept.hasRequestsWithoutTime = true;
    while (m_points.size() > maxRequestPoints && m_width < maxPointWidth) {
        m_width *= 2;
        for (const auto &[place, point] : std::exchange(m_points, {}))
            addPoint(point, place.first);
    }

    while (m_kept.requests.size() >= maxKeptRequests || m_kept.groups.size() >= maxKeptGroups)
        dropFasterHalf();
    if (request.seconds <= m_kept.cutoffSeconds)
        return;
    auto group = m_groups.find(key);
    if (group == m_groups.end()) {
        group = m_groups.insert(key, int(m_kept.groups.size()));
        m_kept.groups.push_back({.client = request.client, .call = request.call, .folder = request.folder});
    }
    m_kept.requests.push_back({time, request.seconds, request.bytes, writer, *group});
}

void RequestHistory::addPoint(const SlowRequestPoint &point, int writer)
{
    // The last point is a good insertion hint, because a log usually goes forward in time.
    const auto last = m_points.empty() ? m_points.end() : std::prev(m_points.end());
    SlowRequestPoint &sum = m_points.try_emplace(last, {writer, point.begin / m_width}, point)->second;
    sum.begin = std::min(sum.begin, point.begin);
    sum.end = std::max(sum.end, point.end);
    sum.slowestSeconds = std::max(sum.slowestSeconds, point.slowestSeconds);
    sum.fastestSeconds = std::min(sum.fastestSeconds, point.fastestSeconds);
}

void RequestHistory::dropFasterHalf()
{
    std::vector<KeptRequests::Request> &requests = m_kept.requests;
    const auto middle = requests.begin() + qsizetype(requests.size() / 2);
    std::ranges::nth_element(requests, middle, {}, &KeptRequests::Request::seconds);
    m_kept.cutoffSeconds = middle->seconds;
    std::erase_if(requests, [this](const auto &request) { return request.seconds <= m_kept.cutoffSeconds; });

    std::vector<SlowRequestGroup> former = std::exchange(m_kept.groups, {});
    std::vector<int> places(former.size(), -1);
    for (KeptRequests::Request &request : requests) {
        int &place = places[request.group];
        if (place < 0) {
            place = int(m_kept.groups.size());
            m_kept.groups.push_back(std::move(former[request.group]));
        }
        request.group = place;
    }
    for (int &group : m_groups)
        group = places[group];
    m_groups.removeIf([](QHash<RequestGroupKey, int>::iterator group) { return *group < 0; });
}

void RequestHistory::fillDigest(const LogWriters &writers, LogDigest &digest)
{
    QHash<int, int> ofWriters;
    QHash<QString, int> ofNames;
    const auto memberOf = [&](int writer) {
        auto found = ofWriters.find(writer);
        if (found == ofWriters.end()) {
            const QString name = writers.nameOf(writer);
            if (!ofNames.contains(name)) {
                ofNames.insert(name, int(m_kept.members.size()));
                m_kept.members.append(name);
            }
            found = ofWriters.insert(writer, ofNames.value(name));
        }
        return *found;
    };
    for (KeptRequests::Request &request : m_kept.requests)
        request.member = memberOf(request.member);
    for (const auto &[place, point] : std::exchange(m_points, {}))
        addPoint(point, memberOf(place.first));

    int last = -1;
    for (const auto &[place, point] : m_points) {
        if (std::exchange(last, place.first) != place.first)
            digest.slowest.push_back({.member = m_kept.members[place.first]});
        digest.slowest.back().points.push_back(point);
    }
    std::ranges::sort(digest.slowest, {}, &SlowRequestSeries::member);
    m_kept.requests.shrink_to_fit();
    digest.kept = std::move(m_kept);
}

SlowRequestRanking rankSlowRequests(const LogDigest &digest, const LogFilter &filter)
{
    const KeptRequests &kept = digest.kept;
    const qsizetype member = kept.members.indexOf(filter.member);
    const bool isIncomplete = lacksRequests(digest, filter);
    const bool coversAll =
        (filter.member.isEmpty() || (member == 0 && kept.members.size() == 1)) &&
        std::ranges::all_of(digest.slowest, [&](const SlowRequestSeries &series) {
            return filter.covers(series.points.front().begin) && filter.covers(series.points.back().end);
        });
    if (isIncomplete && coversAll && !kept.hasRequestsWithoutTime)
        return {.groups = digest.slowRequests, .others = digest.otherRequests};

    std::map<int, SlowRequestGroup> sums;
    for (const KeptRequests::Request &request : kept.requests) {
        if (filter.covers(request.time) && (filter.member.isEmpty() || request.member == member))
            addRequests(sums.try_emplace(request.group, kept.groups[request.group]).first->second,
                        {.count = 1,
                         .seconds = request.seconds,
                         .slowestSeconds = request.seconds,
                         .bytes = request.bytes});
    }
    RequestRanking ranking;
    for (const auto &[place, sum] : sums)
        ranking.add(RequestGroupKey(sum), sum);
    SlowRequestRanking result = ranking.finish();
    if (isIncomplete)
        result.cutoffSeconds = kept.cutoffSeconds;
    return result;
}

} // namespace etcdscope
