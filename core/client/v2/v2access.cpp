// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2access.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/v2/answers.h"

#include <QByteArrayList>
#include <QJsonArray>
#include <QStringList>

#include <functional>
#include <vector>

using namespace Qt::StringLiterals;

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

/// `kind` is "user" or "role". In a list, an account is an object or only its name.
QByteArray accountName(const QJsonValue &account, QStringView kind)
{
    return (account.isString() ? account : account[kind]).toString().toUtf8();
}

/// The keys that a role may read or write. A pattern is an exact path, or a prefix that ends in '*'.
struct RolePatterns
{
    QStringList read;
    QStringList write;

    bool operator==(const RolePatterns &) const = default;
};

RolePatterns patternsOf(const QJsonValue &role)
{
    const QJsonValue keys = role[u"permissions"][u"kv"];
    return {.read = v2::textsOf(keys[u"read"]), .write = v2::textsOf(keys[u"write"])};
}

QJsonObject jsonOf(const RolePatterns &patterns)
{
    return {{u"kv"_s, QJsonObject{{u"read"_s, QJsonArray::fromStringList(patterns.read)},
                                  {u"write"_s, QJsonArray::fromStringList(patterns.write)}}}};
}

QByteArray accountPath(const QString &kind, const QString &name)
{
    return "/auth/" + kind.toLatin1() + "s/" + name.toUtf8().toPercentEncoding();
}

Call<QJsonObject> readAuth(v2::Client &client, const QByteArray &path)
{
    return client.send({.path = path, .isAutomatic = true}).transform(v2::objectOf);
}

Call<void> putAccount(v2::Client &client, const QString &kind, const QString &name, const QString &field,
                      const QJsonValue &value)
{
    return withoutValue(client.send(
        v2::jsonRequest(v2::Request::Verb::Put, accountPath(kind, name), {{kind, name}, {field, value}})));
}

} // namespace

void V2Access::takeListed(Accounts &accounts, const QJsonObject &answer)
{
    const QJsonArray users = answer[u"users"].toArray(); // null when there is none
    for (const QJsonValue user : users) {
        QByteArrayList &held = accounts.users[accountName(user, u"user")];
        const QJsonArray granted = user[u"roles"].toArray();
        for (const QJsonValue role : granted)
            held += accountName(role, u"role");
        std::sort(held.begin(), held.end());
    }
    const QJsonArray roles = answer[u"roles"].toArray();
    for (const QJsonValue role : roles) {
        PermissionList &list = accounts.roles[accountName(role, u"role")];
        const RolePatterns patterns = patternsOf(role);
        for (const QString &pattern : patterns.read)
            mergePermission(list, {.range = rangeOfPattern(pattern), .reads = true});
        for (const QString &pattern : patterns.write)
            mergePermission(list, {.range = rangeOfPattern(pattern), .writes = true});
    }
}

Call<bool> V2Access::isRequired()
{
    return readAuth(*m_client, "/auth/enable").transform([](const Result<QJsonObject> &answer) {
        return answer ? Result<bool>(answer->value(u"enabled").toBool()) : answer.error();
    });
}

Call<Accounts> V2Access::read(const QByteArray &)
{
    const auto accounts = std::make_shared<Accounts>();
    const auto readState = [this, accounts] {
        return withoutValue(isRequired(), [accounts](bool isOn) { accounts->isEnabled = isOn; });
    };
    const auto readList = [this, accounts](const char *path) {
        return withoutValue(readAuth(*m_client, path),
                            [accounts](const QJsonObject &answer) { takeListed(*accounts, answer); });
    };
    return inSequence(&m_context, {readState, std::bind_front(readList, "/auth/users"),
                                   std::bind_front(readList, "/auth/roles")})
        .transform([accounts](const Result<void> &read) -> Result<Accounts> {
            if (!read && !(accounts->isEnabled && read.error().httpStatus == 401))
                return read.error();
            accounts->isComplete = read.ok();
            return std::move(*accounts);
        });
}

