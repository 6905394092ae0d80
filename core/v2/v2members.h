// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"
#include "core/v2/membersapi.h"

#include <memory>

namespace etcdscope {

/// The members as the v2 API lists them. The v2 API has no learners.
class V2Members final : public Members
{
public:
    explicit V2Members(std::shared_ptr<v2::Client> client)
        : m_members(std::move(client))
    {
    }

    [[nodiscard]] Call<std::vector<Member>> list(const QUrl &endpoint = {}) override;
    [[nodiscard]] Call<void> change(const MemberChange &change, const QUrl &endpoint) override;

private:
    const v2::MembersApi m_members;
};

} // namespace etcdscope
