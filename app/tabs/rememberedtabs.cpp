// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/rememberedtabs.h"

#include "core/net/unixendpoint.h"
#include "core/profiles/profilejson.h"
#include "core/session/profilesettings.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int formatVersion = 1;

QStringList textsOf(const EndpointSet &endpoints)
{
    QStringList texts;
    const auto urls = endpoints.urls();
    for (const QUrl &url : urls)
        texts += endpointText(url);
    return texts;
}

QStringList textsIn(const QJsonValue &value)
{
    QStringList texts;
    const auto array = value.toArray();
    for (const QJsonValue &text : array)
        texts += text.toString();
    return texts;
}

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
    if (tab.tls.isSet()) {
        Profile holder;
        holder.tls = tab.tls;
        object.insert(QStringLiteral("tls"), profileToJson(holder).value(u"tls"));
    }
    if (!tab.profile.isNull())
        object.insert(QStringLiteral("profile"), tab.profile.toString());
    return object;
}

RememberedTab tabIn(const QJsonObject &object)
{
    RememberedTab tab;
    const auto at = [&object](const char *name) { return object.value(QLatin1String(name)); };
    tab.profile = QUuid::fromString(at("profile").toString());
    tab.name = at("name").toString();
    tab.environment = {choiceIn(at("environment"), Environment::Kind::Own), at("label").toString(),
                       at("colour").toString()};
    tab.endpoints = textsIn(at("endpoints"));
    tab.olderEndpoints = textsIn(at("olderEndpoints"));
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
    if (!profile.isNull() || !settings.profile.isNull())
        return profile == settings.profile;
    return endpoints == textsOf(settings.endpoints) && api == settings.api && prefixes == settings.prefixes &&
           tunnel == settings.tunnel;
}

Result<SessionSettings> RememberedTab::settings() const
{
    auto set = EndpointSet::parse(endpoints);
    if (!set)
        return set.error();
    SessionSettings settings;
    settings.name = name;
    settings.endpoints = std::move(*set);
    for (const QString &older : olderEndpoints) {
        if (const auto url = EndpointSet::parseOne(older))
            settings.olderEndpoints += *url;
    }
    settings.api = api;
    if (const auto taken = takePathPrefixes(settings, basePath, versionPrefix); !taken)
        return taken.error();
    settings.prefixes = prefixes;
    settings.separator = separator;
    settings.transport = transport;
    settings.tunnel = tunnel;
    settings.tls = tls;
    settings.loadMode = loadMode;
    settings.environment = environment;
    settings.readOnly = readOnly;
    settings.keepWork = keepWork;
    settings.isFromOthers = isFromOthers;
    settings.profile = profile;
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
