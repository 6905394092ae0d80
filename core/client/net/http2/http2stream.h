// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/http2/http2reply.h"
#include "core/client/net/idletimer.h"
#include "core/client/net/linkmeter.h"
#include "core/client/net/requestheaders.h"

#include <QByteArrayView>
#include <QPointer>

#include <deque>
#include <optional>

namespace etcdscope {

class Http2Session;

/// The Http2Reply that NetworkAccess returns. Http2Session::open() makes it, the NetworkAccess owns it like
/// every QNetworkReply, and it may outlive its session. The note...() functions are called from nghttp2's
/// callbacks and only store what happened. deliver() emits the signals.
class Http2Stream final : public Http2Reply
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Http2Stream)

public:
    Http2Stream(Http2Session &session, const QNetworkRequest &request, QIODevice *outgoing, QObject *parent);
    ~Http2Stream() override;

    void setStreamId(int id) { m_id = id; }

    void abort() override;
    void close() override;
    [[nodiscard]] qint64 bytesAvailable() const override;

    [[nodiscard]] bool isProbe() const { return m_isProbe; }

    /// A probe counts as not sent until the peer is known to speak HTTP/2.
    void noteSent(bool isPeerKnown);
    void notePeerKnown();
    /// The peer has taken more of the connection's upload, behind which this request may be waiting.
    void noteUploadProgress(qint64 bytes);
    void noteHeaderBlockBegins();
    void noteHeader(QByteArray name, QByteArray value);
    void noteHeaderBlockEnds();
    void noteBody(QByteArrayView bytes);
    void noteEnded();
    void noteFailed(Failure failure, const QString &text, std::optional<RequestFate> fate = std::nullopt,
                    NetworkError error = NoError, int silence = 0, TlsCause tlsCause = TlsCause::None);

    /// Reads from the request body. Sets *atEnd together with the last bytes or after them. Returns 0 without
    /// setting *atEnd when there is nothing to send yet.
    [[nodiscard]] qint64 readOutgoing(char *data, qint64 maxSize, bool *atEnd);

    /// Emits signals for everything noted since the last call. A slot may delete any object, this one
    /// included.
    void deliver();

    /// Tells the stream that its session is being destroyed.
    void detach();

protected:
    qint64 readData(char *data, qint64 maxSize) override;

private:
    void takeOutgoing(QIODevice *outgoing);
    void touch();
    void endHere(Failure failure, NetworkError error, const QString &text);
    void emitEnd();

    Http2Session *m_session = nullptr;
    int m_id = 0;

    QByteArray m_body;
    qint64 m_bodyRead = 0;
    QPointer<QIODevice> m_outgoing;
    bool m_bodyStays = false;

    HeaderFields m_block;
    std::deque<QByteArray> m_chunks;
    qint64 m_chunkRead = 0;
    qint64 m_available = 0;

    IdleTimer m_deadline;
    ResponseTimer m_responseTimer; // runs only for reads
    bool m_isRead = false;
    bool m_isProbe = false;
    NetworkError m_endError = NoError;
    QString m_endText;
    bool m_headersCame = false;
    bool m_touched = false;
    bool m_delivering = false;
    bool m_tellHeaders = false;
    bool m_tellBody = false;
    bool m_ended = false;
};

} // namespace etcdscope
