// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"
#include "core/client/rpc/fieldscanner.h"

#include <QByteArray>
#include <QByteArrayView>

namespace etcdscope {

/// An mvccpb.KeyValue that does not own its bytes.
struct KeyValueView
{
    QByteArrayView key;
    QByteArrayView value;
    qint64 createRevision = 0;
    qint64 modRevision = 0;
    qint64 version = 0;
    qint64 lease = 0;
};

/// Decodes RangeResponse messages while their bytes arrive. Each KeyValue is passed on as soon as it is
/// complete, and at most one is kept in memory. Unknown fields are ignored. A derived class in the store
/// takes the keys.
class RangeDecoder : public MessageSink
{
public:
    std::optional<QString> messageStarted(qint64 size) final;
    std::optional<QString> messageData(QByteArrayView bytes) final;
    std::optional<QString> messageEnded() final;

    [[nodiscard]] qint64 revision() const { return m_revision; } ///< header.revision; 0 until it arrives
    [[nodiscard]] quint64 clusterId() const { return m_clusterId; }
    [[nodiscard]] quint64 memberId() const { return m_memberId; }
    [[nodiscard]] qint64 count() const { return m_count; } ///< valid at the end of the message
    [[nodiscard]] bool more() const { return m_more; }     ///< valid at the end of the message

protected:
    /// Takes one key. `keyValue` points to memory that is valid only during the call.
    virtual void keyValue(const KeyValueView &keyValue) = 0;

private:
    FieldScanner m_fields;
    qint64 m_revision = 0;
    quint64 m_clusterId = 0;
    quint64 m_memberId = 0;
    qint64 m_count = 0;
    bool m_more = false;
};

/// Decodes WatchResponse messages while their bytes arrive. event() is called for each event as it is
/// decoded. The other fields (created, cancelled, compacted, fragment) come with responseEnded(), because
/// etcd may write them after the events or before them.
class WatchDecoder : public MessageSink
{
public:
    struct Response
    {
        qint64 revision = 0; ///< header.revision
        quint64 clusterId = 0;
        quint64 raftTerm = 0;
        qint64 watchId = 0;
        bool created = false;
        bool canceled = false;
        qint64 compactRevision = 0;
        QByteArray cancelReason;
        bool fragment = false; ///< further parts of the same response follow
        qint64 events = 0;     ///< how many events were passed on
    };

    std::optional<QString> messageStarted(qint64 size) final;
    std::optional<QString> messageData(QByteArrayView bytes) final;
    std::optional<QString> messageEnded() final;

protected:
    /// Takes one event. `previous` is null when the event has no prev_kv. All views are valid only during the
    /// call.
    virtual void event(bool isDelete, const KeyValueView &keyValue, const KeyValueView *previous) = 0;
    virtual void responseEnded(const Response &response) = 0;

private:
    std::optional<QString> takeEvent(QByteArrayView bytes);

    FieldScanner m_fields;
    Response m_response;
};

} // namespace etcdscope
