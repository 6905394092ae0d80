// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/client/net/endpoints/endpointset.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

/// A link to a cluster, a key or a prefix: `etcd://host:port/key` or
/// `etcd://host:port?prefix=keys%20below`; with `etcds://` for TLS. Everything after the first slash is the
/// key, byte for byte, percent-encoded where needed. So the key `/app` is written `etcd://host:port//app` or
/// `etcd://host:port/%2Fapp`. The query may also have `api=v2`, `base-path`, `version-prefix` and `via`.
/// Further members are listed in `endpoints=host:port,host:port`. A list before the first slash is read too.
struct EtcdLink
{
    EndpointSet endpoints;
    std::optional<QByteArray> key;
    QByteArray prefix; ///< empty = all keys
    bool isV2 = false;
    QString basePath = {};      ///< as Profile::basePath
    QString versionPrefix = {}; ///< as Profile::versionPrefix
    /// The far end of a tunnel, if the endpoints mean another cluster anywhere else. It only selects among
    /// saved connections: a link never starts a tunnel of its own.
    QString via = {};

    /// The text that parse() reads, if it is not too long. No endpoint may be a socket.
    [[nodiscard]] QString toString() const;
    [[nodiscard]] bool isSecure() const { return endpoints.current().scheme() == QLatin1String("https"); }

    [[nodiscard]] static bool isLink(const QString &text);

    /// Why parse() refused a text.
    enum class Fault {
        Scheme, ///< the text does not begin with etcd:// or etcds://
        TooLong,
        Secret,       ///< the link contains a user name or a password
        Hosts,        ///< no host, or a host that cannot be parsed
        Fragment,     ///< contains '#', which must be written %23 in a key
        Encoding,     ///< a '%' without two hexadecimal digits after it
        Query,        ///< an unknown, repeated or invalid parameter
        KeyAndPrefix, ///< both a key and a prefix
    };

    /// Returns std::nullopt when the text is no valid link; `fault`, unless null, then says why.
    [[nodiscard]] static std::optional<EtcdLink> parse(const QString &text, Fault *fault = nullptr);
};

} // namespace etcdscope
