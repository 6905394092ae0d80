// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/v2/client.h"

#include <QDateTime>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope::v2 {

/// Statistics of one member. A member that has lost its leader reports itself as leader; MembersApi::leader()
/// is reliable.
struct SelfStats
{
    QString name;
    QByteArray id;
    bool saysLeader = false; ///< the member's state is "StateLeader"
    QDateTime startTime;     ///< UTC
    QByteArray leaderId;
    QString leaderUptime; ///< as etcd writes it: "10m59.322358947s"
    qint64 receivedAppends = 0;
    qint64 sentAppends = 0;
    std::optional<double> receivedPackages; ///< a second; absent when the server does not report them
    std::optional<double> sentPackages;
    std::optional<double> receivedBytes;
    std::optional<double> sentBytes;
};

/// The leader's Raft requests to one follower: their latency in milliseconds, and how many succeeded or
/// failed.
struct FollowerStats
{
    QByteArray id;
    double current = 0;
    double average = 0;
    double minimum = 0;
    double maximum = 0;
    qint64 succeeded = 0;
    qint64 failed = 0;
};

struct LeaderStats
{
    QByteArray id;
    std::vector<FollowerStats> followers; ///< in order of their ids
};

/// Counts the requests that one member served since it started.
struct StoreStats
{
    struct Count
    {
        qint64 succeeded = 0;
        qint64 failed = 0;
    };
    Count gets;
    Count sets;
    Count removals;
    Count updates;
    Count creations;
    Count swaps;            ///< compareAndSwap
    Count comparedRemovals; ///< compareAndDelete
    qint64 expired = 0;
    qint64 watchers = 0;
};

/// Statistics: /v2/stats. Anybody may read them, also while authentication is on.
/// https://etcd.io/docs/v2.3/api/#statistics
class StatsApi final
{
public:
    explicit StatsApi(std::shared_ptr<Client> client)
        : m_client(std::move(client))
    {
    }

    /// Both ask the member at `endpoint`; empty = the endpoint in use.
    [[nodiscard]] Call<SelfStats> self(const QUrl &endpoint = {}) const;
    [[nodiscard]] Call<StoreStats> store(const QUrl &endpoint = {}) const;
    /// Finds out who the leader is, then asks that member. The request goes to a known endpoint of the
    /// leader, or else to the first address that the leader advertises.
    [[nodiscard]] Call<LeaderStats> leader() const;

private:
    std::shared_ptr<Client> m_client;
};

} // namespace etcdscope::v2
