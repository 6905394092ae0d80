// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encryption/encryption.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

/// Clears `bytes`, and first zeroes their memory unless another QByteArray still shares it.
void wipe(QByteArray &bytes);

/// One key of an EncryptionConfiguration, a KMS plugin, or the provider `identity`. For internal use.
struct EncryptionKey
{
    std::optional<EncryptedBy> by = {}; ///< std::nullopt for the provider `identity`, which does not encrypt
    QByteArray prefix = {}; ///< starts each value that this key encrypts; empty for identity and KMS
    QByteArray secret = {};

    [[nodiscard]] bool isUsable() const;
    /// `body` is the stored value without its prefix. `etcdKey` is the key under which the value is stored.
    [[nodiscard]] std::optional<QByteArray> decrypt(QByteArrayView body, QByteArrayView etcdKey) const;
    /// Returns the whole value, with the prefix.
    [[nodiscard]] std::optional<QByteArray> encrypt(QByteArrayView clear, QByteArrayView etcdKey) const;
};

/// Returns the wildcard for a resource's API group: "*.apps" for "deployments.apps", and "*." for "pods".
[[nodiscard]] inline QByteArray groupWildcardOf(const QByteArray &resource)
{
    const qsizetype dot = resource.indexOf('.');
    return dot < 0 ? QByteArray("*.") : QByteArray('*' + resource.sliced(dot));
}

/// One item of the file's list `resources`.
struct EncryptionEntry
{
    QByteArrayList resources = {};        ///< with wildcards: "*.*", "*.apps", and "*." for the core group
    std::vector<EncryptionKey> keys = {}; ///< the first key encrypts new values; all of them decrypt
};

} // namespace etcdscope
