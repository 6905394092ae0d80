// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/historyspan.h"
#include "core/store/keyranges.h"

namespace etcdscope {

class KeySpace;

/// Finds the revision of the last write or deletion in `ranges`, up to the end of `span`. It may be older
/// than the span. 0 if there is no key and none was deleted. `keys` has to live as long as the call.
[[nodiscard]] Call<qint64> readLastChange(KeySpace &keys, const KeyRanges &ranges, HistorySpan span);

} // namespace etcdscope
