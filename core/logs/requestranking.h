// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <QHash>

namespace etcdscope {

/// Adds the figures of `part` to those of `sum`.
void addRequests(SlowRequestGroup &sum, const SlowRequestGroup &part);

/// The names of a group, for hash tables. QHash keeps no hashes, and would otherwise read the bytes of every
/// key that it passes or moves.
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

/// Sums up slow requests by client, call and folder, in bounded memory. When the table is full, its lighter
/// half goes into the sum of the others. As in the Space-Saving algorithm, a new group is credited with the
/// most time that it can have lost that way, so that a heavy group stays however late it comes. The credit is
/// never shown: the figures of a group are at most the true ones, and the total is exact.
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
