// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace etcdscope {

/// Notices that a peer has gone silent. pingDue() is emitted after `silence` milliseconds without a byte,
/// silent() after `answer` milliseconds more. Any byte from the peer starts the time anew. Time during which
/// this program did not run (suspended computer, debugger) does not count.
class SilenceWatch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SilenceWatch)

public:
    SilenceWatch(int silence, int answer, QObject *parent = nullptr);

    /// Call this for every byte, or burst of bytes, from the peer.
    void heard();

    /// Starts or stops the watch. Each start begins a new time of silence. A stopped watch costs nothing.
    void setActive(bool active);

signals:
    void pingDue();
    void silent(qint64 milliseconds);

private:
    void arm(qint64 milliseconds);
    void check();

    int m_silence;
    int m_answer;
    QTimer m_timer;
    QElapsedTimer m_armed;
    QElapsedTimer m_quiet;
    QElapsedTimer m_waiting; // since the PING
};

} // namespace etcdscope
