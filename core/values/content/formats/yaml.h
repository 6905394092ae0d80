// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"

namespace etcdscope {

/// Writes one document in block style. What JSON cannot say becomes a text, see asJson(). Stops after 32 MiB.
[[nodiscard]] QByteArray yamlOf(const Datum &datum);

/// Writes a mapping with one member. YAML stays a text, so that its comments, anchors and types stay too.
[[nodiscard]] QByteArray yamlMember(const QByteArray &name, DecodedValue value);

/// Whether some reader would take the text for something else, such as `no`, `0x10` or `2027-01-31`.
[[nodiscard]] bool looksTyped(const QByteArray &text);

} // namespace etcdscope
