// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"
#include "core/values/datum.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

// These take a value that is not encrypted, see clearValue(): protobuf, or the JSON or CBOR in which an API
// server stores objects. They run on any thread.

/// Why an API server cannot read an object. One such object makes every list of its kind fail.
struct ObjectDefect
{
    enum class Kind { Undecodable, InvalidQuantity };

    Kind kind = Kind::Undecodable;
    DecodingError error = {}; ///< for the sentence; TooLarge and TooDeep are our limits, and no fault
    QByteArray field = {};    ///< "spec.containers[0].resources.limits.memory"; may be empty for Undecodable
    QByteArray text = {};     ///< the quantity as it is stored: "2GB"
};

struct OwnerReference
{
    QByteArray apiVersion = {};
    QByteArray kind = {};
    QByteArray name = {};
    QByteArray uid = {};
    bool isController = false;
};

/// What an object says about itself, as far as it can be read.
struct ObjectHead
{
    QByteArray apiVersion = {};
    QByteArray kind = {};
    QByteArray nameSpace = {};
    QByteArray name = {};
    QByteArray uid = {};
    std::optional<qint64> deletedAt = {}; ///< its deletionTimestamp, in seconds since 1970
    QByteArrayList finalizers = {};       ///< for a Namespace, those of its spec too
    std::vector<OwnerReference> owners = {};
    std::optional<ObjectDefect> defect = {};
};

/// Reads the metadata, and checks every field of the object against its type. Builds no tree for protobuf, so
/// a Pod takes some microseconds. A value that is no object at all is Undecodable.
[[nodiscard]] ObjectHead examineObject(const QByteArray &value, const DecodingLimits &limits = {});
/// Reads only the metadata. It names a defect only if that is in the way.
[[nodiscard]] ObjectHead headOfObject(const QByteArray &value);
/// Returns the cause if an API server can read `before`, and cannot read `after` in its place.
[[nodiscard]] std::optional<DecodingError> damageToObject(const QByteArray &before, const QByteArray &after);

/// An object as `kubectl get -o json --show-managed-fields` shows it, without a resourceVersion.
struct ApiObject
{
    Datum datum = {};
    std::optional<DecodingError> error = {};
    /// The fields that are newer than our table, which `datum` has by their numbers: "spec.43". Their names
    /// there are of the kind Integer. At most 1,000 are listed.
    QByteArrayList unknownFields = {};
    bool isKindUnknown = false; ///< it is stored as protobuf, and only its metadata has names
};

[[nodiscard]] ApiObject apiObject(const QByteArray &value, const DecodingLimits &limits = {});

/// The newest release of Kubernetes whose fields are known: "1.36".
[[nodiscard]] const char *newestKubernetes();

} // namespace etcdscope
