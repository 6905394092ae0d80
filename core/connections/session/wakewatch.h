// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTimer>

#include <functional>

namespace etcdscope {

/// Notices when connections may be broken without any sign from them. Either the computer slept: the wall
/// clock went on while the steady clock stood still. Or the network came back or changed, if the system
/// reports that.
class WakeWatch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WakeWatch)

public:
    /// Two clocks, in milliseconds. The second one does not count sleep.
    struct Clocks
    {
        std::function<qint64()> wall;
        std::function<qint64()> steady;
    };

    explicit WakeWatch(QObject *parent = nullptr);
    /// For tests: uses the given clocks, and only when check() is called.
    explicit WakeWatch(Clocks clocks, QObject *parent = nullptr);

    void check();

signals:
    void woke();

private:
    void followNetwork();

    Clocks m_clocks;
    QTimer m_timer;
    qint64 m_ahead = 0; // how far the wall clock is ahead
};

} // namespace etcdscope
