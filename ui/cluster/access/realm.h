// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/access/accountbook.h"
#include "core/connections/session/session.h"
#include "ui/workspace/writetarget.h"

#include <QByteArrayList>

namespace etcdscope {

/// The users and roles of one API of a session, with what the Access workspace needs to show and change them.
struct Realm
{
    /// Both are borrowed. The link has Access.
    Realm(Session &session, Link &link)
        : session(session)
        , link(link)
        , book(*link.access(), [&session] { return session.user(); })
        , target(session, nullptr, link.api())
    {
    }

    [[nodiscard]] const Accounts &accounts() const { return book.accounts(); }
    [[nodiscard]] bool isV3() const { return link.api() == Api::V3; }
    [[nodiscard]] char separator() const { return link.keys().index().separator(); }

    Session &session;
    Link &link;
    AccountBook book;
    WriteTarget target;
};

/// A user or a role.
struct Account
{
    QByteArray name; ///< empty = none
    bool isRole = false;

    /// The roles that decide what it may do.
    [[nodiscard]] QByteArrayList rolesIn(const Accounts &accounts) const
    {
        return isRole ? QByteArrayList{name} : accounts.rolesOf(name);
    }
    [[nodiscard]] bool isIn(const Accounts &accounts) const
    {
        return isRole ? accounts.roles.contains(name) : accounts.users.contains(name);
    }

    friend bool operator==(const Account &, const Account &) = default;
};

} // namespace etcdscope
