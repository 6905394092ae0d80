// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/tls/tlssettings.h"

#include <QSslCertificate>
#include <QString>

namespace etcdscope {

/// Describes a TLS file in one sentence; empty when there is no file.
struct FileFacts
{
    QString text = {};
    bool isProblem = false;
};

/// A note for each of the three fields. That of the key also says whether it belongs to the certificate.
struct TlsFacts
{
    FileFacts authority = {};
    FileFacts certificate = {};
    FileFacts key = {};
    bool mayNeedPassphrase = false;
};

/// Has no notes for files on the SSH host.
[[nodiscard]] TlsFacts tlsFacts(const TlsSettings &settings, const QString &passphrase);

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
