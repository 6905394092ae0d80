// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsfiles.h"

#include "core/client/net/tls/tlskey.h"

#include <QDateTime>
#include <QDir>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Prefers a currently valid certificate, because a bundle may have an expired one beside its renewal.
QSslCertificate currentOf(const QList<QSslCertificate> &certificates)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto valid = std::ranges::find_if(certificates, [&now](const QSslCertificate &one) {
        return one.effectiveDate() <= now && now <= one.expiryDate();
    });
    return valid != certificates.end() ? *valid : certificates.first();
}

QList<QSslCertificate> chainFrom(const QSslCertificate &leaf, QList<QSslCertificate> others)
{
    constexpr qsizetype longest = 10;
    others.removeAll(leaf);
    QList<QSslCertificate> chain{leaf};
    while (chain.size() < longest) {
        const QString name = chain.last().issuerDisplayName();
        const auto issuer =
            std::ranges::find(std::as_const(others), name, &QSslCertificate::subjectDisplayName);
        if (issuer == others.cend())
            break;
        chain += others.takeAt(issuer - others.cbegin());
    }
    return chain + others;
}

TlsFile remoteTlsFile(const QString &path, const QString &passphrase, const RemoteFileContents &remote)
{
    if (!remote.contains(path))
        return {.path = path,
                .kind = TlsFile::Kind::Unreadable,
                .detail = QStringLiteral("this file is on an SSH server, and no SSH tunnel has read it")};
    TlsFile file = parseTlsFile(remote.value(path), passphrase);
    file.path = path;
    return file;
}

} // namespace

QStringList TlsSettings::files() const
{
    QStringList paths{authorityFile, certificateFile, keyFile};
    paths.removeAll(QString());
    paths.removeDuplicates();
    return paths;
}

TlsFiles::TlsFiles(const TlsSettings &settings, const QString &passphrase, const RemoteFileContents &remote)
    : m_isOneFieldEmpty(settings.certificateFile.isEmpty() != settings.keyFile.isEmpty())
{
    const auto read = [&](const QString &path) {
        return settings.isOnSshHost && !path.isEmpty() ? remoteTlsFile(path, passphrase, remote)
                                                       : readTlsFile(path, passphrase);
    };
    authority = read(settings.authorityFile);
    const QString &first = settings.certificateFile.isEmpty() ? settings.keyFile : settings.certificateFile;
    certificate = first == authority.path ? authority : read(first);
    key = settings.keyFile.isEmpty() || settings.keyFile == first ? certificate : read(settings.keyFile);
}

Result<TlsFiles::Client> TlsFiles::findClientCertificateAndKey() const
{
    const auto failure = [this](TlsCause cause, const QString &what) {
        return Error{.detail = QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(key.path), what),
                     .tlsCause = cause};
    };
    const std::optional<Error> noCertificate = certificate.noCertificateError();
    const std::optional<Error> noKey = key.noKeyError();
    if (m_isOneFieldEmpty && key.kind != TlsFile::Kind::Damaged) {
        if (!noCertificate && noKey && !key.keyError)
            return failure(TlsCause::KeyMissing, QStringLiteral("the key of this certificate is not given"));
        if (noCertificate && !noKey)
            return failure(TlsCause::KeyMissing, QStringLiteral("the certificate of this key is not given"));
    }
    if (noCertificate || noKey)
        return noCertificate ? *noCertificate : *noKey;

    std::vector<Client> pairs;
    for (const QSslKey &one : key.keys) {
        if (const auto own = certificatesOfKey(one, certificate.certificates); !own.isEmpty())
            pairs.push_back({chainFrom(currentOf(own), certificate.certificates), one});
    }
    if (pairs.empty())
        return failure(TlsCause::WrongKey, QStringLiteral("this key does not belong to the certificate %1")
                                               .arg(QDir::toNativeSeparators(certificate.path)));
    // If several keys have a certificate, use the first, as other programs do, but only from usual PEM files.
    const bool isUsualPair = !m_isOneFieldEmpty && key.isPlainPem &&
                             pairs.front().chain.first() == certificate.certificates.first();
    if (pairs.size() > 1 && !isUsualPair)
        return failure(TlsCause::Other, QStringLiteral("there are several certificates with their keys"));
    return pairs.front();
}

QString TlsFiles::lockedFile() const
{
    if (key.isLocked() && key.keys.isEmpty())
        return key.path;
    for (const TlsFile *file : {&certificate, &authority}) {
        if (file->isLocked() && file->isPkcs12 && file->certificates.isEmpty())
            return file->path;
    }
    return {};
}

} // namespace etcdscope
