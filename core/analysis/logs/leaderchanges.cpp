// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/leaderchanges.h"

#include <QString>

#include <deque>

namespace etcdscope {

std::optional<LeaderChangeBurst> worstLeaderChangeBurst(const std::vector<LogEvent> &events)
{
    constexpr qint64 span = 10 * 60'000; // milliseconds
    constexpr qint64 minChanges = 6;
    LeaderChangeBurst worst;
    std::deque<qint64> recent;
    QString leader;
    bool followsStart = false;
    for (const LogEvent &event : events) {
        followsStart |= event.kind == LogEvent::Kind::Started;
        if (event.kind != LogEvent::Kind::LeaderElected || event.begin == 0)
            continue;
        // After a member starts, it logs who leads, or elects itself again if it is alone. That counts as a
        // leader change only if the leader differs from the previous one.
        const bool isChange = !followsStart || (!leader.isEmpty() && event.member != leader);
        leader = event.member;
        followsStart = false;
        if (!isChange)
            continue;
        recent.push_back(event.begin);
        while (recent.front() < event.begin - span)
            recent.pop_front();
        if (std::ssize(recent) >= worst.count)
            worst = {.count = std::ssize(recent), .begin = recent.front(), .end = event.begin};
    }
    return worst.count >= minChanges ? std::optional(worst) : std::nullopt;
}

} // namespace etcdscope
