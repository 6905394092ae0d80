// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/style/flatstyle.h"

class QStyleOptionTab;

/// The shapes that FlatStyle paints. Each function leaves the painter as it was.
namespace etcdscope::flat {

constexpr double radius = 3; ///< of corners, in pixels
/// The sides on which a button touches another button.
enum Neighbour { Before = 1, After = 2 };

/// A small triangle in the middle of `place`. `direction` is that in which the triangle points.
void drawArrow(QPainter &painter, const QRect &place, Qt::ArrowType direction, const QColor &colour);
/// Draws the arrow that opens and closes a row, and no lines.
void drawBranch(QPainter &painter, const QStyleOption &option);
/// The ground of a control. It is closer to the colour of text while the control is hovered or pressed.
QColor touched(const QColor &ground, const QStyleOption &option);
void drawBox(QPainter &painter, const QRect &place, const QColor &fill, const QColor &border);
void drawPushButton(QPainter &painter, const QStyleOption &option, ButtonRole role);
/// Draws one of several joined buttons. Only the outer corners are round. `neighbours` has Neighbour flags.
void drawJoined(QPainter &painter, const QStyleOption &option, int neighbours);
void drawToolButton(QPainter &painter, const QStyleOption &option, int neighbours);
void drawCheckBox(QPainter &painter, const QStyleOption &option);
void drawRadioButton(QPainter &painter, const QStyleOption &option);
/// The current tab has the colour of the page below it.
void drawTab(QPainter &painter, const QStyleOptionTab &option);

/// The colour of the line around what has the focus. Its contrast with fields and their borders is 3:1.
[[nodiscard]] QColor focusColour(const QPalette &palette);
/// Draws that line.
void drawFocus(QPainter &painter, const QStyleOption &option);

} // namespace etcdscope::flat
