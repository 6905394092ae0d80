// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"
#include "core/client/rpc/fieldscanner.h"
#include "core/store/snapshotstream.h"

#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

/// Maintenance.Snapshot of etcd's v3 API.
class V3SnapshotStream final : public SnapshotStream, private MessageSink
{
public:
    explicit V3SnapshotStream(Channel &channel);

    void setPaused(bool paused) override { m_stream->setPaused(paused); }

private:
    std::optional<QString> messageStarted(qint64 size) override;
    std::optional<QString> messageData(QByteArrayView bytes) override;
    std::optional<QString> messageEnded() override;

    FieldScanner m_scanner;
    quint64 m_remaining = 0;
    std::unique_ptr<ServerStream> m_stream;
};

} // namespace etcdscope
