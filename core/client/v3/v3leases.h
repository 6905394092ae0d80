// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leases.h"

#include <memory>
#include <set>
#include <vector>

namespace etcdscope {

class CallPermit;
class Channel;

/// Leases of etcd's v3 API. If the answer to a grant or a revocation is lost, the lease is read.
class V3Leases final : public Leases
{
    Q_OBJECT

public:
    explicit V3Leases(std::shared_ptr<Channel> channel)
        : m_channel(std::move(channel))
    {
    }

    [[nodiscard]] Call<LeaseState> grant(qint64 seconds, qint64 id = 0) override;
    [[nodiscard]] Call<qint64> revoke(qint64 id) override { return revoke(id, nullptr); }
    /// With a permit for the lease, this also works in a read-only session.
    [[nodiscard]] Call<qint64> revoke(qint64 id, std::shared_ptr<const CallPermit> permit);
    [[nodiscard]] Call<LeaseState> state(qint64 id, bool withKeys) override;
    [[nodiscard]] Call<std::vector<qint64>> list() override;
    [[nodiscard]] Call<LeaseState> renew(qint64 id) override;
    [[nodiscard]] std::unique_ptr<LeaseKeepAlive> keepAlive(qint64 id) override;
    [[nodiscard]] bool isKeptAlive(qint64 id) const override { return m_keptAlive.contains(id); }

    [[nodiscard]] Channel &channel() const { return *m_channel; }

private:
    friend class V3KeepAlive;

    std::shared_ptr<Channel> m_channel;
    std::multiset<qint64> m_keptAlive; // once for each V3KeepAlive
};

/// Limits a number of seconds from a server to what etcd can grant, so that it can be counted in
/// milliseconds.
[[nodiscard]] qint64 boundedSeconds(qint64 seconds);

} // namespace etcdscope
