// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/profilejson.h"

#include "core/base/printable.h"
#include "core/client/net/endpoints/pathprefix.h"
#include "core/client/net/endpoints/unixendpoint.h"

#include <QJsonArray>

#include <array>
#include <limits>

namespace etcdscope {

namespace {

template<class Enum, size_t N> using Words = std::array<std::pair<Enum, const char *>, N>;

constexpr Words<Profile::ApiChoice, 3> ApiWords{
    {{Profile::ApiChoice::Auto, "auto"}, {Profile::ApiChoice::V3, "v3"}, {Profile::ApiChoice::V2, "v2"}}};
constexpr Words<Transport, 3> TransportWords{
    {{Transport::Auto, "auto"}, {Transport::Grpc, "grpc"}, {Transport::Gateway, "gateway"}}};
constexpr Words<Redirects, 3> RedirectWords{{{Redirects::Refuse, "refuse"},
                                             {Redirects::SameEndpoints, "sameEndpoints"},
                                             {Redirects::Follow, "follow"}}};
constexpr Words<SrvScheme, 3> SrvSchemeWords{
    {{SrvScheme::AsNamed, "asNamed"}, {SrvScheme::Https, "https"}, {SrvScheme::Http, "http"}}};
constexpr Words<LoadMode, 2> LoadModeWords{
    {{LoadMode::Everything, "everything"}, {LoadMode::OnDemand, "onDemand"}}};
constexpr Words<Profile::SecretKeeping, 3> SecretWords{
    {{Profile::SecretKeeping::Keychain, "keychain"},
     {Profile::SecretKeeping::ThisRun, "thisRun"},
     {Profile::SecretKeeping::AskEachTime, "askEachTime"}}};
constexpr Words<ProxySettings::Kind, 4> ProxyWords{{{ProxySettings::Kind::System, "system"},
                                                    {ProxySettings::Kind::None, "none"},
                                                    {ProxySettings::Kind::Http, "http"},
                                                    {ProxySettings::Kind::Socks5, "socks5"}}};
constexpr Words<TunnelSettings::Kind, 3> TunnelWords{{{TunnelSettings::Kind::None, "none"},
                                                      {TunnelSettings::Kind::Ssh, "ssh"},
                                                      {TunnelSettings::Kind::Kubectl, "kubectl"}}};
constexpr Words<Environment::Kind, 5> EnvironmentWords{{{Environment::Kind::Unspecified, "unspecified"},
                                                        {Environment::Kind::Development, "development"},
                                                        {Environment::Kind::Test, "test"},
                                                        {Environment::Kind::Production, "production"},
                                                        {Environment::Kind::Own, "own"}}};

template<class Enum, size_t N> QString wordOf(Enum value, const Words<Enum, N> &words)
{
    for (const auto &[known, word] : words) {
        if (known == value)
            return QLatin1String(word);
    }
    return {};
}

QString withoutUser(const QString &address)
{
    // The path of a socket may have an @: "unix:///run/etcd@1/client.sock".
    if (isSocketAddress(address) && address.contains(u":/") && !address.contains(u',') &&
        parseSocketAddress(address))
        return address;
    const qsizetype scheme = address.indexOf(QLatin1String("://"));
    const qsizetype start = scheme < 0 ? 0 : scheme + 3;
    return address.left(start) + address.mid(std::max(start, address.lastIndexOf(QLatin1Char('@')) + 1));
}

QStringList hexTexts(const QByteArrayList &list)
{
    QStringList texts;
    for (const QByteArray &bytes : list)
        texts << QString::fromLatin1(bytes.toHex());
    return texts;
}

/// Takes fields out of an object and notes those that are not what they should be.
class Fields final
{
public:
    Fields(const QJsonObject &json, QStringList *unreadable, const QString &path = {})
        : m_json(json)
        , m_unreadable(unreadable)
        , m_path(path)
    {
    }

    [[nodiscard]] Fields object(const char *name) const
    {
        const QJsonValue value = take(name, QJsonValue::Object);
        return {value.toObject(), m_unreadable, m_path + QLatin1String(name) + QLatin1Char('.')};
    }

    void read(const char *name, QString &value) const
    {
        value = take(name, QJsonValue::String).toString(value);
    }

