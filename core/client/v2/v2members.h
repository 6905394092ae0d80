// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"
#include "core/store/members.h"

#include <memory>

namespace etcdscope {

/// The members as the v2 API lists them. The v2 API has no learners. While authentication is on, anybody may
/// read, and changes need root. https://etcd.io/docs/v2.3/members_api/
class V2Members final : public Members
{
public:
    explicit V2Members(std::shared_ptr<v2::Client> client)
        : m_client(std::move(client))
    {
    }

    [[nodiscard]] Call<std::vector<Member>> list(const QUrl &endpoint = {}) override;
    [[nodiscard]] Call<void> change(const MemberChange &change, const QUrl &endpoint) override;

private:
    const std::shared_ptr<v2::Client> m_client;
};

} // namespace etcdscope
