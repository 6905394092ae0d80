// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace etcdscope {

// Cheap tests for a value that a Kubernetes API server has stored. Unlike storedObject(), they parse nothing.

/// The start of an object in protobuf. A runtime.Unknown follows: field 1 is the type, field 2 the object.
inline constexpr QByteArrayView kubernetesProtobufMagic("k8s\0", 4);
/// The self-describing tag of CBOR (RFC 8949, section 3.4.6), with which an API server begins an object.
inline constexpr QByteArrayView kubernetesCborMagic("\xd9\xd9\xf7", 3);
inline constexpr QByteArrayView kubernetesEncryptionMagic("k8s:enc:");

[[nodiscard]] inline bool isEncrypted(QByteArrayView value)
{
    return value.startsWith(kubernetesEncryptionMagic);
}

/// The bytes before the cipher text, such as `k8s:enc:aesgcm:v1:key2:`.
[[nodiscard]] inline QByteArray encryptionHeader(const QByteArray &provider, const QByteArray &version,
                                                 const QByteArray &keyName)
{
    return kubernetesEncryptionMagic.toByteArray() + provider + ':' + version + ':' + keyName + ':';
}

/// Whether the value begins like an object in protobuf or CBOR, or like an encrypted one.
[[nodiscard]] inline bool hasObjectMagic(QByteArrayView value)
{
    return value.startsWith(kubernetesProtobufMagic) || isEncrypted(value) ||
           value.startsWith(kubernetesCborMagic);
}

/// Like hasObjectMagic(), but also true for any JSON object with "apiVersion". The object may be damaged.
[[nodiscard]] inline bool beginsLikeObject(QByteArrayView value)
{
    return hasObjectMagic(value) || (value.startsWith('{') && value.contains("\"apiVersion\""));
}

[[nodiscard]] inline bool beginsWithObjectType(QByteArrayView value)
{
    return value.startsWith("{\"apiVersion\":\"") || value.startsWith("{\"kind\":\"");
}

/// Whether the value is JSON as an API server stores it: one line that ends with a line feed. Calico stores
/// similar objects without the line feed. Any member may come first, because custom resources are sorted.
[[nodiscard]] inline bool hasStoredJsonShape(QByteArrayView value)
{
    return value.endsWith("}\n") && value.startsWith("{\"") && value.indexOf('\n') == value.size() - 1 &&
           value.contains("\"apiVersion\":\"");
}

} // namespace etcdscope
