// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"
#include "core/store/access.h"

#include <QJsonObject>
#include <QObject>

#include <memory>

namespace etcdscope {

/// Users and roles of etcd's v2 API, since etcd 2.1. They are apart from those of the v3 API. While
/// authentication is on, nearly everything needs the user root. Passwords are never logged and never part of
/// an error. https://etcd.io/docs/v2.3/auth_api/
class V2Access final : public Access
{
public:
    explicit V2Access(std::shared_ptr<v2::Client> client)
        : m_client(std::move(client))
    {
    }

    [[nodiscard]] Call<AccessRights> rightsOf(const QByteArray &) override { return {}; }
    [[nodiscard]] Call<Accounts> read(const QByteArray &user) override;
    [[nodiscard]] Call<bool> isRequired() override;
    [[nodiscard]] Call<void> change(const AccountChange &change) override;

    /// Adds the users or roles that an answer lists. Servers before 2.3 list only their names.
    static void takeListed(Accounts &accounts, const QJsonObject &answer);

private:
    [[nodiscard]] Call<void> addUser(const QString &name, const QString &password);
    [[nodiscard]] Call<void> setPermission(const QString &name, const QJsonObject &role,
                                           const Permission &wanted);

    const std::shared_ptr<v2::Client> m_client;
    QObject m_context; // for running calls
};

} // namespace etcdscope
