// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3snapshotstream.h"

#include "core/client/rpc/methods.h"

namespace etcdscope {

V3SnapshotStream::V3SnapshotStream(Channel &channel)
{
    CallOptions options;
    options.deadline = 0;
    options.connection = ConnectionKind::Download;
    options.isBulk = true;
    m_stream = channel.open(methods::snapshot, etcdserverpb::SnapshotRequest(), *this, options);
    connect(m_stream.get(), &ServerStream::received, this, [this] {
        if (m_databaseSize > 0)
            emit received();
    });
    connect(m_stream.get(), &ServerStream::finished, this, &SnapshotStream::finished);
}

std::optional<QString> V3SnapshotStream::messageStarted(qint64 size)
{
    m_scanner.start(size);
    return std::nullopt;
}

std::optional<QString> V3SnapshotStream::messageData(QByteArrayView bytes)
{
    using Response = etcdserverpb::SnapshotResponse;
    return m_scanner.feed(
        bytes, [](quint32 field) { return field == Response::kBlobFieldNumber; },
        [this](quint32, QByteArrayView blob) {
            m_pending.append(blob);
            return std::optional<QString>();
        },
        [this](quint32 field, quint64 number) {
            if (field == Response::kRemainingBytesFieldNumber)
                m_remaining = number;
        });
}

std::optional<QString> V3SnapshotStream::messageEnded()
{
    if (m_remaining > quint64(1) << 50)
        return QStringLiteral("no database is as large as this snapshot claims to be");
    if (m_databaseSize == 0)
        m_databaseSize = m_pending.size() + qint64(m_remaining);
    return m_scanner.finish();
}

} // namespace etcdscope
