// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/access.h"
#include "core/v2/authapi.h"

#include <QObject>

#include <memory>

namespace etcdscope {

/// Users and roles of etcd's v2 API. They are apart from those of the v3 API.
class V2Access final : public Access
{
public:
    explicit V2Access(std::shared_ptr<v2::Client> client)
        : m_auth(std::move(client))
    {
    }

    [[nodiscard]] Call<AccessRights> rightsOf(const QByteArray &) override { return {}; }
    [[nodiscard]] Call<Accounts> read(const QByteArray &user) override;
    [[nodiscard]] Call<bool> isRequired() override { return m_auth.isEnabled(); }
    [[nodiscard]] Call<void> change(const AccountChange &change) override;

private:
    [[nodiscard]] Call<void> setPermission(const v2::Role &role, const Permission &wanted);

    v2::AuthApi m_auth;
    QObject m_context; // for running calls
};

} // namespace etcdscope
