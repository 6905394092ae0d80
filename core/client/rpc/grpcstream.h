// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/grpcframes.h"
#include "core/client/rpc/replystream.h"

#include <QNetworkRequest>
#include <QPointer>

#include <memory>

namespace etcdscope {

class NetworkAccess;
class OutgoingStream;

enum class GzipSupport { Unknown, Yes, No };

/// One gRPC call over HTTP/2. It reads the reply in pieces of at most 64 KiB, for at most 3 ms at a time. A
/// sink must not destroy the stream from its own functions; a slot of received() or finished() may.
class GrpcStream final : public ReplyStream
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GrpcStream)

public:
    /// Sends `frame` at once. Afterwards the request side is closed, except for methods that take a stream of
    /// requests. With `gzip`, the call asks for compression, notes the outcome there, and is sent again if
    /// the server refuses that.
    GrpcStream(NetworkAccess &network, const QNetworkRequest &request, const QByteArray &frame,
               const Method &method, MessageSink &sink, qint64 maxMessageSize,
               std::shared_ptr<GzipSupport> gzip);
    ~GrpcStream() override;

    void send(const google::protobuf::Message &message) override;
    [[nodiscard]] bool canSend() const override;

private:
    void post();
    [[nodiscard]] bool repeatsWithoutGzip();
    void replyFinished();
    void takeTurn();
    void read();
    void endIfDrained();
    void end(const std::optional<Error> &error);
    [[nodiscard]] std::optional<Error> outcome() const;

    QPointer<NetworkAccess> m_network;
    QNetworkRequest m_request; // these two are kept only while the call may be repeated
    QByteArray m_frame;
    const Method &m_method;
    std::shared_ptr<GzipSupport> m_gzip;
    QPointer<OutgoingStream> m_requests; ///< owned by the reply
    MessageSink &m_sink;
    GrpcFrameParser m_frames;
    QByteArray m_buffer;
};

} // namespace etcdscope
