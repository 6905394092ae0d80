// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/rpc/channel.h"
#include "core/client/rpc/gzip.h"

#include <QByteArray>
#include <QByteArrayView>

#include <array>
#include <memory>
#include <optional>

namespace etcdscope {

/// Encodes a message as gRPC sends it: a zero byte (not compressed), the length in four bytes, most
/// significant first, and the message's bytes (gRPC over HTTP/2, "Length-Prefixed-Message").
[[nodiscard]] QByteArray grpcFrame(const google::protobuf::Message &message);

/// Returns the frame with its message in gzip. Returns it unchanged if that saves nothing, or if the message
/// is so long that compressing it would stall the UI.
[[nodiscard]] QByteArray compressedFrame(const QByteArray &frame);

/// Splits the body of a gRPC answer into messages and passes them to a sink. The body may arrive in pieces of
/// any size.
class GrpcFrameParser final
{
public:
    /// `maxMessageSize` also limits a message after decompression.
    explicit GrpcFrameParser(qint64 maxMessageSize, bool acceptsGzip = false)
        : m_maxMessageSize(maxMessageSize)
        , m_inflater(acceptsGzip ? std::make_unique<Inflater>() : nullptr)
    {
    }

    struct Fault
    {
        ErrorKind kind = ErrorKind::Protocol;
        QString text;
    };

    /// Returns what is wrong with the bytes, if anything. After a fault, feed() must not be called again.
    [[nodiscard]] std::optional<Fault> feed(QByteArrayView bytes, MessageSink &sink);

    /// Returns what is missing if the body ends here.
    [[nodiscard]] std::optional<Fault> finish() const;

    [[nodiscard]] qint64 messages() const { return m_messages; } ///< complete ones so far

private:
    std::optional<Fault> startMessage(MessageSink &sink);
    std::optional<Fault> passOn(QByteArrayView bytes, MessageSink &sink);
    std::optional<Fault> endMessage(MessageSink &sink);

    qint64 m_maxMessageSize;
    std::unique_ptr<Inflater> m_inflater;
    bool m_isCompressed = false; // the current message
    qint64 m_inflatedSize = 0;
    std::array<char, 5> m_prefix{};
    int m_prefixSize = 0;
    bool m_inMessage = false;
    qint64 m_missing = 0;
    qint64 m_messages = 0;
};

} // namespace etcdscope
