// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/encryption/encryptionentry.h"

#include "core/values/kubernetes/valuemarks.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <sodium.h>

#include <algorithm>
#include <limits>
#include <memory>

namespace etcdscope {

namespace {

// After its prefix, a value has these parts:
//   aescbc     16 bytes of IV, cipher text with the padding of PKCS #7
//   aesgcm     12 bytes of nonce, cipher text, 16 bytes of tag; the etcd key is authenticated too
//   secretbox  24 bytes of nonce, 16 bytes of tag, cipher text
constexpr qsizetype aesBlockBytes = 16;
constexpr qsizetype gcmNonceBytes = 12;
constexpr qsizetype gcmTagBytes = 16;
constexpr qsizetype boxNonceBytes = crypto_secretbox_NONCEBYTES;
constexpr qsizetype boxTagBytes = crypto_secretbox_MACBYTES;

enum class CipherDirection { Decrypt = 0, Encrypt = 1 }; // the values of OpenSSL's `enc` argument

const uchar *cipherInput(QByteArrayView bytes)
{
    return reinterpret_cast<const uchar *>(bytes.data());
}

uchar *cipherOutput(QByteArray &bytes)
{
    return reinterpret_cast<uchar *>(bytes.data());
}

bool isSodiumReady()
{
    static const bool isReady = sodium_init() >= 0;
    return isReady;
}

const EVP_CIPHER *aesCipher(bool isGcm, qsizetype keyBytes)
{
    if (keyBytes == 16)
        return isGcm ? EVP_aes_128_gcm() : EVP_aes_128_cbc();
    if (keyBytes == 24)
        return isGcm ? EVP_aes_192_gcm() : EVP_aes_192_cbc();
    return isGcm ? EVP_aes_256_gcm() : EVP_aes_256_cbc();
}

/// Runs AES-GCM if `authenticated` is set, and otherwise AES-CBC. GCM's ciphertext ends with its tag.
std::optional<QByteArray> runAes(CipherDirection direction, const QByteArray &secret, QByteArrayView nonce,
                                 QByteArrayView input, std::optional<QByteArrayView> authenticated)
{
    const bool isGcm = authenticated.has_value();
    const bool checksTag = isGcm && direction == CipherDirection::Decrypt;
    if (input.size() > std::numeric_limits<int>::max() / 2 || (checksTag && input.size() < gcmTagBytes))
        return std::nullopt;
    QByteArray tag = checksTag ? input.last(gcmTagBytes).toByteArray() : QByteArray(gcmTagBytes, '\0');
    if (checksTag)
        input.chop(gcmTagBytes);

    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> owner(EVP_CIPHER_CTX_new(),
                                                                                EVP_CIPHER_CTX_free);
    EVP_CIPHER_CTX *const context = owner.get();
    bool ok =
        context != nullptr && EVP_CipherInit_ex(context, aesCipher(isGcm, secret.size()), nullptr,
                                                cipherInput(secret), cipherInput(nonce), int(direction)) == 1;
    if (int taken = 0; ok && isGcm && !authenticated->isEmpty())
        ok = EVP_CipherUpdate(context, nullptr, &taken, cipherInput(*authenticated),
                              int(authenticated->size())) == 1;
    if (ok && checksTag)
        ok = EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_SET_TAG, gcmTagBytes, tag.data()) == 1;
    QByteArray output(input.size() + aesBlockBytes, Qt::Uninitialized);
    int written = 0;
    int rest = 0;
    if (ok && !input.isEmpty())
        ok = EVP_CipherUpdate(context, cipherOutput(output), &written, cipherInput(input),
                              int(input.size())) == 1;
    ok = ok && EVP_CipherFinal_ex(context, cipherOutput(output) + written, &rest) == 1;
    output.truncate(written + rest);
    if (ok && isGcm && !checksTag) {
        ok = EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_GET_TAG, gcmTagBytes, tag.data()) == 1;
        output += tag;
    }
    if (ok)
        return output;
    ERR_clear_error(); // otherwise a TLS connection on this thread would report our error as its own
    return std::nullopt;
}

