// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <vector>

namespace etcdscope {

/// How long a member took to answer our last few status requests. They are compared with the fastest of them,
/// so that a member that is merely far away does not look slow.
class RecentAnswers final
{
public:
    static constexpr int capacity = 8;

    void add(double seconds)
    {
        if (count() == capacity)
            m_seconds.erase(m_seconds.begin());
        m_seconds.push_back(seconds);
    }
    [[nodiscard]] int count() const { return int(m_seconds.size()); }
    /// How many took more than `margin` seconds longer than the fastest one.
    [[nodiscard]] int countLaterThan(double margin) const
    {
        const auto isLate = [&](double seconds) { return seconds > std::ranges::min(m_seconds) + margin; };
        return int(std::ranges::count_if(m_seconds, isLate));
    }

private:
    std::vector<double> m_seconds;
};

} // namespace etcdscope
