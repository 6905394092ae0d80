// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/access.h"

#include <memory>

namespace etcdscope {

class Channel;

/// Users and roles of etcd's v3 API.
class V3Access final : public Access
{
public:
    explicit V3Access(std::shared_ptr<Channel> channel)
        : m_channel(std::move(channel))
    {
    }

    /// Asks for the user's roles, then for the permissions of each role. A role that is removed in between
    /// counts as having no permissions. While authentication is off, every user may do everything.
    [[nodiscard]] Call<AccessRights> rightsOf(const QByteArray &user) override;
    [[nodiscard]] Call<Accounts> read(const QByteArray &user) override;
    [[nodiscard]] Call<bool> isRequired() override;
    [[nodiscard]] Call<void> change(const AccountChange &change) override;

private:
    std::shared_ptr<Channel> m_channel;
    bool m_hasAskedRights = false;
};

} // namespace etcdscope
