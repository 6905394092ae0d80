// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>

#include <optional>

namespace etcdscope {

/// Returns the trusted CAs if SSL_CERT_FILE or SSL_CERT_DIR is set, by the rules of Go and etcdctl:
/// - The file replaces the system's bundle, and the folders, separated by colons, replace its folders. So the
///   system's CAs are included unless both variables are set.
/// - Unreadable files are skipped. An empty list therefore means that no CA is trusted.
///
/// Returns std::nullopt if neither is set, and always on Windows and macOS. The files are read again only
/// when a variable changes. Thread-safe.
[[nodiscard]] std::optional<QList<QSslCertificate>> authoritiesOfEnvironment();

} // namespace etcdscope
