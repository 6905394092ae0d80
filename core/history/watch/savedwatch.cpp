// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/savedwatch.h"

#include "core/store/api.h"
#include "core/store/keyrange.h"

#include <QByteArray>
#include <QJsonObject>
#include <QJsonValue>
#include <QString>

#include <algorithm>
#include <limits>
#include <optional>

namespace etcdscope {

namespace {

std::optional<KeyRange> savedRange(const QJsonObject &object)
{
    const auto bytes = [&object](QStringView name) {
        return QByteArray::fromBase64(object.value(name).toString().toLatin1());
    };
    if (object.value(u"prefix").isString())
        return KeyRange::prefix(bytes(u"prefix"));
    if (!bytes(u"key").isEmpty())
        return KeyRange::single(bytes(u"key"));
    if (!object.value(u"from").isString())
        return std::nullopt;
    return object.contains(u"to") ? KeyRange::span(bytes(u"from"), bytes(u"to"))
                                  : KeyRange::from(bytes(u"from"));
}

} // namespace

QJsonObject SavedWatch::toJson() const
{
    QJsonObject object{
        {QStringLiteral("api"), api == Api::V2 ? 2 : 3}, {QStringLiteral("puts"), options.puts},
        {QStringLiteral("deletes"), options.deletes},    {QStringLiteral("once"), options.once},
        {QStringLiteral("timeout"), options.timeout},    {QStringLiteral("paused"), isPaused},
        {QStringLiteral("notifies"), notifies}};
    const KeyRange &range = options.range;
    const QString begin = QString::fromLatin1(range.begin.toBase64());
    if (range.extent == KeyRange::Extent::Single) {
        object[u"key"] = begin;
    } else if (range == KeyRange::prefix(range.begin)) {
        object[u"prefix"] = begin;
    } else {
        object[u"from"] = begin;
        if (range.extent == KeyRange::Extent::Span)
            object[u"to"] = QString::fromLatin1(range.end.toBase64());
    }
    if (!options.query.isEmpty())
        object[u"query"] = options.query.toJson();
    return object;
}

std::optional<SavedWatch> SavedWatch::fromJson(const QJsonObject &object)
{
    const std::optional<KeyRange> range = savedRange(object);
    if (!range || range->isEmpty())
        return std::nullopt;
    SavedWatch watch{.api = object.value(u"api").toInt() == 2 ? Api::V2 : Api::V3,
                     .isPaused = object.value(u"paused").toBool(),
                     .notifies = object.value(u"notifies").toBool()};
    watch.options.range = *range;
    watch.options.puts = object.value(u"puts").toBool(true);
    watch.options.deletes = object.value(u"deletes").toBool(true);
    watch.options.once = object.value(u"once").toBool();
    watch.options.timeout =
        std::clamp<qint64>(object.value(u"timeout").toInteger(), 0, std::numeric_limits<int>::max());
    if (object.value(u"query").isObject())
        watch.options.query = QueryText::fromJson(object.value(u"query").toObject());
    return watch;
}

} // namespace etcdscope
