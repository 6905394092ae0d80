// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlspkcs12.h"

#include "core/client/net/tls/tlsder.h"

#include <QCoreApplication>
#include <QFile>
#include <QScopeGuard>

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>

#include <vector>

namespace etcdscope {

namespace {

constexpr long maxPkcs12Rounds = 1'000'000; // key derivation with more rounds is refused as too slow

/// Returns an OpenSSL context with the "legacy" provider (RC2, RC4, DES). TLS never uses this context.
OSSL_LIB_CTX *contextWithOldCiphers()
{
    static OSSL_LIB_CTX *const context = [] {
        OSSL_LIB_CTX *const made = OSSL_LIB_CTX_new();
        OSSL_PROVIDER_load(made, "default");
#ifndef Q_OS_WIN // not needed on Windows, where another user could also plant a library in this folder
        // A package that bundles OpenSSL keeps the legacy provider in this folder.
        const QString own = QCoreApplication::instance() ? QCoreApplication::applicationDirPath() +
                                                               QLatin1String("/../lib/etcdscope-ossl")
                                                         : QString();
        if (QFile::exists(own))
            OSSL_PROVIDER_set_default_search_path(made, QFile::encodeName(own).constData());
#endif
        OSSL_PROVIDER_load(made, "legacy");
        return made;
    }();
    return context;
}

bool areTooManyRounds(const ASN1_INTEGER *rounds)
{
    return rounds && (ASN1_INTEGER_get(rounds) < 0 || ASN1_INTEGER_get(rounds) > maxPkcs12Rounds);
}

/// Whether deriving the key from the passphrase could take seconds. Anything unusual, such as scrypt, counts.
bool isSlowToDerive(const X509_ALGOR *cipher)
{
    const auto parameters = [](const X509_ALGOR *of) { return toDer<i2d_ASN1_TYPE>(of->parameter); };
    if (OBJ_obj2nid(cipher->algorithm) != NID_pbes2) {
        const auto old = fromDer<d2i_PBEPARAM, PBEPARAM_free>(parameters(cipher));
        return !old || areTooManyRounds(old->iter);
    }
    const auto scheme = fromDer<d2i_PBE2PARAM, PBE2PARAM_free>(parameters(cipher));
    if (!scheme || OBJ_obj2nid(scheme->keyfunc->algorithm) != NID_id_pbkdf2)
        return true;
    const auto derivation = fromDer<d2i_PBKDF2PARAM, PBKDF2PARAM_free>(parameters(scheme->keyfunc));
    return !derivation || areTooManyRounds(derivation->iter);
}

/// Collects all keys and certificates of a PKCS#12 file. PKCS12_parse() silently returns only the first key.
class Pkcs12Walk final
{
public:
    explicit Pkcs12Walk(const char *passphrase)
        : m_passphrase(passphrase)
    {
    }

    /// Adds the file's keys and certificates to `contents`. Returns false if a part could not be decrypted.
    bool walk(const PKCS12 *file)
    {
        STACK_OF(PKCS7) *const parts = PKCS12_unpack_authsafes(file);
        bool isWhole = parts != nullptr;
        for (int i = 0; i < sk_PKCS7_num(parts); ++i) {
            STACK_OF(PKCS12_SAFEBAG) *const bags = bagsOf(sk_PKCS7_value(parts, i));
            isWhole = readBags(bags) && isWhole;
            sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
        }
        sk_PKCS7_pop_free(parts, PKCS7_free);
        return isWhole;
    }

    Pkcs12Contents contents;
    QByteArray refusedCipher; ///< the name of a cipher that was refused as unknown or too slow

private:
    bool accepts(const X509_ALGOR *cipher)
    {
        const int id = OBJ_obj2nid(cipher->algorithm);
        int cipherId = NID_undef;
        bool isKnown = EVP_PBE_find(EVP_PBE_TYPE_OUTER, id, &cipherId, nullptr, nullptr) == 1;
        if (isKnown && cipherId > 0) // skips PBES2, which names its cipher in its parameters
            isKnown =
                owned<EVP_CIPHER_free>(EVP_CIPHER_fetch(nullptr, OBJ_nid2sn(cipherId), nullptr)) != nullptr;
        if (isKnown && !isSlowToDerive(cipher))
            return true;
        refusedCipher = QByteArray(OBJ_nid2sn(id)) + (isKnown ? " with so many rounds" : "");
        return false;
    }

