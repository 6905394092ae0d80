// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"

#include <vector>

namespace etcdscope {

/// Returns a sample table in txaioetcd's format: slot 1 maps UUIDs to CBOR rows, and slot 2 indexes names.
[[nodiscard]] std::vector<SampleKey> sampleTypedTable();

} // namespace etcdscope
