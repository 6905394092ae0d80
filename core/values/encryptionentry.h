// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encryption.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

/// Overwrites the bytes, unless something else still shares them.
void wipe(QByteArray &bytes);

/// A key of an EncryptionConfiguration, a plugin of KMS, or the provider identity. Only EncryptionKeys and
/// the reader of its file know it.
struct EncryptionKey
{
    std::optional<EncryptedBy> by = {}; ///< std::nullopt = identity
    QByteArray prefix = {};             ///< of the values that it encrypts; empty for identity and KMS
    QByteArray secret = {};

    /// Whether the provider is aescbc, aesgcm or secretbox, and the secret has a length that it takes.
    [[nodiscard]] bool isUsable() const;
    /// `body` follows the prefix, and `etcdKey` is the key under which it is stored.
    [[nodiscard]] std::optional<QByteArray> decrypt(QByteArrayView body, QByteArrayView etcdKey) const;
    /// Returns the whole value, with the prefix.
    [[nodiscard]] std::optional<QByteArray> encrypt(QByteArrayView clear, QByteArrayView etcdKey) const;
};

/// "*.apps" for "deployments.apps", and "*." for "pods".
[[nodiscard]] inline QByteArray groupWildcardOf(const QByteArray &resource)
{
    const qsizetype dot = resource.indexOf('.');
    return dot < 0 ? QByteArray("*.") : QByteArray('*' + resource.sliced(dot));
}

/// One item of the file's list `resources`.
struct EncryptionEntry
{
    QByteArrayList resources = {};        ///< with wildcards: "*.*", "*.apps", and "*." for the core group
    std::vector<EncryptionKey> keys = {}; ///< the first one writes
};

} // namespace etcdscope
