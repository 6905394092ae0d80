// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/tlstext.h"

#include "core/base/printable.h"
#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/tls/tlstrust.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timetext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QSslCertificateExtension>
#include <QVariant>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype longestName = 64; // characters of a name that are shown

struct TlsText
{
    Q_DECLARE_TR_FUNCTIONS(TlsText)

public:
    /// Empty if nothing is known of the file.
    static QString kindSentence(const TlsFile &file)
    {
        switch (file.kind) {
        case TlsFile::Kind::Unknown:
            break;
        case TlsFile::Kind::Missing:
        case TlsFile::Kind::Unreadable:
            return tr("This file cannot be read: %1", "why").arg(file.detail);
        case TlsFile::Kind::NotAFile:
            return tr("This is not a regular file.");
        case TlsFile::Kind::TooLarge:
            return tr("This file is too large for a certificate or a key.") + u' ' +
                   beyondLimitSentence(file.size, TlsFile::maxSize);
        case TlsFile::Kind::Empty:
            return tr("This file is empty.");
        case TlsFile::Kind::Damaged:
            return file.damagedLine == 0
                       ? tr("This file is corrupt or truncated.")
                       : tr("The block on line %1 is corrupt or truncated.").arg(file.damagedLine);
        case TlsFile::Kind::Archive:
            return tr("This is an archive. Unpack it, and choose a file from it.");
        case TlsFile::Kind::SigningRequest:
            return tr("This is a certificate signing request (CSR), not a certificate.");
        case TlsFile::Kind::PublicKey:
            return tr("This is a public key, which is neither a certificate nor a private key.");
        case TlsFile::Kind::SshKey:
            return tr("This is a key for ssh, not for TLS.");
        case TlsFile::Kind::JavaKeyStore:
            return tr("This is a Java key store. Convert it to PKCS#12 with “keytool -importkeystore”.");
        case TlsFile::Kind::Kubeconfig:
            return tr("This is a kubeconfig. Its certificates are for the API server, not for etcd.");
        case TlsFile::Kind::RevocationList:
            return tr("This is a certificate revocation list (CRL).");
        }
        return {};
    }

    /// A passphrase that is kept is not known here: that one is needed is no fault.
    static FileFacts keyProblem(const TlsFile &file)
    {
        switch (file.keyError->tlsCause) {
        case TlsCause::KeyNeedsPassphrase:
            return {file.isPkcs12 ? tr("This PKCS#12 file needs a passphrase.")
                                  : tr("This key needs a passphrase.")};
        case TlsCause::WrongPassphrase:
            return {tr("The passphrase is wrong."), true};
        default:
            return {tr("Unsupported key type: %1", "technical words").arg(file.keyError->detail), true};
        }
    }

    static FileFacts noCertificate(const TlsFile &file)
    {
        if (file.isPkcs12 && file.keyError)
            return keyProblem(file);
        if (const QString kind = kindSentence(file); !kind.isEmpty())
            return {kind, true};
        return {file.keys.isEmpty() && !file.keyError ? tr("This file contains no certificate.")
                                                      : tr("This is a key, not a certificate."),
                true};
    }

    static FileFacts noKey(const TlsFile &file)
    {
        if (file.keyError)
            return keyProblem(file);
        if (const QString kind = kindSentence(file); !kind.isEmpty())
            return {kind, true};
        return {file.certificates.isEmpty() ? tr("This file contains no private key.")
                                            : tr("This is a certificate, not a key."),
                true};
    }

    static QString keyKind(const QSslKey &key)
    {
        switch (key.algorithm()) {
        case QSsl::Rsa:
            return tr("%n-bit RSA key", nullptr, key.length());
        case QSsl::Ec:
            return tr("%n-bit EC key", nullptr, key.length());
        case QSsl::Opaque:
            return tr("Ed25519 key");
        default:
            return tr("Private key");
        }
    }
};

/// What time makes of a certificate; empty when nothing.
QString timeProblem(const QSslCertificate &certificate)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (certificate.expiryDate() < now)
        return TlsText::tr("it expired on %1").arg(dayText(certificate.expiryDate()));
    if (certificate.effectiveDate() > now)
        return TlsText::tr("it is not valid before %1").arg(dayText(certificate.effectiveDate()));
    return {};
}

QString nameIn(const QSslCertificate &certificate, bool issuer)
{
    const auto info = [&](QSslCertificate::SubjectInfo kind) {
        return issuer ? certificate.issuerInfo(kind) : certificate.subjectInfo(kind);
    };
    for (const auto kind : {QSslCertificate::CommonName, QSslCertificate::Organization,
                            QSslCertificate::OrganizationalUnitName}) {
        if (const QStringList names = info(kind); !names.isEmpty())
            return certificateName(names.first());
    }
    return {};
}

/// `text` describes a certificate that is valid now.
FileFacts factsOf(const TlsFile &file, const QSslCertificate &shown, const QString &text)
{
    if (const QString wrong = timeProblem(shown); !wrong.isEmpty())
        return {TlsText::tr("%1: %2.", "a certificate, what is wrong").arg(subjectText(shown), wrong), true};
    const auto more = int(file.certificates.size() - 1);
    const QString all = more == 0 ? text : TlsText::tr("%1, and %n more", "certificates", more).arg(text);
    if (file.damagedLine == 0)
        return {all};
    return {TlsText::tr("%1. The corrupt block on line %2 was skipped.", "certificates")
                .arg(all, QString::number(file.damagedLine)),
            true};
}

