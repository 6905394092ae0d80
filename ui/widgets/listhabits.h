// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

class QAbstractItemView;
class QHeaderView;

namespace etcdscope {

/// What a model answers to Qt::TextAlignmentRole for a column of numbers, in the cells and in the head.
inline constexpr int numberAlignment = int(Qt::AlignRight) | int(Qt::AlignVCenter);

/// Widens each column whose head is right-aligned as soon as a number on screen would be cut. `head` belongs
/// to `view`, whose rows have no children.
void keepNumbersWhole(QAbstractItemView &view, QHeaderView &head);

/// Draws an edge beside the current row until the focus moves on. In a view of cells the edge stands beside
/// the current cell. installAccessibility() calls this for every list that gets the focus.
void showFocusEdge(QAbstractItemView &view);

} // namespace etcdscope
