// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/formats/schema.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <string_view>

namespace etcdscope {

// Reads a stored Kubernetes object into its API form: the tree that kubectl shows.

/// Reads protobuf, JSON or CBOR. After an error in JSON or CBOR, the result is the part in front of it.
[[nodiscard]] Datum readKubernetesObject(Coding &coding);
/// What can still be read of a damaged object. Null if that is nothing.
[[nodiscard]] Datum readablePartOfKubernetes(const QByteArray &value, const DecodingLimits &limits);

/// Reads the fields of protobuf as they are stored. Their places count from behind the magic bytes.
[[nodiscard]] Datum readKubernetesEnvelope(Coding &coding);
/// The type with which readKubernetesEnvelope() reads this value.
[[nodiscard]] MessageType envelopeTypeOfValue(QByteArrayView value);

/// The text of a member; empty if `map` is null or has no such text. It points into `map`.
[[nodiscard]] QByteArrayView textOfMember(const Datum *map, std::string_view name);

/// For the API form `object` of `value`: see ApiObject.
[[nodiscard]] QByteArrayList unknownKubernetesFields(QByteArrayView value, const Datum &object);
[[nodiscard]] bool isUnknownKubernetesKind(QByteArrayView value, const Datum &object);

} // namespace etcdscope
