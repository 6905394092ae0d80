// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/tls/tlssettings.h"

#include <QList>

namespace etcdscope {

/// The files with which a Kubernetes installer lets a client into its etcd.
struct KnownCertificates
{
    QString installer; ///< "kubeadm", "k3s" or "RKE2"
    QString folder;
    TlsSettings files;       ///< authority, certificate and key
    bool isReadable = false; ///< the key is usually for root alone

    /// Looks where the installers keep the files, below `root`. A folder that this user may not enter counts
    /// as found, and is not readable.
    [[nodiscard]] static QList<KnownCertificates> installed(const QString &root = QStringLiteral("/"));
    /// The files of each installer as they are named on a node. Looks at no disk.
    [[nodiscard]] static QList<KnownCertificates> onNodes();
    /// Looks for the same names in a folder, for instance one that was copied from a node.
    [[nodiscard]] static QList<KnownCertificates> inFolder(const QString &folder);
};

} // namespace etcdscope
