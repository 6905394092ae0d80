// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"
#include "core/values/encoding.h"

#include <optional>

namespace etcdscope {

/// Returns a decoded protobuf message as its application sees it. Writers leave out fields that are zero or
/// empty, and the result has these. A field that can be unset stays missing: a message, a member of a oneof,
/// and an optional field. An enum value with several names has the further names as its `items`.
///
/// Returns std::nullopt if the schema cannot be read, or if more than `maxItems` items would be added. The
/// result must not be encoded.
[[nodiscard]] std::optional<Datum> withProtobufDefaults(const Datum &message, const Encoding &encoding,
                                                        qsizetype maxItems);

} // namespace etcdscope
