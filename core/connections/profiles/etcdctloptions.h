// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringView>

#include <optional>

namespace etcdscope {

/// The connection options of etcdctl, for both APIs.
enum class EtcdctlOption {
    Endpoints,
    CaFile,
    CertificateFile,
    KeyFile,
    InsecureSkipVerify,
    InsecureTransport,
    InsecureDiscovery,
    User,
    Password,
    Token,
    DiscoverySrv,
    DiscoverySrvName,
    ConnectTimeout,
    CallTimeout,
    ListenEndpoints,    ///< only of a server
    ClientCertificates, ///< only of a server: whether it asks for them
    Api,                ///< exists only as a variable
    Output,             ///< any option that does not concern the connection
};

struct EtcdctlOptionInfo
{
    EtcdctlOption option;
    bool takesValue; ///< false: it may have a value, but only after "="
    bool v2Only;     ///< only in etcdctl for API 2
};

/// Finds a flag by its name without dashes, long or a single letter.
[[nodiscard]] std::optional<EtcdctlOptionInfo> etcdctlFlag(QStringView name);
/// Finds a variable by its name, such as "ETCDCTL_ENDPOINTS".
[[nodiscard]] std::optional<EtcdctlOptionInfo> etcdctlVariable(QStringView name);
/// Finds a setting of etcd, or of a server that uses etcd, which tells a client how to connect. `name` is a
/// flag without dashes, or a variable such as "ETCD_TRUSTED_CA_FILE". etcd's own certificate and key are
/// none.
[[nodiscard]] std::optional<EtcdctlOptionInfo> serverSetting(QStringView name);
/// Finds a flag of curl that concerns the connection or has a value, by its name without dashes.
[[nodiscard]] std::optional<EtcdctlOptionInfo> curlFlag(QStringView name);
/// The endpoint in a URL of etcd's API, such as "https://a:1/health". Empty for any other URL: people also
/// download with curl.
[[nodiscard]] QString endpointOfRequest(const QString &url);
/// Whether etcdctl has this command, such as "get" or "member".
[[nodiscard]] bool isEtcdctlCommand(QStringView word);

/// Parses a duration in Go's format ("1m30s", "500ms"). Returns milliseconds, rounded up. std::nullopt when
/// the text is no duration, or the duration is not above 0 or does not fit into an int.
[[nodiscard]] std::optional<int> goDuration(QStringView text);
/// Parses a truth value like Go's strconv.ParseBool().
[[nodiscard]] std::optional<bool> goBool(QStringView text);

} // namespace etcdscope
