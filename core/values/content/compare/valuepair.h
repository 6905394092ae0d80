// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuetext.h"

#include <array>

namespace etcdscope {

/// The values of two keys that are compared. Each is decoded with its own encoding, so a compressed value can
/// equal an uncompressed one. Call its functions on a worker.
struct ValuePair
{
    std::array<QByteArray, 2> values = {};
    std::array<Encoding, 2> encodings = {};

    /// Compares the decoded texts, or the bytes if a side has no text.
    [[nodiscard]] Difference difference() const;
    /// Copies changes from the other side to the side `target`, and returns its new value in its own format.
    /// `changes` indexes the unequal blocks of difference(). The result has an error if it is invalid.
    /// Returns std::nullopt if the target's format is read-only, or if ciphertext would be copied.
    [[nodiscard]] std::optional<EncodedValue> copyChangesTo(size_t target, LineRange changes) const;
};

} // namespace etcdscope
