// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/storedrecords.h"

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

std::optional<Permission> permission(QByteArrayView message)
{
    enum Type { Read, Write, ReadWrite };
    const MessageFields fields(message);
    if (!fields.isValid())
        return std::nullopt;
    const qint64 type = fields.number(1);
    return Permission{.range = permittedRange(fields.bytes(2), fields.bytes(3)),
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
    const bool isRead = wire::readFields(message, [&](const wire::Head &head, QByteArrayView contents) {
        const qint64 number = head.type == wire::Type::Length ? 0 : qint64(head.value);
        switch (head.field) {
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
        return true;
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
    const MessageFields fields(message);
    // etcd also corrects the time when it loads a lease.
    return fields.isValid() ? std::optional(std::clamp<qint64>(fields.number(2), 1, longestLease))
                            : std::nullopt;
}

std::optional<QByteArrayList> rolesOfUser(QByteArrayView message)
{
    QByteArrayList roles;
    const bool isRead = wire::readFields(message, [&roles](const wire::Head &head, QByteArrayView contents) {
        if (head.field == 3 && !contents.isEmpty())
            roles += contents.toByteArray();
        return true;
    });
    std::sort(roles.begin(), roles.end());
    return isRead ? std::optional(roles) : std::nullopt;
}

std::optional<PermissionList> permissionsOfRole(QByteArrayView message)
{
    PermissionList list;
    const bool isRead = wire::readFields(message, [&list](const wire::Head &head, QByteArrayView contents) {
        if (head.field != 2)
            return true;
        const std::optional<Permission> one = permission(contents);
        if (one)
            mergePermission(list, *one);
        return one.has_value();
    });
    return isRead ? std::optional(list) : std::nullopt;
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
    const MessageFields fields(message);
    const qint64 type = fields.number(2);
    const QByteArray kind = type == 0   ? QByteArray()
                            : type == 1 ? QByteArrayLiteral("NOSPACE")
                            : type == 2 ? QByteArrayLiteral("CORRUPT")
                                        : QByteArray::number(type);
    return fields.isValid() ? std::optional(Alarm{fields.id(1), kind}) : std::nullopt;
}

} // namespace etcdscope::stored