    STACK_OF(PKCS12_SAFEBAG) * bagsOf(PKCS7 *part)
    {
        if (!part->d.ptr)
            return nullptr;
        if (PKCS7_type_is_data(part))
            return PKCS12_unpack_p7data(part);
        if (!PKCS7_type_is_encrypted(part) || !part->d.encrypted->enc_data->enc_data ||
            !accepts(part->d.encrypted->enc_data->algorithm))
            return nullptr;
        return PKCS12_unpack_p7encdata(part, m_passphrase, -1);
    }

    bool readBags(const STACK_OF(PKCS12_SAFEBAG) * bags)
    {
        bool isWhole = bags != nullptr;
        for (int i = 0; i < sk_PKCS12_SAFEBAG_num(bags); ++i)
            isWhole = readBag(sk_PKCS12_SAFEBAG_value(bags, i)) && isWhole;
        return isWhole;
    }

    bool readBag(const PKCS12_SAFEBAG *bag)
    {
        switch (PKCS12_SAFEBAG_get_nid(bag)) {
        case NID_certBag:
            if (const auto certificate = owned<X509_free>(PKCS12_SAFEBAG_get1_cert(bag)))
                contents.certificates += toDer<i2d_X509>(certificate.get());
            return true;
        case NID_keyBag:
            contents.keys += toDer<i2d_PKCS8_PRIV_KEY_INFO>(PKCS12_SAFEBAG_get0_p8inf(bag));
            return true;
        case NID_pkcs8ShroudedKeyBag:
            return readEncryptedKey(bag);
        case NID_safeContentsBag:
            return readBags(PKCS12_SAFEBAG_get0_safes(bag));
        default:
            return true;
        }
    }

    bool readEncryptedKey(const PKCS12_SAFEBAG *bag)
    {
        const X509_ALGOR *cipher = nullptr;
        X509_SIG_get0(PKCS12_SAFEBAG_get0_pkcs8(bag), &cipher, nullptr);
        if (!accepts(cipher))
            return false;
        const auto key = owned<PKCS8_PRIV_KEY_INFO_free>(PKCS12_decrypt_skey(bag, m_passphrase, -1));
        if (key)
            contents.keys += toDer<i2d_PKCS8_PRIV_KEY_INFO>(key.get());
        return key != nullptr;
    }

    const char *const m_passphrase;
};

Error unsupportedPkcs12(const QByteArray &what)
{
    return {.detail =
                QStringLiteral("OpenSSL here cannot open PKCS#12 that uses %1").arg(QLatin1String(what)),
            .tlsCause = TlsCause::UnsupportedKey};
}

} // namespace

std::optional<Pkcs12Contents> readPkcs12(const QByteArray &der, const QByteArray &passphrase)
{
    // Make the legacy ciphers this thread's default, as OpenSSL 3.0 decrypts a file's parts with the default.
    OSSL_LIB_CTX *const usual = OSSL_LIB_CTX_set0_default(contextWithOldCiphers());
    const auto restore = qScopeGuard([usual] {
        ERR_clear_error();
        OSSL_LIB_CTX_set0_default(usual);
    });
    const auto file = fromDer<d2i_PKCS12, PKCS12_free>(der);
    if (!file)
        return std::nullopt;
    const ASN1_INTEGER *rounds = nullptr;
    PKCS12_get0_mac(nullptr, nullptr, nullptr, &rounds, file.get());
    if (areTooManyRounds(rounds))
        return Pkcs12Contents{.error = unsupportedPkcs12("a checksum with so many rounds")};

    // Try both "" and null, because programs encode an empty passphrase in either way.
    std::vector<const char *> candidates{"", nullptr};
    if (!passphrase.isEmpty())
        candidates.insert(candidates.begin(), passphrase.constData());
    Pkcs12Contents partial;
    for (const char *const candidate : candidates) {
        if (PKCS12_mac_present(file.get()) &&
            PKCS12_verify_mac(file.get(), candidate, candidate ? -1 : 0) != 1)
            continue;
        Pkcs12Walk walk(candidate);
        if (walk.walk(file.get()))
            return walk.contents;
        if (!walk.refusedCipher.isEmpty())
            return Pkcs12Contents{.error = unsupportedPkcs12(walk.refusedCipher)};
        partial = walk.contents;
    }
    partial.error = passphrase.isEmpty()
                        ? Error{.detail = QStringLiteral("this PKCS#12 file is encrypted"),
                                .tlsCause = TlsCause::KeyNeedsPassphrase}
                        : Error{.detail = QStringLiteral("the passphrase does not open this PKCS#12 file"),
                                .tlsCause = TlsCause::WrongPassphrase};
    return partial;
}

} // namespace etcdscope
