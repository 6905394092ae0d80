// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <memory>
#include <utility>

namespace etcdscope {

/// Computes a SHA-256 with OpenSSL. QCryptographicHash in Qt 6.4 does not use the CPU's SHA instructions, and
/// takes five times as long.
class Sha256 final
{
public:
    void add(QByteArrayView bytes)
    {
        if (!std::exchange(m_isStarted, true))
            m_isValid = m_hash && EVP_DigestInit_ex(m_hash.get(), EVP_sha256(), nullptr) == 1;
        m_isValid = m_isValid && EVP_DigestUpdate(m_hash.get(), bytes.data(), size_t(bytes.size())) == 1;
    }

    /// Call it once. Empty if OpenSSL has failed, or add() was never called.
    [[nodiscard]] QByteArray finish()
    {
        QByteArray digest(SHA256_DIGEST_LENGTH, '\0');
        auto *const bytes = reinterpret_cast<uchar *>(digest.data());
        return m_isValid && EVP_DigestFinal_ex(m_hash.get(), bytes, nullptr) == 1 ? digest : QByteArray();
    }

private:
    std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> m_hash{EVP_MD_CTX_new(), EVP_MD_CTX_free};
    bool m_isStarted = false;
    bool m_isValid = false;
};

} // namespace etcdscope
