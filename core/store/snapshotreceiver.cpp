// SPDX-License-Identifier: Apache-2.0
#include "core/store/snapshotreceiver.h"

#include "core/base/async/background.h"
#include "core/base/async/resetlater.h"
#include "core/store/sha256.h"
#include "core/store/snapshotstream.h"

#include <QByteArray>
#include <QThreadPool>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

struct SnapshotReceiver::Work
{
    bool hashAndWritePiece(qsizetype databaseBytes, qint64 databaseSize)
    {
        hash.add(QByteArrayView(piece).first(databaseBytes));
        checksum += QByteArrayView(piece).sliced(databaseBytes);
        return sink({.bytes = piece, .databaseBytes = databaseBytes, .databaseSize = databaseSize});
    }

    [[nodiscard]] bool matchesChecksum() { return !checksum.isEmpty() && hash.finish() == checksum; }

    Sink sink;
    QByteArray piece;
    QByteArray checksum;
    Sha256 hash;
};

SnapshotReceiver::SnapshotReceiver(std::unique_ptr<SnapshotStream> stream, Sink sink)
    : m_stream(std::move(stream))
    , m_work(std::make_shared<Work>())
{
    m_work->sink = std::move(sink);
    connect(m_stream.get(), &SnapshotStream::received, this, &SnapshotReceiver::passPieceToWorker);
    connect(m_stream.get(), &SnapshotStream::finished, this, [this](const std::optional<Error> &error) {
        m_hasAll = true;
        m_error = error.value_or(Error());
        error ? finish(Outcome::NotReceived) : passPieceToWorker();
    });
}

SnapshotReceiver::~SnapshotReceiver()
{
    destroyWorkOnWorker();
}

void SnapshotReceiver::stop()
{
    if (!m_stream)
        return;
    resetLater(m_stream, this);
    destroyWorkOnWorker();
}

void SnapshotReceiver::passPieceToWorker()
{
    // Collect this many bytes before handing them to a worker. Smaller pieces are not worth a task.
    constexpr qsizetype leastPiece = qsizetype(1024) * 1024;
    constexpr qsizetype largestPiece = 4 * leastPiece;

    QByteArray &pending = m_stream->pending();
    const qint64 databaseSize = m_stream->databaseSize();
    m_total = databaseSize + SnapshotStream::checksumSize;
    m_received = m_taken + pending.size();
    if (m_received > m_total) {
        finish(Outcome::Damaged);
        return;
    }
    m_stream->setPaused(m_isWorking && pending.size() >= largestPiece);
    if (m_isWorking || (!m_hasAll && pending.size() < leastPiece))
        return;
    if (pending.isEmpty()) {
        finish(m_work->matchesChecksum() ? Outcome::Whole : Outcome::Damaged);
        return;
    }

    const auto databaseBytes = qsizetype(std::clamp<qint64>(databaseSize - m_taken, 0, pending.size()));
    m_taken = m_received;
    m_work->piece.swap(pending);
    pending.resize(0); // keeps the allocated capacity
    m_isWorking = true;
    inBackground(
        this,
        [work = m_work, databaseBytes, databaseSize] {
            return work->hashAndWritePiece(databaseBytes, databaseSize);
        },
        [this](bool isTaken) {
            m_isWorking = false;
            if (m_stream)
                isTaken ? passPieceToWorker() : finish(Outcome::NotWritten);
        });
}

void SnapshotReceiver::finish(Outcome outcome)
{
    stop();
    emit finished(outcome);
}

/// Destroys the sink on a worker thread, because it may delete a large file, which is slow.
void SnapshotReceiver::destroyWorkOnWorker()
{
    if (m_work)
        QThreadPool::globalInstance()->start([work = std::move(m_work)] {});
}

} // namespace etcdscope
