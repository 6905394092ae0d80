// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <memory>

namespace etcdscope {

class Session;
class SessionUsage;
class TimelineRecorder;

/// Owns the usage and the timeline that the pages of a session share. Each is created at its first use, which
/// requires an open session. The owner of the session owns this object, and destroys it before the session.
class SessionObservers final
{
    Q_DISABLE_COPY_MOVE(SessionObservers)

public:
    explicit SessionObservers(Session &session);
    ~SessionObservers();

    /// Null if the first link of the session is v2.
    [[nodiscard]] SessionUsage *usage();
    /// Null if the session has no monitor, such as that of a file.
    [[nodiscard]] TimelineRecorder *recorder();
    /// Whether the recorder has been created.
    [[nodiscard]] bool isRecording() const { return m_recorder != nullptr; }

private:
    Session &m_session;
    std::unique_ptr<SessionUsage> m_usage;
    std::unique_ptr<TimelineRecorder> m_recorder; // borrows m_usage
};

} // namespace etcdscope
