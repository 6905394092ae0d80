// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// How long to wait before something that failed is tried again. The pause doubles with every failure until
/// it reaches the longest. Half of each pause is random, so that many clients that lost the same server do
/// not all come back at once.
///
///     Backoff backoff(100, 5'000);
///     timer.start(backoff.next()); // 50 to 100 ms
///     timer.start(backoff.next()); // 100 to 200 ms
///     backoff.reset();             // it has worked: the next pause is a first one
class Backoff final
{
public:
    /// Milliseconds, both above 0. `first` and `longest` are the most that the first and any later pause
    /// take.
    constexpr Backoff(int first, int longest)
        : m_first(first)
        , m_longest(longest)
    {
    }

    /// The pause before the next attempt, in milliseconds.
    [[nodiscard]] int next();
    void reset() { m_pauses = 0; }
    /// How often next() was called since reset().
    [[nodiscard]] int pauses() const { return m_pauses; }

private:
    int m_first;
    int m_longest;
    int m_pauses = 0;
};

} // namespace etcdscope
