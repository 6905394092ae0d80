// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"
#include "core/store/maintenance.h"

#include <QHash>
#include <QObject>

#include <memory>

namespace etcdscope {

/// Maintenance of a cluster, as far as the v2 API has any.
class V2Maintenance final : public Maintenance
{
public:
    explicit V2Maintenance(std::shared_ptr<v2::Client> client)
        : m_client(std::move(client))
    {
    }

    /// Returns version, member, leader and index. What the server does not report stays empty. Needs no
    /// permissions.
    [[nodiscard]] Call<MemberStatus> status(const QUrl &endpoint = {}) override;
    [[nodiscard]] Call<MemberStatus> probe(const QUrl &endpoint) override;
    [[nodiscard]] Call<void> probeRead(const QUrl &endpoint) override;
    [[nodiscard]] Call<Statistics> statistics(const QUrl &endpoint) override;
    [[nodiscard]] Call<Position> compact(Position position, bool physical) override;

private:
    /// What an address last said in probe().
    struct Progress
    {
        quint64 clusterId = 0;
        qint64 index = 0;
        qint64 time = 0;
        qint64 target = 0; ///< the index that probeRead() waits for; 0 = none
    };

    std::shared_ptr<v2::Client> m_client;
    const std::shared_ptr<QHash<QUrl, Progress>> m_members = std::make_shared<QHash<QUrl, Progress>>();
    QObject m_context; // for running calls
};

} // namespace etcdscope