/// Reads the users first, because etcd would change the password of one that exists.
Call<void> V2Access::addUser(const QString &name, const QString &password)
{
    const auto add = [client = m_client, name, password](const Result<QJsonObject> &users) {
        if (!users)
            return answered<void>(notSent(users.error()));
        Accounts known;
        takeListed(known, *users);
        if (!known.users.contains(name.toUtf8()))
            return putAccount(*client, u"user"_s, name, u"password"_s, password);
        return answered<void>(Error{.kind = ErrorKind::AlreadyExists,
                                    .detail = QStringLiteral("there is a user of that name already")});
    };
    return chained<void>(readAuth(*m_client, "/auth/users"), v2::lastingContext(), add);
}

/// etcd refuses a pattern that the role has already, and a request that changes nothing.
Call<void> V2Access::setPermission(const QString &name, const QJsonObject &role, const Permission &wanted)
{
    RolePatterns granted;
    RolePatterns revoked;
    for (const auto &[list, isWanted] :
         {std::pair{&RolePatterns::read, wanted.reads}, {&RolePatterns::write, wanted.writes}}) {
        QStringList same = patternsOf(role).*list;
        same.removeIf([&wanted](const QString &pattern) { return rangeOfPattern(pattern) != wanted.range; });
        if (!isWanted)
            revoked.*list = same;
        else if (same.isEmpty())
            granted.*list += patternOfRange(wanted.range);
    }
    const auto send = [this, name](const QString &field, const RolePatterns &patterns) {
        return putAccount(*m_client, u"role"_s, name, field, jsonOf(patterns));
    };
    std::vector<std::function<Call<void>()>> steps;
    if (granted != RolePatterns())
        steps.emplace_back(std::bind_front(send, u"grant"_s, granted));
    if (revoked != RolePatterns())
        steps.emplace_back(std::bind_front(send, u"revoke"_s, revoked));
    return inSequence(&m_context, steps);
}

Call<void> V2Access::change(const AccountChange &change)
{
    using enum AccountChange::Kind;
    using enum v2::Request::Verb;
    const QString user = QString::fromUtf8(change.user);
    const QString role = QString::fromUtf8(change.role);
    switch (change.kind) {
    case AddUser:
        return addUser(user, change.password);
    case SetPassword:
        return putAccount(*m_client, u"user"_s, user, u"password"_s, change.password);
    case DeleteUser:
        return withoutValue(m_client->send({.verb = Delete, .path = accountPath(u"user"_s, user)}));
    case GrantRole:
        if (change.user == rootName && change.role == rootName) // the user root always has the role root
            return answered<void>({});
        return putAccount(*m_client, u"user"_s, user, u"grant"_s, QJsonArray{role});
    case RevokeRole:
        return putAccount(*m_client, u"user"_s, user, u"revoke"_s, QJsonArray{role});
    case AddRole:
        return putAccount(*m_client, u"role"_s, role, u"permissions"_s, jsonOf(RolePatterns()));
    case DeleteRole:
        return withoutValue(m_client->send({.verb = Delete, .path = accountPath(u"role"_s, role)}));
    case SetPermission:
        if (rangeOfPattern(patternOfRange(change.permission.range)) != change.permission.range)
            return answered<void>(Error{.kind = ErrorKind::Unsupported});
        return chained<void>(m_client->send({.path = accountPath(u"role"_s, role)}).transform(v2::objectOf),
                             &m_context, [this, role, change](const Result<QJsonObject> &now) {
                                 return now ? setPermission(role, *now, change.permission)
                                            : answered<void>(now.error());
                             });
    case Enable:
    case Disable:
        break;
    }
    return withoutValue(
        m_client->send({.verb = change.kind == Enable ? Put : Delete, .path = "/auth/enable"}));
}

} // namespace etcdscope
