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

/// The certificates and private keys in a file. The file may be PEM, DER, PKCS#7, PKCS#12, or Base64 of one
/// of these, as in a Kubernetes Secret. PEM may be indented, in UTF-16, on one line with "\n", or inside
/// other text. The format is detected from the contents, never from the file name.
struct TlsFile
{
    static constexpr qint64 maxSize = qint64(16) * 1024 * 1024;

    /// What is wrong with the file, or what it is instead. This explains a missing certificate or key.
    enum class Kind {
        Unknown,
        Missing,
        NotAFile,
        Unreadable, ///< `detail` has the system's error message
        TooLarge,
        Empty,
        Damaged, ///< corrupt or truncated; see `damagedLine`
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
    /// Why a key in the file could not be read. In PKCS#12, the certificates may then be missing too. The
    /// tlsCause is KeyNeedsPassphrase, WrongPassphrase or UnsupportedKey.
    std::optional<Error> keyError = {};
    Kind kind = Kind::Unknown;
    QString detail = {};
    qint64 size = 0;        ///< bytes; -1 = compressed, and too large when decompressed
    qint64 damagedLine = 0; ///< the line of the first damaged block; 0 = none, or a binary file

    bool isPkcs12 = false;
    bool isPlainPem = false; ///< in the strict form that etcdctl and curl read
    bool hasEncryptedKey = false;
    bool hasOnlyCertificates = true;

    /// Whether the file needs a passphrase that is missing or wrong.
    [[nodiscard]] bool isLocked() const;
    /// Return why the file has no certificate, or no key; nothing if it has one. The error is of kind Local,
    /// has a tlsCause, and names the file.
    [[nodiscard]] std::optional<Error> noCertificateError() const;
    [[nodiscard]] std::optional<Error> noKeyError() const;
};

/// An empty path gives an empty result. `passphrase` is ignored if the file is not encrypted.
[[nodiscard]] TlsFile readTlsFile(const QString &path, const QString &passphrase);
[[nodiscard]] TlsFile parseTlsFile(const QByteArray &bytes, const QString &passphrase);

} // namespace etcdscope
