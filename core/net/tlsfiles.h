// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/net/tlsfile.h"
#include "core/net/tlssettings.h"

#include <QList>
#include <QSslCertificate>
#include <QSslKey>
#include <QString>

namespace etcdscope {

/// The three files of a connection, each read once. If only one of Client certificate and Client key is
/// given, that file stands for both. The one passphrase is tried on all three.
struct TlsFiles
{
    struct Client
    {
        QList<QSslCertificate> chain; ///< the certificate of the key, then its issuers, then all others
        QSslKey key;
    };

    /// With TlsSettings::isOnSshHost, the files are taken from `remote`. One that is not there is Unreadable.
    TlsFiles(const TlsSettings &settings, const QString &passphrase, const RemoteFileContents &remote = {});

    /// Precondition: `certificate` has a path. An error has the tlsCause Other if several keys would do.
    [[nodiscard]] Result<Client> client() const;
    /// The file that is needed and that the passphrase does not open; empty if there is none.
    [[nodiscard]] QString lockedFile() const;

    TlsFile authority;
    TlsFile certificate;
    TlsFile key;

private:
    bool m_isOneFieldEmpty;
};

} // namespace etcdscope
