// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/access/accessrules.h"

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

bool permits(const Permission &permission, KeyUse use)
{
    return use == KeyUse::Read ? permission.reads : permission.writes;
}

/// A rough measure of how much a role allows. A range counts the less, the more bytes its ends share. Writing
/// counts twice.
double breadthOf(const PermissionList &permissions)
{
    double sum = 0;
    for (const auto &[range, reads, writes] : permissions) {
        const auto shared =
            std::mismatch(range.begin.begin(), range.begin.end(), range.end.begin(), range.end.end()).first -
            range.begin.begin();
        const double width =
            range.extent == KeyRange::Extent::Single ? 1e-100 : std::pow(0.25, double(shared));
        sum += width * (reads + 2 * writes);
    }
    return sum;
}

QByteArray narrowestRole(const Accounts &accounts, const KeyRanges &keys, KeyUse use)
{
    const auto hasFirstKey = [&](const Permission &one) {
        return permits(one, use) && one.range.contains(keys.front().begin);
    };
    QByteArray best;
    for (const auto &[role, permissions] : accounts.roles) {
        if (role == rootName || role == guestRole || std::ranges::none_of(permissions, hasFirstKey))
            continue;
        const AccessRights rights = accounts.rightsOf({role});
        if (keys.minus(use == KeyUse::Read ? rights.readable : rights.writable).isEmpty() &&
            (best.isEmpty() || breadthOf(permissions) < breadthOf(accounts.permissionsOf(best))))
            best = role;
    }
    return best;
}

} // namespace

AccessVerdict judgeAccess(const Accounts &accounts, const QByteArrayList &roles, const KeyRange &keys,
                          KeyUse use)
{
    const KeyRanges asked(keys);
    AccessVerdict verdict;
    std::vector<KeyRange> ranges;
    for (const QByteArray &role : roles) {
        for (const Permission &one : accounts.permissionsOf(role)) {
            if (!permits(one, use) || asked.within(one.range).isEmpty())
                continue;
            verdict.reasons.push_back({role, one.range});
            ranges.push_back(one.range);
        }
    }
    const auto coversPart = [&keys](const AccessVerdict::Reason &one) {
        return !KeyRanges(one.range).covers(keys);
    };
    if (!std::ranges::all_of(verdict.reasons, coversPart))
        std::erase_if(verdict.reasons, coversPart);
    verdict.allowed = KeyRanges(std::move(ranges)).within(keys);
    verdict.refused = asked.minus(verdict.allowed);
    if (!verdict.refused.isEmpty())
        verdict.remedy = narrowestRole(accounts, verdict.refused, use);
    return verdict;
}

AccountChanges changesToExclude(const Accounts &accounts, const QByteArray &role, const Permission &denied)
{
    PermissionList wanted;
    PermissionList narrowed;
    for (const Permission &one : accounts.permissionsOf(role)) {
        const Permission left{one.range, one.reads && !denied.reads, one.writes && !denied.writes};
        if (left == one || KeyRanges(one.range).within(denied.range).isEmpty())
            continue;
        for (const KeyRange &rest : KeyRanges(one.range).minus(denied.range)) {
            mergePermission(wanted, accounts.permissionOf(role, rest));
            mergePermission(wanted, {rest, one.reads, one.writes});
        }
        narrowed.push_back(left);
    }
    wanted.insert(wanted.end(), narrowed.begin(), narrowed.end());
    AccountChanges changes;
    for (const Permission &one : wanted)
        changes.push_back({.kind = AccountChange::Kind::SetPermission, .role = role, .permission = one});
    return changes;
}

AccountChanges changesToEnable(const Accounts &accounts, const QString &password)
{
    using enum AccountChange::Kind;
    AccountChanges changes;
    if (accounts.users.contains(rootName))
        changes.push_back({DeleteUser, rootName});
    changes.push_back({.kind = AddUser, .user = rootName, .password = password});
    changes.push_back({GrantRole, rootName, rootName});
    for (const QByteArray &role : accounts.rolesOf(rootName)) {
        if (role != rootName)
            changes.push_back({GrantRole, rootName, role});
    }
    changes.push_back({Enable});
    return changes;
}

} // namespace etcdscope
