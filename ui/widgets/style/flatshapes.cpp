// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/style/flatshapes.h"

#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QPainter>
#include <QStyleOption>

#include <algorithm>

namespace etcdscope::flat {

constexpr QColor danger(0xc6, 0x28, 0x28);

QColor focusColour(const QPalette &palette)
{
    return palette.color(QPalette::Active, QPalette::Link);
}

void drawFocus(QPainter &painter, const QStyleOption &option)
{
    drawBox(painter, option.rect, Qt::transparent, focusColour(option.palette));
}

void drawArrow(QPainter &painter, const QRect &place, Qt::ArrowType direction, const QColor &colour)
{
    QPolygonF arrow;
    if (direction == Qt::DownArrow)
        arrow = {{-4, -2}, {4, -2}, {0, 2}};
    else if (direction == Qt::RightArrow)
        arrow = {{-2, -4}, {-2, 4}, {2, 0}};
    else
        arrow = {{2, -4}, {2, 4}, {-2, 0}};
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(arrow.translated(QRectF(place).center()));
    painter.restore();
}

void drawBranch(QPainter &painter, const QStyleOption &option)
{
    if (!(option.state & QStyle::State_Children))
        return;
    const Qt::ArrowType closed = option.direction == Qt::RightToLeft ? Qt::LeftArrow : Qt::RightArrow;
    drawArrow(painter, option.rect, option.state & QStyle::State_Open ? Qt::DownArrow : closed,
              option.palette.color(QPalette::Text));
}

QColor touched(const QColor &ground, const QStyleOption &option)
{
    const QColor text = option.palette.color(QPalette::WindowText);
    if (!(option.state & QStyle::State_Enabled))
        return ground;
    if (option.state & QStyle::State_Sunken)
        return blended(ground, text, 0.14);
    return option.state & QStyle::State_MouseOver ? blended(ground, text, 0.07) : ground;
}

void drawBox(QPainter &painter, const QRect &place, const QColor &fill, const QColor &border)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(border.isValid() ? QPen(border, 1) : QPen(Qt::NoPen));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(place).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

void drawPushButton(QPainter &painter, const QStyleOption &option, ButtonRole role)
{
    const QPalette &palette = option.palette;
    const bool isEnabled = option.state & QStyle::State_Enabled;
    const bool hasFocus = option.state & QStyle::State_HasFocus;
    if (role == ButtonRole::Link) {
        const bool isTouched = isEnabled && option.state & (QStyle::State_MouseOver | QStyle::State_Sunken);
        if (hasFocus || isTouched)
            drawBox(painter, option.rect, touched(palette.color(QPalette::Window), option),
                    hasFocus ? focusColour(palette) : QColor());
        return;
    }
    if (role != ButtonRole::Ordinary && isEnabled) {
        const QColor fill =
            role == ButtonRole::Main ? palette.color(QPalette::Active, QPalette::Highlight) : danger;
        drawBox(painter, option.rect, touched(fill, option),
                hasFocus ? palette.color(QPalette::WindowText) : QColor());
        if (hasFocus)
            drawBox(painter, option.rect.adjusted(2, 2, -2, -2), Qt::transparent, Qt::white);
        return;
    }
    const bool isOn = option.state & QStyle::State_On;
    const QColor ground =
        isOn ? palette.color(QPalette::Inactive, QPalette::Highlight) : palette.color(QPalette::Button);
    const QColor border = hasFocus || isOn ? palette.color(QPalette::Active, QPalette::Highlight)
                                           : palette.color(isEnabled ? QPalette::Mid : QPalette::Midlight);
    drawBox(painter, option.rect, touched(isEnabled ? ground : palette.color(QPalette::Window), option),
            border);
    if (hasFocus) // a button that is on has the coloured border too
        drawBox(painter, option.rect.adjusted(1, 1, -1, -1), Qt::transparent, focusColour(palette));
}

void drawJoined(QPainter &painter, const QStyleOption &option, int neighbours)
{
    constexpr int hidden = int(radius) + 1;
    QStyleOption part(option);
    part.rect.adjust(neighbours & Before ? -hidden : 0, 0, neighbours & After ? hidden : 0, 0);
    painter.save();
    painter.setClipRect(option.rect, Qt::IntersectClip);
    drawPushButton(painter, part, ButtonRole::Ordinary);
    const bool stands = option.state & (QStyle::State_On | QStyle::State_HasFocus);
    const QColor line = stands ? option.palette.color(QPalette::Active, QPalette::Highlight)
                               : option.palette.color(QPalette::Mid);
    if (neighbours & After)
        painter.fillRect(QRect(option.rect.right(), option.rect.top(), 1, option.rect.height()), line);
    if (neighbours & Before && stands)
        painter.fillRect(QRect(option.rect.left(), option.rect.top(), 1, option.rect.height()), line);
    painter.restore();
}

void drawToolButton(QPainter &painter, const QStyleOption &option, int neighbours)
{
    if (neighbours != 0) {
        drawJoined(painter, option, neighbours);
        return;
    }
    const QPalette &palette = option.palette;
    const bool isOn = option.state & QStyle::State_On;
    if (!(option.state & QStyle::State_AutoRaise)) {
        drawPushButton(painter, option, ButtonRole::Ordinary);
        return;
    }
    const bool isTouched = option.state & QStyle::State_Enabled &&
                           option.state & (QStyle::State_MouseOver | QStyle::State_Sunken);
    if (!isOn && !isTouched)
        return;
    drawBox(painter, option.rect,
            touched(isOn ? palette.color(QPalette::Inactive, QPalette::Highlight)
                         : palette.color(QPalette::Window),
                    option),
            {});
}

void drawTab(QPainter &painter, const QStyleOptionTab &option)
{
    const QPalette &palette = option.palette;
    const bool isSelected = option.state & QStyle::State_Selected;
    const QColor ground = isSelected ? palette.color(QPalette::Window) : tabRowColour(palette);
    painter.fillRect(option.rect, isSelected ? ground : touched(ground, option));
    painter.fillRect(QRect(option.rect.right(), option.rect.top(), 1, option.rect.height()),
                     palette.color(QPalette::Midlight));
    if (!isSelected)
        painter.fillRect(QRect(option.rect.left(), option.rect.bottom(), option.rect.width(), 1),
                         palette.color(QPalette::Midlight));
    if (option.state & QStyle::State_HasFocus && option.state & QStyle::State_KeyboardFocusChange)
        drawFocus(painter, option);
}

/// Fusion draws "partially checked" as a grey square, which looks disabled.
void drawCheckBox(QPainter &painter, const QStyleOption &option)
{
    const QPalette palette = QApplication::palette(); // a list's own palette has only a pale highlight
    const bool isEnabled = option.state & QStyle::State_Enabled;
    const bool hasFocus = option.state & QStyle::State_HasFocus;
    const QColor border = !isEnabled ? palette.color(QPalette::Mid)
                          : hasFocus ? focusColour(palette)
                                     : toneText(palette, Tone::Muted);
    const bool isMarked = option.state & (QStyle::State_On | QStyle::State_NoChange);
    if (!isMarked || hasFocus)
        drawBox(painter, option.rect, palette.color(isEnabled ? QPalette::Base : QPalette::Window), border);
    if (!isMarked) {
        if (hasFocus)
            drawBox(painter, option.rect.adjusted(1, 1, -1, -1), Qt::transparent, border);
        return;
    }
    const int inset = hasFocus ? 3 : 0; // a gap sets the focus outline apart from the mark
    const QRect box = option.rect.adjusted(inset, inset, -inset, -inset);
    const QColor fill = palette.color(QPalette::Active, isEnabled ? QPalette::Highlight : QPalette::Mid);
    const QColor mark =
        palette.color(QPalette::Active, isEnabled ? QPalette::HighlightedText : QPalette::Text);
    drawBox(painter, box, fill, fill);
    if (option.state & QStyle::State_NoChange)
        painter.fillRect(box.left() + box.width() / 4, box.center().y(), box.width() / 2, 2, mark);
    else
        paintGlyph(painter, hasFocus ? box : box.adjusted(1, 1, -1, -1), Glyph::Check, mark);
}

/// Fusion's ring is darker than the window, which leaves nothing of it on a dark ground.
void drawRadioButton(QPainter &painter, const QStyleOption &option)
{
    const QPalette &palette = option.palette;
    const bool isEnabled = option.state & QStyle::State_Enabled;
    const QColor ring = !isEnabled                              ? palette.color(QPalette::Mid)
                        : option.state & QStyle::State_HasFocus ? focusColour(palette)
                                                                : toneText(palette, Tone::Muted);
    const QPointF centre = QRectF(option.rect).center();
    const double outer = (std::min(option.rect.width(), option.rect.height()) - 1) / 2.0;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(ring, 1));
    painter.setBrush(touched(palette.color(isEnabled ? QPalette::Base : QPalette::Window), option));
    painter.drawEllipse(centre, outer, outer);
    if (option.state & QStyle::State_On) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette.color(QPalette::Text));
        painter.drawEllipse(centre, outer / 2, outer / 2);
    }
    painter.restore();
}

} // namespace etcdscope::flat
