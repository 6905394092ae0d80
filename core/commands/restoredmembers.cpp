// SPDX-License-Identifier: Apache-2.0
#include "core/commands/restoredmembers.h"

#include "core/commands/restorecommands.h"

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>
#include <tuple>

namespace etcdscope {

std::vector<Member> distinctMembers(const RestoreTask &task)
{
    constexpr size_t maxMembers = 32; // a damaged file can list any number of members; the rest are dropped
    std::vector<Member> members;
    for (const Member &member : task.members) {
        const auto same = std::ranges::find_if(members, [&member](const Member &other) {
            return std::ranges::find_first_of(other.peerUrls, member.peerUrls) != other.peerUrls.end();
        });
        if (same == members.end()) {
            if (!member.peerUrls.isEmpty() && members.size() < maxMembers)
                members.push_back(member);
        } else if (same->id != task.memberId) {
            if (member.id == task.memberId || same->name.isEmpty())
                *same = member;
            same->isLearner = same->isLearner && member.isLearner;
            if (same->clientUrls != member.clientUrls)
                same->clientUrls.clear();
        }
    }
    // Sort learners last. etcd allows only one learner at a time, and each new voter starts as one.
    std::ranges::sort(members, {},
                      [](const Member &one) { return std::tie(one.isLearner, one.name, one.peerUrls); });
    return members;
}

bool hasUnknownRole(const Member &member, const RestoreTask &task)
{
    return member.name.isEmpty() && (task.version == "3.5.0" || task.version.isEmpty());
}

bool getsSnapshot(const Member &member, const RestoreTask &task)
{
    if (!task.restoredIds.isEmpty())
        return task.restoredIds.contains(member.id);
    return hasUnknownRole(member, task) || (!member.isLearner && !member.name.isEmpty());
}

quint64 restoredClusterId(const std::vector<Member> &members, const QString &token)
{
    const auto idOf = [](const QByteArray &bytes) {
        return QCryptographicHash::hash(bytes, QCryptographicHash::Sha1).first(8);
    };
    QByteArrayList ids;
    for (const Member &member : members) {
        QStringList urls = member.peerUrls;
        urls.sort();
        ids += idOf((urls.join(QString()) + token).toUtf8());
    }
    std::sort(ids.begin(), ids.end());
    return qFromBigEndian<quint64>(idOf(ids.join()).constData());
}

} // namespace etcdscope
