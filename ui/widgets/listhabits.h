// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

class QAbstractItemView;

namespace etcdscope {

/// What a model answers to Qt::TextAlignmentRole for a column of numbers, in the cells and in the head.
inline constexpr int numberAlignment = int(Qt::AlignRight) | int(Qt::AlignVCenter);

/// Draws an edge beside the current row until the focus moves on. In a view of cells the edge stands beside
/// the current cell. installAccessibility() calls this for every list that gets the focus.
void showFocusEdge(QAbstractItemView &view);

} // namespace etcdscope
