// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

/// Does long work without blocking the event loop. It calls `step` again and again until that returns false,
/// for at most 4 ms at a time. A step has to be much shorter than that. A step may call start() or cancel(),
/// or delete the slicer.
class Slicer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Slicer)

public:
    explicit Slicer(QObject *parent = nullptr);

    /// Starts with `step` and drops the former work. finished() comes from the event loop.
    void start(std::function<bool()> step);
    void cancel();
    [[nodiscard]] bool isActive() const { return bool(m_step); }

signals:
    void finished();

private:
    void run();

    QTimer m_timer;
    std::shared_ptr<std::function<bool()>> m_step; // shared with the turn that runs it
};

} // namespace etcdscope
