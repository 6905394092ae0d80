// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArrayView>
#include <QObject>

#include <functional>
#include <memory>

namespace etcdscope {

class SnapshotStream;

/// Passes a snapshot stream to a sink on a worker, piece by piece, and verifies its checksum. The stream is
/// paused while the worker lags, so memory use stays bounded. Destroying the object cancels.
class SnapshotReceiver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotReceiver)

public:
    enum class Outcome {
        Whole,
        NotReceived, ///< see error()
        Damaged,     ///< the checksum is missing or does not match
        NotWritten,  ///< the sink returned false; its owner knows why
    };

    struct Piece
    {
        QByteArrayView bytes = {};
        qsizetype databaseBytes = 0; ///< how many of `bytes` are database content; the rest is the checksum
        qint64 databaseSize = 0;     ///< of the whole database, without the checksum
    };

    /// Takes the pieces in their order, and returns false to give up. It is called and destroyed on workers.
    using Sink = std::function<bool(const Piece &)>;

    SnapshotReceiver(std::unique_ptr<SnapshotStream> stream, Sink sink);
    ~SnapshotReceiver() override;

    /// Cancels the request. The sink may still be busy with a piece. finished() does not follow.
    void stop();

    [[nodiscard]] qint64 receivedBytes() const { return m_received; } ///< bytes
    [[nodiscard]] qint64 totalBytes() const { return m_total; }       ///< bytes; 0 = not known yet
    [[nodiscard]] const Error &error() const { return m_error; }

signals:
    /// Emitted once, from the event loop. With Outcome::Whole or NotWritten, the sink is no longer running.
    void finished(etcdscope::SnapshotReceiver::Outcome outcome);

private:
    struct Work;

    void passPieceToWorker();
    void finish(Outcome outcome);
    void destroyWorkOnWorker();

    std::unique_ptr<SnapshotStream> m_stream; // null after the end
    std::shared_ptr<Work> m_work;             // only the worker may use it while m_isWorking
    Error m_error;
    qint64 m_received = 0;
    qint64 m_taken = 0; // bytes handed to the worker so far
    qint64 m_total = 0;
    bool m_hasAll = false;
    bool m_isWorking = false;
};

} // namespace etcdscope
