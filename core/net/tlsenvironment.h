// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>

#include <optional>

namespace etcdscope {

/// Returns the CAs that replace the system's because SSL_CERT_FILE or SSL_CERT_DIR is set. The rules are
/// Go's, and so etcdctl's:
/// - The file replaces the system's bundle, and the folders, separated by colons, replace its folders. So the
///   system's CAs are included unless both variables are set.
/// - What cannot be read is skipped. An empty list therefore means that no CA is trusted.
/// - Windows and macOS ignore the variables.
///
/// Returns std::nullopt if the variables do not apply. The files are read again only when a variable changes.
/// Thread-safe.
[[nodiscard]] std::optional<QList<QSslCertificate>> authoritiesOfEnvironment();

} // namespace etcdscope
