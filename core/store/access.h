// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/accounts.h"

#include <QByteArray>

namespace etcdscope {

/// The users of a cluster and what they may do.
class Access
{
public:
    virtual ~Access() = default;

    /// Returns what `user` may do with keys, by all of its roles. Every user may ask this about itself.
    /// The call is inactive if the API does not tell. Adds entries to the raft log, see Link::askRights().
    [[nodiscard]] virtual Call<AccessRights> rightsOf(const QByteArray &user) = 0;
    /// Reads all users and roles, or what `user`, who asks, may know of them. In the v3 API each user and
    /// each role costs an entry in the raft log.
    [[nodiscard]] virtual Call<Accounts> read(const QByteArray &user) = 0;
    /// Whether a client has to be a user to read keys. Adds nothing to the raft log, needs no quorum, and
    /// tries no password. A client certificate may pass for a user, so with one, false proves nothing.
    [[nodiscard]] virtual Call<bool> isRequired()
    {
        return answered<bool>(Error{.kind = ErrorKind::Unsupported});
    }
    /// Sends the change once. The v2 API has no users without a password, and no ranges but keys and
    /// prefixes.
    [[nodiscard]] virtual Call<void> change(const AccountChange &change) = 0;
};

} // namespace etcdscope
