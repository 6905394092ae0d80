// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QList>
#include <QSslError>

namespace etcdscope {

/// Returns the most important of the errors found in a certificate: the one to fix first.
[[nodiscard]] TlsCause causeOf(const QList<QSslError> &errors);

/// Returns why a handshake failed. `words` is OpenSSL's error text; it includes the server's TLS alert, if
/// there was one. `own` is the client certificate of this program; null = none.
[[nodiscard]] TlsCause causeOfHandshake(const QString &words, const QSslCertificate &own);

/// Describes all errors. For a wrong name, the text also lists the names in the certificate.
[[nodiscard]] QString textOf(const QList<QSslError> &errors);

/// Returns the names and addresses that the certificate is valid for, as one short line of plain text. Only
/// the first few are listed. Empty when there are none.
[[nodiscard]] QString validNames(const QSslCertificate &certificate);

/// A property of replies of Qt's HTTP: why the server's certificate was refused.
inline constexpr char CertificateErrorsProperty[] = "etcdscope.certificateErrors";

} // namespace etcdscope
