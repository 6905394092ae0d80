// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "core/values/valuedecoder.h"

#include <optional>

namespace etcdscope {

/// Guesses a character set in which a value that was detected as binary is readable text. Only apply the
/// guess if the user accepts it. The result has no format, so that the format is still detected.
[[nodiscard]] std::optional<Encoding> proposedEncoding(const DecodedValue &value);

} // namespace etcdscope
