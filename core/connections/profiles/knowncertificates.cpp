// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/knowncertificates.h"

#include <QDir>
#include <QFileInfo>

namespace etcdscope {

namespace {

struct InstallerLayout
{
    const char *installer;
    const char *closedFolder; ///< only root may enter it; null = there is none
    const char *folder;
    const char *authority;
    const char *client; ///< with ".crt" and ".key"
};

constexpr InstallerLayout installerLayouts[] = {
    {"kubeadm", nullptr, "etc/kubernetes/pki/etcd", "ca.crt", "healthcheck-client"},
    {"k3s", "var/lib/rancher/k3s/server", "var/lib/rancher/k3s/server/tls/etcd", "server-ca.crt", "client"},
    {"RKE2", "var/lib/rancher/rke2/server", "var/lib/rancher/rke2/server/tls/etcd", "server-ca.crt",
     "client"}};

KnownCertificates namesIn(const QDir &folder, const InstallerLayout &layout)
{
    const QString client = folder.filePath(QLatin1String(layout.client));
    KnownCertificates known{
        .installer = QLatin1String(layout.installer), .folder = folder.path(), .files = {}};
    known.files.authorityFile = folder.filePath(QLatin1String(layout.authority));
    known.files.certificateFile = client + QLatin1String(".crt");
    known.files.keyFile = client + QLatin1String(".key");
    return known;
}

KnownCertificates certificatesIn(const QDir &folder, const InstallerLayout &layout)
{
    KnownCertificates known = namesIn(folder, layout);
    known.isReadable = QFileInfo(known.files.authorityFile).isReadable() &&
                       QFileInfo(known.files.certificateFile).isReadable() &&
                       QFileInfo(known.files.keyFile).isReadable();
    return known;
}

bool allExist(const TlsSettings &files)
{
    return QFileInfo::exists(files.authorityFile) && QFileInfo::exists(files.certificateFile) &&
           QFileInfo::exists(files.keyFile);
}

} // namespace

QList<KnownCertificates> KnownCertificates::installed(const QString &root)
{
    QList<KnownCertificates> found;
    const QDir top(root);
    for (const InstallerLayout &layout : installerLayouts) {
        const KnownCertificates known =
            certificatesIn(QDir(top.filePath(QLatin1String(layout.folder))), layout);
        bool isClosed = false;
        for (QString folder = QLatin1String(layout.folder);
             layout.closedFolder && !isClosed && folder.startsWith(QLatin1String(layout.closedFolder));
             folder.truncate(folder.lastIndexOf(u'/'))) {
            const QFileInfo info(top.filePath(folder));
            isClosed = info.isDir() && !info.isExecutable();
        }
        if (isClosed || allExist(known.files))
            found << known;
    }
    return found;
}

QList<KnownCertificates> KnownCertificates::onNodes()
{
    QList<KnownCertificates> all;
    for (const InstallerLayout &layout : installerLayouts)
        all << namesIn(QDir(u'/' + QString::fromLatin1(layout.folder)), layout);
    return all;
}

QList<KnownCertificates> KnownCertificates::inFolder(const QString &folder)
{
    for (const InstallerLayout &layout : installerLayouts) {
        if (const KnownCertificates known = certificatesIn(QDir(folder), layout); allExist(known.files))
            return {known};
    }
    return {};
}

} // namespace etcdscope
