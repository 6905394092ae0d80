// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QList>
#include <QUuid>

#include <functional>
#include <optional>

namespace etcdscope {

/// A random key that encrypts work files and their logs with XChaCha20-Poly1305. Use it on any thread.
class WorkKey final
{
public:
    static constexpr qsizetype idSize = 16;

    [[nodiscard]] static WorkKey generate();
    /// Nothing if `text` is not from toText().
    [[nodiscard]] static std::optional<WorkKey> fromText(const QString &text);
    /// The secret key as Base64. Store it only in the keychain.
    [[nodiscard]] QString toText() const;
    /// A hash of the key. Each file records it, so a wrong key is never mistaken for a damaged file.
    [[nodiscard]] const QUuid &id() const { return m_id; }

    /// Returns a random nonce and the cipher text. `header` is authenticated, but is not part of the result.
    [[nodiscard]] QByteArray encrypt(QByteArrayView plain, QByteArrayView header) const;
    /// Nothing if the key, the header or any byte differs.
    [[nodiscard]] std::optional<QByteArray> decrypt(QByteArrayView encrypted, QByteArrayView header) const;

private:
    explicit WorkKey(QByteArray bytes);

    QByteArray m_bytes;
    QUuid m_id;
};

/// The keys that were read from the keychain so far. A worker gets its own copy.
class WorkKeys final
{
public:
    void add(const WorkKey &key) { m_keys += key; }
    [[nodiscard]] bool contains(const QUuid &id) const;
    /// The key to encrypt with.
    [[nodiscard]] std::optional<WorkKey> latest() const;
    /// Returns the key with this id. If there is none, returns an error and sets missing() to `id`.
    [[nodiscard]] Result<WorkKey> require(const QUuid &id);
    /// The id that require() did not find, or null. The file with this id is intact, and must stay as it is.
    [[nodiscard]] const QUuid &missing() const { return m_missing; }

private:
    QList<WorkKey> m_keys;
    QUuid m_missing;
};

/// Writes `bytes` beside `path`, and reads them back. The new file replaces the old one only if `isSound`
/// accepts what was read. After an error the old file is unchanged. Blocks.
[[nodiscard]] Result<void> replaceAfterReadingBack(const QString &path, const QByteArray &bytes,
                                                   const std::function<bool(const QByteArray &)> &isSound);
/// The file that replaceAfterReadingBack() may leave after a crash.
[[nodiscard]] QString replacementOf(const QString &path);

} // namespace etcdscope
