// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <algorithm>
#include <vector>

namespace etcdscope {

/// Part of a key, in bytes.
struct ByteRange
{
    qsizetype begin = 0;
    qsizetype end = 0; ///< after the last one

    friend bool operator==(const ByteRange &, const ByteRange &) = default;
};

/// Sorts the ranges, and joins those that overlap.
inline void mergeRanges(std::vector<ByteRange> &ranges)
{
    std::ranges::sort(ranges, {}, &ByteRange::begin);
    std::vector<ByteRange> merged;
    for (const ByteRange &range : ranges) {
        if (!merged.empty() && range.begin < merged.back().end)
            merged.back().end = std::max(merged.back().end, range.end);
        else
            merged.push_back(range);
    }
    ranges = merged;
}

} // namespace etcdscope
