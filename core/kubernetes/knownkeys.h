// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace etcdscope {

// Particular keys and folders of a Kubernetes API server, below any --etcd-prefix. Below one of the
// usualApiServerPrefixes(), the name of the folder is enough. Elsewhere a key needs a second sign, because
// other programs also have folders such as "events" and "leases".

inline constexpr QByteArrayView defaultApiServerPrefix("/registry/");
inline constexpr QByteArrayView defaultLeaseObjectFolder("/registry/leases/");
inline constexpr char namespaceObjectFolder[] = "namespaces/"; ///< below a prefix

/// The folder of the Namespaces that objects below `prefix` belong to: "/registry/namespaces/".
[[nodiscard]] QByteArray namespacesOf(QByteArrayView prefix);
/// The folder of the CustomResourceDefinitions below `prefix`.
[[nodiscard]] QByteArray definitionsOf(QByteArrayView prefix);
/// Returns the same for all prefixes of one cluster. OpenShift has two.
[[nodiscard]] QByteArray clusterOfPrefix(QByteArray prefix);
/// True for "namespaces/", which each cluster has, and for "events/", which may have an etcd of its own.
[[nodiscard]] bool isFolderOfEveryApiServer(QByteArrayView name);

/// Whether keys that begin with `folder` may be Lease objects, if they have no further separator.
[[nodiscard]] bool mayHoldLeaseObjects(QByteArrayView folder);
/// Whether a Lease object could have this key. It is fast enough to be asked for every key.
[[nodiscard]] bool mayBeLeaseObject(QByteArrayView key);
/// The second sign is the API group in the value. Its first 64 bytes are enough.
[[nodiscard]] bool isLeaseObject(QByteArrayView key, QByteArrayView value);

/// The second sign is the time at the end of an Event's name: "web.17a8b3c2d4e5f607".
[[nodiscard]] bool isKubernetesEventKey(QByteArrayView key);
/// Whether an API server announces its address with this key. The folder's name is rare enough by itself.
[[nodiscard]] bool isApiServerAddressKey(QByteArrayView key);
/// Whether the key is the folder of a resource without the last slash: "/registry/pods". The second sign is a
/// built-in resource whose name is not common in other programs.
[[nodiscard]] bool namesResourceFolder(QByteArrayView key);

} // namespace etcdscope
