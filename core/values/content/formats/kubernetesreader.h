// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/formats/schema.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <string_view>

namespace etcdscope {

// Reads a stored Kubernetes object into its API form: the tree that kubectl shows.

/// Reads protobuf, JSON or CBOR. After an error in JSON or CBOR, it returns the part before the error.
[[nodiscard]] Datum readKubernetesObject(Coding &coding);
/// What can still be read of a damaged object. Null if that is nothing.
[[nodiscard]] Datum readablePartOfKubernetes(const QByteArray &value, const DecodingLimits &limits);

/// Reads the protobuf fields as stored, not as kubectl shows them. Offsets start after the magic bytes.
[[nodiscard]] Datum readKubernetesEnvelope(Coding &coding);
/// The type with which readKubernetesEnvelope() reads this value.
[[nodiscard]] MessageType envelopeTypeOfValue(QByteArrayView value);

/// The text of a member; empty if `map` is null or has no such text. It points into `map`.
[[nodiscard]] QByteArrayView textOfMember(const Datum *map, std::string_view name);

/// These two compute ApiObject::unknownFields and isKindUnknown. `object` is the decoded `value`.
[[nodiscard]] QByteArrayList unknownKubernetesFields(QByteArrayView value, const Datum &object);
[[nodiscard]] bool isUnknownKubernetesKind(QByteArrayView value, const Datum &object);

} // namespace etcdscope
