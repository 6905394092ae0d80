// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>

#include <algorithm>

namespace etcdscope {

// Each write is reported once. The status line reports it and offers Undo, unless a page in view does both.

inline constexpr char undoneRunProperty[] = "undoneRun";

/// Declares that `button` stands beside a page's report of this run of the journal, and undoes the run.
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
