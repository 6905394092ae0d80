// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/history/watch/eventlog.h"

#include <QObject>

#include <optional>

namespace etcdscope {

/// Something that adds events to an EventLog: a Watcher or a Replay. It starts when it is made, and ends when
/// it is destroyed.
class EventSource : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventSource)

public:
    enum class State {
        Connecting,
        Running,
        Paused,
        Ended, ///< a watch for one change has had it, or a recording is over
        TimedOut,
        Failed, ///< see error()
    };

    [[nodiscard]] int id() const { return m_id; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isActive() const { return m_state <= State::Running; }
    /// Why it has failed, or why it is connecting again.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// How many events it has added, without markers.
    [[nodiscard]] qint64 count() const { return m_count; }
    [[nodiscard]] qint64 markers() const { return m_markers; }

    virtual void pause() = 0;
    /// Goes on after the last event, from any state in which it is not active.
    virtual void resume() = 0;

signals:
    void stateChanged();

protected:
    /// `log` is borrowed.
    EventSource(EventLog &log, int id)
        : m_log(log)
        , m_id(id)
    {
    }

    void add(WatchEvent event)
    {
        ++(event.isMarker() ? m_markers : m_count);
        event.source = m_id;
        m_log.add(std::move(event));
    }
    void setState(State state, const std::optional<Error> &error = {})
    {
        m_state = state;
        m_error = error;
        emit stateChanged();
    }

private:
    EventLog &m_log;
    const int m_id;
    State m_state = State::Connecting;
    std::optional<Error> m_error;
    qint64 m_count = 0;
    qint64 m_markers = 0;
};

} // namespace etcdscope
