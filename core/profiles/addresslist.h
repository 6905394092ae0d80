// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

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

} // namespace etcdscope
