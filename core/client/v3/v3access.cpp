// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3access.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/rpc/channel.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/olderservers.h"

#include <QByteArrayList>

#include <functional>
#include <set>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using SharedAccounts = std::shared_ptr<Accounts>;

KeyRange rangeOf(const authpb::Permission &permission)
{
    return permittedRange(QByteArray::fromStdString(permission.key()),
                          QByteArray::fromStdString(permission.range_end()));
}

authpb::Permission permissionMessage(const Permission &permission)
{
    const std::string zero(1, '\0');
    const KeyRange &range = permission.range;
    authpb::Permission message;
    message.set_key(range.begin.isEmpty() ? zero : range.begin.toStdString());
    message.set_range_end(range.extent == KeyRange::Extent::OpenEnd ? zero : range.end.toStdString());
    message.set_permtype(!permission.writes ? authpb::Permission::READ
                         : permission.reads ? authpb::Permission::READWRITE
                                            : authpb::Permission::WRITE);
    return message;
}

template<class Request> Request withName(const QByteArray &name)
{
    Request request;
    request.set_name(name.toStdString());
    return request;
}

template<class Request> Request withRole(const QByteArray &role, Request request = {})
{
    request.set_role(role.toStdString());
    return request;
}

QByteArrayList sortedNames(const google::protobuf::RepeatedPtrField<std::string> &listed)
{
    QByteArrayList names;
    for (const std::string &name : listed)
        names += QByteArray::fromStdString(name);
    std::sort(names.begin(), names.end());
    return names;
}

/// Reads of users and roles go through raft. They are made only for a login and for the Access page.
template<class Reply>
Call<Reply> askAuth(Channel &channel, const Method &method, const google::protobuf::Message &request)
{
    CallOptions options;
    options.isAutomatic = true;
    options.origin = CallOrigin::User;
    return channel.call<Reply>(method, request, options);
}

/// `subject` is for the log.
Call<void> tellAuth(Channel &channel, const Method &method, const google::protobuf::Message &request,
                    const QByteArray &subject = {})
{
    CallOptions options;
    options.key = subject;
    return withoutValue(channel.call<etcdserverpb::AuthEnableResponse>(
        method, request, options)); // all these answers begin alike
}

// --- reading ---

Call<void> readUser(Channel &channel, const SharedAccounts &accounts, const QByteArray &name)
{
    return withoutValue(
        askAuth<etcdserverpb::AuthUserGetResponse>(channel, methods::userGet,
                                                   withName<etcdserverpb::AuthUserGetRequest>(name)),
        [accounts, name](const auto &user) { accounts->users[name] = sortedNames(user.roles()); });
}

Call<etcdserverpb::AuthRoleGetResponse> getRole(Channel &channel, const QByteArray &name)
{
    return askAuth<etcdserverpb::AuthRoleGetResponse>(channel, methods::roleGet,
                                                      withRole<etcdserverpb::AuthRoleGetRequest>(name));
}

Call<void> readRole(Channel &channel, const SharedAccounts &accounts, const QByteArray &name)
{
    return withoutValue(getRole(channel, name), [accounts, name](const auto &role) {
        PermissionList &list = accounts->roles[name];
        for (const authpb::Permission &one : role.perm())
            mergePermission(list, {rangeOf(one), one.permtype() != authpb::Permission::WRITE,
                                   one.permtype() != authpb::Permission::READ});
    });
}

/// A user or role that is deleted meanwhile is left out.
Call<void> readEach(Channel &channel, const SharedAccounts &accounts, const QByteArrayList &names,
                    decltype(&readUser) readOne)
{
    const size_t streams = channel.linkSpeed().isRemote ? 256 : 48;
    const size_t atOnce = channel.isIncremental() ? streams : 4; // HTTP/1.1 has few connections
    return forEachCall(size_t(names.size()), atOnce, &channel, [=, &channel](size_t index) {
        return readOne(channel, accounts, names[qsizetype(index)]).transform([](const Result<void> &read) {
            return !read && read.error().kind == ErrorKind::NotFound ? Result<void>() : read;
        });
    });
}

