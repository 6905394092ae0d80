// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"
#include "core/values/datum.h"
#include "core/values/encoding.h"

#include <optional>

namespace etcdscope {

/// Reads a protobuf message as its application sees it. Writers leave out fields that are zero or
/// empty, and the result has these. A field that can be unset stays missing: a message, a member of a oneof,
/// and an optional field. An enum value with several names has the further names as its `items`.
///
/// Returns std::nullopt if the schema or the bytes cannot be read, or if the defaults would exceed the
/// limits. The result must not be encoded.
[[nodiscard]] std::optional<Datum> readWithProtobufDefaults(const QByteArray &bytes, const Encoding &encoding,
                                                            const DecodingLimits &limits);

} // namespace etcdscope
