// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/marks.h"

#include <QString>

#include <optional>

namespace etcdscope {

struct ListColumn
{
    QString title;
    int digits = 0;        ///< the width in digits; 0 = the column shares the remaining width
    bool mayFold = false;  ///< in a narrow list, its text moves into the second line of the wide column
    bool isNumber = false; ///< right-aligned, and widened rather than cut
};

/// One cell of a GroupedList. All texts are plain text.
struct ListCell
{
    /// A horizontal bar from `begin` to `end`, dashed before `solidFrom`. The three positions are fractions
    /// of the cell's width, from 0 to 1.
    struct Span
    {
        double begin = 0;
        double solidFrom = 0;
        double end = 0;
    };

    QString text = {};
    QString second = {};  ///< a smaller line below
    QString toolTip = {}; ///< empty = the tooltip shows `text` and `second`
    std::optional<Tone> tone = {};
    std::optional<Glyph> glyph = {};
    std::optional<Tone> glyphTone = {}; ///< the icon's colour; empty = the same as `tone`
    bool isBold = false;
    bool isFixed = false; ///< drawn in a monospace font, and elided in the middle
    bool isStruck = false;
    std::optional<double> share = {}; ///< a bar in place of the second line, filled from 0 to 1
    double paleShare = 0;             ///< the `share` bar continues in a pale colour up to here
    std::optional<Span> span = {}; ///< a time bar in place of both texts; screen readers still get the texts
    std::optional<double> sortValue = {}; ///< empty or NaN = the cell is sorted by `text`
};

} // namespace etcdscope
