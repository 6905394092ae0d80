// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyrange.h"

#include <optional>
#include <vector>

/// Guesses where to cut a range whose keys are not known. The parts always cover the range, so a bad guess
/// costs time but never a key.
namespace etcdscope {

/// Cuts `range` where its keys are likely to differ: in the last byte of its begin, which must not be empty.
/// For example, the range from `/users/b` on is cut at `/users/c`, `/users/d` and so on.
[[nodiscard]] std::vector<KeyRange> cutAtLastByte(const KeyRange &range);

/// Splits the rest of `range` after a page that had the keys from `first` to `last`. The parts are in key
/// order. After a page from `/a/100` to `/a/199`, they end at `/a/2`, `/a0` and so on.
[[nodiscard]] std::vector<KeyRange> cutAfterPage(const KeyRange &range, const QByteArray &first,
                                                 const QByteArray &last);

/// Like cutAfterPage(), for a streamed read that was cancelled. It also cuts at each later value of the first
/// byte in which `first` and `last` differ, since each such part is likely to be large. For a stream from
/// `/a/0/x` to `/a/1/y`, that is at `/a/2`, `/a/3` and so on.
[[nodiscard]] std::vector<KeyRange> cutAfterStream(const KeyRange &range, const QByteArray &first,
                                                   const QByteArray &last);

/// Returns a first part of `range` that ends before `key` and probably has few keys, so it is cheap to read.
/// For the key `/a/27`, successive parts end at `/1`, `/a/1` and `/a/21`. Returns std::nullopt if the first
/// 16 bytes of `key` give no further part.
[[nodiscard]] std::optional<KeyRange> stepToward(const QByteArray &key, const KeyRange &range);

} // namespace etcdscope
