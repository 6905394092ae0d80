// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"

#include <QHash>

namespace etcdscope {

void addRequests(SlowRequestGroup &sum, const SlowRequestGroup &part);

/// The client, call and folder of a group as a hash key. It stores its hash because QHash does not, and would
/// otherwise read the bytes of every key that it compares or moves.
struct RequestGroupKey
{
    explicit RequestGroupKey(const SlowRequestGroup &group);
    bool operator==(const RequestGroupKey &) const = default;

    size_t hash = 0;
    QByteArray bytes = {};
};

[[nodiscard]] inline size_t qHash(const RequestGroupKey &key, size_t seed = 0)
{
    return key.hash ^ seed;
}

/// Sums slow requests by client, call and folder, in bounded memory. When the table is full, the half of the
/// groups with the least time is merged into "others". A new group may be one that was dropped earlier. So,
/// as in the Space-Saving algorithm, it starts with a credit of the most time that it can have lost, and a
/// heavy group stays however late it comes. The credit is never shown: a group's numbers are never too high,
/// and the total is exact.
class RequestRanking final
{
public:
    void add(const RequestGroupKey &key, const SlowRequestGroup &request);
    [[nodiscard]] SlowRequestRanking finish() const;

private:
    struct Counter
    {
        SlowRequestGroup group = {};
        double credit = 0;
    };

    void dropLighterHalf();

    QHash<RequestGroupKey, Counter> m_counters;
    SlowRequestGroup m_others;
    double m_credit = 0;
};

} // namespace etcdscope
