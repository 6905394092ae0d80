// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/linkspeed.h"
#include "core/client/net/callorigin.h"
#include "core/client/net/connectiontiming.h"
#include "core/client/net/txnnote.h"
#include "core/client/rpc/method.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QObject>
#include <QUrl>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class CallPermit;
class PinnedConnection;

struct CallOptions
{
    int deadline = 10'000; ///< milliseconds without progress; 0 = none
    std::vector<std::pair<QByteArray, QByteArray>> metadata;
    qint64 maxMessageSize = 64 * 1024 * 1024; ///< in bytes; a longer answer ends the call with TooLarge
    QByteArray key;                           ///< raw bytes, for the log and the policy
    bool readOnly = false; ///< for a Txn that only reads; ignored for methods that never mutate
    // These go to the policy and the log, see CallInfo.
    bool isAutomatic = false;
    CallOrigin origin = CallOrigin::Unrequested; ///< only for reads: a store writes only for the user
    std::shared_ptr<const CallPermit> permit = {};
    qint64 lease = 0;
    bool onlyRemovesKey = false;
    std::shared_ptr<const TxnNote> txn = {}; ///< null for other methods

    ConnectionKind connection = ConnectionKind::Usual;
    /// The call goes to this address and to no other, with credentials as for Channel::at(). Empty = to the
    /// endpoint in use, with failover.
    QUrl member = {};
    std::shared_ptr<PinnedConnection> pinned = {}; ///< see PinnedConnection
    /// The response may be so long that finding out whether the server compresses is worth a round trip.
    bool isBulk = false;
};

/// In nanoseconds. A stream that has passed bytes to its sink for this long lets the event loop run before it
/// goes on.
constexpr qint64 longestTurn = 3'000'000;

/// Receives the wire bytes of answer messages as they arrive. For each message: messageStarted() once,
/// messageData() any number of times, messageEnded() once. A function that returns a text ends the stream
/// with an error of kind Protocol and that text as detail.
class MessageSink
{
public:
    /// The size of a compressed message, which is known only at its end.
    static constexpr qint64 unknownSize = -1;

    virtual ~MessageSink() = default;
    [[nodiscard]] virtual std::optional<QString> messageStarted(qint64 size) = 0;
    [[nodiscard]] virtual std::optional<QString> messageData(QByteArrayView bytes) = 0;
    [[nodiscard]] virtual std::optional<QString> messageEnded() = 0;
};

/// One call whose answer goes to a MessageSink. The caller owns the stream, and destroying it cancels the
/// call. The sink is borrowed and must outlive the stream. Signals are emitted from the event loop.
class ServerStream : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ServerStream)

public:
    explicit ServerStream(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    /// Sends a further request message. Only for methods that take a stream of requests, and only if
    /// canSend(): the JSON gateway cannot do this.
    virtual void send(const google::protobuf::Message &message) = 0;
    [[nodiscard]] virtual bool canSend() const = 0;

    /// While paused, the stream passes nothing to its sink, and flow control makes the server stop sending.
    virtual void setPaused(bool paused) = 0;

    /// Ends the call. finished() is not emitted.
    virtual void cancel() = 0;

    /// Tells the log which revision the answer had.
    virtual void setRevision(qint64 revision) = 0;

signals:
    /// Some bytes were passed to the sink. During this signal no function of the sink is running.
    void received();

    /// Emitted once, as the last signal. `error` is empty when the server ended the call with success.
    void finished(const std::optional<etcdscope::Error> &error);
};

/// etcd's v3 API over one transport. Code that uses a Channel need not know which transport that is.
class Channel : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Channel)

public:
    explicit Channel(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    /// Calls a method that has one answer. The revision in the answer's header goes to the log.
    template<class Reply>
    [[nodiscard]] Call<Reply> call(const Method &method, const google::protobuf::Message &request,
                                   const CallOptions &options = {})
    {
        return unary(method, request, options).transform([](Result<QByteArray> bytes) -> Result<Reply> {
            if (!bytes)
                return bytes.error();
            Reply reply;
            if (!reply.ParseFromArray(bytes->constData(), int(bytes->size())))
                return malformed();
            return reply;
        });
    }

    /// Opens a call whose answer is processed as it arrives: a server stream, or a unary call with a large
    /// answer. If the method takes a stream of requests, the request side stays open until the stream is
    /// destroyed.
    [[nodiscard]] virtual std::unique_ptr<ServerStream> open(const Method &method,
                                                             const google::protobuf::Message &request,
                                                             MessageSink &sink,
                                                             const CallOptions &options = {}) = 0;

    /// Returns the channel to a single member of the cluster. Null when `endpoint` is not one of the known
    /// endpoints, because credentials would be sent there. The returned channel lives as long as this one.
    [[nodiscard]] virtual Channel *member(const QUrl &endpoint)
    {
        Q_UNUSED(endpoint)
        return nullptr;
    }

    /// Returns the channel to any address. It sends credentials only to known endpoints, and after trust().
    /// It lives as long as this channel.
    [[nodiscard]] virtual Channel &at(const QUrl &) { return *this; }
    virtual void trust(const QUrl &) {}
    /// Reports the error of a call through at(). A token ages on each member by itself, so a new one may
    /// help.
    virtual void noteRefusal(const QUrl &, const Error &) {}

    /// Whether calls carry a token now.
    [[nodiscard]] virtual bool hasToken() const { return false; }
    /// Calls CallPolicy::permit() of the policy that these calls are subject to.
    [[nodiscard]] virtual std::shared_ptr<CallPermit> permit() const { return nullptr; }

    /// The largest useful number of keys in one Range on this transport (2,000 through the gateway).
    [[nodiscard]] virtual int pageLimit() const = 0;

    /// Whether the parts of a large message are passed to the sink as they arrive. Otherwise the sink gets a
    /// message only when it is complete.
    [[nodiscard]] virtual bool isIncremental() const = 0;

    /// The path to the endpoint in use.
    [[nodiscard]] virtual LinkSpeed linkSpeed() const { return {}; }

    /// The version that the server named when the channel was opened; empty = it did not.
    [[nodiscard]] const QByteArray &probedVersion() const { return m_probedVersion; }
    void setProbedVersion(const QByteArray &version) { m_probedVersion = version; }
    /// The size of the server's database at that time, in bytes; 0 = not known.
    [[nodiscard]] qint64 probedSize() const { return m_probedSize; }
    void setProbedSize(qint64 bytes) { m_probedSize = bytes; }

protected:
    /// Returns the wire bytes of the one answer.
    [[nodiscard]] virtual Call<QByteArray>
    unary(const Method &method, const google::protobuf::Message &request, const CallOptions &options);

    [[nodiscard]] static Error malformed();

private:
    QByteArray m_probedVersion;
    qint64 m_probedSize = 0;
};

} // namespace etcdscope