/// Every user may read itself and its own roles.
Call<void> readOwn(Channel &channel, const SharedAccounts &accounts, const QByteArray &user)
{
    return chained<void>(
        readUser(channel, accounts, user), &channel, [=, &channel](const Result<void> &read) {
            const QByteArrayList roles = accounts->rolesOf(user);
            return read && !roles.contains(rootName) ? readEach(channel, accounts, roles, readRole)
                                                     : answered(read);
        });
}

/// etcd before 3.5 has no call for this. It gives tokens only while authentication is on, and says so to any
/// login. etcd 3.1 checks the password first. But it knows users only by their tokens, so it has listed them
/// without one only if authentication is off.
Call<void> readWhetherEnabled(Channel &channel, const SharedAccounts &accounts)
{
    accounts->isEnabled = true;
    const auto takeLogin = [accounts](const Result<void> &login) {
        accounts->isEnabled = login || login.error().kind != ErrorKind::Unsupported;
        return !login && accounts->isEnabled && login.error().kind != ErrorKind::Unauthenticated
                   ? login
                   : Result<void>();
    };
    auto asked = withoutValue(askAuth<etcdserverpb::AuthStatusResponse>(channel, methods::authStatus,
                                                                        etcdserverpb::AuthStatusRequest()),
                              [accounts](const auto &status) { accounts->isEnabled = status.enabled(); });
    return chained<void>(std::move(asked), &channel, [&channel, takeLogin](const Result<void> &status) {
        if (status || channel.hasToken())
            return answered<void>({});
        const auto signIn = [&channel] {
            return withoutValue(askAuth<etcdserverpb::AuthEnableResponse>(
                channel, methods::authenticate, etcdserverpb::AuthenticateRequest()));
        };
        return v3::sendIfSupported(channel, QVersionNumber(3, 2), signIn).transform(takeLogin);
    });
}

/// Only a remote link gets the calls of a round at once, because a refusal then wastes the others.
Call<void> inOneRound(Channel &channel, const std::vector<std::function<Call<void>()>> &steps)
{
    return forEachCall(steps.size(), channel.linkSpeed().isRemote ? steps.size() : 1, &channel,
                       [steps](size_t index) { return steps[index](); });
}

Call<void> readAllAccounts(Channel &channel, const SharedAccounts &accounts)
{
    const auto users = std::make_shared<QByteArrayList>();
    const auto roles = std::make_shared<QByteArrayList>();
    // Both lists have the same messages.
    const auto list = [&channel](const Method &method, const std::shared_ptr<QByteArrayList> &names) {
        return withoutValue(
            askAuth<etcdserverpb::AuthUserListResponse>(channel, method, etcdserverpb::AuthUserListRequest()),
            [names](const auto &listed) { *names = sortedNames(listed.users()); });
    };
    const auto readNames = [=, &channel] {
        return inOneRound(channel, {[=] { return list(methods::userList, users); },
                                    [=] { return list(methods::roleList, roles); }});
    };
    const auto readDetails = [=, &channel] {
        return inOneRound(channel, {[=, &channel] { return readEach(channel, accounts, *users, readUser); },
                                    [=, &channel] { return readEach(channel, accounts, *roles, readRole); },
                                    [=, &channel] { return readWhetherEnabled(channel, accounts); }});
    };
    return inSequence(&channel, {readNames, readDetails});
}

// --- changing ---

