// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// A range of keys as it was at one position.
struct PinnedRange
{
    KeyRange range;
    Position at;
};

/// Asks a store with history how many keys there were in all `ranges` together. `owner` must not outlive
/// `store`.
[[nodiscard]] Call<qint64> countKeys(KeyStore &store, const std::vector<PinnedRange> &ranges, QObject *owner);

} // namespace etcdscope
