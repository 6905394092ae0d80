// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The result of searching some files for a CA and client certificates. Files are classified by content.
struct CertificateSearch
{
    static constexpr int maxFiles = 500;

    struct Client
    {
        QString certificateFile;
        QString keyFile = {};       ///< empty = not among the files; never the key of a CA
        QString authorityFile = {}; ///< the CA file to use with this client; empty = none found
        QSslCertificate certificate = QSslCertificate(); ///< null if it is encrypted
        bool isForClientsOnly = false;
    };

    QString authorityFile = {};   ///< empty if there is none, or if it depends on the client that is chosen
    QList<Client> clients = {};   ///< the best candidates; client-only certificates come first
    bool hasTooManyFiles = false; ///< more than maxFiles; then nothing was read

    /// Reads the files in `paths`, and searches its folders and two levels of subfolders. Does not follow a
    /// symlink out of a folder. `serverChain`, if known, chooses among several CAs. Blocks, so use a worker.
    [[nodiscard]] static CertificateSearch searchPaths(const QStringList &paths,
                                                       const QList<QSslCertificate> &serverChain);
};

} // namespace etcdscope
