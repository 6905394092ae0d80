// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/query/querytext.h"
#include "core/values/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

class EncryptionKeys;
class KeySpace;

/// An object, and the prefix of the API server that keeps it.
struct PlacedObject
{
    ObjectHead head = {};
    QByteArray prefix = {}; ///< empty if its key does not tell
};

/// std::nullopt unless the value is a stored object that can be decrypted. `keys` may be null. Call it on a
/// worker.
[[nodiscard]] std::optional<PlacedObject> placedObject(const QByteArray &key, const QByteArray &value,
                                                       const EncryptionKeys *keys);

/// What has become of the object that an ownerReference names.
struct ObjectOwner
{
    enum class Status {
        Found,
        Unverified, ///< its key exists, but the uid there cannot be read
        Gone,
        Replaced, ///< it is gone, and `key` has another object of that name
        Unknown,  ///< where it would be stored is not known, or cannot be read
    };

    OwnerReference reference = {};
    Status status = Status::Unknown;
    QByteArray key = {}; ///< empty for Gone and Unknown
};

/// The keys that an owner may have: in the namespace of the object, or in none.
struct OwnerKeys
{
    QByteArrayList candidates = {};
    bool isExhaustive = false; ///< the owner has no other key
};

/// Reads nothing. The folder of a custom resource is named by a plural that the reference lacks, so the index
/// is asked for the folders of its API group.
[[nodiscard]] OwnerKeys ownerKeys(KeySpace &keys, const PlacedObject &object, const OwnerReference &owner);

/// Reads the ownerKeys() of all owners, and compares their uids. The result is in the order of the
/// references. `keys` is borrowed until the call ends.
[[nodiscard]] Call<std::vector<ObjectOwner>> findOwners(KeySpace &keys, const PlacedObject &object);

/// Finds the objects that name this one as an owner. Those of a namespaced object are in its namespace, so no
/// other values are read.
[[nodiscard]] QueryText ownedObjectsQuery(const PlacedObject &object);

} // namespace etcdscope
