// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valuetext.h"

#include <array>

namespace etcdscope {

/// The values of two keys, left and right. Each is decoded by itself, so that the same data in two formats
/// is the same. Call its functions on a worker.
struct ValuePair
{
    std::array<QByteArray, 2> values = {};
    std::array<Encoding, 2> encodings = {};

    /// Compares the decoded texts, or the bytes if a side has no text.
    [[nodiscard]] Difference difference() const;
    /// Returns the value of the side `target` with some changes of the other side, in its own format.
    /// `changes` counts the blocks of difference() that are not equal. Fails if the result is invalid, and
    /// returns std::nullopt if the target is read-only in its format or cipher text would be copied.
    [[nodiscard]] std::optional<EncodedValue> take(size_t target, LineRange changes) const;
};

} // namespace etcdscope
