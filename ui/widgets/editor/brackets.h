// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QTextCursor>

#include <optional>
#include <vector>

namespace etcdscope {

/// Returns the positions of the bracket beside the cursor and of its partner. Brackets in strings do not
/// count. Empty if there is no partner in the next 50,000 characters.
[[nodiscard]] QList<int> matchingBrackets(const QTextCursor &cursor);

inline constexpr QStringView openingBrackets = u"{[(";
inline constexpr QStringView closingBrackets = u"}])";

struct BracketPair
{
    int open = 0;
    int close = -1; ///< -1 if the bracket is never closed
};

/// Returns the pair of which one bracket is beside `position`, or else the innermost pair around it, at any
/// distance. `raw` and `softStarts` are as in TextSnapshot. Takes a few milliseconds for 1 MiB.
[[nodiscard]] std::optional<BracketPair> bracketsAround(QStringView raw, const std::vector<int> &softStarts,
                                                        int position);

} // namespace etcdscope
