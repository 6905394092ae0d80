// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "core/values/valuedecoder.h"

#include <optional>

namespace etcdscope {

/// For a value that was detected as binary: the encoding in which it reads like text. This is a guess, which
/// only the user may accept. Its format is left to detection.
[[nodiscard]] std::optional<Encoding> proposedEncoding(const DecodedValue &value);

} // namespace etcdscope
