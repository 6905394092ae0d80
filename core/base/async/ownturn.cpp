// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/ownturn.h"

#include <QCoreApplication>
#include <QPointer>
#include <QTimer>

#include <chrono>
#include <deque>
#include <utility>

namespace etcdscope {

namespace {

class TurnQueue final : public QObject
{
public:
    explicit TurnQueue(QObject *parent)
        : QObject(parent)
    {
        m_pause.setSingleShot(true);
        m_pause.setInterval(std::chrono::milliseconds(2)); // leaves time for input, painting and timers
        connect(&m_pause, &QTimer::timeout, this, &TurnQueue::runNext);
    }

    void add(QObject *context, std::function<void()> step)
    {
        m_steps.emplace_back(context, std::move(step));
        if (!m_pause.isActive())
            m_pause.start();
    }

private:
    void runNext()
    {
        const auto [context, step] = std::move(m_steps.front());
        m_steps.pop_front();
        if (context)
            step();
        // Start the pause only now, so that the event loop gets all of it between two steps.
        m_steps.empty() ? m_pause.stop() : m_pause.start();
    }

    std::deque<std::pair<QPointer<QObject>, std::function<void()>>> m_steps;
    QTimer m_pause;
};

} // namespace

void inOwnTurn(QObject *context, std::function<void()> step)
{
    static QPointer<TurnQueue> queue;
    if (!queue)
        queue = new TurnQueue(QCoreApplication::instance());
    queue->add(context, std::move(step));
}

} // namespace etcdscope
