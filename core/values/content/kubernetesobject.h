// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"
#include "core/values/content/datum.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <vector>

namespace etcdscope {

// These functions take a decrypted Kubernetes object (see clearValue()) in protobuf, JSON or CBOR. They run
// on any thread.

/// Why an API server cannot read an object. One such object makes every list of its kind fail.
struct ObjectDefect
{
    enum class Kind { Undecodable, InvalidQuantity };

    Kind kind = Kind::Undecodable;
    DecodingError error = {}; ///< if it is TooLarge or TooDeep, we hit a limit and the object may be fine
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

/// The type and metadata of a Kubernetes object, as far as they can be read.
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
/// Reads only the metadata. Unlike examineObject(), it does not check the other fields against their types.
[[nodiscard]] ObjectHead headOfObject(const QByteArray &value);
/// Returns why `after` must not replace the readable object `before`: it is unreadable, or of another type.
[[nodiscard]] std::optional<DecodingError> damageToObject(const QByteArray &before, const QByteArray &after);

/// An object as `kubectl get -o json --show-managed-fields` shows it, without a resourceVersion.
struct ApiObject
{
    Datum datum = {};
    std::optional<DecodingError> error = {};
    /// The paths of protobuf fields that our Kubernetes schema lacks, such as "spec.43"; at most 1,000. In
    /// `datum`, the name of such a field is its number, as an Integer.
    QByteArrayList unknownFields = {};
    bool isKindUnknown = false; ///< protobuf of an unknown kind; fields outside metadata are numbered
};

[[nodiscard]] ApiObject apiObject(const QByteArray &value, const DecodingLimits &limits = {});

/// The newest release of Kubernetes whose fields are known: "1.36".
[[nodiscard]] const char *newestKubernetes();

} // namespace etcdscope
