// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsenvironment.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMutex>
#include <QOperatingSystemVersion>
#include <QSet>
#include <QSslConfiguration>

namespace etcdscope {

namespace {

QList<QSslCertificate> readAuthorities(const QString &bundle, const QString &folders)
{
    constexpr qint64 maxFileSize = 16 << 20;
    QSet<QString> paths{QFileInfo(bundle).canonicalFilePath()}; // a set, so each file is read only once
    for (const QString &folder : folders.split(u':', Qt::SkipEmptyParts)) {
        for (const QFileInfo &entry : QDir(folder).entryInfoList(QDir::Files | QDir::Hidden))
            paths += entry.canonicalFilePath();
    }
    QList<QSslCertificate> found;
    if (bundle.isEmpty() || folders.isEmpty())
        found = QSslConfiguration::systemCaCertificates();
    for (const QString &path : std::as_const(paths)) {
        if (QFile file(path); QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly))
            found += QSslCertificate::fromData(file.read(maxFileSize));
    }
    return QSet<QSslCertificate>(found.cbegin(), found.cend()).values();
}

} // namespace

std::optional<QList<QSslCertificate>> authoritiesOfEnvironment()
{
    const QStringList variables{qEnvironmentVariable("SSL_CERT_FILE"), qEnvironmentVariable("SSL_CERT_DIR")};
    const auto system = QOperatingSystemVersion::currentType();
    if (system == QOperatingSystemVersion::Windows || system == QOperatingSystemVersion::MacOS ||
        variables.join(QString()).isEmpty())
        return std::nullopt;

    struct Cache
    {
        QMutex mutex;
        QStringList variables;
        QList<QSslCertificate> authorities;
    };
    static auto *const cache = new Cache; // leaked: Qt unloads its TLS plugin before statics are destroyed
    const QMutexLocker lock(&cache->mutex);
    if (cache->variables != variables) {
        cache->authorities = readAuthorities(variables.first(), variables.last());
        cache->variables = variables;
    }
    return cache->authorities;
}

} // namespace etcdscope
