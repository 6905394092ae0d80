// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/net/tls/tlssettings.h"

#include <QDir>
#include <QString>

#include <memory>

namespace etcdscope {

/// The files of a server and of a user who connects to it.
struct CertificateSet
{
    QString description;             ///< what is special about it
    TlsCause cause = TlsCause::None; ///< the planted fault; None = sound
    bool hasWeakKey = false;         ///< etcdctl connects, but Etcdscope does not
    bool needsNewJudge = false;      ///< an etcdctl built with Go before 1.24 overlooks the fault
    QString host;
    TlsSettings plain; ///< as PEM, for etcdctl
    TlsSettings files; ///< the same in other forms
    QString passphrase;
};

/// Makes sets in a folder. The server's files have the same paths in each set, because etcd reads them again
/// for each connection: server.pem, server.key, and clients.pem with the CAs of the client certificates.
class CertificateSets final
{
    Q_DISABLE_COPY_MOVE(CertificateSets)

public:
    explicit CertificateSets(const QDir &folder);
    ~CertificateSets();

    /// How many consecutive seeds it takes to get each kind of set once.
    [[nodiscard]] static int kindCount();
    /// Replaces the previous set. The seed decides everything but the bits of the keys.
    [[nodiscard]] CertificateSet make(int seed);
    /// A sound set whose server certificate is a client certificate too, as etcd's gateway needs it.
    [[nodiscard]] CertificateSet makeUsual(const QByteArray &clientName);

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace etcdscope
