// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/accounts.h"

#include <QByteArrayList>

#include <vector>

namespace etcdscope {

enum class KeyUse { Read, Write };

/// The answer to "may these roles do this with these keys, and why?".
struct AccessVerdict
{
    struct Reason
    {
        QByteArray role;
        KeyRange range; ///< of its permission
    };

    KeyRanges allowed;
    KeyRanges refused; ///< etcd refuses a whole request that touches one of these
    std::vector<Reason> reasons;
    QByteArray
        remedy; ///< the narrowest role that would allow the rest, but never root or guest; empty = none
};

[[nodiscard]] AccessVerdict judgeAccess(const Accounts &accounts, const QByteArrayList &roles,
                                        const KeyRange &keys, KeyUse use);

/// etcd has no rules that deny. This returns the changes that cut `denied` out of the role's permissions
/// instead. The remaining ranges are granted before the old ones go, so other keys stay allowed all the time.
[[nodiscard]] AccountChanges changesToExclude(const Accounts &accounts, const QByteArray &role,
                                              const Permission &denied);

/// Returns the changes that turn authentication on, so that root can certainly sign in with `password`.
///
/// etcd checks no password while authentication is off. It also does not tell whether root was added without
/// a password, and such a user can never get one. So root is added anew, with the roles that it had.
[[nodiscard]] AccountChanges changesToEnable(const Accounts &accounts, const QString &password);

/// Whether the range is that of all keys that start with its first key.
[[nodiscard]] inline bool isPrefixRange(const KeyRange &range)
{
    return !range.begin.isEmpty() && range == KeyRange::prefix(range.begin);
}

} // namespace etcdscope
