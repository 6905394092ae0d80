// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"
#include "core/store/keyranges.h"

namespace etcdscope {

class KeySpace;

/// Finds the revision of the last write or deletion in `ranges`, up to span.newest. The result may be older
/// than the span. It is 0 if there is no key and none was deleted. `keys` must outlive the call.
[[nodiscard]] Call<qint64> readLastChange(KeySpace &keys, const KeyRanges &ranges, HistorySpan span);

} // namespace etcdscope
