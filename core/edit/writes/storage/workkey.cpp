// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workkey.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"

#include <QFile>

#include <algorithm>
#include <filesystem>
#include <utility>

#include <sodium.h>

namespace etcdscope {

namespace {

constexpr qsizetype workKeySize = crypto_aead_xchacha20poly1305_ietf_KEYBYTES;
constexpr qsizetype workNonceSize = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr qsizetype workTagSize = crypto_aead_xchacha20poly1305_ietf_ABYTES;

void startSodium()
{
    // The result is ignored: sodium_init() fails only if a mutex does, and aborts without a random source.
    [[maybe_unused]] static const int status = sodium_init();
}

const uchar *sodiumInput(QByteArrayView bytes)
{
    return reinterpret_cast<const uchar *>(bytes.data());
}

uchar *sodiumOutput(QByteArray &bytes)
{
    return reinterpret_cast<uchar *>(bytes.data());
}

} // namespace

WorkKey::WorkKey(QByteArray bytes)
    : m_bytes(std::move(bytes))
{
    startSodium();
    QByteArray hash(idSize, '\0');
    crypto_generichash(sodiumOutput(hash), idSize, sodiumInput(m_bytes), workKeySize, nullptr, 0);
    m_id = QUuid::fromRfc4122(hash);
}

WorkKey WorkKey::generate()
{
    startSodium();
    QByteArray bytes(workKeySize, '\0');
    crypto_aead_xchacha20poly1305_ietf_keygen(sodiumOutput(bytes));
    return WorkKey(std::move(bytes));
}

std::optional<WorkKey> WorkKey::fromText(const QString &text)
{
    QByteArray bytes = QByteArray::fromBase64(text.toLatin1());
    return bytes.size() == workKeySize ? std::optional(WorkKey(std::move(bytes))) : std::nullopt;
}

QString WorkKey::toText() const
{
    return QString::fromLatin1(m_bytes.toBase64());
}

QByteArray WorkKey::encrypt(QByteArrayView plain, QByteArrayView header) const
{
    QByteArray encrypted(workNonceSize + plain.size() + workTagSize, Qt::Uninitialized);
    uchar *const nonce = sodiumOutput(encrypted);
    randombytes_buf(nonce, workNonceSize);
    crypto_aead_xchacha20poly1305_ietf_encrypt(nonce + workNonceSize, nullptr, sodiumInput(plain),
                                               size_t(plain.size()), sodiumInput(header),
                                               size_t(header.size()), nullptr, nonce, sodiumInput(m_bytes));
    return encrypted;
}

std::optional<QByteArray> WorkKey::decrypt(QByteArrayView encrypted, QByteArrayView header) const
{
    if (encrypted.size() < workNonceSize + workTagSize)
        return std::nullopt;
    const QByteArrayView cipherText = encrypted.sliced(workNonceSize);
    QByteArray plain(cipherText.size() - workTagSize, Qt::Uninitialized);
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(
            sodiumOutput(plain), nullptr, nullptr, sodiumInput(cipherText), size_t(cipherText.size()),
            sodiumInput(header), size_t(header.size()), sodiumInput(encrypted), sodiumInput(m_bytes)) != 0)
        return std::nullopt;
    return plain;
}

bool WorkKeys::contains(const QUuid &id) const
{
    return std::ranges::find(m_keys, id, &WorkKey::id) != m_keys.end();
}

std::optional<WorkKey> WorkKeys::latest() const
{
    return m_keys.isEmpty() ? std::nullopt : std::optional(m_keys.last());
}

Result<WorkKey> WorkKeys::require(const QUuid &id)
{
    for (const WorkKey &key : std::as_const(m_keys)) {
        if (key.id() == id)
            return key;
    }
    m_missing = id;
    return Error::local(QStringLiteral("the file is encrypted, and its key is not available"));
}

QString replacementOf(const QString &path)
{
    return path + QLatin1String(".new");
}

Result<void> replaceAfterReadingBack(const QString &path, const QByteArray &bytes,
                                     const std::function<bool(const QByteArray &)> &isSound)
{
    const QString replacement = replacementOf(path);
    if (auto written = WholeFile(replacement, WholeFile::Rights::Owner).writeDurably(bytes); !written)
        return written;
    QFile file(replacement);
    const bool isReadBack = openFile(file, QIODevice::ReadOnly) && isSound(file.readAll());
    file.close();
    std::error_code problem;
    const auto rename = [&] { // QFile::rename() does not replace a file
        std::filesystem::rename(replacement.toStdU16String(), path.toStdU16String(), problem);
        return !problem;
    };
    if (isReadBack && retryFileAccess(rename)) {
        synchronizeFolderOf(path);
        return {};
    }
    removeFile(replacement);
    return Error::local(isReadBack ? QString::fromLocal8Bit(problem.message().c_str())
                                   : QStringLiteral("the encrypted file cannot be read back"));
}

} // namespace etcdscope
