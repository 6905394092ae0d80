// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/v2/client.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope::v2 {

/// Patterns of keys that a role may read or write. A pattern is an exact path, or a prefix that ends in '*'.
struct Permissions
{
    QStringList read;
    QStringList write;

    bool operator==(const Permissions &) const = default;
};

struct Role
{
    QString name;
    Permissions permissions;
};

struct User
{
    QString name;
    QStringList roles; ///< empty from servers before 2.3, which list only names
};

/// Users and roles: /v2/auth, since etcd 2.1. While authentication is on, nearly everything needs the user
/// root. Passwords are never logged and never part of an error. https://etcd.io/docs/v2.3/auth_api/
class AuthApi final
{
public:
    explicit AuthApi(std::shared_ptr<Client> client)
        : m_client(std::move(client))
    {
    }

    /// Needs no credentials.
    [[nodiscard]] Call<bool> isEnabled() const;
    /// Conflict when there is no user "root", and when authentication is already on or off as wanted.
    [[nodiscard]] Call<void> setEnabled(bool enabled) const;

    [[nodiscard]] Call<std::vector<User>> users() const;
    /// AlreadyExists when the user exists. This is checked first, because etcd would change the existing
    /// user's password.
    [[nodiscard]] Call<void> createUser(const QString &name, const QString &password,
                                        const QStringList &roles = {}) const;
    [[nodiscard]] Call<void> setPassword(const QString &name, const QString &password) const;
    /// Conflict when the user already has one of the roles. etcd does not check whether the roles exist.
    [[nodiscard]] Call<void> grantRoles(const QString &name, const QStringList &roles) const;
    /// Conflict when the user does not have one of the roles.
    [[nodiscard]] Call<void> revokeRoles(const QString &name, const QStringList &roles) const;
    [[nodiscard]] Call<void> removeUser(const QString &name) const;

    [[nodiscard]] Call<std::vector<Role>> roles() const;
    [[nodiscard]] Call<Role> role(const QString &name) const;
    [[nodiscard]] Call<void> createRole(const QString &name, const Permissions &permissions = {}) const;
    [[nodiscard]] Call<void> grant(const QString &role, const Permissions &permissions) const;
    /// Permissions that the role does not have are ignored.
    [[nodiscard]] Call<void> revoke(const QString &role, const Permissions &permissions) const;
    [[nodiscard]] Call<void> removeRole(const QString &name) const;

    // Parse the answers of all versions of etcd.
    [[nodiscard]] static std::vector<User> usersOf(const QJsonObject &object);
    [[nodiscard]] static std::vector<Role> rolesOf(const QJsonObject &object);

private:
    std::shared_ptr<Client> m_client;
};

} // namespace etcdscope::v2
