// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <array>
#include <optional>

namespace etcdscope {

struct UnifiedDiff;

/// The old and the new side of a diff.
struct ComparedValues
{
    std::array<std::optional<QByteArray>, 2> values = {}; ///< std::nullopt = the key does not exist
    std::array<Encoding, 2> encodings = {};               ///< Encoding::key is set for each side

    [[nodiscard]] static ComparedValues of(std::optional<QByteArray> before, std::optional<QByteArray> after,
                                           const Encoding &encoding)
    {
        return {{std::move(before), std::move(after)}, {encoding, encoding}};
    }
};

enum class KeyNames {
    Printable,
    ForPatch ///< quoted like the file names of `git diff`, so that `patch` can parse them
};

/// Returns a unified diff in UTF-8: the "---" and "+++" lines with the keys, the hunks, and notes on
/// differences that the hunks do not show. Pass an empty key for a side that does not exist.
[[nodiscard]] QByteArray unifiedText(const UnifiedDiff &diff, const QByteArray &oldKey,
                                     const QByteArray &newKey, KeyNames names = KeyNames::Printable);

} // namespace etcdscope
