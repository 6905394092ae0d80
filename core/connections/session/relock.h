// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QElapsedTimer>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <chrono>
#include <optional>

namespace etcdscope {

class Session;

/// Makes a production session read-only again when the user has been idle for a while. Writes count as
/// activity, but automatic renewals do not. The window reports other activity with touch().
///
/// announced() comes first. A session is never locked while a write is under way, or a job that writes.
/// The time that the computer sleeps counts as idle.
/// Afterwards, locks and leases are still renewed, see Session::setReadOnly().
class Relock final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Relock)

public:
    static constexpr std::chrono::milliseconds usual = std::chrono::minutes(10);
    static constexpr std::chrono::milliseconds longestNotice = std::chrono::minutes(1);

    /// `session` is borrowed and must outlive this object.
    explicit Relock(Session &session, QObject *parent = nullptr);

    /// Sets how long the user may be idle, and starts the time anew. Zero turns the Relock off.
    void setIdleTime(std::chrono::milliseconds idle);
    [[nodiscard]] std::chrono::milliseconds idleTime() const { return m_idle; }
    /// Call this when the user does something in the session.
    void touch();
    [[nodiscard]] bool isAnnounced() const { return m_announced; }
    /// Returns how long the session stays writable if the user does nothing. Empty when this object will not
    /// lock it.
    [[nodiscard]] std::optional<std::chrono::milliseconds> timeLeft() const;

signals:
    /// timeLeft() has changed. Comes every second, and when the time begins anew.
    void counted();
    /// The session becomes read-only in `left` milliseconds unless the user does something.
    void announced(qint64 left);
    /// The announced lock is off, because the user did something.
    void withdrawn();
    /// This object has made the session read-only.
    void locked();

private:
    void follow();
    void restart();
    void withdraw();
    void look();
    [[nodiscard]] qint64 idleFor() const;

    Session &m_session;
    std::chrono::milliseconds m_idle = usual;
    QTimer m_look;
    QElapsedTimer m_since;  // does not count sleep
    QDateTime m_sinceWall;  // counts sleep, but the clock can be set
    QSet<quint64> m_writes; // the user's operations that wait for their answers
    bool m_announced = false;
};

} // namespace etcdscope
