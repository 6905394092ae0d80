// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"

#include <QHash>

namespace etcdscope {

/// Adds the figures of `part` to those of `sum`.
void addRequests(SlowRequestGroup &sum, const SlowRequestGroup &part);
/// Makes `key` the bytes that tell the group from all others. It keeps its capacity.
void makeGroupKey(const SlowRequestGroup &group, QByteArray &key);

/// Sums up slow requests by client, call and folder, in bounded memory. When the table is full, its lighter
/// half goes into the sum of the others. As in the Space-Saving algorithm, a new group is credited with the
/// most time that it can have lost that way, so that a heavy group stays however late it comes. The credit is
/// never shown: the figures of a group are at most the true ones, and the total is exact.
class RequestRanking final
{
public:
    void add(const SlowRequestGroup &request);
    [[nodiscard]] SlowRequestRanking finish() const;

private:
    struct Counter
    {
        SlowRequestGroup group = {};
        double credit = 0;
    };

    void dropLighterHalf();

    QHash<QByteArray, Counter> m_counters;
    QByteArray m_key; // kept for its capacity
    SlowRequestGroup m_others;
    double m_credit = 0;
};

} // namespace etcdscope
