// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QObject>

#include <optional>

namespace etcdscope {

/// The bytes of a snapshot file as they arrive: the database, then its SHA-256. The caller owns the stream,
/// and destroying it cancels the request.
class SnapshotStream : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotStream)

public:
    static constexpr qsizetype checksumSize = 32;

    SnapshotStream() = default;

    /// The bytes that the owner has not taken yet.
    [[nodiscard]] QByteArray &pending() { return m_pending; }
    /// In bytes, without the checksum. Known from the first received() on.
    [[nodiscard]] qint64 databaseSize() const { return m_databaseSize; }
    /// While paused, nothing is added to pending(), and the server is held back.
    virtual void setPaused(bool paused) = 0;

signals:
    void received();
    /// Emitted once, as the last signal.
    void finished(const std::optional<etcdscope::Error> &error);

protected:
    QByteArray m_pending;
    qint64 m_databaseSize = 0;
};

} // namespace etcdscope
