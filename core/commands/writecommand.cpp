// SPDX-License-Identifier: Apache-2.0
#include "core/commands/writecommand.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/operation.h"
#include "core/commands/quoting.h"
#include "core/commands/txnsource.h"
#include "core/connections/session/session.h"

#include <QStringList>

#include <array>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

// The calls whose whole request is known from their name.
constexpr std::array<std::pair<const char *, const char *>, 3> plainCommands{{
    {"etcdserverpb.Maintenance/Status", "endpoint status"},
    {"etcdserverpb.Maintenance/Alarm", "alarm list"},
    {"etcdserverpb.Cluster/MemberList", "member list"},
}};

std::vector<const JournalEntry *> writtenBy(const Operation &operation, const Journal &journal)
{
    std::vector<const JournalEntry *> entries;
    const qint64 started = operation.started.toMSecsSinceEpoch();
    for (const auto &[id, run] : journal.runs()) {
        // An operation that changed nothing has the revision of an earlier write.
        if (run.time < started || run.missing > 0 || run.summary().position.value < operation.revision)
            continue;
        for (qsizetype i = 0; i < run.size(); ++i) {
            if (run.at(i).position.value == operation.revision && !run.at(i).lacksValues)
                entries.push_back(&run.at(i));
        }
    }
    return entries;
}

/// etcdctl has lost the v2 API in 3.6.
QString curlCommand(const JournalEntry &entry, bool isRecursive, const QString &keysUrl,
                    const EtcdctlAccess &access)
{
    const QString url =
        keysUrl + QString::fromLatin1(entry.key.toPercentEncoding("/") + (isRecursive ? "?recursive=true"
                                                                          : entry.isDirectory ? "?dir=true"
                                                                                              : ""));
    QStringList fields;
    if (entry.after) {
        if (!entry.isDirectory)
            fields += QString::fromLatin1("value=" + entry.after->toPercentEncoding());
        else if (entry.before)
            fields += QStringLiteral("prevExist=true");
        const qint64 seconds = entry.timeToLive.kind == TimeToLive::Kind::Keep && entry.before
                                   ? entry.before->timeToLive.value_or(0)
                                   : entry.timeToLive.seconds;
        if (seconds > 0)
            fields += QStringLiteral("ttl=%1").arg(seconds);
    }
    QString line = curlStart(entry.after ? "PUT" : "DELETE", access);
    if (access.shell == Shell::PowerShell && !fields.isEmpty()) // its command line is short
        return curlWithBody(line, url, fields.join(u'&'), access.shell);
    line += QLatin1String(" --url ") + commandWord(url, access.shell);
    for (const QString &field : std::as_const(fields))
        line += QLatin1String(" -d ") + shellWord(field);
    return line;
}

QString etcdctlWrites(const std::vector<const JournalEntry *> &entries, const EtcdctlAccess &access)
{
    if (const JournalEntry &one = *entries.front(); entries.size() == 1 && !one.key.contains('\0'))
        return *(one.after ? etcdctlPut(one.key, *one.after, one.lease, access)
                           : etcdctlRemove(one.key, access));
    QStringList commands;
    Transaction part;
    for (const JournalEntry *const entry : entries) {
        part.success.push_back(entry->after
                                   ? Step(PutStep{entry->key, *entry->after, LeaseChoice::of(entry->lease)})
                                   : Step(RemoveStep{KeyRange::single(entry->key)}));
        if (entry == entries.back() || int(part.success.size()) == StoreFeatures().transactionLimit)
            commands += etcdctlTxn(txnText(std::exchange(part, {})), access);
    }
    return etcdctlCommands(commands, access);
}

} // namespace

std::optional<QString> operationCommand(const Operation &operation, EtcdctlAccess access)
{
    if (operation.method.endsWith("/LeaseRevoke") && operation.lease != 0)
        return etcdctlCommand(
            QByteArray("lease revoke " + QByteArray::number(quint64(operation.lease), 16)).constData(),
            access);
    for (const auto &[method, command] : plainCommands) {
        if (operation.method != method || operation.mutates)
            continue;
        const QString place = QString::fromUtf8(operation.endpoint);
        const bool isSecure = access.endpoint.startsWith(u"https:") || access.endpoint.startsWith(u"unixs:");
        access.endpoint =
            isSocketAddress(place) ? place : QLatin1String(isSecure ? "https://" : "http://") + place;
        return etcdctlCommand(command, access);
    }
    return std::nullopt;
}

std::optional<QString> operationCommand(const Operation &operation, Session &session,
                                        const QString &writeComment, Shell shell)
{
    const EtcdctlAccess access = etcdctlAccess(session, shell);
    const Api api = operation.txn ? Api::V3 : Api::V2;
    if (!operation.mutates || operation.error || operation.revision == 0 ||
        (!operation.txn && !operation.method.endsWith("/v2/keys")))
        return operationCommand(operation, access);
    for (Link *const link : session.links()) {
        if (link->api() != api)
            continue;
        if (const auto entries = writtenBy(operation, link->keys().journal()); !entries.empty())
            return QStringLiteral("# %1\n%2")
                .arg(writeComment,
                     api == Api::V3 ? etcdctlWrites(entries, access)
                                    : curlCommand(*entries.front(), entries.size() > 1,
                                                  apiUrl(session, *link) + QLatin1String("/keys"), access));
    }
    return std::nullopt;
}

} // namespace etcdscope
