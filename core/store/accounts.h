// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/accessrights.h"

#include <QByteArrayList>

#include <map>
#include <vector>

namespace etcdscope {

/// The name of the user and of the role that may do everything.
inline const QByteArray rootName = QByteArrayLiteral("root");
/// In the v2 API, clients without a login have this role.
inline const QByteArray guestRole = QByteArrayLiteral("guest");

/// What a role may do with a range of keys. etcd has no permissions that deny.
struct Permission
{
    KeyRange range; ///< empty for a permission that etcd stores and ignores
    bool reads = false;
    bool writes = false;

    friend bool operator==(const Permission &, const Permission &) = default;
};

/// The range of a permission as etcd stores it. One zero byte is the first key, and as an end it stands for
/// none. etcd ignores a permission with an empty key.
[[nodiscard]] KeyRange permittedRange(const QByteArray &key, const QByteArray &end);

/// The permissions of a role, one for each range.
using PermissionList = std::vector<Permission>;

/// Adds `one`. If its range is in the list already, that permission allows what either of them allows.
void mergePermission(PermissionList &list, const Permission &one);

/// One change of users, roles or authentication.
struct AccountChange
{
    enum class Kind {
        AddUser,
        SetPassword,
        DeleteUser,
        GrantRole,
        RevokeRole,
        AddRole,
        DeleteRole,
        SetPermission, ///< replaces the permission for exactly this range; one that allows nothing is revoked
        Enable,
        Disable,
    };

    Kind kind = Kind::AddUser;
    QByteArray user = {};
    QByteArray role = {};
    Permission permission = {};
    QString password = {}; ///< a secret; empty = the new user signs in with a certificate alone
};
using AccountChanges = std::vector<AccountChange>;

/// The users and roles of one API of a cluster. A plain value.
struct Accounts
{
    bool isEnabled = false; ///< authentication is on
    bool isComplete = true; ///< otherwise the asking user is not root, and gets at most itself and its roles
    std::map<QByteArray, QByteArrayList> users; ///< with their roles, sorted
    std::map<QByteArray, PermissionList> roles;

    // These take unknown names too.
    [[nodiscard]] QByteArrayList rolesOf(const QByteArray &user) const;
    [[nodiscard]] QByteArrayList usersOf(const QByteArray &role) const;
    /// The role root may read and write all keys, whatever is stored for it.
    [[nodiscard]] const PermissionList &permissionsOf(const QByteArray &role) const;
    /// The permission for exactly this range. It allows nothing if the role has none.
    [[nodiscard]] Permission permissionOf(const QByteArray &role, const KeyRange &range) const;
    [[nodiscard]] bool mayDoAnything(const QByteArray &user) const;
    /// What these roles allow together.
    [[nodiscard]] AccessRights rightsOf(const QByteArrayList &roleNames) const;

    /// Returns the accounts as they will be when the cluster has taken the changes.
    [[nodiscard]] Accounts after(const AccountChanges &changes) const;

    friend bool operator==(const Accounts &, const Accounts &) = default;
};

} // namespace etcdscope
