// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// A value that a Kubernetes API server has stored. What the value does not tell is empty: an encrypted
/// object tells only its provider, and some internal objects have no name.
struct StoredObject
{
    QByteArray kind = {};
    QByteArray nameSpace = {};
    QByteArray name = {};
    QByteArray apiVersion = {};
    QByteArray provider = {}; ///< of the encryption, such as "aesgcm"; empty = not encrypted
    bool isDamaged = false;   ///< certainly unreadable; false does not prove the opposite

    /// "Service shop/web"; empty if the kind is not known.
    [[nodiscard]] QByteArray subject() const;
    /// Whether the object names itself otherwise than `key` does.
    [[nodiscard]] bool contradicts(QByteArrayView key) const;
    /// Whether the encryption authenticates the name of the key, so that a copy cannot be decrypted.
    [[nodiscard]] bool isBoundToKey() const { return provider == "aesgcm" || provider == "kms"; }
};

/// Judges by the content alone whether an API server has stored this value: as protobuf, encrypted, or as the
/// JSON or CBOR of a custom resource. A manifest is no stored object, and neither is the output of kubectl.
/// Other values cost a look at their first bytes.
[[nodiscard]] std::optional<StoredObject> storedObject(const QByteArray &value);

/// Returns "/registry/pods/" for "/registry/pods/shop/web"; empty for a key that is not below one of the
/// usual prefixes of an API server. This only says where to look for objects. It proves nothing.
[[nodiscard]] QByteArray usualResourceFolder(const QByteArray &key);

/// Whether a usualResourceFolder() is named after a resource or an API group of Kubernetes itself.
[[nodiscard]] bool isBuiltInResourceFolder(const QByteArray &folder);

} // namespace etcdscope
