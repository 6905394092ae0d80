// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsidentity.h"

#include "core/client/net/tls/tlsenvironment.h"
#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/tls/tlstrust.h"

#include <QCryptographicHash>
#include <QDir>
#include <QSslCertificate>
#include <QSslKey>
#include <QThreadPool>

namespace etcdscope {

namespace {

std::optional<Error> loadClient(const TlsFiles &files, TlsIdentity &identity)
{
    const QString &path = files.certificate.path;
    if (path.isEmpty())
        return std::nullopt;
    const Result<TlsFiles::Client> client = files.findClientCertificateAndKey();
    if (!client)
        return client.error();
    for (const QSslCertificate &one : client->chain) {
        if (const QString weakness = weaknessOf(one); !weakness.isEmpty())
            return Error{
                .detail =
                    QStringLiteral("%1: a certificate %2").arg(QDir::toNativeSeparators(path), weakness),
                .tlsCause = TlsCause::TooWeak};
    }
    const QSslCertificate &own = client->chain.front();
    identity.configuration.setLocalCertificateChain(client->chain);
    identity.configuration.setPrivateKey(client->key);
    identity.forms.isCertificatePem =
        files.certificate.isPlainPem && own == files.certificate.certificates.front();
    identity.forms.isKeyPem = files.key.isPlainPem && client->key == files.key.keys.front();
    identity.forms.isKeyEncrypted = files.key.hasEncryptedKey;
    return std::nullopt;
}

} // namespace

QSslConfiguration systemTlsConfiguration()
{
#ifdef Q_OS_WIN
    // Qt lets Windows complete a chain, and then adds its root to the default configuration, even if that
    // root is the authority of one connection. All later connections would trust it, and fetch no roots any
    // more.
    static const auto *const untouched = new QSslConfiguration(QSslConfiguration::defaultConfiguration());
    return *untouched; // never freed, because the plugin that holds its certificates is unloaded first
#else
    return QSslConfiguration::defaultConfiguration();
#endif
}

void prepareTls()
{
#ifdef Q_OS_WIN
    QThreadPool::globalInstance()->start([] { (void)systemTlsConfiguration(); });
#else
    QThreadPool::globalInstance()->start([] { (void)authoritiesOfEnvironment(); });
#endif
}

Result<TlsIdentity> loadTlsIdentity(const TlsSettings &settings, const QString &passphrase,
                                    const RemoteFileContents &remote)
{
    TlsIdentity identity;
    identity.configuration.setPeerVerifyMode(QSslSocket::VerifyPeer);
    identity.serverName = settings.serverName.trimmed();
    identity.acceptedFingerprints = settings.acceptedFingerprints;
    const TlsFiles files(settings, passphrase, remote);
    if (!settings.authorityFile.isEmpty()) {
        if (const std::optional<Error> error = files.authority.noCertificateError())
            return *error;
        identity.authorities = files.authority.certificates;
        identity.forms.isAuthorityPem = files.authority.isPlainPem && files.authority.hasOnlyCertificates;
    }
    bool usesSystemCas = identity.authorities.isEmpty() && identity.acceptedFingerprints.isEmpty();
    if (const auto replacement = usesSystemCas ? authoritiesOfEnvironment() : std::nullopt) {
        identity.authorities = *replacement;
        usesSystemCas = false;
    }
    // Qt gets no authority, so that each connection asks about its certificate. Qt opens connections ahead of
    // requests, and nobody is asked about a faultless one of those.
    if (!usesSystemCas)
        identity.configuration.setCaCertificates({});
    if (const std::optional<Error> error = loadClient(files, identity))
        return *error;
    return identity;
}

QByteArray fingerprintOf(const QSslCertificate &certificate)
{
    return certificate.digest(QCryptographicHash::Sha256);
}

} // namespace etcdscope
