// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/foreignconnections.h"

#include "core/base/files/filepaths.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/connections/profiles/production.h"
#include "core/connections/profiles/profilejson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <openssl/evp.h>

#include <array>
#include <memory>

namespace etcdscope {

namespace {

using ImportRemark = ProfileStore::Imported::Remark;

/// A part of an export. Whatever is missing or of another type reads as empty.
struct Node
{
    QJsonValue json;

    [[nodiscard]] Node operator[](const char *name) const { return {json[QLatin1String(name)]}; }
    [[nodiscard]] QString text() const { return json.toString().trimmed(); }
    [[nodiscard]] bool is(const char *word) const
    {
        return text().compare(QLatin1String(word), Qt::CaseInsensitive) == 0;
    }
    /// For a switch that protects the user: what is neither missing nor false counts as on.
    [[nodiscard]] bool isOn() const { return json.toBool(!json.isUndefined() && !json.isNull()); }
    [[nodiscard]] QString path() const { return withHomeFolder(text()); }
    [[nodiscard]] QList<Node> items() const
    {
        QList<Node> nodes;
        const QJsonArray array = json.toArray();
        for (const QJsonValue &item : array)
            nodes << Node{item};
        return nodes;
    }
};

Node nodeOf(const QByteArray &bytes)
{
    const QJsonDocument document = QJsonDocument::fromJson(bytes);
    return {document.isArray() ? QJsonValue(document.array()) : QJsonValue(document.object())};
}

/// All these programs call the fields "host" and "port". `usualPort` is left out.
QString addressIn(const Node &node, int usualPort = 0)
{
    QString host = node["host"].text();
    if (host.count(u':') > 1 && !host.contains(u'[') && !host.contains(u'/'))
        host = u'[' + host + u']';
    const int port = node["port"].json.toInt();
    return port == 0 || port == usualPort ? host : QStringLiteral("%1:%2").arg(host).arg(port);
}

void addEndpoint(Profile &profile, const QString &address, bool isSecure)
{
    const QLatin1String scheme(address.contains(u"://") ? "" : isSecure ? "https://" : "http://");
    const qsizetype start = QString(scheme + address).indexOf(u"://") + 3;
    QString endpoint = scheme + address;
    if (const qsizetype at = endpoint.lastIndexOf(u'@'); at >= start) // a user and a password
        endpoint.remove(start, at - start + 1);
    profile.endpoints << endpoint;
}

/// The readers fill the profile, and return what the user should know about it.
using Finding = std::optional<ImportRemark>;

/// Adds one more SSH server to the way. The server before it becomes a jump host. ssh takes no key file for
/// a jump host from its command line, so `finding` tells if one is dropped.
void addHop(Profile &profile, const Node &server, const QString &user, const QString &keyFile,
            Finding &finding)
{
    TunnelSettings &tunnel = profile.tunnel;
    if (!tunnel.identityFile.isEmpty())
        finding = ImportRemark::JumpKeyDropped;
    if (tunnel.isSet())
        tunnel.jumpHosts << tunnel.host;
    tunnel.kind = TunnelSettings::Kind::Ssh;
    tunnel.host = user.isEmpty() ? addressIn(server, 22) : QString(user + u'@' + addressIn(server, 22));
    tunnel.identityFile = keyFile;
}

/// False if the list, which commas or blanks separate, is empty.
bool addEndpoints(Profile &profile, const QString &list, bool isSecure)
{
    static const QRegularExpression separators(QStringLiteral("[,;\\s]+"));
    const QStringList addresses = list.split(separators, Qt::SkipEmptyParts);
    for (const QString &address : addresses)
        addEndpoint(profile, address, isSecure);
    return !addresses.isEmpty();
}

void addPrefix(Profile &profile, const QString &prefix)
{
    if (!prefix.isEmpty())
        profile.prefixes << prefix.toUtf8();
}

Finding readDbxLayers(Profile &profile, const Node &connection, const Node &whole)
{
    Finding finding;
    bool hasProxy = false;
    for (Node layer : connection["transport_layers"].items()) {
        if (!layer["enabled"].json.toBool(true))
            continue;
        if (const QString shared = layer["profile_id"].text(); !shared.isEmpty()) {
            layer = {};
            for (const Node &candidate : whole["tunnelProfiles"].items()) {
                if (candidate["id"].text() == shared)
                    layer = candidate;
            }
        }
        if (layer["type"].is("ssh") && !hasProxy) {
            addHop(profile, layer, layer["user"].text(), layer["key_path"].text(), finding);
        } else if (layer["type"].is("proxy") && !profile.tunnel.isSet() && !std::exchange(hasProxy, true)) {
            profile.proxy = {.kind = layer["proxy_type"].is("http") ? ProxySettings::Kind::Http
                                                                    : ProxySettings::Kind::Socks5,
                             .host = layer["host"].text(),
                             .port = std::clamp(layer["port"].json.toInt(), 0, 65'535),
                             .user = layer["username"].text()};
        } else {
            return ImportRemark::RouteMissing;
        }
    }
    const bool hasOlderRoute = connection["ssh_enabled"].json.toBool() ||
                               connection["proxy_enabled"].json.toBool() ||
                               !connection["ssh_tunnels"].items().isEmpty();
    return hasOlderRoute && !hasProxy && !profile.tunnel.isSet() ? ImportRemark::RouteMissing : finding;
}

Finding readDbx(Profile &profile, const Node &connection, const Node &whole)
{
    if (!connection["db_type"].is("etcd"))
        return ImportRemark::NotEtcd;
    const bool isSecure = connection["ssl"].isOn();
    if (!addEndpoints(profile, connection["etcd_endpoints"].text(), isSecure))
        addEndpoint(profile, addressIn(connection), isSecure);
    profile.user = connection["username"].text();
    profile.tls.authorityFile = connection["ca_cert_path"].path();
    profile.tls.certificateFile = connection["client_cert_path"].path();
    profile.tls.keyFile = connection["client_key_path"].path();
    profile.readOnly = connection["read_only"].isOn();
    if (connection["is_production"].isOn())
        makeProduction(profile);
    return readDbxLayers(profile, connection, whole);
}

Finding readWorkbench(Profile &profile, const Node &entry, const Node &)
{
    const Node connection = entry["connection"];
    const Node tls = connection["tls"];
    const Node ssh = connection["ssh"];
    addEndpoint(profile, addressIn(connection), tls.json.isObject());
    addPrefix(profile, connection["namespace"].json.toString());
    profile.user = connection["user"]["username"].text();
    profile.tls.serverName = tls["domain"].text();
    Finding finding;
    if (ssh.json.isObject())
        addHop(profile, ssh, ssh["user"].text(), {}, finding);
    const bool hasFiles = !tls["cert"].items().isEmpty() || tls["identity"].json.isObject() ||
                          ssh["identity"]["key"].json.isObject();
    return hasFiles ? ImportRemark::FilesMissing : finding;
}

Finding readTablePro(Profile &profile, const Node &connection, const Node &)
{
    if (!connection["type"].is("etcd"))
        return ImportRemark::NotEtcd;
    const Node more = connection["additionalFields"];
    addEndpoint(profile, addressIn(connection),
                !more["etcdTlsMode"].text().isEmpty() && !more["etcdTlsMode"].is("Disabled"));
    addPrefix(profile, more["etcdKeyPrefix"].json.toString());
    profile.user = connection["username"].text();
    profile.tls.authorityFile = more["etcdCaCertPath"].path();
    profile.tls.certificateFile = more["etcdClientCertPath"].path();
    profile.tls.keyFile = more["etcdClientKeyPath"].path();
    profile.readOnly = connection["safeModeLevel"].is("readOnly");
    if (const QString group = connection["groupName"].text(); !group.isEmpty())
        profile.folder << group;
    Finding finding;
    if (const Node ssh = connection["sshConfig"]; ssh["enabled"].isOn()) {
        for (const Node &hop : ssh["jumpHosts"].items() + QList{ssh})
            addHop(profile, hop, hop["username"].text(), hop["privateKeyPath"].text(), finding);
    }
    const bool hasOtherRoute = connection["tunnelCommand"].json.isObject() ||
                               (!connection["sshProfileId"].text().isEmpty() && !profile.tunnel.isSet());
    return hasOtherRoute ? ImportRemark::RouteMissing : finding;
}

/// An export and TableCraft's own datasources.json have the same entries. A field that has its default may
/// be missing. The certificate of the server is always verified here, whatever `tlsMode` says.
Finding readTableCraft(Profile &profile, const Node &source, const Node &)
{
    if (!source["pluginId"].is("etcd"))
        return ImportRemark::NotEtcd;
    const Node config = source["config"];
    const bool isSecure = !config["tlsMode"].text().isEmpty() && !config["tlsMode"].is("disable");
    if (QString(config["endpoints"].text() + config["host"].text()).contains(u'/'))
        return ImportRemark::Unreadable; // a scheme would overrule tlsMode
    if (!addEndpoints(profile, config["endpoints"].text(), isSecure)) {
        const QJsonObject address{
            {QStringLiteral("host"), config["host"].json.toString(QStringLiteral("localhost"))},
            {QStringLiteral("port"), config["port"].json.toInt(2379)}};
        addEndpoint(profile, addressIn({address}), isSecure);
    }
    QByteArray prefix = config["namespace"].json.toString().toUtf8();
    if (config["namespaceEncoding"].is("base64")) {
        const auto decoded = QByteArray::fromBase64Encoding(prefix, QByteArray::AbortOnBase64DecodingErrors);
        if (!decoded)
            return ImportRemark::Unreadable; // without its prefix, the connection would open all keys
        prefix = *decoded;
    }
    if (!prefix.isEmpty())
        profile.prefixes << prefix;
    if (const QByteArray separator = config["keyDelimiter"].json.toString().toUtf8(); separator.size() == 1)
        profile.separator = separator.front();
    if (!config["authMode"].is("none") && !config["authMode"].is("clientCN"))
        profile.user = config["user"].text();
    if (isSecure) {
        profile.tls.authorityFile = config["tlsCa"].path();
        profile.tls.certificateFile = config["tlsCert"].path();
        profile.tls.keyFile = config["tlsKey"].path();
        profile.tls.serverName = config["serverName"].text();
    }
    profile.readOnly = source["readOnly"].isOn();
    profile.folder = source["folder"].text().split(u'/', Qt::SkipEmptyParts);
    Finding finding;
    if (const Node ssh = source["ssh"]; ssh["enabled"].isOn())
        addHop(profile, ssh, ssh["user"].text(), ssh["auth"].is("key") ? ssh["keyPath"].path() : QString(),
               finding);
    return finding;
}

} // namespace

std::optional<ForeignConnections> ForeignConnections::read(const QByteArray &bytes)
{
    // etcd-workbench writes its list in Base64.
    const auto decoded =
        QByteArray::fromBase64Encoding(bytes.trimmed(), QByteArray::AbortOnBase64DecodingErrors);
    const Node whole = nodeOf(decoded ? *decoded : bytes);
    const QList<Node> entries = whole.items() + whole["connections"].items() + whole["datasources"].items();
    const Node first = entries.value(0);
    const auto reader = first["db_type"].json.isString()         ? readDbx
                        : first["connection"].json.isObject()    ? readWorkbench
                        : first["pluginId"].json.isString()      ? readTableCraft
                        : whole["formatVersion"].json.isDouble() ? readTablePro
                                                                 : nullptr;
    if (!reader)
        return std::nullopt;
    static const QUuid space = QUuid::fromString(QStringLiteral("0c5a7f52-3e1b-4f0e-9a57-7d2b6c41e8a3"));
    ForeignConnections result;
    for (const Node &entry : entries) {
        Profile profile;
        profile.name = entry["name"].text();
        Finding finding = reader(profile, entry, whole);
        const auto isSkipped = [&finding] {
            return finding && finding != ImportRemark::FilesMissing &&
                   finding != ImportRemark::JumpKeyDropped;
        };
        if (!isSkipped() && (!EndpointSet::parse(profile.endpoints) ||
                             profile.tunnel.wrongField() != TunnelSettings::Field::None))
            finding = ImportRemark::Unreadable;
        if (finding)
            result.notes << ProfileStore::Imported::Note{*finding, profile.name};
        if (isSkipped())
            continue;
        profile.id = QUuid::createUuidV5(space, QJsonDocument(profileToJson(profile)).toJson());
        result.profiles << profile;
    }
    return result;
}

bool isEncryptedExport(const QByteArray &bytes)
{
    return nodeOf(bytes)["format"].is("dbx-encrypted");
}

/// Version 1 is AES-256-GCM with the tag at the end, and a key from PBKDF2 with SHA-256.
Result<QByteArray> decryptedExport(const QByteArray &bytes, const QString &passphrase)
{
    constexpr int rounds = 100'000;
    constexpr int tagSize = 16;
    const Node envelope = nodeOf(bytes);
    const auto field = [&](const char *name) {
        return QByteArray::fromBase64(envelope[name].text().toLatin1());
    };
    const auto raw = [](const QByteArray &array) {
        return reinterpret_cast<const uchar *>(array.constData());
    };
    const QByteArray salt = field("salt");
    const QByteArray nonce = field("iv");
    const QByteArray sealed = field("data");
    if (envelope["version"].json.toInt() != 1 || nonce.size() != 12 || sealed.size() < tagSize)
        return Error{.kind = ErrorKind::Unsupported,
                     .detail = QStringLiteral("not version 1 of dbx-encrypted")};

    const QByteArray secret = passphrase.toUtf8();
    QByteArray tag = sealed.last(tagSize);
    QByteArray plain(sealed.size() - tagSize, Qt::Uninitialized);
    auto *const out = reinterpret_cast<uchar *>(plain.data());
    std::array<uchar, 32> key{};
    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(EVP_CIPHER_CTX_new(),
                                                                                 EVP_CIPHER_CTX_free);
    int size = 0;
    const bool isRight =
        cipher &&
        PKCS5_PBKDF2_HMAC(secret.constData(), int(secret.size()), raw(salt), int(salt.size()), rounds,
                          EVP_sha256(), int(key.size()), key.data()) == 1 &&
        EVP_DecryptInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, key.data(), raw(nonce)) == 1 &&
        EVP_DecryptUpdate(cipher.get(), out, &size, raw(sealed), int(plain.size())) == 1 &&
        EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_SET_TAG, tagSize, tag.data()) == 1 &&
        EVP_DecryptFinal_ex(cipher.get(), out + size, &size) == 1;
    if (!isRight)
        return Error{.kind = ErrorKind::Unauthenticated};
    return plain;
}

} // namespace etcdscope
