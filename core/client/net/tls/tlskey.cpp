// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlskey.h"

#include "core/client/net/tls/tlsder.h"

#include <QSslCertificate>
#include <QSslSocket>

#include <openssl/decoder.h>
#include <openssl/err.h>
#include <openssl/x509.h>

#include <array>
#include <optional>

namespace etcdscope {

namespace {

enum Tag : uchar {
    Integer = 0x02,
    OctetString = 0x04,
    Sequence = 0x30,
};

/// One element of DER (X.690): enough to see what a key is, never to use one.
struct Element
{
    uchar tag = 0;
    QByteArrayView content;
};

std::optional<Element> takeElement(QByteArrayView &from)
{
    if (from.size() < 2)
        return std::nullopt;
    const auto tag = uchar(from[0]);
    qsizetype size = uchar(from[1]);
    qsizetype head = 2;
    if (size >= 0x80) {
        const qsizetype digits = size & 0x7f;
        if (digits < 1 || digits > 3 || from.size() < 2 + digits)
            return std::nullopt;
        size = 0;
        for (; head < 2 + digits; ++head)
            size = size * 256 + uchar(from[head]);
    }
    if (from.size() - head < size)
        return std::nullopt;
    const Element element{tag, from.sliced(head, size)};
    from = from.sliced(head + size);
    return element;
}

struct Shape
{
    bool isKey = false;
    bool isEncrypted = false;
    const char *unsupported = nullptr; ///< the name of an algorithm
};

const char *unsupportedAlgorithm(QByteArrayView algorithm)
{
    struct Known
    {
        QByteArrayView identifier;
        const char *name;
    };
    static constexpr std::array known = {Known{"\x06\x03\x2b\x65\x71", "Ed448"},
                                         Known{"\x06\x03\x2b\x65\x6e", "X25519"},
                                         Known{"\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x0a", "RSA-PSS"}};
    for (const Known &entry : known) {
        if (algorithm.startsWith(entry.identifier))
            return entry.name;
    }
    return nullptr;
}

Shape shapeOf(QByteArrayView der)
{
    const auto whole = takeElement(der);
    if (!whole || whole->tag != Sequence)
        return {};
    QByteArrayView rest = whole->content;
    const auto first = takeElement(rest);
    const auto second = takeElement(rest);
    if (!first || !second)
        return {};
    if (first->tag == Sequence) // EncryptedPrivateKeyInfo, RFC 5958
        return {.isKey = second->tag == OctetString, .isEncrypted = true};
    if (first->tag != Integer)
        return {};
    if (second->tag == Sequence) // PrivateKeyInfo
        return {.isKey = true, .unsupported = unsupportedAlgorithm(second->content)};
    return {.isKey = second->tag == Integer || second->tag == OctetString};
}

Shape shapeOfBlock(const QByteArray &block)
{
    if (block.contains("Proc-Type: 4,ENCRYPTED"))
        return {.isKey = true, .isEncrypted = true};
    const qsizetype begin = block.indexOf('\n') + 1;
    QByteArray der = QByteArray::fromBase64(block.mid(begin, block.lastIndexOf("-----END") - begin));
    const Shape shape = shapeOf(der);
    der.fill('\0');
    return shape;
}

Error keyError(TlsCause cause, const QString &what)
{
    return {.detail = what, .tlsCause = cause};
}

/// Null if this is another type of key, or the passphrase is wrong.
auto decodeEd25519(const QByteArray &key, const QByteArray &passphrase)
{
    EVP_PKEY *decoded = nullptr;
    const auto decoder = owned<OSSL_DECODER_CTX_free>(OSSL_DECODER_CTX_new_for_pkey(
        &decoded, nullptr, nullptr, "ED25519", EVP_PKEY_KEYPAIR, nullptr, nullptr));
    const auto *bytes = reinterpret_cast<const uchar *>(key.constData());
    auto size = size_t(key.size());
    if (decoder && OSSL_DECODER_CTX_set_passphrase(decoder.get(),
                                                   reinterpret_cast<const uchar *>(passphrase.constData()),
                                                   size_t(passphrase.size())))
        OSSL_DECODER_from_data(decoder.get(), &bytes, &size);
    ERR_clear_error();
    return owned<EVP_PKEY_free>(decoded);
}

} // namespace

Result<QSslKey> readTlsKey(const QByteArray &key, const QByteArray &passphrase)
{
    const bool isPem = key.startsWith("-----BEGIN");
    const Shape shape = isPem ? shapeOfBlock(key) : shapeOf(key);
    if (!shape.isKey)
        return keyError(TlsCause::NoKey, QStringLiteral("this is neither PEM nor DER of a private key"));
    if (shape.unsupported) {
        return keyError(
            TlsCause::UnsupportedKey,
            QStringLiteral("TLS here cannot use a key of type %1").arg(QLatin1String(shape.unsupported)));
    }
    if (shape.isEncrypted && passphrase.isEmpty())
        return keyError(TlsCause::KeyNeedsPassphrase, QStringLiteral("this key is encrypted"));
    for (const QSsl::KeyAlgorithm algorithm : {QSsl::Ec, QSsl::Rsa, QSsl::Dsa}) {
        QSslKey read(key, algorithm, isPem ? QSsl::Pem : QSsl::Der, QSsl::PrivateKey, passphrase);
        if (!read.isNull())
            return read;
    }
    if (auto ed25519 = decodeEd25519(key, passphrase)) {
        // Qt cannot read such a key, but passes an opaque one on to its OpenSSL, which must be ours.
        if (QSslSocket::activeBackend() == u"openssl" &&
            QSslSocket::sslLibraryVersionNumber() == long(OpenSSL_version_num()))
            return QSslKey(ed25519.release());
        return keyError(TlsCause::UnsupportedKey,
                        QStringLiteral("TLS here cannot use a key of type Ed25519"));
    }
    if (shape.isEncrypted) {
        return keyError(
            TlsCause::WrongPassphrase,
            QStringLiteral("the passphrase does not open this key, or TLS here cannot use its type"));
    }
    return keyError(TlsCause::UnsupportedKey, QStringLiteral("TLS here cannot use this key"));
}

QList<QSslCertificate> certificatesOfKey(const QSslKey &key, const QList<QSslCertificate> &certificates)
{
    QByteArray der = key.toDer();
    const auto decoded = fromDer<d2i_AutoPrivateKey, EVP_PKEY_free>(der);
    const EVP_PKEY *const own =
        key.algorithm() == QSsl::Opaque ? static_cast<EVP_PKEY *>(key.handle()) : decoded.get();
    der.fill('\0');
    QList<QSslCertificate> found;
    for (const QSslCertificate &certificate : certificates) {
        const auto read = fromDer<d2i_X509, X509_free>(certificate.toDer());
        if (own && read && X509_check_private_key(read.get(), own) == 1)
            found += certificate;
    }
    ERR_clear_error();
    return found;
}

} // namespace etcdscope
