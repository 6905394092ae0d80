// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"

#include <QElapsedTimer>
#include <QPointer>
#include <QTimer>
#include <QUrl>

#include <memory>
#include <optional>
#include <string>

namespace etcdscope {

class ClusterChannel;
class ClusterIdentity;
class WriteConnections;
class WriteTurn;

/// One call of a ClusterChannel, made in one or more attempts, one after the other. May outlive the channel;
/// then it starts no further attempt.
class ClusterStream final : public ServerStream, private MessageSink
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterStream)

public:
    ClusterStream(ClusterChannel &channel, const Method &method, const google::protobuf::Message &request,
                  MessageSink &sink, const CallOptions &options);
    ~ClusterStream() override;

    void send(const google::protobuf::Message &message) override;
    [[nodiscard]] bool canSend() const override;
    void setPaused(bool paused) override;
    void cancel() override;
    void setRevision(qint64 revision) override;

private:
    [[nodiscard]] std::optional<QString> messageStarted(qint64 size) override;
    [[nodiscard]] std::optional<QString> messageData(QByteArrayView bytes) override;
    [[nodiscard]] std::optional<QString> messageEnded() override;
    [[nodiscard]] std::optional<QString> passOnFirst(qint64 size);

    [[nodiscard]] ClusterIdentity *identity() const;
    [[nodiscard]] std::shared_ptr<WriteConnections> writeConnections() const;
    [[nodiscard]] bool isWrite() const;
    [[nodiscard]] bool mayBorrowConnection() const;
    [[nodiscard]] bool awaitsVerifying() const;
    void begin();
    void awaitChoice();
    void attempt();
    [[nodiscard]] Call<void> confirm(const std::shared_ptr<PinnedConnection> &connection);
    void sendRequest();
    void attemptFinished(std::optional<Error> error);
    [[nodiscard]] bool goesOn(const Error &error);
    [[nodiscard]] bool mayGoElsewhere(const Error &error);
    [[nodiscard]] bool isAuthenticated() const;
    void endLater(const Error &error);
    void end(const std::optional<Error> &error);

    QPointer<ClusterChannel> m_channel;
    const Method &m_method;
    // For later attempts. As a message, a large transaction would hold a thousand small blocks of memory.
    std::string m_requestBytes;
    std::unique_ptr<google::protobuf::Message> m_emptyRequest;
    const google::protobuf::Message *m_original = nullptr; // only within the constructor
    MessageSink &m_sink;
    CallOptions m_options;
    QElapsedTimer m_clock;
    std::unique_ptr<ServerStream> m_attempt;
    std::unique_ptr<WriteTurn> m_turn;            // during an attempt to write
    std::shared_ptr<PinnedConnection> m_borrowed; // see WriteConnections::lend()
    QMetaObject::Connection m_waiting;            // until there is an endpoint or a token
    QTimer m_later;
    QUrl m_endpoint;
    QByteArray m_token;
    QByteArray m_first;             // first message of a watch: says whether the server accepts it
    std::optional<Error> m_refusal; // found in an answer
    std::optional<Error> m_end;
    qsizetype m_left = 0; // endpoints that failed
    int m_tokens = 0;     // tokens that the endpoint refused
    bool m_wentElsewhere = false;
    bool m_holdsFirst = false;
    bool m_isAtHeader = false;
    bool m_handed = false; // the sink has got bytes, so the call cannot be restarted
    bool m_paused = false;
};

} // namespace etcdscope
