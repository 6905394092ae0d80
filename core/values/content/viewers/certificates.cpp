// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/viewers/certificates.h"

#include "core/base/printable.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QCryptographicHash>
#include <QDate>
#include <QDateTime>
#include <QHostAddress>
#include <QList>
#include <QScopeGuard>
#include <QString>
#include <QStringList>
#include <QTime>
#include <QTimeZone>
#include <QtEndian>

#include <openssl/asn1.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/objects.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <array>
#include <ctime>
#include <memory>
#include <optional>

namespace etcdscope {

namespace {

QByteArrayView bytesOfAsn1(const ASN1_STRING *string)
{
    return {ASN1_STRING_get0_data(string), ASN1_STRING_length(string)};
}

QString textOfAsn1(const ASN1_STRING *string)
{
    unsigned char *utf8 = nullptr;
    const int size = ASN1_STRING_to_UTF8(&utf8, string);
    const auto freeText = qScopeGuard([utf8] { OPENSSL_free(utf8); });
    return printable(size < 0 ? bytesOfAsn1(string) : QByteArrayView(utf8, size));
}

QString distinguishedName(const X509_NAME *name)
{
    QStringList parts;
    for (int i = 0; i < X509_NAME_entry_count(name); ++i) {
        const X509_NAME_ENTRY *const entry = X509_NAME_get_entry(name, i);
        const ASN1_OBJECT *const type = X509_NAME_ENTRY_get_object(entry);
        std::array<char, 80> digits{};
        OBJ_obj2txt(digits.data(), int(digits.size()), type, 1);
        const int known = OBJ_obj2nid(type);
        // Escape commas, so that one attribute of a forged name cannot look like two.
        parts += QString::fromLatin1(known == NID_undef ? digits.data() : OBJ_nid2sn(known)) + u'=' +
                 textOfAsn1(X509_NAME_ENTRY_get_data(entry)).replace(u',', QStringLiteral("\\,"));
    }
    return parts.join(QStringLiteral(", "));
}

QString addressOfAsn1(const ASN1_STRING *string)
{
    const QByteArrayView bytes = bytesOfAsn1(string);
    if (bytes.size() == 4)
        return QHostAddress(qFromBigEndian<quint32>(bytes.data())).toString();
    return bytes.size() == 16 ? QHostAddress(ASN1_STRING_get0_data(string)).toString() : printable(bytes);
}

QStringList alternativeNames(const X509 *certificate)
{
    const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> names(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)),
        &GENERAL_NAMES_free);
    QStringList texts;
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
        int type = 0;
        const void *const value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &type);
        if (type == GEN_IPADD)
            texts += addressOfAsn1(static_cast<const ASN1_STRING *>(value));
        else if (type == GEN_DNS || type == GEN_URI || type == GEN_EMAIL)
            texts += textOfAsn1(static_cast<const ASN1_STRING *>(value));
        else if (type == GEN_DIRNAME)
            texts += distinguishedName(static_cast<const X509_NAME *>(value));
    }
    return texts;
}

QDateTime timeOfAsn1(const ASN1_TIME *time)
{
    std::tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1)
        return {};
    return {QDate(parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday),
            QTime(parts.tm_hour, parts.tm_min, parts.tm_sec), QTimeZone::utc()};
}

/// Skips the tag and length of the DER sequence at the start. Returns an empty view if there is none.
QByteArrayView insideSequence(QByteArrayView bytes)
{
    if (bytes.size() < 6 || bytes.front() != '\x30')
        return {};
    const int length = uchar(bytes[1]);
    return length > 0x83 ? QByteArrayView() : bytes.sliced(length < 0x80 ? 2 : 2 + length - 0x80);
}

/// Whether the text begins with a PEM block, apart from comments and the text that `openssl` prints. A
/// configuration file with a certificate in one of its fields does not count.
bool isPemText(QByteArrayView bytes)
{
    bytes = bytes.trimmed();
    while (bytes.startsWith('#') && bytes.contains('\n'))
        bytes = bytes.sliced(bytes.indexOf('\n')).trimmed();
    return bytes.startsWith("-----BEGIN ") || bytes.startsWith("Bag Attributes") ||
           bytes.startsWith("Certificate:\n    Data:") || bytes.startsWith("subject=");
}

bool isDerCertificate(QByteArrayView bytes)
{
    const QByteArrayView fields = insideSequence(insideSequence(bytes));
    // X.509 v1 has no version field and begins like a signing request or a CRL, so it has to be parsed.
    return fields.startsWith("\xa0\x03\x02\x01") ||
           (fields.startsWith('\x02') && Certificate::fromDer(bytes.toByteArray()));
}

} // namespace

std::optional<Certificate> Certificate::fromDer(const QByteArray &der)
{
    // Clear OpenSSL's error queue, or a TLS connection on this thread would take our error for its own.
    const auto clearErrors = qScopeGuard([] { ERR_clear_error(); });
    const auto *const begin = reinterpret_cast<const unsigned char *>(der.constData());
    const unsigned char *end = begin;
    const std::unique_ptr<X509, decltype(&X509_free)> read(d2i_X509(nullptr, &end, long(der.size())),
                                                           &X509_free);
    if (!read || end - begin != der.size())
        return std::nullopt;
    const X509_NAME *const subject = X509_get_subject_name(read.get());
    Certificate certificate{.subject = distinguishedName(subject),
                            .issuer = distinguishedName(X509_get_issuer_name(read.get())),
                            .names = alternativeNames(read.get()),
                            .notBefore = timeOfAsn1(X509_get0_notBefore(read.get())),
                            .notAfter = timeOfAsn1(X509_get0_notAfter(read.get())),
                            .serialNumber = bytesOfAsn1(X509_get0_serialNumber(read.get())).toByteArray(),
                            .sha256 = QCryptographicHash::hash(der, QCryptographicHash::Sha256)};
    if (!certificate.notBefore.isValid() || !certificate.notAfter.isValid())
        return std::nullopt;
    if (const int at = X509_NAME_get_index_by_NID(subject, NID_commonName, -1); at >= 0)
        certificate.commonName = textOfAsn1(X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
    if (const EVP_PKEY *const key = X509_get0_pubkey(read.get())) {
        certificate.keyType = QString::fromLatin1(EVP_PKEY_get0_type_name(key));
        certificate.keyBits = EVP_PKEY_get_bits(key);
    }
    const quint32 flags = X509_get_extension_flags(read.get());
    const quint32 usage = (flags & EXFLAG_XKUSAGE) != 0 ? X509_get_extended_key_usage(read.get()) : 0;
    certificate.isAuthority = (flags & EXFLAG_CA) != 0;
    certificate.isForServers = (usage & XKU_SSL_SERVER) != 0;
    certificate.isForClients = (usage & XKU_SSL_CLIENT) != 0;
    return certificate;
}

bool hasCertificate(QByteArrayView bytes)
{
    return isDerCertificate(bytes) || (isPemText(bytes) && bytes.contains("-----BEGIN CERTIFICATE-----"));
}

QList<PemBlock> certificateBlocks(QByteArrayView bytes)
{
    if (isDerCertificate(bytes))
        return {PemBlock{.label = "CERTIFICATE", .bytes = bytes.toByteArray()}};
    return pemBlocks(bytes.toByteArray());
}

} // namespace etcdscope
