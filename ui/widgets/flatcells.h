// SPDX-License-Identifier: Apache-2.0
#pragma once

class QPainter;
class QStyle;
class QStyleOption;
class QStyleOptionViewItem;
class QWidget;

/// How FlatStyle pads and paints the cells of lists.
namespace etcdscope::flat {

constexpr int cellPadding = 8;
constexpr int usualCellPadding = 3; ///< that of Fusion

/// What cells and their heads keep free beside their text, beyond what Fusion does. Behind the branches of a
/// tree the text begins at once.
[[nodiscard]] int morePadding(const QWidget *view, bool isFirst);
[[nodiscard]] int morePadding(const QStyleOption *option, const QWidget *view);

/// Draws a cell that has only a line of text, as Qt would. Qt lays such a text out three times, and this is
/// most of the time that a list takes to paint. False, and nothing drawn, for any other cell.
bool drawPlainCell(const QStyle &style, QPainter &painter, const QStyleOptionViewItem &item,
                   const QWidget *view);

} // namespace etcdscope::flat
