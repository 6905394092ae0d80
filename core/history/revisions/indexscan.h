// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keyranges.h"

#include <functional>

namespace etcdscope {

/// Returns false to end the scan.
using IndexVisitor = std::function<bool(QByteArrayView key, const KeyIndex::Row &row)>;

/// Visits the keys of `index` that lie in `ranges`, in byte order and in slices. The index may change
/// meanwhile, and has to live as long as the call.
[[nodiscard]] Call<void> scanIndex(const KeyIndex &index, const KeyRanges &ranges, IndexVisitor visit);

} // namespace etcdscope
