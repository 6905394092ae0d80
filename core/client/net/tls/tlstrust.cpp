// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlstrust.h"

#include "core/base/printable.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlsder.h"
#include "core/client/net/tls/tlsidentity.h"

#include <QDateTime>
#include <QHostAddress>
#include <QNetworkReply>
#include <QScopeGuard>
#include <QSslSocket>
#include <QUrl>

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <memory>
#include <vector>

namespace etcdscope {

namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int minSecurityBits = 112; // weaker keys and signatures, such as RSA-1024 or SHA-1, are refused
constexpr auto commonNameOnly = "has no subject alternative name, and a common name does not count"_L1;
constexpr auto fingerprintIntro = "; its SHA-256 is "_L1;

Error refusal(TlsCause cause, const QSslCertificate &certificate, const QString &what)
{
    const QString name = printable(certificate.subjectDisplayName().left(64).toUtf8());
    return {
        .kind = ErrorKind::Tls, .detail = u"the certificate “%1” %2"_s.arg(name, what), .tlsCause = cause};
}

auto decoded(const QSslCertificate &certificate)
{
    return fromDer<d2i_X509, X509_free>(certificate.toDer());
}

/// Whether the extended key usage allows XKU_SSL_SERVER or XKU_SSL_CLIENT. Without that extension, it does.
bool allowsUsage(X509 *certificate, uint32_t usage)
{
    return (X509_get_extended_key_usage(certificate) & (usage | XKU_ANYEKU)) != 0;
}

QString weaknessOfKey(const X509 *certificate)
{
    const EVP_PKEY *const key = X509_get0_pubkey(certificate);
    return key && EVP_PKEY_get_security_bits(key) < minSecurityBits
               ? u"has a key of only %1 bits"_s.arg(EVP_PKEY_get_bits(key))
               : QString();
}

QString weaknessOfSignature(X509 *certificate)
{
    int bits = 0;
    return X509_get_signature_info(certificate, nullptr, nullptr, &bits, nullptr) == 1 &&
                   bits < minSecurityBits
               ? u"is signed with %1"_s.arg(QLatin1String(OBJ_nid2ln(X509_get_signature_nid(certificate))))
               : QString();
}

auto nameConstraintsOf(const X509 *certificate, int *isCritical = nullptr)
{
    return owned<NAME_CONSTRAINTS_free>(static_cast<NAME_CONSTRAINTS *>(
        X509_get_ext_d2i(certificate, NID_name_constraints, isCritical, nullptr)));
}

/// Refuses `*.corp.test` if the CA excludes `a.corp.test`. OpenSSL compares only the text, and misses that.
std::optional<Error> faultOfWildcards(const QSslCertificate &certificate, const X509 *authority)
{
    const auto constraints = nameConstraintsOf(authority);
    for (int i = 0; constraints && i < sk_GENERAL_SUBTREE_num(constraints->excludedSubtrees); ++i) {
        const GENERAL_NAME *const base = sk_GENERAL_SUBTREE_value(constraints->excludedSubtrees, i)->base;
        if (base->type != GEN_DNS)
            continue;
        const QByteArray excluded(reinterpret_cast<const char *>(ASN1_STRING_get0_data(base->d.dNSName)),
                                  ASN1_STRING_length(base->d.dNSName));
        const qsizetype dot = excluded.indexOf('.');
        const QStringList names = certificate.subjectAlternativeNames().values(QSsl::DnsEntry);
        if (dot > 0 && names.contains(u'*' + QString::fromLatin1(excluded.mid(dot)), Qt::CaseInsensitive))
            return refusal(
                TlsCause::WrongUsage, certificate,
                u"has a wildcard that covers %1, which its CA excludes"_s.arg(printable(excluded)));
    }
    return std::nullopt;
}

/// Names a part of the certificate that OpenSSL may accept, but Go does not. Empty if there is none.
QString unsupportedPart(X509 *certificate)
{
    const EVP_PKEY *const key = X509_get0_pubkey(certificate);
    if (!key || (X509_get_extension_flags(certificate) & EXFLAG_INVALID))
        return u"an invalid key or extension"_s;
    std::array<char, 32> curve{};
    EVP_PKEY_get_group_name(key, curve.data(), curve.size(), nullptr);
    if (!EVP_PKEY_is_a(key, "RSA") && !EVP_PKEY_is_a(key, "ED25519") &&
        !QByteArrayList{"secp224r1", "prime256v1", "secp384r1", "secp521r1"}.contains(curve.data()))
        return u"an unsupported type of key"_s;
    for (int i = 0; i < X509_get_ext_count(certificate); ++i) {
        X509_EXTENSION *const extension = X509_get_ext(certificate, i);
        const QList known{NID_key_usage,          NID_ext_key_usage,           NID_basic_constraints,
                          NID_subject_alt_name,   NID_name_constraints,        NID_certificate_policies,
                          NID_policy_constraints, NID_crl_distribution_points, NID_policy_mappings,
                          NID_inhibit_any_policy};
        if (X509_EXTENSION_get_critical(extension) &&
            !known.contains(OBJ_obj2nid(X509_EXTENSION_get_object(extension))))
            return u"an unknown critical extension"_s;
    }
    int isCritical = 0;
    if (const auto constraints = nameConstraintsOf(certificate, &isCritical); constraints && isCritical) {
        for (const auto *trees : {constraints->permittedSubtrees, constraints->excludedSubtrees}) {
            for (int i = 0; i < sk_GENERAL_SUBTREE_num(trees); ++i) {
                if (!QList{GEN_DNS, GEN_IPADD, GEN_EMAIL, GEN_URI}.contains(
                        sk_GENERAL_SUBTREE_value(trees, i)->base->type))
                    return u"an unsupported kind of name constraint"_s;
            }
        }
    }
    return {};
}

/// Searches for a valid chain from a server's certificate to any trusted CA. Like Go, it tries every issuer
/// with a matching name. X509_verify_cert() follows only one chain, and mistakes a certificate that has the
/// same name as its issuer for a self-signed one.
class ChainSearch final
{
public:
    ChainSearch(const QList<QSslCertificate> &authorities, const QList<QSslCertificate> &sent)
        : m_authorities(authorities)
        , m_sent(sent)
    {
    }

