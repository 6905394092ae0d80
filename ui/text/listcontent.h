// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/marks.h"

#include <QString>

#include <optional>

namespace etcdscope {

struct ListColumn
{
    QString title;
    int digits = 0;        ///< its width; 0 = it shares the room that is left
    bool mayFold = false;  ///< in a narrow list, its text moves into the second line of the first column
    bool isNumber = false; ///< right-aligned, and widened rather than cut
};

/// One cell of a GroupedList. All texts are plain text.
struct ListCell
{
    /// A bar from `begin` to `end`. It is dashed before `solidFrom`. All are shares of the cell's width, from
    /// 0 to 1.
    struct Span
    {
        double begin = 0;
        double solidFrom = 0;
        double end = 0;
    };

    QString text = {};
    QString second = {};  ///< a smaller line below
    QString toolTip = {}; ///< empty = both lines
    std::optional<Tone> tone = {};
    std::optional<Glyph> glyph = {};
    std::optional<Tone> glyphTone = {}; ///< empty = `tone`
    bool isBold = false;
    bool isFixed = false; ///< in monospace, and cut in the middle
    bool isStruck = false;
    std::optional<double> share = {};     ///< a bar in place of the second line, filled from 0 to 1
    double paleShare = 0;                 ///< up to where that bar goes on in a paler colour
    std::optional<Span> span = {};        ///< in place of both lines, which then are for screen readers
    std::optional<double> sortValue = {}; ///< empty or NaN = the cell is sorted by `text`
};

} // namespace etcdscope
