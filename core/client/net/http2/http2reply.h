// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QNetworkReply>

namespace etcdscope {

/// One HTTP/2 stream as a QNetworkReply. Response headers, and at the end trailers (`grpc-status`,
/// `grpc-message`), are raw headers. The body can be read as it arrives. Unread bytes are not credited to the
/// stream's flow-control window, so a consumer that stops reading stops its own stream and no other.
///
/// finished() is emitted exactly once, from the event loop. Exception: abort() and close() of a running reply
/// emit it at once, as Qt's own replies do. transferTimeout is ignored; CallInfo::deadline counts instead.
///
/// NoError means that the server ended the stream. Whether the call succeeded is for gRPC to say: a stream
/// without `grpc-status` is broken.
class Http2Reply : public QNetworkReply
{
    Q_OBJECT

public:
    /// Why a stream ended without the server's END_STREAM.
    enum class Failure {
        None,
        ConnectFailed,    ///< the name look-up or TCP failed
        TlsFailed,        ///< the handshake failed or the certificate was not accepted
        NoHttp2,          ///< the peer speaks only HTTP/1.1: by its answer, by ALPN or by HTTP_1_1_REQUIRED
        ConnectionClosed, ///< the peer closed or reset the connection
        PeerSilent,       ///< no byte for about 10 s, and no answer to a PING
        GoAway,           ///< refused by GOAWAY: the server certainly did not process this stream
        StreamReset,      ///< RST_STREAM
        ProtocolError,    ///< the peer broke HTTP/2
        DeadlineExceeded, ///< CallInfo::deadline passed
        Cancelled,        ///< abort()
    };
    Q_ENUM(Failure)

    [[nodiscard]] Failure failure() const { return m_failure; }

    /// Whether any byte of this request can have reached the server. Also NotSent when the server said that
    /// it did not process the request: by a GOAWAY with a lower stream id, or by REFUSED_STREAM.
    [[nodiscard]] RequestFate fate() const { return m_fate; }

    /// For PeerSilent: how long the peer had sent nothing, in milliseconds. 0 for other failures.
    [[nodiscard]] int silence() const { return m_silence; }

    /// The cause of a TlsFailed.
    [[nodiscard]] TlsCause tlsCause() const { return m_tlsCause; }

protected:
    explicit Http2Reply(QObject *parent)
        : QNetworkReply(parent)
    {
    }

    Failure m_failure = Failure::None;
    RequestFate m_fate = RequestFate::NotSent;
    int m_silence = 0;
    TlsCause m_tlsCause = TlsCause::None;
};

} // namespace etcdscope
