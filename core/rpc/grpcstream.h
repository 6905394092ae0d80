// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/grpcframes.h"
#include "core/rpc/replystream.h"

#include <QPointer>

class QNetworkRequest;

namespace etcdscope {

class NetworkAccess;
class OutgoingStream;

/// One gRPC call over HTTP/2. It reads the reply in pieces of at most 64 KiB, for at most 3 ms at a time. A
/// sink must not destroy the stream from its own functions; a slot of received() or finished() may.
class GrpcStream final : public ReplyStream
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GrpcStream)

public:
    /// Sends `frame` at once. Afterwards the request side is closed, except for methods that take a stream of
    /// requests.
    GrpcStream(NetworkAccess &network, const QNetworkRequest &request, const QByteArray &frame,
               const Method &method, MessageSink &sink, qint64 maxMessageSize);
    ~GrpcStream() override;

    void send(const google::protobuf::Message &message) override;
    [[nodiscard]] bool canSend() const override;

private:
    void replyFinished();
    void takeTurn();
    void read();
    void endIfDrained();
    void end(const std::optional<Error> &error);
    [[nodiscard]] std::optional<Error> outcome() const;

    QPointer<OutgoingStream> m_requests; ///< owned by the reply
    MessageSink &m_sink;
    GrpcFrameParser m_frames;
    QByteArray m_buffer;
};

} // namespace etcdscope