/// Whether `clear` begins like Kubernetes protobuf, CBOR or JSON. About 1 in 400,000 random inputs does.
bool beginsLikeStoredObject(QByteArrayView clear)
{
    if (clear.startsWith(kubernetesProtobufMagic) || clear.startsWith(kubernetesCborMagic))
        return true;
    clear = clear.trimmed();
    if (!clear.startsWith('{'))
        return false;
    clear = clear.sliced(1).trimmed();
    return clear.size() > 2 && clear.startsWith('"') &&
           std::ranges::all_of(clear.first(3), [](char c) { return c >= ' ' && c < 0x7f; });
}

qsizetype nonceBytesOf(const QByteArray &provider)
{
    return provider == "aescbc" ? aesBlockBytes : provider == "aesgcm" ? gcmNonceBytes : boxNonceBytes;
}

} // namespace

void wipe(QByteArray &bytes)
{
    if (bytes.isDetached() && !bytes.isEmpty())
        sodium_memzero(bytes.data(), size_t(bytes.size()));
    bytes.clear();
}

bool EncryptionKey::isUsable() const
{
    if (!by)
        return false;
    if (by->provider == "secretbox")
        return secret.size() == crypto_secretbox_KEYBYTES;
    const bool isAes = by->provider == "aescbc" || by->provider == "aesgcm";
    return isAes && (secret.size() == 16 || secret.size() == 24 || secret.size() == 32);
}

std::optional<QByteArray> EncryptionKey::decrypt(QByteArrayView body, QByteArrayView etcdKey) const
{
    if (!isUsable() || body.size() < nonceBytesOf(by->provider))
        return std::nullopt;
    const QByteArrayView nonce = body.first(nonceBytesOf(by->provider));
    const QByteArrayView input = body.sliced(nonce.size());
    if (by->provider == "aesgcm")
        return runAes(CipherDirection::Decrypt, secret, nonce, input, etcdKey);
    if (by->provider == "aescbc") {
        // A wrong key still gives valid padding once in 256 times, so the clear text is checked too.
        const std::optional<QByteArray> clear = runAes(CipherDirection::Decrypt, secret, nonce, input, {});
        return clear && beginsLikeStoredObject(*clear) ? clear : std::nullopt;
    }
    if (input.size() < boxTagBytes || !isSodiumReady())
        return std::nullopt;
    QByteArray clear(input.size() - boxTagBytes, Qt::Uninitialized);
    if (crypto_secretbox_open_easy(cipherOutput(clear), cipherInput(input), quint64(input.size()),
                                   cipherInput(nonce), cipherInput(secret)) != 0)
        return std::nullopt;
    return clear;
}

std::optional<QByteArray> EncryptionKey::encrypt(QByteArrayView clear, QByteArrayView etcdKey) const
{
    if (!isUsable() || !isSodiumReady())
        return std::nullopt;
    QByteArray nonce(nonceBytesOf(by->provider), Qt::Uninitialized);
    randombytes_buf(nonce.data(), size_t(nonce.size()));
    std::optional<QByteArray> body;
    if (by->provider == "secretbox") {
        body.emplace(clear.size() + boxTagBytes, Qt::Uninitialized);
        if (crypto_secretbox_easy(cipherOutput(*body), cipherInput(clear.isEmpty() ? "" : clear),
                                  quint64(clear.size()), cipherInput(nonce), cipherInput(secret)) != 0)
            body.reset();
    } else {
        body = runAes(CipherDirection::Encrypt, secret, nonce, clear,
                      by->provider == "aesgcm" ? std::optional(etcdKey) : std::nullopt);
    }
    return body ? std::optional(QByteArray(prefix + nonce + *body)) : std::nullopt;
}

} // namespace etcdscope
