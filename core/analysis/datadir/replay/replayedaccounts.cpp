// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/replayedaccounts.h"

#include "core/analysis/datadir/replay/replayedcluster.h"
#include "core/client/snapshot/storedrecords.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

// The field numbers of authpb.User, authpb.Role and authpb.Permission.
namespace authpb {
constexpr quint32 name = 1;
constexpr quint32 password = 2;
constexpr quint32 roles = 3;
constexpr quint32 options = 4;
constexpr quint32 permissions = 2;
constexpr quint32 key = 2;
constexpr quint32 rangeEnd = 3;
} // namespace authpb

std::pair<QByteArray, QByteArray> rangeOfPermission(const QByteArray &message)
{
    const StoredMessage permission = StoredMessage::read(message).value_or(StoredMessage());
    return {permission.bytes(authpb::key), permission.bytes(authpb::rangeEnd)};
}

} // namespace

ReplayedAccounts::ReplayedAccounts(BucketRecords &records, const ReplayedCluster &cluster)
    : m_records(records)
    , m_cluster(cluster)
{
    const QByteArray *const enabled = recordIn(records, "auth", "authEnabled");
    m_accounts.isEnabled = enabled && enabled->startsWith('\1');
    if (const QByteArray *const revision = recordIn(records, "auth", "authRevision");
        revision && revision->size() == 8)
        m_revision = std::max<quint64>(1, qFromBigEndian<quint64>(revision->constData()));
    for (const auto &[name, user] : records["authUsers"])
        m_accounts.users[name] = stored::rolesOfUser(user).value_or(QByteArrayList());
    m_accounts.roles.try_emplace(rootName); // the role root can be granted without being created
    for (const auto &[name, role] : records["authRoles"])
        m_accounts.roles[name] = stored::permissionsOfRole(role).value_or(PermissionList());
}

bool ReplayedAccounts::isFromRoot(const LoggedRequest &request) const
{
    return !m_accounts.isEnabled || m_accounts.rolesOf(request.user).contains(rootName);
}

const AccessRights &ReplayedAccounts::rightsOf(const LoggedRequest &request)
{
    static const AccessRights everything{.readable = {}, .writable = {}, .everything = true};
    static const AccessRights nothing;
    if (!m_accounts.isEnabled)
        return everything;
    if (quint64(request.authRevision) < m_revision || !m_accounts.users.contains(request.user))
        return nothing;
    const auto [rights, isNew] = m_rights.try_emplace(request.user);
    if (isNew)
        rights->second = m_accounts.rightsOf(m_accounts.rolesOf(request.user));
    return rights->second;
}

ReplayVerdict ReplayedAccounts::apply(const StoredMessage &entry)
{
    static constexpr std::array<std::pair<quint32, Change>, 11> changes{{
        {1000, &ReplayedAccounts::enable},
        {1011, &ReplayedAccounts::disable},
        {1100, &ReplayedAccounts::addUser},
        {1101, &ReplayedAccounts::deleteUser},
        {1103, &ReplayedAccounts::changePassword},
        {1104, &ReplayedAccounts::grantRole},
        {1105, &ReplayedAccounts::revokeRole},
        {1200, &ReplayedAccounts::addRole},
        {1201, &ReplayedAccounts::deleteRole},
        {1203, &ReplayedAccounts::grantPermission},
        {1204, &ReplayedAccounts::revokePermission},
    }};
    for (const auto &[field, change] : changes) {
        if (!entry.hasItems(field))
            continue;
        const std::optional<StoredMessage> request = StoredMessage::read(entry.bytes(field));
        return request ? (this->*change)(*request) : ReplayVerdict::DependsOnServer;
    }
    return ReplayVerdict::Allowed; // the other auth requests change nothing
}

std::optional<StoredMessage> ReplayedAccounts::readRecord(const QByteArray &bucket,
                                                          const QByteArray &name) const
{
    const QByteArray *const record = recordIn(m_records, bucket, name);
    return record ? StoredMessage::read(*record) : std::nullopt;
}

void ReplayedAccounts::storeUser(const StoredMessage &user)
{
    m_records["authUsers"][user.bytes(authpb::name)] = user.serialized();
    m_accounts.users[user.bytes(authpb::name)] = user.items(authpb::roles);
}

void ReplayedAccounts::storeRole(const StoredMessage &role)
{
    const QByteArray &record = m_records["authRoles"][role.bytes(authpb::name)] = role.serialized();
    m_accounts.roles[role.bytes(authpb::name)] = stored::permissionsOfRole(record).value_or(PermissionList());
}

ReplayVerdict ReplayedAccounts::incrementAuthRevision()
{
    m_records["auth"]["authRevision"] = storedNumber(qint64(++m_revision));
    m_rights.clear();
    return ReplayVerdict::Allowed;
}

ReplayVerdict ReplayedAccounts::enable(const StoredMessage &)
{
    if (!m_accounts.rolesOf(rootName).contains(rootName))
        return ReplayVerdict::Refused;
    m_accounts.isEnabled = true;
    m_records["auth"]["authEnabled"] = QByteArray(1, '\1');
    return ReplayVerdict::Allowed; // etcd does not raise the auth revision here
}

