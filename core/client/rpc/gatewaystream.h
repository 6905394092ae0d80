// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/replystream.h"

class QNetworkRequest;

namespace etcdscope {

class NetworkAccess;

/// One call through the JSON gateway. The answer of a unary call is converted when it is complete, that of a
/// stream line by line. Large answers are converted on a worker thread. A sink must not destroy the stream
/// from its own functions; a slot of received() or finished() may.
class GatewayStream final : public ReplyStream
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GatewayStream)

public:
    GatewayStream(NetworkAccess &network, const QNetworkRequest &request, const QByteArray &body,
                  const Method &method, MessageSink &sink, qint64 maxMessageSize);
    ~GatewayStream() override;

    void send(const google::protobuf::Message &) override {}
    [[nodiscard]] bool canSend() const override { return false; }

private:
    struct Converted
    {
        std::optional<QByteArray> message; ///< wire bytes; std::nullopt when the JSON is not such an answer
        bool endsInside = false;           ///< the JSON was cut off
    };

    [[nodiscard]] bool isLineByLine() const;
    /// Whether the answer is so clearly not from a gateway that there is no point in waiting for the rest.
    [[nodiscard]] bool isForeign() const;
    void replyFinished();
    void takeTurn();
    [[nodiscard]] std::optional<QByteArray> nextLine();
    void takeRest();

    // These return false once the call has ended. `this` may be deleted by then.
    [[nodiscard]] bool readInput();
    [[nodiscard]] bool takeLines();
    [[nodiscard]] bool announce();
    [[nodiscard]] bool takeLine(const QByteArray &line);
    [[nodiscard]] bool convert(const QByteArray &json);
    [[nodiscard]] bool handOver(const Converted &converted);
    bool end(const std::optional<Error> &error);

    [[nodiscard]] Error httpOutcome() const;
    [[nodiscard]] bool isKnownToBeWhole() const;
    [[nodiscard]] static Converted converted(const Method &method, const QByteArray &json);
    [[nodiscard]] static Error cutOff();

    const Method &m_method;
    MessageSink &m_sink;
    qint64 m_maxMessageSize;
    qint64 m_maxInput;
    QByteArray m_input;
    qint64 m_received = 0;
    qsizetype m_lineStart = 0; ///< in m_input: where the current line begins
    qsizetype m_searched = 0;  ///< in m_input: the current line does not end before this offset
    Call<void> m_conversion;
    bool m_handed = false;    ///< the sink has got something since the last received()
    bool m_restTaken = false; ///< the bytes after the last line end were taken; for a unary call, all bytes
};

} // namespace etcdscope
