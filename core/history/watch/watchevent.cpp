// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/watchevent.h"

#include <QByteArrayView>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

/// In the order of WatchEvent::Kind.
const QStringList &kindNames()
{
    static const QStringList names =
        QStringLiteral("created changed compareAndSwap deleted compareAndDelete expired missed restarted")
            .split(u' ');
    return names;
}

void putBytes(QJsonObject &object, const QString &name, const QByteArray &bytes)
{
    if (const QString text = QString::fromUtf8(QByteArrayView(bytes));
        text.toUtf8() == bytes && !text.startsWith(QChar::ByteOrderMark))
        object[name] = text;
    else
        object[name + QStringLiteral("64")] = QString::fromLatin1(bytes.toBase64());
}

std::optional<QByteArray> takeBytes(const QJsonObject &object, const QString &name)
{
    if (object[name].isString())
        return object[name].toString().toUtf8();
    const QJsonValue coded = object[name + QStringLiteral("64")];
    const auto bytes =
        QByteArray::fromBase64Encoding(coded.toString().toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    return coded.isString() && bytes ? std::optional(*bytes) : std::nullopt;
}

} // namespace

QByteArray WatchEvent::toLine() const
{
    QJsonObject object{{QStringLiteral("event"), kindNames()[int(kind)]},
                       {QStringLiteral("revision"), revision},
                       {QStringLiteral("seen"), time}};
    if (!isMarker())
        putBytes(object, QStringLiteral("key"), key);
    if (!isMarker() && !isDeletion())
        putBytes(object, QStringLiteral("value"), value);
    if (previous)
        putBytes(object, QStringLiteral("previous"), *previous);
    if (lease != 0)
        object[u"lease"] = QString::number(quint64(lease), 16);
    if (timeToLive != 0)
        object[u"ttl"] = timeToLive;
    if (missedFrom != 0)
        object[u"from"] = missedFrom;
    if (isOfV2)
        object[u"api"] = 2;
    if (isDirectory)
        object[u"directory"] = true;
    if (isPast)
        object[u"past"] = true;
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

std::optional<WatchEvent> WatchEvent::fromLine(const QByteArray &line)
{
    constexpr qint64 latest = qint64(1) << 47; // far beyond any date; sums of times cannot overflow
    const QJsonObject object = QJsonDocument::fromJson(line).object();
    const qsizetype kind = kindNames().indexOf(object[u"event"].toString());
    const auto value = takeBytes(object, QStringLiteral("value"));
    const WatchEvent event{.kind = Kind(kind),
                           .isDirectory = object[u"directory"].toBool(),
                           .isOfV2 = object[u"api"].toInt() == 2,
                           .isReplayed = true,
                           .isPast = object[u"past"].toBool(),
                           .time = std::clamp<qint64>(object[u"seen"].toInteger(), 0, latest),
                           .revision = object[u"revision"].toInteger(),
                           .missedFrom = object[u"from"].toInteger(),
                           .lease = qint64(object[u"lease"].toString().toULongLong(nullptr, 16)),
                           .timeToLive = std::clamp<qint64>(object[u"ttl"].toInteger(), 0, latest),
                           .key = takeBytes(object, QStringLiteral("key")).value_or(QByteArray()),
                           .value = value.value_or(QByteArray()),
                           .previous = takeBytes(object, QStringLiteral("previous"))};
    const bool isWhole =
        kind >= 0 && (event.isMarker() || (!event.key.isEmpty() && (value || event.isDeletion())));
    return isWhole ? std::optional(event) : std::nullopt;
}

} // namespace etcdscope
