// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlschain.h"

#include "core/client/net/tls/tlsder.h"

#include <QDateTime>

#include <openssl/err.h>
#include <openssl/x509.h>

namespace etcdscope {

namespace {

bool hasSigned(const QSslCertificate &issuer, const QSslCertificate &certificate)
{
    if (issuer.subjectDisplayName() != certificate.issuerDisplayName()) // a cheap test before decoding
        return false;
    const auto above = fromDer<d2i_X509, X509_free>(issuer.toDer());
    const auto below = fromDer<d2i_X509, X509_free>(certificate.toDer());
    const bool isSigned = above && below && X509_verify(below.get(), X509_get0_pubkey(above.get())) == 1;
    ERR_clear_error();
    return isSigned;
}

QSslCertificate longestLastingIssuer(const QSslCertificate &certificate,
                                     const QList<QSslCertificate> &candidates)
{
    QSslCertificate best;
    for (const QSslCertificate &one : candidates) {
        if ((best.isNull() || one.expiryDate() > best.expiryDate()) && hasSigned(one, certificate))
            best = one;
    }
    return best;
}

} // namespace

QList<QSslCertificate> chainOf(const QSslCertificate &leaf, const QList<QSslCertificate> &sent,
                               const QList<QSslCertificate> &trusted)
{
    // Cut the chain at this length, because a server can send any number of certificates.
    constexpr qsizetype maxLength = 8;
    QList<QSslCertificate> chain;
    for (QSslCertificate next = leaf; !next.isNull() && !chain.contains(next) && chain.size() < maxLength;) {
        chain += next;
        if (hasSigned(next, next))
            break;
        const QSslCertificate known = longestLastingIssuer(next, trusted);
        next = known.isNull() ? longestLastingIssuer(next, sent) : known;
    }
    return chain;
}

} // namespace etcdscope
