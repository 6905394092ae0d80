// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace etcdscope {

// The outer marks of a value that a Kubernetes API server has stored. storedObject() also looks inside.

/// What an object in protobuf begins with. A runtime.Unknown follows: 1 is the type, 2 the object.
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

/// The same, or JSON in any layout with an API version. This is also true for a damaged object.
[[nodiscard]] inline bool beginsLikeObject(QByteArrayView value)
{
    return hasObjectMagic(value) || (value.startsWith('{') && value.contains("\"apiVersion\""));
}

/// Whether the value is compact JSON whose first member is the kind or the API version.
[[nodiscard]] inline bool beginsWithObjectType(QByteArrayView value)
{
    return value.startsWith("{\"apiVersion\":\"") || value.startsWith("{\"kind\":\"");
}

/// The API server writes one line with its line feed. Calico, for one, keeps objects of the same shape in
/// etcd by itself, without the line feed. The members of a custom resource are sorted, so any may come first.
[[nodiscard]] inline bool hasStoredJsonShape(QByteArrayView value)
{
    return value.endsWith("}\n") && value.startsWith("{\"") && value.indexOf('\n') == value.size() - 1 &&
           value.contains("\"apiVersion\":\"");
}

} // namespace etcdscope
