// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <QByteArray>

namespace etcdscope {

/// Applies an edit to the stored object `coding.source`. `former` and `wanted` are the object as kubectl
/// shows it, before and after. The format stays protobuf, JSON or CBOR. Unchanged parts and hidden zero
/// values keep their bytes. An error's offset is the Datum::begin of a part of `wanted`.
[[nodiscard]] QByteArray writeKubernetesObject(Coding &coding, const Datum &wanted, const Datum &former);
/// Encodes a new object: as protobuf if its kind is in our table of built-in types, and otherwise as JSON.
[[nodiscard]] QByteArray writeNewKubernetesObject(Coding &coding, const Datum &wanted);

/// Like writeKubernetesObject(), but for the raw fields from readKubernetesEnvelope(). It checks no value.
[[nodiscard]] QByteArray writeKubernetesEnvelope(Coding &coding, const Datum &wanted, const Datum *former);

} // namespace etcdscope
