// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"
#include "core/logs/requestranking.h"

#include <QHash>

#include <map>
#include <utility>

namespace etcdscope {

class LogWriters;

/// Keeps when the slow requests were, in bounded memory: the slowest of each moment, and single requests.
/// With too many, the moments become longer, and the faster half of the requests leaves.
class RequestHistory final
{
public:
    /// In any order. `time` is 0 if the line has none.
    void add(const RequestGroupKey &key, const SlowRequestGroup &request, qint64 time, int writer);
    /// Once, with resolved writers. Fills `slowest` and `kept`.
    void finish(const LogWriters &writers, LogDigest &digest);

private:
    using Points = std::map<std::pair<int, qint64>, SlowRequestPoint>; // by writer, and time / m_width

    void addPoint(const SlowRequestPoint &point, int writer);
    void dropFasterHalf();

    Points m_points;
    qint64 m_width = 1'000;
    KeptRequests m_kept; // until finish(), `member` is the writer
    QHash<RequestGroupKey, int> m_groups;
};

} // namespace etcdscope
