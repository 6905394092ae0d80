// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/requestheaders.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QHash>
#include <QPointer>
#include <QString>

#include <deque>
#include <utility>
#include <vector>

struct nghttp2_session;

namespace etcdscope {

class Http2Stream;

/// The HTTP/2 protocol of one connection (RFC 9113, client side), without the socket: bytes in, bytes out.
/// Received data is only stored in the Http2Streams. They emit signals when deliver() is called on them. The
/// reason: nghttp2 must not be called from its own callbacks, and a slot may call anything.
class Http2Framing final
{
    Q_DISABLE_COPY_MOVE(Http2Framing)

public:
    /// Flow control: how many bytes the peer may send on one stream before the consumer reads them.
    static constexpr int StreamWindow = 4 * 1024 * 1024;
    /// The most for the whole connection, see grantWindow().
    static constexpr int ConnectionWindow = 64 * 1024 * 1024;
    /// Maximum size of one block of headers or trailers, counted as in RFC 9113, 6.5.2. The peer is told of
    /// it. A longer block ends the stream. More than 8 CONTINUATION frames end the connection; nghttp2 sees
    /// to that.
    static constexpr int HeaderListSize = 64 * 1024;

    Http2Framing();
    ~Http2Framing();

    /// Queues a request. The framing uses `stream` until the stream has ended or cancel() is called. Returns
    /// the stream id, or a negative number when this connection has no stream ids left.
    [[nodiscard]] int submit(Http2Stream *stream, const HeaderFields &fields);

    /// Tells the framing that the stream's outgoing device has more to read.
    void resume(int streamId);

    /// Tells the framing that the consumer has read `size` bytes, so the peer may send as many more.
    void consume(int streamId, qint64 size);

    /// Lets the peer send `window` more bytes on the connection than have arrived. Unread bytes do not count,
    /// so a stream that nobody reads blocks only itself. An increase below `step` is left for later.
    void grantWindow(qint64 window, qint64 step);

    /// Ends the stream with RST_STREAM (CANCEL) if it is still open, and forgets its Http2Stream.
    void cancel(int streamId);

    void ping();
    [[nodiscard]] bool pingOutstanding() const { return m_pingOutstanding; }

    /// Processes bytes from the peer. Returns false when the connection cannot go on; errorText() then says
    /// why.
    [[nodiscard]] bool receive(QByteArrayView bytes);

    /// Appends the frames that are due to `out`, until it holds about `limit` bytes.
    [[nodiscard]] bool collect(QByteArray &out, qsizetype limit);

    [[nodiscard]] bool wantsWrite() const;

    /// True when neither side will send anything more: after the last stream that a GOAWAY left, or after a
    /// protocol error.
    [[nodiscard]] bool over() const;

    [[nodiscard]] bool settingsCame() const { return m_settingsCame; }
    /// Whether the peer has acknowledged our SETTINGS.
    [[nodiscard]] bool settingsAcknowledged() const { return m_settingsAcknowledged; }
    /// Returns how many more bytes the peer has allowed us to send since the last call.
    [[nodiscard]] qint64 takeCredit() { return std::exchange(m_credit, 0); }
    [[nodiscard]] QList<Http2Stream *> streams() const { return m_streams.values(); }
    [[nodiscard]] bool goingAway() const { return m_lastStreamId >= 0; }
    /// Whether the peer sent GOAWAY with HTTP_1_1_REQUIRED.
    [[nodiscard]] bool peerWantsHttp1() const { return m_peerWantsHttp1; }
    [[nodiscard]] bool acceptsRequests() const;
    [[nodiscard]] qsizetype openStreams() const { return m_streams.size(); }

    /// Describes the peer's protocol error or GOAWAY; empty when there was neither.
    [[nodiscard]] QString errorText() const { return m_errorText; }
    [[nodiscard]] bool peerBrokeProtocol() const { return m_peerBrokeProtocol; }

    /// Returns all open streams and forgets them. For a connection that has ended.
    [[nodiscard]] std::vector<Http2Stream *> takeStreams();

    /// Returns the next stream that has something to deliver, or null. Streams are returned one at a time,
    /// because a slot may run a nested event loop or delete any stream.
    [[nodiscard]] Http2Stream *takeTouched();
    void touch(Http2Stream *stream);

private:
    struct Callbacks;

    [[nodiscard]] Http2Stream *find(int streamId) const { return m_streams.value(streamId); }
    void forget(int streamId) { m_streams.remove(streamId); }

    nghttp2_session *m_session = nullptr;
    QHash<int, Http2Stream *> m_streams;
    std::deque<QPointer<Http2Stream>> m_touched;
    int m_headerListSize = 0;
    int m_lastStreamId = -1;
    int m_newestStreamId = 0;
    qint64 m_credit = 0;
    bool m_settingsCame = false;
    bool m_settingsAcknowledged = false;
    bool m_peerWantsHttp1 = false;
    bool m_pingOutstanding = false;
    bool m_peerBrokeProtocol = false;
    QString m_errorText;
    QString m_libraryText;
};

} // namespace etcdscope
