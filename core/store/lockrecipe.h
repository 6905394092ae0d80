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
    Kubernetes, ///< v3: a Lease object `<prefix>/leases/<namespace>/<name>`; it has no etcd lease
    /// v3: one key `<name>/leader` with a lease, whose value is the leader's name. Patroni keeps
    /// `/service/<scope>/leader` this way, but the key does not tell which program wrote it.
    LeaderKey,
    InOrderLock,     ///< v2: `<prefix>/<name>/<index>`, as python-etcd and aio-etcd write it
    InOrderElection, ///< v2: the same with the candidate's name as the value
    TtlLeaderKey,    ///< v2: as LeaderKey, with a time to live in place of the lease
};

[[nodiscard]] constexpr bool isLeaderKey(LockRecipe recipe)
{
    return recipe == LockRecipe::LeaderKey || recipe == LockRecipe::TtlLeaderKey;
}

/// Whether this program knows the rules of the recipe well enough to take part.
[[nodiscard]] constexpr bool canJoin(LockRecipe recipe)
{
    return recipe != LockRecipe::Kubernetes && !isLeaderKey(recipe);
}

/// Returns what all keys of a recipe begin with, unless a client has chosen another prefix: "/locks/". Empty
/// for LockRecipe::Etcd and for leader keys.
[[nodiscard]] QByteArrayView usualPrefix(LockRecipe recipe);

/// Returns the key of a client in the queue of a LockRecipe::Etcd.
[[nodiscard]] QByteArray etcdLockKey(const QByteArray &name, qint64 lease);

/// Whether name and lease of a key fit the recipe. The value may still say otherwise.
[[nodiscard]] bool hasShapeOf(LockRecipe recipe, QByteArrayView key, qint64 lease);

/// Whether the key is `<name>/leader`, with a name that is not empty.
[[nodiscard]] bool hasLeaderKeyName(QByteArrayView key);

/// Whether a value can be the name of a leader: one line of text that is no JSON object or array.
[[nodiscard]] bool isLeaderName(QByteArrayView value);

/// Whether the value is a UUID (RFC 9562), as 16 bytes or as 36 characters.
[[nodiscard]] bool isUuid(QByteArrayView value);

/// Returns the recipe that a key of v3 fits, if any. The first 64 bytes of the value are enough.
[[nodiscard]] std::optional<LockRecipe> recipeOf(QByteArrayView key, qint64 lease, QByteArrayView value);

/// As recipeOf(), but also returns LockRecipe::LeaderKey. An ordinary key can have that shape, so this only
/// decides what is listed, and never what may be written or undone.
[[nodiscard]] std::optional<LockRecipe> likelyRecipeOf(QByteArrayView key, qint64 lease,
                                                       QByteArrayView value);

} // namespace etcdscope
