// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/treeplace.h"

#include "core/edit/writes/keyspace.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tree/keytreeview.h"

#include <QJsonArray>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype mostDirectories = 1'000;
constexpr qsizetype maxRestoredTabs = 100;

QString base64(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

QJsonArray base64Array(const QByteArrayList &keys)
{
    QJsonArray array;
    for (const QByteArray &key : keys)
        array.append(base64(key));
    return array;
}

QByteArray bytesIn(const QJsonValue &value)
{
    return QByteArray::fromBase64(value.toString().toLatin1());
}

} // namespace

TreePlace TreePlace::of(const KeySpaceView &view, bool isOpen)
{
    const KeyTreeView &tree = view.tree();
    TreePlace place{.api = view.keys().store().api(),
                    .expanded = tree.openDirectories(mostDirectories),
                    .isOpen = isOpen,
                    .tabs = view.panel().tabBar().pinnedTabs()};
    if (const Location &location = view.navigator().location(); location.kind == Location::Kind::Key)
        place.key = location.name;
    else
        place.folder = location.name;
    return place;
}

QJsonObject TreePlace::toJson() const
{
    QJsonObject object{{QStringLiteral("expanded"), base64Array(expanded)}, {QStringLiteral("open"), isOpen}};
    if (api)
        object.insert(QStringLiteral("api"), int(*api));
    if (key)
        object.insert(QStringLiteral("key"), base64(*key));
    if (!folder.isEmpty())
        object.insert(QStringLiteral("folder"), base64(folder));
    QJsonArray pinned; // earlier releases skip an entry that is no string
    for (const KeyTab &tab : tabs)
        pinned += tab.isFolder ? QJsonValue(QJsonObject{{QStringLiteral("folder"), base64(tab.name)}})
                               : QJsonValue(base64(tab.name));
    if (!pinned.isEmpty())
        object.insert(QStringLiteral("tabs"), pinned);
    if (!closed.isEmpty())
        object.insert(QStringLiteral("closed"), base64Array(closed));
    return object;
}

TreePlace TreePlace::fromJson(const QJsonObject &object)
{
    TreePlace place;
    if (const QJsonValue api = object.value(QLatin1String("api")); api.isDouble())
        place.api = api.toInt() == int(Api::V2) ? Api::V2 : Api::V3;
    const auto prefixes = object.value(QLatin1String("expanded")).toArray();
    for (const QJsonValue &prefix : prefixes)
        place.expanded += bytesIn(prefix);
    if (const QJsonValue key = object.value(QLatin1String("key")); key.isString())
        place.key = bytesIn(key);
    place.folder = bytesIn(object.value(QLatin1String("folder")));
    place.isOpen = object.value(QLatin1String("open")).toBool();
    const auto open = object.value(QLatin1String("tabs")).toArray();
    for (qsizetype i = std::max<qsizetype>(open.size() - maxRestoredTabs, 0); i < open.size(); ++i)
        place.tabs +=
            open[i].isObject() ? KeyTab::ofFolder(bytesIn(open[i][u"folder"])) : KeyTab(bytesIn(open[i]));
    const auto closed = object.value(QLatin1String("closed")).toArray();
    for (const QJsonValue &key : closed)
        place.closed += bytesIn(key);
    return place;
}

} // namespace etcdscope
