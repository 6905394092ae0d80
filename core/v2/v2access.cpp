// SPDX-License-Identifier: Apache-2.0
#include "core/v2/v2access.h"

#include "core/base/chained.h"
#include "core/base/foreachcall.h"

#include <QByteArrayList>
#include <QStringList>

#include <functional>
#include <vector>

namespace etcdscope {

namespace {

/// Only a star at the end is a wildcard, and nothing can be escaped.
KeyRange rangeOfPattern(const QString &pattern)
{
    const QByteArray bytes = pattern.toUtf8();
    return bytes == "/*"         ? KeyRange::all()
           : bytes.endsWith('*') ? KeyRange::prefix(bytes.chopped(1))
                                 : KeyRange::single(bytes);
}

QString patternOfRange(const KeyRange &range)
{
    const QString key = QString::fromUtf8(range.begin.isEmpty() ? "/" : range.begin);
    return range.extent == KeyRange::Extent::Single ? key : key + u'*';
}

void takeUsers(Accounts &accounts, const std::vector<v2::User> &users)
{
    for (const v2::User &user : users) {
        QByteArrayList &held = accounts.users[user.name.toUtf8()];
        for (const QString &role : user.roles)
            held += role.toUtf8();
        std::sort(held.begin(), held.end());
    }
}

void takeRoles(Accounts &accounts, const std::vector<v2::Role> &roles)
{
    for (const v2::Role &role : roles) {
        PermissionList &list = accounts.roles[role.name.toUtf8()];
        for (const QString &pattern : role.permissions.read)
            mergePermission(list, {.range = rangeOfPattern(pattern), .reads = true});
        for (const QString &pattern : role.permissions.write)
            mergePermission(list, {.range = rangeOfPattern(pattern), .writes = true});
    }
}

} // namespace

Call<Accounts> V2Access::read(const QByteArray &)
{
    const auto accounts = std::make_shared<Accounts>();
    const auto readState = [this, accounts] {
        return withoutValue(m_auth.isEnabled(), [accounts](bool isOn) { accounts->isEnabled = isOn; });
    };
    const auto readUsers = [this, accounts] {
        return withoutValue(m_auth.users(), [accounts](const auto &users) { takeUsers(*accounts, users); });
    };
    const auto readRoles = [this, accounts] {
        return withoutValue(m_auth.roles(), [accounts](const auto &roles) { takeRoles(*accounts, roles); });
    };
    return inSequence(&m_context, {readState, readUsers, readRoles})
        .transform([accounts](const Result<void> &read) -> Result<Accounts> {
            if (!read && !(accounts->isEnabled && read.error().httpStatus == 401))
                return read.error();
            accounts->isComplete = read.ok();
            return std::move(*accounts);
        });
}

/// etcd refuses a pattern that the role has already, and a request that changes nothing.
Call<void> V2Access::setPermission(const v2::Role &role, const Permission &wanted)
{
    v2::Permissions granted;
    v2::Permissions revoked;
    for (const auto &[list, isWanted] :
         {std::pair{&v2::Permissions::read, wanted.reads}, {&v2::Permissions::write, wanted.writes}}) {
        QStringList same = role.permissions.*list;
        same.removeIf([&wanted](const QString &pattern) { return rangeOfPattern(pattern) != wanted.range; });
        if (!isWanted)
            revoked.*list = same;
        else if (same.isEmpty())
            granted.*list += patternOfRange(wanted.range);
    }
    std::vector<std::function<Call<void>()>> steps;
    if (granted != v2::Permissions())
        steps.emplace_back([this, role, granted] { return m_auth.grant(role.name, granted); });
    if (revoked != v2::Permissions())
        steps.emplace_back([this, role, revoked] { return m_auth.revoke(role.name, revoked); });
    return inSequence(&m_context, steps);
}

Call<void> V2Access::change(const AccountChange &change)
{
    using enum AccountChange::Kind;
    const QString user = QString::fromUtf8(change.user);
    const QString role = QString::fromUtf8(change.role);
    switch (change.kind) {
    case AddUser:
        return m_auth.createUser(user, change.password);
    case SetPassword:
        return m_auth.setPassword(user, change.password);
    case DeleteUser:
        return m_auth.removeUser(user);
    case GrantRole: // the user root always has the role root
        return change.user == rootName && change.role == rootName ? answered<void>({})
                                                                  : m_auth.grantRoles(user, {role});
    case RevokeRole:
        return m_auth.revokeRoles(user, {role});
    case AddRole:
        return m_auth.createRole(role);
    case DeleteRole:
        return m_auth.removeRole(role);
    case SetPermission:
        if (rangeOfPattern(patternOfRange(change.permission.range)) != change.permission.range)
            return answered<void>(Error{.kind = ErrorKind::Unsupported});
        return chained<void>(m_auth.role(role), &m_context, [this, change](const Result<v2::Role> &now) {
            return now ? setPermission(*now, change.permission) : answered<void>(now.error());
        });
    case Enable:
    case Disable:
        break;
    }
    return m_auth.setEnabled(change.kind == Enable);
}

} // namespace etcdscope
