// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clockdrift.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

constexpr double maxClockDrift = 1; // seconds

/// The range covers the last two readings, so that a step of this computer's clock is blamed on no member.
std::optional<ClockOffset> clockOf(const MemberState &one)
{
    if (one.isUnreachable() || one.metrics.size() < 2)
        return std::nullopt;
    const std::optional<ClockOffset> &last = one.metrics.back().second.clock;
    const std::optional<ClockOffset> &former = one.metrics[one.metrics.size() - 2].second.clock;
    if (!last || !former)
        return std::nullopt;
    return ClockOffset{std::min(last->least, former->least), std::max(last->most, former->most)};
}

double middleOf(const ClockOffset &clock)
{
    return (clock.least + clock.most) / 2;
}

} // namespace

bool canCompareClock(const ClusterState &state, const MemberState &one)
{
    return clockOf(one) && std::ranges::any_of(state.members, [&one](const MemberState &other) {
               return &other != &one && clockOf(other);
           });
}

bool hasThisComputersTime(const MemberState &one)
{
    const std::optional<ClockOffset> clock = clockOf(one);
    return clock && clock->least <= maxClockDrift && clock->most >= -maxClockDrift;
}

double clockDriftOf(const ClusterState &state, const MemberState &one)
{
    const std::optional<ClockOffset> own = clockOf(one);
    size_t agreeing = 0; // with the member itself
    std::vector<double> differing;
    for (const MemberState &member : state.members) {
        const std::optional<ClockOffset> other = own ? clockOf(member) : std::nullopt;
        if (other && std::max(own->least - other->most, other->least - own->most) > maxClockDrift)
            differing.push_back(middleOf(*other));
        else if (other)
            ++agreeing;
    }
    if (!own || differing.size() < agreeing)
        return 0;
    // Unless a majority agrees on another time, this computer's clock decides which side is wrong.
    const double nearest = std::ranges::min(differing, {}, [](double offset) { return std::abs(offset); });
    const auto isNear = [nearest](double offset) { return std::abs(offset - nearest) <= 2 * maxClockDrift; };
    const bool isOutvoted = size_t(std::ranges::count_if(differing, isNear)) > agreeing;
    return isOutvoted || std::abs(middleOf(*own)) > std::abs(nearest) ? middleOf(*own) - nearest : 0;
}

} // namespace etcdscope
