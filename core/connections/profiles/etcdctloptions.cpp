// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/etcdctloptions.h"

#include "core/text/duration.h"

#include <QRegularExpression>

#include <cmath>
#include <limits>

namespace etcdscope {

namespace {

using Option = EtcdctlOption;

struct Flag
{
    const char *name;
    EtcdctlOptionInfo info;
};

constexpr Flag Flags[] = {
    {"endpoints", {Option::Endpoints, true, false}},
    {"endpoint", {Option::Endpoints, true, true}},
    {"peers", {Option::Endpoints, true, true}},
    {"C", {Option::Endpoints, true, true}},
    {"cacert", {Option::CaFile, true, false}},
    {"ca-file", {Option::CaFile, true, true}},
    {"cert", {Option::CertificateFile, true, false}},
    {"cert-file", {Option::CertificateFile, true, true}},
    {"key", {Option::KeyFile, true, false}},
    {"key-file", {Option::KeyFile, true, true}},
    {"insecure-skip-tls-verify", {Option::InsecureSkipVerify, false, false}},
    {"insecure-transport", {Option::InsecureTransport, false, false}},
    {"insecure-discovery", {Option::InsecureDiscovery, false, false}},
    {"user", {Option::User, true, false}},
    {"username", {Option::User, true, true}},
    {"u", {Option::User, true, true}},
    {"password", {Option::Password, true, false}},
    {"auth-jwt-token", {Option::Token, true, false}},
    {"discovery-srv", {Option::DiscoverySrv, true, false}},
    {"d", {Option::DiscoverySrv, true, false}},
    {"D", {Option::DiscoverySrv, true, true}},
    {"discovery-srv-name", {Option::DiscoverySrvName, true, false}},
    {"dial-timeout", {Option::ConnectTimeout, true, false}},
    {"timeout", {Option::ConnectTimeout, true, true}},
    {"command-timeout", {Option::CallTimeout, true, false}},
    {"total-timeout", {Option::CallTimeout, true, true}},
    {"debug", {Option::Output, false, false}},
    {"help", {Option::Output, false, false}},
    {"h", {Option::Output, false, false}},
    {"hex", {Option::Output, false, false}},
    {"keepalive-time", {Option::Output, true, false}},
    {"keepalive-timeout", {Option::Output, true, false}},
    {"max-recv-bytes", {Option::Output, true, false}},
    {"max-request-bytes", {Option::Output, true, false}},
    {"write-out", {Option::Output, true, false}},
    {"w", {Option::Output, true, false}},
    {"no-sync", {Option::Output, false, true}},
    {"output", {Option::Output, true, true}},
    {"o", {Option::Output, true, true}},
};

constexpr Flag ServerFlags[] = {
    {"advertise-client-urls", {Option::Endpoints, true, false}},
    {"listen-client-urls", {Option::ListenEndpoints, true, false}},
    {"trusted-ca-file", {Option::CaFile, true, false}},
    {"client-cert-auth", {Option::ClientCertificates, false, false}},
    {"etcd-servers", {Option::Endpoints, true, false}},
    {"etcd-endpoints", {Option::Endpoints, true, false}},
    {"etcd-cafile", {Option::CaFile, true, false}},
    {"etcd-certfile", {Option::CertificateFile, true, false}},
    {"etcd-keyfile", {Option::KeyFile, true, false}},
    {"datastore-endpoint", {Option::Endpoints, true, false}},
    {"datastore-cafile", {Option::CaFile, true, false}},
    {"datastore-certfile", {Option::CertificateFile, true, false}},
    {"datastore-keyfile", {Option::KeyFile, true, false}},
};

constexpr Flag CurlFlags[] = {
    {"cacert", {Option::CaFile, true, false}},
    {"cert", {Option::CertificateFile, true, false}},
    {"E", {Option::CertificateFile, true, false}},
    {"key", {Option::KeyFile, true, false}},
    {"user", {Option::User, true, false}},
    {"u", {Option::User, true, false}},
    {"insecure", {Option::InsecureSkipVerify, false, false}},
    {"k", {Option::InsecureSkipVerify, false, false}},
};

} // namespace

std::optional<EtcdctlOptionInfo> etcdctlFlag(QStringView name)
{
    for (const Flag &flag : Flags) {
        if (name == QLatin1String(flag.name))
            return flag.info;
    }
    return std::nullopt;
}

std::optional<EtcdctlOptionInfo> etcdctlVariable(QStringView name)
{
    constexpr QLatin1String Prefix("ETCDCTL_");
    if (!name.startsWith(Prefix))
        return std::nullopt;
    const QString flag =
        name.mid(Prefix.size()).toString().toLower().replace(QLatin1Char('_'), QLatin1Char('-'));
    if (flag == QLatin1String("api"))
        return EtcdctlOptionInfo{Option::Api, true, false};
    return flag.size() > 1 ? etcdctlFlag(flag) : std::nullopt;
}

std::optional<EtcdctlOptionInfo> serverSetting(QStringView name)
{
    const bool isVariable = name.startsWith(u"ETCD_") || name.startsWith(u"K3S_DATASTORE_");
    const QString wanted = isVariable
                               ? name.mid(name.indexOf(u'_') + 1).toString().toLower().replace(u'_', u'-')
                               : name.toString();
    for (const Flag &flag : ServerFlags) {
        if (wanted == QLatin1String(flag.name))
            return flag.info;
    }
    return std::nullopt;
}

std::optional<EtcdctlOptionInfo> curlFlag(QStringView name)
{
    static const QStringList withValue =
        QStringLiteral(
            "A b c d e F H m o T w x X data data-binary data-raw data-urlencode header json output "
            "pass proxy referer request upload-file")
            .split(u' ');
    for (const Flag &flag : CurlFlags) {
        if (name == QLatin1String(flag.name))
            return flag.info;
    }
    return withValue.contains(name) ? std::optional(EtcdctlOptionInfo{Option::Output, true, false})
                                    : std::nullopt;
}

QString endpointOfRequest(const QString &url)
{
    static const QRegularExpression request(QStringLiteral(
        R"(^(https?://)?([^/\s-][^/\s]*+)((?<=:2379|:4001)/?$|/(health|version|metrics|livez|readyz)"
        R"(|v2/(keys|members|stats|auth)|v3(alpha|beta)?/(kv|watch|lease|auth|cluster|maintenance))([/?]|$)))"));
    const QRegularExpressionMatch match = request.match(url);
    if (!match.hasMatch())
        return {};
    return (match.capturedLength(1) > 0 ? match.captured(1) : QStringLiteral("http://")) + match.captured(2);
}

bool isEtcdctlCommand(QStringView word)
{
    static const QStringList commands =
        QStringLiteral(
            "alarm auth backup check cluster-health compact compaction defrag del downgrade elect "
            "endpoint exec-watch get help lease lock ls make-mirror member mk mkdir move-leader put "
            "rm rmdir role set setdir snapshot txn update updatedir user version watch")
            .split(u' ');
    return commands.contains(word);
}

std::optional<int> goDuration(QStringView text)
{
    if (text.isEmpty() || !text.back().isLetter()) // etcdctl needs a unit
        return std::nullopt;
    text = text.sliced(text.startsWith(u'+') ? 1 : 0);
    const double milliseconds = std::ceil(readGoDuration(text, std::chrono::milliseconds(1)).value_or(0));
    if (milliseconds < 1 || milliseconds > std::numeric_limits<int>::max())
        return std::nullopt;
    return int(milliseconds);
}

std::optional<bool> goBool(QStringView text)
{
    for (const char *word : {"1", "t", "T", "true", "TRUE", "True"}) {
        if (text == QLatin1String(word))
            return true;
    }
    for (const char *word : {"0", "f", "F", "false", "FALSE", "False"}) {
        if (text == QLatin1String(word))
            return false;
    }
    return std::nullopt;
}

} // namespace etcdscope
