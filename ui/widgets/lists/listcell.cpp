// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/listcell.h"

#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/textdirection.h"

#include <QColor>
#include <QFont>
#include <QFontMetrics>
#include <QPalette>
#include <QRect>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int listPadding = 8;
constexpr int cellGlyphSize = 15;

void paintSpan(QPainter &painter, const QRect &area, const ListCell::Span &span, const QColor &colour)
{
    const auto at = [&area](double share) {
        return area.left() + qRound(std::clamp(share, 0.0, 1.0) * (area.width() - 3));
    };
    for (int x = at(span.begin); span.solidFrom > span.begin && x <= at(span.solidFrom); x += 6)
        painter.fillRect(x, area.center().y() - 2, 3, 6, colour);
    if (span.solidFrom <= span.end)
        painter.fillRect(at(span.solidFrom), area.center().y() - 5, at(span.end) - at(span.solidFrom) + 3, 12,
                         colour);
}

} // namespace

QString wholeFactsThatFit(QString facts, const QFontMetrics &metrics, int width)
{
    const QString dot = QStringLiteral(" · ");
    while (facts.contains(dot) && metrics.horizontalAdvance(facts) > width)
        facts.truncate(facts.lastIndexOf(dot));
    return facts;
}

void paintListCell(QPainter &painter, const QStyleOptionViewItem &option, const ListCell &cell)
{
    const QPalette &palette = option.palette;
    const bool isSelected = option.state & QStyle::State_Selected;
    const QPalette::ColorRole behind = isSelected ? QPalette::Highlight : QPalette::Base;
    const auto colourOf = [&](std::optional<Tone> tone) {
        return tone ? toneText(palette, *tone, behind)
                    : palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text);
    };
    const auto placed = [&option](const QRect &rect) {
        return QStyle::visualRect(option.direction, option.rect, rect);
    };
    const QColor bar = blended(palette.color(behind), colourOf(cell.tone.value_or(Tone::Information)), 0.65);

    const bool isNumber = option.displayAlignment & Qt::AlignRight;
    QRect area = option.rect.adjusted(listPadding, 2, isNumber ? -listPadding : -4, -3);
    if (cell.span)
        return paintSpan(painter, area.adjusted(0, 0, -listPadding, 0), *cell.span, bar);
    painter.save();
    if (cell.glyph) {
        paintGlyph(painter, placed({area.left(), area.top(), cellGlyphSize, area.height()}), *cell.glyph,
                   colourOf(cell.glyphTone.value_or(cell.tone.value_or(Tone::Muted))));
        area.setLeft(area.left() + cellGlyphSize + 10);
    }
    const auto write = [&](const QRect &line, const QString &text, const QFont &font,
                           std::optional<Tone> tone) {
        painter.setFont(font);
        painter.setPen(colourOf(tone));
        drawInOwnDirection(
            painter, placed(line),
            int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft)) | Qt::TextSingleLine, text);
    };
    if (cell.share || !cell.second.isEmpty()) {
        const QRect lower = area.adjusted(0, area.height() / 2 + 1, 0, 0);
        area.setBottom(lower.top() - 1);
        QFont small = option.font;
        small.setPointSizeF(small.pointSizeF() * 8 / 9);
        if (cell.share) {
            QRect track(lower.left(), lower.center().y() - 2, lower.width(), 4);
            painter.fillRect(placed(track), blended(palette.color(behind), colourOf(Tone::Muted), 0.2));
            track.setWidth(qRound(lower.width() * std::clamp(cell.paleShare, 0.0, 1.0)));
            painter.fillRect(placed(track), blended(palette.color(behind), bar, 0.5));
            track.setWidth(qRound(lower.width() * std::clamp(*cell.share, 0.0, 1.0)));
            painter.fillRect(placed(track), bar);
        } else {
            const QFontMetrics metrics(small);
            const QString facts = wholeFactsThatFit(cell.second, metrics, lower.width());
            write(lower, metrics.elidedText(facts, Qt::ElideRight, lower.width()), small, Tone::Muted);
        }
    }
    QFont font = cell.isFixed ? monospaceFont() : option.font;
    font.setBold(cell.isBold);
    font.setStrikeOut(cell.isStruck);
    const Qt::TextElideMode cut = cell.isFixed ? Qt::ElideMiddle : Qt::ElideRight;
    write(area, fitName(option, cell.text, QFontMetrics(font), area.width(), cut), font, cell.tone);
    painter.restore();
}

} // namespace etcdscope
