// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>

#include <algorithm>

namespace etcdscope {

// The status line reports each write and offers Undo, unless a visible button with this property does so.

inline constexpr char undoneRunProperty[] = "undoneRun";

/// Marks `button` as a page's own Undo button for this run of the journal.
inline void markAsUndoButton(QAbstractButton &button, quint64 run)
{
    button.setProperty(undoneRunProperty, run);
}

[[nodiscard]] inline bool showsUndoButton(const QWidget &area, quint64 run)
{
    return std::ranges::any_of(area.findChildren<QAbstractButton *>(), [run](const QAbstractButton *button) {
        return button->isVisible() && button->property(undoneRunProperty).toULongLong() == run;
    });
}

} // namespace etcdscope