ReplayVerdict ReplayedAccounts::disable(const StoredMessage &)
{
    if (!std::exchange(m_accounts.isEnabled, false))
        return ReplayVerdict::Allowed;
    m_records["auth"]["authEnabled"] = QByteArray(1, '\0');
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::storeWithPassword(StoredMessage user, const QByteArray &clear,
                                                  const QByteArray &hashed)
{
    // Newer bcrypt libraries reject a longer password, and older ones truncate it.
    constexpr qsizetype longestForBcrypt = 72;
    const bool wantsPassword =
        StoredMessage::read(user.bytes(authpb::options)).value_or(StoredMessage()).number(1) == 0;
    const auto hash = QByteArray::fromBase64Encoding(hashed, QByteArray::AbortOnBase64DecodingErrors);
    if (wantsPassword && !hash)
        return ReplayVerdict::Refused;
    if (wantsPassword && hashed.isEmpty() && clear.size() > longestForBcrypt)
        return ReplayVerdict::DependsOnServer;
    m_usersWithoutPassword.removeOne(user.bytes(authpb::name));
    if (wantsPassword && hashed.isEmpty())
        m_usersWithoutPassword += user.bytes(authpb::name);
    storeUser(user.setBytes(authpb::password, wantsPassword ? *hash : QByteArray()));
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::addUser(const StoredMessage &request)
{
    const QByteArray name = request.bytes(1);
    if (name.isEmpty() || m_accounts.users.contains(name))
        return ReplayVerdict::Refused;
    return storeWithPassword(
        StoredMessage().setBytes(authpb::name, name).setItems(authpb::options, {request.bytes(3)}),
        request.bytes(2), request.bytes(4));
}

ReplayVerdict ReplayedAccounts::deleteUser(const StoredMessage &request)
{
    const QByteArray name = request.bytes(1);
    if ((m_accounts.isEnabled && name == rootName) || m_accounts.users.erase(name) == 0)
        return ReplayVerdict::Refused;
    m_records["authUsers"].erase(name);
    m_usersWithoutPassword.removeOne(name);
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::changePassword(const StoredMessage &request)
{
    const std::optional<StoredMessage> user = readRecord("authUsers", request.bytes(1));
    return user ? storeWithPassword(*user, request.bytes(2), request.bytes(3)) : ReplayVerdict::Refused;
}

ReplayVerdict ReplayedAccounts::grantRole(const StoredMessage &request)
{
    std::optional<StoredMessage> user = readRecord("authUsers", request.bytes(1));
    const QByteArray role = request.bytes(2);
    if (!user || !m_accounts.roles.contains(role))
        return ReplayVerdict::Refused;
    QByteArrayList roles = user->items(authpb::roles);
    if (roles.contains(role))
        return ReplayVerdict::Allowed;
    roles += role;
    std::sort(roles.begin(), roles.end());
    storeUser(user->setItems(authpb::roles, roles));
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::revokeRole(const StoredMessage &request)
{
    std::optional<StoredMessage> user = readRecord("authUsers", request.bytes(1));
    const QByteArray role = request.bytes(2);
    QByteArrayList roles = user ? user->items(authpb::roles) : QByteArrayList();
    if ((m_accounts.isEnabled && request.bytes(1) == rootName && role == rootName) ||
        roles.removeAll(role) == 0)
        return ReplayVerdict::Refused;
    storeUser(user->setItems(authpb::roles, roles));
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::addRole(const StoredMessage &request)
{
    const QByteArray name = request.bytes(1);
    if (name.isEmpty() || recordIn(m_records, "authRoles", name))
        return ReplayVerdict::Refused;
    storeRole(StoredMessage().setBytes(authpb::name, name));
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::deleteRole(const StoredMessage &request)
{
    const QByteArray role = request.bytes(1);
    if ((m_accounts.isEnabled && role == rootName) || m_records["authRoles"].erase(role) == 0)
        return ReplayVerdict::Refused;
    m_accounts.roles.erase(role);
    m_accounts.roles.try_emplace(rootName);
    for (const QByteArray &name : m_accounts.usersOf(role)) {
        if (std::optional<StoredMessage> user = readRecord("authUsers", name)) {
            QByteArrayList roles = user->items(authpb::roles);
            roles.removeAll(role);
            storeUser(user->setItems(authpb::roles, roles));
        }
    }
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::grantPermission(const StoredMessage &request)
{
    std::optional<StoredMessage> role = readRecord("authRoles", request.bytes(1));
    const std::optional<StoredMessage> permission = StoredMessage::read(request.bytes(2));
    if (!role || !permission || !request.hasItems(2))
        return ReplayVerdict::Refused;
    const QByteArray granted = permission->serialized();
    const std::pair<QByteArray, QByteArray> range = rangeOfPermission(granted);
    if (range.first.isEmpty() ||
        requestedRange(range.first, range.second).isEmpty()) // etcd before 3.6 may accept an empty range
        return m_cluster.isAtLeast(6) ? ReplayVerdict::Refused : ReplayVerdict::DependsOnServer;

    // etcd checks only the first permission with this key for a duplicate, so a range can appear twice.
    QByteArrayList all = role->items(authpb::permissions);
    qsizetype at = 0;
    while (at < all.size() && rangeOfPermission(all[at]).first < range.first)
        ++at;
    if (at < all.size() && rangeOfPermission(all[at]) == range) {
        all[at] = granted;
    } else {
        while (at < all.size() && rangeOfPermission(all[at]).first == range.first)
            ++at;
        all.insert(at, granted);
    }
    storeRole(role->setItems(authpb::permissions, all));
    return incrementAuthRevision();
}

ReplayVerdict ReplayedAccounts::revokePermission(const StoredMessage &request)
{
    std::optional<StoredMessage> role = readRecord("authRoles", request.bytes(1));
    QByteArrayList all = role ? role->items(authpb::permissions) : QByteArrayList();
    const std::pair range(request.bytes(2), request.bytes(3));
    if (all.removeIf([&range](const QByteArray &one) { return rangeOfPermission(one) == range; }) == 0)
        return ReplayVerdict::Refused;
    storeRole(role->setItems(authpb::permissions, all));
    return incrementAuthRevision();
}

} // namespace etcdscope
