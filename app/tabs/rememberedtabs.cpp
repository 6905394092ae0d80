// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/rememberedtabs.h"

#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/profilesettings.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int formatVersion = 1;

QString base64(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

QByteArray bytesIn(const QJsonValue &value)
{
    return QByteArray::fromBase64(value.toString().toLatin1());
}

template<class T> T choiceIn(const QJsonValue &value, T last)
{
    return T(std::clamp(value.toInt(), 0, int(last)));
}

QJsonObject objectOf(const RememberedTab &tab)
{
    QJsonArray prefixes;
    for (const QByteArray &prefix : tab.prefixes)
        prefixes.append(base64(prefix));
    QJsonObject object{
        {QStringLiteral("name"), tab.name},
        {QStringLiteral("environment"), int(tab.environment.kind)},
        {QStringLiteral("label"), tab.environment.label},
        {QStringLiteral("colour"), tab.environment.colour},
        {QStringLiteral("endpoints"), QJsonArray::fromStringList(tab.endpoints)},
        {QStringLiteral("olderEndpoints"), QJsonArray::fromStringList(tab.olderEndpoints)},
        {QStringLiteral("api"), int(tab.api)},
        {QStringLiteral("basePath"), tab.basePath},
        {QStringLiteral("versionPrefix"), tab.versionPrefix},
        {QStringLiteral("prefixes"), prefixes},
        {QStringLiteral("separator"), int(static_cast<unsigned char>(tab.separator))},
        {QStringLiteral("transport"), int(tab.transport)},
        {QStringLiteral("loadMode"), int(tab.loadMode)},
        {QStringLiteral("fromOthers"), tab.isFromOthers},
        {QStringLiteral("readOnly"), tab.readOnly},
        {QStringLiteral("keepWork"), tab.keepWork},
    };
    QJsonObject states;
    for (const QString &id : tab.workspaces.keys()) {
        QJsonObject state = tab.workspaces[id].toObject();
        state.remove(u"secret"); // see Workspace::saveState()
        states.insert(id, state);
    }
    object.insert(u"workspaces", states);
    if (tab.tunnel.isSet())
        object.insert(QStringLiteral("tunnel"), tunnelToJson(tab.tunnel));
    if (!tab.id.isNull())
        object.insert(QStringLiteral("profile"), tab.id.toString());
    else if (tab.tls.isSet())
        object.insert(QStringLiteral("tls"), profileToJson(tab).value(u"tls"));
    return object;
}

RememberedTab tabIn(const QJsonObject &object)
{
    RememberedTab tab;
    const auto at = [&object](const char *name) { return object.value(QLatin1String(name)); };
    tab.id = QUuid::fromString(at("profile").toString());
    tab.name = at("name").toString();
    tab.environment = {choiceIn(at("environment"), Environment::Kind::Own), at("label").toString(),
                       at("colour").toString()};
    tab.endpoints = at("endpoints").toVariant().toStringList();
    tab.olderEndpoints = at("olderEndpoints").toVariant().toStringList();
    tab.api = choiceIn(at("api"), Profile::ApiChoice::V2);
    tab.basePath = at("basePath").toString();
    tab.versionPrefix = at("versionPrefix").toString();
    const auto prefixes = at("prefixes").toArray();
    for (const QJsonValue &prefix : prefixes)
        tab.prefixes += bytesIn(prefix);
    tab.separator = char(at("separator").toInt('/'));
    tab.transport = choiceIn(at("transport"), Transport::Gateway);
    tab.tunnel = tunnelFromJson(at("tunnel"));
    tab.tls = profileFromJson({{QStringLiteral("tls"), at("tls").toObject()}}).tls;
    tab.loadMode = choiceIn(at("loadMode"), LoadMode::OnDemand);
    tab.readOnly = at("readOnly").toBool(true); // what is missing is read with care
    tab.keepWork = at("keepWork").toBool(false);
    tab.isFromOthers = at("fromOthers").toBool(true);
    tab.workspaces = at("workspaces").toObject();
    if (const QJsonValue trees = at("trees");
        trees.isArray()) // the first release kept only the state of Keys
        tab.workspaces.insert(QStringLiteral("keys"), QJsonObject{{QStringLiteral("trees"), trees}});
    return tab;
}

} // namespace

RememberedTab RememberedTab::of(const Profile &profile)
{
    return tabIn(objectOf({profile, {}, {}}));
}

QString RememberedTab::title() const
{
    if (!name.isEmpty())
        return name;
    const auto url = EndpointSet::parseOne(endpoints.value(0));
    const QString address = url ? QString::fromUtf8(EndpointSet::hostAndPort(*url)) : endpoints.value(0);
    return tunnel.isSet() ? QStringLiteral("%1 (%2)").arg(address, tunnel.farEnd()) : address;
}

bool RememberedTab::isOf(const SessionSettings &settings) const
{
    if (!id.isNull() || !settings.profile.isNull())
        return id == settings.profile;
    return endpoints == profileOf(settings).endpoints && api == settings.api &&
           prefixes == settings.prefixes && tunnel == settings.tunnel;
}

Result<SessionSettings> RememberedTab::settings() const
{
    Result<SessionSettings> settings = sessionSettings(*this);
    if (!settings)
        return settings;
    // `endpoints` have their ports by now, so they no longer tell which older ones to try.
    settings->olderEndpoints.clear();
    for (const QString &older : olderEndpoints) {
        if (const auto url = EndpointSet::parseOne(older))
            settings->olderEndpoints += *url;
    }
    return settings;
}

QByteArray RememberedTabs::toJson() const
{
    QJsonArray array;
    for (const RememberedTab &tab : tabs)
        array.append(objectOf(tab));
    return QJsonDocument(QJsonObject{{QStringLiteral("version"), formatVersion},
                                     {QStringLiteral("current"), current},
                                     {QStringLiteral("tabs"), array}})
        .toJson();
}

Result<RememberedTabs> RememberedTabs::fromJson(const QByteArray &json)
{
    QJsonParseError problem;
    const QJsonObject root = QJsonDocument::fromJson(json, &problem).object();
    if (problem.error != QJsonParseError::NoError)
        return Error::local(problem.errorString());
    if (root.value(QLatin1String("version")).toInt() != formatVersion)
        return Error::local(QStringLiteral("written by another version of this program"));
    RememberedTabs remembered;
    const auto array = root.value(QLatin1String("tabs")).toArray();
    for (const QJsonValue &tab : array)
        remembered.tabs.append(tabIn(tab.toObject()));
    remembered.current = root.value(QLatin1String("current")).toInt();
    return remembered;
}

} // namespace etcdscope
