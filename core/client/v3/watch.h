// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"
#include "core/client/rpc/hotdecoder.h"
#include "core/store/keystore.h"

#include <QTimer>

#include <memory>
#include <optional>

namespace etcdscope::v3 {

/// Receives the events of a watch while they are decoded. It must not destroy the watch in these functions; a
/// slot of the watch's signals may.
class WatchSink
{
public:
    virtual ~WatchSink() = default;

    /// Takes one event, in the order of mod_revision. The views are valid only during the call. `previous` is
    /// null when the server does not have the previous value (also for an update, if the older revision was
    /// compacted).
    virtual void keyEvent(bool isDelete, const KeyValueView &keyValue, const KeyValueView *previous) = 0;

    /// A response is complete, in however many parts it came. So all events of one revision come before this
    /// call, or all after it. `events` is the number of events; 0 means a progress notification. `revision`
    /// is the store's revision at that time. While the watch is catching up, it is greater than that of the
    /// last event. So never resume from it after a response with events, but from the last event.
    virtual void responseEnded(qint64 revision, qint64 events) = 0;
};

/// One watch on its own stream. The request has `hasleader`, so that a member that loses its leader ends the
/// watch instead of going silent. Responses are split into fragments if the channel can only take whole
/// messages. The watch does not reconnect: its owner makes a new one that starts after the last complete
/// response. Some servers send events older than the requested revision; they are dropped. The creator owns
/// the watch, and destroying it ends the watch on the server. The sink is borrowed.
class Watch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Watch)

public:
    /// Which revision the request names. The sink gets the same events with both.
    enum class Start {
        OneEarlier, ///< the one before the first that is wanted, which works around a bug of etcd
        Exactly,
    };

    /// Sends the request at once. Signals are emitted from the event loop. The watch ends with Compacted if
    /// the revision after `query.since` was compacted. Cutting values to `query.valueBytes` is up to the
    /// sink.
    Watch(Channel &channel, const WatchQuery &query, WatchSink &sink, Start start = Start::OneEarlier);
    ~Watch() override;

    /// Ends the watch. finished() is not emitted.
    void cancel();

    /// While paused, the sink gets no events, and the server keeps them.
    void setPaused(bool paused);

    /// Asks the server for a progress notification. Returns false when the transport cannot do this.
    bool requestProgress();

    /// The id of the cluster; 0 until it answers.
    [[nodiscard]] quint64 clusterId() const;

    /// The highest raft term that the server reported; 0 until it answers.
    [[nodiscard]] quint64 raftTerm() const;

signals:
    /// The server accepted the watch. `revision` is the store's revision at that time.
    void created(qint64 revision);

    /// Some events were passed to the sink.
    void received();

    /// Emitted once, as the last signal, and always with an error. Compacted means: list the keys again.
    /// Unavailable also when the server simply ended the stream. A slot may destroy the watch.
    void finished(const std::optional<etcdscope::Error> &error);

private:
    class Decoder;

    void afterBurst();
    void streamFinished(const std::optional<Error> &error);
    [[nodiscard]] Error cancelError() const;
    void end(const std::optional<Error> &error);

    std::unique_ptr<Decoder> m_decoder;
    std::unique_ptr<ServerStream> m_stream;
    QTimer m_createdTimer;
    bool m_announced = false;
};

} // namespace etcdscope::v3
