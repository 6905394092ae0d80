// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/maintenance.h"
#include "core/v2/client.h"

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
    std::shared_ptr<v2::Client> m_client;
    QObject m_context; // for running calls
};

} // namespace etcdscope
