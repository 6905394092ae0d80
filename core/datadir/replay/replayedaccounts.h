// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/loggedrequest.h"
#include "core/datadir/replay/replayverdict.h"
#include "core/datadir/replay/storedmessage.h"
#include "core/store/accessrights.h"
#include "core/store/accounts.h"

#include <QByteArray>
#include <QByteArrayList>

#include <map>
#include <optional>

namespace etcdscope {

class ReplayedCluster;

/// Applies requests to the users and roles in the records of a database, and says what a user may do.
class ReplayedAccounts final
{
public:
    /// Both are borrowed.
    ReplayedAccounts(BucketRecords &records, const ReplayedCluster &cluster);

    /// See LogReplay::usersWithoutPassword().
    [[nodiscard]] const QByteArrayList &usersWithoutPassword() const { return m_usersWithoutPassword; }

    /// Whether the user of the request may change users and roles.
    [[nodiscard]] bool isFromRoot(const LoggedRequest &request) const;
    /// What the request may do with keys. Nothing, if users or roles have changed since it was sent.
    [[nodiscard]] const AccessRights &rightsOf(const LoggedRequest &request);

    /// `entry` is the whole InternalRaftRequest, because a LoggedRequest leaves secrets out. Does not look at
    /// who asks. Changes nothing unless the request is allowed.
    [[nodiscard]] ReplayVerdict apply(const StoredMessage &entry);

private:
    using Change = ReplayVerdict (ReplayedAccounts::*)(const StoredMessage &);

    ReplayVerdict enable(const StoredMessage &request);
    ReplayVerdict disable(const StoredMessage &request);
    ReplayVerdict addUser(const StoredMessage &request);
    ReplayVerdict deleteUser(const StoredMessage &request);
    ReplayVerdict changePassword(const StoredMessage &request);
    ReplayVerdict grantRole(const StoredMessage &request);
    ReplayVerdict revokeRole(const StoredMessage &request);
    ReplayVerdict addRole(const StoredMessage &request);
    ReplayVerdict deleteRole(const StoredMessage &request);
    ReplayVerdict grantPermission(const StoredMessage &request);
    ReplayVerdict revokePermission(const StoredMessage &request);

    [[nodiscard]] std::optional<StoredMessage> storedAs(const QByteArray &bucket,
                                                        const QByteArray &name) const;
    ReplayVerdict storeWithPassword(StoredMessage user, const QByteArray &clear, const QByteArray &hashed);
    void storeUser(const StoredMessage &user);
    void storeRole(const StoredMessage &role);
    /// Counts a change, and returns Allowed.
    ReplayVerdict nextRevision();

    BucketRecords &m_records;
    const ReplayedCluster &m_cluster;
    Accounts m_accounts;
    quint64 m_revision = 1;
    QByteArrayList m_usersWithoutPassword;
    std::map<QByteArray, AccessRights> m_rights; // by user; filled when asked
};

} // namespace etcdscope
