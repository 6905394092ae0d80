// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QList>
#include <QSslKey>

class QSslCertificate;

namespace etcdscope {

/// Reads a private key from DER, or from one block of strict PEM: RSA, EC, DSA or Ed25519 in PKCS#1, SEC1 or
/// PKCS#8, encrypted or not. An Ed25519 key is QSsl::Opaque. Errors are of kind Local and have a tlsCause.
/// For a kind of key that cannot be used, such as Ed448, the error names that kind.
[[nodiscard]] Result<QSslKey> readTlsKey(const QByteArray &key, const QByteArray &passphrase);

/// Those of `certificates` that have the public half of this private key.
[[nodiscard]] QList<QSslCertificate> certificatesOfKey(const QSslKey &key,
                                                       const QList<QSslCertificate> &certificates);

} // namespace etcdscope
