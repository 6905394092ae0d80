// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/fields.h"
#include "core/values/content/valuedecoder.h"

#include <optional>

// The fields that queries, completion and tables see. They go beyond decodeValue(): TOML, XML, INI,
// properties and .env are parsed, as are JSON with comments and YAML with placeholders. YAML aliases are
// followed, and protobuf fields have their defaults.
// `isDetected` is false if the user has chosen the format of the value.

namespace etcdscope {

/// Returns `value` with the fields that queries see, or std::nullopt if they are those of `value.datum`, as
/// also for YAML whose aliases expand beyond the limits. The result must not be encoded. Its datum is the tag
/// "alias" if the value seems to have fields that cannot be read.
[[nodiscard]] std::optional<DecodedValue> expandedFields(const DecodedValue &value, bool isDetected,
                                                         DecodingLimits limits);

/// Like withField(), for a field from expandedFields(). Fails with SharedPart if the edit would also change
/// other fields through a YAML alias.
[[nodiscard]] EncodedValue withExpandedField(const DecodedValue &value, bool isDetected,
                                             const FieldPath &path, const QByteArray &typed, bool addsText);

} // namespace etcdscope