    void read(const char *name, bool &value, bool careful) const
    {
        const QJsonValue found = m_json.value(QLatin1String(name));
        value = take(name, QJsonValue::Bool).toBool(found.isUndefined() ? value : careful);
    }

    void read(const char *name, int &value, int least, int most) const
    {
        const double number = take(name, QJsonValue::Double).toDouble(value);
        if (number >= least && number <= most && number == int(number))
            value = int(number);
        else
            note(name);
    }

    void read(const char *name, QStringList &list) const
    {
        const QJsonArray array = take(name, QJsonValue::Array).toArray();
        for (const QJsonValue &value : array) {
            if (value.isString())
                list << value.toString();
            else
                note(name);
        }
    }

    void readBytes(const char *name, QByteArrayList &list) const
    {
        QStringList texts;
        read(name, texts);
        for (const QString &text : std::as_const(texts))
            list << fromPrintable(text);
    }

    void readPath(const char *name, QString &path) const
    {
        QString text;
        read(name, text);
        if (parsePathPrefix(text))
            path = text;
        else
            note(name);
    }

    void readByte(const char *name, char &byte) const
    {
        QString text;
        read(name, text);
        const QByteArray bytes = fromPrintable(text);
        if (bytes.size() == 1)
            byte = bytes.front();
        else if (m_json.contains(QLatin1String(name)))
            note(name);
    }

    /// Several with spaces between them: one alone is what earlier versions wrote.
    void readHex(const char *name, QByteArrayList &list) const
    {
        QString text;
        read(name, text);
        const QStringList parts = text.toLower().split(QLatin1Char(' '), Qt::SkipEmptyParts);
        for (const QString &part : parts)
            list << QByteArray::fromHex(part.toLatin1());
        if (hexTexts(list) != parts) {
            list.clear();
            note(name);
        }
    }

    template<class Enum, size_t N>
    void read(const char *name, Enum &value, const Words<Enum, N> &words, Enum careful) const
    {
        if (!m_json.contains(QLatin1String(name)))
            return;
        const QString text = m_json.value(QLatin1String(name)).toString();
        for (const auto &[known, word] : words) {
            if (text == QLatin1String(word)) {
                value = known;
                return;
            }
        }
        value = careful;
        note(name);
    }

private:
    QJsonValue take(const char *name, QJsonValue::Type type) const
    {
        const QJsonValue value = m_json.value(QLatin1String(name));
        if (value.type() == type)
            return value;
        if (!value.isUndefined())
            note(name);
        return QJsonValue::Undefined;
    }

    void note(const char *name) const
    {
        const QString field = m_path + QLatin1String(name);
        if (m_unreadable && !m_unreadable->contains(field))
            *m_unreadable << field;
    }