bool isAuthorityCertificate(const QSslCertificate &certificate)
{
    return std::ranges::any_of(certificate.extensions(), [](const QSslCertificateExtension &extension) {
        return extension.name() == u"basicConstraints" &&
               extension.value().toMap().value(QStringLiteral("ca")).toBool();
    });
}

FileFacts authorityFacts(const TlsFile &file)
{
    if (file.certificates.isEmpty())
        return TlsText::noCertificate(file);
    const auto root = std::ranges::find_if(file.certificates, &QSslCertificate::isSelfSigned);
    const QSslCertificate &shown = root != file.certificates.end() ? *root : file.certificates.first();
    if (root == file.certificates.end() && std::ranges::none_of(file.certificates, isAuthorityCertificate))
        return factsOf(file, shown,
                       TlsText::tr("%1 is not a CA. Only a server with this very certificate is trusted.")
                           .arg(subjectText(shown)));
    return factsOf(file, shown,
                   TlsText::tr("%1, valid until %2").arg(subjectText(shown), dayText(shown.expiryDate())));
}

FileFacts certificateFacts(const TlsFile &file, const Result<TlsFiles::Client> &client, bool isKeyLocked)
{
    if (file.certificates.isEmpty())
        return TlsText::noCertificate(file);
    const QSslCertificate &own = client ? client->chain.first() : file.certificates.first();
    // With its key it may be meant: "openssl req -x509" marks every certificate as an authority.
    if (!client && !isKeyLocked && std::ranges::all_of(file.certificates, isAuthorityCertificate))
        return {TlsText::tr("%1 is a CA. It probably belongs in the field above.").arg(subjectText(own)),
                true};
    if (isForServersOnly(own))
        return {
            TlsText::tr("%1 is valid only for servers. Choose a client certificate.").arg(subjectText(own)),
            true};
    if (!weaknessOf(own).isEmpty())
        return {TlsText::tr("%1 has a key or signature that is too weak.").arg(subjectText(own)), true};
    return factsOf(file, own, certificateText(own));
}

FileFacts keyFacts(const TlsFile &file, const Result<TlsFiles::Client> &client, bool isOwnField)
{
    if (file.keys.isEmpty())
        return TlsText::noKey(file);
    const QString kind = TlsText::keyKind(client ? client->key : file.keys.first());
    if (client)
        return {isOwnField ? TlsText::tr("%1, matches the certificate", "a key").arg(kind)
                           : TlsText::tr("%1, from the certificate's file", "a key").arg(kind)};
    if (client.error().tlsCause == TlsCause::WrongKey)
        return {TlsText::tr("%1. It does not match the certificate.", "a key").arg(kind), true};
    if (client.error().tlsCause == TlsCause::Other)
        return {
            TlsText::tr("There are several certificates with their keys. Choose a file with only one key."),
            true};
    return {kind};
}

} // namespace

TlsFacts tlsFacts(const TlsSettings &settings, const QString &passphrase)
{
    if (settings.isOnSshHost)
        return {.mayNeedPassphrase = true};
    const TlsFiles files(settings, passphrase);
    TlsFacts facts{.mayNeedPassphrase = !files.key.path.isEmpty() || files.authority.isPkcs12};
    if (!settings.authorityFile.isEmpty())
        facts.authority = authorityFacts(files.authority);
    if (files.key.path.isEmpty())
        return facts;
    const Result<TlsFiles::Client> client = files.findClientCertificateAndKey();
    const bool hasCertificate = !files.certificate.certificates.isEmpty();
    if (!settings.certificateFile.isEmpty() || hasCertificate)
        facts.certificate = certificateFacts(files.certificate, client, bool(files.key.keyError));
    if (!settings.keyFile.isEmpty())
        facts.key = keyFacts(files.key, client, true);
    else if (hasCertificate && files.key.keys.isEmpty() && !files.key.keyError)
        facts.key = {TlsText::tr("The certificate's file has no key, so choose one here.")};
    else if (hasCertificate)
        facts.key = keyFacts(files.key, client, false);

    // One file in several fields has its fault told once.
    if (files.key.path == files.certificate.path && facts.key.text == facts.certificate.text)
        facts.key = {};
    if (files.authority.path == files.certificate.path && facts.authority.text == facts.certificate.text)
        facts.authority = {};
    return facts;
}

QString certificateName(const QString &name)
{
    const QString text = printable(name.toUtf8());
    return text.size() <= longestName ? text : text.first(longestName - 1) + QChar(0x2026);
}

QString fingerprintText(const QByteArray &fingerprint)
{
    return QString::fromLatin1(fingerprint.toHex(':').toUpper());
}

QString subjectText(const QSslCertificate &certificate)
{
    const QString name = nameIn(certificate, false);
    if (!name.isEmpty())
        return name;
    const auto alternatives = certificate.subjectAlternativeNames();
    return alternatives.isEmpty() ? TlsText::tr("Unnamed certificate")
                                  : certificateName(alternatives.first());
}

QString issuerText(const QSslCertificate &certificate)
{
    if (certificate.isSelfSigned())
        return TlsText::tr("itself", "issuer of a self-signed certificate");
    const QString name = nameIn(certificate, true);
    return name.isEmpty() ? TlsText::tr("an issuer without a name") : name;
}

QString certificateText(const QSslCertificate &certificate)
{
    return TlsText::tr("%1, issued by %2, valid until %3")
        .arg(subjectText(certificate), issuerText(certificate), dayText(certificate.expiryDate()));
}

} // namespace etcdscope
