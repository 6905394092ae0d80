// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <optional>
#include <utility>

namespace etcdscope {

/// Splits addresses at commas, semicolons and blanks. Removes quotes, the brackets of a list, and brackets
/// around an IPv4 address. The addresses are not checked.
[[nodiscard]] QStringList splitAddresses(const QString &text);

/// Returns the addresses, unvalidated, if the text has only addresses and comments; otherwise nothing. Words
/// that only spaces separate must all contain a dot or colon, or all end in a digit. So "a:1 b.example" and
/// "node1 node2" are lists, but "source env.sh" is not.
[[nodiscard]] QStringList listedAddresses(const QString &text);

struct AddressesWithBasePath
{
    QStringList addresses;
    QString basePath; ///< the URL path below which a proxy serves etcd, such as "/etcd"
};

/// Splits the base path off the addresses. etcd's own paths are dropped, so "http://a:1/etcd/v2/keys/b?c" has
/// the base path "/etcd", and "a:1/health" has none. As in a browser, a URL with a scheme and a path defaults
/// to port 80 or 443. An address stays unchanged if its base path is invalid or differs from an earlier one.
[[nodiscard]] AddressesWithBasePath splitBasePath(const QStringList &addresses);

/// The ports that a compose file or `docker run` publishes.
class PublishedPorts final
{
public:
    /// Nothing if `text` starts no container with a network of its own.
    [[nodiscard]] static std::optional<PublishedPorts> of(const QString &text);

    /// Returns `endpoint`, whose parsed form is `url`, as it is reached from outside of the container. Empty
    /// if its port is not published. A client's address of another host stays.
    [[nodiscard]] QString outside(const QString &endpoint, const QUrl &url, bool isOfServer) const;

private:
    QHash<int, std::pair<QString, int>> m_ports; // by the container's port; the host may be empty
    bool m_hasFixedAddress = false;
};

} // namespace etcdscope