/// A grant replaces only the first permission with its key. Behind another range with that key, etcd would
/// keep the old permission beside the new one. So that one is revoked first.
Call<void> setPermission(Channel &channel, const AccountChange &change,
                         const etcdserverpb::AuthRoleGetResponse &role)
{
    const bool grants = change.permission.reads || change.permission.writes;
    auto grant = withName<etcdserverpb::AuthRoleGrantPermissionRequest>(change.role);
    *grant.mutable_perm() = permissionMessage(change.permission);
    const auto neighbours = std::count_if(role.perm().begin(), role.perm().end(), [&grant](const auto &one) {
        return one.key() == grant.perm().key();
    });

    std::vector<std::function<Call<void>()>> steps;
    std::set<std::string> ends;
    for (const authpb::Permission &one : role.perm()) {
        if ((grants && neighbours < 2) || rangeOf(one) != change.permission.range ||
            !ends.insert(one.range_end()).second)
            continue;
        auto revoke = withRole<etcdserverpb::AuthRoleRevokePermissionRequest>(change.role);
        revoke.set_key(one.key());
        revoke.set_range_end(one.range_end());
        steps.emplace_back(
            [=, &channel] { return tellAuth(channel, methods::roleRevokePermission, revoke, change.role); });
    }
    // After the revocation, a grant that fails must not look as if nothing had changed.
    const auto admit = [hasRevoked = !steps.empty()](const Result<void> &granted) -> Result<void> {
        if (granted || !hasRevoked)
            return granted;
        Error error = granted.error();
        error.fate = RequestFate::MaybeSent;
        return error;
    };
    if (grants)
        steps.emplace_back([=, &channel] {
            return tellAuth(channel, methods::roleGrantPermission, grant, change.role).transform(admit);
        });
    return inSequence(&channel, steps);
}

/// etcd takes a password for a user that was added without one, and then refuses it at each login. Only a
/// login shows that.
Call<void> setPassword(Channel &channel, const AccountChange &change)
{
    auto request = withName<etcdserverpb::AuthUserChangePasswordRequest>(change.user);
    request.set_password(change.password.toStdString());
    return chained<void>(tellAuth(channel, methods::userChangePassword, request, change.user), &channel,
                         [&channel, change](const Result<void> &changed) {
                             if (!changed)
                                 return answered(changed);
                             auto login = withName<etcdserverpb::AuthenticateRequest>(change.user);
                             login.set_password(change.password.toStdString());
                             return tellAuth(channel, methods::authenticate, login, change.user)
                                 .transform([](const Result<void> &tried) {
                                     return !tried &&
                                                    tried.error().serverMessage.contains(u"no password user")
                                                ? tried
                                                : Result<void>();
                                 });
                         });
}

/// The roles stay while authentication is off. Then everybody may list the users, and otherwise only root.
/// etcd 3.4 forgets that check when it raises NOSPACE, so a key outside of the user's rights is read too.
Call<void> proveAuthenticationOff(Channel &channel, const KeyRanges &readable)
{
    const auto listUsers = [&channel] {
        return withoutValue(askAuth<etcdserverpb::AuthUserListResponse>(channel, methods::userList,
                                                                        etcdserverpb::AuthUserListRequest()));
    };
    const auto readDenied = [&channel, denied = KeyRanges(KeyRange::from(successorOf({}))).minus(readable)] {
        if (denied.isEmpty())
            return answered<void>({});
        etcdserverpb::RangeRequest request;
        request.set_key(denied.front().begin.toStdString());
        request.set_count_only(true);
        return withoutValue(askAuth<etcdserverpb::RangeResponse>(channel, methods::range, request));
    };
    return inSequence(&channel, {readDenied, listUsers}); // even a refused listing is a raft entry
}

} // namespace

Call<AccessRights> V3Access::rightsOf(const QByteArray &user)
{
    const auto accounts = std::make_shared<Accounts>();
    Channel &channel = *m_channel;
    const bool isFirst = !std::exchange(m_hasAskedRights, true);
    const auto unlessOff = [=, &channel](const Result<void> &read) {
        const Result<AccessRights> own =
            read ? Result<AccessRights>(accounts->rightsOf(accounts->rolesOf(user))) : read.error();
        // Only a cluster with authentication gives a token, but it keeps accepting one after it is turned
        // off.
        if ((isFirst && channel.hasToken()) ||
            (own ? own->everything : own.error().kind != ErrorKind::NotFound))
            return answered(own);
        return proveAuthenticationOff(channel, own ? own->readable : KeyRanges())
            .transform([own](const Result<void> &proved) -> Result<AccessRights> {
                return proved ? Result<AccessRights>(
                                    AccessRights{.readable = {}, .writable = {}, .everything = true})
                              : own;
            });
    };
    return chained<AccessRights>(readOwn(channel, accounts, user), &channel, unlessOff);
}

