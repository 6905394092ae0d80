// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

/// Makes Tab go through the parts of `root` in the order of its layouts. Qt's own order is that in which the
/// parts were made.
void orderTabsByLayout(QWidget &root);

/// Puts `cancel` where the platform has it: after the other answers on Windows and KDE, before them on macOS
/// and GNOME. Tab follows. Call this when its row is complete and in its widget, with `cancel` before the
/// other answers.
void placeCancel(QWidget &cancel);

/// When `page` is given the focus, `first` gets it. A focus proxy would do that too, but Tab would then stop
/// at the page and skip the parts before `first`. The last call counts.
void setFirstFocus(QWidget &page, QWidget *first);

} // namespace etcdscope
