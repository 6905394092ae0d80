// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/pinnedconnection.h"

#include <QByteArrayList>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class WriteTurn;

/// The connections to one endpoint on which an answer has shown the cluster's ID, and the writes that use
/// them or wait for one. gRPC writes share the connection of the reads. Over HTTP/1, up to eight writes have
/// a connection each. ClusterIdentity owns these objects.
///
/// If a server has closed two new connections in a row after their first answer, it is taken to close all.
/// Then writes go one at a time, each directly after its own confirmation, but on the next connection.
class WriteConnections final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteConnections)

public:
    using Connection = std::shared_ptr<PinnedConnection>;

    explicit WriteConnections(PinnedConnection::Kind kind);

    /// Returns a connection for a short read, or null if the read is to take any. Pass it to add() when the
    /// answer has shown the cluster's ID. So the status poll keeps one connection ready, and a single save
    /// needs no confirmation of its own. Only with `mayOpen` is it a new HTTP/1 connection.
    [[nodiscard]] Connection lend(bool mayOpen);
    /// Offers a connection to later writes. An answer on it must have shown the cluster's ID.
    void add(const Connection &connection);
    /// Later writes use none of the present connections.
    void forget();
    /// Another cluster has answered at the endpoint. Returns whether a write is waiting for its answer.
    [[nodiscard]] bool recordForeignAnswer();

signals:
    /// A write has ended that may have been applied to another cluster. `keys` is empty if it has no keys.
    void writeStrayed(const QByteArrayList &keys);

private:
    friend class WriteTurn;

    [[nodiscard]] bool isShared() const { return m_kind == PinnedConnection::Kind::SharedHttp2; }
    [[nodiscard]] bool hasRoom() const;
    /// Null if there is no open connection.
    [[nodiscard]] Connection take();
    [[nodiscard]] WriteTurn *firstWaiting() const;
    void admitLater();

    const PinnedConnection::Kind m_kind;
    std::vector<Connection> m_confirmed;
    std::weak_ptr<PinnedConnection> m_lent;
    std::vector<WriteTurn *> m_turns; // the oldest first
    QTimer m_expiry;
    int m_closedInARow = 0; // new connections that the server closed before their first write
};

/// The place of one write in WriteConnections. The sender owns it, and destroys it when the write has ended.
class WriteTurn final
{
    Q_DISABLE_COPY_MOVE(WriteTurn)

public:
    struct Callbacks
    {
        /// Sends a read over a new connection, and fails unless the answer is from the session's cluster.
        std::function<Call<void>(const WriteConnections::Connection &)> confirm;
        /// Called at most once, from the event loop, and only if isReady() was false after the constructor.
        /// Without an error, the write is to be sent now. It may destroy the turn.
        std::function<void(const std::optional<Error> &)> ready;
        /// Returns the keys that the write changes. The destructor may call it.
        std::function<QByteArrayList()> keys;
    };

    WriteTurn(std::shared_ptr<WriteConnections> connections, Callbacks callbacks);
    ~WriteTurn();

    /// Whether the write is to be sent now, with connection() in its CallInfo.
    [[nodiscard]] bool isReady() const { return m_stage == Stage::Sent; }
    [[nodiscard]] const WriteConnections::Connection &connection() const { return m_connection; }
    /// Whether the write failed only because its connection was closed. It then needs another turn.
    [[nodiscard]] bool mustRepeatAfter(const Error &error) const;
    /// The session's cluster has answered the write, or no cluster has applied it.
    void settle();

private:
    friend class WriteConnections;

    enum class Stage { Waiting, Confirming, Sent, Settled };

    void begin();
    void onConfirmed(const Result<void> &result);
    void returnConnection();

    const std::shared_ptr<WriteConnections> m_connections;
    const Callbacks m_callbacks;
    Stage m_stage = Stage::Waiting;
    WriteConnections::Connection m_connection;
    Call<void> m_confirmation;
    std::optional<int> m_closedBefore; // m_closedInARow when this turn opened its connection, if it did
    bool m_isForgotten = false;        // the connection must not be used again
    bool m_sawForeignAnswer = false;
};

} // namespace etcdscope
