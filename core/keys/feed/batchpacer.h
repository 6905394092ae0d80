// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace etcdscope {

/// Limits how much time batches of changes may take, so that the window stays responsive. After each batch it
/// measures the processor time that this thread used until the event loop came round again: the batch itself,
/// layout and painting. Then it pauses for four times as long, so that a slow view leaves most of the time
/// free. A turn of 5 ms needs no pause. A full batch, which has more waiting behind it, gets 11 ms more.
/// Other threads and programs do not count.
class BatchPacer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BatchPacer)

public:
    explicit BatchPacer(QObject *parent = nullptr);

    /// Whether a batch may be applied now. If not, wake() is emitted when it may.
    [[nodiscard]] bool ready();

    /// Call these around each batch. Apply changes in small steps as long as hasTime() is true.
    void batchStarted();
    [[nodiscard]] bool hasTime() const;
    void batchApplied();

signals:
    void wake();

private:
    void measure();

    QElapsedTimer m_clock; // runs since construction
    QElapsedTimer m_batch; // since the start of the last batch
    QTimer m_turn;         // fires after one turn of the event loop
    QTimer m_pause;
    qint64 m_started = 0;   // processor time of this thread at the start of the batch
    qint64 m_startedAt = 0; // m_clock at that moment
    qint64 m_notBefore = 0;
    bool m_measuring = false;
    bool m_wanted = false;
};

} // namespace etcdscope
