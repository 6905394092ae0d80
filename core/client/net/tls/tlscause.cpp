// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlscause.h"

#include "core/base/printable.h"
#include "core/client/net/tls/tlstrust.h"

#include <QSslCertificate>
#include <QStringList>

#include <array>

namespace etcdscope {

namespace {

using namespace Qt::Literals::StringLiterals;

TlsCause causeOf(QSslError::SslError error)
{
    switch (error) {
    case QSslError::NoError:
        return TlsCause::None;
    case QSslError::CertificateExpired:
        return TlsCause::Expired;
    case QSslError::CertificateNotYetValid:
        return TlsCause::NotYetValid;
    case QSslError::HostNameMismatch:
        return TlsCause::WrongName;
    case QSslError::SelfSignedCertificate:
        return TlsCause::SelfSigned;
    case QSslError::SelfSignedCertificateInChain:
    case QSslError::UnableToGetIssuerCertificate:
    case QSslError::UnableToGetLocalIssuerCertificate:
    case QSslError::UnableToVerifyFirstCertificate:
    case QSslError::CertificateUntrusted:
    case QSslError::InvalidCaCertificate:
        return TlsCause::UnknownAuthority;
    case QSslError::CertificateRevoked:
    case QSslError::CertificateBlacklisted:
        return TlsCause::Revoked;
    default:
        return TlsCause::Other;
    }
}

} // namespace

TlsCause causeOf(const QList<QSslError> &errors)
{
    // Who is not known at all need not be asked for a date or a name.
    constexpr std::array order = {TlsCause::Revoked,     TlsCause::SelfSigned, TlsCause::UnknownAuthority,
                                  TlsCause::NotYetValid, TlsCause::Expired,    TlsCause::WrongName,
                                  TlsCause::Other};
    for (const TlsCause wanted : order) {
        for (const QSslError &error : errors) {
            if (causeOf(error.error()) == wanted)
                return wanted;
        }
    }
    return TlsCause::None;
}

TlsCause causeOfHandshake(const QString &words, const QSslCertificate &own)
{
    if (words.contains("alert certificate required"_L1))
        return TlsCause::ClientCertificateRequired;
    for (const QLatin1StringView alert :
         {"alert bad certificate"_L1, "alert unknown ca"_L1, "alert certificate expired"_L1,
          "alert certificate unknown"_L1, "alert certificate revoked"_L1, "alert unsupported certificate"_L1,
          "alert no certificate"_L1, "alert access denied"_L1, "alert decrypt error"_L1}) {
        if (words.contains(alert))
            return own.isNull()            ? TlsCause::ClientCertificateRequired
                   : isForServersOnly(own) ? TlsCause::ClientCertificateForServers
                                           : TlsCause::ClientCertificateRefused;
    }
    for (const QLatin1StringView sign : {"wrong version number"_L1, "packet length too long"_L1,
                                         "http request"_L1, "record layer failure"_L1}) {
        if (words.contains(sign))
            return TlsCause::NotTls;
    }
    return TlsCause::Other;
}

QString validNames(const QSslCertificate &certificate)
{
    constexpr qsizetype mostNames = 4;
    constexpr qsizetype longestName = 64; // characters
    QStringList names = certificate.subjectAlternativeNames().values();
    if (names.isEmpty())
        names = certificate.subjectInfo(QSslCertificate::CommonName);
    names.removeDuplicates();
    const bool isCut = names.size() > mostNames;
    names = names.mid(0, mostNames);
    for (QString &name : names) {
        name = printable(name.toUtf8());
        if (name.size() > longestName)
            name = name.first(longestName - 1) + QChar(u'…');
    }
    if (isCut)
        names += QStringLiteral("…");
    return names.join(", "_L1);
}

QString textOf(const QList<QSslError> &errors)
{
    QStringList texts;
    for (const QSslError &error : errors) {
        const QString names =
            error.error() == QSslError::HostNameMismatch ? validNames(error.certificate()) : QString();
        texts.append(names.isEmpty() ? error.errorString()
                                     : QStringLiteral("%1: %2").arg(error.errorString(), names));
    }
    texts.removeDuplicates();
    return texts.join("; "_L1);
}

} // namespace etcdscope
