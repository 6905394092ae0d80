// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"

namespace etcdscope {

/// Returns keys below /odd/ that often cause trouble in programs. The value of each key says what is odd
/// about it.
[[nodiscard]] std::vector<SampleKey> oddKeys();

} // namespace etcdscope
