// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/replay/replayverdict.h"
#include "core/analysis/datadir/replay/storedmessage.h"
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
    ReplayedAccounts(BucketRecords &records, const ReplayedCluster &cluster);

    /// See LogReplay::usersWithoutPassword().
    [[nodiscard]] const QByteArrayList &usersWithoutPassword() const { return m_usersWithoutPassword; }

    /// Whether the request's user has the role root, or authentication is off.
    [[nodiscard]] bool isFromRoot(const LoggedRequest &request) const;
    /// The key ranges that the request may read and write. It gets no rights at all if users or roles changed
    /// after it was sent.
    [[nodiscard]] const AccessRights &rightsOf(const LoggedRequest &request);

    /// Applies a change of users or roles, without checking the sender's rights. Changes nothing unless it
    /// returns Allowed. `entry` is the whole InternalRaftRequest, because a LoggedRequest has no passwords.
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

    [[nodiscard]] std::optional<StoredMessage> readRecord(const QByteArray &bucket,
                                                          const QByteArray &name) const;
    ReplayVerdict storeWithPassword(StoredMessage user, const QByteArray &clear, const QByteArray &hashed);
    void storeUser(const StoredMessage &user);
    void storeRole(const StoredMessage &role);
    ReplayVerdict incrementAuthRevision();

    BucketRecords &m_records;
    const ReplayedCluster &m_cluster;
    Accounts m_accounts;
    quint64 m_revision = 1;
    QByteArrayList m_usersWithoutPassword;
    std::map<QByteArray, AccessRights> m_rights; // a cache for rightsOf(), by user name
};

} // namespace etcdscope
