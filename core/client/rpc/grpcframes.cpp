// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/grpcframes.h"

#include <google/protobuf/message.h>

#include <QtEndian>

#include <cstring>
#include <utility>

namespace etcdscope {

QByteArray grpcFrame(const google::protobuf::Message &message)
{
    const size_t size = message.ByteSizeLong();
    QByteArray frame(qsizetype(size) + 5, Qt::Uninitialized);
    frame[0] = '\0';
    qToBigEndian(quint32(size), frame.data() + 1);
    (void)message.SerializeWithCachedSizesToArray(reinterpret_cast<uint8_t *>(frame.data() + 5));
    return frame;
}

QByteArray compressedFrame(const QByteArray &frame)
{
    if (frame.size() < 1024 || frame.size() > 256 * 1024)
        return frame;
    const QByteArray message = gzipped(QByteArrayView(frame).sliced(5));
    if (message.isEmpty() || message.size() + 5 >= frame.size())
        return frame;
    QByteArray prefix(5, '\1');
    qToBigEndian(quint32(message.size()), prefix.data() + 1);
    return prefix + message;
}

std::optional<GrpcFrameParser::Fault> GrpcFrameParser::feed(QByteArrayView bytes, MessageSink &sink)
{
    while (!bytes.isEmpty()) {
        if (!m_inMessage) {
            const qsizetype take = qMin(qsizetype(5 - m_prefixSize), bytes.size());
            std::memcpy(m_prefix.data() + m_prefixSize, bytes.data(), size_t(take));
            m_prefixSize += int(take);
            bytes = bytes.sliced(take);
            if (m_prefixSize < 5)
                break;
            if (auto fault = startMessage(sink))
                return fault;
        } else {
            const qsizetype take = qsizetype(qMin(m_missing, qint64(bytes.size())));
            m_missing -= take;
            if (auto fault = passOn(bytes.first(take), sink))
                return fault;
            bytes = bytes.sliced(take);
        }
        if (m_inMessage && m_missing == 0) {
            if (auto fault = endMessage(sink))
                return fault;
        }
    }
    return std::nullopt;
}

std::optional<GrpcFrameParser::Fault> GrpcFrameParser::finish() const
{
    if (m_inMessage)
        return Fault{ErrorKind::Protocol,
                     QStringLiteral("the answer ends %1 bytes before the end of a message").arg(m_missing)};
    if (m_prefixSize > 0)
        return Fault{ErrorKind::Protocol, QStringLiteral("the answer ends inside a message's prefix")};
    return std::nullopt;
}

std::optional<GrpcFrameParser::Fault> GrpcFrameParser::startMessage(MessageSink &sink)
{
    const qint64 size = qFromBigEndian<quint32>(m_prefix.data() + 1);
    m_prefixSize = 0;
    if (m_prefix[0] == 1 && !m_inflater)
        return Fault{ErrorKind::Protocol,
                     QStringLiteral("the server sent a compressed message, which was not offered")};
    if (m_prefix[0] != 0 && m_prefix[0] != 1)
        return Fault{ErrorKind::Protocol, QStringLiteral("the answer is not made of gRPC messages")};
    if (size > m_maxMessageSize)
        return Fault{ErrorKind::TooLarge,
                     QStringLiteral("the server sent a message of %1 bytes, the limit is %2")
                         .arg(size)
                         .arg(m_maxMessageSize)};
    m_inMessage = true;
    m_missing = size;
    m_isCompressed = m_prefix[0] == 1 && size > 0;
    m_inflatedSize = 0;
    if (m_isCompressed)
        m_inflater->reset();
    if (auto problem = sink.messageStarted(m_isCompressed ? MessageSink::unknownSize : size))
        return Fault{ErrorKind::Protocol, *problem};
    return std::nullopt;
}

std::optional<GrpcFrameParser::Fault> GrpcFrameParser::passOn(QByteArrayView bytes, MessageSink &sink)
{
    while (true) {
        const std::optional<QByteArrayView> piece =
            m_isCompressed ? m_inflater->next(bytes) : std::exchange(bytes, {});
        if (!piece)
            return Fault{ErrorKind::Protocol, QStringLiteral("a compressed message is damaged")};
        if (piece->isEmpty())
            return std::nullopt;
        m_inflatedSize += piece->size();
        if (m_inflatedSize > m_maxMessageSize)
            return Fault{ErrorKind::TooLarge,
                         QStringLiteral("a compressed message grows beyond the limit of %1 bytes")
                             .arg(m_maxMessageSize)};
        if (auto problem = sink.messageData(*piece))
            return Fault{ErrorKind::Protocol, *problem};
    }
}

std::optional<GrpcFrameParser::Fault> GrpcFrameParser::endMessage(MessageSink &sink)
{
    if (m_isCompressed && !m_inflater->isComplete())
        return Fault{ErrorKind::Protocol, QStringLiteral("a compressed message ends early")};
    m_inMessage = false;
    ++m_messages;
    if (auto problem = sink.messageEnded())
        return Fault{ErrorKind::Protocol, *problem};
    return std::nullopt;
}

} // namespace etcdscope
