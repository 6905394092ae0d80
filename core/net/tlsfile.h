// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>
#include <QList>
#include <QSslCertificate>
#include <QSslKey>
#include <QString>

#include <optional>

namespace etcdscope {

/// The certificates and private keys in a file, in whatever form it has them: PEM, DER, PKCS#7, PKCS#12, or
/// Base64 of one of these, as in a Kubernetes Secret. PEM may be indented, in UTF-16, on one line with "\n",
/// and amid other text. The contents decide, never the name.
struct TlsFile
{
    static constexpr qint64 maxSize = qint64(16) * 1024 * 1024;

    /// What the file is apart from its certificates and keys. It explains why the wanted one is missing.
    enum class Kind {
        Unknown,
        Missing,
        NotAFile,
        Unreadable, ///< `detail` has the words of the system
        TooLarge,
        Empty,
        Damaged, ///< or cut off; see `damagedLine`
        Archive,
        SigningRequest,
        PublicKey,
        SshKey,
        JavaKeyStore,
        Kubeconfig,
        RevocationList,
    };

    QString path = {};
    QList<QSslCertificate> certificates = {}; ///< in the order of the file, each once
    QList<QSslKey> keys = {};
    /// Why a key in the file was not read. For PKCS#12 this may keep the certificates away too. The tlsCause
    /// is KeyNeedsPassphrase, WrongPassphrase or UnsupportedKey.
    std::optional<Error> keyError = {};
    Kind kind = Kind::Unknown;
    QString detail = {};
    qint64 size = 0;        ///< bytes; -1 = packed, and too large when unpacked
    qint64 damagedLine = 0; ///< where the first block begins that had to be left out; 0 = none, or no text

    bool isPkcs12 = false;
    bool isPlainPem = false; ///< in the strict form that etcdctl and curl read
    bool hasEncryptedKey = false;
    bool hasOnlyCertificates = true;

    /// Whether a passphrase, or another one, would give more.
    [[nodiscard]] bool isLocked() const;
    /// Why there is no certificate, or no key; nothing if there is one. Errors are of kind Local, have a
    /// tlsCause, and name the file.
    [[nodiscard]] std::optional<Error> lackOfCertificate() const;
    [[nodiscard]] std::optional<Error> lackOfKey() const;
};

/// An empty path gives an empty result. A file that needs no passphrase opens with any.
[[nodiscard]] TlsFile readTlsFile(const QString &path, const QString &passphrase);
[[nodiscard]] TlsFile parseTlsFile(const QByteArray &bytes, const QString &passphrase);

} // namespace etcdscope
