// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSslCertificate>
#include <QString>

namespace etcdscope {

/// Describes a TLS file in one sentence; empty when there is no file.
struct FileFacts
{
    QString text;
    bool isProblem = false;
};

[[nodiscard]] FileFacts authorityFacts(const QString &path);
[[nodiscard]] FileFacts certificateFacts(const QString &path);
/// Also says whether the key belongs to the certificate, if that can be read.
[[nodiscard]] FileFacts keyFacts(const QString &path, const QString &passphrase,
                                 const QString &certificatePath);

/// Returns false if the key cannot be read because the passphrase is wrong or missing.
[[nodiscard]] bool opensKey(const QString &keyFile, const QString &passphrase);

/// "4F:0A:…".
[[nodiscard]] QString fingerprintText(const QByteArray &fingerprint);

/// Makes a name from a certificate safe to show, as one short line. Whoever made the certificate chose the
/// name, and it may contain line breaks.
[[nodiscard]] QString certificateName(const QString &name);

/// Returns the common name, or else the organisation, or the first alternative name, as certificateName()
/// shows it.
[[nodiscard]] QString subjectText(const QSslCertificate &certificate);
[[nodiscard]] QString issuerText(const QSslCertificate &certificate);
/// "etcd-1, by Example CA, valid until 2027-03-01".
[[nodiscard]] QString certificateText(const QSslCertificate &certificate);

} // namespace etcdscope
