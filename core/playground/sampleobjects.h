// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/playground/sampledata.h"

#include <vector>

namespace etcdscope {

/// Returns a typed table as txaioetcd keeps it: slot 1 has teas in CBOR, by UUID. Slot 2 is its index by
/// name.
[[nodiscard]] std::vector<SampleKey> sampleTypedTable();

} // namespace etcdscope
