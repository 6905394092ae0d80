// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/client/net/tls/tlsfile.h"
#include "core/client/net/tls/tlssettings.h"

#include <QList>
#include <QSslCertificate>
#include <QSslKey>
#include <QString>

namespace etcdscope {

/// The CA, certificate and key files of a connection, each read once. If only the certificate file or only
/// the key file is given, it is used for both. The same passphrase is tried on all three.
struct TlsFiles
{
    struct Client
    {
        QList<QSslCertificate> chain; ///< the certificate of the key, then its issuers, then all others
        QSslKey key;
    };

    /// With TlsSettings::isOnSshHost, the contents come from `remote`. A file missing there is Unreadable.
    TlsFiles(const TlsSettings &settings, const QString &passphrase, const RemoteFileContents &remote = {});

    /// Finds the client key's certificate. Needs a certificate or key path. Fails if the pair is ambiguous.
    [[nodiscard]] Result<Client> findClientCertificateAndKey() const;
    /// The file that is needed and that the passphrase does not open; empty if there is none.
    [[nodiscard]] QString lockedFile() const;

    TlsFile authority;
    TlsFile certificate;
    TlsFile key;

private:
    bool m_isOneFieldEmpty;
};

} // namespace etcdscope
