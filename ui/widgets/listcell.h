// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"

#include <QPainter>
#include <QString>
#include <QStyleOptionViewItem>

#include <optional>

namespace etcdscope {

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
    std::optional<double> share = {}; ///< a bar in place of the second line, filled from 0 to 1
    double paleShare = 0;             ///< up to where that bar goes on in a paler colour
    std::optional<Span> span = {};    ///< in place of both lines, which then are for screen readers
};

/// Paints the contents of a cell, without its background. The alignment is that of `option`.
void paintListCell(QPainter &painter, const QStyleOptionViewItem &option, const ListCell &cell);

} // namespace etcdscope
