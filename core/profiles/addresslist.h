// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Splits addresses at commas, semicolons and blanks. Removes quotes, the brackets of a list, and brackets
/// around an IPv4 address. The addresses are not checked.
[[nodiscard]] QStringList splitAddresses(const QString &text);

/// The addresses of a text that has nothing else but comments; empty for any other text. They are not
/// checked. Words that only blanks separate need a dot or a colon each, or a number at the end of all: "a:1
/// b.example" and "node1 node2" are lists, and "source env.sh" is not.
[[nodiscard]] QStringList listedAddresses(const QString &text);

struct AddressesWithBasePath
{
    QStringList addresses;
    QString basePath; ///< as Profile::basePath
};

/// Takes the paths off addresses. What etcd itself serves is dropped, so "http://a:1/etcd/v2/keys/b?c" has
/// the base path "/etcd", and "a:1/health" has none. A URL with a scheme and a path gets the port 80 or 443
/// if it has none, as in a browser. An address stays as it is if its base path is invalid, or is not that of
/// the others.
[[nodiscard]] AddressesWithBasePath splitBasePath(const QStringList &addresses);

} // namespace etcdscope
