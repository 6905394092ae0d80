// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QList>
#include <QSslKey>

class QSslCertificate;

namespace etcdscope {

/// Reads a private key from DER, or from one block of strict PEM: RSA, EC or DSA in PKCS#1, SEC1 or PKCS#8,
/// encrypted or not. Errors are of kind Local and have a tlsCause. For a kind of key that Qt cannot use (Qt
/// 6.4 knows no Ed25519), the error names that kind.
[[nodiscard]] Result<QSslKey> readTlsKey(const QByteArray &key, const QByteArray &passphrase);

/// Those of `certificates` that have the public half of this private key.
[[nodiscard]] QList<QSslCertificate> certificatesOfKey(const QSslKey &key,
                                                       const QList<QSslCertificate> &certificates);

} // namespace etcdscope
