// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"
#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"

#include <optional>

namespace etcdscope {

/// Decodes a protobuf message, and adds the zero or empty fields that writers omit. Fields with presence stay
/// missing: messages, members of a oneof, and optional fields. The aliases of an enum value are its `items`.
///
/// Returns std::nullopt if the schema or the bytes cannot be read, or if the defaults would exceed the
/// limits. The result must not be encoded.
[[nodiscard]] std::optional<Datum> readWithProtobufDefaults(const QByteArray &bytes, const Encoding &encoding,
                                                            const DecodingLimits &limits);

} // namespace etcdscope
