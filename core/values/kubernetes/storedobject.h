// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// The identity of an object that a Kubernetes API server has stored. Fields that the value does not reveal
/// are empty: an encrypted object has only `provider`, and some internal objects have no name.
struct StoredObject
{
    QByteArray kind = {};
    QByteArray nameSpace = {};
    QByteArray name = {};
    QByteArray apiVersion = {};
    QByteArray provider = {}; ///< the encryption provider, such as "aesgcm"; empty = not encrypted
    bool isDamaged = false;   ///< true = certainly unreadable; false = no damage was noticed

    /// Such as "Service shop/web"; empty if the kind is not known.
    [[nodiscard]] QByteArray kindAndName() const;
    /// Whether `key` does not end with the namespace and name inside the object. False if there is no name.
    [[nodiscard]] bool contradicts(QByteArrayView key) const;
    /// Whether the encryption authenticates the etcd key. A copy under another key is then unreadable.
    [[nodiscard]] bool isBoundToKey() const { return provider == "aesgcm" || provider == "kms"; }
};

/// Recognises by content alone a value that an API server has stored: protobuf, an encrypted value, or the
/// JSON or CBOR of a custom resource. Returns std::nullopt for anything else, including manifests and kubectl
/// output. Most other values are rejected after a few bytes.
[[nodiscard]] std::optional<StoredObject> storedObject(const QByteArray &value);

/// Returns "/registry/pods/" for "/registry/pods/shop/web"; empty for a key that is not below one of the
/// usual prefixes of an API server. This only says where to look for objects. It proves nothing.
[[nodiscard]] QByteArray usualResourceFolder(const QByteArray &key);

/// Whether a usualResourceFolder() is named after a resource or an API group of Kubernetes itself.
[[nodiscard]] bool isBuiltInResourceFolder(const QByteArray &folder);

} // namespace etcdscope
