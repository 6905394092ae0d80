// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

#include <vector>

class QAbstractItemView;

namespace etcdscope {

/// The value of Qt::TextAlignmentRole for a column of numbers, in its cells and its header.
inline constexpr int numberAlignment = int(Qt::AlignRight) | int(Qt::AlignVCenter);

/// From top to bottom, each once. Unlike QItemSelectionModel::selectedRows(), it is fast for any number of
/// rows.
[[nodiscard]] std::vector<int> selectedRowsOf(const QAbstractItemView &view);

/// Draws a thin bar beside the current row or cell until the focus moves on. installAccessibility() calls
/// this for every list that gets the focus.
void showFocusEdge(QAbstractItemView &view);

} // namespace etcdscope
