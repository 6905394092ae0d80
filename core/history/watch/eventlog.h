// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/watchevent.h"

#include <QObject>
#include <QTimer>

#include <deque>

namespace etcdscope {

/// The events of all watches of a session, in the order of their arrival. Each has a number that stays.
/// Beyond its limits, the log forgets the oldest events.
class EventLog final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventLog)

public:
    static constexpr qint64 mostEvents = 300'000;
    static constexpr qsizetype mostBytes = 192 * 1024 * 1024;

    EventLog();

    void add(WatchEvent event);
    /// The number of the oldest event, and the number that the next one will get.
    [[nodiscard]] qint64 first() const { return m_first; }
    [[nodiscard]] qint64 end() const { return m_first + qint64(m_events.size()); }
    /// Null if it is forgotten. Valid until the next add().
    [[nodiscard]] const WatchEvent *find(qint64 number) const
    {
        return number >= first() && number < end() ? &m_events[size_t(number - m_first)] : nullptr;
    }

signals:
    /// Comes a moment after events were added, at most 20 times a second.
    void changed();

private:
    std::deque<WatchEvent> m_events;
    qint64 m_first = 0;
    qsizetype m_bytes = 0;
    QTimer m_soon;
};

} // namespace etcdscope
