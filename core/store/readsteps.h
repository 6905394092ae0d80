// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// Reads many keys or small ranges, several in each transaction, and returns the entries in the order of the
/// steps. Keys that the user may not read are left out. The entries may be of different positions. TooLarge
/// if the values have more than 64 MiB.
[[nodiscard]] Call<std::vector<Entry>> readSteps(KeyStore &store, std::vector<ReadStep> steps);

/// The same for single keys. `at` invalid = newest.
[[nodiscard]] Call<std::vector<Entry>> readKeys(KeyStore &store, const std::vector<QByteArray> &keys,
                                                Position at = {});

} // namespace etcdscope
