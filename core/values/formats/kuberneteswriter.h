// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"

#include <QByteArray>

namespace etcdscope {

/// Returns the object `coding.source`, whose API form is `former`, with the API form `wanted`. It stays
/// protobuf, JSON or CBOR. Unchanged parts keep their bytes, and so do the zeros that the API form does not
/// show. The offset of an error is the place of a datum of `wanted`.
[[nodiscard]] QByteArray writeKubernetesObject(Coding &coding, const Datum &wanted, const Datum &former);
/// Returns a kind of the table as protobuf, and any other as JSON.
[[nodiscard]] QByteArray writeNewKubernetesObject(Coding &coding, const Datum &wanted);

/// Like writeKubernetesObject(), for the fields of protobuf as readKubernetesEnvelope() gives them. It checks
/// no value.
[[nodiscard]] QByteArray writeKubernetesEnvelope(Coding &coding, const Datum &wanted, const Datum *former);

} // namespace etcdscope
