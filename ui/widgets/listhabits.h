// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

class QAbstractItemView;

namespace etcdscope {

/// The value of Qt::TextAlignmentRole for a column of numbers, in its cells and its header.
inline constexpr int numberAlignment = int(Qt::AlignRight) | int(Qt::AlignVCenter);

/// Draws a thin bar beside the current row or cell until the focus moves on. installAccessibility() calls
/// this for every list that gets the focus.
void showFocusEdge(QAbstractItemView &view);

} // namespace etcdscope
