// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/client/net/tls/tlssettings.h"

#include <QSslConfiguration>

class QSslCertificate;

namespace etcdscope {

/// The configuration of a connection that trusts the system's authorities.
[[nodiscard]] QSslConfiguration systemTlsConfiguration();

/// On Windows, the first configuration or certificate makes Qt read all of the system's authorities, which
/// can take half a second. This does it on another thread, so that the window need not wait. Elsewhere it
/// reads the files of authoritiesOfEnvironment().
void prepareTls();

/// TlsSettings with the contents of their files, ready to make connections.
struct TlsIdentity
{
    QSslConfiguration configuration = systemTlsConfiguration();
    /// Those of the CA file, or else of authoritiesOfEnvironment(). If it is empty, the CAs of
    /// `configuration` count. See core/client/net/tls/tlstrust.h for how they are used.
    QList<QSslCertificate> authorities;
    QString serverName; ///< the name expected in the server's certificate; empty = the host
    /// SHA-256, 32 bytes each. If the list is not empty, exactly these certificates are accepted, whatever
    /// verification says.
    QByteArrayList acceptedFingerprints;
    TlsFileForms forms;
};

/// Reads the files named in `settings`. See TlsFile and TlsFiles for the forms that they may have. An error
/// is of kind Local: its tlsCause says what is wrong, and its detail names the file. It never contains the
/// passphrase. With TlsSettings::isOnSshHost, the files are taken from `remote`.
[[nodiscard]] Result<TlsIdentity> loadTlsIdentity(const TlsSettings &settings, const QString &passphrase,
                                                  const RemoteFileContents &remote = {});

/// Returns the SHA-256 of a certificate, in the form of TlsSettings::acceptedFingerprints.
[[nodiscard]] QByteArray fingerprintOf(const QSslCertificate &certificate);

} // namespace etcdscope
