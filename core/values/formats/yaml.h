// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"

namespace etcdscope {

/// Writes one document in block style. What JSON cannot say becomes a text, see asJson(). Stops after 32 MiB.
[[nodiscard]] QByteArray yamlOf(const Datum &datum);

/// Whether some reader would take the text for something else, such as `no`, `0x10` or `2027-01-31`.
[[nodiscard]] bool looksTyped(const QByteArray &text);

} // namespace etcdscope