    std::optional<Error> verifyServerCertificate()
    {
        const QSslCertificate &leaf = m_sent.first();
        const auto own = decoded(leaf);
        if (!own)
            return refusal(TlsCause::Other, leaf, u"cannot be read"_s);
        m_chain = {{leaf, own.get()}};
        if (m_authorities.contains(leaf))
            return validateChain();
        if (extendChain())
            return std::nullopt;
        if (m_fault)
            return m_fault;
        if (X509_self_signed(own.get(), 1) == 1)
            return refusal(TlsCause::SelfSigned, leaf, u"is self-signed, and is not in the CA file"_s);
        return m_badSignature.value_or(
            refusal(TlsCause::UnknownAuthority, leaf,
                    u"is issued by “%1”, which does not lead to a certificate in the CA file"_s.arg(
                        printable(leaf.issuerDisplayName().left(64).toUtf8()))));
    }

private:
    struct Member
    {
        QSslCertificate certificate;
        X509 *x509 = nullptr;
    };

    /// Whether some issuer of the last certificate leads to a valid chain.
    bool extendChain() // NOLINT(misc-no-recursion): m_triesLeft limits the depth
    {
        const Member last = m_chain.back();
        const QString issuerName = last.certificate.issuerDisplayName();
        for (const bool isTrusted : {true, false}) {
            for (const QSslCertificate &candidate : isTrusted ? m_authorities : m_sent) {
                // Compare display names first, to avoid decoding every certificate of a bundle.
                if (candidate.subjectDisplayName() != issuerName ||
                    std::ranges::count(m_chain, candidate, &Member::certificate) > 0 || --m_triesLeft < 0)
                    continue;
                const auto issuer = decoded(candidate);
                if (!issuer || toDer<i2d_X509_NAME>(X509_get_subject_name(issuer.get())) !=
                                   toDer<i2d_X509_NAME>(X509_get_issuer_name(last.x509)))
                    continue;
                if (X509_verify(last.x509, X509_get0_pubkey(issuer.get())) != 1) {
                    if (isTrusted)
                        m_badSignature = refusal(TlsCause::BadSignature, last.certificate,
                                                 u"is not signed by the CA of that name in the CA file"_s);
                    continue;
                }
                m_chain.push_back({candidate, issuer.get()});
                if (isTrusted)
                    m_fault = validateChain();
                if (isTrusted ? !m_fault : extendChain())
                    return true;
                m_chain.pop_back();
            }
        }
        return false;
    }

