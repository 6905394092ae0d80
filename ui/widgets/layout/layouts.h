// SPDX-License-Identifier: Apache-2.0
#pragma once

// Rows and columns inside the content of a page, a form or a card. A page itself uses framePage().

#include <QBoxLayout>
#include <QWidget>

class QSplitter;

namespace etcdscope {

/// Leaves the spacing of a layout to the style.
inline constexpr int styleSpacing = -1;

/// Gives `owner` a layout without margins.
QVBoxLayout *newColumn(QWidget *owner, int spacing = 0);
QHBoxLayout *newRow(QWidget *owner, int spacing = 0);

/// Below this width of the window, parts stand above each other instead of side by side.
inline constexpr int narrowWindowWidth = 800;

/// Turns a horizontal splitter into a vertical one while its window is narrow.
void stackWhenNarrow(QSplitter &splitter);

/// Creates a widget that stacks `parts` vertically without gaps. `growing` gets the spare height, or is null.
[[nodiscard]] QWidget *stacked(const QWidgetList &parts, const QWidget *growing, QWidget *parent);

} // namespace etcdscope
