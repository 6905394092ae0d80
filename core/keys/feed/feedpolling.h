// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDeadlineTimer>
#include <QElapsedTimer>

#include <optional>

namespace etcdscope {

/// One period in which a LiveFeed lists its keys again and again instead of watching them. The feed owns it
/// for that period. It knows why the feed polls, and decides when the watches get another try.
class FeedPolling final
{
public:
    /// Polling because a proxy holds the watches back.
    FeedPolling() = default;
    /// Polling because the watches could not keep up: they delivered only `revisionsPerSecond`. After
    /// `trialAfter` milliseconds they are tried again whatever is written, as values may have become smaller.
    FeedPolling(double revisionsPerSecond, int trialAfter);

    [[nodiscard]] bool isOverloaded() const { return m_overload.has_value(); }

    struct Poll
    {
        QElapsedTimer began;
        qint64 revisions = 0;            ///< how far the store has moved on since the poll before
        bool areRangesUnchanged = false; ///< all these revisions are known to concern other keys
    };
    /// Call it once after each poll. Returns whether to open the watches now. If they were held back, that is
    /// always so. After an overload it takes two polls, and then a lower write rate or the time for a trial.
    [[nodiscard]] bool finishPoll(const Poll &poll);

private:
    struct Overload
    {
        double watchPace = 0; // revisions a second
        QDeadlineTimer trial;
    };

    std::optional<Overload> m_overload;
    QElapsedTimer m_previousPoll; // since it began
};

} // namespace etcdscope