    /// Checks dates, key strength, usage and constraints. The caller has checked signatures and trust.
    [[nodiscard]] std::optional<Error> validateChain() const
    {
        const auto stack = owned<OPENSSL_sk_free>(OPENSSL_sk_new_null());
        for (size_t depth = 0; depth < m_chain.size(); ++depth) {
            if (std::optional<Error> fault = validateCertificateAt(depth))
                return fault;
            OPENSSL_sk_push(stack.get(), m_chain[depth].x509);
        }
        const auto anyPolicy = owned<OPENSSL_sk_free>(OPENSSL_sk_new_null());
        OPENSSL_sk_push(anyPolicy.get(), OBJ_nid2obj(NID_any_policy));
        X509_POLICY_TREE *tree = nullptr;
        int isExplicit = 0;
        const int verdict =
            X509_policy_check(&tree, &isExplicit, reinterpret_cast<STACK_OF(X509) *>(stack.get()),
                              reinterpret_cast<STACK_OF(ASN1_OBJECT) *>(anyPolicy.get()), 0);
        X509_policy_tree_free(tree);
        if (verdict != X509_PCY_TREE_VALID)
            return refusal(TlsCause::WrongUsage, m_sent.first(), u"lacks a policy that its CA requires"_s);
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Error> validateCertificateAt(size_t depth) const
    {
        const auto &[certificate, x509] = m_chain[depth];
        const bool isLast = depth + 1 == m_chain.size();
        const QDateTime now = QDateTime::currentDateTimeUtc();
        if (const QDateTime start = certificate.effectiveDate(); !start.isValid() || now < start)
            return refusal(TlsCause::NotYetValid, certificate,
                           u"is not valid before %1"_s.arg(start.toString(Qt::ISODate)));
        if (const QDateTime end = certificate.expiryDate(); !end.isValid() || end < now)
            return refusal(TlsCause::Expired, certificate, u"expired at %1"_s.arg(end.toString(Qt::ISODate)));
        for (const QString &weakness :
             {weaknessOfKey(x509), isLast ? QString() : weaknessOfSignature(x509)}) {
            if (!weakness.isEmpty())
                return refusal(TlsCause::TooWeak, certificate, weakness);
        }
        if (const QString part = unsupportedPart(x509); !part.isEmpty())
            return refusal(TlsCause::WrongUsage, certificate, u"has %1"_s.arg(part));
        int digest = NID_undef; // stays NID_undef for Ed25519, which has no digest
        X509_get_signature_info(x509, &digest, nullptr, nullptr, nullptr);
        if (!isLast && !QList{NID_undef, NID_sha256, NID_sha384, NID_sha512}.contains(digest))
            return refusal(TlsCause::WrongUsage, certificate, u"has an unsupported type of signature"_s);
        if (!allowsUsage(x509, XKU_SSL_SERVER))
            return refusal(TlsCause::WrongUsage, certificate, u"lacks the extended key usage serverAuth"_s);
        if (depth == 0)
            return std::nullopt;

        const bool isCa = (X509_get_extension_flags(x509) & EXFLAG_CA) ||
                          (isLast && X509_get_version(x509) == X509_VERSION_1);
        if (!isCa || !(X509_get_key_usage(x509) & KU_KEY_CERT_SIGN))
            return refusal(TlsCause::WrongUsage, certificate, u"may not sign certificates"_s);
        if (const long maxBelow = X509_get_pathlen(x509); maxBelow >= 0 && long(depth) - 1 > maxBelow)
            return refusal(TlsCause::WrongUsage, certificate, u"has more CAs below it than it allows"_s);
        const auto constraints = nameConstraintsOf(x509);
        for (size_t below = 0; constraints && below < depth; ++below) {
            if (NAME_CONSTRAINTS_check(m_chain[below].x509, constraints.get()) != X509_V_OK)
                return refusal(TlsCause::WrongUsage, m_chain[below].certificate,
                               u"has a name that the name constraints of its CA forbid"_s);
            if (std::optional<Error> fault = faultOfWildcards(m_chain[below].certificate, x509))
                return fault;
        }
        return std::nullopt;
    }

    const QList<QSslCertificate> &m_authorities;
    const QList<QSslCertificate> &m_sent;
    std::vector<Member> m_chain;
    std::optional<Error> m_fault; // why the last chain that reached a trusted CA is invalid
    std::optional<Error> m_badSignature;
    int m_triesLeft = 100; // limits the issuers tried, as in Go; a server can send any number
};

/// Matches subject alternative names only. Qt would also accept the common name, and wildcards like "a*".
std::optional<Error> faultOfName(const QSslCertificate &leaf, const QString &name)
{
    const auto names = leaf.subjectAlternativeNames();
    const QHostAddress address(name);
    QString host = QString::fromLatin1(QUrl::toAce(name));
    if (host.isEmpty()) // not a valid DNS name; compare it as typed, since /etc/hosts may have it
        host = name.toLower();
    if (host.endsWith(u'.'))
        host.chop(1);
    const qsizetype dot = host.indexOf(u'.');
    const QString wildcard = dot > 0 ? u"*"_s + host.mid(dot) : host;
    for (auto one = names.cbegin(); one != names.cend(); ++one) {
        if (address.isNull()
                ? one.key() == QSsl::DnsEntry && (one->toLower() == host || one->toLower() == wildcard)
                : one.key() == QSsl::IpAddressEntry &&
                      address.isEqual(QHostAddress(*one), QHostAddress::ConvertV4MappedToIPv4))
            return std::nullopt;
    }
    return refusal(TlsCause::WrongName, leaf,
                   names.isEmpty() ? QString(commonNameOnly)
                                   : u"is not valid for %1, only for %2"_s.arg(name, validNames(leaf)));
}

/// Used when Qt has verified the chain and reported `errors`. Adds the name checks that Qt lacks.
std::optional<Error> faultAfterQt(const QList<QSslCertificate> &sent, const QString &name,
                                  const QList<QSslError> &errors)
{
    if (std::optional<Error> fault = faultOfName(sent.first(), name);
        fault && (errors.isEmpty() || etcdscope::causeOf(errors) == TlsCause::WrongName))
        return fault;
    if (!errors.isEmpty())
        return Error{
            .kind = ErrorKind::Tls, .detail = textOf(errors), .tlsCause = etcdscope::causeOf(errors)};
    for (const QSslCertificate &issuer : sent.sliced(1)) {
        const auto x509 = decoded(issuer);
        if (std::optional<Error> fault = x509 ? faultOfWildcards(sent.first(), x509.get()) : std::nullopt)
            return fault;
    }
    return std::nullopt;
}

std::optional<Error> faultOfServer(const TlsIdentity &identity, const QList<QSslCertificate> &sent,
                                   const QString &name, const QList<QSslError> &errors)
{
    const QSslCertificate &leaf = sent.first();
    if (!identity.acceptedFingerprints.isEmpty()) {
        if (identity.acceptedFingerprints.contains(fingerprintOf(leaf)))
            return std::nullopt;
        return refusal(TlsCause::NotAccepted, leaf, u"is not one that was accepted"_s);
    }
    if (identity.authorities.isEmpty() || etcdscope::causeOf(errors) == TlsCause::Revoked)
        return faultAfterQt(sent, name, errors);
    const std::optional<Error> fault = ChainSearch(identity.authorities, sent).verifyServerCertificate();
    return fault ? fault : faultOfName(leaf, name);
}

} // namespace

std::optional<Error> refusalOfServer(const TlsIdentity &identity, const QList<QSslCertificate> &sent,
                                     const QString &name, const QList<QSslError> &errors)
{
    const auto tidy = qScopeGuard(ERR_clear_error); // Qt would report leftover OpenSSL errors as its own
    if (sent.isEmpty())
        return Error{.kind = ErrorKind::Tls,
                     .detail = u"the server has sent no certificate"_s,
                     .tlsCause = TlsCause::Other};
    std::optional<Error> fault = faultOfServer(identity, sent, name, errors);
    if (fault)
        fault->detail += fingerprintIntro + QLatin1String(fingerprintOf(sent.first()).toHex(':'));
    return fault;
}

QString cutFingerprint(Error &error)
{
    constexpr qsizetype length = 32 * 3 - 1;
    const qsizetype at = error.detail.lastIndexOf(fingerprintIntro); // the server's text comes earlier
    if (error.kind != ErrorKind::Tls || at < 0)
        return {};
    QString fingerprint = error.detail.mid(at + fingerprintIntro.size(), length);
    error.detail.remove(at, fingerprintIntro.size() + length);
    return fingerprint;
}

void verifyServer(QSslSocket *socket, const TlsIdentity &identity, const QString &host, QObject *context,
                  const std::function<void(const std::optional<Error> &refusal)> &decided)
{
    socket->setPeerVerifyName(identity.serverName.isEmpty() ? host : identity.serverName);
    // Call ignoreSslErrors() before the handshake. Otherwise Qt on Windows fetches an unknown issuer, for up
    // to 15 s. The errors are still reported. Do it in modeChanged(), as connectToHostEncrypted() resets it.
    if (!identity.authorities.isEmpty() || !identity.acceptedFingerprints.isEmpty())
        QObject::connect(socket, &QSslSocket::modeChanged, context, [socket] { socket->ignoreSslErrors(); });
    // Qt emits encrypted() only if the errors are ignored. So collect them here, and decide in encrypted().
    const auto errors = std::make_shared<QList<QSslError>>();
    QObject::connect(socket, &QSslSocket::sslErrors, context,
                     [socket, errors](const QList<QSslError> &found) {
                         *errors = found;
                         socket->ignoreSslErrors(found); // safe: nothing is written before `decided`
                     });
    QObject::connect(socket, &QSslSocket::encrypted, context, [socket, identity, errors, decided] {
        decided(refusalOfServer(identity, socket->peerCertificateChain(), socket->peerVerifyName(), *errors));
    });
}

void verifyServer(QNetworkReply *reply, const TlsIdentity &identity)
{
    if (identity.acceptedFingerprints.isEmpty())
        reply->setProperty(AuthoritiesProperty, QVariant::fromValue(identity.authorities));
    const auto isTrusted = [reply, identity](const QList<QSslError> &errors) {
        const QString name = reply->request().peerVerifyName();
        const std::optional<Error> error =
            refusalOfServer(identity, reply->sslConfiguration().peerCertificateChain(),
                            name.isEmpty() ? reply->url().host() : name, errors);
        if (error) {
            reply->setProperty(NetworkAccess::TlsCauseProperty, int(error->tlsCause));
            reply->setProperty(CertificateErrorsProperty, error->detail);
        }
        return !error;
    };
    // Accept the certificate errors for this handshake only. Qt would keep ignoring them for the host, also
    // on connections that we never see, and an impostor can cause the same errors by sending the trusted
    // certificates after its own. So `revoke` blanks the list in place, which also blanks Qt's shared copies.
    // That is safe, because Qt's thread waits while encrypted() is emitted.
    const auto ignored = std::make_shared<QList<QSslError>>();
    const auto revoke = [ignored] {
        const QList<QSslError> shared = std::exchange(*ignored, {});
        std::fill_n(const_cast<QSslError *>(shared.constData()), shared.size(), QSslError());
        return !shared.isEmpty();
    };
    QObject::connect(reply, &QNetworkReply::sslErrors, reply,
                     [reply, isTrusted, ignored](const QList<QSslError> &errors) {
                         if (!isTrusted(errors))
                             return;
                         *ignored = QList<QSslError>(errors.cbegin(), errors.cend());
                         reply->ignoreSslErrors(*ignored);
                     });
    QObject::connect(reply, &QNetworkReply::encrypted, reply, [reply, isTrusted, revoke] {
        reply->setProperty(HandshakeProperty, true);
        if (!revoke() && !isTrusted({}))
            reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, reply, revoke);
    QObject::connect(reply, &QObject::destroyed, reply, revoke);
}

bool isOfCommonNameOnly(const Error &error)
{
    return error.tlsCause == TlsCause::WrongName && error.detail.contains(commonNameOnly);
}

QString weaknessOf(const QSslCertificate &certificate)
{
    const auto tidy = qScopeGuard(ERR_clear_error);
    const auto x509 = decoded(certificate);
    if (!x509)
        return {};
    const QString ofKey = weaknessOfKey(x509.get());
    return !ofKey.isEmpty() || certificate.isSelfSigned() ? ofKey : weaknessOfSignature(x509.get());
}

bool isForServersOnly(const QSslCertificate &certificate)
{
    const auto tidy = qScopeGuard(ERR_clear_error);
    const auto x509 = decoded(certificate);
    return x509 && allowsUsage(x509.get(), XKU_SSL_SERVER) && !allowsUsage(x509.get(), XKU_SSL_CLIENT);
}

} // namespace etcdscope
