// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/logs/requestranking.h"

#include <QHash>

#include <map>
#include <utility>

namespace etcdscope {

class LogWriters;

/// Stores when the slow requests happened: as chart points with the slowest request of each interval, and as
/// individual requests. To bound memory, it doubles the intervals and drops the faster half of the requests.
class RequestHistory final
{
public:
    /// Requests may be added in any order. `time` is 0 if the line has none.
    void add(const RequestGroupKey &key, const SlowRequestGroup &request, qint64 time, int writer);
    /// Call this once, after LogWriters::resolveMembers(). Fills the digest's `slowest` and `kept`.
    void fillDigest(const LogWriters &writers, LogDigest &digest);

private:
    // The key is the writer and time / m_width.
    using Points = std::map<std::pair<int, qint64>, SlowRequestPoint>;

    void addPoint(const SlowRequestPoint &point, int writer);
    void dropFasterHalf();

    Points m_points;
    qint64 m_width = 1'000;
    KeptRequests m_kept; // until fillDigest(), a request's `member` holds the number of its writer
    QHash<RequestGroupKey, int> m_groups;
};

} // namespace etcdscope
