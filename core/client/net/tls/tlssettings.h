// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QHash>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The TLS settings of a connection, as the user enters them. They hold file names, no file contents and no
/// secrets. The files are read anew for each session, so that a replaced certificate is used.
struct TlsSettings
{
    QString authorityFile;   ///< one or more certificates; empty = the system's
    QString certificateFile; ///< client certificate with its chain; empty = none, or in keyFile
    QString keyFile;         ///< client key; empty = none, or in certificateFile
    QString serverName;      ///< the name expected in the server's certificate; empty = the endpoint's host
    /// SHA-256 of certificates, one for each member, that are accepted whatever is wrong with them. If the
    /// list is not empty, no other certificate is accepted.
    QByteArrayList acceptedFingerprints;
    /// The three files are on the host of the SSH tunnel, which reads them into memory. They are then never
    /// looked for on this computer.
    bool isOnSshHost = false;
    /// The user has agreed that `sudo -n` reads them there. An import or a pasted command never sets this.
    bool usesSudo = false;

    bool operator==(const TlsSettings &) const = default;

    /// Whether any field is set. If so, endpoints use TLS unless the user typed "http://".
    [[nodiscard]] bool isSet() const { return *this != TlsSettings(); }
    /// The paths that are set, each once.
    [[nodiscard]] QStringList files() const;
};

/// The contents of files on the SSH host, by path. They include a private key.
using RemoteFileContents = QHash<QString, QByteArray>;

/// Whether other programs, such as etcdctl and curl, can read the files of TlsSettings as they are.
struct TlsFileForms
{
    bool isAuthorityPem = true;   ///< with nothing but certificates
    bool isCertificatePem = true; ///< with the client's own certificate first
    bool isKeyPem = true;
    bool isKeyEncrypted = false; ///< curl asks for the passphrase; etcdctl cannot
};

} // namespace etcdscope
