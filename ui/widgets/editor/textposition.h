// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTextCursor>

namespace etcdscope {

class SoftBreaks;
class TextMasks;

/// Part of the document, in positions of QTextCursor.
struct TextStretch
{
    int from = 0;
    int to = 0;

    bool operator==(const TextStretch &) const = default;
};

/// A line and a column as the user counts them: from 1, in characters.
struct TextPosition
{
    int line = 1;
    int column = 1;
};

/// Returns the line and column of a position of QTextCursor. Each mask in `masks` counts as many columns as
/// its secret has. With null, a mask is one column.
[[nodiscard]] TextPosition textPositionAt(const QTextDocument &document, const SoftBreaks &breaks,
                                          const TextMasks *masks, int position);
/// Returns a cursor at a line and column that count as in TextPosition; null if there is no such line. A
/// column inside a secret is the place before its mask.
[[nodiscard]] QTextCursor textCursorAt(const SoftBreaks &breaks, const TextMasks &masks, qsizetype line,
                                       qsizetype column);

} // namespace etcdscope