    QJsonObject m_json;
    QStringList *m_unreadable;
    QString m_path;
};

TunnelSettings tunnelIn(const QJsonValue &json, const Fields &fields)
{
    TunnelSettings tunnel;
    // A tunnel that cannot be read must fail. Without it, the same address may be another cluster.
    if (!json.isUndefined())
        tunnel.kind = TunnelSettings::Kind::Ssh;
    fields.read("kind", tunnel.kind, TunnelWords, TunnelSettings::Kind::Ssh);
    fields.read("host", tunnel.host);
    fields.read("jumpHosts", tunnel.jumpHosts);
    fields.read("identityFile", tunnel.identityFile);
    fields.read("logsInOnce", tunnel.logsInOnce, false);
    fields.read("context", tunnel.context);
    fields.read("namespace", tunnel.nameSpace);
    fields.read("target", tunnel.target);
    return tunnel;
}

QJsonObject tlsToJson(const TlsSettings &tls)
{
    const auto text = [](const char *characters) { return QLatin1String(characters); };
    QJsonObject json{
        {text("authorityFile"), tls.authorityFile},
        {text("certificateFile"), tls.certificateFile},
        {text("keyFile"), tls.keyFile},
        {text("serverName"), tls.serverName},
        {text("acceptedFingerprint"), hexTexts(tls.acceptedFingerprints).join(QLatin1Char(' '))}};
    if (tls.isOnSshHost)
        json.insert(text("onSshHost"), true);
    if (tls.usesSudo)
        json.insert(text("sudo"), true);
    return json;
}

} // namespace

QJsonObject tunnelToJson(const TunnelSettings &tunnel)
{
    const auto text = [](const char *characters) { return QLatin1String(characters); };
    QJsonObject json{{text("kind"), wordOf(tunnel.kind, TunnelWords)}};
    if (tunnel.kind == TunnelSettings::Kind::Ssh) {
        json.insert(text("host"), tunnel.host);
        json.insert(text("jumpHosts"), QJsonArray::fromStringList(tunnel.jumpHosts));
        json.insert(text("identityFile"), tunnel.identityFile);
        if (tunnel.logsInOnce)
            json.insert(text("logsInOnce"), true);
    } else if (tunnel.kind == TunnelSettings::Kind::Kubectl) {
        json.insert(text("context"), tunnel.context);
        json.insert(text("namespace"), tunnel.nameSpace);
        json.insert(text("target"), tunnel.target);
    }
    return json;
}

TunnelSettings tunnelFromJson(const QJsonValue &json)
{
    return tunnelIn(json, Fields(json.toObject(), nullptr));
}

QJsonObject profileToJson(const Profile &profile)
{
    QStringList endpoints;
    for (const QString &endpoint : profile.endpoints)
        endpoints << withoutUser(endpoint);
    QJsonArray prefixes;
    for (const QByteArray &prefix : profile.prefixes)
        prefixes << printable(prefix);
    const auto text = [](const char *characters) { return QLatin1String(characters); };
    QJsonObject json{
        {text("id"), profile.id.toString(QUuid::WithoutBraces)},
        {text("name"), profile.name},
        {text("folder"), QJsonArray::fromStringList(profile.folder)},
        {text("api"), wordOf(profile.api, ApiWords)},
        {text("transport"), wordOf(profile.transport, TransportWords)},
        {text("endpoints"), QJsonArray::fromStringList(endpoints)},
        {text("srv"), QJsonObject{{text("domain"), profile.srv.domain},
                                  {text("serviceName"), profile.srv.serviceName},
                                  {text("scheme"), wordOf(profile.srv.scheme, SrvSchemeWords)}}},
        {text("basePath"), profile.basePath},
        {text("versionPrefix"), profile.versionPrefix},
        {text("redirects"), wordOf(profile.redirects, RedirectWords)},
        {text("prefixes"), prefixes},
        {text("separator"), printable(QByteArrayView(&profile.separator, 1))},
        {text("loadMode"), wordOf(profile.loadMode, LoadModeWords)},
        {text("user"), profile.user},
        {text("usesToken"), profile.usesToken},
        {text("secretKeeping"), wordOf(profile.secretKeeping, SecretWords)},
        {text("tls"), tlsToJson(profile.tls)},
        {text("proxy"), QJsonObject{{text("kind"), wordOf(profile.proxy.kind, ProxyWords)},
                                    {text("host"), withoutUser(profile.proxy.host)},
                                    {text("port"), profile.proxy.port},
                                    {text("user"), profile.proxy.user}}},
        {text("tunnel"), tunnelToJson(profile.tunnel)},
        {text("environment"), QJsonObject{{text("kind"), wordOf(profile.environment.kind, EnvironmentWords)},
                                          {text("label"), profile.environment.label},
                                          {text("colour"), profile.environment.colour}}},
        {text("readOnly"), profile.readOnly},
        {text("connectTimeout"), profile.connectTimeout},
        {text("callTimeout"), profile.callTimeout},
        {text("autoOpen"), profile.autoOpen},
        {text("keepWork"), profile.keepWork},
        {text("keepSecrets"), profile.keepSecrets},
        {text("fromOthers"), profile.isFromOthers},
    };
    if (!profile.compression)
        json.insert(text("compression"), false);
    if (profile.keepHistory || profile.environment.isProduction()) // where it is missing, an import sets it
        json.insert(text("keepHistory"), profile.keepHistory);
    if (!profile.keepVisits)
        json.insert(text("keepVisits"), false);
    return json;
}

Profile profileFromJson(const QJsonObject &json, QStringList *unreadable)
{
    constexpr int MostMilliseconds = std::numeric_limits<int>::max();
    Profile profile;
    const Fields fields(json, unreadable);
    QString id;
    fields.read("id", id);
    profile.id = QUuid::fromString(id);
    fields.read("name", profile.name);
    fields.read("folder", profile.folder);
    fields.read("api", profile.api, ApiWords, Profile::ApiChoice::Auto);
    fields.read("transport", profile.transport, TransportWords, Transport::Auto);
    fields.read("endpoints", profile.endpoints);
    const Fields srv = fields.object("srv");
    srv.read("domain", profile.srv.domain);
    srv.read("serviceName", profile.srv.serviceName);
    srv.read("scheme", profile.srv.scheme, SrvSchemeWords, SrvScheme::Https);
    fields.readPath("basePath", profile.basePath);
    fields.readPath("versionPrefix", profile.versionPrefix);
    fields.read("redirects", profile.redirects, RedirectWords, Redirects::Refuse);
    fields.readBytes("prefixes", profile.prefixes);
    fields.readByte("separator", profile.separator);
    fields.read("loadMode", profile.loadMode, LoadModeWords, LoadMode::OnDemand);
    fields.read("user", profile.user);
    fields.read("usesToken", profile.usesToken, false);
    fields.read("secretKeeping", profile.secretKeeping, SecretWords, Profile::SecretKeeping::AskEachTime);
    const Fields tls = fields.object("tls");
    tls.read("authorityFile", profile.tls.authorityFile);
    tls.read("certificateFile", profile.tls.certificateFile);
    tls.read("keyFile", profile.tls.keyFile);
    tls.read("serverName", profile.tls.serverName);
    tls.readHex("acceptedFingerprint", profile.tls.acceptedFingerprints);
    tls.read("onSshHost", profile.tls.isOnSshHost, false);
    tls.read("sudo", profile.tls.usesSudo, false);
    const Fields proxy = fields.object("proxy");
    proxy.read("kind", profile.proxy.kind, ProxyWords, ProxySettings::Kind::System);
    proxy.read("host", profile.proxy.host);
    proxy.read("port", profile.proxy.port, 0, 65535);
    proxy.read("user", profile.proxy.user);
    profile.tunnel = tunnelIn(json.value(QLatin1String("tunnel")), fields.object("tunnel"));
    if (json.contains(QLatin1String("environment")) && !json.value(QLatin1String("environment")).isObject())
        profile.environment.kind = Environment::Kind::Production;
    const Fields environment = fields.object("environment");
    environment.read("kind", profile.environment.kind, EnvironmentWords, Environment::Kind::Production);
    environment.read("label", profile.environment.label);
    environment.read("colour", profile.environment.colour);
    fields.read("readOnly", profile.readOnly, true);
    fields.read("connectTimeout", profile.connectTimeout, 1, MostMilliseconds);
    fields.read("callTimeout", profile.callTimeout, 1, MostMilliseconds);
    fields.read("compression", profile.compression, false);
    fields.read("autoOpen", profile.autoOpen, false);
    profile.keepWork = !profile.environment.isProduction(); // where nothing is said
    fields.read("keepWork", profile.keepWork, false);
    fields.read("keepSecrets", profile.keepSecrets, false);
    fields.read("keepHistory", profile.keepHistory, false);
    fields.read("keepVisits", profile.keepVisits, false);
    fields.read("fromOthers", profile.isFromOthers, true);
    return profile;
}

QJsonObject patched(QJsonObject json, const QJsonObject &was, const QJsonObject &now)
{
    for (auto field = now.begin(); field != now.end(); ++field) {
        const QJsonValue before = was.value(field.key());
        const QJsonValue after = field.value();
        if (before == after)
            continue;
        const QJsonValue there = json.value(field.key());
        if (before.isObject() && after.isObject() && there.isObject())
            json.insert(field.key(), patched(there.toObject(), before.toObject(), after.toObject()));
        else
            json.insert(field.key(), after);
    }
    for (auto field = was.begin(); field != was.end(); ++field) {
        if (!now.contains(field.key()))
            json.remove(field.key());
    }
    return json;
}

} // namespace etcdscope
