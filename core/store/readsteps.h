// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// What becomes of a key that the user may not read.
enum class DeniedKeys { LeftOut, Fail };

/// Reads many keys or small ranges, several in each transaction, and returns the entries in the order of the
/// steps. The entries may be of different positions. TooLarge
/// if the values have more than 64 MiB.
[[nodiscard]] Call<std::vector<Entry>> readSteps(KeyStore &store, std::vector<ReadStep> steps,
                                                 DeniedKeys denied = DeniedKeys::LeftOut);

/// The same for single keys. `at` invalid = newest.
[[nodiscard]] Call<std::vector<Entry>> readKeys(KeyStore &store, const std::vector<QByteArray> &keys,
                                                Position at = {}, DeniedKeys denied = DeniedKeys::LeftOut);

} // namespace etcdscope
