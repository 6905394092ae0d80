// SPDX-License-Identifier: Apache-2.0
#pragma once

// Rows and columns inside the content of a page, a form or a card. A page itself uses framePage().

#include <QBoxLayout>
#include <QWidget>

namespace etcdscope {

/// Leaves the spacing of a layout to the style.
inline constexpr int styleSpacing = -1;

/// Gives `owner` a layout without margins.
QVBoxLayout *newColumn(QWidget *owner, int spacing = 0);
QHBoxLayout *newRow(QWidget *owner, int spacing = 0);

/// Makes a widget in which the parts stand below each other without gaps. `growing` is the part that takes
/// the spare height, or null.
[[nodiscard]] QWidget *stacked(const QWidgetList &parts, const QWidget *growing, QWidget *parent);

} // namespace etcdscope
