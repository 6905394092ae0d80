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
constexpr int usualCellPadding = 3; ///< the padding of Qt's Fusion style

/// The padding that cells and headers get in addition to Fusion's. The first column of a tree with branch
/// indicators gets none.
[[nodiscard]] int morePadding(const QWidget *view, bool isFirst);
[[nodiscard]] int morePadding(const QStyleOption *option, const QWidget *view);

/// A fast path for a cell with only one line of text. Qt lays such a text out three times, which is most of a
/// list's painting time. For any other cell, draws nothing and returns false.
bool drawPlainCell(const QStyle &style, QPainter &painter, const QStyleOptionViewItem &item,
                   const QWidget *view);

} // namespace etcdscope::flat
