// SPDX-License-Identifier: Apache-2.0
#include "core/store/accounts.h"

#include <algorithm>

namespace etcdscope {

namespace {

void replacePermission(PermissionList &list, const Permission &wanted)
{
    const auto same = std::ranges::find(list, wanted.range, &Permission::range);
    const auto place = same == list.end() ? same : list.erase(same);
    if (wanted.reads || wanted.writes)
        list.insert(place, wanted);
}

} // namespace

KeyRange permittedRange(const QByteArray &key, const QByteArray &end)
{
    const QByteArray zero(1, '\0');
    if (key.isEmpty())
        return KeyRange::span({}, {});
    if (end.isEmpty())
        return KeyRange::single(key);
    const QByteArray begin = key == zero ? QByteArray() : key;
    return end == zero ? KeyRange::from(begin) : KeyRange::span(begin, end);
}

void mergePermission(PermissionList &list, const Permission &one)
{
    const auto same = std::ranges::find(list, one.range, &Permission::range);
    if (same == list.end())
        return list.push_back(one);
    same->reads |= one.reads;
    same->writes |= one.writes;
}

QByteArrayList Accounts::rolesOf(const QByteArray &user) const
{
    const auto found = users.find(user);
    return found == users.end() ? QByteArrayList() : found->second;
}

QByteArrayList Accounts::usersOf(const QByteArray &role) const
{
    QByteArrayList names;
    for (const auto &[user, held] : users) {
        if (held.contains(role))
            names += user;
    }
    return names;
}

const PermissionList &Accounts::permissionsOf(const QByteArray &role) const
{
    static const PermissionList nothing;
    static const PermissionList everything{{KeyRange::all(), true, true}};
    const auto found = roles.find(role);
    return role == rootName ? everything : found == roles.end() ? nothing : found->second;
}

Permission Accounts::permissionOf(const QByteArray &role, const KeyRange &range) const
{
    const PermissionList &list = permissionsOf(role);
    const auto found = std::ranges::find(list, range, &Permission::range);
    return found == list.end() ? Permission{range} : *found;
}

bool Accounts::mayDoAnything(const QByteArray &user) const
{
    return std::ranges::any_of(rolesOf(user),
                               [this](const QByteArray &role) { return !permissionsOf(role).empty(); });
}

AccessRights Accounts::rightsOf(const QByteArrayList &roleNames) const
{
    std::vector<KeyRange> readable;
    std::vector<KeyRange> writable;
    for (const QByteArray &role : roleNames) {
        for (const Permission &one : permissionsOf(role)) {
            if (one.reads)
                readable.push_back(one.range);
            if (one.writes)
                writable.push_back(one.range);
        }
    }
    return {KeyRanges(std::move(readable)), KeyRanges(std::move(writable)), roleNames.contains(rootName)};
}

Accounts Accounts::after(const AccountChanges &changes) const
{
    using enum AccountChange::Kind;
    Accounts next = *this;
    for (const AccountChange &change : changes) {
        switch (change.kind) {
        case AddUser:
        case SetPassword:
            next.users.try_emplace(change.user);
            break;
        case DeleteUser:
            next.users.erase(change.user);
            break;
        case GrantRole:
            if (QByteArrayList &held = next.users[change.user]; !held.contains(change.role))
                held.insert(std::lower_bound(held.cbegin(), held.cend(), change.role), change.role);
            break;
        case RevokeRole:
            next.users[change.user].removeAll(change.role);
            break;
        case AddRole:
            next.roles.try_emplace(change.role);
            break;
        case DeleteRole:
            next.roles.erase(change.role);
            for (auto &[user, held] : next.users)
                held.removeAll(change.role);
            break;
        case SetPermission:
            replacePermission(next.roles[change.role], change.permission);
            break;
        case Enable:
        case Disable:
            next.isEnabled = change.kind == Enable;
        }
    }
    return next;
}

} // namespace etcdscope
