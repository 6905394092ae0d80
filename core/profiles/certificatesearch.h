// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The CA and the client certificates among some files, told apart by their contents.
struct CertificateSearch
{
    static constexpr int maxFiles = 500;

    struct Client
    {
        QString certificateFile;
        QString keyFile = {};       ///< empty = not among the files; never the key of a CA
        QString authorityFile = {}; ///< of the CA that goes with it; empty = not among the files
        QSslCertificate certificate = QSslCertificate(); ///< null if a passphrase hides it
        bool isForClientsOnly = false;
    };

    QString authorityFile = {};   ///< empty if there is none, or if it depends on the client that is chosen
    QList<Client> clients = {};   ///< those that fit equally well; certificates for clients only come first
    bool hasTooManyFiles = false; ///< more than maxFiles; then nothing was read

    /// Reads the files in `paths`, and those in its folders and two levels below. A link that leads out of
    /// its folder is not followed. `serverChain` is what the server has sent, if known; it decides between
    /// several CAs. Blocks, so call it on a worker.
    [[nodiscard]] static CertificateSearch in(const QStringList &paths,
                                              const QList<QSslCertificate> &serverChain);
};

} // namespace etcdscope
