// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"

#include <vector>

namespace etcdscope {

/// Some keys of an index with their revisions. A store that lacks one of them has another history.
using KeySample = std::vector<KeyIndex::NewestChange>;

/// The most keys that a sample has.
inline constexpr size_t largestSample = 32;

/// Returns the keys that were changed last, and keys at even distances. The first show a backup that was
/// restored. The others show a cluster that was filled anew. Leaves out keys of more than longestPrefix
/// bytes. Visits every key, so call it on a worker.
[[nodiscard]] KeySample drawSample(const KeyIndex &index);

} // namespace etcdscope
