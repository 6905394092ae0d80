// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/pem.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// The fields of an X.509 certificate. Its signature is not checked. All texts are printable.
struct Certificate
{
    QString subject = {}; ///< "O=Example, CN=etcd"
    QString commonName = {};
    QString issuer = {};
    QStringList names = {}; ///< subject alternative names: hosts, IP addresses, URIs, e-mail addresses
    QDateTime notBefore = {};
    QDateTime notAfter = {};
    QString keyType = {}; ///< "RSA", "EC"; empty if OpenSSL does not know it
    int keyBits = 0;
    bool isAuthority = false;
    bool isForServers = false; ///< the extended key usage includes TLS server authentication
    bool isForClients = false;
    QByteArray serialNumber = {};
    QByteArray sha256 = {};

    /// Empty if OpenSSL cannot read the bytes, or they are more than one certificate.
    [[nodiscard]] static std::optional<Certificate> fromDer(const QByteArray &der);
};

/// Whether the bytes begin like a certificate in DER, or are a PEM text with a certificate.
[[nodiscard]] bool hasCertificate(QByteArrayView bytes);
/// Returns all blocks of a PEM text, or one block for a certificate in DER.
[[nodiscard]] QList<PemBlock> certificateBlocks(QByteArrayView bytes);

} // namespace etcdscope