/// Counts one key. AuthStatus would add to the raft log, and etcd 3.4 does not have it.
Call<bool> V3Access::isRequired()
{
    if (m_channel->hasToken())
        return answered<bool>(true);
    etcdserverpb::RangeRequest request;
    request.set_key(std::string(1, '\0'));
    request.set_count_only(true);
    request.set_serializable(true);
    return askAuth<etcdserverpb::RangeResponse>(*m_channel, methods::range, request)
        .transform(
            [channel = m_channel.get()](const Result<etcdserverpb::RangeResponse> &read) -> Result<bool> {
                if (read)
                    return channel->hasToken();
                if (read.error().kind == ErrorKind::Unauthenticated ||
                    read.error().kind == ErrorKind::PermissionDenied)
                    return true;
                return read.error();
            });
}

Call<Accounts> V3Access::read(const QByteArray &user)
{
    Channel &channel = *m_channel;
    const auto accounts = std::make_shared<Accounts>();
    const auto orOwn = [=, &channel](const Result<void> &all) {
        if (all || all.error().kind != ErrorKind::PermissionDenied || user.isEmpty())
            return answered(all);
        *accounts = {.isEnabled = true, .isComplete = false, .users = {}, .roles = {}};
        return readOwn(channel, accounts, user);
    };
    return chained<void>(readAllAccounts(channel, accounts), &channel, orOwn)
        .transform([accounts](const Result<void> &read) -> Result<Accounts> {
            if (!read)
                return read.error();
            if (accounts->isComplete)
                accounts->roles.try_emplace(rootName); // it can be granted without having been added
            return std::move(*accounts);
        });
}

Call<void> V3Access::change(const AccountChange &change)
{
    using namespace etcdserverpb;
    using enum AccountChange::Kind;
    Channel &channel = *m_channel;
    switch (change.kind) {
    case AddUser: {
        auto request = withName<AuthUserAddRequest>(change.user);
        request.set_password(change.password.toStdString());
        if (!change.password.isEmpty())
            return tellAuth(channel, methods::userAdd, request, change.user);
        // An older server would let anybody sign in with an empty password.
        request.mutable_options()->set_no_password(true);
        return v3::sendIfSupported(channel, QVersionNumber(3, 4), [&channel, request, user = change.user] {
            return tellAuth(channel, methods::userAdd, request, user);
        });
    }
    case SetPassword:
        return setPassword(channel, change);
    case DeleteUser:
        return tellAuth(channel, methods::userDelete, withName<AuthUserDeleteRequest>(change.user),
                        change.user);
    case GrantRole: {
        auto request = withRole<AuthUserGrantRoleRequest>(change.role);
        request.set_user(change.user.toStdString());
        return tellAuth(channel, methods::userGrantRole, request, change.user);
    }
    case RevokeRole:
        return tellAuth(channel, methods::userRevokeRole,
                        withRole(change.role, withName<AuthUserRevokeRoleRequest>(change.user)), change.user);
    case AddRole:
        return tellAuth(channel, methods::roleAdd, withName<AuthRoleAddRequest>(change.role), change.role);
    case DeleteRole:
        return tellAuth(channel, methods::roleDelete, withRole<AuthRoleDeleteRequest>(change.role),
                        change.role);
    case SetPermission:
        return chained<void>(getRole(channel, change.role), &channel,
                             [&channel, change](const Result<AuthRoleGetResponse> &role) {
                                 return role ? setPermission(channel, change, *role)
                                             : answered<void>(role.error());
                             });
    case Enable:
        return tellAuth(channel, methods::authEnable, AuthEnableRequest());
    case Disable:
        break;
    }
    return tellAuth(channel, methods::authDisable, AuthDisableRequest());
}

} // namespace etcdscope
