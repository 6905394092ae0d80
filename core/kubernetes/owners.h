// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/language/querytext.h"
#include "core/values/content/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

class EncryptionKeys;
class KeySpace;

struct PlacedObject
{
    ObjectHead head = {};
    QByteArray prefix = {}; ///< empty if it cannot be derived from the key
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
    QByteArray key = {}; ///< set only if an object with the owner's name was found
};

/// The etcd keys at which an owner may be stored: in the owned object's namespace, or cluster-scoped.
struct OwnerKeys
{
    QByteArrayList candidates = {};
    bool isExhaustive = false; ///< the owner cannot be at any other key
};

/// Sends no request. The key of a custom resource has its plural name, which an ownerReference lacks. So
/// every folder of the owner's API group in the index gives candidates.
[[nodiscard]] OwnerKeys ownerKeys(KeySpace &keys, const PlacedObject &object, const OwnerReference &owner);

/// Reads the ownerKeys() of all owners, and compares their uids. The result is in the order of the
/// references. `keys` is borrowed until the call ends.
[[nodiscard]] Call<std::vector<ObjectOwner>> findOwners(KeySpace &keys, const PlacedObject &object);

/// A query for the objects that `object` owns. If `object` has a namespace, only values in it are read.
[[nodiscard]] QueryText ownedObjectsQuery(const PlacedObject &object);

} // namespace etcdscope
