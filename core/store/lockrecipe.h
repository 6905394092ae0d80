// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// A layout of keys by which programs agree on a lock or a leader. etcd itself only knows the keys.
enum class LockRecipe {
    /// v3: `<name>/<lease in hexadecimal>`, in the order of creation. Used by etcdctl, the Lock and Election
    /// services and
    /// Go's concurrency package. The keys of a lock have no value; those of an election have one.
    Etcd,
    /// v3: one key `/locks/<name>` with a lease and a UUID. Used by python-etcd3, aetcd3 and etcd3gw. Waiting
    /// clients have no key.
    SingleKey,
    Kubernetes,      ///< v3: a Lease object `/registry/leases/<namespace>/<name>`; it has no etcd lease
    InOrderLock,     ///< v2: `<prefix>/<name>/<index>`, as python-etcd and aio-etcd write it
    InOrderElection, ///< v2: the same with the candidate's name as the value
};

/// Returns what all keys of a recipe begin with, unless a client has chosen another prefix: "/locks/". Empty
/// for LockRecipe::Etcd.
[[nodiscard]] QByteArrayView usualPrefix(LockRecipe recipe);

/// Returns the key of a client in the queue of a LockRecipe::Etcd.
[[nodiscard]] QByteArray etcdLockKey(const QByteArray &name, qint64 lease);

/// Whether name and lease of a key fit the recipe. The value may still say otherwise.
[[nodiscard]] bool hasShapeOf(LockRecipe recipe, QByteArrayView key, qint64 lease);

/// Whether the value is a UUID (RFC 9562), as 16 bytes or as 36 characters.
[[nodiscard]] bool isUuid(QByteArrayView value);

/// Returns the recipe that a key of v3 fits, if any. The first 64 bytes of the value are enough.
[[nodiscard]] std::optional<LockRecipe> recipeOf(QByteArrayView key, qint64 lease, QByteArrayView value);

} // namespace etcdscope
