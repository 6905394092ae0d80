// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <atomic>
#include <memory>
#include <utility>

namespace etcdscope {

/// Tells work on another thread that it should end early. onWorker() and StopSource hand tokens out. A
/// default token is never stopped, and a stopped token stays stopped. Any thread may copy a token and ask it.
class StopToken final
{
public:
    StopToken() = default;

    /// This costs one load from memory, so a loop may ask in every round.
    [[nodiscard]] bool isStopped() const { return m_isStopped && m_isStopped->load(); }

private:
    friend class StopSource;
    explicit StopToken(std::shared_ptr<const std::atomic<bool>> isStopped)
        : m_isStopped(std::move(isStopped))
    {
    }

    std::shared_ptr<const std::atomic<bool>> m_isStopped;
};

/// Stops its tokens when stop() is called, and when it is destroyed. Use it on one thread.
///
/// Most work takes the token of onWorker() instead. A source is for a token that outlives one call, such as
/// that of a reader which is kept between calls, and for work whose result is still needed after the stop.
class StopSource final
{
    Q_DISABLE_COPY_MOVE(StopSource)

public:
    StopSource() = default;
    ~StopSource() { stop(); }

    [[nodiscard]] StopToken token() const { return StopToken(m_isStopped); }
    [[nodiscard]] bool isStopped() const { return *m_isStopped; }
    void stop() { *m_isStopped = true; }
    /// Stops the tokens that were handed out so far. Later tokens are not stopped.
    void restart()
    {
        stop();
        m_isStopped = std::make_shared<std::atomic<bool>>(false);
    }

private:
    std::shared_ptr<std::atomic<bool>> m_isStopped = std::make_shared<std::atomic<bool>>(false);
};

} // namespace etcdscope
