// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>

#include <algorithm>

namespace etcdscope {

// Marks a page's own Undo button. While it is visible, the status line does not offer Undo for that write.

inline constexpr char undoneRunProperty[] = "undoneRun";

/// Marks `button` as a page's own Undo button for the writes of the JournalRun with the id `run`.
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
