// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/storedrecords.h"

#include "core/base/wire.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtEndian>

#include <algorithm>

namespace etcdscope::stored {

namespace {

constexpr qint64 largestRevision = qint64(1) << 62; // leaves room to calculate
constexpr qint64 longestLease = 9'000'000'000;      // seconds; etcd's MaxLeaseTTL
constexpr qsizetype largestMember = 1024 * 1024;

/// Calls `take(field, number, contents)` for each field of a protobuf message. A field has either a number or
/// contents. Returns false when the message is malformed.
template<class Take> bool readFields(QByteArrayView message, Take take)
{
    const char *at = message.data();
    const char *const end = at + message.size();
    while (at != end) {
        wire::Head head;
        if (wire::readHead(at, end, head) != wire::Outcome::Ok)
            return false;
        if (head.type != wire::Type::Length) {
            take(head.field, qint64(head.value), QByteArrayView());
            continue;
        }
        if (head.value > quint64(end - at))
            return false;
        take(head.field, 0, QByteArrayView(at, qsizetype(head.value)));
        at += head.value;
    }
    return true;
}

std::optional<Permission> permission(QByteArrayView message)
{
    enum Type { Read, Write, ReadWrite };
    qint64 type = Read;
    QByteArrayView key;
    QByteArrayView end;
    const bool isRead = readFields(message, [&](quint32 field, qint64 number, QByteArrayView contents) {
        if (field == 1)
            type = number;
        else if (field == 2)
            key = contents;
        else if (field == 3)
            end = contents;
    });
    if (!isRead)
        return std::nullopt;
    return Permission{.range = permittedRange(key.toByteArray(), end.toByteArray()),
                      .reads = type == Read || type == ReadWrite,
                      .writes = type == Write || type == ReadWrite};
}

QStringList textsOf(const QJsonValue &list)
{
    QStringList texts;
    const QJsonArray items = list.toArray();
    for (const QJsonValue &item : items)
        texts += item.toString();
    return texts;
}

} // namespace

std::optional<Revision> revision(QByteArrayView bytes)
{
    const bool isDelete = bytes.size() == 18 && bytes.back() == 't';
    if ((bytes.size() != 17 && !isDelete) || bytes[8] != '_')
        return std::nullopt;
    const Revision read{qFromBigEndian<qint64>(bytes.data()), qFromBigEndian<qint64>(bytes.data() + 9),
                        isDelete};
    return read.main >= 0 && read.main < largestRevision ? std::optional(read) : std::nullopt;
}

// It runs for every version in a file. At -O2, wire::readHead() would otherwise stay a call.
[[gnu::flatten]] std::optional<StoredVersion> keyVersion(const Revision &at, QByteArrayView message,
                                                         qint64 offset)
{
    StoredVersion read;
    const bool isRead = readFields(message, [&](quint32 field, qint64 number, QByteArrayView contents) {
        switch (field) {
        case 1:
            read.key = contents;
            break;
        case 2:
            read.createRevision = number;
            break;
        case 3:
            read.modRevision = number;
            break;
        case 4:
            read.version = number;
            break;
        case 5:
            read.valueOffset = contents.isEmpty() ? 0 : offset + (contents.data() - message.data());
            read.valueSize = contents.size();
            break;
        case 6:
            read.lease = number;
            break;
        default:
            break;
        }
    });
    if (!isRead || read.key.isEmpty())
        return std::nullopt;
    if (at.isDelete)
        return StoredVersion{.key = read.key, .modRevision = at.main};
    const bool fits = read.modRevision == at.main && read.createRevision > 0 &&
                      read.createRevision <= at.main && read.version > 0 && read.version < largestRevision;
    return fits ? std::optional(read) : std::nullopt;
}

std::optional<qint64> grantedTime(QByteArrayView message)
{
    qint64 seconds = 0;
    const bool isRead = readFields(message, [&seconds](quint32 field, qint64 number, QByteArrayView) {
        if (field == 2)
            seconds = number;
    });
    // etcd also corrects the time when it loads a lease.
    return isRead ? std::optional(std::clamp<qint64>(seconds, 1, longestLease)) : std::nullopt;
}

std::optional<QByteArrayList> rolesOfUser(QByteArrayView message)
{
    QByteArrayList roles;
    const bool isRead = readFields(message, [&roles](quint32 field, qint64, QByteArrayView contents) {
        if (field == 3 && !contents.isEmpty())
            roles += contents.toByteArray();
    });
    std::sort(roles.begin(), roles.end());
    return isRead ? std::optional(roles) : std::nullopt;
}

std::optional<PermissionList> permissionsOfRole(QByteArrayView message)
{
    PermissionList list;
    bool areRead = true;
    const bool isRead = readFields(message, [&](quint32 field, qint64, QByteArrayView contents) {
        if (field != 2)
            return;
        if (const std::optional<Permission> one = permission(contents))
            mergePermission(list, *one);
        else
            areRead = false;
    });
    return isRead && areRead ? std::optional(list) : std::nullopt;
}

/// The JSON has the id too, but as a number that a double cannot hold.
std::optional<Member> member(QByteArrayView hexadecimalId, QByteArrayView json)
{
    bool isNumber = false;
    const quint64 id = hexadecimalId.toByteArray().toULongLong(&isNumber, 16);
    if (!isNumber || json.size() > largestMember)
        return std::nullopt;
    const QJsonDocument document = QJsonDocument::fromJson(json.toByteArray());
    if (!document.isObject())
        return std::nullopt;
    return Member{.id = id,
                  .name = document[u"name"].toString(),
                  .peerUrls = textsOf(document[u"peerURLs"]),
                  .clientUrls = textsOf(document[u"clientURLs"]),
                  .isLearner = document[u"isLearner"].toBool()};
}

std::optional<Alarm> alarm(QByteArrayView message)
{
    Alarm read;
    const bool isRead = readFields(message, [&read](quint32 field, qint64 number, QByteArrayView) {
        if (field == 1)
            read.memberId = quint64(number);
        else if (field == 2)
            read.kind = number == 1   ? QByteArrayLiteral("NOSPACE")
                        : number == 2 ? QByteArrayLiteral("CORRUPT")
                                      : QByteArray::number(number);
    });
    return isRead ? std::optional(read) : std::nullopt;
}

} // namespace etcdscope::stored
