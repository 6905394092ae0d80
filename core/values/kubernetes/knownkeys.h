// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace etcdscope {

// These recognise particular keys and folders of a Kubernetes API server, below any --etcd-prefix. Below one
// of the usualApiServerPrefixes(), the folder's name is enough. Other prefixes need more evidence, because
// other programs also have folders such as "events" and "leases".

inline constexpr QByteArrayView defaultApiServerPrefix("/registry/");
inline constexpr QByteArrayView defaultLeaseObjectFolder("/registry/leases/");
inline constexpr char namespaceObjectFolder[] = "namespaces/"; ///< relative to an API server's prefix

/// The folder of the Namespaces that objects below `prefix` belong to: "/registry/namespaces/".
[[nodiscard]] QByteArray namespacesOf(QByteArrayView prefix);
[[nodiscard]] QByteArray definitionsOf(QByteArrayView prefix);
/// Identifies the cluster of a prefix: OpenShift's "/openshift.io/" becomes "/kubernetes.io/", and other
/// prefixes are returned unchanged.
[[nodiscard]] QByteArray clusterOfPrefix(QByteArray prefix);
/// True for "namespaces/", which every cluster has, and "events/", which a separate etcd for Events has.
[[nodiscard]] bool isFolderOfEveryApiServer(QByteArrayView name);

/// Whether the keys directly in `folder` of the key tree may be Kubernetes Lease objects.
[[nodiscard]] bool mayHoldLeaseObjects(QByteArrayView folder);
/// Whether a Lease object could have this key. It is fast enough to be asked for every key.
[[nodiscard]] bool mayBeLeaseObject(QByteArrayView key);
/// Whether this is a Kubernetes Lease. Below a custom prefix, `value` must also contain the API group. The
/// first 64 bytes of the value are enough.
[[nodiscard]] bool isLeaseObject(QByteArrayView key, QByteArrayView value);

/// Whether the key is an Event's. Below a custom prefix, it must end in a hex time: "web.17a8b3c2d4e5f607".
[[nodiscard]] bool isKubernetesEventKey(QByteArrayView key);
/// Whether the key is in "masterleases", where API servers announce their addresses, below any prefix.
[[nodiscard]] bool isApiServerAddressKey(QByteArrayView key);
/// Whether the key is a resource's folder without the last slash: "/registry/pods". Below an unusual prefix,
/// it must name a built-in resource that other programs rarely have: "pods", but not "jobs".
[[nodiscard]] bool namesResourceFolder(QByteArrayView key);

} // namespace etcdscope
